//! Finds the items that need a bad entry. Uses lookup tables, because a malicious bundle may have very many bad entries.

use std::collections::{HashMap, HashSet};

use super::fault::{BadObject, EntryFault};
use super::inventory::Inventory;
use super::layout::{Member, MemberKind};
use crate::digest::Digest;

/// The users of each blob, and the set of existing paths.
pub(super) struct UsesOfBlobs<'a> {
    members: &'a [Member],
    paths: HashSet<&'a str>,
    images: HashMap<Digest, Vec<&'a str>>,
}

impl<'a> UsesOfBlobs<'a> {
    pub(super) fn new(inventory: &'a Inventory, members: &'a [Member]) -> Self {
        let mut images: HashMap<Digest, Vec<&str>> = HashMap::new();
        for image in &inventory.images {
            for digest in image.digests() {
                let names = images.entry(*digest).or_default();
                if names.last() != Some(&image.reference.as_str()) {
                    names.push(&image.reference);
                }
            }
        }
        Self { members, paths: members.iter().map(|member| member.path.as_str()).collect(), images }
    }

    /// Describes the bad entry with this index. One past the last index means the end of the archive.
    pub(super) fn bad_object(&self, index: usize, mut fault: EntryFault) -> BadObject {
        let member = self.members.get(index);
        if let EntryFault::Header { found, path: Some(path) } = &mut fault
            && member.map(|member| &member.path) != Some(path)
        {
            let listed = self.paths.contains(path.as_str());
            found.push_str(if listed { ", whose place is elsewhere" } else { ", which the inventory does not list" });
        }
        let belongs_to = member.map(|member| self.owners(member)).unwrap_or_default();
        let path = member.map_or("the end of the archive", |member| &member.path).to_owned();
        BadObject { path, belongs_to, fault }
    }

    fn owners(&self, member: &Member) -> Vec<String> {
        match &member.kind {
            MemberKind::Derived(_) | MemberKind::File => Vec::new(),
            MemberKind::Component { name, version, arch } => vec![format!("component {name} {version} {arch}")],
            MemberKind::Chart { name, version } => vec![format!("chart {name} {version}")],
            MemberKind::Packages { system, arch } => vec![format!("packages of {system} {arch}")],
            MemberKind::Blob { .. } => {
                let images = self.images.get(&member.sha256).into_iter().flatten();
                images.map(|reference| format!("image {reference}")).collect()
            }
        }
    }
}
