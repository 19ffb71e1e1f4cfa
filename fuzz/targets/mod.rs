//! Fuzz targets, one per component. They are shared by `fuzz/coverage` (coverage-guided),
//! `fuzz/main.rs` (random mutation) and `tests/it/properties/corpus.rs` (replay of `fuzz/corpus`).
//!
//! An input that starts with byte 1 is a tape of choices for the object generator. Any other input
//! is text, with `=====` lines separating multiple files.

macro_rules! ensure {
    ($holds:expr, $($why:tt)+) => {
        if !$holds {
            return Err(format!($($why)+));
        }
    };
}

pub mod files;
pub mod generated;
pub mod objects;
pub mod reading;
pub mod selection;
pub mod tape;
pub mod trees;
pub mod values;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{Gates, Settings};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml;
use serde_json::Value;
use tape::Tape;

/// The first byte of a tape.
pub const TAPE: u8 = 1;

/// A fuzz target, which checks the invariants of one component.
#[derive(Clone, Copy, Debug)]
pub struct Target {
    pub name: &'static str,
    /// Returns the violated invariant as an error.
    pub check: fn(&[u8]) -> Result<(), String>,
    /// The number of random inputs that `.ci/run` tests.
    pub count: u64,
}

const fn target(name: &'static str, count: u64, check: fn(&[u8]) -> Result<(), String>) -> Target {
    Target { name, check, count }
}

pub const TARGETS: &[Target] = &[
    target("readers", 30_000, reading::readers),
    target("decoding", 5_000, reading::decoding),
    target("versions", 100_000, values::versions),
    target("quantities", 100_000, values::quantities),
    target("selection", 10_000, selection::selection),
    target("merging", 3_000, objects::merging),
    target("maintenance", 3_000, objects::maintenance),
    target("diff", 1_000, files::diff),
    target("judging", 1_000, files::linting),
    target("fixes", 1_000, files::fixes),
    target("baselines", 1_000, files::baselines),
    target("configuration", 20_000, files::configuration),
    target("editor", 500, files::editor),
];

/// The target of that name.
pub fn named(name: &str) -> Option<&'static Target> {
    TARGETS.iter().find(|target| target.name == name)
}

/// Splits an input into `N` files, or generates them if it is a tape.
fn texts<const N: usize>(
    bytes: &[u8],
    make: impl FnOnce(&mut Tape<'_>) -> [String; N],
) -> [String; N] {
    if let Some((&TAPE, rest)) = bytes.split_first() {
        return make(&mut Tape::new(rest));
    }
    let text = yaml::decode_text(bytes.to_vec()).unwrap_or_else(|(_, text)| text);
    let mut parts = text.split("=====\n").map(str::to_owned);
    std::array::from_fn(|_| parts.next().unwrap_or_default())
}

/// Like [`texts`], for one file.
fn text(bytes: &[u8], make: impl FnOnce(&mut Tape<'_>) -> String) -> String {
    if let Some((&TAPE, rest)) = bytes.split_first() {
        return make(&mut Tape::new(rest));
    }
    yaml::decode_text(bytes.to_vec()).unwrap_or_else(|(_, text)| text)
}

/// Generates objects that reference each other and may contain errors.
fn objects(tape: &mut Tape<'_>) -> Vec<Value> {
    let mut objects = Vec::new();
    let which = tape.below(6);
    if which != 4 {
        objects.push(generated::profile(tape));
    }
    if [1, 3, 4].contains(&which) {
        objects.push(generated::child(tape));
    }
    if [2, 3, 5].contains(&which) {
        objects.push(generated::shoot(tape));
    }
    for object in &mut objects {
        generated::change(object, tape);
    }
    objects
}

/// Serializes the result of [`objects()`].
fn landscape(tape: &mut Tape<'_>) -> String {
    let objects = objects(tape);
    generated::text(&objects, tape)
}

fn input(sources: &mut Sources, name: &str, text: &str) -> InputFile {
    InputFile { file: sources.add(Source::new(name, text)), fault: None }
}

fn settings() -> Settings {
    let mut gates = Gates::default();
    gates.set("VersionClassificationLifecycle", true);
    Settings { gates, silences: true, ..Settings::at(Time::from_unix(1_795_000_000)) }
}
