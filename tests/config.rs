//! Cluster files and manifests from end to end: what loads, and how what is wrong is told.

use std::path::Path;

use kk::install::concerns;
use kk::jobs::config::view;
use kk::jobs::create;
use kk::{cluster, manifest};

fn fixture(name: &str) -> String {
    format!("tests/fixtures/files/{name}")
}

/// The errors of a cluster file, as people see them.
fn errors_of_cluster(name: &str) -> String {
    let error = cluster::load(Path::new(&fixture(name))).expect_err("the file is faulty");
    let details = error.details().join("\n");
    assert!(!details.contains("hunter") && !details.contains("zwei"), "a secret is shown: {details}");
    details.replace("tests/fixtures/files/", "")
}

fn errors_of_manifest(name: &str) -> String {
    let error = manifest::load(Path::new(&fixture(name))).expect_err("the file is faulty");
    let details = error.details().join("\n");
    assert!(!details.contains("hunter"), "a secret is shown: {details}");
    details.replace("tests/fixtures/files/", "")
}

#[test]
fn all_errors_of_a_cluster_file_come_at_once() {
    insta::assert_snapshot!(errors_of_cluster("cluster-faulty.yaml"));
}

#[test]
fn all_errors_of_a_manifest_come_at_once() {
    insta::assert_snapshot!(errors_of_manifest("manifest-faulty.yaml"));
}

#[test]
fn syntax_is_explained_without_showing_secrets() {
    let mut all = String::new();
    for name in ["alias", "tab", "bomb", "empty", "headless"] {
        all.push_str(&errors_of_cluster(&format!("cluster-{name}.yaml")));
        all.push('\n');
    }
    insta::assert_snapshot!(all);
}

#[test]
fn text_without_its_quotes_is_explained() {
    let mut all = String::new();
    for (value, further) in [
        ("&hunter2", ""),
        ("&hunter2 hunter3", ""),
        ("*hunter2", ""),
        ("!hunter2", ""),
        ("!!hunter2", ""),
        ("%hunter2", ""),
        ("@hunter2", ""),
        ("`hunter2", ""),
        ("|hunter2", ""),
        (">hunter2", ""),
        ("#hunter2", ""),
        ("\"hunter\"2", ""),
        ("{hunter2", ""),
        ("hunter: 2", ""),
        ("# for later", "privateKeyPath: ~/.ssh/id_rsa"),
        ("&good \"hunter2\"", "privateKeyPassphrase: *good"),
    ] {
        let text = format!(
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {{name: x}}\nspec:\n  hosts:\n    - name: a\n      \
             address: 192.0.2.11\n      password: {value}\n      {further}\n  roleGroups: {{etcd: [a], control-plane: [a]}}\n"
        );
        let (_folder, path) = written(&text);
        let details = cluster::load(&path).err().map(|error| error.details()).unwrap_or_default();
        let details = details.join("\n").replace(&format!("{}:", path.display()), "");
        assert!(!details.contains("hunter"), "{details}");
        all.push_str(&format!("{}\n{details}\n", value.replace("hunter", "…")));
    }
    insta::assert_snapshot!(all);
}

#[test]
fn files_for_other_kubekeys_are_known() {
    let old = "apiVersion: kubekey.kubesphere.io/v1alpha1\nkind: Cluster\nmetadata: {name: x}\nspec:\n  hosts: [{name: a, address: \
               192.0.2.11}]\n  roleGroups: {etcd: [a], master: [a]}\n  kubernetes: {version: v1.21.5, imageRepo: kubesphere}\n";
    let new = "apiVersion: kubekey.kubesphere.io/v1\nkind: Inventory\nmetadata: {name: x}\nspec: {hosts: {}}\n";
    let said = [old, new].map(|text| {
        let (_folder, path) = written(text);
        let details = cluster::load(&path).expect_err("is refused").details().join("\n");
        details.replace(&format!("{}:", path.display()), "")
    });
    insta::assert_snapshot!(said.join("\n"), @r#"
    1:13: apiVersion must be kubekey.kubesphere.io/v1alpha2
      hint: this file is for KubeKey 1: write v1alpha2, and remove the unknown keys
    7:34: unknown key "imageRepo" in spec.kubernetes
      hint: remove it: the images of the bundle have their own names
    2:7: the kind must be Cluster, not "Inventory"
      hint: this file is for KubeKey 4: kk create config writes a cluster file, which names the hosts too
    "#);
}

/// A cluster file with these lines after `kind`, and its errors as people see them.
fn told(lines: &str) -> String {
    let (_folder, path) = written(&format!("apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\n{lines}"));
    let details = cluster::load(&path).err().map(|error| error.details()).unwrap_or_default().join("\n");
    assert!(!details.contains("hunter"), "a secret is shown: {details}");
    details.replace(&format!("{}:", path.display()), "")
}

const HOST: &str = "hosts: [{name: a, address: 192.0.2.11, password: hunter2}]";
const ROLES: &str = "roleGroups: {etcd: [a], control-plane: [a], worker: [a]}";

#[test]
fn what_was_moved_is_told_once() {
    let all = [
        ("below its neighbour", format!("metadata:\n  name: x\n  spec:\n    {HOST}\n    {ROLES}\n")),
        ("at the beginning of the line", format!("metadata: {{name: x}}\nspec:\n{HOST}\n{ROLES}\n")),
        ("one part", format!("metadata: {{name: x}}\nspec:\n  {HOST}\n  {ROLES}\nkubernetes: {{version: v1.35.4}}\n")),
        (
            "a dash before each key",
            format!(
                "metadata: {{name: x}}\nspec:\n  hosts:\n    - name: a\n    - address: 192.0.2.11\n    - user: root\n  {ROLES}\n"
            ),
        ),
        (
            "two dashes",
            format!(
                "metadata: {{name: x}}\nspec:\n  hosts:\n    - - name: a\n        address: 192.0.2.11\n  {ROLES}\n"
            ),
        ),
    ];
    let said = all.map(|(about, lines)| format!("{about}\n{}\n", told(&lines)));
    insta::assert_snapshot!(said.join("\n"));
}

#[test]
fn signs_of_other_programs_are_named() {
    let host = |key: &str, value: &str| {
        format!(
            "metadata: {{name: x}}\nspec:\n  hosts:\n    - name: a\n      address: 192.0.2.11\n      {key}: {value}\n  {ROLES}\n"
        )
    };
    let all = [
        format!("metadata: {{name: x}}\nspec:\n  {HOST}\n\u{a0} {ROLES}\n"),
        format!("metadata: {{name: x}}\nspec:\n  {HOST}\n  {ROLES}\n  kubernetes:\n    version：v1.35.4\n"),
        format!("metadata: {{name: x}}\nspec:\n  {HOST}\n  {ROLES}\n```\n"),
        host("password", "\"P@ss\\hunter\""),
        host("password", "hunter2 # of the first delivery"),
        host("password", "\"hunter\\u200b\""),
        host("port", "\"22\""),
        host("port:22\n      user", "root"),
        format!(
            "metadata: {{name: x}}\nspec:\n  hosts:\n    - name: a\n      address: 192.0.2.11\n     port: 22\n  {ROLES}\n"
        ),
        format!(
            "metadata: {{name: x}}\nspec:\n  hosts: [{{name: a, address: 192.0.2.11, password: hunter #2}}]\n  {ROLES}\n"
        ),
    ];
    insta::assert_snapshot!(all.map(|lines| told(&lines)).join("\n---\n"));
}

#[test]
fn texts_that_may_not_be_meant_are_told_in_the_end() {
    let folder = tempfile::tempdir().unwrap();
    for (key, value, told) in [
        ("user", "“root”", "spec.hosts[0].user begins with “, which is not a quote of YAML"),
        ("password", "“hunter2”", "spec.hosts[0].password begins with “, which is not a quote of YAML"),
        ("password", "hunter2\u{200b}", "spec.hosts[0].password has a character that cannot be seen (U+200B)"),
        (
            "password",
            "hunter2！",
            "spec.hosts[0].password has a full-width sign (U+FF01), as a Chinese keyboard types it",
        ),
        ("password", "hunter #2", "spec.hosts[0].password ends before #: what follows is a comment"),
        ("password", "hunter2 # of the first delivery", ""),
    ] {
        let text = format!(
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {{name: x}}\nspec:\n  hosts:\n    - name: a\n      \
             address: 192.0.2.11\n      {key}: {value}\n  {ROLES}\n"
        );
        std::fs::write(folder.path().join("cluster.yaml"), text).unwrap();
        let said = crate::common::command::succeeds(&folder, &["config", "view", "-f", "cluster.yaml"]);
        assert_eq!(said.contains(": spec.hosts[0]."), !told.is_empty(), "{said}");
        assert!(said.contains(told), "{told}: {said}");
        assert!(!said.contains("hunter"), "{said}");
    }
}

#[test]
fn former_fields_say_what_stands_in_their_place() {
    let lines = format!(
        "metadata: {{name: x}}\nspec:\n  {HOST}\n  {ROLES}\n  enabledAddons: [\"*\"]\n  network:\n    podNetworkCidr: 10.233.64.0/18\n    \
         serviceNetworkCidr: 10.233.0.0/18\n    enableMultusCNI: false\n  kubernetes:\n    etcdBackupPeriod: 30\n  storage:\n    \
         defaultStorageClass: localVolume\n  addons:\n    - name: first\n    - name: metrics-server\n      sources:\n        chart: \
         {{name: metrics-server, release: metrics-server}}\n"
    );
    insta::assert_snapshot!(told(&lines));
}

#[test]
fn files_are_read_as_windows_saves_them() {
    let text = format!(
        "# 集群\r\napiVersion: kubekey.kubesphere.io/v1alpha2\r\nkind: Cluster\r\nmetadata: {{name: x}}\r\nspec:\r\n  {HOST}\r\n  \
         {ROLES}\r\n"
    );
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cluster.yaml");
    let wide: Vec<u8> = [0xff, 0xfe].into_iter().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect();
    for bytes in [text.as_bytes().to_vec(), [b"\xef\xbb\xbf", text.as_bytes()].concat(), wide] {
        std::fs::write(&path, bytes).unwrap();
        let cluster = cluster::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
        assert_eq!(cluster.name, "x");
    }
    std::fs::write(&path, b"# \xbc\xaf\xc8\xba\nkind: Cluster\n").unwrap();
    let details = cluster::load(&path).unwrap_err().details().join("\n");
    assert!(
        details.ends_with(
            "1:3: it is saved as GBK, not as UTF-8: save it as UTF-8, or convert it with iconv -f GBK -t UTF-8"
        ),
        "{details}"
    );
}

#[test]
fn a_manifest_is_made_for_what_another_file_asks_for() {
    let told = |text: &str| {
        let (_folder, path) = written(text);
        let details = manifest::load(&path).expect_err("is refused").details().join("\n");
        details.replace(&format!("{}:", path.display()), "")
    };
    let newer = "apiVersion: kubekey.kubesphere.io/v1\nkind: Config\nspec:\n  download: {arch: [amd64, arm64]}\n  kubernetes: \
                 {kube_version: v1.35.4}\n";
    insta::assert_snapshot!([newer, "kind: Cluster\nspec: {}\n"].map(told).join("\n"), @r#"
    2:7: the kind must be Manifest, not "Config"
      hint: this file is for KubeKey 4: kk create manifest --with-kubernetes v1.35.4 --arch amd64,arm64 writes a manifest
    1:7: the kind must be Manifest, not "Cluster"
      hint: this file is a cluster file: kk create manifest --with-kubernetes VERSION --arch amd64 writes a manifest
    "#);
}

#[test]
fn a_mirror_may_be_one_text() {
    for mirror in ["https://mirror.example", "[https://mirror.example]"] {
        let (_folder, path) = written(&format!(
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {{name: x}}\nspec:\n  hosts: [{{name: a, address: \
             192.0.2.11}}]\n  roleGroups: {{etcd: [a], control-plane: [a]}}\n  registry: {{remoteMirrors: {{docker.io: {{endpoint: {mirror}}}}}}}\n"
        ));
        let cluster = cluster::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
        assert_eq!(cluster.spec.registry.remote_mirrors["docker.io"].endpoint, ["https://mirror.example"]);
    }
}

#[test]
fn a_manifest_is_not_a_cluster() {
    insta::assert_snapshot!(errors_of_cluster("published-manifest.yaml"));
}

#[test]
fn the_published_files_load_as_they_stand() {
    let manifest = manifest::load(Path::new(&fixture("published-manifest.yaml"))).expect("loads");
    assert_eq!(manifest.name, "sample");
    assert!(manifest.spec.components.wanted().contains(&("docker".into(), "20.10.8".into())));

    let cluster = cluster::load(Path::new(&fixture("published-cluster.yaml"))).expect("loads");
    assert_eq!(cluster.nodes().len(), 4);
    assert_eq!(cluster.registry_name().as_deref(), Some("dockerhub.kubekey.local"));
    let refusals: Vec<String> = concerns::unsupported(&cluster).iter().map(ToString::to_string).collect();
    insta::assert_snapshot!(refusals.join("\n"));
}

#[test]
fn the_samples_load() {
    for name in ["manifest-v1.35.yaml", "manifest-v1.36.yaml"] {
        manifest::load(&Path::new("manifests/samples").join(name)).expect("loads");
    }
    let text = std::fs::read_to_string("manifests/samples/cluster-ha.yaml").expect("is there");
    let mut filled = text.replace("${PRIVATE_KEY}", "~/.ssh/id_ed25519");
    for number in 1..=5 {
        filled = filled.replace(&format!("${{ADDRESS_{number}}}"), &format!("172.30.0.1{number}"));
        filled = filled.replace(&format!("${{PASSWORD_{number}}}"), "secret");
    }
    let folder = tempfile::tempdir().expect("a directory");
    let path = folder.path().join("cluster.yaml");
    std::fs::write(&path, filled).expect("is written");
    let cluster = cluster::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
    assert_eq!(concerns::unsupported(&cluster), []);
}

#[test]
fn ranges_merge_keys_and_defaults_are_resolved() {
    let cluster = cluster::load(Path::new(&fixture("cluster-ranges.yaml")))
        .unwrap_or_else(|error| panic!("{:#?}", error.details()));
    let names = |hosts: Vec<&cluster::Host>| hosts.iter().map(|host| host.name.clone()).collect::<Vec<_>>();
    assert_eq!(names(cluster.etcd_hosts()), ["node01", "node02", "node03"]);
    assert_eq!(names(cluster.control_planes()), ["node03", "node01", "node02"]);
    assert_eq!(names(cluster.nodes()), ["node03", "node01", "node02", "node04"]);
    assert_eq!(cluster.roles_of("node03"), ["control-plane", "etcd", "worker"]);
    assert_eq!(cluster.registry_name().as_deref(), Some("dockerhub.kubekey.local"));

    let host = cluster.host("node03").expect("is there");
    assert_eq!((host.address.as_str(), host.user.as_deref()), ("10.0.0.3", Some("operator")));
    let password = host.password.as_ref().map(secrecy::ExposeSecret::expose_secret);
    assert_eq!(password, Some("012345"), "text keeps its zeros");
    assert_eq!(host.private_key_path, None);
    let host = cluster.host("node01").expect("is there");
    assert_eq!(host.private_key_path, None, "the usual keys and the agent are tried where none is named");

    let kubelet = serde_json::to_value(&cluster.spec.kubernetes.kubelet_configuration).expect("is JSON");
    let expected = serde_json::json!({
        "failSwapOn": false, "evictionHard": {"memory.available": "5%"}, "imageGCHighThresholdPercent": 85
    });
    assert_eq!(kubelet, expected);
    assert!(cluster.spec.kubesphere.enabled && cluster.spec.kubesphere.version == "v3.4.1");
}

/// A file of this text, beside the directory that keeps it.
fn written(text: &str) -> (tempfile::TempDir, std::path::PathBuf) {
    let folder = tempfile::tempdir().expect("a directory");
    let path = folder.path().join("file.yaml");
    std::fs::write(&path, text).expect("is written");
    (folder, path)
}

#[test]
fn view_fills_in_defaults_and_hides_secrets() {
    for name in ["published-cluster.yaml", "published-manifest.yaml", "cluster-ranges.yaml"] {
        let shown = view::run(Path::new(&fixture(name))).expect("is shown").text;
        assert!(!shown.contains("secret\n") && !shown.contains("hunter") && !shown.contains("012345"), "{shown}");
        insta::assert_snapshot!(format!("view_{}", name.replace(".yaml", "")), shown);

        let (_folder, path) = written(&shown);
        let again = view::run(&path).unwrap_or_else(|error| panic!("{:#?}", error.details));
        assert_eq!(shown, again.text, "what is shown loads, and is shown alike");
        let left_out: Vec<_> = again.notes.iter().filter(|note| note.contains(" is not set: ")).collect();
        assert!(left_out.is_empty(), "nothing is left out of what is shown: {left_out:?}");
    }
}

#[test]
fn view_names_what_an_installation_would_refuse() {
    let notes = view::run(Path::new(&fixture("published-cluster.yaml"))).expect("is shown").notes;
    let refused =
        "kk create cluster will refuse spec.kubernetes.version: kk installs Kubernetes v1.31.0 and later only.";
    assert!(notes.iter().any(|note| note == refused), "{notes:?}");
}

#[test]
fn the_annotated_cluster_file_loads() {
    let text = create::config::text("demo", Some("v1.35.4")).expect("is made");
    let (_folder, path) = written(&text);
    let cluster = cluster::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
    assert_eq!((cluster.name.as_str(), cluster.nodes().len()), ("demo", 4));
    assert_eq!(concerns::unsupported(&cluster), []);
    insta::assert_snapshot!(text);
}

#[test]
fn every_default_of_the_annotated_cluster_file_can_be_put_into_force() {
    let text = create::config::text("demo", Some("v1.35.4")).expect("is made");
    let uncommented: String = text
        .lines()
        .skip_while(|line| line.starts_with('#'))
        .map(|line| match line.trim_start().strip_prefix('#') {
            Some(field) if !field.starts_with(' ') || field.starts_with("  ") => {
                format!("{}{field}\n", &line[..line.len() - line.trim_start().len()])
            }
            _ => format!("{line}\n"),
        })
        .collect();
    let (_folder, path) = written(&uncommented);
    let all = cluster::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
    let (_folder, path) = written(&text);
    let few = cluster::load(&path).expect("loads");
    // A rewrite of namespaces has no default: to be there is to be on.
    let without = |cluster: &cluster::Cluster| {
        let mut spec = serde_json::to_value(&cluster.spec).expect("is JSON");
        spec["registry"]["namespaceRewrite"] = serde_json::Value::Null;
        spec
    };
    assert_eq!(without(&all), without(&few));
}

/// The text of a manifest for one version and architecture, with a registry.
fn made_manifest(version: &str, arch: &str) -> Result<String, kk::error::JobError> {
    let options = create::manifest::CreateManifestOptions {
        name: "quickstart".into(),
        kubernetes: vec![version.into()],
        from: None,
        arches: vec![arch.into()],
        registry: Some("registry".into()),
        load_balancer: "haproxy".into(),
        runtime: "containerd".into(),
        network: "flannel".into(),
        addons: Vec::new(),
        kubeconfig: None,
    };
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("starts");
    runtime.block_on(create::manifest::text(&options, &kk::event::silent()))
}

#[test]
fn a_made_manifest_loads_and_is_that_of_the_samples() {
    for (sample, version) in [("manifest-v1.35.yaml", "v1.35.4"), ("manifest-v1.36.yaml", "v1.36.3")] {
        let text = made_manifest(version, "amd64").expect("is made");
        let (_folder, path) = written(&text);
        let made = manifest::load(&path).unwrap_or_else(|error| panic!("{:#?}", error.details()));
        let sample = manifest::load(&Path::new("manifests/samples").join(sample)).expect("loads");
        // The samples carry a web server for the quickstart, and not the image for etcd in pods, which kk does not run.
        let of = |images: &[manifest::ManifestImage], left_out: &str| {
            let images = images.iter().map(|image| image.reference().to_owned());
            let mut images: Vec<String> = images.filter(|image| !image.contains(left_out)).collect();
            images.sort();
            images
        };
        assert_eq!(of(&made.spec.images, "k8s.io/etcd:"), of(&sample.spec.images, "/nginx:"));
        let mut components = made.spec.components.wanted();
        components.retain(|(name, _)| name != "kk");
        assert_eq!(components, sample.spec.components.wanted());
    }
}

#[test]
fn what_cannot_be_made_says_why() {
    let error = |result: Result<String, kk::error::JobError>| {
        let error = result.expect_err("is refused");
        format!("{error}; {}", error.hints.join("; "))
    };
    let mut all = vec![
        error(create::config::text("../x", None)),
        error(create::config::text("x", Some("1.35"))),
        error(made_manifest("v1.35", "amd64")),
        error(made_manifest("v1.35.4", "x86_64")),
        error(made_manifest("v1.2.3", "amd64")),
    ];
    let (_folder, path) = written("mine");
    let refused = create::config::write(&path, "", false).expect_err("is there").hints.join("");
    assert_eq!(std::fs::read_to_string(&path).expect("is there"), "mine");
    all.push(refused);
    insta::assert_snapshot!(all.join("\n"));
}

/// Runs the command; gives the exit code, standard output and standard error.
fn kk(arguments: &[&str]) -> (i32, String, String) {
    let output = assert_cmd::Command::cargo_bin("kk").expect("is built").args(arguments).output().expect("runs");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("is text");
    (output.status.code().expect("ends by itself"), text(output.stdout), text(output.stderr))
}

#[test]
fn the_commands_keep_data_and_errors_apart() {
    let (code, out, error) = kk(&["config", "view", "-f", &fixture("published-cluster.yaml")]);
    assert_eq!(code, 0);
    insta::assert_snapshot!(error, @r#"
    note: kk create cluster will refuse spec.kubernetes.version: kk installs Kubernetes v1.31.0 and later only.
    note: kk create cluster will refuse spec.registry.auths["dockerhub.kubekey.local"].password: Harbor needs 8 to 128 letters, digits and signs, with an upper-case letter, a lower-case letter and a digit; without blanks, quotes, $, # and backslashes.
    note: spec.kubernetes.proxyMode is not set: kk uses iptables, KubeKey 3 uses ipvs
    note: spec.kubernetes.nodelocaldns is not set: kk uses false, KubeKey 3 uses true
    note: spec.kubernetes.containerManager is not set: kk uses containerd, KubeKey 3 uses docker
    "#);
    assert!(out.starts_with("apiVersion:"), "{out}");

    let (code, out, error) = kk(&["config", "view", "-f", &fixture("cluster-alias.yaml")]);
    assert_eq!((code, out.as_str()), (3, ""));
    assert!(error.contains("cluster-alias.yaml:7:50: this alias refers to an undefined anchor"), "{error}");

    let (code, out, _) = kk(&["config", "schema", "manifest"]);
    assert_eq!(code, 0);
    let schema: serde_json::Value = serde_json::from_str(&out).expect("is JSON");
    assert_eq!(schema["title"], "ManifestFile");

    let folder = tempfile::tempdir().expect("a directory");
    let file = folder.path().join("cluster.yaml");
    let file = file.to_str().expect("is text");
    assert_eq!(kk(&["create", "config", "-f", file, "--with-kubernetes", "v1.36.3"]).0, 0);
    assert_eq!(kk(&["create", "config", "-f", file]).0, 2, "what is there is not replaced");
    assert_eq!(kk(&["create", "config", "-f", file, "--overwrite", "--name", "other"]).0, 0);
    assert!(kk(&["config", "view", "-f", file]).1.contains("name: other"));
}

mod damage {
    use proptest::prelude::*;

    use super::*;

    /// Where a text is cut, what is taken away, and what is put there instead.
    fn any_damage() -> impl Strategy<Value = (prop::sample::Index, usize, String)> {
        let inserted = prop_oneof![
            "[-:,{}\\[\\]&*!|>'\"%@`#?~ \n\t]{0,4}",
            "\\PC{0,6}",
            Just("<<: *a".to_owned()),
            Just("spec".to_owned()),
        ];
        (any::<prop::sample::Index>(), 0usize..12, inserted)
    }

    proptest! {
        #[test]
        fn no_damage_makes_it_panic_or_point_outside_of_the_file(
            file in prop::sample::select(vec!["published-cluster.yaml", "cluster-ranges.yaml", "manifest-faulty.yaml"]),
            damages in proptest::collection::vec(any_damage(), 1..4),
        ) {
            let mut text: Vec<char> = std::fs::read_to_string(fixture(file)).expect("is there").chars().collect();
            for (place, length, inserted) in damages {
                let start = place.index(text.len());
                let end = (start + length).min(text.len());
                text.splice(start..end, inserted.chars());
                if text.is_empty() {
                    text.push(' ');
                }
            }
            let text: String = text.into_iter().collect();
            let lines = text.lines().count() + 1;
            let outcome = kk::yaml::parse("x.yaml", text.as_bytes());
            let diagnostics = match outcome {
                Err(diagnostics) => diagnostics.0,
                Ok(source) => [cluster::read(&source).err(), manifest::read(&source).err()]
                    .into_iter()
                    .flatten()
                    .flat_map(|diagnostics| diagnostics.0)
                    .collect(),
            };
            prop_assert!(diagnostics.iter().all(|found| (1..=lines).contains(&found.line) && found.column > 0));
        }
    }
}

#[test]
fn errors_name_their_cause_and_not_its_consequences() {
    let errors = ["capital", "indented"].map(|name| errors_of_cluster(&format!("cluster-{name}.yaml")));
    insta::assert_snapshot!(errors.join("\n"));
}

#[test]
fn a_backslash_in_a_login_is_noted() {
    let notes = {
        let mut kk = std::process::Command::new(env!("CARGO_BIN_EXE_kk"));
        let output =
            kk.args(["config", "view", "-f", &fixture("cluster-backslash.yaml")]).env("KK_LANG", "en").output();
        String::from_utf8(output.unwrap().stderr).unwrap()
    };
    assert!(notes.contains("user has a tab") && notes.contains("password has a tab"), "{notes}");
    assert!(!notes.contains("hunter"), "{notes}");
}
