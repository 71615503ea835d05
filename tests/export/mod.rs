//! Downloads, and `kk artifact export`, `verify` and `inspect`, with a file server and a real registry on loopback.

mod applications;
mod arm64;
mod bad_days;
mod carried;
mod convert;
mod delta;
mod fetch;
mod fileserver;
mod find_images;
mod foresight;
mod images;
mod in_place;
mod lock;
mod look;
mod no_cache;
mod pins;
mod presets;
mod programs;
mod sbom;
mod signatures;
mod this_machine;
mod world;
