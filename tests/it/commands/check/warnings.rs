//! A new warning decides the verdict by what its rule declares, and never by its wording.

use cpcap_base::finding::Severity;
use serde_json::Value;

use super::commit;
use crate::common::Dir;

/// The first manifest on the page of each warning, which is a bad example.
fn list_examples() -> Vec<(&'static str, &'static str)> {
    let warnings = cpcap_linter::rules::all().filter(|rule| rule.severity == Severity::Warning);
    warnings
        .filter_map(|rule| {
            let (_, rest) = rule.docs.split_once("## Bad")?.1.split_once("```yaml\n")?;
            Some((rule.name, rest.split_once("```")?.0))
        })
        .collect()
}

/// Adds a manifest to an empty repository. Returns the status, and whether `rule` warns about it.
fn check_addition(dir: &Dir, rule: &str, manifest: &str) -> (String, bool) {
    dir.write("new.yaml", manifest);
    let ran = dir.run(&["check", "--base", "main", "-f", "json"]);
    let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let findings = report["findings"].as_array().unwrap();
    let warns = findings.iter().any(|finding| finding["rule"] == rule && finding["fails"] == false);
    (report["status"].as_str().unwrap().to_owned(), warns)
}

fn create_repository() -> Dir {
    let dir = Dir::with(&[("README.md", "")]);
    commit(&dir);
    dir
}

#[test]
#[ignore = "slow sweep"]
fn a_warning_has_the_verdict_that_explain_states() {
    let dir = create_repository();
    let mut ruled_out = 0;
    let mut kept = 0;
    for (rule, manifest) in list_examples() {
        let (status, warns) = check_addition(&dir, rule, manifest);
        let page = dir.run(&["explain", rule]).stdout;
        if warns && page.ends_with("gets `!`, not `✓`.\n") {
            assert_ne!(status, "clear", "{rule}");
            ruled_out += 1;
        } else if warns && status == "clear" {
            assert!(page.ends_with("can still get `✓`.\n"), "{rule}");
            kept += 1;
        }
    }
    assert!(ruled_out >= 30 && kept >= 5, "{ruled_out} and {kept}");
}

#[test]
#[ignore = "slow sweep"]
fn longer_names_never_change_a_verdict() {
    let dir = create_repository();
    let mut compared = 0;
    for (rule, manifest) in list_examples() {
        let names = ["gardenlinux", "eu-1", "us-1", "small", "bootMode"];
        let longer = names.into_iter().fold(manifest.to_owned(), |text, name| {
            text.replace(name, &format!("{name}{}", "x".repeat(48)))
        });
        let short = check_addition(&dir, rule, manifest);
        let long = check_addition(&dir, rule, &longer);
        // A few examples are about the spelling of such a name.
        if short.1 && long.1 && longer != manifest {
            assert_eq!(short.0, long.0, "{rule}");
            compared += 1;
        }
    }
    assert!(compared >= 35, "{compared}");
}
