//! Checks that the bundled `kk` can start inside the air gap: on hosts of its architecture, and in an otherwise empty image.

use std::io::{Read, Seek};

use elf::endian::AnyEndian;
use elf::{ElfStream, abi};

use super::own_program::NAME;
use super::wanted::WantedComponent;
use crate::disk;

/// Why a file would not start there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Misfit {
    /// The file is for another architecture or system, or is not an executable.
    Foreign,
    /// The file needs a dynamic linker, like builds for Cargo's default target.
    Dynamic,
}

/// Returns a warning for each local file that is packed as `kk` and would not start. This is not an error, because many clusters never run
/// it.
pub(super) fn warnings(components: &[WantedComponent]) -> impl Iterator<Item = String> {
    components.iter().filter(|component| component.name == NAME).filter_map(|component| {
        let (path, arch) = (component.local.as_ref()?, &component.arch);
        let misfit = misfit(disk::open(path).ok()?, arch)?;
        let path = path.display();
        Some(match misfit {
            Misfit::Foreign => format!(
                "{path} is packed as kk for {arch}, but is not a Linux binary for {arch}. Alerts to chat groups \
                 and nodes with Docker will not work. Specify the right file with --kk {arch}=PATH."
            ),
            Misfit::Dynamic => format!(
                "{path} is packed as kk for {arch}, but is not a static binary. Alerts to chat groups will not \
                 work, and hosts may lack its libraries. Specify a release binary with --kk {arch}=PATH, or \
                 build kk for a musl target."
            ),
        })
    })
}

fn misfit(program: impl Read + Seek, arch: &str) -> Option<Misfit> {
    let Ok(program) = ElfStream::<AnyEndian, _>::open_stream(program) else { return Some(Misfit::Foreign) };
    if matches!((arch, program.ehdr.e_machine), ("amd64", abi::EM_X86_64) | ("arm64", abi::EM_AARCH64)) {
        program.segments().iter().any(|segment| segment.p_type == abi::PT_INTERP).then_some(Misfit::Dynamic)
    } else {
        Some(Misfit::Foreign)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;
    use crate::host::local::own_arch;

    /// Builds the header of a 64-bit executable with one segment (System V ABI, "ELF Header").
    fn program(machine: u16, segment: u32) -> Cursor<Vec<u8>> {
        let mut bytes = vec![0; 64 + 56];
        bytes[..7].copy_from_slice(b"\x7fELF\x02\x01\x01");
        bytes[18..20].copy_from_slice(&machine.to_le_bytes());
        (bytes[32], bytes[54], bytes[56]) = (64, 56, 1);
        bytes[64..68].copy_from_slice(&segment.to_le_bytes());
        Cursor::new(bytes)
    }

    #[test]
    fn only_a_static_program_of_the_architecture_fits() {
        assert_eq!(misfit(program(abi::EM_X86_64, abi::PT_LOAD), "amd64"), None);
        // A static position-independent executable has this segment too.
        assert_eq!(misfit(program(abi::EM_AARCH64, abi::PT_DYNAMIC), "arm64"), None);
        assert_eq!(misfit(program(abi::EM_X86_64, abi::PT_LOAD), "arm64"), Some(Misfit::Foreign));
        assert_eq!(misfit(Cursor::new(b"#!/bin/sh\n"), "amd64"), Some(Misfit::Foreign));
        assert_eq!(misfit(disk::open("/bin/sh".as_ref()).unwrap(), own_arch()), Some(Misfit::Dynamic));
    }
}
