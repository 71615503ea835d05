//! The versions of a simulated product, and the truth about which data each can read.

use std::sync::Arc;

use super::Random;
use crate::application::{Back, Migrate, PageCheck, SecretChange, Setting, VersionRecord};
use crate::digest::Digest;
use crate::ledger::{BackupPart, BundleId, Dump, ReleaseDigest, Version};

pub const VERSIONS: usize = 5;

#[derive(Clone, Copy, Debug)]
pub struct Traits {
    pub back: Option<Back>,
    /// The required data version.
    pub level: u32,
    pub engine: u32,
    pub has_backup: bool,
    pub has_chart: bool,
}

pub struct Product {
    pub traits: Vec<Traits>,
    /// Whether the vendor sets `dataVersion`. If not, `upgradesFrom` forbids skipping a version.
    numbered: bool,
    /// Each version, once per password.
    versions: Vec<[Arc<Version>; 2]>,
}

impl Product {
    pub fn draw(random: &mut Random) -> Self {
        let (numbered, changes_password) = (random.one_in(2), !random.one_in(3));
        let (mut level, mut engine, mut traits) = (0, 1, Vec::new());
        for index in 0..VERSIONS {
            let rules = [Back::Compatible, Back::Command, Back::Restore, Back::Restore, Back::Never];
            let back = (index == 0 || !random.one_in(5)).then(|| rules[random.below(rules.len())]);
            level += u32::from(back.is_some());
            engine += u32::from(random.one_in(4));
            let has_backup = back == Some(Back::Restore) || random.one_in(2);
            traits.push(Traits { back, level, engine, has_backup, has_chart: random.one_in(3) });
        }
        let version = |index: usize, password| build(index, traits[index], password, numbered, changes_password);
        let versions = (0..VERSIONS).map(|index| [0, 1].map(|password| version(index, password))).collect();
        Self { traits, numbered, versions }
    }

    pub fn version(&self, index: usize, password: usize) -> Arc<Version> {
        self.versions[index][password].clone()
    }

    pub fn index_of(version: &Version) -> usize {
        version.name().parse().unwrap()
    }

    /// Whether the services of a version work with data of this level. `half`: its migration has not finished.
    pub fn reads(&self, index: usize, level: u32, half: bool) -> bool {
        let own = self.traits[index].level;
        let migration = self.traits.iter().find(|one| one.level == level).and_then(|one| one.back);
        (own == level && !half) || (own + 1 == level && migration == Some(Back::Compatible))
    }

    pub fn all_parts(&self) -> Vec<BackupPart> {
        vec![BackupPart::Dump(dump()), BackupPart::Files { claim: "uploads".into(), store: false }]
    }

    pub fn describe(&self) -> String {
        let lines = self.traits.iter().enumerate().map(|(index, traits)| format!("version {index}: {traits:?}\n"));
        format!("{}dataVersion: {}", lines.collect::<String>(), self.numbered)
    }
}

fn dump() -> Dump {
    Dump { store: "db".into(), restore: vec!["restore".into()], ..Dump::default() }
}

/// The digest of a release is `VERSION PASSWORD` for services, and `ENGINE PASSWORD` for the store.
fn build(index: usize, traits: Traits, password: usize, numbered: bool, changes_password: bool) -> Arc<Version> {
    let mut record = VersionRecord::default();
    let spec = &mut record.application;
    (spec.version, spec.release) = (index.to_string(), Some(index as u64));
    spec.migrate = traits.back.map(|back| Migrate { back: Some(back), ..Migrate::default() });
    spec.check = Some(PageCheck::default());
    let change = changes_password.then(SecretChange::default);
    spec.settings.push(Setting { name: "password".into(), change, ..Setting::default() });
    match numbered {
        true => spec.data_version = Some(traits.level),
        false => spec.upgrades_from = index.saturating_sub(1).to_string(),
    }
    let release = |name: &str, of: usize| ReleaseDigest { name: name.into(), digest: format!("{of} {password}") };
    Arc::new(Version {
        record,
        bundle: Some(BundleId { name: "shop".into(), digest: Digest::of(&[index as u8]), signer: None }),
        schema: index.to_string(),
        fingerprint: format!("{index} {password}"),
        stores: vec![release("stores", traits.engine as usize)],
        services: traits
            .has_chart
            .then(|| release("chart", index))
            .into_iter()
            .chain([release("own", index)])
            .collect(),
        engines: [("db".to_owned(), traits.engine.to_string())].into(),
        credentials: [("password".to_owned(), password.to_string())].into(),
        dumps: traits.has_backup.then(dump).into_iter().collect(),
        files: Default::default(),
    })
}
