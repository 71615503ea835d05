//! The report as a page of HTML, from `templates/report.html`. Pure.

use std::collections::BTreeMap;

use minijinja::value::Serde;
use minijinja::{Error, context};
use time::UtcOffset;

use super::model::AcceptanceReport;
use crate::cluster::Language;
use crate::jobs::html::{self, PageText};

/// Renders the page, with times as clocks of this zone show them.
///
/// # Errors
/// The template is faulty, which only one of the site's own can be.
pub fn page(template: &str, report: &AcceptanceReport, language: Language, zone: UtcOffset) -> Result<String, Error> {
    html::page(
        template,
        language,
        zone,
        context! { t => Serde(texts(language)), language => language.name(), report => Serde(report) },
    )
}

/// Name in the template, English, Chinese. What is looked up by a value of the report begins with its kind: `check-etcd`.
const TEXTS: &[PageText] = &[
    ("title", "Acceptance report", "验收报告"),
    ("cluster", "Cluster", "集群"),
    ("made", "Date", "日期"),
    ("made_by", "Made by", "制作人"),
    ("with", "Made with", "制作工具"),
    ("result", "Result", "结论"),
    ("all_passed", "All checks passed", "检查全部通过"),
    ("some_failed", "Some checks failed", "部分检查未通过"),
    ("passed", "passed", "通过"),
    ("failed", "FAILED", "未通过"),
    ("none", "none", "无"),
    ("delivery", "Delivery", "交付内容"),
    ("no_delivery", "No delivery is recorded for this cluster.", "该集群没有交付记录。"),
    ("bundle", "Bundle", "制品包"),
    ("digest", "Digest", "摘要"),
    ("release", "Release", "发布编号"),
    ("result-imported", "Imported", "导入时间"),
    ("result-installed", "Installed", "安装时间"),
    ("result-upgraded", "Upgraded", "升级时间"),
    ("signature", "Signature", "签名"),
    ("signed_by", "checked, signed by", "已校验，签名者："),
    ("unchecked", "not checked: the cluster file names no trusted keys", "未校验：集群配置文件没有列出可信公钥"),
    ("images", "Container images", "容器镜像数量"),
    ("versions", "Versions", "版本"),
    ("receipt", "Receipt", "回执"),
    ("receipt_key", "signed with the key of this site:", "由本现场的密钥签名："),
    ("hosts", "Hosts", "主机"),
    ("host", "Host", "主机"),
    ("address", "Address", "地址"),
    ("system", "Operating system", "操作系统"),
    ("kernel", "Kernel", "内核"),
    ("runtime", "Container runtime", "容器运行时"),
    ("no_role", "no role", "无角色"),
    ("role-control-plane", "Control plane", "控制平面"),
    ("role-worker", "Worker", "工作节点"),
    ("role-etcd", "etcd", "etcd"),
    ("role-registry", "Registry", "镜像仓库"),
    ("checks", "Checks", "检查结果"),
    ("details", "Details are what hosts and programs say.", "详情由主机和程序给出。"),
    ("check-hosts", "Hosts", "主机"),
    ("check-nodes", "Nodes", "节点"),
    ("check-control-plane", "Control plane", "控制平面"),
    ("check-endpoint", "Endpoint of the API server", "API 入口"),
    ("check-etcd", "etcd", "etcd"),
    ("check-registry", "Registry", "镜像仓库"),
    ("check-monitoring", "Monitoring", "监控"),
    ("check-applications", "Applications", "应用"),
    ("check-addons", "Addons", "addon"),
    ("check-certificates", "Certificates", "证书"),
    ("check-services", "Services", "系统服务"),
    ("check-network", "Pod network", "Pod 网络"),
    ("check-drift", "Drift", "配置漂移"),
    ("not-checked", "Not checked", "未检查"),
    ("check-disk", "Disk space", "磁盘空间"),
    ("item", "Item", "检查项"),
    ("state", "Result", "结果"),
    ("detail", "Details", "详情"),
    ("whole_cluster", "whole cluster", "整个集群"),
    ("differences", "Differences from the cluster file", "与集群配置文件的差异"),
    ("not_compared", "No host could be compared.", "没有主机可供比对。"),
    ("certificates", "Certificates", "证书"),
    ("certificate", "Certificate", "证书"),
    ("ends", "Valid until", "有效期至"),
    ("days", "Days left", "剩余天数"),
    ("this_machine", "machine that runs kk", "运行 kk 的机器"),
    ("certificate-valid", "valid", "有效"),
    ("certificate-expiring", "EXPIRES SOON", "即将过期"),
    ("certificate-expired", "EXPIRED", "已过期"),
    ("certificate-unreadable", "UNREADABLE", "无法读取"),
    ("runs", "Installation and later runs", "安装与后续执行记录"),
    ("installed", "Cluster installed", "集群安装时间"),
    ("not_installed", "no installation is recorded", "没有安装记录"),
    ("older", "Older runs that are not listed", "未列出的更早记录数"),
    ("journal", "Journal ends with", "执行记录的末行摘要"),
    ("run", "Run", "编号"),
    ("started", "Started", "开始时间"),
    ("command", "Command", "命令"),
    ("outcome", "Outcome", "执行结果"),
    ("took", "Duration", "用时"),
    ("run-done", "done", "完成"),
    ("run-failed", "failed", "失败"),
    ("run-interrupted", "interrupted", "被中断"),
    ("run-unfinished", "unfinished", "未完成"),
    ("signatures", "Acceptance", "验收签字"),
    ("remarks", "Remarks", "备注"),
    ("supplier", "Delivered by", "交付方"),
    ("customer", "Accepted by", "验收方"),
    ("company", "Company", "单位"),
    ("name", "Name", "姓名"),
    ("signed", "Signature", "签字"),
    ("day", "Date", "日期"),
];

/// By name, what the page says in this language.
pub fn texts(language: Language) -> BTreeMap<&'static str, &'static str> {
    html::texts(TEXTS, language)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_is_there_once_in_both_languages() {
        html::check_texts(TEXTS, &["role-etcd", "check-etcd", "check-addons"]);
    }
}
