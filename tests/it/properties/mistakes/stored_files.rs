//! A baseline, an override or a comment for a file as it is written also covers what it renders.

use fastrand::Rng;

use super::edits::list_mistakes;
use super::layout::{HEADER_LINES, Layout, read_fixture};
use crate::common::Dir;
use crate::common::sweep::check_in_parallel;

/// Lists the rules of the errors that `lint` reports.
fn list_errors(dir: &Dir, arguments: &str) -> Vec<String> {
    let command = format!("lint -f json --now 2027-01-01 {arguments}");
    let report = dir.run(&Vec::from_iter(command.split(' '))).stdout;
    let report: serde_json::Value = serde_json::from_str(&report).unwrap_or_default();
    let findings = report["findings"].as_array().into_iter().flatten();
    let errors = findings.filter(|finding| finding["severity"] == "error");
    errors.map(|finding| finding["rule"].as_str().unwrap().to_owned()).collect()
}

#[test]
#[ignore = "needs kustomize"]
fn a_baseline_of_a_base_covers_its_rendered_objects() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let mut mistakes = list_mistakes(&profile, &mut Rng::with_seed(5));
    mistakes.retain(|mistake| mistake.replaced.start >= HEADER_LINES);
    let mistakes = Vec::from_iter(mistakes.iter().step_by(3));
    assert!(mistakes.len() > 50);
    check_in_parallel(&mistakes, |mistake| {
        let dir = Dir::with(&[
            (".cpcap.yaml", "landscapes:\n- name: live\n  sources: [{kustomize: live}]\n"),
            ("base/kustomization.yaml", "resources: [profile.yaml]\n"),
            ("live/kustomization.yaml", "resources: [../base]\nnamePrefix: live-\n"),
            ("base/profile.yaml", &mistake.apply(&profile)),
        ]);
        let written = list_errors(&dir, "--no-config base/profile.yaml");
        if written.iter().any(|rule| rule.starts_with("yaml/")) {
            return;
        }
        list_errors(
            &dir,
            "--no-config base/profile.yaml --baseline baseline.json --write-baseline",
        );
        let mut shown = list_errors(&dir, "base/profile.yaml --baseline baseline.json");
        shown.retain(|rule| written.contains(rule));
        assert!(shown.is_empty(), "{mistake:?}: {shown:?}");
    });
}

#[test]
#[ignore = "needs helm and kustomize"]
fn an_override_covers_the_findings_that_are_shown_in_its_file() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    for layout in Layout::RENDERED {
        let dir = layout.create();
        dir.write(layout.file(), layout.convert(&profile.replacen("memory: ", "memory: x", 1)));
        let rules = list_errors(&dir, layout.file());
        assert!(!rules.is_empty(), "{layout:?}");
        let settings = std::fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
        for (file, expected) in [(layout.file(), &[][..]), ("chart/values.yaml", &rules)] {
            let entry =
                format!("overrides: [{{paths: [/{file}], ignore: [{}]}}]\n", rules.join(", "));
            dir.write(".cpcap.yaml", format!("{settings}{entry}"));
            assert_eq!(list_errors(&dir, layout.file()), expected, "{layout:?}: {file}");
        }
    }
}
