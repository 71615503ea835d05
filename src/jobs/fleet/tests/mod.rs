//! Site records shared by the tests of each command, and the modules of those tests.

mod add;
mod find;
mod list;
mod notice;
mod page;
mod scale;
mod take;
mod verdicts;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use super::find::Found;
use super::survey::Survey;
use super::{KnownSites, question};
use crate::bundle::Inventory;
use crate::bundle::inventory::{Blob, Entry, FORMAT, PlainFile};
use crate::cluster::Language;
use crate::digest::{Blake3, Digest};
use crate::event;
use crate::fleet::release::{BILL, INVENTORY, ReleaseNote};
use crate::fleet::verdict::Reason;
use crate::fleet::{Records, site};
use crate::oci::{Image, ImagePlatform};
use crate::sbom::layer::{LayerFile as FoundInLayer, LayerScan};
use crate::sbom::release::OsRelease as System;
use crate::sbom::{self, Family, Package, Scans};
use crate::trust::SigningKey;
use crate::trust::receipt::{DeliveryState, ProductId, Receipt, ReceiptContext, SignedReceipt};

const DAY: i64 = 86_400;
const NOW: i64 = 1_796_000_000;

/// Records of sites, with their keys.
struct World {
    folder: tempfile::TempDir,
    records: Records,
    keys: BTreeMap<String, SigningKey>,
    /// The packages installed in each layer.
    scans: Scans,
}

impl World {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let records = Records::at(folder.path());
        records.begin().unwrap();
        Self { folder, records, keys: BTreeMap::new(), scans: Scans::new() }
    }

    fn site(&mut self, name: &str, language: Language) {
        let key = SigningKey::generate(name).unwrap();
        let path = self.folder.path().join("key.pub");
        fs::write(&path, key.public().line()).unwrap();
        let (records, contact) = (self.folder.path().to_owned(), format!("ops@{name}.example"));
        super::add::run(&super::add::AddSiteOptions { records, name: name.into(), key: path, contact, language })
            .unwrap();
        self.keys.insert(name.to_owned(), key);
    }

    /// Builds an image layer with these Debian 12 packages.
    fn layer(&mut self, packages: &[(&str, &str, &str)]) -> Digest {
        let digest = Digest::of(format!("{packages:?}").as_bytes());
        let package = |(name, source, version): &(&str, &str, &str)| Package {
            family: Family::Deb,
            name: (*name).into(),
            version: (*version).into(),
            arch: "amd64".into(),
            epoch: None,
            source: (*source).into(),
            license: String::new(),
            group: String::new(),
        };
        let system = System { id: "debian".into(), version: "12".into(), title: String::new() };
        // Each layer uses its own status file, so that the packages of an image's layers add up.
        let note = format!("var/lib/dpkg/status.d/{}", digest.hex());
        let found = [
            ("etc/os-release".to_owned(), FoundInLayer::Release(system)),
            (note, FoundInLayer::Packages(packages.iter().map(package).collect())),
        ];
        self.scans.insert(digest, LayerScan { found: found.into(), ..LayerScan::default() });
        digest
    }

    /// Records a release of an application with these images and their layers.
    fn release(&self, application: &str, version: &str, exported: i64, images: &[(&str, Vec<Digest>)]) -> Digest {
        let entry = |path: &str| {
            let sha256 = Digest::of(format!("{path}{version}").as_bytes());
            Entry { path: path.into(), size: 5000, sha256, blake3: Blake3(sha256.hex()), absent: false }
        };
        let image = |(name, layers): &(&str, Vec<Digest>)| {
            let (config, manifest) = (Digest::of(name.as_bytes()), Digest::of(format!("{name}{layers:?}").as_bytes()));
            let blobs = std::iter::once(config).chain(layers.iter().copied()).collect();
            Image::new(
                *name,
                manifest,
                "manifest",
                vec![ImagePlatform { platform: "linux/amd64".into(), manifest, blobs }],
            )
        };
        let layers: BTreeSet<Digest> = images.iter().flat_map(|(_, layers)| layers).copied().collect();
        let blob = |digest: Digest| Blob {
            digest,
            size: 1 << 20,
            blake3: Blake3(digest.hex()),
            media_type: "layer".into(),
            absent: false,
        };
        let inventory = Inventory {
            format: FORMAT,
            name: application.into(),
            release: None,
            base: None,
            arches: vec!["amd64".into()],
            components: Vec::new(),
            images: images.iter().map(image).collect(),
            blobs: layers.into_iter().map(blob).collect(),
            charts: Vec::new(),
            packages: Vec::new(),
            kubernetes: Vec::new(),
            files: vec![PlainFile { entry: entry(&format!("files/applications/{application}/application.yaml")) }],
        };
        let bill = sbom::document(&inventory, Some(&self.scans)).unwrap();
        let note = ReleaseNote::of(&inventory, Some(version), exported).unwrap();
        let json = inventory.to_json().unwrap();
        assert_eq!(Digest::of(&json), note.digest);
        self.records.keep_release(&note, &[(INVENTORY, &json), (BILL, &bill)]).unwrap();
        note.digest
    }

    fn receipt(
        &self,
        site: &str,
        digest: Digest,
        delivered: i64,
        result: DeliveryState,
        signed: Option<i64>,
    ) -> SignedReceipt {
        let context = signed.map(|signed| ReceiptContext {
            signed: signed as u32,
            journal: None,
            application: Some("shop".into()),
            others: Some(Vec::new()),
        });
        Receipt { site: site.into(), digest, seconds: delivered as u32, result, context }
            .sign(&self.keys[site])
            .unwrap()
    }

    /// Stores a receipt where `kk sites take` would.
    fn file(&self, site: &str, signed: &SignedReceipt, filed: i64) {
        let known = self.records.sites().unwrap().found;
        let site = known.iter().find(|one| one.name == site).unwrap();
        let name = site::Filed::name(signed, filed);
        self.records.file(site, site::RECEIPTS, &name, signed.lines().as_bytes()).unwrap();
    }

    fn has(&self, site: &str, digest: Digest, delivered: i64) {
        self.file(site, &self.receipt(site, digest, delivered, DeliveryState::Installed, Some(delivered)), delivered);
    }

    fn known(&self) -> KnownSites {
        KnownSites { now: NOW, ..KnownSites::read(&self.records, &event::silent()).unwrap() }
    }

    fn find(&self, text: &str) -> Found {
        let database = question::read(text, self.records.advisories().as_slice(), &event::silent()).unwrap();
        super::find::found(&Survey::of(&self.known(), &database, &event::silent()))
    }
}

/// Returns `site release image name version` for each match.
fn told(found: &Found) -> Vec<String> {
    let line = |hit: &super::find::Hit| {
        let things = hit
            .found
            .iter()
            .map(|one| format!("{} {} {} {}", hit.site, one.image.as_deref().unwrap_or("-"), one.name, one.version));
        things.collect::<Vec<_>>()
    };
    found.hits.iter().flat_map(line).collect()
}

const VULNERABLE: (&str, &str, &str) = ("liblog4j2-java", "apache-log4j2", "2.14.1-1");
const FIXED: (&str, &str, &str) = ("liblog4j2-java", "apache-log4j2", "2.17.1-1");

/// Three of five images share a layer with a vulnerable package. Some sites have this release, others a later or an earlier one.
fn log4j() -> World {
    let mut world = World::new();
    for name in ["east-1", "east-2", "north-1", "south-1", "west-1", "west-2"] {
        world.site(name, if name == "east-2" { Language::Chinese } else { Language::English });
    }
    let base = world.layer(&[("libc6", "glibc", "2.36-9")]);
    let (vulnerable, fixed) = (world.layer(&[VULNERABLE]), world.layer(&[FIXED]));
    let images = |java: Option<Digest>| {
        let with = |wants_java: bool| std::iter::once(base).chain(java.filter(|_| wants_java)).collect::<Vec<_>>();
        [
            ("shop/api:1", with(true)),
            ("shop/cart:1", with(true)),
            ("shop/jobs:1", with(true)),
            ("shop/db:1", with(false)),
            ("shop/web:1", with(false)),
        ]
    };
    let old = world.release("shop", "2026.8.0", NOW - 200 * DAY, &images(None));
    let bad = world.release("shop", "2026.10.0", NOW - 60 * DAY, &images(Some(vulnerable)));
    let good = world.release("shop", "2026.12.0", NOW - DAY, &images(Some(fixed)));
    world.has("east-1", bad, NOW - 30 * DAY);
    world.has("east-2", bad, NOW - 40 * DAY);
    // This site had the vulnerable release earlier.
    world.has("north-1", bad, NOW - 50 * DAY);
    world.has("north-1", good, NOW - DAY);
    world.has("west-1", old, NOW - 150 * DAY);
    // This site's release is not in the records.
    world.has("west-2", Digest::of(b"another"), NOW - DAY);
    world
}
