//! Detects application volumes that must be resized. No I/O.

use std::collections::BTreeMap;

use super::ClusterState;
use crate::application::{Data, VersionRecord};
use crate::quantity::parse_quantity;

/// A PersistentVolumeClaim as it exists in the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VolumeClaim {
    pub storage_class: String,
    pub size: String,
}

/// The volumes of a service, or the backup volumes of a store, in two application versions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resized {
    /// `db`, or `db-backups`.
    pub name: String,
    pub from: Data,
    pub to: Data,
    of: Owner,
}

/// The owner of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    /// Pods of a store.
    Store,
    /// Pods of another service.
    Service,
    /// A standalone claim, which Helm updates.
    Backups,
}

impl Resized {
    /// Returns the volumes that differ between two versions of application `name`.
    pub fn between(name: &str, from: &VersionRecord, to: &VersionRecord) -> Vec<Self> {
        let (before, mut after) = (volumes(name, from), volumes(name, to));
        let differing = before.into_iter().filter_map(|(key, from)| {
            let to = after.remove(&key)?;
            let same = from.size == to.size && from.storage_class == to.storage_class;
            (!same).then_some(Self { of: key.0, name: key.1, from, to })
        });
        differing.collect()
    }

    /// Returns why the cluster cannot resize the volume, if it cannot.
    pub fn obstacle(&self, state: &ClusterState) -> Option<String> {
        let Self { name, from, to, of } = self;
        let claim = if *of == Owner::Backups { name.clone() } else { format!("data-{name}-0") };
        // Without a claim, the volume does not exist yet.
        let claim = state.claims.get(&claim)?;
        if from.storage_class != to.storage_class {
            let class = &claim.storage_class;
            return Some(format!("the volume of {name} has the StorageClass {class}, which cannot be changed"));
        }
        let (has, wants) = (parse_quantity(&claim.size), parse_quantity(&to.size));
        if wants < has {
            return Some(format!("the volume of {name} has {} and cannot shrink: keep the size", claim.size));
        }
        let class = &claim.storage_class;
        let can_grow = state.storage_classes.as_ref().and_then(|classes| classes.get(class));
        (wants != has && can_grow == Some(&false)).then(|| {
            format!(
                "the volume of {name} has {} and cannot be resized to {}: the StorageClass {class} does not allow volume expansion",
                claim.size, to.size
            )
        })
    }
}

fn volumes(name: &str, record: &VersionRecord) -> BTreeMap<(Owner, String), Data> {
    let (spec, known) = (&record.application, record.known(name));
    let filled = |data: &Data| Data {
        size: known.plainly(&data.size),
        storage_class: known.plainly(&data.storage_class),
        ..data.clone()
    };
    let of = |owner: Owner| {
        let services = if owner == Owner::Store { &spec.stores } else { &spec.services };
        services.iter().filter_map(move |(name, one)| Some(((owner, name.clone()), one.data.as_ref()?)))
    };
    let mut all: BTreeMap<(Owner, String), Data> =
        of(Owner::Store).chain(of(Owner::Service)).map(|(key, data)| (key, filled(data))).collect();
    let backup = spec.migrate.as_ref().and_then(|migrate| migrate.backup.as_ref());
    if let Some(backup) = backup
        && let Some(data) = all.get(&(Owner::Store, backup.store.clone())).cloned()
    {
        let size = if backup.size.is_empty() { data.size.clone() } else { known.plainly(&backup.size) };
        all.insert((Owner::Backups, format!("{}-backups", backup.store)), Data { size, ..data });
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::sample;

    /// Returns the obstacles to changing the 8 GiB volume of `db` to this size and class.
    fn obstacle(size: &str, class: &str, can_grow: bool) -> Vec<Option<String>> {
        let before = VersionRecord { application: sample::sample().spec, ..VersionRecord::default() };
        let mut after = before.clone();
        let data = after.application.stores.get_mut("db").unwrap().data.as_mut().unwrap();
        (data.size, data.storage_class) = (size.into(), class.into());
        let claim = VolumeClaim { storage_class: "fast".into(), size: "8Gi".into() };
        let state = ClusterState {
            storage_classes: Some([("fast".to_owned(), can_grow)].into()),
            claims: ["data-db-0", "db-backups"].map(|name| (name.to_owned(), claim.clone())).into(),
            ..ClusterState::default()
        };
        let resized = Resized::between("shop", &before, &after);
        resized.iter().map(|one| one.obstacle(&state)).collect()
    }

    #[test]
    fn volumes_grow_where_their_class_lets_them() {
        assert_eq!(obstacle("8Gi", "", false), []);
        // The backup volume is as large as the data volume.
        assert_eq!(obstacle("16Gi", "", true), [None, None]);
        let told = |size, class| obstacle(size, class, false).remove(0).unwrap();
        assert_eq!(
            told("16Gi", ""),
            "the volume of db has 8Gi and cannot be resized to 16Gi: the StorageClass fast does not allow volume expansion"
        );
        assert!(told("4Gi", "").ends_with("has 8Gi and cannot shrink: keep the size"));
        assert!(told("8Gi", "slow").contains("which cannot be changed"));
    }
}
