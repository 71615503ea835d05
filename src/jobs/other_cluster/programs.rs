//! kubectl and Helm on this machine. Both come in the bundle and are cached in the site directory, so a rollback needs no bundle.

use std::io::Read;
use std::path::{Path, PathBuf};

use crate::bundle::inventory::Component;
use crate::bundle::{Bundle, Verified};
use crate::chart::helm;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::host::local::own_arch;
use crate::jobs::plugin;
use crate::site::Site;

/// Maximum size of a cached binary, in bytes.
const LARGEST: u64 = 512 << 20;

/// Paths of kubectl and Helm.
#[derive(Clone, Debug)]
pub struct ClientPrograms {
    pub kubectl: PathBuf,
    pub helm: PathBuf,
}

impl ClientPrograms {
    /// Prefers this machine's kubectl, which matches its cluster, and the newest bundle's Helm, which matches the application. Fails if
    /// either is missing.
    pub fn find(site: &Site) -> Result<Self, JobError> {
        let kept = site.programs();
        let brought = |name: &str| Some(kept.join(name)).filter(|path| plugin::is_program(path));
        // `oc`, the OpenShift client, is kubectl with extra commands.
        let kubectl = on_path(&["kubectl", "oc"]).or_else(|| brought("kubectl")).ok_or_else(|| lacks("kubectl"))?;
        let helm = brought("helm").or_else(|| on_path(&["helm"])).ok_or_else(|| lacks("helm"))?;
        Ok(Self { kubectl, helm })
    }

    /// Finds the binaries for read-only commands.
    pub fn to_look(site: &Site) -> Result<Self, JobError> {
        let kept = site.programs().join("kubectl");
        let kubectl = on_path(&["kubectl", "oc"]).or_else(|| Some(kept).filter(|path| plugin::is_program(path)));
        Ok(Self { kubectl: kubectl.ok_or_else(|| lacks("kubectl"))?, helm: PathBuf::new() })
    }

    /// Caches a bundle's kubectl and Helm. A delta may omit those that were delivered before.
    pub fn bring(site: &Site, bundle: &Bundle<Verified>) -> Result<(), JobError> {
        for name in ["kubectl", "helm"] {
            if let Some(component) = bundle.inventory().component(name, own_arch()) {
                keep(site, bundle, component)?;
            }
        }
        Ok(())
    }
}

fn on_path(names: &[&str]) -> Option<PathBuf> {
    let folders = plugin::search_path();
    let all = names.iter().flat_map(|name| folders.iter().map(move |folder| folder.join(name)));
    all.into_iter().find(|path| plugin::is_program(path))
}

fn lacks(name: &str) -> JobError {
    JobError::new(Kind::Usage, format!("this machine has no {name}")).hint(
        "kk app deploy installs it from the application's bundle, if that was exported for this machine's architecture",
    )
}

fn keep(site: &Site, bundle: &Bundle<Verified>, component: &Component) -> Result<(), JobError> {
    let (folder, name) = (site.programs(), &component.name);
    let (target, stamp) = (folder.join(name), folder.join(format!("{name}.sha256")));
    let digest = component.entry.sha256.to_string();
    let is_there = || disk::read_text(&stamp, DocumentKind::Note).is_ok_and(|text| text.trim() == digest);
    if plugin::is_program(&target) && is_there() {
        return Ok(());
    }
    let program = match program(bundle, component) {
        Ok(program) => program,
        // The delta omits the binary, and this machine has a different one.
        Err(_) if component.entry.absent => return Ok(()),
        Err(error) => return Err(error),
    };
    let failed = |path: &Path| {
        let message = format!("cannot write {}", path.display());
        move |source| JobError::internal(message, source)
    };
    disk::make_folders(&folder, FileAccess::Private).map_err(failed(&folder))?;
    if !disk::may_run_programs(&folder) {
        let message = format!("{} does not allow running binaries", folder.display());
        return Err(JobError::new(Kind::Internal, message).hint("copy the kubeconfig into a directory of another disk"));
    }
    disk::replace_synced(&target, &program, FileAccess::Program).map_err(failed(&target))?;
    disk::replace_synced(&stamp, digest.as_bytes(), FileAccess::Private).map_err(failed(&stamp))
}

fn program(bundle: &Bundle<Verified>, component: &Component) -> Result<Vec<u8>, JobError> {
    let path = &component.entry.path;
    let unusable = |source: std::io::Error| {
        JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be used")).because(source)
    };
    let entry = bundle.open_entry(path).map_err(|error| unusable(std::io::Error::other(error)))?;
    let mut program = Vec::new();
    match component.name.as_str() {
        "helm" => helm::extract(entry, &mut program).map_err(|error| unusable(std::io::Error::other(error)))?,
        _ => drop(entry.take(LARGEST).read_to_end(&mut program).map_err(unusable)?),
    }
    Ok(program)
}
