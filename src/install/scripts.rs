//! User scripts, which run on hosts once per version of their text.

use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::SecretString;

use super::os::STATE;
use crate::cluster::CustomScript;
use crate::digest::Digest;
use crate::host::part::{BundleFile, Directory, Part, PlacedFile};
use crate::host::{Step, quote};

/// The timeout for a script.
const PATIENCE: Duration = Duration::from_secs(3600);

/// A script with its accompanying files.
#[derive(Clone, Debug)]
pub struct PreparedScript {
    /// Distinguishes scripts with the same name: `postInstall-0`, `shop-preInstall-1`.
    pub id: String,
    pub script: CustomScript,
    pub materials: Vec<Material>,
}

/// A file that accompanies a script.
#[derive(Clone, Debug)]
pub struct Material {
    /// The file name, without directories.
    pub name: String,
    pub content: MaterialContent,
}

/// The source of a file that accompanies a script.
#[derive(Clone, Debug)]
pub enum MaterialContent {
    /// From the operator's machine.
    Bytes(Vec<u8>),
    /// From the bundle.
    Entry(BundleFile),
}

/// Runs a script unless it has already run with the same text and files.
pub fn ran(prepared: &PreparedScript) -> Step {
    let PreparedScript { id, script, materials } = prepared;
    let folder = format!("{STATE}/scripts/{id}");
    let mut made_from = script.bash.clone();
    let mut parts = vec![Part::Directory(Directory { path: folder.clone(), mode: 0o700, owner: "root".into() })];
    // The script may contain passwords.
    parts.push(Part::secret_file(format!("{folder}/task.sh"), SecretString::from(script.bash.clone())));
    let mut unpacked = String::new();
    for Material { name, content } in materials {
        let path = format!("{folder}/{name}");
        match content {
            MaterialContent::Bytes(bytes) => {
                let encoded = BASE64.encode(bytes);
                made_from += &encoded;
                unpacked += &format!("base64 -d <{0} >{1}\n", quote(&format!("{path}.base64")), quote(&path));
                parts.push(Part::secret_file(format!("{path}.base64"), SecretString::from(encoded)));
            }
            MaterialContent::Entry(source) => {
                made_from += &source.sha256.hex();
                parts.push(Part::Artifact(PlacedFile {
                    path,
                    source: source.clone(),
                    mode: 0o644,
                    owner: "root".into(),
                }));
            }
        }
    }
    let (done, digest) = (quote(&format!("{folder}/done")), Digest::of(made_from.as_bytes()).hex());
    let title = format!("Run the script {}", script.name);
    let check = format!("[ -f {done} ] && [ \"$(cat {done})\" = {digest} ]");
    let apply = format!("{unpacked}cd {} && bash task.sh && echo {digest} >{done}", quote(&folder));
    parts.push(Part::command(title.clone(), check, apply).within(PATIENCE));
    Step::new(format!("script/{id}"), title, parts)
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::host::part::Content;

    #[test]
    fn a_script_runs_once_for_each_text() {
        let folder = tempfile::tempdir().unwrap();
        let here = |text: &str| text.replace(STATE, folder.path().to_str().unwrap());
        let shell = |text: &str| Command::new("sh").args(["-ec", &here(text)]).status().unwrap().success();
        let run = |bash: &str| {
            let material = Material { name: "word".into(), content: MaterialContent::Bytes(b"\xffword".to_vec()) };
            let script = CustomScript { name: "x".into(), bash: bash.into(), ..CustomScript::default() };
            let step = ran(&PreparedScript { id: "x-0".into(), script, materials: vec![material] });
            for part in &step.parts {
                match part {
                    Part::Directory(directory) => std::fs::create_dir_all(here(&directory.path)).unwrap(),
                    Part::File(file) => std::fs::write(here(&file.path), file.content.expose()).unwrap(),
                    _ => {}
                }
                assert!(!matches!(part, Part::File(file) if matches!(file.content, Content::Plain(_))));
            }
            let Some(Part::Command(command)) = step.parts.last() else { panic!("no command") };
            let holds = shell(&command.check);
            if !holds {
                assert!(shell(&command.apply) && shell(&command.check));
            }
            !holds
        };
        assert!(run("cat word >>said"));
        assert!(!run("cat word >>said"));
        assert!(run("cat word word >>said"));
        let said = std::fs::read(folder.path().join("scripts/x-0/said")).unwrap();
        assert_eq!(said, b"\xffword".repeat(3));
    }
}
