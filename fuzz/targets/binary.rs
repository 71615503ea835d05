//! A file of a bundle or an image: a Go binary, a Java archive, or a tar archive of them.

use kk::sbom::{layer, stack};

pub fn run(bytes: &[u8]) {
    let scan = layer::scan_file(bytes);
    for package in stack([(String::new(), &scan)].into_iter()).packages {
        assert!(!package.name.is_empty() && !package.name.chars().any(char::is_control));
    }
}
