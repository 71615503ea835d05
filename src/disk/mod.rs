//! Files on the machine where `kk` runs. Others may write to the directory that they are in (`/tmp`, a USB stick, a share): what
//! somebody else put in the place of a file is never written to, and a FIFO never makes `kk` wait.
//!
//! Every file that `kk` writes on this machine is opened here; `tests/docs/writers.rs` fails where a source does it elsewhere:
//!
//! - A new file is created exclusively, its mode set whatever the umask is.
//! - What an earlier run left is continued or replaced only where it can be nobody else's trap; see [`RefusedLeftover`].
//! - A small file that the user names is read within the limit of its kind; see [`DocumentKind`].

mod certificate;
mod create;
mod document;
mod folder;
mod leftover;
mod output;
mod read;
mod text;

pub use create::{FileAccess, clear, create, create_new, replace, replace_synced, resume, settle_umask, sync};
pub use document::DocumentKind;
pub use folder::{make_folders, may_run_programs, own_folder};
pub use leftover::open_own;
pub use output::{OutputFile, find_output};
pub use read::{exposed_secrets, open, read, read_secret, read_text, read_whole};
pub use text::decode;

/// The running binary, even if its file has been replaced (proc(5)).
pub const OWN_BINARY: &str = "/proc/self/exe";
