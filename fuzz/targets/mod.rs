//! One target for each parser of data that crosses the air gap. `tests/corpus.rs` replays their inputs without libFuzzer.

mod advisory;
mod binary;
mod body;
mod bundle;
mod image;
mod inventory;
mod layer;
mod memory;
mod packages;
mod parts;
mod signatures;

/// Parses one input, and panics on a bug.
pub type Target = fn(&[u8]);

/// Returns the target whose inputs are in `fuzz/corpus/NAME`.
pub fn by_name(name: &str) -> Option<Target> {
    Some(match name {
        "advisory" => advisory::run,
        "binary" => binary::run,
        "body" => body::run,
        "bundle" => bundle::run,
        "image" => image::run,
        "inventory" => inventory::run,
        "layer" => layer::run,
        "packages" => packages::run,
        "parts" => parts::run,
        "signatures" => signatures::run,
        _ => return None,
    })
}
