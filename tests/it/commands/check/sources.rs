//! Which changed files matter, and which failing sources stop the check.

use serde_json::Value;

use super::{commit, failures, fixture, git};
use crate::common::Dir;

pub(super) const UNKNOWN: &str = "input/not-rendered";
pub(super) const DOWNGRADE: &str = "shoot/kubernetes-version-step";
pub(super) const CHART: &str = "apiVersion: v2\nname: chart\nversion: 1.0.0\n";
const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";

/// The Shoot fixture, with another Kubernetes version or an expression.
pub(super) fn shoot(version: &str) -> String {
    fixture("shoot.yaml").replace("1.32.9", version)
}

pub(super) fn flux_kustomization(name: &str, path: &str, spec: &str) -> String {
    format!(
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n\
         metadata: {{name: {name}, namespace: flux-system}}\nspec:\n  interval: 10m\n  path: {path}\n  \
         sourceRef: {{kind: GitRepository, name: flux-system}}\n  {spec}\n"
    )
}

pub(super) fn helm_release(name: &str, chart: &str, spec: &str) -> String {
    format!(
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
         metadata: {{name: {name}, namespace: flux-system}}\nspec:\n  \
         chart: {{spec: {{chart: {chart}, reconcileStrategy: Revision, sourceRef: {{kind: GitRepository, name: flux-system}}}}}}\n  {spec}\n"
    )
}

/// Commits `garden/profile.yaml`, `garden/web.yaml` on 1.33.4, and `files`.
pub(super) fn repository(files: &[(&str, &str)]) -> Dir {
    let dir = Dir::with(&[
        ("garden/profile.yaml", &fixture("profile.yaml")),
        ("garden/web.yaml", &shoot("1.33.4")),
    ]);
    for (name, text) in files {
        dir.write(name, text);
    }
    commit(&dir);
    dir
}

/// Adds a chart that renders the Shoot from the value `version`, in place of the plain one.
pub(super) fn chart_repository(files: &[(&str, &str)]) -> Dir {
    let template = shoot("{{ .Values.version }}");
    let chart = [
        ("garden/web.yaml", ""),
        ("chart/Chart.yaml", CHART),
        ("chart/values.yaml", "version: 1.33.4\n"),
        ("chart/templates/shoot.yaml", &template),
    ];
    repository(&[&chart[..], files].concat())
}

/// Replaces text in one file, asserts what fails the check, and restores the file.
#[track_caller]
pub(super) fn assert_edit(dir: &Dir, (file, from, to): (&str, &str, &str), expected: &[&str]) {
    let text = std::fs::read_to_string(dir.path().join(file)).unwrap();
    assert!(text.contains(from), "{file} lacks {from}");
    dir.write(file, text.replace(from, to));
    let report = || dir.run(&["check", "--base", "main"]).stdout;
    assert_eq!(Vec::from_iter(failures(dir)), expected, "{file}: {to}\n{}", report());
    dir.write(file, text);
}

/// A harmless edit, and one that is harmless only if all users are known.
pub(super) const RESIZE: (&str, &str, &str) = ("garden/web.yaml", "maximum: ", "maximum: 1");
pub(super) const REPLACE_UNUSED_VERSION: (&str, &str, &str) =
    ("garden/profile.yaml", "1.32.9", "1.32.10");

fn landscape(sources: &str) -> String {
    format!("landscapes: [{{name: live, sources: [{{path: garden}}, {sources}]}}]\n")
}

#[test]
fn helmfile_and_remote_chart_changes_are_unknown_only_if_they_reach_gardener_objects() {
    let application = |name: &str, source: &str| {
        format!(
            "---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: {name}}}\nspec:\n  project: default\n  source: {source}\n"
        )
    };
    let applications = [
        application(
            "cache",
            "{chart: redis, targetRevision: 1.0.0, helm: {valuesObject: {a: inline-cache}}}",
        ),
        application("profiles", "{chart: cloudprofiles, targetRevision: 2.0.0}"),
    ];
    let helmfile = "releases:\n- {name: web, chart: ./chart, values: [env/web.yaml], set: [{name: a, value: set-web}]}\n\
                    - {name: cache, chart: stable/redis, values: [env/cache.yaml], set: [{name: a, value: set-cache}]}\n";
    let dir = chart_repository(&[
        ("garden/web.yaml", &shoot("1.33.4")),
        ("argo.yaml", &applications.concat()),
        ("helmfile.yaml", helmfile),
        (
            "helmfile.d/web.yaml.gotmpl",
            "releases:\n{{ range .Values.all }}\n- chart: ../chart\n  name: a\n{{ end }}\n",
        ),
        (
            "kustomization.yaml",
            "helmGlobals: {chartHome: .}\nhelmCharts: [{name: chart, valuesInline: {a: 1}}]\n",
        ),
        ("env/web.yaml", "size: 1\n"),
        ("env/cache.yaml", "size: 1\n"),
    ]);
    for edit in [
        ("argo.yaml", "2.0.0", "2.1.0"),
        ("helmfile.yaml", "set-web", "other"),
        ("helmfile.d/web.yaml.gotmpl", "name: a", "name: b"),
        ("env/web.yaml", "1", "2"),
        ("kustomization.yaml", "a: 1", "a: 2"),
        REPLACE_UNUSED_VERSION,
    ] {
        assert_edit(&dir, edit, &[UNKNOWN]);
    }
    for edit in [
        ("argo.yaml", "inline-cache", "other"),
        ("argo.yaml", "project: default", "project: other"),
        ("helmfile.yaml", "set-cache", "other"),
        ("env/cache.yaml", "1", "2"),
        RESIZE,
    ] {
        assert_edit(&dir, edit, &[]);
    }
}

#[test]
fn an_unchanged_file_matters_only_if_it_may_hide_a_user() {
    let patch = "patches: [{target: {kind: Shoot}, patch: '[]'}]";
    let config = "landscapes:\n- {name: empty, sources: [{path: empty.yaml}]}\n- {name: live, sources: [{path: garden}]}\n";
    for file in [
        ("team/other.yaml", shoot("1.32.9").as_str()),
        ("team/other.yaml.j2", shoot("{{ version }}").as_str()),
        ("cluster/garden.yaml", flux_kustomization("garden", "garden", patch).as_str()),
        ("garden/kustomization.yaml", format!("resources: [web.yaml]\n{patch}").as_str()),
    ] {
        let dir = repository(&[(".cpcap.yaml", config), ("empty.yaml", ""), file]);
        assert_edit(&dir, RESIZE, &[]);
        assert_edit(&dir, REPLACE_UNUSED_VERSION, &[UNKNOWN]);
    }
}

#[test]
fn a_nested_checkout_may_hide_a_user_until_it_is_passed_as_context() {
    let dir = repository(&[]);
    dir.write("team/other.yaml", shoot("1.33.4").replace("web", "other"));
    git(&dir, &["init", "-q", "team"]);
    assert_edit(&dir, REPLACE_UNUSED_VERSION, &[UNKNOWN]);
    dir.write(".cpcap.yaml", "with: [team]\n");
    assert_edit(&dir, REPLACE_UNUSED_VERSION, &[]);
}

#[test]
fn unrelated_sources_never_fail_the_check() {
    let dir = repository(&[
        ("addon/kustomization.yaml", "resources: ['https://example.invalid/v1/install.yaml']\n"),
        ("broken/kustomization.yaml", "resources: [a\n"),
        ("chart/Chart.yaml", CHART),
        ("chart/values.yaml", "# Not for kind: Shoot\nmachineImages: []\n"),
        ("chart/templates/settings.yaml", CONFIG_MAP),
    ]);
    for edit in [
        ("addon/kustomization.yaml", "v1", "v2"),
        ("broken/kustomization.yaml", "[a", "[b"),
        ("chart/values.yaml", "[]", "[a]"),
        REPLACE_UNUSED_VERSION,
    ] {
        assert_edit(&dir, edit, &[]);
    }
}

#[test]
fn a_failing_source_stops_only_the_changes_that_touch_it() {
    let other = shoot("1.33.4").replace("web", "other");
    let dir = repository(&[
        (
            "dev/kustomization.yaml",
            "resources: [other.yaml]\nconfigMapGenerator: [{name: a, files: [generated.txt]}]\n",
        ),
        ("dev/other.yaml", &other),
    ]);
    assert_edit(&dir, RESIZE, &[]);
    assert_edit(&dir, REPLACE_UNUSED_VERSION, &[UNKNOWN]);
    dir.write("dev/other.yaml", other.replace("1.33.4", "1.32.9"));
    let ran = dir.run(&["check", "--base", "main"]);
    let message = "cpcap: cannot load dev/kustomization.yaml: dev/generated.txt does not exist, or git ignores it\n";
    assert_eq!((ran.exit.code(), ran.stderr.as_str()), (2, message));
}

#[test]
#[ignore = "slow sweep"]
fn a_change_in_a_large_monorepo_gets_a_short_report() {
    let dir = repository(&[
        ("cluster/root.yaml", &flux_kustomization("root", "cluster", "")),
        ("cluster/garden.yaml", &flux_kustomization("garden", "garden", "")),
    ]);
    for number in 0..250 {
        let chart = format!("charts/app{number}");
        let overlay = format!("overlays/app{number}");
        dir.write(&format!("{chart}/Chart.yaml"), CHART);
        dir.write(&format!("{chart}/values.yaml"), "global: {region: eu}\n");
        dir.write(&format!("{chart}/templates/settings.yaml"), CONFIG_MAP);
        dir.write(&format!("{overlay}/settings.yaml"), CONFIG_MAP);
        let resources = "resources: [settings.yaml, 'https://example.invalid/base']\n";
        dir.write(&format!("{overlay}/kustomization.yaml"), resources);
        let objects = [
            helm_release(&format!("app{number}"), &chart, "values: {replicas: 1}"),
            flux_kustomization(&format!("app{number}"), &overlay, "targetNamespace: apps"),
        ];
        dir.write(&format!("cluster/app{number}.yaml"), objects.join("---\n"));
    }
    commit(&dir);
    dir.write("charts/app7/values.yaml", "global: {region: us}\n");
    dir.write("overlays/app7/settings.yaml", CONFIG_MAP.replace("settings", "other"));
    // No renderer may be needed.
    let run = |format| {
        dir.run_with(&["check", "--base", "main", "-f", format], "", &[("PATH", "/nonexistent")])
    };
    let ran = run("human");
    assert!(
        ran.stdout.starts_with("✓ Passed: no Gardener object changed\n"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
    assert!(ran.stdout.lines().count() <= 3, "{}", ran.stdout);
    let report: Value = serde_json::from_str(&run("json").stdout).unwrap();
    let decisions: Vec<&Value> =
        report["files"].as_array().unwrap().iter().map(|file| &file["decision"]).collect();
    assert_eq!(decisions, ["unrelated", "unrelated"]);
}

#[test]
fn a_tag_cannot_replace_the_remote_branch() {
    let dir = repository(&[]);
    git(&dir, &["update-ref", "refs/remotes/origin/main", "HEAD"]);
    dir.write("garden/web.yaml", shoot("1.32.9"));
    commit(&dir);
    git(&dir, &["tag", "origin/main"]);
    assert_eq!(dir.run(&["check", "--base", "origin/main"]).exit.code(), 1);
    assert_eq!(dir.run_with(&["check"], "", &[("GITHUB_BASE_REF", "main")]).exit.code(), 1);
}

#[test]
#[ignore = "requires helm"]
fn helm_renders_as_the_deployment_does() {
    let config = landscape(
        "{helm: {chart: chart, namespace: garden-a, values: [a.yaml]}}, {helm: {chart: chart, namespace: garden-b}}",
    );
    let template = shoot("{{ .Values.version }}").replace("garden-shop", "");
    let guarded = format!(
        "{{{{ if .Capabilities.APIVersions.Has \"core.gardener.cloud/v1beta1\" }}}}\n{template}{{{{ end }}}}\n"
    );
    let dir = chart_repository(&[
        (".cpcap.yaml", &config),
        ("a.yaml", "version: 1.32.9\n"),
        ("chart/Chart.yaml", &format!("{CHART}kubeVersion: '>=1.20.0-0 <1.22.0-0'\n")),
        ("chart/templates/shoot.yaml", &guarded),
        ("chart/values-unused.yaml", "version: 1.33.4\n"),
    ]);
    assert_edit(&dir, ("a.yaml", "1.32.9", "1.33.4"), &[]);
    assert_edit(&dir, ("chart/values-unused.yaml", "1.33.4", "1.32.9"), &[UNKNOWN]);
    // Without their namespaces, the two Shoots would seem to have swapped places.
    dir.write("a.yaml", "version: 1.33.4\n");
    assert_edit(&dir, ("chart/values.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]);
}

#[test]
#[ignore = "requires helm"]
fn packaged_dependencies_follow_their_range_and_lock() {
    let dependency = |version: &str| {
        format!(
            "dependencies: [{{name: chart, version: '{version}', repository: 'http://127.0.0.1:9'}}]\n"
        )
    };
    let umbrella = |range: &str| CHART.replace("chart", "umbrella") + &dependency(range);
    let dir = chart_repository(&[
        (".cpcap.yaml", &(landscape("{helm: {chart: umbrella}}") + "exclude: [/chart]\n")),
        (".gitignore", "*.tgz\n"),
        ("umbrella/Chart.yaml", &umbrella("~1.0.0")),
        ("umbrella/values.yaml", "chart: {version: 1.33.4}\n"),
    ]);
    let mut package = std::process::Command::new("helm");
    package.args(["package", "chart", "-d", "umbrella/charts"]).current_dir(dir.path());
    assert!(package.output().unwrap().status.success());
    assert_edit(&dir, ("umbrella/values.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]);
    dir.write("umbrella/Chart.lock", dependency("1.0.0"));
    dir.write("umbrella/Chart.yaml", umbrella("~1.1.0"));
    assert_eq!(
        dir.run(&["check", "--base", "main"]).stderr,
        "cpcap: cannot load landscape `live`: umbrella/Chart.lock does not match the dependency \
         `chart ~1.1.0`; run `helm dependency update`\n"
    );
}

#[test]
#[ignore = "requires helm"]
fn a_repair_and_an_adoption_pass() {
    let config = landscape("{helm: {chart: chart}}");
    let dir =
        chart_repository(&[(".cpcap.yaml", &config), ("chart/templates/broken.yaml", "{{ broken")]);
    assert_edit(&dir, ("chart/templates/broken.yaml", "{{ broken", ""), &[]);

    let dir = chart_repository(&[("chart/values.yaml", "")]);
    dir.write("live.yaml", "version: 1.99.0\n");
    dir.write(".cpcap.yaml", landscape("{helm: {chart: chart, values: [live.yaml]}}"));
    assert_eq!(failures(&dir).len(), 0);
}

#[test]
#[ignore = "requires kustomize"]
fn a_kustomization_can_list_files_above_its_directory() {
    let resources = "resources: [../garden/profile.yaml, ../garden/web.yaml]\n";
    let dir = repository(&[("live/kustomization.yaml", resources)]);
    assert_edit(&dir, RESIZE, &[]);
    assert_edit(&dir, ("garden/web.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]);
}
