//! The account that nodes hold pulls and does nothing else: the registry and its service for nodes, as their templates set
//! them up, over one directory of images.

use std::collections::BTreeMap;
use std::fs;
use std::net::{Ipv4Addr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use kk::event;
use kk::image::{ImagePush, PlatformSelection, Pusher, RegistryAccess, RegistryClient, resolve};
use kk::install::concerns;
use kk::oci::Reference;
use reqwest::{Method, StatusCode};
use secrecy::SecretString;
use serde_json::json;
use tempfile::TempDir;

use crate::common::images::{self, Blobs, OCI_INDEX, OCI_MANIFEST};
use crate::common::server::{free_port, make_certificates, quick};

pub(super) const OPERATOR: (&str, &str) = ("admin", "of the operator");
pub(super) const NODES: (&str, &str) = ("nodes", "of the nodes");

fn program() -> String {
    std::env::var("KK_TEST_REGISTRY").unwrap_or_else(|_| "docker-registry".into())
}

/// Both services, stopped when the test ends.
pub(super) struct Registry {
    pub folder: TempDir,
    services: Vec<Child>,
    ca_pem: String,
    /// Where the operator pushes.
    pub own: u16,
    /// Where nodes pull.
    pub pull: u16,
}

impl Registry {
    pub fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path();
        fs::create_dir_all(root.join("ssl")).unwrap();
        let ca_pem = make_certificates(root);
        fs::rename(root.join("cert.pem"), root.join("ssl/registry.crt")).unwrap();
        fs::rename(root.join("key.pem"), root.join("ssl/registry.key")).unwrap();
        let mut registry = Self { services: Vec::new(), ca_pem, own: free_port(), pull: free_port(), folder };
        registry.serve("registry.yaml", "htpasswd", registry.own, OPERATOR);
        registry.serve("registry-pull.yaml", "pull.htpasswd", registry.pull, NODES);
        registry
    }

    /// Starts a service with what kk would write on the host, but for the directory.
    fn serve(&mut self, template: &str, accounts: &str, port: u16, (name, password): (&str, &str)) {
        let root = self.folder.path();
        let hash = bcrypt::hash(password, 4).unwrap();
        fs::write(root.join(accounts), format!("{name}:{hash}\n")).unwrap();
        let values = json!({ "data": root.join("data"), "port": port, "secret": "test" });
        let settings = concerns::templates(&BTreeMap::new()).unwrap().render(template, values).unwrap();
        assert!(settings.contains(&format!("/etc/registry/{accounts}")), "{settings}");
        let settings = settings.replace("/etc/registry", root.to_str().unwrap());
        fs::write(root.join(template), settings).unwrap();
        let log = root.join(format!("{template}.log"));
        let service = Command::new(program())
            .arg("serve")
            .arg(root.join(template))
            .env("OTEL_TRACES_EXPORTER", "none")
            .stdout(Stdio::null())
            .stderr(fs::File::create(&log).unwrap())
            .spawn()
            .expect("docker-registry is installed");
        self.services.push(service);
        let end = Instant::now() + Duration::from_secs(20);
        while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
            assert!(Instant::now() < end, "{template}: {}", fs::read_to_string(&log).unwrap_or_default());
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// As on the host, with the registry stopped and the service for nodes running.
    fn collect_garbage(&self) {
        let settings = self.folder.path().join("registry.yaml");
        let output = Command::new(program()).arg("garbage-collect").arg(settings).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    pub fn access(&self, port: u16, (name, password): (&str, &str)) -> RegistryAccess {
        RegistryAccess {
            host: format!("registry.test:{port}"),
            address: Some(Ipv4Addr::LOCALHOST.into()),
            ca_pem: Some(self.ca_pem.clone()),
            username: Some(name.into()),
            password: Some(SecretString::from(password.to_owned())),
            patience: quick(),
            ..Default::default()
        }
    }

    /// What the registry answers to one request.
    async fn ask(&self, port: u16, (name, password): (&str, &str), method: Method, path: &str) -> StatusCode {
        let _ = rustls::crypto::ring::default_provider().install_default();
        let client = reqwest::Client::builder()
            .no_proxy()
            .tls_certs_only([reqwest::Certificate::from_pem(self.ca_pem.as_bytes()).unwrap()])
            .resolve("registry.test", (Ipv4Addr::LOCALHOST, port).into())
            .build()
            .unwrap();
        let request = client.request(method, format!("https://registry.test:{port}/v2/{path}"));
        let request = request.basic_auth(name, Some(password)).header("content-type", OCI_MANIFEST);
        let request = request.header("accept", format!("{OCI_INDEX}, {OCI_MANIFEST}"));
        request.body("{}").send().await.unwrap().status()
    }
}

impl Drop for Registry {
    fn drop(&mut self) {
        for service in &mut self.services {
            let _ = service.kill();
            let _ = service.wait();
        }
    }
}

/// The operator pushes an image; gives its tag's reference on the port for nodes.
pub(super) async fn push(
    registry: &Registry,
    blobs: &mut Blobs,
    seed: u64,
) -> (kk::bundle::inventory::Image, Reference) {
    let text = format!("registry.test:{}/team/app:v{seed}", registry.pull);
    let image = images::indexed(blobs, &text, seed, &["amd64"], 10_000);
    let wanted = ImagePush { image: &image, repository: "team/app".into(), tag: Some(format!("v{seed}")) };
    let client = RegistryClient::new(&registry.access(registry.own, OPERATOR)).unwrap();
    Pusher::new(client, 4, event::silent()).push_image(blobs, &wanted).await.unwrap();
    (image, text.parse().unwrap())
}

#[tokio::test]
async fn nodes_pull_and_change_nothing() {
    let registry = Registry::start();
    let mut blobs = Blobs::default();
    let platforms = PlatformSelection::Platforms(vec!["amd64".parse().unwrap()]);
    let nodes = RegistryClient::new(&registry.access(registry.pull, NODES)).unwrap();

    // What is pushed later is there at once as well.
    for seed in 1..=2 {
        let (image, reference) = push(&registry, &mut blobs, seed).await;
        let found = resolve(&nodes, "team/app", &reference, &platforms).await.unwrap();
        assert_eq!(found.image, image);
        for blob in &image.platforms[0].blobs {
            let path = format!("team/app/blobs/{blob}");
            assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &path).await, StatusCode::OK);
        }
    }

    let (image, _) = push(&registry, &mut blobs, 3).await;
    let (manifest, layer) = (image.digest, image.platforms[0].blobs[2]);
    let changes = [
        (Method::POST, "team/app/blobs/uploads/".to_owned()),
        (Method::POST, format!("other/app/blobs/uploads/?mount={layer}&from=team/app")),
        (Method::PUT, "team/app/manifests/v1".to_owned()),
        (Method::DELETE, format!("team/app/manifests/{manifest}")),
        (Method::DELETE, format!("team/app/blobs/{layer}")),
    ];
    for (method, path) in &changes {
        let on_pull = registry.ask(registry.pull, NODES, method.clone(), path).await;
        assert_eq!(on_pull, StatusCode::METHOD_NOT_ALLOWED, "{method} {path}");
        let on_own = registry.ask(registry.own, NODES, method.clone(), path).await;
        assert_eq!(on_own, StatusCode::UNAUTHORIZED, "{method} {path}");
        // Nor does the port for nodes know who may push.
        let operator = registry.ask(registry.pull, OPERATOR, method.clone(), path).await;
        assert_eq!(operator, StatusCode::UNAUTHORIZED, "{method} {path}");
    }
    for port in [registry.own, registry.pull] {
        let stranger = registry.ask(port, ("nodes", "guessed"), Method::GET, "team/app/tags/list").await;
        assert_eq!(stranger, StatusCode::UNAUTHORIZED);
    }
    assert_eq!(registry.ask(registry.own, NODES, Method::GET, "team/app/tags/list").await, StatusCode::UNAUTHORIZED);
    let still = format!("team/app/manifests/{manifest}");
    assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &still).await, StatusCode::OK);
}

#[tokio::test]
async fn nodes_see_at_once_what_was_deleted() {
    let registry = Registry::start();
    let mut blobs = Blobs::default();
    let (image, _) = push(&registry, &mut blobs, 1).await;
    let layer = image.platforms[0].blobs[2];
    let path = format!("team/app/blobs/{layer}");
    assert_eq!(registry.ask(registry.pull, NODES, Method::HEAD, &path).await, StatusCode::OK);

    assert_eq!(registry.ask(registry.own, OPERATOR, Method::DELETE, &path).await, StatusCode::ACCEPTED);
    assert_eq!(registry.ask(registry.pull, NODES, Method::HEAD, &path).await, StatusCode::NOT_FOUND);

    // Neither a manifest nor what a collection of garbage took away is remembered.
    let (other, kept) = (push(&registry, &mut blobs, 2).await.0, push(&registry, &mut blobs, 3).await.0);
    let layer_of = |image: &kk::bundle::inventory::Image| format!("team/app/blobs/{}", image.platforms[0].blobs[2]);
    for image in [&other, &kept] {
        assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &layer_of(image)).await, StatusCode::OK);
    }
    for digest in [other.digest, other.platforms[0].manifest] {
        let path = format!("team/app/manifests/{digest}");
        assert_eq!(registry.ask(registry.own, OPERATOR, Method::DELETE, &path).await, StatusCode::ACCEPTED);
        assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &path).await, StatusCode::NOT_FOUND);
    }
    registry.collect_garbage();
    assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &layer_of(&other)).await, StatusCode::NOT_FOUND);
    assert_eq!(registry.ask(registry.pull, NODES, Method::GET, &layer_of(&kept)).await, StatusCode::OK);
}
