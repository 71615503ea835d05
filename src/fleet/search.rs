//! Matches advisories against the contents of releases.
//!
//! Claims are indexed by name, so the time grows with the number of advisories plus the number of packages.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use aho_corasick::AhoCorasick;
use serde::Serialize;

use super::advisory::Advisory;
use super::claim::{Claim, Relation, Status, Subject, key};
use super::contents::{Contents, Item, Origin, Place};
use super::records::RecordsError;
use super::release::{BILL, ReleaseNote, ReleaseRecord};
use super::verdict::{Doubt, Reason, Verdict};
use super::{parallel, system};
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::sbom::{self, java};

/// With more distinct names than this, nearly every component is relevant and a filter saves nothing.
const MOST_FILTERED: usize = 500;

/// A package that an advisory matches.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Match {
    /// The image that contains it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<String>,
    /// The file of the bundle that contains it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    pub name: String,
    pub version: String,
}

impl Match {
    fn new(place: &Place, name: &str, version: &str) -> Self {
        let (image, file) = match place {
            Place::Bundle => (None, None),
            Place::Image(image) => (Some(image.clone()), None),
            Place::File(file) => (None, Some(file.clone())),
        };
        Self { image, file, name: name.to_owned(), version: version.to_owned() }
    }

    pub fn place(&self) -> Option<&str> {
        self.image.as_deref().or(self.file.as_deref())
    }

    /// `name version`
    pub fn package(&self) -> String {
        format!("{} {}", self.name, self.version).trim_end().to_owned()
    }
}

/// The result for one release. Advisories are identified by their index.
#[derive(Debug, Default)]
pub struct Answer {
    pub matches: BTreeMap<usize, BTreeSet<Match>>,
    /// Each doubt with the advisories that it leaves undecided.
    pub doubts: BTreeMap<Doubt, Vec<usize>>,
    /// One for each advisory.
    pub verdicts: Vec<Verdict>,
    /// Files of the release that cannot be used.
    pub errors: Vec<RecordsError>,
    /// The plain names in claims that matched an item.
    names: HashSet<String>,
}

impl Answer {
    pub fn verdict(&self) -> Verdict {
        self.verdicts.iter().copied().max().unwrap_or(Verdict::NotAffected)
    }

    fn doubt(&mut self, doubt: Doubt, advisories: impl IntoIterator<Item = usize>) {
        self.doubts.entry(doubt).or_default().extend(advisories);
    }
}

/// What must be completely known before a claim without a match counts as "not affected".
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    Type(String),
    AllTypes,
    /// Java classes under this group, or named like the first word of the artifact.
    Classes {
        group: String,
        word: String,
    },
}

/// A search for a list of advisories.
pub struct Search<'a> {
    advisories: &'a [Advisory],
    claims: HashMap<String, Vec<(usize, &'a Claim)>>,
    digests: HashMap<Digest, Vec<usize>>,
    scopes: BTreeMap<Scope, BTreeSet<usize>>,
    /// Names without a package type. They are understood only if they match something.
    plain_names: BTreeMap<&'a str, BTreeSet<usize>>,
    filter: Option<AhoCorasick>,
}

impl<'a> Search<'a> {
    /// An advisory that names one of the `products` refers to that release, so it needs no package list.
    pub fn new(advisories: &'a [Advisory], products: &[&ReleaseNote]) -> Self {
        let products: HashSet<String> = products.iter().flat_map(|note| note.product_names()).map(key).collect();
        let (claims, digests, scopes, plain_names) = Default::default();
        let mut search = Self { advisories, claims, digests, scopes, plain_names, filter: None };
        for (index, advisory) in advisories.iter().enumerate() {
            for claim in &advisory.claims {
                for key in claim.subject.keys().into_iter().collect::<BTreeSet<_>>() {
                    search.claims.entry(key).or_default().push((index, claim));
                }
                let is_product = matches!(&claim.subject, Subject::Named(name) if !name.contains('/') && products.contains(&key(name)));
                if claim.status != Status::NotAffected && (!is_product || advisory.id.is_empty()) {
                    search.add_scopes(index, claim);
                }
            }
        }
        // Separators are written in several ways, in names and in package URLs.
        let longest_word = |key: &'_ String| {
            key.split(|one: char| !one.is_ascii_alphanumeric())
                .max_by_key(|word| word.len())
                .unwrap_or_default()
                .to_owned()
        };
        if search.digests.is_empty() && search.claims.len() <= MOST_FILTERED {
            let words = search.claims.keys().map(longest_word);
            search.filter = AhoCorasick::builder().ascii_case_insensitive(true).build(words).ok();
        }
        search
    }

    fn add_scopes(&mut self, index: usize, claim: &'a Claim) {
        let classes = |group: &str, name: &str| {
            let word = key(name).split('-').next().unwrap_or_default().to_owned();
            Scope::Classes { group: group.to_lowercase(), word }
        };
        let scopes = match &claim.subject {
            Subject::Content(digest) if claim.status == Status::Affected => {
                return self.digests.entry(*digest).or_default().push(index);
            }
            Subject::Content(_) | Subject::Image(_) => Vec::new(),
            Subject::SystemPackage { .. } => system::TYPES.map(|kind| Scope::Type(kind.into())).to_vec(),
            Subject::Package { kind, namespace, name } if kind == "maven" => {
                vec![Scope::Type(kind.clone()), classes(namespace, name)]
            }
            Subject::Package { kind, .. } => vec![Scope::Type(kind.clone())],
            Subject::Named(name) => match name.split_once(':') {
                Some((group, artifact)) if group.contains('.') && !name.contains('/') => {
                    vec![Scope::Type("maven".into()), classes(group, artifact)]
                }
                _ => {
                    self.plain_names.entry(name).or_default().insert(index);
                    vec![Scope::AllTypes, classes("", name)]
                }
            },
        };
        for scope in scopes {
            self.scopes.entry(scope).or_default().insert(index);
        }
    }

    /// Searches recorded releases, and returns the results in the same order.
    pub fn in_records(&self, releases: &[&ReleaseRecord]) -> Vec<Answer> {
        self.finish(parallel::map(releases, |release| self.in_record(release)))
    }

    /// Searches bundles by their inventory and SBOM, and returns the results in the same order.
    pub fn in_bundles(&self, bundles: &[(&ReleaseNote, &Inventory, &[u8])]) -> Result<Vec<Answer>, serde_json::Error> {
        let answer = |(note, inventory, sbom): &(&ReleaseNote, &Inventory, &[u8])| {
            let mut contents = Contents::default();
            contents.add(sbom, Origin::Inventory, &|text| self.is_relevant(text))?;
            Ok(self.answer(note, contents, Some(inventory)))
        };
        Ok(self.finish(bundles.iter().map(answer).collect::<Result<_, serde_json::Error>>()?))
    }

    fn is_relevant(&self, text: &str) -> bool {
        self.filter.as_ref().is_none_or(|filter| filter.is_match(text))
    }

    fn in_record(&self, release: &ReleaseRecord) -> Answer {
        let (mut contents, mut errors, mut is_whole) = (Contents::default(), Vec::new(), false);
        let is_relevant = |text: &str| self.is_relevant(text);
        for path in release.bills().map_err(|error| errors.push(error)).unwrap_or_default() {
            let origin = if path.ends_with(BILL) { Origin::Scan } else { Origin::Other };
            let read = match path.is_symlink() {
                true => Err(RecordsError::Link { path: path.clone() }),
                false => disk::read(&path, DocumentKind::Bill)
                    .map_err(|source| RecordsError::Read { path: path.clone(), source }),
            };
            match read.and_then(|sbom| {
                contents.add(&sbom, origin, &is_relevant).map_err(|source| RecordsError::Json { path, source })
            }) {
                Ok(lists_all) => is_whole |= lists_all,
                Err(error) => errors.push(error),
            }
        }
        // Only the inventory has the layers. Without an intact SBOM, it is also the only complete list of images and files.
        let inventory = (!is_whole || !self.digests.is_empty()).then(|| release.read_inventory());
        let inventory = inventory.and_then(|read| read.map_err(|error| errors.push(error)).ok());
        if let Some(inventory) = inventory.as_ref().filter(|_| !is_whole) {
            let added =
                sbom::document(inventory, None).and_then(|sbom| contents.add(&sbom, Origin::Inventory, &is_relevant));
            errors.extend(added.err().map(|source| RecordsError::Json { path: release.inventory(), source }));
        }
        contents.invalid = errors.iter().map(RecordsError::doubt).collect();
        Answer { errors, ..self.answer(&release.note, contents, inventory.as_ref()) }
    }

    fn answer(&self, note: &ReleaseNote, mut contents: Contents, inventory: Option<&Inventory>) -> Answer {
        let mut answer = Answer::default();
        contents.items.extend(note.product_names().map(|name| Item::named(name, &note.version)));
        for item in &contents.items {
            self.match_item(item, &mut answer);
        }
        self.match_digests(note, &contents, inventory, &mut answer);
        let namespaces: BTreeMap<String, String> =
            contents.unidentified().map(|(namespace, place)| (namespace.to_lowercase(), place)).collect();
        let words: HashMap<&str, &String> =
            namespaces.iter().filter_map(|(one, place)| Some((one.rsplit('.').next()?, place))).collect();
        for (scope, advisories) in &self.scopes {
            let gap = match scope {
                Scope::Type(kind) => contents.gap(kind),
                Scope::AllTypes => contents.types().into_iter().find_map(|kind| contents.gap(kind)),
                Scope::Classes { group, word } => {
                    let start = group.split('.').take(3).collect::<Vec<_>>().join(".");
                    let below = namespaces
                        .range(start..)
                        .next()
                        .filter(|(one, _)| !group.is_empty() && java::overlaps(one, group));
                    below
                        .map(|(_, place)| place)
                        .or(words.get(word.as_str()).copied())
                        .map(|place| Reason::UnidentifiedClasses.about(place))
                }
            };
            if let Some(gap) = gap {
                answer.doubt(gap, advisories.iter().copied());
            }
        }
        for doubt in contents.invalid {
            answer.doubt(doubt, 0..self.advisories.len());
        }
        answer
    }

    fn match_item(&self, item: &Item, answer: &mut Answer) {
        #[derive(Default)]
        struct State {
            is_affected: bool,
            is_cleared: bool,
            undecided: Option<Reason>,
            is_elsewhere: bool,
        }
        let mut states: BTreeMap<usize, State> = BTreeMap::new();
        // Distributions publish separate records for one vulnerability. One of them must be about the item's release.
        let mut addressed: HashSet<&str> = HashSet::new();
        for &(index, claim) in item.keys().iter().filter_map(|key| self.claims.get(key)).flatten() {
            let Some(relation) = claim.subject.relation(item) else { continue };
            if let Subject::Named(name) = &claim.subject {
                answer.names.insert(name.clone());
            }
            let state = states.entry(index).or_default();
            match relation {
                Relation::Same | Relation::Inside => drop(addressed.insert(&self.advisories[index].vulnerability)),
                Relation::MaybeSameSystem | Relation::OtherSystem => state.is_elsewhere = true,
            }
            if relation == Relation::OtherSystem {
                continue;
            }
            match (claim.status, claim.holds(item)) {
                (Status::Affected, Some(true)) if relation != Relation::Inside => state.is_affected = true,
                (Status::NotAffected, Some(true)) => state.is_cleared |= relation == Relation::Same,
                (_, Some(false)) | (Status::NotAffected, None) => {}
                (Status::Affected, None) => state.undecided = Some(Reason::UnknownVersion),
                (Status::Affected | Status::Open, _) => drop(state.undecided.get_or_insert(Reason::NoStatement)),
            }
        }
        let matches = || item.places.iter().map(|place| Match::new(place, &item.label, &item.shown_version));
        for (index, state) in states {
            let advisory = &self.advisories[index];
            let is_unaddressed =
                state.is_elsewhere && !advisory.id.is_empty() && !addressed.contains(advisory.vulnerability.as_str());
            let reason = state.undecided.or(is_unaddressed.then_some(Reason::OtherDistribution));
            if state.is_affected {
                answer.matches.entry(index).or_default().extend(matches());
            } else if let Some((reason, found)) = reason.filter(|_| !state.is_cleared).zip(matches().next()) {
                let place =
                    found.place().filter(|_| !item.is_image()).map(|place| format!(", {place}")).unwrap_or_default();
                answer.doubt(reason.about(found.package() + &place), [index]);
            }
        }
    }

    fn match_digests(
        &self,
        note: &ReleaseNote,
        contents: &Contents,
        inventory: Option<&Inventory>,
        answer: &mut Answer,
    ) {
        let Some(inventory) = inventory.filter(|_| !self.digests.is_empty()) else { return };
        let mut add = |digest: &Digest, place: &Place, name: &str, version: &str| {
            for index in self.digests.get(digest).into_iter().flatten() {
                answer.matches.entry(*index).or_default().insert(Match::new(place, name, version));
            }
        };
        add(&note.digest, &Place::Bundle, &inventory.name, &note.version);
        for image in &inventory.images {
            image
                .digests()
                .for_each(|digest| add(digest, &Place::Image(image.reference.clone()), &digest.to_string(), ""));
        }
        inventory.entries().for_each(|entry| add(&entry.sha256, &Place::Bundle, &entry.path, ""));
        for item in &contents.items {
            for digest in item.hashes.iter().filter_map(|hex| Digest::from_hex(hex).ok()) {
                item.places.iter().for_each(|place| add(&digest, place, &item.label, &item.shown_version));
            }
        }
    }

    /// Adds the doubts about the query itself, and derives the verdicts.
    fn finish(&self, mut answers: Vec<Answer>) -> Vec<Answer> {
        let seen: HashSet<String> = answers.iter_mut().flat_map(|answer| answer.names.drain()).collect();
        for answer in &mut answers {
            for (name, advisories) in self.plain_names.iter().filter(|(name, _)| !seen.contains(**name)) {
                answer.doubt(Reason::UnknownName.about(*name), advisories.iter().copied());
            }
            for (index, advisory) in self.advisories.iter().enumerate() {
                if let Some(part) = &advisory.unusable {
                    answer.doubt(Reason::UnusableAdvisory.about(format!("{}: {part}", advisory.id)), [index]);
                }
            }
            answer.verdicts = vec![Verdict::NotAffected; self.advisories.len()];
            answer.matches.keys().for_each(|index| answer.verdicts[*index] = Verdict::Affected);
            answer.doubts.retain(|_, advisories| {
                advisories.sort_unstable();
                advisories.dedup();
                advisories.retain(|index| answer.verdicts[*index] != Verdict::Affected);
                advisories.iter().for_each(|index| answer.verdicts[*index] = Verdict::Unknown);
                !advisories.is_empty()
            });
        }
        answers
    }
}
