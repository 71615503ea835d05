//! The proxy by which Docker pulls: skopeo stands for Docker, whose way to registries is the same library, with the proxy's environment.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use kk::event::silent;
use kk::image::{ImagePush, Pusher, RegistryClient};

use crate::common::images::{self, Blobs};
use crate::common::server::{Options, PASSWORD, Server, USER, free_port};

struct Proxy {
    child: Child,
    folder: tempfile::TempDir,
}

impl Proxy {
    fn start(folder: tempfile::TempDir) -> Self {
        Self::start_with(folder, &[])
    }

    fn start_with(folder: tempfile::TempDir, arguments: &[&str]) -> Self {
        let state = folder.path().join("state");
        fs::create_dir(&state).unwrap();
        let child = Command::new(env!("CARGO_BIN_EXE_kk"))
            .args(["host", "registry-proxy", "--listen", &format!("127.0.0.1:{}", free_port())])
            .args([Path::new("--hosts"), &folder.path().join("certs.d"), Path::new("--state"), &state])
            .args(arguments)
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let end = Instant::now() + Duration::from_secs(20);
        while !state.join("docker.env").exists() {
            assert!(Instant::now() < end, "the proxy does not start");
            std::thread::sleep(Duration::from_millis(20));
        }
        Self { child, folder }
    }

    /// What the engine gets by its unit, and a program with it.
    fn run(&self, program: &str, arguments: &[&str]) -> Output {
        let environment = fs::read_to_string(self.folder.path().join("state/docker.env")).unwrap();
        let variables = environment.lines().filter_map(|line| line.split_once('='));
        let mut command = Command::new(program);
        command.args(arguments).envs(variables).env_remove("NO_PROXY").env_remove("no_proxy");
        let end = Instant::now() + Duration::from_secs(10);
        loop {
            let output = command.output().unwrap();
            // The file is there a moment before the port.
            if !String::from_utf8_lossy(&output.stderr).contains("connection refused") || Instant::now() > end {
                return output;
            }
        }
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// containerd's file for a registry whose images are in the private one, below its name.
fn mirrored(folder: &Path, registry: &str, server: &Server) {
    let login = BASE64.encode(format!("{USER}:{PASSWORD}"));
    let text = format!(
        "server = \"http://127.0.0.1:{}/v2/{registry}\"\noverride_path = true\n[header]\n  authorization = \"Basic {login}\"\n",
        server.port
    );
    let folder = folder.join("certs.d").join(registry);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("hosts.toml"), text).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn images_keep_their_names_and_only_docker_gets_them() {
    let server = Server::start(&Options { login: true, ..Options::default() });
    let client = RegistryClient::new(&server.access_as(USER, PASSWORD)).unwrap();
    let mut blobs = Blobs::default();
    let image = images::indexed(&mut blobs, "x/y:z", 7, &["amd64"], 300_000);
    let wanted = ImagePush { image: &image, repository: "registry.k8s.io/team/app".into(), tag: Some("v1".into()) };
    Pusher::new(client, 2, silent()).push_image(&blobs, &wanted).await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    mirrored(folder.path(), "registry.k8s.io", &server);
    let proxy = Proxy::start(folder);

    let target = format!("dir:{}", proxy.folder.path().join("pulled").display());
    let pulled = proxy.run("skopeo", &["copy", "docker://registry.k8s.io/team/app:v1", &target]);
    assert!(pulled.status.success(), "{}", String::from_utf8_lossy(&pulled.stderr));

    let missing = proxy.run("skopeo", &["inspect", "docker://registry.k8s.io/team/other:v1"]);
    assert!(String::from_utf8_lossy(&missing.stderr).contains("manifest unknown"), "{missing:?}");
    let unknown = proxy.run("skopeo", &["inspect", "docker://ghcr.io/team/other:v1"]);
    let said = String::from_utf8_lossy(&unknown.stderr).into_owned();
    assert!(said.contains("images of ghcr.io cannot be pulled: cannot read "), "{said}");
    let pushed = proxy.run("skopeo", &["copy", &target, "docker://registry.k8s.io/team/app:v2"]);
    let said = String::from_utf8_lossy(&pushed.stderr).into_owned();
    assert!(said.contains("405") || said.contains("push from another machine"), "{said}");

    let environment = fs::read_to_string(proxy.folder.path().join("state/docker.env")).unwrap();
    let (_, address) = environment.lines().next().unwrap().split_once('@').unwrap();
    let stranger = Command::new("skopeo")
        .args(["inspect", "docker://registry.k8s.io/team/app:v1"])
        .env("HTTPS_PROXY", format!("http://{address}"))
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&stranger.stderr).into_owned();
    assert!(said.contains("Proxy Authentication Required"), "{said}");
}

/// A server that answers all requests so. Counts them.
fn answering(answer: String) -> (u16, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let asked = Arc::new(AtomicUsize::new(0));
    let count = asked.clone();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            count.fetch_add(1, Ordering::SeqCst);
            let _ = stream.read(&mut [0; 4096]);
            let _ = write!(stream, "HTTP/1.1 {answer}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
        }
    });
    (port, asked)
}

/// Nobody is asked but the servers of the files, and the hosts that the user allows them.
#[test]
fn a_registry_is_followed_to_allowed_hosts_only() {
    let (other, asked) = answering("404 Not Found".into());
    let (port, _) = answering(format!("307 Temporary Redirect\r\nLocation: http://localhost:{other}/x"));
    let pull = |arguments: &[&str]| {
        let folder = tempfile::tempdir().unwrap();
        let registry = folder.path().join("certs.d/registry.k8s.io");
        fs::create_dir_all(&registry).unwrap();
        fs::write(registry.join("hosts.toml"), format!("server = \"http://127.0.0.1:{port}\"")).unwrap();
        let inspect = ["inspect", "docker://registry.k8s.io/team/app:v1"];
        let pulled = Proxy::start_with(folder, arguments).run("skopeo", &inspect);
        String::from_utf8_lossy(&pulled.stderr).into_owned()
    };
    let said = pull(&[]);
    assert!(said.contains("it redirects to localhost; if that host belongs to the registry"), "{said}");
    assert_eq!(asked.load(Ordering::SeqCst), 0, "the other server was asked");
    pull(&["--allow-host", "localhost"]);
    assert!(asked.load(Ordering::SeqCst) > 0, "the other server was not asked");
}
