//! The values of a file that git decrypts stay out of every report.

use super::secrets::MARKER;
use super::unknown_values::{CHART, EXTENSION, assert_no_marker};
use super::{commit, fixture, git, replace_in, report_with};
use crate::common::Dir;

const SECRET_FILE: &str = "live/private.yaml";

/// Commits `files` and a profile. git stores the secret file through `filter`.
fn create_repository(filter: &str, source: &str, files: &[(&str, &str)]) -> Dir {
    let dir = Dir::with(files);
    let settings = format!("landscapes: [{{name: live, sources: [path: profile.yaml, {source}]}}]");
    dir.write(".cpcap.yaml", settings);
    dir.write("profile.yaml", fixture("profile.yaml"));
    dir.write(".gitattributes", format!("{SECRET_FILE} filter={filter}\n"));
    git(&dir, &["init", "-q", "-b", "main"]);
    for direction in ["clean", "smudge"] {
        git(&dir, &["config", &format!("filter.{filter}.{direction}"), "tr 0-9 5-90-4"]);
    }
    commit(&dir);
    dir
}

/// Edits the value, and then breaks its line.
fn assert_edits_are_hidden(dir: &Dir, text: &str) {
    replace_in(dir, SECRET_FILE, &format!("{MARKER}1"), &format!("{MARKER}2"));
    assert_no_marker(dir, text);
    let report = report_with(dir, &["--expand"]);
    assert!(report.contains("(hidden)") || report.contains("not shown"), "{text}\n{report}");
    replace_in(dir, SECRET_FILE, &format!("zq{MARKER}"), &format!("*zq{MARKER}"));
    assert_no_marker(dir, text);
}

/// Returns Shoots that have `value` as a setting, as an invalid value, and as a name.
fn list_shoots(value: &str) -> [String; 4] {
    let shoot = fixture("shoot.yaml");
    [
        format!("{shoot}{EXTENSION}      target: {value}\n"),
        format!("{shoot}  purpose: {value}\n"),
        shoot.replace("m5.large", value),
        shoot.replace("name: main", &format!("name: {value}")),
    ]
}

#[test]
fn a_manifest_is_hidden() {
    for shoot in list_shoots(&format!("zq{MARKER}1")) {
        let dir = create_repository("crypt", "path: live", &[(SECRET_FILE, &shoot)]);
        for args in [&["lint", "--no-config", "."][..], &["lint", "--no-config", SECRET_FILE]] {
            let report = dir.run(args).stdout;
            assert!(!report.contains(MARKER), "{report}");
        }
        assert_edits_are_hidden(&dir, &shoot);
    }
}

#[test]
fn attributes_outside_the_work_tree_count() {
    let [_, shoot, ..] = list_shoots(&format!("zq{MARKER}1"));
    let dir = create_repository("crypt", "path: live", &[(SECRET_FILE, &shoot)]);
    let lint = || dir.run(&["lint", "--no-config", SECRET_FILE]).stdout;
    let elsewhere = dir.path().join(".git/elsewhere");
    std::fs::rename(dir.path().join(".gitattributes"), &elsewhere).unwrap();
    git(&dir, &["rm", "-q", "--cached", ".gitattributes"]);
    assert!(lint().contains(MARKER));
    git(&dir, &["config", "core.attributesFile", elsewhere.to_str().unwrap()]);
    assert!(!lint().contains(MARKER), "{}", lint());
}

#[test]
fn a_file_of_git_lfs_is_no_secret() {
    let [shoot, ..] = list_shoots("first");
    let dir = create_repository("lfs", "path: live", &[(SECRET_FILE, &shoot)]);
    replace_in(&dir, SECRET_FILE, "first", "second");
    assert!(report_with(&dir, &[]).contains("first → second"));
}

#[test]
#[ignore = "requires helm"]
fn values_are_hidden() {
    let value = format!("zq{MARKER}1");
    for template in list_shoots("{{ .Values.seed }}") {
        let files = [
            ("chart/Chart.yaml", CHART),
            ("chart/templates/shoot.yaml", &template),
            (SECRET_FILE, &format!("seed: {value}\n")),
        ];
        let source = format!("helm: {{chart: chart, values: [{SECRET_FILE}]}}");
        assert_edits_are_hidden(&create_repository("crypt", &source, &files), &template);
    }
}

#[test]
#[ignore = "requires kustomize"]
fn patches_and_variables_are_hidden() {
    let value = format!("zq{MARKER}1");
    let [shoot, ..] = list_shoots("${SEED}");
    let patch =
        format!("- op: add\n  path: /spec/extensions/0/providerConfig/target\n  value: {value}\n");
    let kustomization =
        "resources: [shoot.yaml]\npatches: [{path: private.yaml, target: {kind: Shoot}}]";
    let files = [
        ("live/kustomization.yaml", kustomization),
        ("live/shoot.yaml", &shoot),
        (SECRET_FILE, &patch),
    ];
    assert_edits_are_hidden(&create_repository("crypt", "kustomize: live", &files), &patch);

    let variables = format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: site}}\ndata:\n  SEED: {value}\n"
    );
    let sync = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: web}\n\
                spec:\n  interval: 10m\n  prune: true\n  path: web\n  \
                sourceRef: {kind: GitRepository, name: flux-system}\n  \
                postBuild: {substituteFrom: [{kind: ConfigMap, name: site}]}\n";
    let files = [("live/sync.yaml", sync), ("web/shoot.yaml", &shoot), (SECRET_FILE, &variables)];
    assert_edits_are_hidden(&create_repository("crypt", "flux: live", &files), &variables);
}

#[test]
#[ignore = "requires helm and kustomize"]
fn a_value_is_followed_through_the_patch_of_a_release() {
    let [template, ..] = list_shoots("{{ upper .Values.seed }}");
    let header =
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\nspec:\n";
    let release = format!(
        "{header}  interval: 10m\n  chart: {{spec: {{chart: ./chart, reconcileStrategy: Revision, \
         sourceRef: {{kind: GitRepository, name: flux-system}}}}}}\n"
    );
    let patch = format!("{header}  values:\n    seed: zq{MARKER}1\n");
    let files = [
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &template),
        ("live/kustomization.yaml", "resources: [release.yaml]\npatches: [path: private.yaml]"),
        ("live/release.yaml", &release),
        (SECRET_FILE, &patch),
    ];
    assert_edits_are_hidden(&create_repository("crypt", "flux: live", &files), &patch);
}
