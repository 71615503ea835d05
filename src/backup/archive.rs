//! The backup file: a tar archive, encrypted with age. Stock `age` and `tar` can read it.
//!
//! Its entries are `backup.json`, then `data/PART/CHUNK` for each part in order, then `sizes.json`. The size of a dump is not known
//! in advance, so it is stored in chunks. age authenticates every byte and the end of the file.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};

use age::pq::{Identity, Recipient};
use age::stream::{StreamReader, StreamWriter};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};

use super::Upload;
use crate::digest::{Digest, Hasher};
use crate::ledger::{Backup, BundleId};

const CHUNK: usize = 1 << 20;
const HEADER: &str = "backup.json";
const SIZES: &str = "sizes.json";
/// Secrets and settings together are far smaller: each Kubernetes object is limited to 1 MiB.
const LARGEST_JSON: u64 = 32 << 20;
const FORMAT: u32 = 1;

/// What a backup contains, and what a new cluster needs besides the bundle.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Header {
    pub format: u32,
    /// The application's name at the site. `product` is the vendor's name for it.
    pub name: String,
    pub product: String,
    pub bundle: Option<BundleId>,
    pub backup: Backup,
    pub answers: BTreeMap<String, String>,
    pub secrets: BTreeMap<String, ExposedSecret>,
    /// The Secrets of its charts, as JSON.
    pub chart_secrets: Vec<ExposedSecret>,
    pub left_out: Vec<String>,
}

impl Header {
    pub const FORMAT: u32 = FORMAT;
}

/// A secret that is serialized in plain text, because the output is encrypted afterwards.
#[derive(Clone, Debug, Deserialize)]
pub struct ExposedSecret(pub SecretString);

impl Serialize for ExposedSecret {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.0.expose_secret())
    }
}

#[derive(Debug, thiserror::Error)]
pub enum ArchiveError {
    #[error("it is encrypted with another key")]
    OtherKey,
    #[error("it is not a backup of kk")]
    NotABackup,
    #[error("it has format {0}, which needs a newer kk")]
    Format(u32),
    #[error("it is truncated or altered")]
    Damaged,
    #[error(transparent)]
    Io(io::Error),
}

impl From<io::Error> for ArchiveError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => Self::Damaged,
            _ => Self::Io(error),
        }
    }
}

struct Measuring(Box<dyn Upload>, Hasher);

impl Write for Measuring {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.1.update(bytes);
        self.0.write_all(bytes).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Writes a backup. Written data goes to the current part. All methods block.
pub struct Writer {
    output: Option<StreamWriter<Measuring>>,
    chunk: Vec<u8>,
    chunks: u64,
    size: u64,
    sizes: Vec<u64>,
}

impl Writer {
    pub fn new(upload: Box<dyn Upload>, recipient: &Recipient, header: &Header) -> io::Result<Self> {
        let encryptor = age::Encryptor::with_recipients([recipient as &dyn age::Recipient].into_iter());
        let output = Some(encryptor.map_err(io::Error::other)?.wrap_output(Measuring(upload, Hasher::new()))?);
        let mut writer = Self { output, chunk: serde_json::to_vec(header)?, chunks: 0, size: 0, sizes: Vec::new() };
        writer.entry(HEADER)?;
        Ok(writer)
    }

    /// Ends the current part, and returns its size.
    pub fn end_part(&mut self) -> io::Result<u64> {
        self.data_entry()?;
        let size = std::mem::take(&mut self.size);
        self.sizes.push(size);
        self.chunks = 0;
        Ok(size)
    }

    /// Commits the file, and returns its size and checksum.
    pub fn finish(&mut self) -> io::Result<(u64, Digest)> {
        self.chunk = serde_json::to_vec(&self.sizes)?;
        self.entry(SIZES)?;
        let mut output = self.output.take().ok_or(io::ErrorKind::BrokenPipe)?;
        output.write_all(&[0; 1024])?;
        let Measuring(mut upload, hasher) = output.finish()?;
        upload.commit()?;
        let measured = hasher.finish();
        Ok((measured.size, measured.sha256))
    }

    fn data_entry(&mut self) -> io::Result<()> {
        self.chunks += 1;
        self.entry(&format!("data/{}/{:08}", self.sizes.len(), self.chunks))
    }

    fn entry(&mut self, name: &str) -> io::Result<()> {
        let output = self.output.as_mut().ok_or(io::ErrorKind::BrokenPipe)?;
        let mut header = tar::Header::new_ustar();
        header.set_path(name)?;
        header.set_size(self.chunk.len() as u64);
        header.set_mode(0o600);
        header.set_cksum();
        output.write_all(header.as_bytes())?;
        self.chunk.resize(self.chunk.len().next_multiple_of(512), 0);
        output.write_all(&self.chunk)?;
        self.chunk.clear();
        Ok(())
    }
}

impl Write for Writer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.chunk.extend_from_slice(bytes);
        self.size += bytes.len() as u64;
        if self.chunk.len() >= CHUNK {
            self.data_entry()?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Reads a backup. Reads return the current part and reach EOF at its end. All methods block.
pub struct Reader {
    input: StreamReader<Box<dyn Read + Send>>,
    /// The name of the current entry, its size, and how much of it is unread.
    name: String,
    size: u64,
    left: u64,
    /// The name prefix of the current part's entries.
    prefix: String,
}

impl Reader {
    pub fn open(source: Box<dyn Read + Send>, keys: &[Identity]) -> Result<(Header, Self), ArchiveError> {
        let invalid = |error: age::DecryptError| match error {
            age::DecryptError::NoMatchingKeys => ArchiveError::OtherKey,
            age::DecryptError::InvalidHeader | age::DecryptError::UnknownFormat => ArchiveError::NotABackup,
            age::DecryptError::Io(error) => error.into(),
            _ => ArchiveError::Damaged,
        };
        let keys = keys.iter().map(|key| key as &dyn age::Identity);
        let input = age::Decryptor::new(source).and_then(|decryptor| decryptor.decrypt(keys)).map_err(invalid)?;
        let mut reader = Self { input, name: String::new(), size: 0, left: 0, prefix: "data/0/".into() };
        reader.next_entry()?;
        let header: serde_json::Value = reader.json(HEADER)?.ok_or(ArchiveError::NotABackup)?;
        match header["format"].as_u64().and_then(|format| u32::try_from(format).ok()) {
            Some(FORMAT) => {}
            other => return Err(other.map_or(ArchiveError::NotABackup, ArchiveError::Format)),
        }
        // The error would quote values, and these include secrets.
        let header = serde_json::from_value(header).map_err(|_| ArchiveError::NotABackup)?;
        reader.next_entry()?;
        Ok((header, reader))
    }

    /// Selects the part with this index. The previous part must have been read to its end.
    pub fn select(&mut self, part: usize) {
        self.prefix = format!("data/{part}/");
    }

    /// Reads the rest of the file, and returns the sizes of its parts.
    pub fn verify(mut self, parts: usize) -> Result<Vec<u64>, ArchiveError> {
        let (mut sizes, mut buffer) = (Vec::new(), vec![0; 64 << 10]);
        for part in 0..parts {
            self.select(part);
            let mut size = 0;
            while let read @ 1.. = self.read(&mut buffer)? {
                size += read as u64;
            }
            sizes.push(size);
        }
        if self.json::<Vec<u64>>(SIZES)?.as_ref() != Some(&sizes) {
            return Err(ArchiveError::Damaged);
        }
        match io::copy(&mut self.input.take(4096), &mut io::sink())? {
            ..4096 => Ok(sizes),
            _ => Err(ArchiveError::Damaged),
        }
    }

    fn json<T: serde::de::DeserializeOwned>(&mut self, name: &str) -> io::Result<Option<T>> {
        if self.name != name || self.left > LARGEST_JSON {
            return Ok(None);
        }
        let mut text = Vec::new();
        self.input.by_ref().take(std::mem::take(&mut self.left)).read_to_end(&mut text)?;
        Ok(serde_json::from_slice(&text).ok())
    }

    fn next_entry(&mut self) -> io::Result<()> {
        let mut block = [0; 512];
        self.input.read_exact(&mut block[..(512 - self.size % 512) as usize % 512])?;
        self.input.read_exact(&mut block)?;
        let header = tar::Header::from_byte_slice(&block);
        self.name = String::from_utf8_lossy(&header.path_bytes()).into_owned();
        self.size = header.entry_size().map_err(|_| io::ErrorKind::InvalidData)?;
        self.left = self.size;
        Ok(())
    }
}

impl Read for Reader {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        while self.left == 0 && self.name.starts_with(&self.prefix) {
            self.next_entry()?;
        }
        if !self.name.starts_with(&self.prefix) || bytes.is_empty() {
            return Ok(0);
        }
        match self.input.by_ref().take(self.left).read(bytes)? {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            read => {
                self.left -= read as u64;
                Ok(read)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::Shared;
    use crate::ledger::Purpose;

    impl Upload for Shared<Vec<u8>> {
        fn commit(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    fn written(key: &Identity, format: u32, parts: &[&[u8]]) -> Vec<u8> {
        let backup = Backup {
            id: "id".into(),
            purpose: Purpose::Archive,
            taken: 0,
            complete: true,
            version: None,
            data: Default::default(),
            files: Vec::new(),
        };
        let header = Header {
            format,
            name: "shop".into(),
            product: "shop".into(),
            bundle: None,
            backup,
            answers: BTreeMap::new(),
            secrets: [("password".to_owned(), ExposedSecret("hunter2-hunter2".into()))].into(),
            chart_secrets: Vec::new(),
            left_out: Vec::new(),
        };
        let file = Shared::new(Vec::new());
        let mut writer = Writer::new(Box::new(file.clone()), &key.to_public(), &header).unwrap();
        for part in parts {
            part.chunks(70_001).for_each(|chunk| writer.write_all(chunk).unwrap());
            assert_eq!(writer.end_part().unwrap(), part.len() as u64);
        }
        let (size, digest) = writer.finish().unwrap();
        let bytes = file.lock().clone();
        assert_eq!((size, digest), (bytes.len() as u64, Digest::of(&bytes)));
        bytes
    }

    fn open(bytes: &[u8], key: &Identity) -> Result<(Header, Reader), ArchiveError> {
        Reader::open(Box::new(io::Cursor::new(bytes.to_vec())), std::slice::from_ref(key))
    }

    #[test]
    fn parts_and_secrets_come_back_and_no_secret_is_readable_in_the_file() {
        let (key, large) = (Identity::generate(), b"0123456".repeat(400_000));
        let parts: [&[u8]; 3] = [&large, b"", &[7; 512]];
        let bytes = written(&key, FORMAT, &parts);
        assert!(!bytes.windows(7).any(|window| window == b"hunter2"));
        let (header, mut reader) = open(&bytes, &key).unwrap();
        assert_eq!(header.secrets["password"].0.expose_secret(), "hunter2-hunter2");
        for (index, part) in parts.iter().enumerate() {
            let mut read = Vec::new();
            reader.select(index);
            reader.read_to_end(&mut read).unwrap();
            assert!(read == *part, "part {index}");
        }
        assert_eq!(open(&bytes, &key).unwrap().1.verify(3).unwrap(), [2_800_000, 0, 512]);
    }

    #[test]
    fn a_truncated_or_altered_file_is_refused() {
        let key = Identity::generate();
        let bytes = written(&key, FORMAT, &[&[1; 200_000]]);
        let verified = |bytes: &[u8]| open(bytes, &key).and_then(|(_, reader)| reader.verify(1));
        assert!(verified(&bytes).is_ok());
        for at in (0..bytes.len()).step_by(9973).chain([bytes.len() - 1]) {
            let mut altered = bytes.clone();
            altered[at] ^= 1;
            assert!(verified(&altered).is_err() && verified(&bytes[..at]).is_err(), "at {at}");
        }
        assert!(verified(&[bytes.as_slice(), b"x"].concat()).is_err());
        assert!(matches!(open(&bytes, &Identity::generate()), Err(ArchiveError::OtherKey)));
        assert!(matches!(open(&written(&key, 2, &[]), &key), Err(ArchiveError::Format(2))));
    }
}
