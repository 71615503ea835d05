//! Selects the operating system packages that each host gets from the bundle.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use crate::bundle::inventory::OsPackages;
use crate::bundle::{Bundle, Inventory, Verified};
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::host::facts::{Facts, MissingPackages};
use crate::install::packages as install;
use crate::install::sources::source_of_entry;
use crate::packages::{PackageSet, bringing};
use crate::plan::{InstallExtent, preflight};
use crate::site::Connected;

/// The timeout for listing a host's installed packages.
const LIMIT: Duration = Duration::from_secs(120);

/// Records for each host the missing packages that the bundle provides. `asked` means that the user requested packages; listing some in the
/// cluster file has the same effect.
///
/// Fails if the bundle has no packages for a host's operating system, or lacks a listed package.
pub async fn choose(
    extent: InstallExtent,
    cluster: &Cluster,
    bundle: &Arc<Bundle<Verified>>,
    asked: bool,
    connected: &mut Connected,
) -> Result<(), JobError> {
    let system = &cluster.spec.system;
    if !asked && system.debs.is_empty() && system.rpms.is_empty() {
        return Ok(());
    }
    let mut sets: BTreeMap<&str, PackageSet> = BTreeMap::new();
    let (mut lacking, mut chosen) = (Vec::new(), Vec::new());
    for host in extent.hosts(cluster) {
        let Some(facts) = connected.facts.get(&host.name) else { continue };
        let Some(packages) = of_system(bundle.inventory(), facts) else {
            lacking.push(format!("{}: {}, {}", host.name, facts.os.name, facts.arch));
            continue;
        };
        let path = packages.entry.path.as_str();
        if !sets.contains_key(path) {
            sets.insert(path, read(bundle, path)?);
        }
        let Some(set) = sets.get(path) else { continue };
        let named = named(cluster, host, set, connected).await?;
        let there = |name: &String| bringing(&set.names, name).cloned();
        let absent = named.iter().filter(|name| there(name).is_none());
        lacking.extend(absent.map(|name| format!("{}: the package {name}", host.name)));
        let tools = install::of_missing_tools(&preflight::tools(cluster, host, facts), facts, set.manager);
        let names: BTreeSet<String> = tools.union(&named).filter_map(there).collect();
        if !names.is_empty() {
            chosen.push((host, MissingPackages { names, source: source_of_entry(&packages.entry) }));
        }
    }
    if !lacking.is_empty() {
        let message = "the bundle lacks packages for the operating systems of some hosts; no host was changed";
        return Err(JobError::new(Kind::File, message).details(lacking).hint(
            "make a package set with kk artifact packages build on a machine with the same operating system, and name \
             it in spec.operatingSystems of the manifest",
        ));
    }
    for (host, packages) in chosen {
        if let Some(facts) = connected.facts.get_mut(&host.name) {
            facts.packages = Some(packages);
        }
    }
    Ok(())
}

/// Returns the bundle's packages for this host's system. A set for `9` also serves 9.4, following Red Hat's versioning.
fn of_system<'a>(inventory: &'a Inventory, facts: &Facts) -> Option<&'a OsPackages> {
    let release = |version: &str| {
        let rest = facts.os.version.strip_prefix(version);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let fits = |one: &&OsPackages| one.id == facts.os.id && one.arch == facts.arch && release(&one.version);
    inventory.packages.iter().filter(fits).max_by_key(|one| one.version.len())
}

fn read(bundle: &Bundle<Verified>, path: &str) -> Result<PackageSet, JobError> {
    let broken = || {
        JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be used"))
            .hint("export the bundle again with this kk")
    };
    let entry = bundle.open_entry(path).map_err(|error| broken().because(error))?;
    PackageSet::read(entry).map_err(|error| broken().because(error))
}

/// Returns the packages in the cluster file that are not installed on the host.
async fn named(
    cluster: &Cluster,
    host: &Host,
    set: &PackageSet,
    connected: &Connected,
) -> Result<BTreeSet<String>, JobError> {
    let names = install::named(cluster, set.manager);
    let Some(machine) = connected.hosts.get(&host.name).filter(|_| !names.is_empty()) else {
        return Ok(BTreeSet::new());
    };
    let answer = machine.run(&Script::calling(&install::missing_script(names), LIMIT)).await;
    let answer = answer
        .map_err(|error| JobError::new(Kind::Host, format!("{} cannot list its packages", host.name)).because(error))?;
    let missing: BTreeSet<&str> = answer.stdout.lines().collect();
    Ok(names.iter().filter(|name| missing.contains(name.as_str())).cloned().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::facts::Os;

    #[test]
    fn the_set_for_a_host_is_that_of_its_release_and_architecture() {
        let mut inventory = crate::plan::tests::inventory();
        let entry = inventory.components[0].entry.clone();
        let packages = |id: &str, version: &str| OsPackages {
            id: id.into(),
            version: version.into(),
            arch: "amd64".into(),
            source: String::new(),
            entry: entry.clone(),
        };
        inventory.packages = vec![packages("rocky", "9"), packages("rocky", "9.4"), packages("debian", "1")];
        let found = |id: &str, version: &str, arch: &str| {
            let os = Os { id: id.into(), version: version.into(), name: String::new() };
            of_system(&inventory, &Facts { os, arch: arch.into(), ..Facts::default() }).map(|one| one.version.clone())
        };
        assert_eq!(found("rocky", "9.4", "amd64").as_deref(), Some("9.4"));
        assert_eq!(found("rocky", "9.5", "amd64").as_deref(), Some("9"));
        assert_eq!(found("rocky", "9.4", "arm64"), None);
        assert_eq!(found("debian", "12", "amd64"), None, "1 is not 12");
    }
}
