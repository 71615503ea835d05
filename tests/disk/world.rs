//! A directory in which commands are run, none of them for longer than a minute.

use std::fs;
use std::io::Read;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

/// Nothing here takes more than seconds: what lasts longer waits for somebody.
const PATIENCE: Duration = Duration::from_secs(60);

pub struct World {
    folder: TempDir,
}

/// What a command did.
#[derive(Debug)]
pub struct Story {
    pub code: i32,
    pub err: String,
}

impl World {
    /// With the manifest of a small bundle, and the file of a cluster whose host does not answer.
    pub fn new() -> Self {
        let world = Self { folder: TempDir::new().unwrap() };
        world.write("notes.txt", &"carried as it is\n".repeat(20_000));
        world.write(
            "small.yaml",
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: small}\n\
             spec: {files: [{name: notes.txt, localPath: notes.txt}]}\n",
        );
        world.write(
            "cluster.yaml",
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: east-1}\nspec:\n  \
             hosts: [{name: node1, address: 127.0.0.1, internalAddress: 192.0.2.11, port: 1, user: root, password: hunter2}]\n  \
             roleGroups: {etcd: [node1], control-plane: [node1], worker: [node1], registry: [node1]}\n  \
             kubernetes: {version: v1.35.4}\n  network: {plugin: flannel}\n",
        );
        world
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).unwrap();
    }

    /// Runs a line of shell in which `kk` is the program under test.
    pub fn run(&self, line: &str) -> Story {
        let script = format!("kk() {{ {} \"$@\"; }}; {line}", env!("CARGO_BIN_EXE_kk"));
        let mut child = Command::new("bash")
            .args(["-c", &script])
            .current_dir(&self.folder)
            .env("HOME", self.folder.path())
            .env("KK_CACHE", self.path("cache"))
            .env_remove("KK_OUTPUT")
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut pipe = child.stderr.take().unwrap();
        let told = std::thread::spawn(move || {
            let mut bytes = Vec::new();
            pipe.read_to_end(&mut bytes).unwrap();
            String::from_utf8_lossy(&bytes).into_owned()
        });
        let code = wait(&mut child, line);
        Story { code, err: told.join().unwrap() }
    }

    /// Runs what must succeed.
    pub fn done(&self, line: &str) {
        let story = self.run(line);
        assert_eq!(story.code, 0, "{line}\n{}", story.err);
    }

    /// A bundle, its parts and a key, made once for commands that need them.
    pub fn deliver(&self) {
        fs::create_dir(self.path("usb")).unwrap();
        self.done("kk artifact export -m small.yaml -o site.tar");
        self.done("kk artifact split -a site.tar --size 100K -o usb");
        self.done("kk key generate -o old --no-passphrase");
        self.done("kk key generate -o new --no-passphrase");
    }
}

fn wait(child: &mut Child, line: &str) -> i32 {
    let started = Instant::now();
    loop {
        if let Some(status) = child.try_wait().unwrap() {
            return status.code().unwrap_or(-1);
        }
        if started.elapsed() > PATIENCE {
            // The shell alone: kk ends with its last reader, at the next write.
            child.kill().unwrap();
            panic!("{line} waits for ever");
        }
        std::thread::sleep(Duration::from_millis(20));
    }
}
