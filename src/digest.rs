//! Content digests, which address everything in a bundle.

use std::fmt;
use std::io::{self, Read};
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A SHA-256 digest, written `sha256:<64 hex digits>` as in the OCI image specification (descriptor.md, "Digests").
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Digest([u8; 32]);

/// A text that is not `sha256:` followed by 64 lower-case hex digits.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("\"{text}\" is not a digest: expected sha256: and 64 lower-case hex digits")]
pub struct DigestError {
    /// The invalid text, truncated for a message.
    pub text: String,
}

impl Digest {
    /// Hashes bytes in memory.
    pub fn of(bytes: &[u8]) -> Self {
        Self(<sha2::Sha256 as sha2::Digest>::digest(bytes).into())
    }

    /// Hashes a stream of any size. Uses *ring*, which unlike sha2 has vector code for CPUs without SHA instructions.
    pub fn of_reader(reader: impl Read) -> io::Result<Self> {
        let mut sha256 = ring::digest::Context::new(&ring::digest::SHA256);
        read_all(reader, |bytes| sha256.update(bytes))?;
        Ok(Self::finished(&sha256.finish()))
    }

    fn finished(digest: &ring::digest::Digest) -> Self {
        let mut sha256 = [0u8; 32];
        sha256.copy_from_slice(digest.as_ref());
        Self(sha256)
    }

    /// Parses 64 bare hex digits, as in checksum files.
    pub fn from_hex(hex: &str) -> Result<Self, DigestError> {
        let refuse = || DigestError { text: hex.chars().take(80).collect() };
        let bytes = hex.as_bytes();
        if bytes.len() != 64 {
            return Err(refuse());
        }
        let mut out = [0u8; 32];
        for (index, pair) in bytes.chunks_exact(2).enumerate() {
            let (Some(high), Some(low)) = (nibble(pair[0]), nibble(pair[1])) else { return Err(refuse()) };
            out[index] = high << 4 | low;
        }
        Ok(Self(out))
    }

    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    pub fn bytes(&self) -> [u8; 32] {
        self.0
    }

    /// The 64 hex digits without the algorithm.
    pub fn hex(&self) -> String {
        to_hex(&self.0)
    }
}

/// Passes everything from `reader` to `take`, in large chunks.
fn read_all(mut reader: impl Read, mut take: impl FnMut(&[u8])) -> io::Result<()> {
    let mut buffer = vec![0; 1 << 20];
    loop {
        match reader.read(&mut buffer) {
            Ok(0) => return Ok(()),
            Ok(count) => take(&buffer[..count]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}

fn nibble(byte: u8) -> Option<u8> {
    match byte {
        b'0'..=b'9' => Some(byte - b'0'),
        b'a'..=b'f' => Some(byte - b'a' + 10),
        _ => None,
    }
}

/// Bytes as lower-case hex digits.
pub fn to_hex(bytes: &[u8]) -> String {
    const DIGITS: [char; 16] = ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'];
    let digit = |half: u8| DIGITS[usize::from(half)];
    bytes.iter().flat_map(|byte| [digit(byte >> 4), digit(byte & 15)]).collect()
}

impl FromStr for Digest {
    type Err = DigestError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.strip_prefix("sha256:") {
            Some(hex) => Self::from_hex(hex),
            None => Err(DigestError { text: text.chars().take(80).collect() }),
        }
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "sha256:{}", self.hex())
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl Serialize for Digest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Digest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

/// A BLAKE3 digest as 64 hex digits. On CPUs without SHA instructions it is several times faster than SHA-256, so verification runs at the
/// speed of the medium.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Blake3(pub String);

/// Both digests and the size of some content, computed in one pass.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Measured {
    pub sha256: Digest,
    pub blake3: Blake3,
    /// Bytes.
    pub size: u64,
}

impl Measured {
    /// Measures bytes in memory.
    pub fn of(bytes: &[u8]) -> Self {
        let mut hasher = Hasher::new();
        hasher.update(bytes);
        hasher.finish()
    }

    /// Measures a stream of any size.
    pub fn of_reader(reader: impl Read) -> io::Result<Self> {
        let mut hasher = Hasher::new();
        read_all(reader, |bytes| hasher.update(bytes))?;
        Ok(hasher.finish())
    }
}

/// Computes both digests and the size in one pass.
pub struct Hasher {
    sha256: ring::digest::Context,
    blake3: blake3::Hasher,
    size: u64,
}

impl Hasher {
    pub fn new() -> Self {
        Self { sha256: ring::digest::Context::new(&ring::digest::SHA256), blake3: blake3::Hasher::new(), size: 0 }
    }

    pub fn update(&mut self, bytes: &[u8]) {
        self.sha256.update(bytes);
        self.blake3.update(bytes);
        self.size += bytes.len() as u64;
    }

    /// Bytes seen so far.
    pub fn size(&self) -> u64 {
        self.size
    }

    pub fn finish(self) -> Measured {
        let sha256 = Digest::finished(&self.sha256.finish());
        let blake3 = Blake3(self.blake3.finalize().to_hex().to_string());
        Measured { sha256, blake3, size: self.size }
    }
}

impl Default for Hasher {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_digest_of_nothing_is_the_published_one() {
        let expected = "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        assert_eq!(Digest::of(b"").to_string(), expected);
        assert_eq!(expected.parse::<Digest>().unwrap(), Digest::of(b""));
    }

    #[test]
    fn a_reader_has_the_digest_of_its_bytes() {
        let bytes = vec![7; (2 << 20) + 3];
        let mut hasher = Hasher::new();
        hasher.update(&bytes);
        let digest = Digest::of_reader(bytes.as_slice()).unwrap();
        assert_eq!((digest, digest), (Digest::of(&bytes), hasher.finish().sha256));
        assert!(Digest::of_reader(std::fs::File::open("/").unwrap()).is_err(), "a directory has no bytes");
    }

    #[test]
    fn what_is_not_a_digest_is_refused() {
        let upper = format!("sha256:{}", "A".repeat(64));
        for text in ["", "sha256:", "sha512:00", "sha256:zz", &upper, &"a".repeat(64)] {
            assert!(text.parse::<Digest>().is_err(), "{text}");
        }
    }
}
