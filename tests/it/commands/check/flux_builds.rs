//! Which files and revision Flux builds from, and when the build fails.

use super::sources::{
    CHART, DOWNGRADE, RESIZE, UNKNOWN, assert_edit, chart_repository, flux_kustomization,
    helm_release, repository, shoot,
};
use super::{commit, failures, fixture, git};
use crate::common::Dir;

const GARDEN: &str = "cluster/garden.yaml";
const SOURCE: &str = "cluster/source.yaml";
const DOWNGRADE_SHOOT: (&str, &str, &str) = ("garden/web.yaml", "1.33.4", "1.32.9");

fn git_repository(name: &str, owner: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n\
         metadata: {{name: {name}, namespace: flux-system}}\nspec:\n  \
         url: https://git.example/{owner}/garden.git\n  {spec}\n"
    )
}

/// A repository whose Kustomization reads `garden` from the GitRepository `other`.
fn with_source(owner: &str, spec: &str, files: &[(&str, &str)]) -> Dir {
    let kustomization = flux_kustomization("garden", "garden", "")
        .replace("GitRepository, name: flux-system", "GitRepository, name: other");
    let sources = git_repository("flux-system", "acme", "ref: {branch: main}")
        + &git_repository("other", owner, spec);
    repository(&[&[(GARDEN, &*kustomization), (SOURCE, &sources)], files].concat())
}

/// Asserts that the work tree cannot be loaded, for a reason that contains `expected`.
#[track_caller]
fn assert_undeployable(dir: &Dir, expected: &str) {
    let ran = dir.run(&["check", "--base", "main"]);
    assert_eq!(ran.exit.code(), 2, "{}", ran.stdout);
    assert!(ran.stderr.contains(expected), "{}", ran.stderr);
}

/// Asserts that the check passes with a caveat that contains `expected`.
#[track_caller]
fn assert_caveat(dir: &Dir, expected: &str) {
    let ran = dir.run(&["check", "--base", "main"]);
    assert_eq!(ran.exit.code(), 0, "{}{}", ran.stdout, ran.stderr);
    let words = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.starts_with('?') && words.contains(expected), "{}", ran.stdout);
}

#[test]
fn an_unknown_field_matters_only_for_the_objects_of_its_unit() {
    let dir = repository(&[
        (GARDEN, &flux_kustomization("garden", "garden", "future: one")),
        ("cluster/team.yaml", &flux_kustomization("team", "team", "")),
        ("team/api.yaml", &shoot("1.33.4").replace("web", "api")),
    ]);
    assert_edit(&dir, RESIZE, &[UNKNOWN]);
    assert_edit(&dir, (GARDEN, "one", "two"), &[UNKNOWN]);
    assert_edit(&dir, (GARDEN, "10m", "5m"), &[]);
    assert_edit(&dir, ("cluster/team.yaml", "name: flux-system", "name: flux"), &[UNKNOWN]);
    assert_edit(&dir, ("garden/web.yaml", "spec:", "# A comment\nspec:"), &[]);
    assert_edit(&dir, ("team/api.yaml", RESIZE.1, RESIZE.2), &[]);

    assert_edit(&with_source("acme", "future: one", &[]), RESIZE, &[UNKNOWN]);
    assert_edit(&with_source("acme", "suspend: true", &[]), RESIZE, &[UNKNOWN]);
}

#[test]
fn a_file_that_the_artifact_lacks_is_removed() {
    let in_use = ["check/deleted-in-use"];
    let dir = with_source("acme", "ignore: '/docs'", &[(".sourceignore", "/other\n")]);
    assert_edit(&dir, (SOURCE, "/docs", "profile.*"), &in_use);
    assert_edit(&dir, (".sourceignore", "/other", "/*\n!/cluster\n!/garden/web.yaml"), &in_use);
    assert_edit(&dir, (".sourceignore", "/other", "/*\n!/cluster\n!/garden"), &[]);
    #[cfg(unix)]
    {
        git(&dir, &["mv", "garden/profile.yaml", "profile.yaml"]);
        std::os::unix::fs::symlink("../profile.yaml", dir.path().join("garden/profile.yaml"))
            .unwrap();
        assert_eq!(Vec::from_iter(failures(&dir)), in_use);
    }
}

#[test]
fn an_included_directory_gets_the_variables_of_the_kustomization() {
    let include =
        "include: [{repository: {name: flux-system}, fromPath: team, toPath: garden/team}]";
    let api = shoot("${VERSION}").replace("web", "api");
    let dir = with_source("acme", include, &[("team/api.yaml", &api)]);
    let text = std::fs::read_to_string(dir.path().join(GARDEN)).unwrap();
    dir.write(GARDEN, text + "  postBuild: {substitute: {VERSION: 1.33.4}}\n");
    commit(&dir);
    assert_edit(&dir, (GARDEN, "1.33.4", "1.32.9"), &[DOWNGRADE]);
}

#[test]
fn a_tag_is_checked_when_the_source_moves_to_it() {
    let dir = with_source("acme", "ref: {tag: v1.0.0}", &[]);
    assert_edit(&dir, DOWNGRADE_SHOOT, &[UNKNOWN]);
    git(&dir, &["tag", "v1.0.0"]);
    dir.write("garden/web.yaml", shoot("1.32.9"));
    assert_caveat(&dir, "the Flux Kustomization `garden` reads `v1.0.0`");
    commit(&dir);
    git(&dir, &["tag", "v1.1.0"]);
    assert_edit(&dir, (SOURCE, "v1.0.0", "v1.1.0"), &[DOWNGRADE]);
    assert_edit(&dir, (SOURCE, "tag: v1.0.0", "semver: 1.x"), &[DOWNGRADE]);
    assert_edit(&dir, (SOURCE, "tag: v1.0.0", "branch: main"), &[DOWNGRADE]);
    assert_edit(&dir, (SOURCE, "v1.0.0", "v2.0.0"), &[UNKNOWN, DOWNGRADE]);
}

#[test]
fn the_repository_of_another_owner_does_not_see_the_change() {
    let dir = with_source("platform", "ref: {branch: main}", &[]);
    assert_edit(&dir, RESIZE, &[UNKNOWN]);
    git(&dir, &["remote", "add", "upstream", "git@git.example:platform/garden"]);
    assert_edit(&dir, RESIZE, &[]);
}

#[test]
fn a_file_that_flux_cannot_build_stops_the_change_that_adds_it() {
    let config_map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nsops: {mac: x}\n";
    let dir = repository(&[
        (GARDEN, &flux_kustomization("garden", "garden", "")),
        ("garden/a.yaml", config_map),
    ]);
    for (text, expected) in [
        (config_map, "the ConfigMap `a` is in both garden/a.yaml and garden/b.yaml"),
        (&fixture("profile.yaml"), "is in both garden/b.yaml and garden/profile.yaml"),
        (secret, "`decryption` is not set"),
        ("a: [", "garden/b.yaml is not valid YAML"),
        ("owner: me", "garden/b.yaml has a document without `kind`"),
    ] {
        dir.write("garden/b.yaml", text);
        assert_undeployable(&dir, expected);
    }
    commit(&dir);
    dir.write(RESIZE.0, shoot("1.33.4").replace(RESIZE.1, RESIZE.2));
    assert_caveat(&dir, "this change may not be deployed");
}

#[test]
fn a_json_file_is_not_applied() {
    let dir = repository(&[(GARDEN, &flux_kustomization("garden", "garden", ""))]);
    let json = r#"{"apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot", "metadata": {"name": "a"}}"#;
    dir.write("garden/a.json", json);
    assert_caveat(&dir, "Flux applies only YAML files");
}

#[test]
fn an_undefined_variable_fails_since_flux_2_9() {
    let variables = "postBuild: {substitute: {VERSION: v1.33.4}}";
    let template = shoot("${VERSION#v}");
    let dir = repository(&[
        (GARDEN, &flux_kustomization("garden", "garden", variables)),
        ("garden/web.yaml", &template),
    ]);
    assert_edit(&dir, (GARDEN, "v1.33.4", "v1.32.9"), &[DOWNGRADE]);
    assert_edit(&dir, ("garden/web.yaml", "spec:", "# ${UNUSED}\nspec:"), &[]);
    dir.write("garden/web.yaml", shoot("${VERSION#v}${SUFFIX}"));
    assert_undeployable(&dir, "the variable `SUFFIX` is not set");
    dir.write(
        "cluster/flux.yaml",
        "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: flux-system\n  \
         labels: {app.kubernetes.io/version: v2.8.8, toolkit.fluxcd.io/tenant: a}\n",
    );
    assert!(failures(&dir).is_empty());
    dir.write(
        GARDEN,
        flux_kustomization("garden", "garden", &variables.replace("}}", ", a-b: c}}")),
    );
    assert_undeployable(&dir, "`a-b` is not a valid variable name");
}

#[test]
fn renaming_or_suspending_a_parent_affects_the_units_below_it() {
    let dir = repository(&[
        ("cluster/all.yaml", &flux_kustomization("all", "units", "prune: true")),
        ("units/garden.yaml", &flux_kustomization("garden", "garden", "")),
    ]);
    assert_edit(&dir, ("cluster/all.yaml", "name: all", "name: units"), &[UNKNOWN]);
    dir.write("cluster/all.yaml", flux_kustomization("all", "units", "suspend: true"));
    commit(&dir);
    assert_edit(&dir, ("units/garden.yaml", "10m", "5m"), &[UNKNOWN]);
    assert_edit(&dir, ("cluster/all.yaml", "name: all", "name: units"), &[]);
}

#[test]
#[ignore = "requires kustomize"]
fn a_patch_for_another_kind_can_fail_the_build() {
    let patch =
        r#"patches: [{target: {kind: Service}, patch: '[{"op": "remove", "path": "/spec"}]'}]"#;
    let dir = repository(&[
        (GARDEN, &flux_kustomization("garden", "garden", patch)),
        ("garden/service.yaml", "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {}\n"),
    ]);
    assert_edit(&dir, RESIZE, &[]);
    dir.write(GARDEN, flux_kustomization("garden", "garden", &patch.replace("/spec", "/status")));
    assert_undeployable(&dir, "`kustomize` failed");
}

#[test]
#[ignore = "requires helm"]
fn a_chart_is_packaged_again_only_with_a_new_version() {
    let release = helm_release("web", "chart", "").replace("reconcileStrategy: Revision, ", "");
    let dir = chart_repository(&[(GARDEN, &release)]);
    let edit = ("chart/templates/shoot.yaml", RESIZE.1, RESIZE.2);
    assert_edit(&dir, edit, &["check/not-applied"]);
    assert_edit(&dir, (edit.0, "spec:", "# A comment\nspec:"), &[]);
    dir.write("chart/Chart.yaml", CHART.replace("1.0.0", "1.0.1"));
    assert_edit(&dir, edit, &[]);
}

#[test]
#[ignore = "requires helm"]
fn values_must_match_a_schema_that_refers_to_nothing_else() {
    let schema = r#"{"properties": {"size": {"type": "integer"}}}"#;
    let dir = chart_repository(&[
        (GARDEN, &helm_release("web", "chart", "values: {size: 1}")),
        ("chart/values.schema.json", schema),
    ]);
    dir.write(GARDEN, helm_release("web", "chart", "values: {size: large}"));
    assert_undeployable(&dir, "size");
    dir.write("chart/values.schema.json", r#"{"$ref": "other.json"}"#);
    assert!(failures(&dir).is_empty());
}

#[test]
#[ignore = "requires helm"]
fn a_release_can_read_the_output_of_another() {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {{ .Release.Name }}-values\n\
                  stringData:\n  values.yaml: 'version: {{ .Values.version }}'\n";
    let from = "valuesFrom: [{kind: Secret, name: settings-values, optional: true}]";
    let dir = chart_repository(&[
        (GARDEN, &helm_release("web", "chart", from)),
        (
            "cluster/settings.yaml",
            &helm_release("settings", "settings", "values: {version: 1.33.4}"),
        ),
        ("settings/Chart.yaml", CHART),
        ("settings/templates/secret.yaml", secret),
    ]);
    assert_edit(&dir, ("cluster/settings.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]);
    assert_edit(&dir, (GARDEN, "valuesFrom", "storageNamespace: other\n  valuesFrom"), &[UNKNOWN]);
}

/// Returns how often `cpcap check` runs `program`.
#[cfg(unix)]
fn count_runs(dir: &Dir, program: &str) -> usize {
    let script =
        format!("#!/bin/sh\necho >> \"${{0%/*}}/runs\"\nPATH=${{PATH#*:}} exec {program} \"$@\"\n");
    let bin = Dir::with(&[("script", &script)]);
    // A file that this process wrote can still be open in a child that another test has forked.
    let mut install = std::process::Command::new("install");
    assert!(install.args(["script", program]).current_dir(bin.path()).status().unwrap().success());
    let path = format!("{}:{}", bin.path().display(), std::env::var("PATH").unwrap());
    let ran = dir.run_with(&["check", "--base", "main"], "", &[("PATH", &path)]);
    assert_eq!(ran.exit.code(), 0, "{}{}", ran.stdout, ran.stderr);
    std::fs::read_to_string(bin.path().join("runs")).unwrap().lines().count()
}

#[cfg(unix)]
#[test]
#[ignore = "requires helm and kustomize"]
fn a_source_that_did_not_change_is_rendered_once() {
    let overlay = |index: usize, maximum: usize| {
        format!(
            "resources: [../../base]\nnamespace: garden-p{index}\npatches:\n- target: {{kind: Shoot}}\n  patch: |\n    \
             - op: replace\n      path: /spec/provider/workers/0/maximum\n      value: {maximum}\n"
        )
    };
    let dir = Dir::with(&[
        ("profile.yaml", &fixture("profile.yaml")),
        ("base/web.yaml", &shoot("1.33.4")),
        ("base/kustomization.yaml", "resources: [web.yaml]\n"),
    ]);
    for index in 0..12 {
        dir.write(&format!("overlays/{index}/kustomization.yaml"), overlay(index, 20));
    }
    commit(&dir);
    dir.write("overlays/5/kustomization.yaml", overlay(5, 30));
    assert_eq!(count_runs(&dir, "kustomize"), 13);
    let one_line = |maximum| {
        let text = overlay(5, maximum).replace("- op", "- {op");
        format!("{}}}\n", text.replace("\n      ", ", ").trim_end())
    };
    dir.write("overlays/5/kustomization.yaml", one_line(20));
    commit(&dir);
    dir.write("overlays/5/kustomization.yaml", one_line(30));
    assert_eq!(count_runs(&dir, "kustomize"), 13);

    // A chart with random output takes one more run, to tell that output from the effect of the edit.
    let release = |index: usize, version: &str| {
        let spec = format!("targetNamespace: garden-p{index}\n  values:\n    version: {version}");
        helm_release(&format!("web{index}"), "chart", &spec)
    };
    let template =
        shoot("{{ .Values.version }}").replace("garden-shop", "{{ .Release.Namespace }}");
    let dir = chart_repository(&[
        ("chart/templates/shoot.yaml", &template),
        ("chart/templates/_random.tpl", "{{ define \"password\" }}{{ randAlpha 8 }}{{ end }}"),
    ]);
    for index in 0..4 {
        dir.write(&format!("cluster/{index}.yaml"), release(index, "1.32.9"));
    }
    commit(&dir);
    dir.write("cluster/2.yaml", release(2, "1.33.4"));
    assert_eq!(count_runs(&dir, "helm"), 6);
}
