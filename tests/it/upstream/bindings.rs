//! Compares `cpcap check` with Gardener's responses to edits of bindings, and to moves between them.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{assert_none, items, read_cases, run_for_release, text};
use crate::common::Dir;

#[test]
fn binding_responses_agree() {
    let mut differences = Vec::new();
    let mut rejected = 0;
    let cases = read_cases("bindings");
    // `check` needs a profile, and the edit of a binding has none.
    let profile = cases.iter().find_map(|case| case["input"]["stored"][0].as_str()).unwrap();
    for case in &cases {
        let input = &case["input"];
        let mut stored = vec![profile];
        stored.extend(items(&input["stored"]).skip(1).filter_map(Value::as_str));
        let write = |name: &str| [&stored[..], &[text(input, name)]].concat().join("---\n");
        let dir = Dir::with(&[("old.yaml", &write("old")), ("new.yaml", &write("object"))]);
        let report = run_for_release(&dir, &["lint", "new.yaml", "--old=old.yaml"], case);
        let errors: Vec<_> =
            items(&report["findings"]).filter(|finding| finding["severity"] == "error").collect();
        let typed = errors.iter().copied().filter(|error| error["type"].is_string());
        let is_rejected = case["expect"]["stage"].is_string();
        let found = identify(typed);
        let expected = identify(items(&case["expect"]["errors"]));
        // `shoot/other-provider-type` marks the binding's name, and claims no field error.
        let agrees = found == expected || found.is_empty() && case["id"] == "move-other-provider";
        if errors.is_empty() == is_rejected || !agrees {
            differences
                .push(format!("{}: expected {}, found {errors:?}", case["id"], case["expect"]));
        }
        let check = dir.run(&["check", "--rendered", "old.yaml", "new.yaml"]).stdout;
        if check.starts_with('✗') != is_rejected {
            differences.push(format!("{}: expected {}, found {check}", case["id"], case["expect"]));
        }
        rejected += usize::from(is_rejected);
    }
    assert_none(&differences);
    assert!(rejected > 10 && cases.len() - rejected > 5, "{rejected} of {}", cases.len());
}

fn identify<'v>(errors: impl Iterator<Item = &'v Value>) -> BTreeSet<(&'v str, &'v str)> {
    errors.map(|error| (text(error, "type"), text(error, "field"))).collect()
}
