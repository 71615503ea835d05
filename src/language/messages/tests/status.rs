//! Checks that `kk status`, `kk report` and `kk ui` translate the status that hosts report.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use super::*;
use crate::install::status::parse;
use crate::plan::expiry::{CertificateValidity, Expiry, OwnCertificate, expiry};
use crate::plan::status::{HostStatus, status};

/// The queries that `kk` sends to a host, with every kind of response.
const ASKED: &str = "kk_unit active
kk_unit inactive
kk_unit failed
kk_unit activating
kk_unit deactivating
kk_unit absent
kk_disk /
kk_nodes
kk_releases
kk_ask control-plane '' echo ok
kk_ask control-plane '' false
kk_ask endpoint '' kubectl readyz
kk_ask endpoint '' kubectl refused
kk_ask endpoint '' kubectl lost
kk_ask etcd '' etcdctl healthy
kk_ask etcd '' etcdctl unhealthy
echo end
";

const KUBECTL: &str = r#"case "$*" in
*'get nodes'*) printf 'node1\tTrue\tv1.35.4\t\nnode2\tFalse\tv1.35.4\ttrue\nnode3\tTrue\tv1.35.4\ttrue\nnode4\tUnknown\tv1.35.4\t\n' ;;
*'get secrets'*) printf 'shop\t2\tdeployed\nweb\t1\tfailed\ndb\t3\tpending-upgrade\n' ;;
readyz) printf '%s\n' 'Error from server (InternalError): an error on the server ("[+]ping ok\n[-]etcd failed: reason withheld\n[-]etcd-readiness failed: reason withheld\n[+]log ok") has prevented the request from succeeding' >&2; exit 1 ;;
refused) echo 'The connection to the server 192.0.2.11:6443 was refused - did you specify the right host or port?' >&2; exit 1 ;;
lost) echo 'Unable to connect to the server: EOF' >&2; exit 1 ;;
esac
"#;

const ETCDCTL: &str = r#"case $1 in
healthy) echo 'https://127.0.0.1:2379 is healthy: successfully committed proposal: took = 4.2ms' ;;
*) echo '{"level":"warn","msg":"retrying of unary invoker failed"}' >&2
   echo 'https://127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded' >&2
   echo 'Error: unhealthy cluster' >&2; exit 1 ;;
esac
"#;

const SYSTEMCTL: &str = r#"case $1 in
is-active) [ "$2" = absent.service ] || echo "${2%.service}" ;;
show) case $* in *absent*) echo not-found ;; *) echo loaded ;; esac ;;
esac
"#;

fn program(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    std::fs::write(&path, format!("#!/bin/sh\n{text}")).unwrap();
    std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o755)).unwrap();
}

/// Whether the text has two adjacent words of English prose.
fn is_english(text: &str) -> bool {
    regex::Regex::new(r"(^|[^-/.\w])[a-z]+ [a-z]+\b").unwrap().is_match(text)
}

#[test]
fn hosts_are_told_of_in_chinese() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [("kubectl", KUBECTL), ("etcdctl", ETCDCTL), ("systemctl", SYSTEMCTL)] {
        program(folder.path(), name, text);
    }
    let script = include_str!("../../../install/status.sh").to_owned() + ASKED;
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
    let output = Command::new("sh").args(["-c", &script]).env("PATH", path).output().unwrap();
    let signs = parse(&String::from_utf8_lossy(&output.stdout)).expect("the script comes to its end");
    assert_eq!(signs.len(), 21, "{signs:#?}");
    let told = signs.iter().filter(|sign| sign.concern != "disk");
    let told: Vec<_> =
        told.map(|sign| format!("{} {}", sign.concern, word_in(Language::Chinese, &sign.detail))).collect();
    insta::assert_snapshot!(told.join("\n"), @r#"
    services 运行中
    services 未运行
    services 失败
    services 正在启动
    services 正在停止
    services 未安装
    nodes 就绪，v1.35.4
    nodes 未就绪，已停止调度，v1.35.4
    nodes 就绪，已停止调度，v1.35.4
    nodes 未就绪，v1.35.4
    addons 升级未完成，修订版本 3
    addons 失败，修订版本 1
    addons 已部署，修订版本 2
    control-plane 正常
    control-plane 没有响应
    endpoint 以下检查未通过：etcd, etcd-readiness
    endpoint API server 192.0.2.11:6443 拒绝连接
    endpoint 无法连接 API server：EOF
    etcd https://127.0.0.1:2379 正常，写入用时 4.2ms
    etcd https://127.0.0.1:2379 异常，无法写入：超时
    "#);
    let disk = signs.iter().find(|sign| sign.concern == "disk").unwrap();
    assert!(word_in(Language::Chinese, &disk.detail).starts_with("剩余 "), "{disk:?}");
}

#[test]
fn certificates_are_told_of_in_chinese() {
    let own = |name: &str| OwnCertificate { name: name.into(), file: "x".into(), certificate: Err("gone".into()) };
    let told = |expiry: &Expiry| {
        let hosts = [HostStatus { name: "node1".into(), roles: Vec::new(), signs: Ok(Vec::new()) }];
        let status = status("sample", &hosts, &["node1"], Vec::new(), Vec::new(), expiry);
        let certificates = status.concerns.iter().find(|concern| concern.name == "certificates").unwrap();
        word_in(Language::Chinese, &certificates.lines[0].detail).into_owned()
    };
    let mut found = expiry("sample", vec![own("a"), own("b"), own("c"), own("d")], &[], 0, 0);
    let unreadable = told(&found);
    for (row, (days, state)) in found.certificates.iter_mut().zip([
        (-1, CertificateValidity::Expired),
        (9, CertificateValidity::Expiring),
        (364, CertificateValidity::Valid),
    ]) {
        (row.not_after, row.days_left, row.state) = (Some(days * 86_400), Some(days), state);
        row.expires = Some("2027-12-24 13:01:57 UTC".into());
    }
    let all = told(&found);
    insta::assert_snapshot!(format!("{unreadable}\n{all}"), @r#"
    4 个证书；4 个无法读取
    4 个证书；最先到期的是本机上的 a，还有 -1 天（2027-12-24 13:01:57 UTC）；1 个已过期；1 个即将到期；1 个无法读取
    "#);
    assert!(!is_english(&all) && !is_english(&unreadable), "{all}");
}

/// Output of other commands, as shown in the documentation.
#[test]
fn samples_of_pages_are_what_kk_says() {
    let lines = [
        "parts 2 and 5 of 7 of kubekey-artifact.tar.gz are missing",
        "part 3 of 7 (/media/usb/kubekey-artifact.tar.gz.003) is damaged; copy it again",
        "line 10: the host node3 in spec.hosts",
        "line 13: node3 in spec.roleGroups.etcd",
        "another run holds the hosts; nothing was changed",
        "node1, node2, node3: ann@laptop runs \"kk upgrade\" since 2026-03-04T09:12:44Z",
        "spec.kubernetes.dnsDomain is \"cluster.local\" in the running cluster, but \"other.local\" in the cluster file: names of \
         Services, certificates and tokens contain it",
    ];
    let pages = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/zh");
    let pages = std::fs::read_dir(pages).unwrap().map(|page| std::fs::read_to_string(page.unwrap().path()).unwrap());
    let pages: String = pages.collect();
    for line in lines {
        assert!(pages.contains(&told(line)), "no page has this: {}", told(line));
    }
}

/// The error for an unhealthy cluster.
#[test]
fn what_is_wrong_with_a_cluster_is_told_in_chinese() {
    let lines = [
        "services: node2 node-exporter: inactive",
        "services: node1 etcd: not installed",
        "drift: node2 file /etc/crictl.yaml: other content; lines added: 1, missing: 0",
        "hosts: node3 registry: cannot connect to 192.0.2.13:22: no answer within 30 s",
        "nodes: *: the nodes cannot be listed on any control plane",
        "nodes: node2 worker: not ready, v1.35.4",
        "control-plane: node1: these checks fail: etcd",
        "endpoint: node2: it does not answer",
        "etcd: node1: https://127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded",
        "registry: node3 registry.example.com: no TLS on 192.0.2.13:5002, for nodes",
        "monitoring: node1 https://192.0.2.11:30900: no TLS there",
        "addons: * shop: failed, revision 2",
        "certificates: *: 26 certificates; the first to expire is etcd on node1, in 3 days (2027-12-24 13:01:57 UTC); 1 expire soon",
        "disk: node1 /var/lib/etcd: 3 % free, 1.2 GiB",
    ];
    insta::assert_snapshot!(lines.map(told).join("\n"), @r#"
    系统服务: node2 node-exporter: 未运行
    系统服务: node1 etcd: 未安装
    配置漂移: node2 file /etc/crictl.yaml: 内容不同；多出 1 行，缺少 0 行
    主机: node3 registry: 无法连接 192.0.2.13:22: 30 秒内没有响应
    节点: *: 在任何一个控制平面上都无法列出节点
    节点: node2 worker: 未就绪，v1.35.4
    控制平面: node1: 以下检查未通过：etcd
    API 入口: node2: 没有响应
    etcd: node1: https://127.0.0.1:2379 异常，无法写入：超时
    镜像仓库: node3 registry.example.com: 供节点使用的 192.0.2.13:5002 没有 TLS
    监控: node1 https://192.0.2.11:30900: 没有 TLS
    addon: * shop: 失败，修订版本 2
    证书: *: 26 个证书；最先到期的是 node1 上的 etcd，还有 3 天（2027-12-24 13:01:57 UTC）；1 个即将到期
    磁盘: node1 /var/lib/etcd: 剩余 3 %，1.2 GiB
    "#);
}
