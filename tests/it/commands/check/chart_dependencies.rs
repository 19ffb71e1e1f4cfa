//! cpcap renders what Helm would install after `helm dependency build`.

use std::net::TcpListener;
use std::process::{Command, Output};

use super::{assert_report, commit, fixture, git, replace_in, report_with};
use crate::common::Dir;

const RESIZED: &str = "✓ Passed: garden-shop/web resizes pool main from 1–2 to 1–3 nodes";
const LFS_POINTER: &str = "version https://git-lfs.github.com/spec/v1\noid sha256:1\nsize 9\n";

fn helm(dir: &Dir, args: &[&str]) -> Output {
    let home = Dir::new();
    let homes =
        ["HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"].map(|name| (name, home.path()));
    Command::new("helm").args(args).envs(homes).current_dir(dir.path()).output().unwrap()
}

fn build(dir: &Dir) -> bool {
    helm(dir, &["dependency", "build", "--skip-refresh", "app"]).status.success()
}

fn repository(pin: &str) -> Dir {
    let chart = format!(
        "apiVersion: v2\nname: app\nversion: 0.1.0\ndependencies:\n\
         - {{name: shoot, alias: web, version: '{pin}', repository: 'file://../lib'}}\n"
    );
    let template = fixture("shoot.yaml").replace("maximum: 2", "maximum: {{ .Values.maximum }}");
    Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: a, sources: [path: p.yaml, helm: {chart: app}]}]"),
        ("p.yaml", &fixture("profile.yaml")),
        ("app/Chart.yaml", &chart),
        ("app/values.yaml", "web: {maximum: 2}\n"),
        ("lib/Chart.yaml", "apiVersion: v2\nname: shoot\nversion: 1.0.0\n"),
        ("lib/values.yaml", "maximum: 9\n"),
        ("lib/templates/shoot.yaml", &template),
    ])
}

#[test]
#[ignore = "requires helm"]
fn a_new_version_has_to_meet_the_pin_and_the_lock() {
    for (pin, is_locked) in [("1.0.0", false), ("1.0.0", true), ("1.x", false), ("1.x", true)] {
        let dir = repository(pin);
        dir.write(".gitignore", "charts/\n");
        assert!(!is_locked || build(&dir));
        commit(&dir);
        replace_in(&dir, "lib/Chart.yaml", "1.0.0", "1.1.0");
        replace_in(&dir, "app/values.yaml", "2", "3");
        let ran = dir.run(&["check"]);
        let expected = if build(&dir) { (0, true) } else { (2, false) };
        assert_eq!(
            (ran.exit.code(), ran.stdout.starts_with(RESIZED)),
            expected,
            "{pin} {is_locked}"
        );
    }
}

#[test]
#[ignore = "requires helm"]
fn leftovers_of_a_build_change_no_report() {
    let dir = repository("1.x");
    commit(&dir);
    assert!(build(&dir));
    replace_in(&dir, "lib/Chart.yaml", "1.0.0", "1.1.0");
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    let with_leftovers = report_with(&dir, &[]);
    git(&dir, &["clean", "-fd"]);
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
    assert_eq!(with_leftovers, report_with(&dir, &[]));
}

#[test]
#[ignore = "requires helm"]
fn each_chart_has_its_own_helmignore() {
    let patterns = [
        "shoot.yaml",
        "s*.y?ml",
        "/shoot.yaml",
        "templates/",
        "shoot.yaml/",
        "templates/*",
        "/*/s*",
        "[^s]hoot.yaml",
        "# shoot.yaml",
        "!*.yaml",
    ];
    for file in ["app/.helmignore", "lib/.helmignore"] {
        for pattern in patterns
            .iter()
            .filter(|pattern| file.starts_with("lib") || !pattern.contains(['!', '*']))
        {
            let dir = repository("1.0.0");
            dir.write(file, pattern);
            commit(&dir);
            let has_shoot = dir.run(&["resolve"]).stdout.contains("garden-shop/web");
            assert!(build(&dir));
            let output = String::from_utf8(helm(&dir, &["template", "app"]).stdout).unwrap();
            assert_eq!(has_shoot, output.contains("kind: Shoot"), "{file}: {pattern}");
        }
    }
}

#[test]
#[ignore = "requires helm"]
fn an_unavailable_file_matters_only_if_helm_may_read_it() {
    for (file, helper, is_read) in [
        ("lib/docs/guide.pdf", "{{ .Files.Get `a` }}", false),
        ("lib/icon.png", "{{ .Files.Get `a` }}", false),
        ("lib/data.bin", "", false),
        ("lib/data.bin", "{{ .Files.Get `a` }}", true),
        ("lib/templates/other.yaml", "", true),
    ] {
        let dir = repository("1.0.0");
        dir.write("lib/.helmignore", "docs/\n");
        dir.write("lib/templates/_helpers.tpl", helper);
        dir.write(file, LFS_POINTER);
        commit(&dir);
        replace_in(&dir, "app/values.yaml", "2", "3");
        let expected = if is_read { format!("cannot read {file}") } else { RESIZED.to_owned() };
        assert_report(&dir, &[], if is_read { "✗" } else { RESIZED }, &expected);
    }
}

#[test]
#[ignore = "requires helm"]
fn an_edit_that_breaks_the_build_has_no_tick() {
    let edits: [fn(&Dir); 5] = [
        |dir| {
            for file in ["app/Chart.yaml", "app/Chart.lock", "lib/Chart.yaml"] {
                replace_in(dir, file, "1.0.0", "1.1.0");
            }
        },
        |dir| replace_in(dir, "app/Chart.yaml", "'1.0.0'", "^1.0.0"),
        |dir| replace_in(dir, "app/Chart.yaml", "version: '1.0.0', ", ""),
        |dir| dir.write("app/.helmignore", "*.tgz"),
        |dir| {
            git(dir, &["mv", "lib", "inner"]);
            let dependencies = "[{name: shoot, version: 1.0.0, repository: 'file://../inner'}]";
            dir.write(
                "lib/Chart.yaml",
                format!(
                    "{{apiVersion: v2, name: shoot, version: 1.0.0, dependencies: {dependencies}}}"
                ),
            );
        },
    ];
    for edit in edits {
        let dir = repository("1.0.0");
        dir.write(".gitignore", "charts/\n");
        assert!(build(&dir));
        commit(&dir);
        edit(&dir);
        assert_report(&dir, &[], "!", "may not install all dependencies");
        assert!(!build(&dir) || helm(&dir, &["template", "app"]).stdout.trim_ascii().is_empty());
    }
}

#[cfg(unix)]
#[test]
#[ignore = "requires helm"]
fn releases_and_revisions_share_a_build() {
    let dir = repository("1.0.0");
    let landscape = |name| {
        dir.write(&format!("{name}.yaml"), "web: {maximum: 2}\n");
        let release = format!("{{chart: app, values: [{name}.yaml]}}");
        format!("- {{name: {name}, sources: [path: p.yaml, helm: {release}]}}\n")
    };
    dir.write(".cpcap.yaml", format!("landscapes:\n{}", ["a", "b", "c"].map(landscape).concat()));
    commit(&dir);
    replace_in(&dir, "b.yaml", "2", "3");
    let (report, builds) = super::render_counts::count_calls(&dir, "helm", "dependency");
    assert!(report.starts_with('✓') && builds == 1, "{builds}: {report}");
}

#[test]
#[ignore = "requires helm"]
fn a_lock_that_helm_rejects_is_named_unless_flux_deploys_the_chart() {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
                   metadata: {name: web, namespace: flux-system}\n\
                   spec: {interval: 1m, values: {web: {maximum: 2}}, chart: {spec: {chart: app, \
                   sourceRef: {kind: GitRepository, name: flux-system}}}}\n";
    for (source, values, start, part) in [
        ("helm: {chart: app}", "app/values.yaml", "!", "is out of sync"),
        ("flux: flux", "flux/release.yaml", "✓", "from 1–2 to 1–3"),
    ] {
        let dir = repository("1.0.0");
        let config = format!("landscapes: [{{name: a, sources: [path: p.yaml, {source}]}}]");
        dir.write(".cpcap.yaml", config);
        dir.write(".gitignore", "charts/\n");
        if values.starts_with("flux") {
            dir.write(values, release);
        }
        assert!(build(&dir));
        replace_in(&dir, "app/Chart.yaml", "'1.0.0'", "^1.0.0");
        assert!(!build(&dir));
        commit(&dir);
        replace_in(&dir, values, "maximum: 2", "maximum: 3");
        assert_report(&dir, &[], start, part);
    }
}

/// Returns a listener that detects download attempts, and its URL as a chart repository.
fn listen() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let url = format!("oci://{}/charts", listener.local_addr().unwrap());
    (listener, url)
}

/// Declares the dependency `extra` in `file`, which is `Chart.yaml` or its lock file.
fn add_remote_dependency(dir: &Dir, file: &str, url: &str) {
    let entry = format!("dependencies:\n- {{name: extra, version: 1.0.0, repository: '{url}'}}\n");
    replace_in(dir, file, "dependencies:\n", &entry);
}

#[test]
#[ignore = "requires helm"]
fn a_remote_dependency_is_not_downloaded_and_its_lock_is_not_trusted() {
    let (listener, url) = listen();
    let dir = repository("1.0.0");
    dir.write(".gitignore", "charts/\n");
    assert!(build(&dir));
    let extra = Dir::with(&[("Chart.yaml", "{apiVersion: v2, name: extra, version: 1.0.0}")]);
    let package = ["package", extra.path().to_str().unwrap(), "--destination=app/charts"];
    assert!(helm(&dir, &package).status.success());
    for file in ["app/Chart.yaml", "app/Chart.lock"] {
        add_remote_dependency(&dir, file, &url);
    }
    commit(&dir);
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
    replace_in(&dir, "lib/Chart.yaml", "1.0.0", "1.1.0");
    assert_report(&dir, &[], "✗", "`helm dependency build` failed for ./lib");
    replace_in(&dir, "app/Chart.yaml", "'1.0.0'", "1.1.0");
    assert_report(&dir, &[], "✗", "app/Chart.lock does not match the dependency `shoot 1.1.0`");
    replace_in(&dir, "app/Chart.lock", "lib\n  version: 1.0.0", "lib\n  version: 1.1.0");
    assert_report(&dir, &[], "?", "has a changed lock file that was not checked");
    assert!(listener.accept().is_err());
}

#[test]
#[ignore = "requires helm"]
fn a_remote_entry_in_a_lock_or_under_a_capitalized_key_is_not_fetched() {
    let edits: [fn(&Dir, &str); 3] = [
        |dir, url| add_remote_dependency(dir, "app/Chart.lock", url),
        |dir, url| {
            let entry = format!("{{name: extra, version: 1.0.0, repository: '{url}'}}");
            replace_in(
                dir,
                "app/Chart.yaml",
                "name: app",
                &format!("name: app\nDependencies: [{entry}]"),
            );
            git(dir, &["rm", "-q", "app/Chart.lock"]);
        },
        // The dependency contains the chart.
        |dir, url| {
            git(dir, &["mv", "app", "lib/app"]);
            replace_in(dir, ".cpcap.yaml", "chart: app", "chart: lib/app");
            for file in ["lib/app/Chart.yaml", "lib/app/Chart.lock"] {
                replace_in(dir, file, "../lib", "..");
            }
            let entry = format!("{{name: extra, version: 1.0.0, repository: '{url}'}}");
            dir.write("lib/app/requirements.lock", format!("dependencies: [{entry}]"));
        },
    ];
    for edit in edits {
        let (listener, url) = listen();
        let dir = repository("1.0.0");
        dir.write(".gitignore", "charts/\n");
        assert!(build(&dir));
        commit(&dir);
        edit(&dir, &url);
        git(&dir, &["add", "-A"]);
        let ran = dir.run(&["resolve", "--render-timeout=20"]);
        assert!(ran.stdout.contains("garden-shop/web"), "{}", ran.stderr);
        assert!(listener.accept().is_err());
    }
}

#[test]
#[ignore = "requires helm"]
fn a_source_counts_as_rendered_once_its_archive_is_rebuilt() {
    let dir = repository("1.0.0");
    // Helm does not package this file as it is written.
    replace_in(
        &dir,
        "lib/Chart.yaml",
        "name: shoot",
        "name: shoot\nappVersion: 1.0\ndependencies: []",
    );
    assert!(build(&dir));
    commit(&dir);
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
    assert!(build(&dir));
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
}

#[test]
#[ignore = "requires helm"]
fn an_archive_that_lacks_the_last_edit_is_stale() {
    let dir = repository("1.0.0");
    assert!(build(&dir));
    commit(&dir);
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert!(build(&dir));
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 2", "minimum: 0");
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
}

#[test]
#[ignore = "requires helm"]
fn a_tracked_archive_has_to_follow_a_new_version() {
    let dir = repository("1.0.0");
    dir.write(".gitignore", "Chart.lock\n");
    assert!(build(&dir));
    commit(&dir);
    for file in ["app/Chart.yaml", "lib/Chart.yaml"] {
        replace_in(&dir, file, "1.0.0", "1.1.0");
    }
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert_report(&dir, &[], "!", "requires another version than charts/shoot-1.0.0.tgz");
    assert!(helm(&dir, &["dependency", "update", "--skip-refresh", "app"]).status.success());
    git(&dir, &["add", "-A"]);
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
}

#[test]
#[ignore = "requires helm"]
fn an_archive_that_the_build_deletes_has_no_tick() {
    let dir = repository("1.0.0");
    let extra = Dir::with(&[("Chart.yaml", "{apiVersion: v2, name: extra, version: 1.0.0}")]);
    let package = ["package", extra.path().to_str().unwrap(), "--destination=app/charts"];
    assert!(helm(&dir, &package).status.success());
    commit(&dir);
    replace_in(&dir, "app/values.yaml", "2", "3");
    assert_report(&dir, &[], "!", "does not declare charts/extra-1.0.0.tgz");
    assert!(build(&dir) && !dir.path().join("app/charts/extra-1.0.0.tgz").exists());
}

#[test]
#[ignore = "requires helm"]
fn a_failed_build_names_the_dependency_or_the_lock() {
    for (file, old, new, part) in [
        ("lib/values.yaml", "9", "[9", "failed for ./lib: Error: cannot load values.yaml"),
        ("lib/Chart.yaml", "1.0.0", "2.0.0", "failed for ./lib"),
        (
            "lib/Chart.yaml",
            "1.0.0",
            "1.1.0",
            "app/Chart.lock does not match the dependency `shoot`",
        ),
    ] {
        let dir = repository("1.x");
        dir.write(".gitignore", "charts/\n");
        assert!(build(&dir));
        commit(&dir);
        replace_in(&dir, file, old, new);
        assert_report(&dir, &[], &format!("✗ Failed: {file} cannot be rendered"), part);
        if part.starts_with("failed") {
            replace_in(&dir, "app/values.yaml", "2", "3");
            assert_report(&dir, &[], &format!("✗ Failed: {file} cannot be rendered"), part);
        }
    }
}

/// The Shoot's chart gets a library chart, and both charts are built.
fn repository_with_library() -> Dir {
    let dir = repository("1.0.0");
    dir.write(
        "helpers/Chart.yaml",
        "{apiVersion: v2, name: helpers, version: 2.0.0, type: library}",
    );
    dir.write("helpers/templates/_pool.tpl", "{{- define `minimum` }}1{{ end }}");
    replace_in(
        &dir,
        "lib/templates/shoot.yaml",
        "minimum: 1",
        "minimum: {{ include `minimum` . }}",
    );
    let dependency =
        "dependencies: [{name: helpers, version: 2.0.0, repository: 'file://../helpers'}]";
    replace_in(&dir, "lib/Chart.yaml", "name: shoot", &format!("name: shoot\n{dependency}"));
    assert!(build_library(&dir) && build(&dir));
    dir
}

fn build_library(dir: &Dir) -> bool {
    helm(dir, &["dependency", "build", "--skip-refresh", "lib"]).status.success()
}

#[test]
#[ignore = "requires helm"]
fn an_edit_to_a_library_has_to_reach_every_archive() {
    let dir = repository_with_library();
    commit(&dir);
    replace_in(&dir, "helpers/templates/_pool.tpl", "1", "2");
    assert_report(&dir, &[], "?", "Helm installs the archive lib/charts/helpers-2.0.0.tgz");
    assert!(build_library(&dir));
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
    assert!(build(&dir));
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
}

#[test]
#[ignore = "requires helm"]
fn the_lock_of_a_dependency_is_verified() {
    let dir = repository_with_library();
    dir.write(".gitignore", "charts/\n");
    commit(&dir);
    for file in ["helpers/Chart.yaml", "lib/Chart.yaml", "lib/Chart.lock"] {
        replace_in(&dir, file, "2.0.0", "2.1.0");
    }
    assert_report(&dir, &[], "!", "lib/Chart.yaml is rejected by `helm dependency build`");
    assert!(!build_library(&dir));
    assert!(helm(&dir, &["dependency", "update", "--skip-refresh", "lib"]).status.success());
    assert_report(&dir, &[], "✓", "");
}

#[test]
#[ignore = "requires helm"]
fn a_packaged_schema_is_enforced_or_named() {
    let limit = r#""properties": {"maximum": {"maximum": 2}}"#;
    for (header, start, part) in [
        (r#""$schema": "http://json-schema.org/schema#""#, "✗", "specifications of the schema"),
        (
            r##""$id": "urn:a:b", "$ref": "#/$defs/a", "$defs": {"a": {}}"##,
            "✗",
            "specifications of the schema",
        ),
        (r#""$ref": "other.json""#, "?", "were not validated against app/charts/shoot-1.0.0.tgz"),
    ] {
        let dir = repository("1.0.0");
        dir.write("lib/values.schema.json", format!("{{{header}, {limit}}}"));
        assert!(build(&dir));
        commit(&dir);
        replace_in(&dir, "app/values.yaml", "2", "3");
        assert_report(&dir, &[], start, part);
    }
}

#[test]
#[ignore = "requires helm"]
fn an_error_quotes_no_password_from_an_archive() {
    let dir = repository("1.0.0");
    commit(&dir);
    dir.write("lib/values.yaml", "password: '*Zq7madeUp9'\n");
    dir.write(
        "lib/templates/secret.yaml",
        "kind: Secret\nstringData:\n  a: {{ .Values.password }}\n",
    );
    assert!(build(&dir));
    git(&dir, &["add", "-A"]);
    let report = report_with(&dir, &[]);
    assert!(report.contains("`helm` failed") && !report.contains("Zq7madeUp9"), "{report}");
}

/// Moves the Shoot's chart into `app/charts`, where Helm renders it without a build.
fn repository_with_subchart(pin: &str, url: &str) -> Dir {
    let dir = repository(pin);
    std::fs::create_dir(dir.path().join("app/charts")).unwrap();
    std::fs::rename(dir.path().join("lib"), dir.path().join("app/charts/shoot")).unwrap();
    replace_in(&dir, "app/Chart.yaml", "alias: web, ", "");
    replace_in(&dir, "app/Chart.yaml", "file://../lib", url);
    replace_in(&dir, "app/values.yaml", "web", "shoot");
    dir.write(".gitignore", "*.tgz\n");
    dir
}

#[test]
#[ignore = "requires helm"]
fn an_unpacked_dependency_has_to_meet_the_pin_and_the_lock() {
    for url in ["file://charts/shoot", "file://./charts/shoot/", ""] {
        for (pin, is_locked) in [("1.0.0", false), ("1.x", false), ("1.x", !url.is_empty())] {
            let dir = repository_with_subchart(pin, url);
            assert!(!is_locked || build(&dir));
            commit(&dir);
            replace_in(&dir, "app/charts/shoot/Chart.yaml", "1.0.0", "1.1.0");
            replace_in(&dir, "app/values.yaml", "2", "3");
            let report = report_with(&dir, &[]);
            let is_built = build(&dir);
            assert_eq!(report.starts_with(RESIZED), is_built, "{url} {pin}: {report}");
            assert_eq!(report.contains("is rejected by `helm dependency build`"), !is_built);
        }
    }
}

#[test]
#[ignore = "requires helm"]
fn an_unpacked_dependency_gets_a_tick_only_if_helm_builds_it() {
    for (version, directory, is_locked, is_built) in [
        ("version: 1.x, ", "shoot", false, true),
        ("version: 1.x, ", "shoot", true, false),
        ("version: 1.x, ", "renamed", false, false),
        ("", "shoot", false, false),
    ] {
        let dir = repository_with_subchart("1.0.0", "");
        assert!(!is_locked || build(&dir));
        commit(&dir);
        replace_in(&dir, "app/Chart.yaml", "version: '1.0.0', ", version);
        replace_in(&dir, "app/values.yaml", "2", "3");
        let charts = dir.path().join("app/charts");
        std::fs::rename(charts.join("shoot"), charts.join(directory)).unwrap();
        let report = report_with(&dir, &[]);
        assert_eq!(build(&dir), is_built, "{version} {directory}");
        assert!(report.starts_with(if is_built { RESIZED } else { "!" }), "{report}");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_deployer_that_builds_nothing_accepts_any_subchart() {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
                   metadata: {name: web, namespace: flux-system}\n\
                   spec: {interval: 1m, chart: {spec: {chart: app, reconcileStrategy: Revision, \
                   sourceRef: {kind: GitRepository, name: flux-system}}}}\n";
    let application = super::argo_cd::application("web", "path: app", "");
    for (source, object) in [("flux", release), ("argo-cd", &application)] {
        let dir = repository_with_subchart("1.0.0", "file://charts/shoot");
        replace_in(&dir, ".cpcap.yaml", "helm: {chart: app}", &format!("{source}: deploy"));
        dir.write("deploy/web.yaml", object);
        commit(&dir);
        replace_in(&dir, "app/charts/shoot/Chart.yaml", "1.0.0", "1.1.0");
        replace_in(&dir, "app/values.yaml", "2", "3");
        assert_report(&dir, &[], "✓", "from 1–2 to 1–3");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_chart_that_was_never_built_may_have_any_subchart() {
    let dir = repository_with_subchart("0.1.0", "file://charts/shoot");
    commit(&dir);
    replace_in(&dir, "app/charts/shoot/Chart.yaml", "1.0.0", "1.1.0");
    replace_in(&dir, "app/values.yaml", "2", "3");
    assert_report(&dir, &[], RESIZED, "");
}

#[test]
#[ignore = "requires helm"]
fn only_the_first_nested_remote_dependency_has_no_tick() {
    let (listener, url) = listen();
    let dir = repository("1.0.0");
    dir.write(".gitignore", "charts/\n");
    commit(&dir);
    let extra = Dir::with(&[("Chart.yaml", "{apiVersion: v2, name: extra, version: 1.0.0}")]);
    let package = ["package", extra.path().to_str().unwrap(), "--destination=lib/charts"];
    assert!(helm(&dir, &package).status.success());
    replace_in(&dir, "lib/Chart.yaml", "name: shoot\n", "name: shoot\ndependencies:\n");
    add_remote_dependency(&dir, "lib/Chart.yaml", &url);
    let report = report_with(&dir, &[]);
    assert!(!report.starts_with('✓') && report.contains("has a nested dependency"), "{report}");
    git(&dir, &["commit", "-qam", "Add a library"]);
    replace_in(&dir, "app/values.yaml", "2", "3");
    assert_report(&dir, &["--base=HEAD"], RESIZED, "");
    assert!(listener.accept().is_err());
}
