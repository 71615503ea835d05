//! The page as HTML. Pure.

use std::collections::BTreeMap;

use minijinja::value::Serde;
use minijinja::{Error, context};
use time::UtcOffset;

use super::model::SitePage;
use crate::cluster::Language;
use crate::install::monitoring;
use crate::jobs::html::{self, PageText};
use crate::jobs::report;

const TEMPLATE: &str = include_str!("page.html");

/// Renders the page, with times as clocks of this zone show them. `refresh`: after so many seconds a browser asks again, which only a
/// server can answer.
pub fn page(page: &SitePage, language: Language, zone: UtcOffset, refresh: Option<u64>) -> Result<String, Error> {
    html::page(
        TEMPLATE,
        language,
        zone,
        context! {
            t => Serde(texts(language)),
            language => language.name(),
            chinese => language == Language::Chinese,
            page => Serde(page),
            refresh => refresh,
            in_chinese => monitoring::CONSOLE_IN_CHINESE,
        },
    )
}

/// Name in the template, English, Chinese. What helps begins with `next-`, and then has the name of a check or of a topic.
const TEXTS: &[PageText] = &[
    ("seen", "As of", "截至"),
    ("bundle_now", "bundle", "制品包"),
    ("manual", "Manual", "手册"),
    ("state", "State", "状态"),
    ("state-empty", "Nothing was installed from here yet", "还没有从这里安装过集群"),
    ("state-healthy", "Everything works", "一切正常"),
    ("state-trouble", "Action required", "需要处理"),
    ("next", "What to do next", "接下来做什么"),
    ("nothing", "Nothing.", "没有需要处理的事项。"),
    ("next-precheck", "Check whether the hosts are ready for an installation.", "检查主机是否具备安装条件。"),
    ("next-create", "Install the cluster from a bundle.", "用制品包安装集群。"),
    (
        "next-create-again",
        "The installation did not finish. Remove the cause that kk named, and run it again: it continues.",
        "安装没有完成。请先排除 kk 指出的原因，再重新执行：会从中断处继续。",
    ),
    (
        "next-elsewhere",
        "If the cluster was installed from another machine, copy the directory .kk from there to this cluster file.",
        "如果集群是从另一台机器安装的，请把那里的 .kk 目录复制到这个集群配置文件旁边。",
    ),
    (
        "next-hosts",
        "Does not answer. Check power and network, then reload this page.",
        "没有响应。请检查电源和网络，然后再查看一次。",
    ),
    (
        "next-etcd",
        "This etcd member is not healthy. The cluster works as long as more than half of the members do.",
        "etcd 成员异常。只要超过一半的成员正常，集群就能工作。",
    ),
    (
        "next-control-plane",
        "The API server does not answer. If this persists, send a support bundle to your vendor.",
        "API server 没有响应。如果一直不恢复，请把支持包发给供应商。",
    ),
    (
        "next-endpoint",
        "No API server answers at the API address. If this persists, send a support bundle to your vendor.",
        "API 入口地址不通。如果一直不恢复，请把支持包发给供应商。",
    ),
    (
        "next-nodes",
        "The node is not ready. After a restart this takes some minutes.",
        "节点未就绪。重启之后需要等几分钟。",
    ),
    (
        "next-disk",
        "A disk is nearly full. Check on the host what uses the space.",
        "磁盘快满了。请在该主机上查看哪些目录变大了。",
    ),
    ("next-certificates", "Certificates expire soon. Renew them.", "证书即将过期。请续期。"),
    ("next-registry", "The registry does not answer. New pods cannot start.", "镜像仓库没有响应，新的 Pod 无法启动。"),
    ("next-services", "A service does not run. Start it again.", "有系统服务没有运行。请重新启动。"),
    ("next-applications", "An application is not ready, or its backup has failed.", "有应用未就绪，或备份失败。"),
    ("next-addons", "An addon is not installed completely.", "有 addon 没有安装完整。"),
    ("next-monitoring", "Monitoring does not answer. Install it again.", "监控没有响应。请重新安装。"),
    (
        "next-drift",
        "Files or services are not as kk left them. See what would change.",
        "文件或服务与安装时不一致。请查看会有哪些改动。",
    ),
    ("next-status", "A check fails. See which one.", "有检查未通过。请查看是哪一项。"),
    (
        "next-alerts",
        "A critical alert is firing. See Alerts below for the fix.",
        "有严重告警。处理方法见下方的告警列表。",
    ),
    ("next-application", "Services of an application are not ready.", "应用的部分服务未就绪。"),
    (
        "next-application-change",
        "A change of an application did not finish. Roll back to the previous version.",
        "应用的变更没有完成。请回滚到上一个版本。",
    ),
    ("next-approval", "A plan waits for the signature of a second person.", "有计划等待第二个人签名批准。"),
    ("pages", "Web pages of the cluster", "集群的网页"),
    ("page-dashboards", "Dashboards", "仪表盘"),
    ("page-alertmanager", "Silence alerts", "静默告警"),
    ("page-prometheus", "Metrics", "指标查询"),
    ("page-logs", "Logs", "日志"),
    ("page-console", "Web console", "管理界面"),
    (
        "login",
        "Log in as admin. The password is in this file on the machine that runs kk:",
        "用户名 admin。密码在运行 kk 的机器上的这个文件里：",
    ),
    (
        "warning",
        "The browser warns of the certificate until it trusts registry-ca.crt from the same directory.",
        "在浏览器信任同一目录下的 registry-ca.crt 之前，会提示证书不受信任。",
    ),
    ("applications", "Applications", "应用"),
    ("no_applications", "None is installed.", "没有安装应用。"),
    ("application", "Application", "应用"),
    ("version", "Version", "版本"),
    ("since", "Since", "开始时间"),
    ("app-healthy", "works", "正常"),
    ("app-notReady", "NOT READY", "未就绪"),
    ("app-changing", "CHANGE NOT FINISHED", "变更未完成"),
    ("app-goingBack", "ROLLBACK NOT FINISHED", "回滚未完成"),
    ("app-removed", "removed, data kept", "已移除，数据保留"),
    ("alerts", "Alerts", "告警"),
    ("no_alerts", "No alerts are firing.", "没有告警。"),
    (
        "alerts_unknown",
        "Alertmanager does not answer, so alerts are not known.",
        "Alertmanager 没有响应，无法得知当前告警。",
    ),
    ("severity-critical", "critical", "严重"),
    ("severity-warning", "warning", "警告"),
    ("alert", "Alert", "告警"),
    ("severity", "Severity", "级别"),
    ("roles", "Roles", "角色"),
    ("well", "works", "正常"),
    ("unseen", "not checked", "未查看"),
    ("unwell", "ACTION REQUIRED", "需要处理"),
    ("disks", "Disk space", "磁盘空间"),
    ("folder", "Directory", "目录"),
    ("free", "Free", "剩余空间"),
    ("certificates_next", "Certificates that expire first", "最早到期的证书"),
    ("history", "Last runs", "最近的执行记录"),
    ("other_language", "中文", "英文 English"),
];

/// By name, what the page says in this language.
pub fn texts(language: Language) -> BTreeMap<&'static str, &'static str> {
    let own = html::texts(TEXTS, language);
    report::texts(language).into_iter().chain(own).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_is_there_once_in_both_languages() {
        html::check_texts(TEXTS, &["other_language"]);
    }
}
