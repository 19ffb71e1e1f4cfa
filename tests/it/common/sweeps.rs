//! Samples the slowest loops, so that `cargo test` stays quick. `.ci/run extended` runs them whole.

use super::recorded::all_cases;

const INTERVAL: usize = 5;

/// Whether sweeps skip cases, so that their totals say nothing.
pub fn is_sampled() -> bool {
    !all_cases() && std::env::var_os("CPCAP_FULL_SWEEPS").is_none()
}

pub fn sample_sweep<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if is_sampled() { INTERVAL } else { 1 })
}
