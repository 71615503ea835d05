//! Parses, dispatches, exits; nothing else.

/// musl's allocator makes SSH uploads about twice as dear in CPU time.
#[cfg(all(target_env = "musl", feature = "jemalloc"))]
mod allocator {
    use std::alloc::System;

    use tikv_jemallocator::Jemalloc;

    /// jemalloc does not start where memory pages are larger than it was built for. Their size differs among kernels of arm64, and
    /// bundles carry this program to other hosts. `.cargo/config.toml` names the largest, but `cargo install --git` does not read it.
    const JEMALLOC_RUNS_EVERYWHERE: bool =
        !cfg!(target_arch = "aarch64") || option_env!("AARCH64_UNKNOWN_LINUX_MUSL_JEMALLOC_SYS_WITH_LG_PAGE").is_some();

    /// `cfg` cannot ask for a variable of the build, so a type makes the choice.
    trait Choice<const JEMALLOC: bool> {
        type Allocator;
    }
    impl Choice<true> for () {
        type Allocator = Jemalloc;
    }
    impl Choice<false> for () {
        type Allocator = System;
    }
    type Allocator = <() as Choice<JEMALLOC_RUNS_EVERYWHERE>>::Allocator;

    #[global_allocator]
    static ALLOCATOR: Allocator = Allocator {};
}

fn main() -> std::process::ExitCode {
    kk::cli::main()
}
