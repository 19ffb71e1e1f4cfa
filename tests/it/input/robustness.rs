//! Corrupted files cause neither panics nor hangs. Lints every truncation and single-byte flip of
//! the files in `testdata/fixtures/small`, and runs the other commands on a sample. Pathological inputs are
//! in `tests/it/input/hostile.rs`, and `fuzz/main.rs` generates random ones.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{Gates, Settings};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml;
use cpcap_linter::lint::lint;

use crate::common::sweep::{Sample, check_in_parallel};
use crate::common::{Dir, parse_args, recorded};

const SHOOT: &[u8] = b"kind: Shoot";

/// Flipping these yields a different letter, a different case, a control character or a non-ASCII
/// byte.
const BITS: [u8; 6] = [0x01, 0x02, 0x10, 0x20, 0x40, 0x80];

fn lint_bytes(bytes: &[u8]) {
    let mut sources = Sources::default();
    let input = match yaml::decode_text(bytes.to_vec()) {
        Ok(text) => InputFile { file: sources.add(Source::new("input.yaml", text)), fault: None },
        Err((problem, text)) => {
            InputFile { file: sources.add(Source::new("input.yaml", text)), fault: Some(problem) }
        }
    };
    let mut gates = Gates::default();
    gates.set("VersionClassificationLifecycle", true);
    let settings =
        Settings { gates, silences: true, ..Settings::at(Time::from_unix(1_795_000_000)) };
    let inputs = [input];
    let outcome = lint(&sources, &inputs, &[], &settings);
    let mut findings = outcome.findings;
    // Also validate each Shoot as an update of itself.
    if bytes.windows(SHOOT.len()).any(|window| window == SHOOT) {
        findings.extend(lint(&sources, &inputs, &inputs, &settings).findings);
    }
    for finding in &findings {
        let places =
            std::iter::once(finding.place).chain(finding.related.iter().map(|label| label.place));
        for place in places {
            assert!(
                sources.get(place.file).text().get(place.span.range()).is_some(),
                "{}: {:?}",
                finding.rule,
                place.span
            );
        }
    }
}

/// Lints the inputs in the sample, and only parses the others.
fn parse_and_lint(inputs: &[Vec<u8>], sample: Sample) {
    let numbered = Vec::from_iter(inputs.iter().enumerate());
    check_in_parallel(&numbered, |&(index, bytes)| {
        if sample.contains(index) {
            lint_bytes(bytes);
        } else if let Ok(text) = yaml::decode_text(bytes.clone()) {
            drop(yaml::read(&text));
        }
    });
}

fn small_files() -> Vec<Vec<u8>> {
    let files = crate::common::files_below("testdata/fixtures/small");
    assert!(files.len() >= 5);
    files.iter().map(|path| std::fs::read(path).unwrap()).collect()
}

#[test]
#[ignore = "slow sweep"]
fn every_truncation() {
    let mut inputs = Vec::new();
    for file in small_files() {
        inputs.extend((0..=file.len()).map(|end| file[..end].to_vec()));
    }
    parse_and_lint(&inputs, Sample::one_in(10));
}

#[test]
#[ignore = "slow sweep"]
fn every_single_byte_flip() {
    let mut inputs = Vec::new();
    for file in small_files() {
        for at in 0..file.len() {
            for bit in BITS {
                let mut flipped = file.clone();
                flipped[at] ^= bit;
                inputs.push(flipped);
            }
        }
    }
    parse_and_lint(&inputs, Sample::one_in(20));
}

/// Command lines that exercise the library's entry points on `broken.yaml`.
const QUESTIONS: &[&str] = &[
    "lint --diff broken.yaml --with whole.yaml",
    "lint --old whole.yaml broken.yaml",
    "lint --old broken.yaml whole.yaml",
    "diff whole.yaml broken.yaml",
    "diff broken.yaml whole.yaml",
    "match -m * -p broken.yaml",
    "resolve broken.yaml --with whole.yaml",
    "resolve broken.yaml --with broken.yaml",
    "maintain broken.yaml --with whole.yaml",
    "maintain -p broken.yaml",
    "retire kubernetes 1.30.4 -p broken.yaml",
    "retire image local 1.0.0 -p broken.yaml",
    "uses broken.yaml --with whole.yaml",
    "render broken.yaml --with whole.yaml",
];

/// None of them panics or hangs; a thread that panics fails the test.
#[test]
#[ignore = "slow sweep"]
fn every_command_handles_corrupted_files() {
    let mut files = small_files();
    for name in ["valid", "namespaced"] {
        let path = crate::common::root().join(format!("testdata/examples/{name}.yaml"));
        files.push(std::fs::read(path).unwrap());
    }
    let whole = files.join(&b"\n---\n"[..]);
    let step = if recorded::all_cases() { 11 } else { 97 };
    let positions =
        files.iter().flat_map(|file| (0..file.len()).step_by(step).map(move |at| (&file[..], at)));
    let cases = Sample::one_in(30).select(positions);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let ask = &|from: usize| {
        let dir = Dir::new();
        dir.write("whole.yaml", &whole);
        let questions: Vec<_> =
            QUESTIONS.iter().map(|line| parse_args(&line.split(' ').collect::<Vec<_>>())).collect();
        let mut answered = 0;
        for (file, at) in cases.iter().skip(from).step_by(threads) {
            let mut flipped = file.to_vec();
            flipped[*at] ^= BITS[at % BITS.len()];
            for broken in [&file[..*at], &flipped] {
                dir.write("broken.yaml", broken);
                for question in &questions {
                    let ran = dir.run_parsed(question);
                    assert!(!ran.stderr.contains("Usage"), "{question:?}: {}", ran.stderr);
                    answered += usize::from(!ran.stdout.is_empty());
                }
            }
        }
        answered
    };
    let answered: usize = std::thread::scope(|scope| {
        let all: Vec<_> = (0..threads).map(|from| scope.spawn(move || ask(from))).collect();
        all.into_iter().map(|thread| thread.join().unwrap()).sum()
    });
    println!("{} texts, {answered} answers", cases.len() * 2);
    assert!(answered > cases.len() * 2, "{answered}");
}
