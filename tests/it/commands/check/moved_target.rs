//! Newer commits of the target branch are a gap only if both branches change a Gardener object.

use super::{assert_report, commit, fixture, git, plain_repository, replace_in};
use crate::common::Dir;

const GAP: &str = "? Passed, but the target branch has newer changes";

/// Commits a file to `main`, and switches to a branch that lacks this commit.
fn advance_target(dir: &Dir, file: &str, text: &str) {
    git(dir, &["branch", "topic"]);
    dir.write(file, text);
    commit(dir);
    git(dir, &["switch", "-q", "topic"]);
}

fn remove_unused_version(dir: &Dir) {
    replace_in(dir, "profile.yaml", "    - {version: 1.31.7}\n", "");
}

#[test]
fn only_a_changed_object_is_a_gap() {
    let shoot = fixture("shoot.yaml");
    let other = shoot.replace("name: web", "name: api");
    for settings in ["{}", "landscapes: [{name: live, sources: [path: .]}]"] {
        for (file, text, start, part) in [
            ("api.yaml", other.as_str(), GAP, "changes Shoot api"),
            ("shoot.yaml", "", GAP, "changes Shoot web"),
            ("api.jsonnet", &other, GAP, "may change a Gardener object"),
            ("shoot.yaml", &format!("# A comment.\n{shoot}"), "✓", "main has moved:"),
            ("README.md", &other, "✓", "main has moved:"),
            (
                "app.yaml",
                "{apiVersion: v1, kind: Pod, metadata: {name: a}}",
                "✓",
                "main has moved:",
            ),
        ] {
            let dir = plain_repository(&[(".cpcap.yaml", settings)]);
            advance_target(&dir, file, text);
            dir.write("NOTES.md", "Unrelated.");
            assert_report(&dir, &[], "✓", "main has moved:");
            remove_unused_version(&dir);
            assert_report(&dir, &[], start, part);
        }
    }
}

#[test]
#[ignore = "requires helm"]
fn the_target_is_rendered() {
    let template = fixture("shoot.yaml").replace("maximum: 2", "maximum: {{ .Values.maximum }}");
    let settings = "landscapes: [{name: a, sources: [path: profile.yaml, helm: {chart: app}]}]";
    for (values, start, part) in [
        ("maximum: 3", GAP, "changes Shoot web"),
        ("maximum: [", GAP, "may change a Gardener object"),
        ("{maximum: 2, unused: 1}", "✓", "main has moved:"),
    ] {
        let dir = Dir::with(&[
            (".cpcap.yaml", settings),
            ("profile.yaml", &fixture("profile.yaml")),
            ("app/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}"),
            ("app/values.yaml", "maximum: 2"),
            ("app/templates/shoot.yaml", &template),
        ]);
        commit(&dir);
        advance_target(&dir, "app/values.yaml", values);
        remove_unused_version(&dir);
        assert_report(&dir, &[], start, part);
        // The change may begin to read a value that has no effect on the target.
        replace_in(&dir, "app/templates/shoot.yaml", "minimum: 1", "minimum: 2");
        assert_report(&dir, &[], GAP, "");
        // That holds even if neither edit has an effect on its own.
        git(&dir, &["checkout", "-q", "."]);
        replace_in(&dir, "app/templates/shoot.yaml", ".maximum", ".unused | default 2");
        assert_report(&dir, &[], "?", "may change a Gardener object");
    }
}

#[test]
fn a_config_map_counts_if_a_shoot_refers_to_it() {
    let policy = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: audit, namespace: garden-shop}\n\
                  data:\n  policy: |\n    apiVersion: audit.k8s.io/v1\n    kind: Policy\n    rules: [level: None]\n";
    let dir = plain_repository(&[("audit.yaml", policy)]);
    advance_target(&dir, "audit.yaml", &policy.replace("None", "Everything"));
    remove_unused_version(&dir);
    assert_report(&dir, &[], "✓", "main has moved:");
    let settings =
        "1.32.9, kubeAPIServer: {auditConfig: {auditPolicy: {configMapRef: {name: audit}}}}";
    replace_in(&dir, "shoot.yaml", "1.32.9", settings);
    assert_report(&dir, &[], GAP, "changes ConfigMap audit");
}

#[test]
fn a_dropped_exclusion_is_a_gap() {
    for (settings, start) in [("{}", GAP), ("exclude: [old, older]", "✓")] {
        let dir = plain_repository(&[(".cpcap.yaml", "exclude: [old]"), ("old/shoot.yaml", "")]);
        advance_target(&dir, ".cpcap.yaml", settings);
        remove_unused_version(&dir);
        assert_report(&dir, &[], start, "main has moved");
    }
}

fn label_shoot(dir: &Dir) {
    replace_in(dir, "shoot.yaml", "name: web", "name: web\n  labels: {team: shop}");
}

#[test]
fn a_selected_landscape_depends_on_its_context_but_not_on_other_landscapes() {
    let settings = "with: [profile.yaml]\nlandscapes:\n\
                    - {name: a, sources: [path: shoot.yaml]}\n\
                    - {name: b, sources: [path: api.yaml]}\n";
    let profile = fixture("profile.yaml");
    let other = fixture("shoot.yaml").replace("name: web", "name: api");
    for (file, text, start, part) in [
        ("profile.yaml", profile.replace("1.31.7", "1.31.8"), GAP, "changes CloudProfile"),
        ("profile.yaml", format!("# A comment.\n{profile}"), "✓", "main has moved:"),
        ("api.yaml", other.replace("maximum: 2", "maximum: 3"), "✓", "main has moved:"),
        (".cpcap.yaml", settings.replace("with: [", "with: [api.yaml, "), GAP, "may change"),
    ] {
        let dir = plain_repository(&[(".cpcap.yaml", settings), ("api.yaml", &other)]);
        advance_target(&dir, file, &text);
        label_shoot(&dir);
        assert_report(&dir, &["--landscape", "a"], start, part);
    }
}

#[test]
fn a_possible_input_of_an_unread_template_is_a_gap() {
    let template =
        fixture("shoot.yaml").replace("name: web", "name: api").replace("1.32.9", "{{ version }}");
    for (file, text, start) in [
        ("vars.yaml", "version: 1.31.7\n", GAP),
        ("vars.yaml", "# A comment.\nversion: 1.32.9\n", "✓"),
        ("app.yaml", "{apiVersion: v1, kind: Pod, metadata: {name: a}}", "✓"),
    ] {
        let dir =
            plain_repository(&[("api.yaml.j2", &template), ("vars.yaml", "version: 1.32.9\n")]);
        advance_target(&dir, file, text);
        label_shoot(&dir);
        assert_report(&dir, &[], start, "main has moved");
    }
}

#[test]
fn a_target_that_was_not_fetched_is_a_gap_if_an_object_changes() {
    let dir = plain_repository(&[]);
    let assert_check = |branch, merged_target, start: &str, is_noted| {
        let env = [
            ("CI_MERGE_REQUEST_DIFF_BASE_SHA", "HEAD"),
            ("CI_MERGE_REQUEST_TARGET_BRANCH_NAME", branch),
            ("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", merged_target),
        ];
        let report = dir.run_with(&["check"], "", &env).stdout;
        assert!(report.starts_with(start), "{report}");
        assert_eq!(report.contains("lacks the target branch"), is_noted, "{report}");
    };
    assert_check("live", "", "✓", true);
    remove_unused_version(&dir);
    assert_check("live", "", "? Passed, but the target branch was not fetched", true);
    assert_check("live", "HEAD", "✓", false);
    assert_check("main", "", "✓", false);
}
