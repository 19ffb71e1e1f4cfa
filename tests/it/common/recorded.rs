//! Loads recorded Gardener responses (`testdata/conformance/README.md`) and the public manifests
//! that some refer to. `CPCAP_CONFORMANCE` overrides the directory.

use std::collections::BTreeSet;
use std::io::Read;
use std::path::{Path, PathBuf};

use cpcap_base::config::release::GardenerRelease;
use ruzstd::decoding::StreamingDecoder;
use serde_json::Value;

/// The release of the recordings outside `releases`. The default release accepts more.
pub const RELEASE: GardenerRelease = GardenerRelease::new(150, 0);

/// The recordings directory. It must exist, or an area would pass without running any cases.
pub fn directory() -> PathBuf {
    let directory = std::env::var_os("CPCAP_CONFORMANCE")
        .map_or_else(|| super::root().join("testdata/conformance"), PathBuf::from);
    assert!(directory.is_dir(), "there is no directory {}", directory.display());
    directory
}

/// Whether `CPCAP_CONFORMANCE` overrides the checked-in recordings.
pub fn is_overridden() -> bool {
    std::env::var_os("CPCAP_CONFORMANCE").is_some()
}

/// The recording names without extensions, such as `shoot`. Excludes `mutated/`.
pub fn names() -> BTreeSet<String> {
    names_in("")
}

/// The names of recordings with randomly mutated inputs, such as `mutated/shoot`.
pub fn mutated_names() -> BTreeSet<String> {
    names_in("mutated/")
}

fn names_in(folder: &str) -> BTreeSet<String> {
    std::fs::read_dir(directory().join(folder))
        .into_iter()
        .flatten()
        .filter_map(|entry| {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let name = name.strip_suffix(".zst").unwrap_or(&name);
            Some(format!("{folder}{}", name.strip_suffix(".jsonl")?))
        })
        .collect()
}

/// The names and contents of a recording's compressed and uncompressed files.
fn texts(name: &str) -> Vec<(String, String)> {
    texts_in(&directory(), name)
}

fn texts_in(directory: &Path, name: &str) -> Vec<(String, String)> {
    let path = directory.join(format!("{name}.jsonl"));
    let mut found = Vec::new();
    if let Ok(compressed) = std::fs::read(path.with_extension("jsonl.zst")) {
        let mut text = String::new();
        StreamingDecoder::new(&compressed[..])
            .unwrap_or_else(|error| panic!("{name}.jsonl.zst: {error}"))
            .read_to_string(&mut text)
            .unwrap_or_else(|error| panic!("{name}.jsonl.zst: {error}"));
        found.push((format!("{name}.jsonl.zst"), text));
    }
    if let Ok(text) = std::fs::read_to_string(path) {
        found.push((format!("{name}.jsonl"), text));
    }
    found
}

/// Whether a recording with this name exists.
pub fn exists(name: &str) -> bool {
    !texts(name).is_empty()
}

/// The cases of a recording. Panics with the location of any malformed or incomplete line.
pub fn cases(name: &str) -> Vec<Value> {
    let texts = texts(name);
    assert!(!texts.is_empty(), "there is no {name}.jsonl in {}", directory().display());
    let mut cases = Vec::new();
    for (file, text) in &texts {
        for (line, number) in text.lines().zip(1..) {
            cases.push(parse_case(line).unwrap_or_else(|error| panic!("{file}:{number}: {error}")));
        }
    }
    cases
}

/// The cases of a checked-in recording of changes to repositories, such as `deployers/flux`.
pub fn repository_cases(name: &str) -> Vec<Value> {
    read_lines(&super::root().join("testdata/conformance"), name)
}

/// The JSON lines of a recording in any directory.
pub fn read_lines(directory: &Path, name: &str) -> Vec<Value> {
    let texts = texts_in(directory, name);
    let lines = texts.iter().flat_map(|(_, text)| text.lines());
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Parses one line of a recording.
pub fn parse_case(line: &str) -> Result<Value, String> {
    let case: Value = serde_json::from_str(line).map_err(|error| {
        let message = error.to_string();
        let reason = message.split(" at line ").next().unwrap_or_default();
        format!("column {}: {reason}", error.column())
    })?;
    // Cases from a running API server use the default feature gates.
    let gates = case["input"].get("mode").is_none().then_some("gates");
    let missing_key = ["id", "area", "now", "input", "expect"]
        .into_iter()
        .chain(gates)
        .chain(required_keys(&case).iter().copied())
        .find_map(|key| find_missing_prefix(&case, key));
    match missing_key {
        Some(key) => Err(format!("{}: {key} is missing", case["id"])),
        None => Ok(case),
    }
}

/// The shortest prefix of `path` that the case lacks, such as `expect.create` for
/// `expect.create.errors`.
fn find_missing_prefix(case: &Value, path: &str) -> Option<String> {
    let mut at = case;
    for (end, _) in path.match_indices('.').chain([(path.len(), "")]) {
        let key = path[..end].rsplit('.').next()?;
        match at.get(key) {
            Some(value) => at = value,
            None => return Some(path[..end].to_owned()),
        }
    }
    None
}

/// The keys that a case needs in addition to the common ones. A rejected input has fewer results.
#[allow(clippy::match_same_arms, reason = "one arm per area")]
fn required_keys(case: &Value) -> &'static [&'static str] {
    let has = |path: &str| find_missing_prefix(case, path).is_none();
    match case["area"].as_str().unwrap_or_default() {
        "apply" => &[
            "input.mode",
            "input.earlier",
            "input.old",
            "input.new",
            "input.maintenanceAfter",
            "expect.outcome",
            "expect.firstPass",
            "expect.refused",
            "expect.before",
            "expect.after",
        ],
        "apply-webhooks" => {
            &["input.mode", "input.old", "input.new", "input.export", "expect.outcome"]
        }
        "cloudprofile" if has("expect.decode") => &["input.object"],
        "cloudprofile" => {
            &["input.object", "expect.errors", "expect.create.errors", "expect.create.dropped"]
        }
        "cloudprofile-update" if has("expect.decode") => &["input.old", "input.object"],
        "cloudprofile-update" => &["input.old", "input.object", "expect.errors"],
        "namespaced" => &[
            "input.parent",
            "input.object",
            "expect.static",
            "expect.admission",
            "expect.parentErrors",
        ],
        "shoot" => &["input.profile", "input.object", "expect.mutation"],
        "shoot-whole" | "shoot-whole-update" => {
            &["input.profile", "input.object", "expect.errors", "expect.warnings"]
        }
        "provider-shoot" if has("expect.errors") => &["input.profile", "input.object"],
        "provider-shoot" => &["input.profile", "input.object", "expect.refused"],
        "maintenance" => &[
            "input.profile",
            "input.object",
            "expect.images",
            "expect.kubernetes",
            "expect.workersKubernetes",
        ],
        "nodes" => {
            &["input.profile", "input.old", "input.object", "expect.pools", "kubeletRestart"]
        }
        "references" => {
            &["input.old", "input.object", "input.namespaced", "input.shoots", "expect.refusals"]
        }
        "bastion" if has("expect.error") => &["input.object"],
        "bastion" => &[
            "input.object",
            "expect.machineType",
            "expect.architecture",
            "expect.image",
            "expect.version",
        ],
        "selection" => &[
            "input.machineCapabilities",
            "input.machineType",
            "input.capabilityFlavors",
            "expect.defaulted",
            "expect.machineTypeDefaulted",
            "expect.compatible",
            "expect.supported",
            "expect.selected",
        ],
        "versions" => &[
            "input.versions",
            "input.constraint",
            "input.constraintVersions",
            "expect.parsed",
            "expect.compare",
            "expect.constraint",
        ],
        "values" => &["input.what", "input.text"],
        "reading" => &["input.text", "expect.documents"],
        "documents" => &["input.file", "expect.documents"],
        "provider-cloudprofile" if has("expect.refused") => &["input.object"],
        "provider-cloudprofile" => &["input.object", "expect.mutated", "expect.errors"],
        "provider-validator" if has("expect.refused") => &["input.object"],
        "provider-validator" => &["input.object", "expect.errors"],
        "provider-namespaced" if has("expect.refused") => &["input.parent", "input.object"],
        "provider-namespaced" => {
            &["input.parent", "input.object", "expect.mutated", "expect.errors"]
        }
        "provider-namespaced-validator" if has("expect.refused") => {
            &["input.parent", "input.object"]
        }
        "provider-namespaced-validator" => &["input.parent", "input.object", "expect.errors"],
        "provider-image" => &["input.object", "input.queries", "expect.answers"],
        _ => &[],
    }
}

/// Every eighth case of a recording, unless all cases run.
pub fn sample_cases(name: &str) -> Vec<Value> {
    cases(name).into_iter().step_by(step(8)).collect()
}

/// About 20 evenly spaced cases, unless all cases run or `CPCAP_CONFORMANCE` names the recordings.
pub fn sample(cases: &[Value]) -> Vec<&Value> {
    let interval = if is_overridden() { 1 } else { step(cases.len().div_ceil(20).max(1)) };
    cases.iter().step_by(interval).collect()
}

/// Whether to run all cases. Tests run a sample unless `CPCAP_ALL_CASES` is set.
pub fn all_cases() -> bool {
    std::env::var_os("CPCAP_ALL_CASES").is_some()
}

/// The number of generated inputs for a slow test: a quarter of `usual`, unless `CPCAP_MORE_CASES`
/// or `CPCAP_ALL_CASES` is set.
pub fn count_seeds(usual: u64, all: u64) -> u64 {
    match std::env::var_os("CPCAP_MORE_CASES") {
        _ if all_cases() => all,
        Some(_) => usual,
        None => usual / 4,
    }
}

/// The sampling interval: 1 when all cases run, otherwise `interval`.
pub fn step(interval: usize) -> usize {
    if all_cases() { 1 } else { interval }
}

/// The directory of third-party manifests named by `CPCAP_REAL`, for tests that can use more input.
pub fn real_files() -> Option<PathBuf> {
    let directory = PathBuf::from(std::env::var_os("CPCAP_REAL")?);
    assert!(directory.is_dir(), "CPCAP_REAL: {} is not a directory", directory.display());
    Some(directory)
}

/// Like [`real_files`], for ignored tests that have no other input. `.ci/run` recognises these
/// tests by `public_files` in their name.
pub fn required_real_files() -> PathBuf {
    real_files().expect("set CPCAP_REAL to a directory of public manifests")
}
