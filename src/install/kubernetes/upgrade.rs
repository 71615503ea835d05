//! Upgrades nodes to another Kubernetes version: kubeadm's upgrade first, the kubelet last.
//!
//! Each host records the version for which kubeadm completed, because nothing else distinguishes a complete upgrade from an interrupted
//! one. A host without that record joined with the version in its files.

use std::time::Duration;

use serde_json::json;

use super::init::{CONFIG, documents, own_name_servers};
use super::static_pods::run_as_read;
use super::{KUBECTL, api_server_url, binaries, checks, everywhere};
use crate::cluster::{Host, Role};
use crate::digest::Digest;
use crate::host::part::{Directory, Part};
use crate::host::{Step, quote, quote_all};
use crate::install::shell::patiently;
use crate::install::{Inputs, InstallError, config, etcd, shell};

const MANIFESTS: &str = "/etc/kubernetes/manifests";
/// Static pods of a control plane.
const PODS: [&str; 3] = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
/// The timeout for an API server, node or pod to become ready.
const PATIENCE: Duration = Duration::from_secs(300);
/// Recorded instead of the version while an upgrade is in progress.
const BEGUN: &str = "begun";
/// kubeadm waits five minutes for each of three pods.
const SLOWEST: Duration = Duration::from_secs(1200);

/// Upgrades the first control plane: kubeadm's stored cluster configuration and the host's static pods.
pub fn first_control_plane(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let version = release(inputs);
    let documents = documents(inputs, host)?;
    let text = config::yaml_stream("kubeadm.yaml", &documents)?;
    let digest = Digest::of(text.as_bytes()).hex();
    let of_release = format!(
        "[ \"$({KUBECTL} get -n kube-system configmap/kubeadm-config -o 'jsonpath={{.data.ClusterConfiguration}}' | sed -n 's/^kubernetesVersion: //p')\" = {version} ]"
    );
    let recorded = asked(
        "Update kubeadm's configuration of the cluster",
        // Always check the stored configuration: restoring an etcd snapshot brings back an older one.
        format!("{of_release}\n{} || [ ! -e {} ]", reached("uploaded", &digest), mark("uploaded")),
        format!(
            "{}\n{of_release} || {{ {}; }}\nkubeadm init phase upload-config all --config {CONFIG} >/dev/null\n{}",
            reach("uploaded", BEGUN),
            reach("upgraded", BEGUN),
            reach("uploaded", &digest)
        ),
    );
    let mut parts = vec![
        Part::Directory(Directory { path: "/etc/kubernetes/kk".into(), mode: 0o700, owner: "root".into() }),
        config::file(CONFIG, text, &documents),
        Part::binary("/usr/local/bin/kubeadm", inputs.source("kubeadm", host)?),
        recorded,
        kubeadm(inputs, host, &format!("apply {version} --yes")),
    ];
    parts.extend(own_name_servers(inputs));
    parts.extend(api_serves(inputs, host));
    Ok(Step::new("upgrade/control-plane", format!("Upgrade the control plane to {version}"), parts))
}

/// Upgrades any other node's static pods and kubelet configuration with kubeadm. The kubelet itself is unchanged, and reads neither until
/// it restarts.
pub fn node(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let version = release(inputs);
    let mut parts =
        vec![Part::binary("/usr/local/bin/kubeadm", inputs.source("kubeadm", host)?), kubeadm(inputs, host, "node")];
    if !inputs.cluster.has_role(&host.name, Role::ControlPlane) {
        return Ok(Step::new("upgrade/node", format!("Upgrade the node's configuration to {version}"), parts));
    }
    parts.extend(api_serves(inputs, host));
    Ok(Step::new("upgrade/control-plane", format!("Upgrade the control plane to {version}"), parts))
}

/// Installs the new kubelet and kubectl, and restarts the kubelet.
pub fn kubelet(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let mut parts = vec![
        Part::binary("/usr/local/bin/kubectl", inputs.source("kubectl", host)?),
        Part::binary("/usr/local/bin/kubelet", inputs.source("kubelet", host)?),
        config::unit("/etc/systemd/system/kubelet.service", inputs.templates.render("kubelet.service", json!({}))?),
        config::unit(
            "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf",
            inputs.templates.render("10-kubeadm.conf", json!({}))?,
        ),
        without_flags_that_are_gone(),
    ];
    parts.extend(inputs.cluster.has_role(&host.name, Role::ControlPlane).then(|| end_static_pods(release(inputs))));
    parts.push(Part::service("kubelet.service", binaries::kubelet_version(inputs, host)?));
    Ok(Step::new("upgrade/kubelet", format!("Upgrade the kubelet to {}", release(inputs)), parts))
}

/// Kubernetes 1.35 removed this flag, and a kubelet exits immediately on an unknown flag. kubeadm removes it only in the upgrade to 1.35,
/// in its last phase.
fn without_flags_that_are_gone() -> Part {
    let (file, flag) = ("/var/lib/kubelet/kubeadm-flags.env", "--pod-infra-container-image");
    Part::command(
        "Remove flags that the kubelet does not know",
        format!("! grep -q -e {flag} {file} 2>/dev/null || /usr/local/bin/kubelet --help 2>&1 | grep -q -e {flag}"),
        format!("sed -i -E 's/ ?{flag}=[^ \"]*//' {file}"),
    )
}

/// Stops the static pods, which a kubelet of another minor version would start a second time.
fn end_static_pods(version: &str) -> Part {
    let minor = version.trim_start_matches('v').split('.').take(2).collect::<Vec<_>>().join(".");
    let before = shell::values(&[("minor", &minor)]) + &running_pods();
    let script = |call: &str| format!("{before}{}{call}", include_str!("end_static_pods.sh"));
    Part::command("End static pods before the new kubelet starts", script("kk_has_minor"), script("kk_end_static_pods"))
}

/// Waits until the control plane is serving under its new kubelet, before the next one is upgraded.
pub fn settled(inputs: &Inputs, host: &Host) -> Step {
    let mut parts = vec![run_as_read(&[host], PATIENCE), pods_serve(inputs, host)];
    parts.extend(api_serves(inputs, host));
    Step::new("upgrade/settled", format!("Wait for the control plane on {}", host.name), parts)
}

/// Waits until the load balancers of these nodes run under their new kubelets; checked from a control plane.
pub fn balancers_settled(hosts: &[&Host]) -> Step {
    Step::new(
        "upgrade/settled",
        "Wait for the pods that kubelets start by themselves",
        vec![run_as_read(hosts, PATIENCE)],
    )
}

/// Upgrades CoreDNS and kube-proxy from any control plane. kubeadm skips them until all control planes are upgraded.
pub fn addons(inputs: &Inputs) -> Result<Step, InstallError> {
    let version = release(inputs);
    let runs = |what: &str, image: &str| {
        let image = quote(image);
        format!(
            "[ \"$({KUBECTL} -n kube-system get {what} -o 'jsonpath={{.spec.template.spec.containers[0].image}}')\" = {image} ]"
        )
    };
    let coredns = inputs.image_of_release("registry.k8s.io/coredns/coredns")?;
    let mut parts = vec![asked(
        "Update CoreDNS",
        runs("deployment/coredns", coredns),
        format!("kubeadm init phase addon coredns --config {CONFIG} >/dev/null"),
    )];
    if !inputs.cluster.spec.kubernetes.disable_kube_proxy {
        parts.push(asked(
            "Update kube-proxy",
            runs("daemonset/kube-proxy", &format!("registry.k8s.io/kube-proxy:{version}")),
            format!("kubeadm init phase addon kube-proxy --config {CONFIG} >/dev/null"),
        ));
        parts.push(everywhere::daemon_runs(
            "kube-proxy",
            inputs.cluster,
            "kube-system",
            "kube-proxy",
            "-l k8s-app=kube-proxy",
        ));
    }
    parts.push(everywhere::coredns_runs());
    Ok(Step::new("upgrade/addons", "Upgrade CoreDNS and kube-proxy", parts))
}

/// Runs kubeadm's upgrade of this host, once per version.
///
/// The start is recorded too, because the static pods may be upgraded long before everything else. On a control plane, the record counts
/// only together with the static pods: kubeadm succeeds without doing anything if the cluster's stored version already matches theirs.
fn kubeadm(inputs: &Inputs, host: &Host, what: &str) -> Part {
    let version = release(inputs);
    let control_plane = inputs.cluster.has_role(&host.name, Role::ControlPlane);
    let (made_by, done) = match control_plane {
        true => {
            (manifests_name(version), format!("{} && {{ {}; }}", reached("upgraded", version), manifests_name(version)))
        }
        false => (format!("[ \"$(kubelet --version)\" = 'Kubernetes {version}' ]"), reached("upgraded", version)),
    };
    let ignore = match what {
        "node" => checks::ignored(inputs, host),
        _ => checks::ignored_in_upgrade(inputs, host),
    };
    let ignore = if ignore.is_empty() {
        String::new()
    } else {
        format!(" --ignore-preflight-errors={}", quote(&ignore.join(",")))
    };
    let (functions, run, log) = match control_plane {
        true => (side_by_side(version), "kk_upgrade ", ""),
        false => (String::new(), "", " >/run/kk/kubeadm.log 2>&1"),
    };
    Part::command(
        format!("Upgrade this host with kubeadm to {version}"),
        format!("if [ -e {} ]; then {done}; else {made_by}; fi", mark("upgraded")),
        // kubeadm does not manage etcd here. On failure, the end of kubeadm's output is shown.
        format!(
            "{functions}{}\n{run}kubeadm upgrade {what} --certificate-renewal=true --etcd-upgrade=false{ignore}{log} || {{ tail -n 30 /run/kk/kubeadm.log >&2; exit 1; }}\n{}",
            reach("upgraded", BEGUN),
            reach("upgraded", version)
        ),
    )
    .within(SLOWEST)
}

/// Returns shell functions that upgrade the static pods of a control plane in parallel.
fn side_by_side(version: &str) -> String {
    let values = [("version", version), ("manifests", MANIFESTS), ("scratch", "/etc/kubernetes/tmp")];
    format!("{}{}{}", shell::values(&values), running_pods(), include_str!("side_by_side.sh"))
}

/// Returns a shell function that prints the running containers of a control plane's static pods.
fn running_pods() -> String {
    let containers = "crictl ps -q --state running --label io.kubernetes.pod.namespace=kube-system";
    format!("kk_running() {{ {containers} --name '^({})$'; }}\n", PODS.join("|"))
}

/// Returns a check that the static pod manifests use this version.
fn manifests_name(version: &str) -> String {
    format!("for each in {}; do grep -q \"/$each:{version}$\" {MANIFESTS}/$each.yaml || exit 1; done", PODS.join(" "))
}

/// Waits until the host's API server runs the new version and is ready, and etcd is healthy. A new kubelet restarts all static pods, so the
/// other pods are awaited after that.
fn api_serves(inputs: &Inputs, host: &Host) -> Vec<Part> {
    let version = release(inputs);
    let own = format!("{KUBECTL} --server {}", api_server_url(inputs.cluster, host));
    let ready = Part::wait(
        format!("Wait until the API server of {version} is ready"),
        format!(
            "{own} get --raw /readyz >/dev/null 2>&1 && {own} get --raw /version 2>/dev/null | grep -q '\"gitVersion\": \"{version}\"'"
        ),
        PATIENCE,
    );
    let etcd = inputs.cluster.has_role(&host.name, Role::Etcd).then(|| etcd::healthy(inputs.cluster));
    [ready].into_iter().chain(etcd).collect()
}

/// Waits until the static pods of a control plane run the new version and are ready.
fn pods_serve(inputs: &Inputs, host: &Host) -> Part {
    let version = release(inputs);
    let pods: Vec<String> = PODS.iter().map(|pod| format!("{pod}-{}", host.name)).collect();
    let ready =
        "{range .items[*]}{.spec.containers[0].image} {.status.conditions[?(@.type==\"Ready\")].status}{\"\\n\"}{end}";
    Part::wait(
        "Wait until the control plane's pods are ready",
        format!(
            "[ \"$({KUBECTL} -n kube-system get pods {} -o 'jsonpath={ready}' 2>/dev/null | grep -c ':{version} True$')\" = {} ]",
            quote_all(&pods),
            PODS.len()
        ),
        PATIENCE,
    )
}

/// Returns the target version of the upgrade.
fn release<'a>(inputs: &'a Inputs) -> &'a str {
    &inputs.cluster.spec.kubernetes.version
}

fn mark(name: &str) -> String {
    format!("/var/lib/kk/kubernetes/{name}")
}

fn reached(name: &str, what: &str) -> String {
    format!("[ \"$(cat {} 2>/dev/null)\" = {what} ]", mark(name))
}

/// Writes the record by rename, because a truncated record would contain no version.
fn reach(name: &str, what: &str) -> String {
    let mark = mark(name);
    format!("mkdir -p /var/lib/kk/kubernetes\nprintf '%s\\n' {what} >{mark}.new\nmv -fT {mark}.new {mark}")
}

/// A command whose result is checked through the API, which may be briefly unavailable.
fn asked(title: &str, check: String, apply: String) -> Part {
    Part::command(title, check, patiently(&apply)).settling(Duration::from_secs(60))
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;
    use std::process::Command;

    use super::*;

    const OTHERS: [&str; 2] = ["kube-controller-manager", "kube-scheduler"];

    /// Returns the versions in the other two manifests after an upgrade in which kubeadm replaces the API server and then runs `then`.
    fn upgraded(folder: &Path, then: &str) -> (bool, [String; 2]) {
        let (manifests, scratch) = (folder.join("manifests"), folder.join("tmp"));
        let new = scratch.join("kubeadm-upgraded-manifests1");
        fs::create_dir_all(&manifests).unwrap();
        fs::create_dir_all(&new).unwrap();
        for pod in PODS {
            fs::write(manifests.join(format!("{pod}.yaml")), format!("image: registry.k8s.io/{pod}:v1.33.4\n"))
                .unwrap();
            fs::write(new.join(format!("{pod}.yaml")), format!("image: registry.k8s.io/{pod}:v1.34.3\n")).unwrap();
        }
        let kubeadm = format!(
            "kubeadm() {{ case $1 in certs) echo \"$3\" >>{0}/renewed; return ;; esac\n\
             mv {0}/tmp/kubeadm-upgraded-manifests1/kube-apiserver.yaml {0}/manifests/\n\
             for try in 1 2 3 4 5 6 7 8 9 10; do [ -e {0}/kubelet-began ] && break; sleep 0.5; done\n{then}; }}\n\
             crictl() {{ echo >>{0}/asked; case $(wc -l <{0}/asked) in 1) echo a; echo b;; 2) echo b;; *) echo c;; esac; }}\n\
             systemctl() {{ echo \"$* after $(wc -l <{0}/asked) looks\" >{0}/kubelet-began; }}\n",
            folder.display()
        );
        let script = side_by_side("v1.34.3").replace(MANIFESTS, manifests.to_str().unwrap());
        let script = script.replace("/etc/kubernetes/tmp", scratch.to_str().unwrap());
        let text = format!("kk_log={}/log\n{kubeadm}{script}kk_upgrade kubeadm upgrade node", folder.display());
        let status = Command::new("sh").args(["-ec", &text]).status().unwrap();
        let left = fs::read_dir(&scratch).unwrap().filter(|entry| entry.as_ref().unwrap().path().is_file()).count();
        assert_eq!(left, 0, "files of kk stay");
        let release = |pod: &str| fs::read_to_string(manifests.join(format!("{pod}.yaml"))).unwrap();
        (status.success(), OTHERS.map(|pod| release(pod).trim().rsplit(':').next().unwrap().to_owned()))
    }

    #[test]
    fn static_pods_are_replaced_side_by_side() {
        let folder = tempfile::tempdir().unwrap();
        // kubeadm finds them already upgraded.
        assert_eq!(upgraded(folder.path(), "true"), (true, ["v1.34.3".to_owned(), "v1.34.3".to_owned()]));
        let renewed = fs::read_to_string(folder.path().join("renewed")).unwrap();
        assert_eq!(renewed, "controller-manager.conf\nscheduler.conf\n");
        let began = fs::read_to_string(folder.path().join("kubelet-began")).unwrap();
        assert_eq!(began, "restart kubelet.service after 3 looks\n", "the former ones have ended by then");
    }

    #[test]
    fn a_kubelet_begins_whatever_becomes_of_its_static_pods() {
        let Part::Command(part) = end_static_pods("v1.34.3") else { panic!("a command") };
        assert!(part.check.contains("kk_minor='1.34'"), "{}", part.check);
        let stubs = "systemctl() { echo \"$1\"; }\n\
            crictl() { case $1 in ps) echo one; echo two;; *) echo \"$1 $4\" >&2; [ \"$4\" = two ];; esac; }\n";
        let output = Command::new("sh").args(["-ec", &(stubs.to_owned() + &part.apply)]).output().unwrap();
        assert!(output.status.success());
        assert_eq!(String::from_utf8(output.stdout).unwrap(), "stop\nstart\n");
    }

    #[test]
    fn an_upgrade_that_fails_leaves_no_pod_newer_than_its_api_server() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(upgraded(folder.path(), "false"), (false, ["v1.33.4".to_owned(), "v1.33.4".to_owned()]));
    }

    #[test]
    fn a_job_of_kubeadm_that_comes_late_is_tried_again() {
        let tries = |message: &str| {
            let folder = tempfile::tempdir().unwrap();
            let (log, count) = (folder.path().join("log"), folder.path().join("count"));
            let text = format!(
                "kk_log={}\n{}late() {{ echo >>{2}; [ $(wc -l <{2}) -gt 2 ] || {{ echo '{message}'; return 1; }}; }}\nkk_patiently late",
                log.display(),
                side_by_side("v1.34.3"),
                count.display()
            );
            let status = Command::new("sh").args(["-ec", &text]).status().unwrap();
            (status.success(), fs::read_to_string(count).unwrap().len())
        };
        assert_eq!(tries("[ERROR CreateJob]: did not complete in 15s"), (true, 3));
        assert_eq!(tries("[ERROR ControlPlaneNodesReady]: node2"), (false, 1));
    }
}
