//! The text that tells a site of a vulnerability, in the language of the site. Pure.

use std::collections::{BTreeMap, BTreeSet};

use super::find::{Found, Hit, Named};
use super::survey::Unclear;
use super::{KnownSites, reason};
use crate::cluster::Language;
use crate::fleet::SiteRecord;
use crate::fleet::release::day;
use crate::fleet::verdict::Verdict;
use crate::quantity;
use crate::trust::receipt::DeliveryState;

/// A text for one site.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Notice {
    pub site: String,
    pub contact: String,
    /// Affected or unknown.
    pub result: Verdict,
    pub text: String,
}

/// Only this many advisories are named to a site whose result is unknown.
const MOST_NAMED: usize = 20;

/// Writes a text for each site that is affected or unknown.
pub fn notices(found: &Found, known: &KnownSites) -> Vec<Notice> {
    let mut sites: BTreeMap<&str, (Vec<&Hit>, Vec<&Unclear>)> = BTreeMap::new();
    found.hits.iter().for_each(|hit| sites.entry(&hit.site).or_default().0.push(hit));
    found.unclear.iter().for_each(|one| sites.entry(&one.site).or_default().1.push(one));
    let notice = |site: &SiteRecord| {
        let (hits, unclear) = sites.get(site.name.as_str())?;
        let text = match site.file.language {
            Language::English => english(&site.name, hits, &found.advisories),
            Language::Chinese => chinese(&site.name, hits, &found.advisories),
        };
        let result = if hits.is_empty() { Verdict::Unknown } else { Verdict::Affected };
        let text = text + &unknown(result, unclear, site.file.language);
        Some(Notice { site: site.name.clone(), contact: site.file.contact.clone(), result, text })
    };
    known.sites.iter().filter_map(notice).collect()
}

/// Lists the advisories that affect these releases; without any, those that were searched for.
fn concerned(hits: &[&Hit], advisories: &[Named], colon: &str) -> String {
    let affecting: BTreeSet<&String> = hits.iter().flat_map(|hit| &hit.advisories).collect();
    let concerned = advisories.iter().filter(|named| hits.is_empty() || affecting.contains(&named.id));
    let line = |named: &Named| match named.summary.is_empty() {
        true => format!("{}\n", named.id),
        false => format!("{}{colon}{}\n", named.id, named.summary),
    };
    concerned.take(if hits.is_empty() { MOST_NAMED } else { usize::MAX }).map(line).collect()
}

/// Lists the packages, each with the images and files that contain it.
fn things(hit: &Hit, within: impl Fn(&str, &str) -> String) -> String {
    let mut packages: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for one in &hit.found {
        packages.entry(one.package()).or_default().extend(one.place());
    }
    let line = |(package, places): (String, Vec<&str>)| match places.is_empty() {
        true => format!("  - {package}\n"),
        false => format!("  - {}\n", within(&package, &places.join(", "))),
    };
    packages.into_iter().map(line).collect()
}

fn unknown(result: Verdict, unclear: &[&Unclear], language: Language) -> String {
    if unclear.is_empty() {
        return String::new();
    }
    let heading = match (language, result) {
        (Language::English, Verdict::Affected) => "Other parts of this site may be affected too:",
        (Language::English, _) => "We cannot tell yet whether this site is affected:",
        (Language::Chinese, Verdict::Affected) => "贵现场的其他部分也可能受影响：",
        (Language::Chinese, _) => "目前无法确定贵现场是否受影响：",
    };
    let request = match language {
        _ if !unclear.iter().any(|one| reason::needs_receipts(one.doubt.reason)) => "",
        Language::English => "Please send us the output of kk receipt --all.\n",
        Language::Chinese => "请把 kk receipt --all 的输出发给我们。\n",
    };
    let reasons: String = unclear.iter().map(|one| format!("  - {}\n", reason::describe(one, language))).collect();
    format!("\n{heading}\n{reasons}{request}")
}

fn english(site: &str, hits: &[&Hit], advisories: &[Named]) -> String {
    let mut text = format!("Security advisory for the site {site}\n\n{}", concerned(hits, advisories, ": "));
    for hit in hits {
        let (release, date) = (&hit.release, day(hit.as_of));
        let state = if hit.result == DeliveryState::Imported { "has imported, but not installed," } else { "runs" };
        text += &format!("\nAs of {date}, this site {state} {release}. It contains:\n");
        text += &things(hit, |thing, images| format!("{thing} in {images}"));
        text += &match &hit.fixed {
            Some(fix) => {
                let delta = fix
                    .delta
                    .map(|bytes| format!(" The delta has about {}.", quantity::bytes(bytes)))
                    .unwrap_or_default();
                format!("It is fixed in {}. Please upgrade.{delta}\n", fix.release)
            }
            None => "No release is known to fix it yet. You will hear from us.\n".to_owned(),
        };
        if hit.uncertain {
            text +=
                "Our information is old. Please send a new receipt (kk receipt), also if you have upgraded since.\n";
        }
    }
    text
}

fn chinese(site: &str, hits: &[&Hit], advisories: &[Named]) -> String {
    let mut text = format!("致现场 {site} 的安全公告\n\n{}", concerned(hits, advisories, "："));
    for hit in hits {
        let (release, date) = (&hit.release, day(hit.as_of));
        let state = if hit.result == DeliveryState::Imported { "已导入但未安装" } else { "正在使用" };
        text += &format!("\n截至 {date}，贵现场{state} {release}，其中包含：\n");
        text += &things(hit, |thing, images| format!("{thing}，位于 {images}"));
        text += &match &hit.fixed {
            Some(fix) => {
                let delta = fix.delta.map(|bytes| format!("增量包约 {}。", quantity::bytes(bytes))).unwrap_or_default();
                format!("{} 已修复该问题，请升级。{delta}\n", fix.release)
            }
            None => "目前还没有确认已修复该问题的版本，我们会另行通知。\n".to_owned(),
        };
        if hit.uncertain {
            text += "我们掌握的信息较旧。请重新出具回执（kk receipt），已经升级的现场也请出具。\n";
        }
    }
    text
}
