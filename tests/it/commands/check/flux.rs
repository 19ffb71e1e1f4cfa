//! Changes that reach a Shoot through Flux, in repositories without a configuration file.

use super::sources::{
    DOWNGRADE, REPLACE_UNUSED_VERSION, RESIZE, UNKNOWN, assert_edit, chart_repository,
    flux_kustomization, helm_release, repository, shoot,
};

const GARDEN: &str = "cluster/garden.yaml";
const PATCH: &str = "[{target: {kind: Shoot}, patch: '[{\"op\": \"replace\", \"path\": \"/spec/kubernetes/version\", \"value\": \"1.33.4\"}]'}]";

fn downgrade(file: &str) -> (&str, &str, &str) {
    (file, "1.33.4", "1.32.9")
}

fn values(kind: &str, data: &str) -> String {
    let field = if kind == "Secret" { "stringData" } else { "data" };
    format!(
        "apiVersion: v1\nkind: {kind}\nmetadata: {{name: settings, namespace: flux-system}}\n{field}: {data}\n"
    )
}

#[test]
fn variables_come_from_the_kustomization_and_from_config_maps() {
    let template = shoot("'${VERSION}'");
    let inline =
        flux_kustomization("garden", "./garden", "postBuild: {substitute: {VERSION: 1.33.4}}");
    let dir = repository(&[("garden/web.yaml", &template), (GARDEN, &inline)]);
    assert_edit(&dir, downgrade(GARDEN), &[DOWNGRADE]);
    assert_edit(&dir, (GARDEN, "10m", "5m"), &[]);
    assert_edit(&dir, REPLACE_UNUSED_VERSION, &[]);

    // Another Kustomization creates the ConfigMap.
    let from = "postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}";
    let dir = repository(&[
        ("garden/web.yaml", &template),
        ("cluster/root.yaml", &flux_kustomization("root", "cluster", "")),
        (GARDEN, &flux_kustomization("garden", "garden", from)),
        ("cluster/settings.yaml", &flux_kustomization("settings", "settings", "")),
        ("settings/live.yaml", &values("ConfigMap", "{VERSION: 1.33.4}")),
    ]);
    assert_edit(&dir, downgrade("settings/live.yaml"), &[DOWNGRADE]);
}

#[test]
fn a_variable_from_a_secret_is_unknown_and_is_not_printed() {
    let from = "postBuild: {substituteFrom: [{kind: Secret, name: settings}]}";
    let dir = repository(&[
        ("garden/web.yaml", &shoot("'${VERSION}'")),
        (GARDEN, &flux_kustomization("garden", "garden", from)),
        ("cluster/secret.yaml", &values("Secret", "{VERSION: hunter2}")),
    ]);
    assert_edit(&dir, ("cluster/secret.yaml", "hunter2", "hunter3"), &[UNKNOWN]);
    let ran = dir.run(&["lint", "--render", "--level", "note"]);
    assert!(!(ran.stdout + &ran.stderr).contains("hunter2"));
}

#[test]
fn a_missing_path_or_a_syntax_error_is_not_a_removal() {
    let dir = repository(&[(GARDEN, &flux_kustomization("garden", "./garden", ""))]);
    assert_edit(&dir, (GARDEN, "./garden", "./gardn"), &[UNKNOWN]);
    assert_edit(&dir, (GARDEN, "10m", "[10m"), &[UNKNOWN]);
}

#[test]
fn clusters_that_define_the_same_objects_are_separate_landscapes() {
    let cluster = |version| {
        flux_kustomization(
            "garden",
            "garden",
            &format!("postBuild: {{substitute: {{VERSION: {version}}}}}"),
        )
    };
    let dir = repository(&[
        ("garden/web.yaml", &shoot("'${VERSION}'")),
        ("clusters/canary/garden.yaml", &cluster("1.33.4")),
        ("clusters/live/garden.yaml", &cluster("1.32.9")),
    ]);
    assert_edit(&dir, downgrade("clusters/canary/garden.yaml"), &[DOWNGRADE]);
    assert_edit(&dir, ("clusters/live/garden.yaml", "1.32.9", "1.33.4"), &[]);
    super::git(&dir, &["mv", "clusters/canary", "clusters/test"]);
    assert_edit(&dir, downgrade("clusters/test/garden.yaml"), &[DOWNGRADE]);
}

#[test]
#[ignore = "requires kustomize"]
fn patches_components_and_namespaces_are_applied() {
    let template = shoot("1.32.9");
    let patched = flux_kustomization("garden", "garden", &format!("patches: {PATCH}"));
    let dir = repository(&[("garden/web.yaml", &template), (GARDEN, &patched)]);
    assert_edit(&dir, downgrade(GARDEN), &[DOWNGRADE]);
    assert_edit(&dir, (GARDEN, "patches", "# patches"), &[DOWNGRADE]);
    assert_edit(&dir, RESIZE, &[]);

    let component = format!(
        "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: {PATCH}\n"
    );
    let spec = "components: [../upgrade]\n  targetNamespace: garden-other";
    let dir = repository(&[
        ("garden/web.yaml", &template),
        ("garden/kustomization.yaml", "resources: [web.yaml]\n"),
        ("upgrade/kustomization.yaml", &component),
        (GARDEN, &flux_kustomization("garden", "garden", spec)),
        // The remote resource is dropped from the build, and never fetched.
        (
            "cluster/kustomization.yaml",
            "resources: [garden.yaml, 'http://127.0.0.1:9/v1/addon.yaml']\n",
        ),
    ]);
    assert_edit(&dir, downgrade("upgrade/kustomization.yaml"), &[DOWNGRADE]);
    assert_edit(&dir, ("cluster/kustomization.yaml", "v1", "v2"), &[]);
    let ran = dir.run(&["resolve", "--render"]);
    assert!(ran.stdout.starts_with("Shoot garden-other/web "), "{}", ran.stdout);
}

#[test]
#[ignore = "requires helm and kustomize"]
fn releases_get_their_values_and_post_renderers() {
    let release = |spec: &str| helm_release("web", "./chart", spec);
    let dir = chart_repository(&[(GARDEN, &release("values: {version: 1.33.4}"))]);
    assert_edit(&dir, downgrade(GARDEN), &[DOWNGRADE]);
    assert_edit(&dir, downgrade("chart/values.yaml"), &[]);

    let dir = chart_repository(&[(
        GARDEN,
        &release(&format!("postRenderers: [{{kustomize: {{patches: {PATCH}}}}}]")),
    )]);
    assert_edit(&dir, downgrade(GARDEN), &[DOWNGRADE]);

    for (kind, reference, data) in [
        ("ConfigMap", "", "{values.yaml: 'version: 1.33.4'}"),
        ("Secret", ", valuesKey: kube, targetPath: version", "{kube: 1.33.4}"),
    ] {
        let spec = format!("valuesFrom: [{{kind: {kind}, name: settings{reference}}}]");
        let dir = chart_repository(&[
            (GARDEN, &release(&spec)),
            ("cluster/values.yaml", &values(kind, data)),
        ]);
        assert_edit(&dir, downgrade("cluster/values.yaml"), &[DOWNGRADE]);
    }
}

#[test]
#[ignore = "requires helm and kustomize"]
fn an_overlay_can_patch_a_release() {
    let patch = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
                 metadata: {name: web, namespace: flux-system}\nspec: {values: {version: 1.33.4}}\n";
    let dir = chart_repository(&[
        ("base/release.yaml", &helm_release("web", "chart", "values: {version: 1.32.9}")),
        ("base/kustomization.yaml", "resources: [release.yaml]\n"),
        ("live/kustomization.yaml", "resources: [../base]\npatches: [{path: patch.yaml}]\n"),
        ("live/patch.yaml", patch),
        (GARDEN, &flux_kustomization("garden", "live", "")),
    ]);
    assert_edit(&dir, downgrade("live/patch.yaml"), &[DOWNGRADE]);
}

#[test]
fn a_remote_chart_is_unknown_if_its_values_look_like_a_profile() {
    let remote = |name: &str, spec: &str| {
        helm_release(name, name, spec).replace("GitRepository", "HelmRepository")
    };
    let dir = repository(&[
        ("cluster/cache.yaml", &remote("redis", "values: {size: small}")),
        (GARDEN, &remote("landscape", "values: {machineTypes: [small]}")),
    ]);
    assert_edit(&dir, ("cluster/cache.yaml", "small", "large"), &[]);
    assert_edit(&dir, (GARDEN, "small", "large"), &[UNKNOWN]);
    assert_edit(&dir, RESIZE, &[]);
}

#[test]
fn a_config_map_that_flux_does_not_deploy_is_used_if_it_is_the_only_one() {
    let from = "postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}";
    let template = shoot("'${VERSION}'");
    let garden = flux_kustomization("garden", "garden", from);
    let settings = values("ConfigMap", "{VERSION: 1.33.4}");
    let files = [
        ("garden/web.yaml", &*template),
        (GARDEN, &garden),
        ("a/settings.yaml", &settings),
        ("b/settings.yaml", &settings),
    ];
    assert_edit(&repository(&files[..3]), downgrade("a/settings.yaml"), &[DOWNGRADE]);
    assert_edit(&repository(&files), downgrade("a/settings.yaml"), &[UNKNOWN]);
}

#[test]
fn a_directory_that_moves_to_flux_is_compared_with_its_plain_files() {
    let dir = repository(&[
        (GARDEN, &flux_kustomization("garden", "garden", "")),
        ("team/other.yaml", &shoot("1.33.4").replace("web", "other")),
    ]);
    dir.write("cluster/team.yaml", flux_kustomization("team", "team", ""));
    assert_edit(&dir, downgrade("team/other.yaml"), &[DOWNGRADE]);
}

#[test]
fn a_path_with_an_unknown_variable_is_not_guessed() {
    let dir = repository(&[(GARDEN, &flux_kustomization("garden", "./${CLUSTER}", ""))]);
    assert_edit(&dir, (GARDEN, "CLUSTER", "OTHER"), &[UNKNOWN]);
}
