//! A whole bundle, in each spelling.

use super::memory;

pub fn run(bytes: &[u8]) {
    memory::read(bytes);
}
