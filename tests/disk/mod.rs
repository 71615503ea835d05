//! What `kk` writes and reads on the operator's machine, by the program itself: traps that others left in a shared directory, files
//! that are no files, and every umask.

mod planted;
mod readers;
mod umask;
mod world;
