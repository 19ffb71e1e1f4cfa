//! The binary; everything is in the library.

use std::process::ExitCode;

// musl's own allocator is slow; see docs/development/decisions.md.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    cpcap::cli::main()
}
