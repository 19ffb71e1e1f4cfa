//! Loads recorded Gardener responses (`testdata/conformance/README.md`) and the public manifests
//! that some refer to. `CPCAP_CONFORMANCE` overrides the directory.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::PathBuf;
use std::sync::LazyLock;

use ruzstd::decoding::StreamingDecoder;
use serde_json::Value;

/// The recordings directory. It must exist, or an area would pass without running any cases.
pub fn directory() -> PathBuf {
    let directory = std::env::var_os("CPCAP_CONFORMANCE")
        .map_or_else(|| super::root().join("testdata/conformance"), PathBuf::from);
    assert!(
        directory.is_dir(),
        "there is no directory {}",
        directory.display()
    );
    directory
}

/// Whether `CPCAP_CONFORMANCE` overrides the checked-in recordings.
pub fn are_elsewhere() -> bool {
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
    let path = directory().join(format!("{name}.jsonl"));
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
    assert!(
        !texts.is_empty(),
        "there is no {name}.jsonl in {}",
        directory().display()
    );
    let mut cases = Vec::new();
    for (file, text) in &texts {
        for (line, number) in text.lines().zip(1..) {
            cases.push(case(line).unwrap_or_else(|why| panic!("{file}:{number}: {why}")));
        }
    }
    cases
}

/// Parses one line of a recording.
pub fn case(line: &str) -> Result<Value, String> {
    let case: Value = serde_json::from_str(line).map_err(|error| {
        let why = error.to_string();
        let what = why.split(" at line ").next().unwrap_or_default();
        format!("column {}: {what}", error.column())
    })?;
    let area = case["area"].as_str().unwrap_or_default();
    let needed = REQUIRED.get(area).into_iter().flatten();
    for alternatives in REQUIRED["every area"].iter().chain(needed) {
        let lacking = |keys: &Vec<String>| keys.iter().find_map(|key| missing(&case, key));
        let lacks: Vec<Option<String>> = alternatives.iter().map(lacking).collect();
        if let Some(Some(key)) = lacks.last()
            && lacks.iter().all(Option::is_some)
        {
            return Err(format!("{}: {key} is missing", case["id"]));
        }
    }
    Ok(case)
}

/// The shortest prefix of `path` that the case lacks, such as `expect.create` for
/// `expect.create.errors`.
fn missing(case: &Value, path: &str) -> Option<String> {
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

/// Alternative sets of required keys.
type Required = Vec<Vec<String>>;

/// The required keys of each area, parsed from the table in the README.
static REQUIRED: LazyLock<BTreeMap<String, Vec<Required>>> = LazyLock::new(|| {
    let page = super::root().join("testdata/conformance/README.md");
    let page = std::fs::read_to_string(page).unwrap();
    let quoted = |text: &str| -> Vec<String> {
        text.split('`')
            .skip(1)
            .step_by(2)
            .map(str::to_owned)
            .collect()
    };
    let mut required: BTreeMap<String, Vec<Required>> = BTreeMap::new();
    for row in page.lines().filter(|line| line.starts_with("| ")) {
        let cells: Vec<&str> = row.split(" | ").collect();
        let [areas, keys, ..] = cells[..] else {
            continue;
        };
        let keys: Vec<Required> = keys
            .split(';')
            .map(|keys| keys.split(" or ").map(quoted).collect())
            .collect();
        let mut areas = quoted(areas);
        if row.starts_with("| every area |") {
            areas.push("every area".to_owned());
        }
        for area in areas {
            required.insert(area, keys.clone());
        }
    }
    required
});

/// Every case of a recording, or every eighth in a debug build.
pub fn part(name: &str) -> Vec<Value> {
    cases(name).into_iter().step_by(step(8)).collect()
}

/// Whether to run all cases. Debug builds run a sample unless `CPCAP_ALL_CASES` is set.
pub fn all_cases() -> bool {
    !cfg!(debug_assertions) || std::env::var_os("CPCAP_ALL_CASES").is_some()
}

/// The sampling interval: 1 when all cases run, otherwise `slow_build_factor`.
pub fn step(slow_build_factor: usize) -> usize {
    if all_cases() { 1 } else { slow_build_factor }
}

/// The directory of third-party manifests named by `CPCAP_REAL`, for tests that can use more input.
pub fn real_files() -> Option<PathBuf> {
    let directory = PathBuf::from(std::env::var_os("CPCAP_REAL")?);
    assert!(
        directory.is_dir(),
        "CPCAP_REAL: {} is not a directory",
        directory.display()
    );
    Some(directory)
}

/// Like [`real_files`], for ignored tests that have no other input. `.ci/run` recognises these
/// tests by `public_files` in their name.
pub fn required_real_files() -> PathBuf {
    real_files().expect("set CPCAP_REAL to a directory of public manifests")
}
