//! Parses, dispatches, exits; nothing else.

/// musl's allocator roughly doubles the CPU time of SSH uploads.
#[cfg(all(target_env = "musl", feature = "jemalloc"))]
mod allocator {
    use std::alloc::System;

    use tikv_jemallocator::Jemalloc;

    /// jemalloc fails to start if memory pages are larger than it was built for. The page size differs among arm64 kernels, and bundles
    /// carry this binary to other hosts. `.cargo/config.toml` sets the largest size, but `cargo install --git` does not read it.
    const JEMALLOC_RUNS_EVERYWHERE: bool =
        !cfg!(target_arch = "aarch64") || option_env!("AARCH64_UNKNOWN_LINUX_MUSL_JEMALLOC_SYS_WITH_LG_PAGE").is_some();

    /// `cfg` cannot test a build-time environment variable, so a type selects the allocator.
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
