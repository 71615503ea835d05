//! Finds bundles in files, sets of parts, and directories.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::cut::{self, file_name};
use super::damage::Incomplete;
use super::header::{HeaderError, MAGIC, PartHeader, PartsHeader};
use crate::bundle::archive_format::ArchiveFormat;
use crate::bundle::medium::DamagedPart;
use crate::disk;

/// Maximum number of directory entries to scan.
const MAX_ENTRIES: usize = 100_000;

/// The location of one bundle.
#[derive(Clone, Debug, PartialEq)]
pub enum BundleLocation {
    /// In one file.
    File(PathBuf),
    Parts(PartSet),
}

/// The parts of one bundle that were found.
#[derive(Clone, Debug, PartialEq)]
pub struct PartSet {
    pub set: PartsHeader,
    /// All copies of each part, by part number.
    pub parts: BTreeMap<u32, Vec<(PathBuf, PartHeader)>>,
    /// Files that should be parts of this set but are unusable.
    pub damaged: Vec<DamagedPart>,
}

/// The result of [`find`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FoundParts {
    /// The bundles, in argument order.
    pub sources: Vec<BundleLocation>,
    /// Ignored parts of other bundles in the same directories.
    pub strays: Vec<PathBuf>,
}

/// Why no bundle can be found.
#[derive(Debug, thiserror::Error)]
pub enum FindError {
    #[error("{} cannot be read: {source}", path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{} cannot be used: {source}", path.display())]
    Header { path: PathBuf, source: HeaderError },
    #[error("there is no bundle and no part of one in {}", folder.display())]
    Nothing { folder: PathBuf },
    #[error("{} contains several bundles: {}. Name a file of one of them", folder.display(), names.join(", "))]
    Several { folder: PathBuf, names: Vec<String> },
    #[error("{} has more than {MAX_ENTRIES} entries; name the parts themselves", folder.display())]
    TooMany { folder: PathBuf },
    #[error("{} is the first piece of a file that another program has cut", first.display())]
    Pieces { first: PathBuf },
    #[error("{} consists of parts of kk that were concatenated, with their headers in between", path.display())]
    Concatenated { path: PathBuf },
}

impl FindError {
    pub fn hint(&self) -> String {
        match self {
            Self::Pieces { first } => {
                let whole = first.with_extension("");
                format!("join the pieces with cat {0}.* > {0}, and name the result with -a", whole.display())
            }
            Self::Concatenated { .. } => {
                "name the parts themselves with -a, or join them with kk artifact join".to_owned()
            }
            _ => "name the bundle from kk artifact export with -a FILE".to_owned(),
        }
    }
}

/// A file that may be a part.
struct Candidate {
    path: PathBuf,
    /// Bytes of the file.
    size: u64,
    header: Result<PartHeader, HeaderError>,
}

/// The classification of one path argument.
enum NamedPath {
    Bundle(PathBuf),
    /// The parts in one directory, given as the directory or as one of its files.
    Parts {
        folder: PathBuf,
        wanted: Option<PartsHeader>,
        candidates: Vec<Candidate>,
    },
}

/// Finds the bundles at `paths`, in any order. A path is a bundle file, a directory with parts, or any one part, whose siblings are then
/// found in its directory. Writes nothing, so the media may be read-only.
pub fn find(paths: &[PathBuf]) -> Result<FoundParts, FindError> {
    let named = paths.iter().map(|path| look(path)).collect::<Result<Vec<_>, _>>()?;
    let mut wanted: Vec<PartsHeader> = Vec::new();
    let mut want = |set: &PartsHeader| {
        if !wanted.contains(set) {
            wanted.push(set.clone());
        }
    };
    for one in &named {
        if let NamedPath::Parts { wanted: Some(set), .. } = one {
            want(set);
        }
    }
    // A directory with the parts of a single bundle selects that bundle, also in directories that have several.
    for one in &named {
        if let NamedPath::Parts { wanted: None, candidates, .. } = one
            && let [only] = sets(candidates).as_slice()
        {
            want(only);
        }
    }
    for one in &named {
        if let NamedPath::Parts { folder, wanted: None, candidates } = one {
            let there = sets(candidates);
            if there.is_empty() {
                return Err(no_parts(folder, candidates));
            }
            if !there.iter().any(|set| wanted.contains(set)) {
                let names = there.into_iter().map(|set| set.name).collect();
                return Err(FindError::Several { folder: folder.clone(), names });
            }
        }
    }
    Ok(collect(named, wanted))
}

fn collect(named: Vec<NamedPath>, wanted: Vec<PartsHeader>) -> FoundParts {
    let mut found = FoundParts::default();
    let new = |set: PartsHeader| PartSet { set, parts: BTreeMap::new(), damaged: Vec::new() };
    let mut part_sets: Vec<PartSet> = wanted.into_iter().map(new).collect();
    let mut order: Vec<Result<PathBuf, PartsHeader>> = Vec::new();
    for one in named {
        match one {
            NamedPath::Bundle(path) => order.push(Ok(path)),
            NamedPath::Parts { wanted, candidates, .. } => {
                order.extend(wanted.into_iter().chain(sets(&candidates)).map(Err));
                for candidate in candidates {
                    place(candidate, &mut part_sets, &mut found.strays);
                }
            }
        }
    }
    for one in order {
        match one {
            Ok(path) if !found.sources.contains(&BundleLocation::File(path.clone())) => {
                found.sources.push(BundleLocation::File(path))
            }
            Ok(_) => {}
            Err(set) => {
                if let Some(at) = part_sets.iter().position(|one| one.set == set) {
                    found.sources.push(BundleLocation::Parts(part_sets.remove(at)));
                }
            }
        }
    }
    found.strays.sort();
    found.strays.dedup();
    found
}

/// Adds a file to its set, or to `strays`.
fn place(candidate: Candidate, sets: &mut [PartSet], strays: &mut Vec<PathBuf>) {
    let Candidate { path, size, header } = candidate;
    match header {
        Ok(header) => {
            let Some(one) = sets.iter_mut().find(|one| one.set == header.set) else { return strays.push(path) };
            if size == header.file_size() {
                let copies = one.parts.entry(header.index).or_default();
                if copies.iter().all(|(known, _)| *known != path) {
                    copies.push((path, header));
                }
            } else {
                let how = format!("the file has {size} bytes and should have {}", header.file_size());
                one.spoiled(header.index, path, how);
            }
        }
        Err(error) => {
            // Only the file name shows which part this should be.
            let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
            for one in sets {
                let numbers = 1..=one.set.cut.count();
                let number =
                    numbers.into_iter().find(|index| file_name(&one.set.name, *index).eq_ignore_ascii_case(&name));
                if let Some(index) = number {
                    one.spoiled(index, path.clone(), error.to_string());
                }
            }
        }
    }
}

impl PartSet {
    fn spoiled(&mut self, index: u32, path: PathBuf, how: String) {
        let part = DamagedPart { index, count: self.set.cut.count(), path, how };
        if !self.damaged.contains(&part) {
            self.damaged.push(part);
        }
    }

    /// Checks that all parts are present, judging by their headers.
    pub fn check(&self) -> Result<(), Incomplete> {
        let count = self.set.cut.count();
        let lost: Vec<u32> = (1..=count).filter(|index| !self.parts.contains_key(index)).collect();
        if lost.is_empty() {
            return Ok(());
        }
        let damaged: Vec<DamagedPart> =
            self.damaged.iter().filter(|part| lost.contains(&part.index)).cloned().collect();
        let missing = lost.into_iter().filter(|index| damaged.iter().all(|part| part.index != *index)).collect();
        Err(Incomplete { name: self.set.name.clone(), count, missing, damaged, size: self.set.cut.size() })
    }
}

/// Returns the distinct sets that the candidates belong to, ordered by name.
fn sets(candidates: &[Candidate]) -> Vec<PartsHeader> {
    let mut sets: Vec<PartsHeader> = Vec::new();
    for header in candidates.iter().filter_map(|one| one.header.as_ref().ok()) {
        if !sets.contains(&header.set) {
            sets.push(header.set.clone());
        }
    }
    sets.sort_by(|one, other| (&one.name, one.id).cmp(&(&other.name, other.id)));
    sets
}

fn no_parts(folder: &Path, candidates: &[Candidate]) -> FindError {
    let damaged = candidates.iter().find_map(|one| one.header.clone().err().map(|source| (one.path.clone(), source)));
    match damaged {
        Some((path, source)) => FindError::Header { path, source },
        None => FindError::Nothing { folder: folder.to_owned() },
    }
}

fn look(path: &Path) -> Result<NamedPath, FindError> {
    let io = |source| FindError::Io { path: path.to_owned(), source };
    let metadata = fs::metadata(path).map_err(io)?;
    if metadata.is_dir() {
        let (candidates, bundles) = scan(path)?;
        if let Some(first) =
            candidates.iter().find_map(|one| first_piece(&one.path)).filter(|_| sets(&candidates).is_empty())
        {
            return Err(FindError::Pieces { first });
        }
        if candidates.is_empty() && !bundles.is_empty() {
            return match <[PathBuf; 1]>::try_from(bundles) {
                Ok([bundle]) => Ok(NamedPath::Bundle(bundle)),
                Err(several) => {
                    let names = several.iter().map(|path| name_of(path)).collect();
                    Err(FindError::Several { folder: path.to_owned(), names })
                }
            };
        }
        return Ok(NamedPath::Parts { folder: path.to_owned(), wanted: None, candidates });
    }
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    match read_header(path).map_err(io)? {
        Err(HeaderError::NotAPart) => match first_piece(path) {
            Some(first) => Err(FindError::Pieces { first }),
            None => Ok(NamedPath::Bundle(path.to_owned())),
        },
        Ok(header) if is_followed_by_part(path, &header) => Err(FindError::Concatenated { path: path.to_owned() }),
        Err(source @ HeaderError::Format { .. }) => Err(FindError::Header { path: path.to_owned(), source }),
        header => {
            let wanted = header.as_ref().ok().map(|header| header.set.clone());
            let (mut candidates, _) = scan(folder)?;
            if candidates.iter().all(|one| one.path.file_name() != path.file_name()) {
                candidates.push(Candidate { path: path.to_owned(), size: metadata.len(), header });
            }
            Ok(NamedPath::Parts { folder: folder.to_owned(), wanted, candidates })
        }
    }
}

/// Returns the first piece if this file is one of several that `split` or 7-Zip made from a bundle.
fn first_piece(path: &Path) -> Option<PathBuf> {
    ArchiveFormat::of_name(Path::new(path.file_stem()?)).ok()?;
    let pairs = [["000", "001"], ["001", "002"], ["00", "01"], ["01", "02"], ["aa", "ab"], ["partaa", "partab"]];
    let pairs = pairs.map(|pair| pair.map(|end| path.with_extension(end)));
    let is_piece = |piece: &PathBuf| matches!(read_header(piece), Ok(Err(HeaderError::NotAPart)));
    let is_numbered = |[first, _]: &[PathBuf; 2]| first.as_os_str().len() == path.as_os_str().len();
    pairs.into_iter().filter(is_numbered).find(|pair| pair.iter().all(is_piece)).map(|[first, _]| first)
}

fn is_followed_by_part(path: &Path, header: &PartHeader) -> bool {
    let mut magic = [0; MAGIC.len()];
    disk::open(path).and_then(|file| file.read_exact_at(&mut magic, header.file_size())).is_ok() && magic == MAGIC
}

fn name_of(path: &Path) -> String {
    path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default()
}

/// Returns all parts in a directory, whatever their names, and the files with bundle names. Does not recurse, and opens only regular files.
fn scan(folder: &Path) -> Result<(Vec<Candidate>, Vec<PathBuf>), FindError> {
    let io = |path: &Path| {
        let path = path.to_owned();
        move |source| FindError::Io { path, source }
    };
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder).map_err(io(folder))? {
        paths.push(entry.map_err(io(folder))?.path());
        if paths.len() > MAX_ENTRIES {
            return Err(FindError::TooMany { folder: folder.to_owned() });
        }
    }
    paths.sort();
    let (mut candidates, mut bundles) = (Vec::new(), Vec::new());
    for path in paths {
        // Skip unreadable files: they may be unrelated.
        let Ok(metadata) = fs::metadata(&path) else { continue };
        if !metadata.is_file() {
            continue;
        }
        match read_header(&path).unwrap_or(Err(HeaderError::Damaged)) {
            Err(HeaderError::NotAPart) if ArchiveFormat::of_name(&path).is_ok() => bundles.push(path),
            Err(_) if !looks_like_a_part(&path) => {}
            header => candidates.push(Candidate { path, size: metadata.len(), header }),
        }
    }
    Ok((candidates, bundles))
}

/// `site.tar.gz.003`: a bundle's name and three digits.
fn looks_like_a_part(path: &Path) -> bool {
    let numbered =
        path.extension().is_some_and(|end| end.len() == 3 && end.as_encoded_bytes().iter().all(u8::is_ascii_digit));
    numbered && path.file_stem().is_some_and(|stem| ArchiveFormat::of_name(Path::new(stem)).is_ok())
}

/// Reads and checks the header of a file.
pub fn read_header(path: &Path) -> io::Result<Result<PartHeader, HeaderError>> {
    let mut start = Vec::with_capacity(cut::LENGTH);
    disk::open(path)?.take(cut::LENGTH as u64).read_to_end(&mut start)?;
    Ok(PartHeader::parse(&start))
}
