//! Keys that move or are renamed within a Helm values file.

use super::{commit, fixture};
use crate::common::Dir;

const OTHER_VALUES: &str = "a: 1\nb: 2\nc: 3\n";

fn check_values(values: &str) -> String {
    let labels = "  labels: {team: {{ .Values.team | default \"none\" }} }\nspec:";
    let dir = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: live, sources: [{helm: {chart: chart}}]}]\n"),
        ("chart/Chart.yaml", "apiVersion: v2\nname: chart\nversion: 0.1.0\n"),
        ("chart/templates/profile.yaml", &fixture("profile.yaml").replacen("spec:", labels, 1)),
        ("chart/values.yaml", &format!("team: shop\n{OTHER_VALUES}")),
    ]);
    commit(&dir);
    dir.write("chart/values.yaml", values);
    let path = std::env::var("PATH").unwrap();
    let ran = dir.run_with(&["check", "--base", "main", "--expand"], "", &[("PATH", &path)]);
    ran.stdout + &ran.stderr
}

#[test]
#[ignore = "requires helm"]
fn a_key_that_moves_down_is_not_removed() {
    let report = check_values(&format!("{OTHER_VALUES}team: bank\n"));
    assert!(report.starts_with('✓') && report.contains("shop → bank"), "{report}");
}

#[test]
#[ignore = "requires helm"]
fn a_misspelled_key_is_unused_although_the_object_changes() {
    let report = check_values(&format!("taem: bank\n{OTHER_VALUES}"));
    assert!(
        report.contains("the new key in line 1 of chart/values.yaml (`taem`) changes no"),
        "{report}"
    );
    assert!(
        report.starts_with("✗ Failed: the change adds an error to chart/values.yaml")
            && report.contains("shop → none"),
        "{report}"
    );
}
