//! Runs the target that `KK_FUZZ` names under libFuzzer.
#![no_main]

mod targets;

use std::sync::LazyLock;

use libfuzzer_sys::fuzz_target;

static TARGET: LazyLock<targets::Target> = LazyLock::new(|| {
    let name = std::env::var("KK_FUZZ").unwrap_or_default();
    targets::by_name(&name).unwrap_or_else(|| panic!("KK_FUZZ names no target: {name:?}"))
});

fuzz_target!(|bytes: &[u8]| TARGET(bytes));
