//! Compares the node plan of `cpcap diff` with the edits that change Gardener's pool hash.

use serde_json::{Value, json};

use super::{assert_none, items, read_cases, run_for_release, sampling_step, text};
use crate::common::Dir;

#[test]
fn node_plans_agree() {
    let mut differences = Vec::new();
    let mut total = 0;
    for case in read_cases("hashes") {
        let id = text(&case, "id");
        let (hashed, others): (Vec<_>, Vec<_>) =
            items(&case["edits"]).partition(|edit| edit["changesHash"] == true);
        assert!(!hashed.is_empty(), "no edit of {id} changes the hash");
        for edit in hashed.into_iter().chain(others).step_by(sampling_step()) {
            if edit["changesHash"] != drains_nodes(&case, edit) {
                differences.push(format!("{id}: the node plan contradicts {edit}"));
            }
            total += 1;
        }
    }
    println!("hashes: {}/{total}", total - differences.len());
    assert_none(&differences);
}

fn drains_nodes(case: &Value, edit: &Value) -> bool {
    let mut edited = case["old"].clone();
    *text(edit, "path").split('.').fold(&mut edited, get_or_insert) = edit["value"].clone();
    let with_profile = |shoot: &Value| format!("---\n{}\n---\n{shoot}", case["profile"]);
    let dir = Dir::with(&[
        ("old.yaml", &with_profile(&case["old"])),
        ("new.yaml", &with_profile(&edited)),
    ]);
    let report =
        run_for_release(&dir, &["diff", "old.yaml", "new.yaml", "--apply-mode=replace"], case);
    // A renamed pool is deleted and created anew.
    items(&report["nodes"])
        .any(|pool| matches!(text(pool, "action"), "roll" | "inPlace" | "delete"))
}

/// Follows a step of the recorder's paths, in which `0` is the first item of a list.
fn get_or_insert<'a>(parent: &'a mut Value, step: &str) -> &'a mut Value {
    if step != "0" {
        return &mut parent[step];
    }
    if parent.is_null() {
        *parent = json!([null]);
    }
    &mut parent[0]
}
