//! Checks that all messages have a Chinese text, and how whole errors are translated.

mod cells;
mod parts;
mod source;
mod status;

use std::collections::BTreeSet;

use super::*;

/// Strings that the scan mistakes for messages. They stay English, or are translated elsewhere.
const ENGLISH: &[&str] = &[
    // Fixed strings of tools and file formats.
    "-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n",
    "-----BEGIN SSH SIGNATURE-----",
    "-----END SSH SIGNATURE-----",
    "Alertmanager posts here",
    "Basic {text}",
    "Bearer {}",
    "DSSEv1 {} {kind} {length} ",
    "GET / HTTP/1.0r\nr\n",
    "Linux {}",
    "spec.addonImages: [{}/{}:TAG]",
    "spec.components.containerRuntimes: [{{type: {component}, version: VERSION}}]",
    "spec.components.{component}: {{version: VERSION}}",
    "spec.{name}: VERSION",
    "spec.kubernetesDistributions: [{{version: VERSION}}]",
    "systemctl disable --now {name}",
    "{}; kk_linger",
    "{}kk_download {exec}",
    "{kubectl} get {pod} -o 'jsonpath={{..state.waiting.message}}'",
    "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {{name: pins}}, spec: {{}}}}",
    "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Application, metadata: {{name: shop}}, spec: {{version: 1.0.0, {spec}}}}}",
    "Error: ErrImagePull",
    "Error: ImagePullBackOff",
    "{label} (kk docs {name})",
    "kk docs {topic}",
    "{header}{heading}{header:#}{lines}\n\n{header}{manual}{header:#}\n  kk docs {topic}",
    "{KUBECTL} get nodes -o wide\necho\n{KUBECTL} get pods --all-namespaces -o wide",
    "SQLite format 30",
    "xff Go buildinf:",
    "Red Hat:{product}",
    "azure linux",
    "photon os",
    "red hat",
    "rocky linux",
    "add nodes",
    "allow outbound node port traffic on node interface",
    "alpha create phase",
    "alpha cri migrate",
    "alpha upgrade phase",
    "apply {version} --yes",
    "artifact export",
    "artifact images ",
    "artifact images push",
    "chown -R {OWNER} {word}",
    "cluster-info dump",
    "create cluster",
    "create config",
    "createrepo_c .",
    "delete cluster",
    "dpkg-scanpackages -m . >Packages",
    "for name in {programs}; do command -v $name >/dev/null 2>&1 && echo \"program $name\"; done\n",
    "http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY",
    "if [ -e {} ]; then {done}; else {made_by}; fi",
    "init registry",
    "ip {} route {verb} exact {} proto {PROTOCOL}",
    "kk artifact split -a {} --size {} --only {}",
    "kk certs renew -f {file}",
    "kk delete cluster",
    "kk delete node {}",
    "kk parts 1\n",
    "kk_run={} kk_do={word} kk_changes='{changes}' kk_limit={}\n",
    "made by kk",
    "not asked for",
    "packages of an operating system",
    "passed on",
    "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; form-action 'self'; base-uri 'none'",
    "kk has ended",
    "text/html; charset=utf-8",
    "text/plain; charset=utf-8",
    "there is nothing to change here",
    "no such page: see / and /en/docs/",
    "this page is for browsers on this machine",
    "rmdir -- {}",
    "there is a pair",
    "upgrade --history-max 0",
    "ulimit -v 8388608; ulimit -t 60; exec \"$0\" \"$@\"",
    "{{name: {}, version: {version}, repo: {}}}",
    "{KUBECTL} --server {}",
    "{KUBECTL} delete node {name} --ignore-not-found",
    "{KUBECTL} get nodes {names} -o 'jsonpath={rows}'{lacking}",
    "[ ! -e {directory} ] || find -H {directory} -maxdepth 1 -type f -printf '%s %f\\n'",
    "exec cat -- {}",
    "cd {BINARIES} && cat >kubectl.part && chmod 755 kubectl.part && ./kubectl.part version --client && mv kubectl.part kubectl",
    "systemctl daemon-reload && systemctl start {unit} || {{ journalctl --no-pager --output cat --lines 15 --unit {unit} >&2; exit 1; }}",
    "trap exit TERM INT; sleep 25000 & wait",
    "kk_change rollback {} {revision} --history-max 0 --timeout {}s >/dev/null",
    "kk_helm uninstall {} --keep-history --wait --timeout 5m >/dev/null",
    "printf %s {} | base64 -d | {}",
    "{} --namespace {} {}",
    "cd /kk-backups && for file in *; do [ ! -s \"$file\" ] || stat -c '%Y %n' -- \"$file\" || exit; done",
    "KK_OLD={} KK_NEW={} {command} </dev/null >/dev/null\n",
    "{} >/dev/null",
    // Names of systems, and texts of manifests and references.
    "CentOS Linux ",
    "CentOS Stream ",
    "Debian GNU/Linux ",
    "Kubernetes {version}",
    "Kylin Linux Advanced Server ",
    "Oracle Linux Server ",
    "Red Hat Enterprise Linux ",
    "Rocky Linux ",
    "SUSE Linux Enterprise Server ",
    "addon {}",
    "any value",
    "internalLoadbalancer: {}",
    "kk apply: {how}",
    "kubeadm {}",
    "nothing: {whom}",
    "openSUSE Leap ",
    "refused: {}. Instead: {}",
    "repository and tag",
    "{file}: spec.artifact.trustedKeys",
    // Command output that identifies a failure.
    "another kk has been at work",
    "dial tcp",
    " is invalid",
    "must specify",
    "usage per",
    "violates PodSecurity",
    "from remote: not found",
    "its lease was broken",
    "mib are needed",
    "no space left on device",
    "read-only file system",
    // Titles of steps and stages.
    "Connect to {} hosts",
    "Install {}",
    "Push images",
    "Remove node_exporter",
    "Remove {one}",
    "Run the plan",
    "Work on 1 host",
    "Work on {count} hosts",
    "put back",
    "set aside",
    "to {version}: images",
    // Pieces: `composed` has the whole sentences.
    ", for nodes",
    ", which the inventory does not list",
    ", whose place is elsewhere",
    "API server {version}",
    "by sudo",
    "by sudo with a password",
    "download of {path}",
    "entries are",
    "entry is",
    "for kk",
    "for the bundle",
    "host was",
    "hosts that become nodes",
    "hosts were",
    "is not healthy; kubectl shows why, and --leave-workloads skips it",
    "its clock is {}{} this machine's",
    "kubelet {version}",
    "looking for",
    "of cluster",
    "of the cluster's own",
    "problem blocks",
    "problems block",
    "setting the secret of",
    "status {}: {}",
    "the commands",
    "the plan is {what} {then}, but this is {now}",
    "upload to {path}",
    "without one",
    // The help of kk itself, whose Chinese texts are in zh.yaml.
    "A first delivery, in this order",
    "Install a cluster",
    "Operate a cluster",
    "Prepare a delivery",
    "Show the help of kk or of a command",
    "Help and shell",
    "create manifest",
    // Results on standard output.
    "signed by",
    "site       {}\ndigest     {}\n{:<10} {}\n\n{}",
    "{} carries all of them",
    // Responses to Docker.
    "Basic realm=\"docker\"",
    "Basic {}",
    "GET, HEAD",
    "images of {registry} cannot be pulled: {}",
    "it answers {0}",
    "its login is no text that a header can have",
    "no registry is named",
    "nodes only pull images: push from another machine",
    "registry proxy of this host",
    "there is no certificate for this name",
    "this is a proxy for HTTPS",
    "this is the API of a registry, below /v2/",
    "this proxy is Docker's",
];

fn messages() -> Messages {
    Messages::new(MessageCatalogue::built_in().unwrap()).unwrap()
}

/// Returns the Chinese translation, or the text unchanged.
fn told(text: &str) -> String {
    messages().lines(text, 0).unwrap_or_else(|| text.to_owned())
}

#[test]
fn every_message_has_a_chinese_text_and_no_text_is_left_over() {
    let found = source::templates();
    assert!(found.len() > 1500, "the messages were not found: {}", found.len());
    let catalogue = MessageCatalogue::built_in().unwrap();
    let (mut missing, mut file) = (Vec::new(), "");
    let mut lacking: Vec<_> = found
        .iter()
        .filter(|(template, _)| !catalogue.messages.contains_key(*template) && !ENGLISH.contains(&template.as_str()))
        .collect();
    lacking.sort_by_key(|(_, file)| *file);
    for (template, place) in lacking {
        if file != place {
            missing.push(format!("  # {place}"));
            file = place;
        }
        missing.push(format!("  {}: ", serde_json::to_string(template).unwrap()));
    }
    let gone: Vec<_> = catalogue.messages.keys().filter(|template| !found.contains_key(*template)).collect();
    let gone: Vec<_> = gone.into_iter().map(|template| serde_json::to_string(template).unwrap()).collect();
    let stale: Vec<_> = ENGLISH.iter().filter(|text| !found.contains_key(**text)).collect();
    assert!(
        missing.is_empty() && gone.is_empty() && stale.is_empty(),
        "manifests/text/messages.zh.yaml does not fit the code. Write the Chinese texts of these into its section `messages`, with \
         the same places:\n{}\nremove these:\n{}\nENGLISH has these for nothing: {stale:?}",
        missing.join("\n"),
        gone.join("\n"),
    );
}

#[test]
fn every_template_of_say_is_translated_and_no_translation_is_left_over() {
    let (used, translated) = (source::said(), MessageCatalogue::built_in().unwrap().texts.into_keys().collect());
    let (missing, unused): (Vec<_>, Vec<_>) =
        (used.difference(&translated).collect(), translated.difference(&used).collect());
    assert!(missing.is_empty() && unused.is_empty(), "in the section `texts`, add {missing:#?} and remove {unused:#?}");
}

/// An error with its details, causes and hints, as it is printed in English.
#[test]
fn whole_errors_are_told_in_chinese() {
    let errors = [
        "2 of 5 hosts cannot be reached; nothing was changed
  node1: cannot connect to 192.0.2.11:22: nothing listens there; check that sshd runs and that the port is right
  node2: no answer within 10 s
  because: No route to host (os error 113)
hint: Check that node2 is still up and reachable.",
        "cluster.yaml has 3 errors
  cluster.yaml:8:7: unknown key \"adress\" in spec.hosts[0]
    hint: did you mean \"address\"?
  cluster.yaml:9:13: spec.hosts[0].port must be an integer, not the text \"ssh\"
  cluster.yaml:12:5: spec.hosts[1].internalAddress must be an IP address, not \"10.0.0\"",
        "\"Install containerd 2.1.4\" failed on node1; 12 steps are left
  node1: \"Install containerd 2.1.4\" failed at \"unit containerd.service\" (exit status 1)
    | cannot read /etc/containerd/config.toml
hint: Free some space on node1.
hint: Run the same command again: it continues and skips what is done.",
        "node1, node3: it lacks the commands conntrack, socat [commands]
node2: the cluster file says arch: arm64, but the host is amd64 [arch]
node2: port 6443 is for the API server, and the process haproxy listens there [ports]
the clock is something that no text is about [clock]",
        "the images could not be pushed to registry.example
  because: registry registry.example does not have it (reading manifest v1 of library/nginx, through the proxy \
         proxy.example:3128): NAME_UNKNOWN: repository cannot be read",
    ];
    insta::assert_snapshot!(errors.map(told).join("\n\n"), @r#"
    5 台主机中有 2 台无法连接；没有做任何改动
      node1: 无法连接 192.0.2.11:22: 端口没有监听；请检查 sshd 是否运行、端口是否正确
      node2: 10 秒内没有响应
      原因: 没有到主机的路由 (os error 113)
    建议: 请检查 node2 是否仍在运行、能否连接。

    cluster.yaml 中有 3 处错误
      cluster.yaml:8:7: spec.hosts[0] 中有无法识别的字段 "adress"
        建议: 是不是想写 "address"？
      cluster.yaml:9:13: spec.hosts[0].port 必须是整数，不能是文本 "ssh"
      cluster.yaml:12:5: spec.hosts[1].internalAddress 必须是 IP 地址，不能是 "10.0.0"

    在 node1 上执行“Install containerd 2.1.4”失败；还有 12 个步骤未执行
      node1: 步骤“Install containerd 2.1.4”在“服务 containerd.service”失败（退出码 1）
        | cannot read /etc/containerd/config.toml
    建议: 请清理 node1 的磁盘空间。
    建议: 请重新执行同一条命令：会接着做完，已完成的步骤不会重复。

    node1, node3: 缺少命令 conntrack, socat [commands]
    node2: 集群配置文件中写的是 arch: arm64，但主机是 amd64 [arch]
    node2: 端口 6443 要用于 API server，但进程 haproxy 正在监听 [ports]
    the clock is something that no text is about [clock]

    无法把镜像推送到 registry.example
      原因: 镜像仓库 registry.example 中没有该内容（读取 manifest v1（library/nginx，经代理 proxy.example:3128））: NAME_UNKNOWN: repository cannot be read
    "#);
}

#[test]
fn values_stay_as_they_are() {
    let cases = [
        ("{}/{name} cannot be written", "无法写入 {}/{name}"),
        ("the lock /home/李/{0}.lock cannot be read", "无法读取锁文件 /home/李/{0}.lock"),
        ("the manifest  a  b.yaml cannot be read", "无法读取清单  a  b.yaml"),
        ("it is not a lock", "it is not a lock"),
        // sudo's output is not translated, even if it matches one of our messages.
        ("sudo did not run a shell for ann: it is not connected", "sudo 没有为 ann 启动 shell：it is not connected"),
        ("node1: it is not connected", "node1: 未连接"),
        ("", ""),
        ("{", "{"),
        ("已经是中文", "已经是中文"),
    ];
    for (english, chinese) in cases {
        assert_eq!(told(english), chinese);
    }
}

/// Arbitrary output of hosts, registries and files reaches the translator.
#[test]
fn no_text_is_too_odd() {
    let messages = messages();
    for text in
        [": ".repeat(9000), "; a: ".repeat(900), "\n".repeat(900), " [".repeat(99) + "]", "é: 主机; line 9".into()]
    {
        let _ = messages.lines(&text, 0);
    }
}

#[test]
fn every_chinese_text_has_the_places_of_the_english_one() {
    let catalogue = MessageCatalogue::built_in().unwrap();
    let mut faults = Vec::new();
    for (english, chinese) in
        [&catalogue.messages, &catalogue.composed, &catalogue.parts, &catalogue.texts].into_iter().flatten()
    {
        let (own, theirs) = (MessageTemplate::new(english), MessageTemplate::new(chinese));
        let (own, theirs): (BTreeSet<_>, BTreeSet<_>) = (own.names().collect(), theirs.names().collect());
        if own != theirs || chinese.trim().is_empty() {
            faults.push(format!("{english}\n  {chinese}"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// An export prints notes on each addon before delivery, and `kk addon catalogue` prints its purpose.
#[test]
fn every_addon_is_described_in_chinese() {
    let messages = messages();
    for (name, preset) in crate::preset::with_needs(crate::preset::names()).unwrap() {
        for text in [preset.about.as_str(), preset.note.trim()].into_iter().filter(|text| !text.is_empty()) {
            assert!(messages.lines(text, 0).is_some(), "{name}: {text}");
        }
    }
}
