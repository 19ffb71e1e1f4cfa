//! What the probes of values and patches may cost, and what their findings may show.

use std::os::unix::fs::PermissionsExt as _;

use super::layout::{Layout, read_fixture};
use crate::common::{Dir, copy_stages, formats, git};

/// Runs a command, and counts the renderers that it starts.
pub(super) fn count_renders(dir: &Dir, command: &str) -> usize {
    let path = std::env::var("PATH").unwrap();
    let bin = Dir::new();
    let log = bin.path().join("log");
    for program in ["helm", "kustomize"] {
        bin.write(
            program,
            format!(
                "#!/bin/sh\necho >> '{}'\nPATH='{path}' exec {program} \"$@\"\n",
                log.display()
            ),
        );
        std::fs::set_permissions(bin.path().join(program), std::fs::Permissions::from_mode(0o755))
            .unwrap();
    }
    dir.run_with(
        &Vec::from_iter(command.split(' ')),
        "",
        &[("PATH", bin.path().to_str().unwrap())],
    );
    std::fs::read(log).unwrap_or_default().len()
}

#[test]
#[ignore = "needs helm and kustomize"]
fn the_number_of_renders_does_not_depend_on_the_mistakes() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let entry = |index| format!("  - name: v{index}\n    clas: standard\n    usable: maybe\n");
    let entries = String::from_iter((0..100).map(entry));
    let mistaken = profile
        .replace("  volumeTypes:\n", &format!("  volumeTypes:\n{entries}"))
        .replace("\"1592.90\"", "1592.90");
    for layout in Layout::RENDERED {
        let dir = layout.create();
        // `table` loads the same sources, and probes nothing.
        let needed = count_renders(&dir, "table");
        assert_eq!(count_renders(&dir, "lint"), needed, "{layout:?}");
        dir.write(layout.file(), layout.convert(&mistaken));
        git(dir.path(), &["commit", "-qam", "Make mistakes"]);
        let renders = count_renders(&dir, "lint") - needed;
        assert!((1..=17).contains(&renders), "{layout:?}: {renders}");
        assert_eq!(git(dir.path(), &["status", "--porcelain"]), "");
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_warning_about_several_landscapes_takes_no_further_render() {
    for (layout, candidate) in [("chart", "chart@live#"), ("overlays", "live#")] {
        let dir = copy_stages(layout);
        git(dir.path(), &["init", "-q", "-b", "main"]);
        assert_eq!(count_renders(&dir, "lint"), 2, "{layout}");
        assert_eq!(count_renders(&dir, "lint --format sarif"), 2, "{layout}");
        let report = dir.run(&["lint"]).stdout;
        assert!(report.contains("shoot/ambiguous-profile"), "{report}");
        assert!(report.contains(&format!("{candidate}CloudProfile/example")), "{report}");
    }
}

#[test]
#[ignore = "needs helm"]
fn no_excerpt_of_values_shows_what_feeds_a_secret() {
    const PLANTED: &str = "Zq7planted9";
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let dir = Layout::Secret.create();
    dir.write("chart/templates/login.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {a: {{ quote .Values.phrase }}}\n");
    // No key says that the value is secret, and it is next to each finding.
    let values = Layout::Secret.convert(&profile).replace("  type: aws\n", "")
        + "  type: aws\nphrase: VALUE\n";
    for (old, new) in [
        ("type: aws", "type: [aws]"),
        ("type: aws", "tpye: aws"),
        ("type: aws", "type: gcp\n  type: aws"),
        ("type: aws", "type: aws\n  caBundle: x # VALUE"),
        ("type: aws", "type aws"),
        ("VALUE", "*VALUE"),
        ("VALUE", "\"VALUE"),
        ("VALUE", "a: VALUE"),
        ("phrase: ", "phrase "),
    ] {
        dir.write("live.yaml", values.replace(old, new).replace("VALUE", PLANTED));
        for format in formats("lint") {
            let ran = dir.run(&["lint", "--format", &format]);
            assert!(ran.stdout.contains("live.yaml"), "{new} in {format}: {}", ran.stdout);
            let output = ran.stdout + &ran.stderr;
            assert!(!output.contains(PLANTED), "{new} in {format}: {output}");
        }
        let ran = dir.run(&["check", "--base", "main", "--expand"]);
        let output = ran.stdout + &ran.stderr;
        assert!(!output.contains(PLANTED), "{new}: {output}");
    }
}

#[test]
#[ignore = "needs helm"]
fn findings_in_templates_share_one_render() {
    let create = |count: usize| {
        let dir = Dir::new();
        dir.write(".cpcap.yaml", "landscapes: [{name: live, sources: [{helm: {chart: chart}}]}]\n");
        dir.write("chart/Chart.yaml", "apiVersion: v2\nname: shoots\nversion: 1.0.0\n");
        dir.write("chart/values.yaml", "region: eu\n");
        for index in 0..count {
            dir.write(
                &format!("chart/templates/s{index}.yaml"),
                format!(
                    "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\n\
                     metadata: {{name: s{index}, namespace: garden-a}}\nspec:\n  \
                     region: {{{{ .Values.region }}}}\n  cloudProfileName: missing{index}\n  \
                     vendorField{index}: 1\n"
                ),
            );
        }
        git(dir.path(), &["init", "-q"]);
        dir
    };
    let several = create(4);
    let report = several.run(&["lint", "-f", "compact"]).stdout;
    for index in 0..4 {
        let line = format!("chart/templates/s{index}.yaml:7:3: error[schema/unknown-field]");
        assert!(report.contains(&line), "{report}");
    }
    assert!(!report.contains("best guess"), "{report}");
    assert_eq!(count_renders(&several, "lint"), count_renders(&create(1), "lint"));
}

#[test]
#[ignore = "needs helm"]
fn one_render_clears_all_similar_keys_that_are_read() {
    const NAMES: [&str; 4] = ["region", "purpose", "seedName", "cloudProfileName"];
    let create = |count: usize| {
        let dir = Dir::new();
        let source = "{helm: {chart: chart, values: [live.yaml]}}";
        dir.write(".cpcap.yaml", format!("landscapes: [{{name: live, sources: [{source}]}}]\n"));
        dir.write("chart/Chart.yaml", "apiVersion: v2\nname: shoots\nversion: 1.0.0\n");
        let mut template = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata:\n  \
                            name: web\n  namespace: garden-a\n  annotations:\n    \
                            {{- toYaml .Values.notes | nindent 4 }}\nspec:\n"
            .to_owned();
        let mut values = "notes:\n".to_owned();
        for name in NAMES {
            template += &format!("  {name}: {{{{ .Values.{name} | default \"testing\" }}}}\n");
        }
        // Each of these keys would have an effect at the top level too.
        for name in &NAMES[..count] {
            values += &format!("  {name}: development\n");
        }
        dir.write("chart/templates/shoot.yaml", template);
        dir.write("chart/values.yaml", NAMES.map(|name| format!("{name}: \"\"\n")).concat());
        dir.write("live.yaml", values);
        git(dir.path(), &["init", "-q"]);
        dir
    };
    let several = create(4);
    let report = several.run(&["lint", "-f", "compact", "--level", "note"]).stdout;
    assert!(!report.contains("yaml/"), "{report}");
    assert_eq!(count_renders(&several, "lint"), count_renders(&create(2), "lint"));
}
