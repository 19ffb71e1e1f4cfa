//! Argo CD Applications and ApplicationSets. The reports are in `testdata/cases/rendered/check/argo-cd.md`.

use serde_json::Value;

use super::edits::{Edit, check_edits};
use super::sources::{CHART, DOWNGRADE, UNKNOWN, chart_repository, repository, shoot};
use super::{commit, failures, fixture, git};
use crate::common::Dir;

const URL: &str = "https://git.example/acme/garden.git";
pub(super) const PRUNE: &str = "syncPolicy: {automated: {prune: true}}";

/// `source` has the entries of a flow map.
pub(super) fn application(name: &str, source: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: {name}, namespace: argocd}}\n\
         spec:\n  project: default\n  destination: {{name: live, namespace: garden-shop}}\n  \
         source: {{repoURL: '{URL}', {source}}}\n  {spec}\n"
    )
}

/// Deploys `shoots/` once for each parameter set, to the namespace that `namespace` evaluates to.
fn application_set(is_go: bool, generator: &str, namespace: &str) -> String {
    format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {{name: shoots}}\nspec:\n  \
         goTemplate: {is_go}\n  generators: [{generator}]\n  template:\n    metadata: {{name: '{namespace}'}}\n    spec:\n      \
         destination: {{name: live, namespace: '{namespace}'}}\n      source: {{repoURL: '{URL}', path: shoots}}\n"
    )
}

fn shoot_without_namespace() -> String {
    shoot("1.33.4").replace("  namespace: garden-shop\n", "")
}

fn failing(report: &Value) -> Vec<&str> {
    let failing =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["fails"] == true);
    let mut rules: Vec<&str> = failing.map(|finding| finding["rule"].as_str().unwrap()).collect();
    rules.sort_unstable();
    rules.dedup();
    rules
}

#[track_caller]
fn assert_failures(dir: &Dir, cases: &[(Edit<'_>, &[&str])]) {
    for (edit, expected) in cases {
        let report = check_edits(dir, &[*edit]);
        let findings = &report["findings"];
        assert_eq!(failing(&report), *expected, "{edit:?}: {findings}");
    }
}

/// Returns the namespaces of the Shoots that an ApplicationSet deploys, or else the warning.
fn list_namespaces(set: &str) -> Result<Vec<String>, String> {
    let invalid = shoot_without_namespace().replace("m5.large", "m0.large");
    let dir = Dir::with(&[
        ("set.yaml", set),
        ("profile.yaml", &fixture("profile.yaml")),
        ("shoots/web.yaml", &invalid),
        ("teams/Red_Team/config.json", r#"{"id": {"k": 1.50}}"#),
        ("teams/blue/config.json", r#"[{"id": {"k": 2}}]"#),
        ("teams/blue/old/config.json", "id: {k: x}"),
        ("teams/.hidden/notes.txt", ""),
    ]);
    let ran = dir.run(&["lint", "--render", "--format", "json"]);
    if ran.stderr.contains("warning:") {
        return Err(ran.stderr);
    }
    let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let mut namespaces: Vec<String> = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|finding| finding["rule"] == "shoot/unknown-machine-type")
        .map(|finding| finding["namespace"].as_str().unwrap().to_owned())
        .collect();
    namespaces.sort_unstable();
    Ok(namespaces)
}

#[test]
fn generators_yield_one_application_for_each_parameter_set() {
    let git = |fields: &str| format!("{{git: {{repoURL: '{URL}', {fields}}}}}");
    let list =
        "{list: {elements: [{a: p, values: {b: q}}], elementsYaml: '[{a: r, values: {b: s}}]'}}";
    let directories = git("directories: [{path: teams/*}]");
    let files = git("files: [{path: teams/*/config.json}]");
    let excluding = git("directories: [{path: teams/R*, exclude: true}, {path: teams/*}]");
    let prefixed = |value: &str| {
        git(&format!(
            "pathParamPrefix: t, directories: [{{path: teams/blue}}], values: {{v: '{value}'}}"
        ))
    };
    let matrix = |parameter: &str| {
        let second = git(&format!("files: [{{path: 'teams/{parameter}/*.json'}}]"));
        format!("{{matrix: {{generators: [{{list: {{elements: [{{team: blue}}]}}}}, {second}]}}}}")
    };
    let cases: [(bool, &str, &str, &[&str]); 15] = [
        (true, list, "{{.a}}-{{ .values.b }}", &["p-q", "r-s"]),
        (false, list, "{{ a }}", &["p", "r"]),
        (true, &directories, "{{.path.basenameNormalized}}", &["blue", "red-team"]),
        (false, &excluding, "{{path[0]}}-{{path.basename}}", &["teams-blue"]),
        (true, &excluding, "a {{- index .path.segments 1}}", &["ablue"]),
        (true, &git("directories: [{path: 'teams/[^R]*'}]"), "{{.path.basename}}", &["blue"]),
        (true, &git("directories: [{path: 'teams/[!b]*'}]"), "{{.path.basename}}", &["blue"]),
        (true, &git("files: [{path: teams/blue/}]"), "a{{.id.k}}", &["a2", "ax"]),
        (true, &files, "a{{.id.k}}", &["a1.5", "a2", "ax"]),
        (false, &files, "a{{id.k}}", &["a1.5", "a2", "ax"]),
        (true, &prefixed("{{.t.path.basename}}"), "{{.values.v}}", &["blue"]),
        (false, &prefixed("{{t.path.basename}}"), "{{values.v}}", &["blue"]),
        (true, &matrix("{{.team}}"), "{{.team}}{{.id.k}}", &["blue2", "bluex"]),
        (false, &matrix("{{team}}"), "{{team}}{{id.k}}", &["blue2", "bluex"]),
        (false, "{list: {elements: [{values: {b: q}}]}}", "{{values.b}}", &["q"]),
    ];
    for (is_go, generator, namespace, expected) in cases {
        let set = application_set(is_go, generator, namespace);
        assert_eq!(list_namespaces(&set).expect(&set), expected, "{set}");
    }
    for (is_go, generator, namespace, reason) in [
        (true, list, "{{ .a | slugify }}", "`{{ slugify }}`"),
        (true, list, "same", "more than once"),
        (true, "{clusters: {}}", "{{.name}}", "`clusters`"),
        (false, "{list: {elements: [{a: 1}]}}", "{{a}}", "not a string"),
        (true, "{list: {elements: [{a: b}]}, selector: {}}", "{{.a}}", "`selector`"),
    ] {
        let set = application_set(is_go, generator, namespace);
        // Manifests that the Application does not modify would be validated as plain files.
        let set = set.replace("path: shoots", "path: shoots, kustomize: {namePrefix: a}");
        let warning = list_namespaces(&set).expect_err(&set);
        assert!(warning.contains(reason), "{warning}");
    }
}

#[test]
fn a_directory_source_reads_the_files_that_argo_cd_reads() {
    let source = "path: garden, directory: {recurse: true, exclude: '{drafts/*,*.tmp.yaml}'}";
    let dir = repository(&[("apps/garden.yaml", &application("garden", source, PRUNE))]);
    let invalid = shoot("1.20.0").replace("name: web", "name: api");
    let skipped = format!("# +argocd:skip-file-rendering\n{invalid}");
    let unknown_version = &["shoot/unknown-kubernetes-version"][..];
    assert_failures(
        &dir,
        &[
            (("garden/team/api.yaml", "", &invalid), unknown_version),
            (("garden/drafts/old/api.yaml", "", &invalid), &[]),
            (("garden/team/api.tmp.yaml", "", &invalid), &[]),
            (("garden/api.yaml", "", &skipped), &[]),
            (("garden/api.jsonnet", "", "{}"), &[UNKNOWN]),
            (("apps/garden.yaml", "path: garden", "path: gardn"), &[UNKNOWN]),
            (("apps/garden.yaml", "name: live", "name: next"), &[UNKNOWN]),
        ],
    );
}

#[test]
#[ignore = "slow in a debug build"]
fn unsupported_settings_are_unknown_only_if_their_application_is_affected() {
    let replace = "syncPolicy: {syncOptions: [Replace=true]}";
    let applications = [
        application("garden", "path: garden", ""),
        application("replaced", "path: replaced", replace),
        application("pinned", "path: pinned, targetRevision: v1.0.0", ""),
        application("plugin", "path: plugin, plugin: {name: sops}", ""),
        application("cache", "chart: redis, targetRevision: 7.0.0", ""),
        application("other", "path: other, plugin: {name: tanka}", ""),
    ];
    let named = |name: &str| shoot("1.33.4").replace("name: web", &format!("name: {name}"));
    let dir = repository(&[
        ("apps/all.yaml", &applications.concat()),
        ("replaced/a.yaml", &named("a")),
        ("pinned/b.yaml", &named("b")),
        ("plugin/c.yaml", &named("c")),
        ("other/main.jsonnet", "{}"),
    ]);
    let resize = |file| (file, "maximum: 2", "maximum: 3");
    let annotated = "metadata:\n  annotations: {argocd.argoproj.io/sync-options: Replace=true}\n";
    assert_failures(
        &dir,
        &[
            (resize("garden/web.yaml"), &[]),
            (resize("replaced/a.yaml"), &[UNKNOWN]),
            (resize("plugin/c.yaml"), &[UNKNOWN]),
            (("garden/web.yaml", "metadata:\n", annotated), &[UNKNOWN]),
            (("apps/all.yaml", "v1.0.0", "v1.1.0"), &[UNKNOWN]),
            (("apps/all.yaml", "sops", "vault"), &[UNKNOWN]),
            (("apps/all.yaml", "project: default", "future: true"), &[UNKNOWN]),
            (("apps/all.yaml", "project: default", "project: shop"), &[]),
            (("apps/all.yaml", "7.0.0", "8.0.0"), &[]),
            (("apps/all.yaml", "tanka", "jsonnet"), &[]),
        ],
    );
}

#[test]
fn a_source_is_this_repository_only_if_a_remote_has_its_url() {
    let dir = repository(&[("apps/garden.yaml", &application("garden", "path: garden", ""))]);
    let edit = ("apps/garden.yaml", "garden}", "garden, directory: {recurse: true}}");
    git(&dir, &["remote", "add", "origin", URL]);
    for (url, expected) in [
        ("git@Git.Example:acme/garden", &[][..]),
        ("/srv/mirror", &[]),
        ("https://git.example/other/garden.git", &[UNKNOWN]),
    ] {
        git(&dir, &["remote", "set-url", "origin", url]);
        assert_failures(&dir, &[(edit, expected)]);
    }
}

#[test]
fn each_destination_is_a_landscape() {
    let deploy = |name: &str| {
        application(name, &format!("path: {name}"), "")
            .replace("{name: live, namespace: garden-shop}", &format!("{{name: {name}}}"))
    };
    let dir = repository(&[
        ("apps/garden.yaml", &deploy("garden")),
        ("apps/canary.yaml", &deploy("canary")),
        ("canary/profile.yaml", &fixture("profile.yaml")),
        ("canary/web.yaml", &shoot("1.34.1")),
    ]);
    let retire = |file| (file, "    - {version: 1.33.4}\n", "");
    let assert_separate = || {
        assert!(failing(&check_edits(&dir, &[retire("canary/profile.yaml")])).is_empty());
        assert!(!failing(&check_edits(&dir, &[retire("garden/profile.yaml")])).is_empty());
    };
    assert_separate();
    dir.run(&["init"]);
    commit(&dir);
    assert_separate();
}

#[test]
fn a_new_application_needs_no_change_to_the_proposed_configuration() {
    let dir = repository(&[("apps/garden.yaml", &application("garden", "path: garden", ""))]);
    dir.run(&["init"]);
    commit(&dir);
    dir.write("apps/lab.yaml", application("lab", "path: lab", ""));
    let lab = shoot_without_namespace().replace("name: web", "name: lab");
    dir.write("lab/shoot.yaml", &lab);
    assert!(failures(&dir).is_empty());
    dir.write("lab/shoot.yaml", lab.replace("m5.large", "m0.large"));
    assert_eq!(Vec::from_iter(failures(&dir)), ["shoot/unknown-machine-type"]);
}

#[test]
#[ignore = "requires helm"]
fn helm_values_have_the_precedence_of_argo_cd() {
    let old = "version: 1.32.9";
    let new = "version: 1.33.4";
    let parameter = |version| format!("parameters: [{{name: version, value: {version}}}]");
    let dir = chart_repository(&[
        ("app.yaml", &application("web", "path: chart, helm: {}", "")),
        ("env/web.yaml", old),
        ("env/z.yaml", new),
        ("env/live/web.yaml", old),
        ("env/version.txt", "1.32.9"),
    ]);
    for (helm, is_downgrade) in [
        ("valueFiles: [../env/web.yaml]".to_owned(), true),
        ("valueFiles: [/env/$ARGOCD_APP_NAME.yaml]".to_owned(), true),
        ("valueFiles: ['/env/*.yaml']".to_owned(), false),
        ("valueFiles: [/env/web.yaml, '/env/*.yaml', /env/web.yaml]".to_owned(), false),
        ("valueFiles: ['/env/*.yaml', /env/web.yaml]".to_owned(), true),
        ("valueFiles: ['/env/z*.yaml', '/env/*.yaml']".to_owned(), true),
        ("valueFiles: ['/env/**/*.yaml']".to_owned(), true),
        ("valueFiles: [none.yaml], ignoreMissingValueFiles: true".to_owned(), false),
        (format!("valueFiles: [/env/web.yaml], values: '{new}'"), false),
        (format!("values: '{old}', valuesObject: {{a: b}}"), false),
        (format!("valuesObject: {{{new}}}, {}", parameter("1.32.9")), true),
        (format!("valuesObject: {{{old}}}, {}", parameter("1.33.4")), false),
        (parameter("'1.33.4,version=1.33.4'"), false),
        ("fileParameters: [{name: version, path: /env/version.txt}]".to_owned(), true),
    ] {
        let report = check_edits(&dir, &[("app.yaml", "helm: {}", &format!("helm: {{{helm}}}"))]);
        let rules = failing(&report);
        assert_eq!(rules.contains(&DOWNGRADE), is_downgrade, "{helm}: {rules:?}");
        assert_eq!(rules.is_empty(), !is_downgrade && !helm.contains(",version"), "{helm}");
    }
    let overrides = format!("helm: {{{}}}", parameter("1.32.9"));
    let escaping = "helm: {fileParameters: [{name: 'a=../x,b', path: /env/z.yaml}]}";
    assert_failures(
        &dir,
        &[
            (("chart/.argocd-source-web.yaml", "", &overrides), &[DOWNGRADE]),
            (("chart/.argocd-source-api.yaml", "", &overrides), &[]),
            (("app.yaml", "helm: {}", escaping), &[UNKNOWN]),
            (("app.yaml", "helm: {}", "helm: {releaseName: '{{ now }}'}"), &[UNKNOWN]),
        ],
    );
    dir.write("chart/values.schema.json", r#"{"required": ["owner"]}"#);
    let ran = dir.run(&["check", "--base", "main"]);
    assert!(ran.exit.code() == 2 && ran.stderr.contains("owner"), "{}", ran.stderr);
}

#[test]
#[ignore = "requires helm"]
fn applications_in_a_chart_are_followed_and_unrelated_ones_pass() {
    let child = application(
        "{{ .name }}",
        "path: {{ .path }}, helm: {parameters: [{name: version, value: {{ .version }} }]}",
        "",
    );
    let template = format!("{{{{- range .Values.apps }}}}\n{child}{{{{- end }}}}\n");
    let values = "apps:\n- {name: web, path: chart, version: 1.33.4}\n- {name: page, path: site, version: 2.0.0}\n";
    let broken = format!(
        "{CHART}dependencies: [{{name: lib, version: 1.0.0, repository: 'https://charts.example'}}]\n"
    );
    let roots = [application("root", "path: apps", ""), application("tools", "path: tools", "")];
    let dir = chart_repository(&[
        ("root.yaml", &roots.concat()),
        ("apps/Chart.yaml", CHART),
        ("apps/values.yaml", values),
        ("apps/templates/apps.yaml", &template),
        ("site/Chart.yaml", &broken),
        ("tools/Chart.yaml", &broken),
        ("tools/templates/app.yaml", &application("{{ .Values.a }}", "chart: redis", "")),
    ]);
    assert_failures(
        &dir,
        &[
            (("apps/values.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]),
            (("apps/values.yaml", "1.33.4", "1.34.1"), &[]),
            (("apps/values.yaml", "2.0.0", "3.0.0"), &[]),
            (("tools/templates/app.yaml", "redis", "valkey"), &[]),
        ],
    );
}

#[test]
#[ignore = "requires helm"]
fn an_application_that_a_helm_source_mirrors_is_checked_once() {
    let helm = "{helm: {chart: chart, namespace: garden-shop, values: [env/web.yaml]}}";
    let source = "path: chart, helm: {valueFiles: [../env/web.yaml]}";
    for others in ["{path: garden}", "{path: garden}, {argo-cd: apps}"] {
        let config = format!("landscapes: [{{name: live, sources: [{helm}, {others}]}}]");
        let dir = chart_repository(&[
            (".cpcap.yaml", &config),
            ("apps/web.yaml", &application("web", source, "")),
            ("env/web.yaml", "version: 1.33.4\n"),
        ]);
        assert_failures(
            &dir,
            &[
                (("env/web.yaml", "1.33.4", "1.34.1"), &[]),
                (("env/web.yaml", "1.33.4", "1.32.9"), &[DOWNGRADE]),
                (("apps/web.yaml", "../env", "/env"), &[]),
            ],
        );
    }
}
