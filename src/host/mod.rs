//! One host, over SSH or a local shell: its connection, its facts, and the primitives that steps are made of.

pub mod facts;
mod frame;
pub mod here;
pub(crate) mod idle;
pub mod lease;
pub(crate) mod local;
pub(crate) mod machine;
pub mod part;
mod quote;
pub mod relay;
pub mod shown;
pub mod ssh;
pub(crate) mod step;
mod stream;

pub use facts::{Clearing, Facts};
pub use machine::{Machine, MachineError, PROXIES, PortStream, Script, ScriptOutput};
pub use part::Part;
pub use quote::{
    QuotedWord, haproxy_escaped, haproxy_word, is_simple, printable, quote, quote_all, string_literal, unit_escaped,
    unit_word, yaml_scalar,
};
pub use step::{Step, Watch};
pub use stream::Shared;
