//! Checks up front that there is enough memory for the input.
//!
//! Rust aborts when an allocation fails. Reserving an estimate first turns the common cases into an
//! ordinary error.

use std::fmt;

/// Bytes of memory per byte of input for parsing and linting.
pub const LINT_FACTOR: u64 = 8;
/// The same for commands that also index the references of every Shoot.
pub const INDEX_FACTOR: u64 = 12;
/// The same for commands that keep a result for every object.
pub const REPORT_FACTOR: u64 = 32;
/// The same for what is kept of an export.
pub const EXPORT_FACTOR: u64 = 4;
/// Smaller estimates are not checked.
const MIN_CHECKED: u64 = 32 << 20;

/// The estimated memory for the input is not available.
#[derive(Debug)]
pub struct InsufficientMemory {
    input_size: u64,
    required: u64,
}

impl fmt::Display for InsufficientMemory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "not enough memory: {} MiB of input requires about {} MiB; pass fewer manifests or \
             raise the memory limit",
            self.input_size >> 20,
            self.required >> 20
        )
    }
}

impl std::error::Error for InsufficientMemory {}

/// Checks that `factor` bytes can be allocated for each byte of input.
pub fn ensure_available(input_size: u64, factor: u64) -> Result<(), InsufficientMemory> {
    let required = input_size.saturating_mul(factor);
    let mut probe: Vec<u8> = Vec::new();
    let available = required <= MIN_CHECKED
        || usize::try_from(required).is_ok_and(|bytes| probe.try_reserve_exact(bytes).is_ok());
    // Keeps the optimiser from removing the unused allocation.
    std::hint::black_box(&probe);
    available.then_some(()).ok_or(InsufficientMemory { input_size, required })
}
