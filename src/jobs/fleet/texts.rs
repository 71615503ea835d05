//! Every text of the page in both languages.

use std::collections::BTreeMap;

use crate::cluster::Language;
use crate::jobs::html::{self, PageText};

/// Name in the template, English, Chinese.
const TEXTS: &[PageText] = &[
    ("title", "Sites and releases", "现场与发布"),
    ("made", "As of", "截至"),
    ("with", "Made with", "制作工具"),
    ("sites", "Sites", "现场"),
    ("releases", "Releases", "发布"),
    ("overdue", "Overdue receipts", "逾期回执"),
    ("advisories", "Open advisories", "未处理的安全公告"),
    ("affected", "Affected sites", "受影响的现场"),
    ("not_known", "Unknown", "无法确定"),
    ("not_affected", "Not affected", "不受影响"),
    ("severity", "Severity", "严重程度"),
    ("critical", "critical", "严重"),
    ("high", "high", "高危"),
    ("medium", "medium", "中危"),
    ("low", "low", "低危"),
    ("unrated", "unrated", "未评级"),
    ("more_unknown", "Further advisories with unknown results", "其他结果无法确定的公告"),
    ("none_checked", "There are no usable advisories in advisories/.", "advisories/ 中没有可用的安全公告。"),
    ("advisory", "Advisory", "安全公告"),
    ("no_advisories", "No advisory in advisories/ affects a site.", "advisories/ 中的安全公告不影响任何现场。"),
    ("filter", "Filter", "筛选"),
    ("site", "Site", "现场"),
    ("platform", "Platform", "平台"),
    ("others", "Others", "其他"),
    ("unknown", "release not on record", "发布没有登记"),
    ("receipt", "Last receipt", "最近一次回执"),
    ("none", "none", "无"),
    ("days", "days", "天"),
    ("days_old", "days old", "天前导出"),
    ("newer", "newer", "个更新的发布"),
    ("newest", "newest", "最新"),
    ("imported", "imported, not installed", "已导入，未安装"),
    ("late", "OVERDUE", "逾期"),
    ("support", "Support until", "支持截止日期"),
    ("ended", "ENDED", "已到期"),
    ("release", "Release", "发布"),
    ("exported", "Exported", "导出日期"),
    ("used", "Sites with it", "使用它的现场数"),
    ("ages", "Colours show the age of a release", "颜色表示发布的新旧"),
    ("age-new", "under 90 days", "90 天以内"),
    ("age-middle", "under 180 days", "180 天以内"),
    ("age-old", "under a year", "一年以内"),
    ("age-oldest", "a year or more", "一年以上"),
    ("no_sites", "There are no sites on record yet.", "还没有登记现场。"),
];

/// By name, what the page says in this language.
pub(super) fn texts(language: Language) -> BTreeMap<&'static str, &'static str> {
    html::texts(TEXTS, language)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_is_there_once_in_both_languages() {
        html::check_texts(TEXTS, &[]);
    }
}
