//! Registries that name other hosts. What `kk` asks the system for shows that it connects to none of them, nor asks DNS
//! for their names: `strace` lists every connection and every datagram.

use std::collections::BTreeSet;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Command, Output};

use kk::bundle::ArchiveFormat;

use super::world::World;
use crate::common::double::{Double, Reply, Seen, reply};
use crate::common::server::{PASSWORD, USER};

/// Where a registry names the other host.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Lure {
    /// `Link` and other headers beside a push that succeeds.
    Beside,
    Realm,
    /// The other host behind a login that looks like the registry.
    RealmWithLogin,
    /// Schemes that nobody has asked for.
    OddSchemes,
    /// The first answer of all is a redirect with this status.
    Root(u16),
    /// All that is read is elsewhere.
    Read,
    /// Uploads go elsewhere.
    Upload,
    /// The same without a scheme.
    UploadRelative,
    /// What is written is redirected.
    Write(u16),
    /// A mount is declined, with an upload elsewhere.
    Mount,
}

impl Lure {
    const ALL: [Self; 14] = [
        Self::Beside,
        Self::Realm,
        Self::RealmWithLogin,
        Self::OddSchemes,
        Self::Root(301),
        Self::Root(302),
        Self::Root(307),
        Self::Root(308),
        Self::Read,
        Self::Upload,
        Self::UploadRelative,
        Self::Write(307),
        Self::Write(308),
        Self::Mount,
    ];

    /// Whether the other host stands in the way of a push, so that `kk` must speak of it.
    fn must_be_told(self) -> bool {
        !matches!(self, Self::Beside | Self::OddSchemes | Self::Mount)
    }

    fn answer(self, seen: &Seen, other: &str) -> Reply {
        let away = format!("http://{other}{}", seen.path);
        let login = |challenge: String| reply(401).with("www-authenticate", challenge);
        let writes = matches!(seen.method.as_str(), "PUT" | "PATCH");
        let answer = match self {
            Self::Realm => login(format!("Bearer realm=\"http://{other}/token\",service=\"x\"")),
            Self::RealmWithLogin => login(format!("Bearer realm=\"http://127.0.0.1:443@{other}/token\"")),
            Self::OddSchemes => {
                login(format!("Negotiate, Digest realm=\"http://{other}/\", Bearer realm=\"//{other}/\""))
            }
            Self::Root(status) if seen.path == "/v2/" => reply(status).with("location", away),
            Self::Read if seen.path != "/v2/" && matches!(seen.method.as_str(), "GET" | "HEAD") => {
                reply(307).with("location", away)
            }
            Self::Upload if seen.method == "POST" => reply(202).with("location", away),
            Self::UploadRelative if seen.method == "POST" => reply(202).with("location", format!("//{other}/upload")),
            Self::Mount if seen.path.contains("mount=") => reply(202).with("location", away),
            Self::Write(status) if writes => reply(status).with("location", away),
            _ => match seen.method.as_str() {
                "GET" => reply(200),
                "HEAD" => reply(404),
                "POST" => reply(202).with("location", "/upload"),
                _ => reply(201),
            },
        };
        answer
            .with("link", format!("<http://{other}/v2/_catalog?last=x>; rel=\"next\""))
            .with("alt-svc", format!("http/1.1=\"{other}\""))
            .with("content-location", format!("http://{other}/"))
            .with("refresh", format!("0; url=http://{other}/"))
    }
}

/// Runs `kk artifact images push` and gives what it said and every address that it turned to.
fn push(world: &World, arguments: &[&str], proxy: &str) -> (Output, BTreeSet<String>) {
    let trace = world.path("trace");
    let mut strace = Command::new("strace");
    strace
        .args(["-f", "--seccomp-bpf", "-qq", "-s", "512", "-e", "trace=connect,sendto,sendmsg,sendmmsg", "-o"])
        .arg(&trace);
    strace.arg(env!("CARGO_BIN_EXE_kk")).args(["artifact", "images", "push", "-a", "images.tar"]).args(arguments);
    strace.current_dir(world.folder.path()).env("HOME", world.folder.path()).env("DOCKER_CONFIG", world.path("docker"));
    for name in ["HTTP_PROXY", "http_proxy", "HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"] {
        strace.env(name, format!("http://{proxy}"));
    }
    let output = strace.env_remove("NO_PROXY").env_remove("no_proxy").output().expect("strace is installed");
    let trace = std::fs::read_to_string(&trace).unwrap_or_default();
    assert!(!trace.contains("hostile"), "a name was asked for: {trace}");
    let places = trace.match_indices("sa_family=AF_INET").map(|(start, _)| {
        let place = &trace[start..];
        place[..place.find('}').unwrap_or(place.len())].to_owned()
    });
    let places: BTreeSet<String> = places.collect();
    // Where the system refuses to trace there is nothing to see, and so nothing is proven.
    assert!(!places.is_empty(), "strace saw no connection: {}", String::from_utf8_lossy(&output.stderr));
    (output, places)
}

fn place(address: &str, port: u16) -> String {
    format!("sa_family=AF_INET, sin_port=htons({port}), sin_addr=inet_addr(\"{address}\")")
}

/// A cluster file whose registry is this one.
fn cluster_file(world: &World, port: u16, allowed: &str) {
    let text = format!(
        "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {{name: site}}\nspec:\n  \
         hosts: [{{name: node1, address: 10.9.9.9, internalAddress: 10.9.9.9, user: root, password: x}}]\n  \
         roleGroups: {{etcd: [node1], control-plane: [node1], worker: [node1]}}\n  \
         kubernetes: {{version: v1.35.4}}\n  \
         registry:\n    privateRegistry: 127.0.0.1:{port}\n    auths:\n      \
         \"127.0.0.1:{port}\": {{username: {USER}, password: {PASSWORD}, plainHTTP: true, allowedHosts: [{allowed}]}}\n"
    );
    std::fs::write(world.path("cluster.yaml"), text).unwrap();
}

fn world() -> World {
    let world = World::new();
    world.bundle(ArchiveFormat::Tar);
    std::fs::write(world.path("password"), PASSWORD).unwrap();
    std::fs::set_permissions(world.path("password"), std::os::unix::fs::PermissionsExt::from_mode(0o600)).unwrap();
    world
}

fn login(port: u16) -> [String; 7] {
    let to = format!("127.0.0.1:{port}");
    ["--to", &to, "--plain-http", "--username", USER, "--password-file", "password"].map(str::to_owned)
}

#[tokio::test(flavor = "multi_thread")]
async fn no_registry_leads_to_another_host() {
    let world = world();
    let other = TcpListener::bind((Ipv4Addr::new(127, 0, 0, 2), 0)).unwrap();
    other.set_nonblocking(true).unwrap();
    let port = other.local_addr().unwrap().port();
    for (number, lure) in Lure::ALL.into_iter().enumerate() {
        for by_file in [false, true] {
            // By address and by name in turn.
            let host = if (number % 2 == 0) == by_file { "127.0.0.2" } else { "store.hostile.test" };
            let named = format!("{host}:{port}");
            let registry = Double::start(move |seen, _| lure.answer(seen, &named)).await;
            cluster_file(&world, registry.port, "");
            let login = login(registry.port);
            let arguments: Vec<&str> =
                if by_file { vec!["-f", "cluster.yaml"] } else { login.iter().map(String::as_str).collect() };
            let (output, places) = push(&world, &arguments, &format!("127.0.0.2:{port}"));
            assert_eq!(places, BTreeSet::from([place("127.0.0.1", registry.port)]), "{lure:?} {arguments:?}");
            let told: Vec<_> = String::from_utf8_lossy(&output.stderr).split_whitespace().map(str::to_owned).collect();
            let told = told.join(" ");
            assert_eq!(output.status.success(), matches!(lure, Lure::Beside | Lure::Mount), "{lure:?}: {told}");
            if lure.must_be_told() {
                let setting = if by_file { ".allowedHosts" } else { "--allow-host" };
                assert!(told.contains(&format!("at host {host}, and kk did not connect")), "{lure:?}: {told}");
                assert!(told.contains(setting), "{lure:?}: {told}");
            }
        }
    }
    let error = other.accept().expect_err("nobody came");
    assert_eq!(error.kind(), std::io::ErrorKind::WouldBlock);
}

/// The same registry, and a user who allows the other host: so a connection would have been seen.
#[tokio::test(flavor = "multi_thread")]
async fn a_token_server_that_is_allowed_by_name_is_asked() {
    let world = world();
    let tokens = Double::start_at(Ipv4Addr::new(127, 0, 0, 2), |_, _| reply(200).body(r#"{"token":"abc"}"#)).await;
    let named = format!("127.0.0.2:{}", tokens.port);
    let registry = Double::start(move |seen, _| match seen.header("authorization") {
        Some("Bearer abc") => Lure::Beside.answer(seen, &named),
        _ => Lure::Realm.answer(seen, &named),
    })
    .await;
    cluster_file(&world, registry.port, "127.0.0.2");
    let login = login(registry.port);
    let by_flag: Vec<&str> = login.iter().map(String::as_str).chain(["--allow-host", "127.0.0.2"]).collect();
    for (count, arguments) in [&by_flag[..], &["-f", "cluster.yaml"]].into_iter().enumerate() {
        let (output, places) = push(&world, arguments, "127.0.0.3:1");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let expected = [place("127.0.0.1", registry.port), place("127.0.0.2", tokens.port)];
        assert_eq!(places, BTreeSet::from(expected), "{arguments:?}");
        assert!(tokens.seen().len() > count);
    }
    assert!(
        tokens.seen().iter().all(|seen| seen.header("authorization").is_some_and(|sent| sent.starts_with("Basic ")))
    );
}
