//! The limits for the reports in `testdata/cases/rendered/check/helm-fleet.md`, whose transcript test needs Helm.

use super::fixture;
use crate::common::root;

/// Returns the arguments and the output of each check.
fn reports() -> Vec<(String, String)> {
    let transcript = fixture("helm-fleet.md");
    let checks = transcript.split("\n$ cpcap check").skip(1);
    checks
        .map(|text| {
            let (arguments, rest) = text.split_once('\n').unwrap();
            let output = rest.split("\n$ ").next().unwrap();
            (arguments.to_owned(), output.to_owned())
        })
        .collect()
}

#[test]
fn reports_are_short_and_their_locations_are_files() {
    let reports = reports();
    assert!(reports.len() >= 15);
    for (_, report) in reports.iter().filter(|(arguments, _)| !arguments.contains("--format")) {
        let limit = if report.starts_with('✗') { 60 } else { 30 };
        assert!(report.lines().count() <= limit, "{report}");
        assert!(!report.contains("#CloudProfile/"), "{report}");
    }
}

#[test]
fn the_readme_shows_the_routine_release_in_25_lines() {
    let reports = reports();
    let (_, release) =
        reports.iter().find(|(arguments, _)| arguments == " --now 2027-01-11").unwrap();
    assert!(release.lines().count() <= 25, "{release}");
    let readme = std::fs::read_to_string(root().join("README.md")).unwrap();
    assert!(readme.contains(release), "README.md should show:\n{release}");
}
