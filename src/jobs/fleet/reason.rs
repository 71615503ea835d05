//! Why a result is unknown, as a sentence for the terminal, the page and advisories.

use super::survey::Unclear;
use crate::fleet::verdict::Reason;
use crate::language::{Language, message_in};
use crate::printable;

/// Returns the reason, after the release that it is about.
pub fn describe(unclear: &Unclear, language: Language) -> String {
    let (english, chinese) = match unclear.doubt.reason {
        Reason::NoReceipt => ("there is no valid receipt", "没有有效的回执"),
        Reason::OldReceipt => {
            ("the receipt is overdue, so the release may have changed", "回执已逾期，现场可能已更换版本")
        }
        Reason::UnlistedProducts => {
            ("the newest receipt does not list the site's products", "最新的回执没有列出现场的全部产品")
        }
        Reason::MissingReceipt => ("a product of the site has no current receipt", "现场有产品缺少最新的回执"),
        Reason::InvalidRecord => ("a record is invalid", "记录无效"),
        Reason::UnknownRelease => ("the release is not on record", "该发布没有登记"),
        Reason::UnknownPackages if unclear.doubt.detail.is_empty() => {
            ("the SBOM does not record its coverage", "SBOM 没有记录其覆盖范围")
        }
        Reason::UnknownPackages => ("the package list is incomplete", "软件包列表不完整"),
        Reason::TypeNotCataloged => ("no SBOM covers this package type", "没有 SBOM 覆盖这类软件包"),
        Reason::UnidentifiedClasses => {
            ("unidentified Java classes may belong to the package", "有无法识别的 Java 类可能属于该软件包")
        }
        Reason::UnknownVersion => ("the version or tag does not decide it", "无法根据版本或标签判断"),
        Reason::OtherDistribution => {
            ("the advisory covers only other distributions or releases", "公告只涉及其他发行版或其他版本")
        }
        Reason::NoStatement => ("the advisory gives no final status for this version", "公告没有给出该版本的最终状态"),
        Reason::UnknownName => ("no release contains anything of this name", "所有发布中都没有这个名称"),
        Reason::UnusableAdvisory => ("an advisory cannot be evaluated", "有公告无法评估"),
    };
    let release =
        unclear.release.as_deref().map(|release| format!("{}: ", printable::value(release))).unwrap_or_default();
    let (detail, more) =
        (printable::message(&message_in(language, &unclear.doubt.detail)).replace('\n', " "), unclear.more);
    match (language, detail.is_empty(), more) {
        (Language::English, true, _) => format!("{release}{english}"),
        (Language::English, false, 0) => format!("{release}{english} ({detail})"),
        (Language::English, false, _) => format!("{release}{english} ({detail}; {more} more)"),
        (Language::Chinese, true, _) => format!("{release}{chinese}"),
        (Language::Chinese, false, 0) => format!("{release}{chinese}（{detail}）"),
        (Language::Chinese, false, _) => format!("{release}{chinese}（{detail}；另有 {more} 项）"),
    }
}

/// Whether new receipts from the site would remove the doubt.
pub fn needs_receipts(reason: Reason) -> bool {
    matches!(reason, Reason::NoReceipt | Reason::OldReceipt | Reason::UnlistedProducts | Reason::MissingReceipt)
}
