//! Runs `fuzz/targets` on randomly mutated inputs. It needs only stable Rust, and the seed and
//! count make a run reproducible.
//!
//! `cargo run --locked --release --example fuzz -- SEED COUNT TARGET` runs one target. `… -- SEED`
//! runs every target with the counts that `.ci/run` uses. `… -- SEED COUNT trees` compares the two
//! YAML parsers on generated edge cases.
//!
//! A target stops at the first input that violates an invariant, panics or is too slow. That input
//! is saved in `target/fuzz`, and the exit code is 1.
#![allow(unreachable_pub, reason = "a binary exports nothing")]
#![allow(
    clippy::print_stdout,
    clippy::print_stderr,
    clippy::unwrap_used,
    clippy::disallowed_methods
)]

mod engine;
#[allow(dead_code)]
mod targets;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use fastrand::Rng;
use targets::{TARGETS, Target, trees};

/// The time limit for one input, in an optimised build.
const LONG: Duration = Duration::from_secs(1);

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let number = |at: usize| {
        words.get(at).map(|word| {
            word.parse::<u64>().unwrap_or_else(|_| {
                panic!("{word} is no number; usage: fuzz [SEED [COUNT TARGET]]")
            })
        })
    };
    let seed = number(0).unwrap_or(1);
    let count = number(1);
    let holds = match words.get(2).map(String::as_str) {
        Some("trees") => compare(seed, count.unwrap_or(10_000)),
        Some(name) => {
            let target =
                targets::named(name).unwrap_or_else(|| panic!("there is no target {name}"));
            run(target, seed, count.unwrap_or(target.count))
        }
        None => {
            // Run targets in parallel, one per thread.
            let next = AtomicUsize::new(0);
            let failed = AtomicBool::new(false);
            let threads = std::thread::available_parallelism().map_or(1, usize::from);
            std::thread::scope(|scope| {
                for _ in 0..threads {
                    scope.spawn(|| {
                        while let Some(target) = TARGETS.get(next.fetch_add(1, Ordering::Relaxed)) {
                            if !run(target, seed, count.unwrap_or(target.count)) {
                                failed.store(true, Ordering::Relaxed);
                            }
                        }
                    });
                }
            });
            !failed.into_inner()
        }
    };
    ExitCode::from(u8::from(!holds))
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns whether all inputs satisfy the target's invariants.
fn run(target: &Target, seed: u64, count: u64) -> bool {
    let corpus: Vec<Vec<u8>> =
        engine::corpus(root(), target.name).into_iter().map(|(_, bytes)| bytes).collect();
    let mut rng = Rng::with_seed(seed);
    let mut worst = Duration::ZERO;
    let mut bytes = 0;
    let begin = Instant::now();
    for n in 0..count {
        let input = engine::input(&corpus, &mut rng);
        bytes += input.len();
        let start = Instant::now();
        let failure = engine::failure(target, &input);
        let took = start.elapsed();
        worst = worst.max(took);
        // Measure again in CPU time, in case the machine was busy.
        let is_slow = failure.is_none() && took > LONG && {
            let before = cpu_time(begin);
            let _ = engine::failure(target, &input);
            cpu_time(begin).saturating_sub(before) > LONG
        };
        let failure = failure.or_else(|| is_slow.then(|| format!("{took:?}")));
        if let Some(failure) = failure {
            let place = save_input(&format!("{}-{seed}-{n}", target.name), &input);
            eprintln!("FAILED {}, {}: {failure}", target.name, place.display());
            return false;
        }
    }
    println!(
        "{}, seed {seed}: {count} inputs, {bytes} bytes in {:.1} s, slowest {worst:?}",
        target.name,
        begin.elapsed().as_secs_f64()
    );
    true
}

/// This thread's CPU time, or wall-clock time if that is unavailable.
fn cpu_time(begin: Instant) -> Duration {
    std::fs::read_to_string("/proc/thread-self/schedstat")
        .ok()
        .and_then(|stat| stat.split(' ').next()?.parse().ok())
        .map_or_else(|| begin.elapsed(), Duration::from_nanos)
}

/// Saves a failing input in `target/fuzz`.
fn save_input(name: &str, input: &[u8]) -> PathBuf {
    let dir = root().join("target/fuzz");
    std::fs::create_dir_all(&dir).unwrap();
    let place = dir.join(name);
    std::fs::write(&place, input).unwrap();
    place
}

/// Returns whether both YAML parsers agree on many short inputs.
fn compare(seed: u64, count: u64) -> bool {
    let corpus = files();
    let mut rng = Rng::with_seed(seed);
    let mut bytes = 0;
    let mut documents = 0;
    let mut quick = 0;
    let mut differences = 0;
    for n in 0..count {
        let input = trees::input(&corpus, &mut rng);
        bytes += input.len();
        match trees::compare(&input) {
            Ok(found) => (documents, quick) = (documents + found.0, quick + found.1),
            Err(difference) => {
                let place = save_input(&format!("trees-{seed}-{n}"), input.as_bytes());
                eprintln!("FAILED trees, {}: {difference}", place.display());
                differences += 1;
                if differences == 20 {
                    break;
                }
            }
        }
    }
    println!(
        "seed {seed}: {count} inputs, {bytes} bytes, {documents} documents, {quick} of them in one \
         pass, {differences} differences"
    );
    differences == 0
}

/// The repository's YAML files and the examples from the rule pages.
fn files() -> Vec<String> {
    let mut files = Vec::new();
    let mut open = vec![root().join("testdata"), root().join("docs/rules")];
    while let Some(dir) = open.pop() {
        let mut entries: Vec<_> =
            std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path()).collect();
        entries.sort();
        for path in entries {
            if path.is_dir() {
                open.push(path);
            } else if path.extension().is_some_and(|extension| extension == "md") {
                // These examples cover every construct that a rule checks.
                let page = std::fs::read_to_string(path).unwrap();
                let blocks =
                    page.split("```yaml").skip(1).filter_map(|block| block.split("```").next());
                files.extend(blocks.map(str::to_owned));
            } else if std::fs::metadata(&path).unwrap().len() < 20_000
                && let Ok(text) = std::fs::read_to_string(path)
            {
                files.push(text);
            }
        }
    }
    files
}
