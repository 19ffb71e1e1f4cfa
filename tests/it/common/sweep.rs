//! Runs long generated sweeps in rotating samples, and in parallel.

use std::sync::atomic::{AtomicUsize, Ordering};

use fastrand::Rng;

use super::recorded::all_cases;

/// The cases of a sweep that this run covers.
#[derive(Clone, Copy)]
pub struct Sample {
    parts: usize,
    seed: usize,
}

impl Sample {
    /// One in `parts` cases if `CPCAP_ALL_CASES` is set and `CPCAP_SWEEP_SEED` is a number, as in
    /// `.ci/run exhaustive`. Otherwise, every case.
    pub fn one_in(parts: usize) -> Self {
        match std::env::var("CPCAP_SWEEP_SEED") {
            Ok(seed) if all_cases() && !["", "all"].contains(&seed.as_str()) => {
                println!("running 1 in {parts} cases: CPCAP_ALL_CASES=1 CPCAP_SWEEP_SEED={seed}");
                let seed = seed.parse().expect("CPCAP_SWEEP_SEED must be a number or `all`");
                Self { parts, seed }
            }
            _ => Self { parts: 1, seed: 0 },
        }
    }

    /// Whether the case with this index runs.
    pub fn contains(self, index: usize) -> bool {
        // Generators cycle through kinds of cases, so a fixed stride could select only one kind.
        let offset = Rng::with_seed((index / self.parts) as u64).usize(..self.parts);
        (index + offset) % self.parts == self.seed % self.parts
    }

    /// The cases that run, in their original order.
    pub fn select<T>(self, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        let numbered = cases.into_iter().enumerate();
        numbered.filter(|(index, _)| self.contains(*index)).map(|(_, case)| case).collect()
    }
}

/// Checks the cases on several threads.
pub fn check_in_parallel<T: Sync>(cases: &[T], check: impl Fn(&T) + Sync) {
    let next = AtomicUsize::new(0);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while let Some(case) = cases.get(next.fetch_add(1, Ordering::Relaxed)) {
                    check(case);
                }
            });
        }
    });
}

#[test]
fn consecutive_seeds_cover_each_case_once() {
    for parts in [1, 2, 7, 20] {
        let mut covered = Vec::new();
        for seed in 45..45 + parts {
            let cases = Sample { parts, seed }.select(0..101);
            assert!(cases.len().abs_diff(101 / parts) <= 1, "{cases:?}");
            covered.extend(cases);
        }
        covered.sort_unstable();
        assert_eq!(covered, Vec::from_iter(0..101));
    }
}

#[test]
fn a_sample_has_every_kind_of_case() {
    let cases = Sample { parts: 6, seed: 0 }.select((0..6).cycle().take(600));
    assert!((0..6).all(|kind| cases.contains(&kind)), "{cases:?}");
}
