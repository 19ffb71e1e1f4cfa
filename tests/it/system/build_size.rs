//! Keeps the generic code that dominates the build from growing unnoticed.

use std::process::Command;

/// A function that is compiled once for each type, how many types may have it, and what to use instead.
const BUDGETS: [(&str, usize, &str); 3] = [
    (
        "insert_recursing",
        290,
        "use a hash map, `group_by_key` or a B-tree type that exists already",
    ),
    ("driftsort_main", 165, "use `StableSort`, and do not collect into a new B-tree type"),
    ("spawn_unchecked", 30, "use `base::threads`"),
];

#[test]
#[ignore = "requires nm"]
fn generic_instances_stay_within_their_budget() {
    let output = Command::new("nm").arg(env!("CARGO_BIN_EXE_cpcap")).output().unwrap();
    let symbols = String::from_utf8(output.stdout).unwrap();
    assert!(symbols.contains("lint_object"), "the binary has no symbols");
    for (function, budget, advice) in BUDGETS {
        let is_instance = |line: &&str| line.contains(function) && !line.contains("closure");
        let count = symbols.lines().filter(is_instance).count();
        assert!(count <= budget, "`{function}` is compiled {count} times, not {budget}; {advice}");
    }
}
