//! Changes to the deployers' own objects: moves, renames, dependencies and mistakes.

use std::fs;

use serde_json::Value;

use super::argo_cd::{PRUNE, application};
use super::edits::{check_edits, fails, messages};
use super::sources::{
    UNKNOWN, chart_repository, flux_kustomization, helm_release, repository, shoot,
};
use super::{failures, git};
use crate::common::Dir;

const NOT_APPLIED: &str = "check/not-applied";

fn check(dir: &Dir) -> String {
    let ran = dir.run(&["check", "--base", "main"]);
    ran.stdout + &ran.stderr
}

fn other_shoot() -> String {
    shoot("1.33.4").replace("name: web", "name: api")
}

/// `flux-system` deploys `garden` and `shoots`, which waits for `garden`.
fn flux_repository(dependencies: &str) -> Dir {
    let shoots = flux_kustomization("shoots", "shoots", &format!("dependsOn: [{dependencies}]"));
    repository(&[
        ("cluster/sync.yaml", &flux_kustomization("flux-system", "cluster", "")),
        ("cluster/garden.yaml", &flux_kustomization("garden", "garden", "prune: true")),
        ("cluster/shoots.yaml", &shoots),
        ("cluster/infra.yaml", &flux_kustomization("infra", "infra", "")),
        ("infra/dns.yaml", &flux_kustomization("dns", "dns", "")),
        ("shoots/api.yaml", &other_shoot()),
    ])
}

/// `root` deploys `garden`, and `shoots` with the given definition.
fn argo_repository(shoots: &str) -> Dir {
    let confirmed = "name: api\n  annotations: {confirmation.gardener.cloud/deletion: 'true'}";
    repository(&[
        ("root.yaml", &application("root", "path: apps", PRUNE)),
        ("apps/garden.yaml", &application("garden", "path: garden", PRUNE)),
        ("apps/shoots.yaml", shoots),
        ("shoots/api.yaml", &other_shoot().replace("name: api", confirmed)),
    ])
}

fn application_set(spec: &str, source: &str) -> String {
    format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {{name: fleet}}\nspec:\n  {spec}\n  \
         generators: [{{list: {{elements: [{{team: a}}]}}}}]\n  template:\n    metadata: {{name: '{{{{team}}}}'}}\n    spec:\n      \
         destination: {{name: live}}\n      source: {{repoURL: 'https://git.example/acme/garden.git', {source}}}\n"
    )
}

#[test]
fn moving_a_deployer_object_out_of_the_synced_path_removes_it() {
    let argo = argo_repository(&application_set("", "path: shoots"));
    let configured = argo_repository(&application_set("", "path: shoots"));
    configured.write(".cpcap.yaml", "landscapes: [{name: live, sources: [{argo-cd: .}]}]");
    super::commit(&configured);
    for (dir, directory) in [(flux_repository(""), "cluster"), (argo, "apps"), (configured, "apps")]
    {
        let file = format!("{directory}/shoots.yaml");
        let renamed = format!("{directory}/x.yaml");
        git(&dir, &["mv", &file, &renamed]);
        assert!(check(&dir).starts_with('✓'), "{}", check(&dir));
        fs::create_dir(dir.path().join("archive")).unwrap();
        git(&dir, &["mv", &renamed, "archive"]);
        let moved = check(&dir);
        git(&dir, &["rm", "-qrf", "archive"]);
        assert!(moved.contains("removed Shoot garden-shop/api"), "{moved}");
        assert_eq!(moved, check(&dir));
    }
}

#[test]
fn renaming_an_application_set_deletes_its_applications() {
    let preserve = "syncPolicy: {preserveResourcesOnDeletion: true}";
    for (spec, is_deleted) in [("", true), (preserve, false)] {
        let set = application_set(spec, "path: shoots");
        let dir = argo_repository(&set);
        dir.write("apps/shoots.yaml", set.replace("fleet", "teams"));
        let report = check(&dir);
        assert_eq!(failures(&dir).contains("shootRenamed"), is_deleted, "{report}");
        assert_eq!(report.contains("ApplicationSet `fleet` deletes"), is_deleted);
    }
}

#[test]
fn a_dependency_that_the_change_breaks_is_reported() {
    let dir = flux_repository("{name: garden}, {name: dns}, {name: external}");
    let garden = "cluster/garden.yaml";
    let shoots = "cluster/shoots.yaml";
    for (edit, expected, is_failure) in [
        ((shoots, "{name: garden}", "{name: gardn}"), "does not deploy", false),
        ((shoots, "{name: garden}", "{name: garden, namespace: x}"), "does not deploy", false),
        ((garden, "name: garden", "name: base"), "removes or renames", true),
        (("infra/dns.yaml", "name: dns", "name: bind"), "removes or renames", true),
        ((garden, "prune: true", "dependsOn: [{name: shoots}]"), "a cycle", true),
        ((garden, "prune: true", "dependsOn: [{name: dns}]"), "", false),
        (("cluster/infra.yaml", "interval: 10m", "dependsOn: [{name: x}]"), "", false),
        (("shoots/api.yaml", "maximum: ", "maximum: 1"), "", false),
    ] {
        let report = check_edits(&dir, &[edit]);
        let found = messages(&report, NOT_APPLIED);
        assert_eq!(found.len(), usize::from(!expected.is_empty()), "{edit:?}: {found:?}");
        assert!(found.iter().all(|text| text.contains(expected)), "{found:?}");
        assert_eq!(fails(&report), is_failure, "{edit:?}");
    }
}

#[test]
fn a_new_shoot_that_nothing_deploys_is_noted_unless_others_are_applied_by_hand() {
    let dir = argo_repository(&application("shoots", "path: shoots", ""));
    let added = shoot("1.33.4").replace("name: web", "name: lab");
    let count = |path| messages(&check_edits(&dir, &[(path, "", &added)]), NOT_APPLIED).len();
    assert_eq!((count("extra/lab.yaml"), count("shoots/lab.yaml")), (1, 0));
    dir.write("extra/old.yaml", added.replace("name: lab", "name: old"));
    super::commit(&dir);
    assert_eq!(count("extra/lab.yaml"), 0);
}

#[test]
fn a_mistake_in_a_unit_is_one_finding_and_deletes_nothing() {
    let flux = flux_repository("");
    let argo = argo_repository(&application_set("", "path: shoots"));
    git(&argo, &["remote", "add", "origin", "https://git.example/acme/garden.git"]);
    let source = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n\
                  metadata: {name: flux-system, namespace: flux-system}\nspec: {url: 'https://git.example/acme/garden'}\n";
    flux.write("cluster/source.yaml", source);
    super::commit(&flux);
    let set = "apps/shoots.yaml";
    for (dir, edit) in [
        (&flux, ("cluster/shoots.yaml", "path: shoots", "path: shots")),
        (&flux, ("cluster/shoots.yaml", "name: flux-system}", "name: flux}")),
        (&argo, (set, "path: shoots", "path: shots")),
        (&argo, (set, "acme/garden", "acme/other")),
        (&argo, (set, "{team: a}", "{team: a}, {team: a}")),
    ] {
        let report = check_edits(dir, &[edit]);
        let findings = report["findings"].as_array().unwrap().iter();
        let rules: Vec<&Value> = findings.map(|finding| &finding["rule"]).collect();
        assert_eq!(rules, [UNKNOWN], "{edit:?}: {}", report["findings"]);
    }
}

#[test]
#[ignore = "requires helm"]
fn an_edit_to_a_cached_chart_announces_no_effect() {
    let release = helm_release("web", "chart", "").replace("reconcileStrategy: Revision, ", "");
    let dir = chart_repository(&[("cluster/web.yaml", &release)]);
    dir.write("chart/values.yaml", "version: 1.32.9\n");
    assert_eq!(Vec::from_iter(failures(&dir)), [NOT_APPLIED]);
    assert!(!check(&dir).contains("1.32.9"), "{}", check(&dir));
}

#[test]
#[ignore = "requires helm"]
fn a_fork_is_told_to_add_the_remote() {
    let source = "path: chart, helm: {valueFiles: [/env/web.yaml]}";
    let dir = chart_repository(&[
        ("root.yaml", &application("root", "path: apps", PRUNE)),
        ("apps/web.yaml", &application("web", source, PRUNE)),
        ("env/web.yaml", "version: 1.33.4\n"),
    ]);
    git(&dir, &["remote", "add", "origin", "https://git.example/me/garden.git"]);
    dir.write("env/web.yaml", "version: 1.32.9\n");
    let report = check_edits(&dir, &[]).to_string();
    assert!(
        report.contains("which is not a git remote") && !report.contains("- argo-cd"),
        "{report}"
    );
    git(&dir, &["remote", "add", "upstream", "https://git.example/acme/garden.git"]);
    dir.write("env/web.yaml", "version: 1.32.9\n");
    assert!(failures(&dir).contains(super::sources::DOWNGRADE));
}

#[test]
#[ignore = "requires helm"]
fn a_key_that_no_generator_has_is_named() {
    let set = application_set("", "path: chart, helm: {values: 'version: 1.33.4'}");
    let dir = chart_repository(&[("set.yaml", &set)]);
    let report = check_edits(&dir, &[("set.yaml", "1.33.4", "{{k8s}}")]);
    assert!(messages(&report, UNKNOWN)[0].ends_with("has no parameter for `{{ k8s }}`"));
    dir.write("set.yaml", set.replace("1.33.4", "[a"));
    assert!(check(&dir).contains("the deployer's values"), "{}", check(&dir));
}

#[test]
#[ignore = "requires helm"]
fn init_finds_values_files_that_set_only_a_name() {
    let template = shoot("1.33.4").replace("name: web", "name: {{ .Values.name }}");
    let dir = chart_repository(&[
        ("chart/templates/shoot.yaml", &template),
        ("chart/values.yaml", "name: x\n"),
        ("clusters/api.yaml", "name: api\n"),
        ("clusters/web.yaml", "name: web\n"),
        ("ci/lint.yaml", "name: lint\njobs: {}\n"),
    ]);
    dir.run(&["init"]);
    let config = fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
    assert!(config.contains("clusters/*") && !config.contains("ci/lint"), "{config}");
    super::commit(&dir);
    git(&dir, &["rm", "-q", "clusters/web.yaml"]);
    assert!(check(&dir).contains("removed Shoot garden-shop/web"));
}
