//! A registry that answers with hostile texts: a terminal is shown none as they are, and no file is called like them.

use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

use serde_json::json;
use tempfile::TempDir;

use super::every_field::hostile;

/// One image for each kind of answer.
const IMAGES: [&str; 5] = ["refused", "login", "moved", "typed", "digest"];

/// `kk` that reaches nothing but this registry, which it takes for `registry.test`.
fn kk(folder: &TempDir, arguments: &[&str], port: u16) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kk"))
        .args(arguments)
        .current_dir(folder)
        .env("KK_MIRROR", format!("*=http://127.0.0.1:1 registry.test=http://127.0.0.1:{port}"))
        .env("KK_CACHE", folder.path().join("cache"))
        .env("HOME", folder.path())
        .env("DOCKER_CONFIG", folder.path().join("docker"))
        .env_remove("HTTP_PROXY")
        .env_remove("http_proxy")
        .output()
        .unwrap()
}

/// `kk` that reaches nothing.
pub fn offline(folder: &TempDir, arguments: &[&str]) -> Output {
    kk(folder, arguments, 1)
}

/// Answers one request with this text wherever one may stand.
fn answer(mut stream: TcpStream, text: &str, port: u16) -> std::io::Result<()> {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        let mut byte = [0];
        stream.read_exact(&mut byte)?;
        head.push(byte[0]);
    }
    let head = String::from_utf8_lossy(&head).into_owned();
    let path = head.split(' ').nth(1).unwrap_or_default();
    // HTTP allows no control characters there, and kk's client refuses them.
    let header: String = text.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    let quoted = header.replace(['"', '\\'], "");
    let errors = json!({ "errors": [{ "code": text, "message": text, "detail": text }] }).to_string();
    let manifest = json!({ "schemaVersion": 2, "mediaType": text, "config": { "mediaType": text, "digest": text, "size": 1 },
        "layers": [{ "mediaType": text, "digest": text, "size": 1 }] });
    let is = |image: &str| path.starts_with(&format!("/v2/team/{image}/manifests/"));
    let (status, headers, body) = if is("login") {
        let login =
            format!("Bearer realm=\"http://127.0.0.1:{port}/{quoted}\",service=\"{quoted}\",scope=\"{quoted}\"");
        (401, format!("WWW-Authenticate: {login}\r\n"), text.to_owned())
    } else if is("moved") {
        (307, format!("Location: http://127.0.0.1:{port}/{header}\r\n"), String::new())
    } else if is("typed") {
        (200, format!("Content-Type: {header}\r\n"), manifest.to_string())
    } else if is("digest") {
        let kind = "application/vnd.oci.image.manifest.v1+json";
        (200, format!("Content-Type: {kind}\r\nDocker-Content-Digest: {header}\r\n"), manifest.to_string())
    } else {
        (404, String::new(), errors)
    };
    let length = body.len();
    write!(stream, "HTTP/1.1 {status} X\r\nContent-Length: {length}\r\nConnection: close\r\n{headers}\r\n")?;
    if !head.starts_with("HEAD") {
        stream.write_all(body.as_bytes())?;
    }
    Ok(())
}

/// The names of all files and directories below this one.
fn names(folder: &Path) -> Vec<String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        names.push(entry.file_name().to_string_lossy().into_owned());
        if entry.file_type().unwrap().is_dir() {
            names.extend(self::names(&entry.path()));
        }
    }
    names
}

#[test]
fn what_a_registry_answers_is_shown_and_not_obeyed() {
    let folder = tempfile::tempdir().unwrap();
    let images = IMAGES.map(|name| format!("registry.test/team/{name}:v1"));
    let manifest = json!({
        "apiVersion": "kubekey.kubesphere.io/v1alpha2", "kind": "Manifest", "metadata": { "name": "x" },
        "spec": { "arches": ["amd64"], "images": images },
    });
    fs::write(folder.path().join("manifest.yaml"), manifest.to_string()).unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let said = Arc::new(Mutex::new(String::new()));
    let text = said.clone();
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let text = text.lock().unwrap().clone();
            // A client that hangs up has heard enough.
            std::thread::spawn(move || answer(stream, &text, port));
        }
    });
    for text in hostile() {
        said.lock().unwrap().clone_from(&text);
        let output = kk(&folder, &["artifact", "export", "-m", "manifest.yaml", "-o", "x.tar"], port);
        let told = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap()).concat();
        assert!(!output.status.success(), "{told}");
        assert_eq!(kk::printable::page(&told), told, "{text:?}");
        for name in IMAGES {
            assert!(told.contains(&format!("team/{name}")), "nothing is said of {name}: {told}");
        }
        // No text is shown in full where it is as long as no name.
        assert!(!told.contains(&"a".repeat(1024)), "{told}");
    }
    for name in names(folder.path()) {
        let plain = name.len() < 200 && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
        assert!(plain && !name.contains("canary") && !name.contains("kept"), "{name:?}");
    }
}
