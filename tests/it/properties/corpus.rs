//! Replays `fuzz/corpus` through `fuzz/targets`. The corpus has the inputs with the best coverage
//! and regression cases (see `fuzz/coverage/run`).

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};

#[path = "../../../fuzz/engine.rs"]
pub mod engine;
#[allow(dead_code)]
#[path = "../../../fuzz/targets/mod.rs"]
pub mod targets;

use targets::TARGETS;

use crate::common::{recorded, root};

/// The size limit of the checked-in corpus.
const LARGEST: usize = 2_000_000;

#[test]
fn every_corpus_input_satisfies_the_invariants() {
    let mut cases = Vec::new();
    for target in TARGETS {
        let corpus = engine::corpus(&root(), target.name);
        assert!(corpus.len() >= 5, "{}: {} inputs", target.name, corpus.len());
        cases.extend(corpus.into_iter().map(|(path, bytes)| (target, path, bytes)));
    }
    let size: usize = cases.iter().map(|(_, _, bytes)| bytes.len()).sum();
    assert!(size < LARGEST, "the corpus has {size} bytes");
    // Sample across all inputs so that every target is exercised.
    let step = recorded::step(4);
    let next = AtomicUsize::new(0);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while let Some((target, path, bytes)) =
                    cases.get(next.fetch_add(step, Ordering::Relaxed))
                {
                    let failure = engine::failure(target, bytes);
                    assert_eq!(failure, None, "{}", path.display());
                }
            });
        }
    });
}

/// A fuzzer whose inputs never decode would find nothing.
#[test]
fn mutated_inputs_still_decode_to_objects() {
    let mut rng = fastrand::Rng::with_seed(1);
    let corpus: Vec<Vec<u8>> =
        engine::corpus(&root(), "decoding").into_iter().map(|(_, bytes)| bytes).collect();
    let inputs: Vec<Vec<u8>> = (0..100).map(|_| engine::input(&corpus, &mut rng)).collect();
    let (tapes, texts): (Vec<_>, Vec<_>) =
        inputs.iter().partition(|input| input.first() == Some(&targets::TAPE));
    assert!(tapes.len() > 30 && texts.len() > 20, "{} and {}", tapes.len(), texts.len());
    let objects = |inputs: &[&Vec<u8>]| {
        inputs.iter().filter(|input| targets::reading::has_objects(input)).count()
    };
    assert!(objects(&tapes) > 30, "{} of tapes", objects(&tapes));
    assert!(objects(&texts) > 5, "{} of texts", objects(&texts));
}

/// The coverage-guided fuzzer has a separate lock file that no other check covers.
#[test]
fn the_fuzzer_lock_file_lists_all_cpcap_dependencies() {
    let read = |path: &str| std::fs::read_to_string(root().join(path)).unwrap();
    let workspace = read("Cargo.toml");
    let find_package = |name: &str| {
        let entry = workspace.lines().find(|line| line.starts_with(&format!("{name} = ")));
        let renamed = entry.and_then(|entry| entry.split_once("package = \""));
        renamed.map_or(name, |(_, rest)| rest.split('"').next().unwrap()).to_owned()
    };
    let layers = std::fs::read_dir(root().join("crates")).unwrap();
    let manifests = layers.map(|layer| layer.unwrap().path()).chain([root()]);
    let mut wanted = BTreeSet::new();
    for directory in manifests {
        let manifest = std::fs::read_to_string(directory.join("Cargo.toml")).unwrap();
        // A lock file lists the dependencies of every target.
        for (table, entries) in manifest.split("\n[").filter_map(|table| table.split_once("]\n")) {
            if table == "dependencies" || table.ends_with("'.dependencies") {
                let entries = entries.lines().filter(|line| !line.starts_with('#'));
                let names = entries.filter_map(|line| line.split_once(['.', ' ']));
                wanted.extend(names.map(|(name, _)| find_package(name)));
            }
        }
    }
    assert!(wanted.len() > 20, "{wanted:?}");
    let lock = read("fuzz/coverage/Cargo.lock");
    let is_member = |package: &&str| {
        package.contains("name = \"cpcap") && !package.contains("name = \"cpcap-coverage")
    };
    let members = lock.split("[[package]]").filter(is_member);
    let locked: BTreeSet<String> = members
        .flat_map(str::lines)
        .filter_map(|line| line.trim().strip_prefix('"')?.split(['"', ' ']).next())
        .map(str::to_owned)
        .collect();
    assert_eq!(locked, wanted, "run `cargo update --workspace` in fuzz/coverage");
}
