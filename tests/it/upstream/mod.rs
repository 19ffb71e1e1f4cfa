//! Compares cpcap with the output of `tools/record`: that in `testdata/conformance/releases`, or
//! the directory that `CPCAP_UPSTREAM` names.

mod facts;
mod requests;

use std::path::PathBuf;

use crate::common::root;

fn fresh_recording() -> Option<PathBuf> {
    std::env::var_os("CPCAP_UPSTREAM").map(PathBuf::from)
}

/// One directory per release.
fn recordings() -> Vec<PathBuf> {
    if let Some(directory) = fresh_recording() {
        return vec![directory];
    }
    let entries = std::fs::read_dir(root().join("testdata/conformance/releases")).unwrap();
    entries.map(|entry| entry.unwrap().path()).collect()
}

fn assert_none(differences: &[String]) {
    assert!(
        differences.is_empty(),
        "{}\n{} differences",
        differences.join("\n"),
        differences.len()
    );
}
