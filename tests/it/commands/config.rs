//! Tests of configuration discovery and validation, `cpcap config` and `cpcap init`.

use crate::common::{Dir, golden};
use serde_json::Value;

const PROFILE: &str = include_str!("../../../testdata/examples/profile.yaml");
const VALID: &str = include_str!("../../../testdata/examples/valid.yaml");
const CHILD: &str = include_str!("../../../testdata/examples/namespaced.yaml");
/// Every setting at once.
const ALL: &str = "\
select: [all]
ignore: size
severity:
  lifecycle/dropped-on-create: error
deny: warning
gardener-version: 1.140
feature-gates:
  VersionClassificationLifecycle: true
provider-rules: off
with: [context/]
exclude: [generated/, '*.tmpl.yaml']
overrides:
- paths: [legacy/]
  ignore: [selection, design]
  severity: {all: note}
";

fn rules(stdout: &str) -> Vec<String> {
    let mut rules: Vec<String> = stdout
        .lines()
        .filter_map(|line| Some(line.split_once('[')?.1.split_once(']')?.0.to_owned()))
        .collect();
    rules.sort();
    rules.dedup();
    rules
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

#[test]
fn uses_the_nearest_configuration_file() {
    let dir = Dir::with(&[
        ("profile.yaml", PROFILE),
        ("sub/profile.yaml", PROFILE),
        ("sub/below/profile.yaml", PROFILE),
    ]);
    dir.write(".cpcap.yaml", "select: lifecycle\n");
    dir.write("sub/.cpcap.yaml", "select: capability\n");
    let groups = |cwd: &str, args: &[&str]| {
        let ran = crate::common::run_in(
            &dir.path().join(cwd),
            &[&["lint", "-f", "compact", "profile.yaml"], args].concat(),
            "",
            &[],
        );
        let mut groups: Vec<String> = rules(&ran.stdout)
            .iter()
            .map(|rule| rule.split('/').next().unwrap().to_owned())
            .collect();
        groups.dedup();
        groups
    };
    assert_eq!(groups("", &[]), ["lifecycle"]);
    assert_eq!(groups("sub", &[]), ["capability"]);
    assert_eq!(groups("sub/below", &[]), ["capability"]);
    assert_eq!(groups("sub/below", &["--config", "../../.cpcap.yaml"]), ["lifecycle"]);
    assert!(groups("sub", &["--no-config"]).len() > 2);
    let ran = dir.run(&["lint", "--config", "missing.yaml", "profile.yaml"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(
        ran.stderr
            .contains("cannot read the configuration file missing.yaml: no such file or directory"),
        "{}",
        ran.stderr
    );
}

#[test]
fn warns_about_a_misnamed_file() {
    let dir = Dir::with(&[(".cpcap.yml", "select: [lifecycle]\n"), ("sub/valid.yaml", VALID)]);
    let lint = |args: &[&str]| {
        crate::common::run_in(
            &dir.path().join("sub"),
            &[&["lint", "valid.yaml"], args].concat(),
            "",
            &[],
        )
    };
    let output = "cpcap: warning: ignoring ../.cpcap.yml; rename it to .cpcap.yaml or pass it with --config\n";
    assert_eq!(lint(&[]).stderr, output);
    assert_eq!(lint(&["--no-config"]).stderr, "");
    assert_eq!(lint(&["--config", "../.cpcap.yml"]).stderr, "");
    dir.write(".cpcap.yaml", "select: [lifecycle]\n");
    assert_eq!(lint(&[]).stderr, "");
}

#[test]
fn flags_win_over_the_file() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    dir.write(
        ".cpcap.yaml",
        "ignore: [all]\nselect: [capability]\nseverity: {capability: note}\ndeny: note\n",
    );
    let lint =
        |args: &[&str]| dir.run(&[&["lint", "-f", "compact", "profile.yaml"], args].concat());
    let plain = lint(&[]);
    assert!(
        rules(&plain.stdout).iter().all(|rule| rule.starts_with("capability/")),
        "{}",
        plain.stdout
    );
    assert!(plain.stdout.contains(": note[capability/") && !plain.stdout.contains("error["));
    assert_eq!((plain.exit.code(), lint(&["--deny", "error"]).exit.code()), (1, 0));
    assert!(lint(&["--severity", "all=error"]).stdout.contains(": error[capability/"));
    assert_eq!(rules(&lint(&["--select", "lifecycle"]).stdout), ["lifecycle/dropped-on-create"]);
    assert_eq!(lint(&["--ignore", "capability"]).stdout, "");
}

#[test]
fn exclude_and_overrides_match_paths() {
    let dir = Dir::with(&[
        ("a.yaml", PROFILE),
        ("legacy/b.yaml", PROFILE),
        ("legacy/new/c.yaml", PROFILE),
        ("generated/d.yaml", PROFILE),
    ]);
    dir.write(
        ".cpcap.yaml",
        "select: capability\nexclude: [generated/]\noverrides:\n- \
         {paths: legacy/, ignore: all}\n- \
         {paths: [legacy/new/**], select: capability/missing-flavors, severity: {all: warning}}\n",
    );
    let lines = |cwd: &str, args: &[&str]| {
        let ran = crate::common::run_in(
            &dir.path().join(cwd),
            &[&["lint", "-f", "compact"], args].concat(),
            "",
            &[],
        );
        let mut files: Vec<String> =
            ran.stdout.lines().map(|line| line.split(':').next().unwrap().to_owned()).collect();
        files.dedup();
        (files, ran.stdout)
    };
    let (files, text) = lines("", &[]);
    assert_eq!(files, ["a.yaml", "legacy/new/c.yaml"]);
    assert!(
        text.contains("warning[capability/missing-flavors]") && !text.contains("c.yaml:34"),
        "{text}"
    );
    assert_eq!(lines("legacy", &[]).0, ["new/c.yaml"], "patterns are relative to the file");
    assert_eq!(lines("", &["generated/d.yaml"]).0, ["generated/d.yaml"], "a named file is read");
    let absolute = dir.path().join("legacy/b.yaml");
    assert!(lines("", &[absolute.to_str().unwrap()]).0.is_empty());
}

#[test]
fn context_and_gates_come_from_the_file() {
    let dir = Dir::with(&[("landscape/parent.yaml", VALID), ("projects/child.yaml", CHILD)]);
    let unknown = |config: &str| {
        dir.write(".cpcap.yaml", config);
        crate::common::run_in(
            &dir.path().join("projects"),
            &["lint", "-f", "compact", "child.yaml"],
            "",
            &[],
        )
        .stdout
    };
    assert!(unknown("").contains("namespaced/unknown-parent"));
    assert!(!unknown("with: landscape\n").contains("namespaced/unknown-parent"));
    let gated = |config: &str| {
        dir.write(".cpcap.yaml", config);
        dir.run(&["lint", "-f", "compact", "landscape"]).stdout.contains("capability/disabled-gate")
    };
    assert!(!gated(""));
    assert!(gated("gardener-version: 1.140\n"));
    assert!(!gated("gardener-version: 1.140\nfeature-gates: {CloudProfileCapabilities: true}\n"));
    assert!(gated("feature-gates: {CloudProfileCapabilities: false}\n"));
}

#[test]
fn the_configuration_file_selects_the_provider_rules() {
    let page = include_str!("../../../docs/rules/provider/unused-entry.md");
    let profile = page.split("```yaml\n").nth(1).unwrap().split("```").next().unwrap();
    let provider = profile.split("\n  type: ").nth(1).unwrap().lines().next().unwrap();
    let dir = Dir::with(&[("profile.yaml", profile)]);
    let validated = |config: &str, args: &[&str]| {
        dir.write(".cpcap.yaml", config);
        dir.run(&[&["lint", "--level", "note", "-f", "compact", "profile.yaml"], args].concat())
            .stdout
            .contains("[provider/")
    };
    assert!(validated("", &[]) && validated("provider-rules: own\n", &[]));
    assert!(!validated("provider-rules: off\n", &[]) && !validated("provider-rules: 'off'\n", &[]));
    assert!(validated("provider-rules: off\n", &["--provider-rules", provider]));
}

#[test]
fn invalid_settings_are_shown_with_an_excerpt() {
    let dir = Dir::with(&[("valid.yaml", VALID)]);
    let mut shown = String::new();
    for invalid in [
        "selct: [lifecycle]\n",
        "ignore: [lifecycle, capability/empty-value-lists]\ndeny: warn\n",
        "feature_gates: {}\nseverity: {design: fatal, desing: note}\n",
        "gardener-version: latest\nfeature-gates:\n  CloudProfileCapabilitys: true\n  \
         InPlaceNodeUpdates: maybe\n",
        "gardener-version: '1.100'\nfeature-gates: {CloudProfileCapabilities: true}\n",
        "overrides:\n- ignore: [design]\n- paths: ['a[']\n  ignored: design\n",
        "overrides: {paths: legacy/}\n",
        "provider-rules: awss\n",
        "- select\n",
        "select: {a: b}\nwith: ~\nexclude: [[a]]\n",
        "select: a\nselect: b\n",
        "a: b: c\n",
        "deny: note\n---\ndeny: error\n",
    ] {
        dir.write(".cpcap.yaml", invalid);
        let ran = dir.run(&["lint", "valid.yaml"]);
        assert_eq!((ran.exit.code(), ran.stdout.as_str()), (2, ""), "{invalid}\n{}", ran.stderr);
        assert!(ran.stderr.contains("[.cpcap.yaml:"), "{invalid}: no excerpt\n{}", ran.stderr);
        shown.push_str(&ran.stderr);
        shown.push('\n');
    }
    golden("testdata/golden/config/wrong.txt", &shown);
}

#[test]
fn shows_the_source_of_each_setting() {
    let dir = Dir::with(&[(".cpcap.yaml", ALL), ("context/profile.yaml", VALID)]);
    let flags = [
        "config",
        "--ignore",
        "design",
        "--severity",
        "size=note",
        "--deny",
        "note",
        "--with",
        "more",
        "--feature-gate",
        "InPlaceNodeUpdates=true",
    ];
    let outputs = [dir.run(&["config"]), dir.run(&flags), Dir::new().run(&["config"])];
    golden("testdata/golden/config/effective.txt", &outputs.map(|ran| ran.stdout).join("\n"));
    // The output is an equivalent configuration file.
    for args in [&["config"][..], &flags] {
        let printed = dir.run(args).stdout;
        let again = Dir::with(&[(".cpcap.yaml", &printed)]).run(&["config"]);
        let values = |text: &str| {
            text.lines()
                .map(|line| line.split(" # ").next().unwrap().to_owned())
                .collect::<Vec<_>>()
        };
        assert_eq!(values(&again.stdout), values(&printed), "{}", again.stderr);
    }
}

#[test]
fn settings_are_shown_as_json() {
    let dir = Dir::with(&[(".cpcap.yaml", ALL), ("context/profile.yaml", VALID)]);
    let schema = json(&dir.run(&["schema", "settings"]).stdout);
    let validator = jsonschema::validator_for(&schema).unwrap();
    let flags = [
        "--ignore",
        "design",
        "--severity",
        "size=note",
        "--deny",
        "note",
        "--feature-gate",
        "InPlaceNodeUpdates=true",
    ];
    for (dir, flags) in [(&dir, &[][..]), (&dir, &flags), (&Dir::new(), &[])] {
        let printed = json(&dir.run(&[&["config", "--format", "json"], flags].concat()).stdout);
        let errors: Vec<String> = validator
            .iter_errors(&printed)
            .map(|error| format!("{}: {error}", error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{errors:?}");
        // JSON has the settings of the YAML, and those that YAML lists as assumptions.
        let text = dir.run(&[&["config"], flags].concat()).stdout;
        let documents = cpcap_base::yaml::read(&text);
        let tree = &documents[0].tree;
        let mut settings = printed["settings"].clone();
        for origin in printed["origins"].as_array().unwrap() {
            let path = origin["path"].as_array().unwrap();
            let (owner, key) = match (path[0].as_str().unwrap(), path.get(1)) {
                _ if origin["by"] != "default" => continue,
                (key @ ("apply-mode" | "gardener-version"), None) => (&mut settings, key),
                (key @ "feature-gates", Some(gate)) => (&mut settings[key], gate.as_str().unwrap()),
                _ => continue,
            };
            owner.as_object_mut().unwrap().remove(key);
            assert!(
                text.lines().any(|line| line.starts_with("# - ") && line.contains(key)),
                "{text}"
            );
        }
        assert_eq!(tree.to_json(tree.root().unwrap()), settings);
        assert_eq!(
            printed.get("file").and_then(Value::as_str),
            text.contains("from .cpcap.yaml").then_some(".cpcap.yaml")
        );
        // Each origin points to an existing setting.
        for origin in printed["origins"].as_array().unwrap() {
            let at = origin["path"].as_array().unwrap().iter().fold(
                &printed["settings"],
                |value, step| match step {
                    Value::String(key) => &value[key.as_str()],
                    step => &value[usize::try_from(step.as_u64().unwrap()).unwrap()],
                },
            );
            assert!(!at.is_null(), "{origin}");
        }
    }
    let item = |path: Value| {
        let printed =
            json(&dir.run(&[&["config", "--format", "json"], &flags[..]].concat()).stdout);
        printed["origins"]
            .as_array()
            .unwrap()
            .iter()
            .find(|origin| origin["path"] == path)
            .cloned()
            .unwrap()
    };
    assert_eq!(
        item(serde_json::json!(["deny"])),
        serde_json::json!({"path": ["deny"], "by": "flag", "flag": "--deny"})
    );
    assert_eq!(
        item(serde_json::json!(["ignore", 0])),
        serde_json::json!({"path": ["ignore", 0], "by": "file", "line": 2, "column": 9})
    );
    assert_eq!(
        item(serde_json::json!(["feature-gates", "CloudProfileCapabilities"]))["by"],
        "default"
    );
}

/// Uncomments the examples, but not the descriptions.
fn uncomment(text: &str) -> String {
    let lines = text.lines().map(|line| {
        let rest = line.strip_prefix('#');
        rest.filter(|rest| !rest.starts_with(' ') || rest.starts_with("  ")).unwrap_or(line)
    });
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn each_example_can_be_uncommented_beside_the_proposed_settings() {
    let export = "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: core.gardener.cloud/v1beta1, \
                  kind: Shoot, metadata: {name: web, namespace: garden-shop, uid: a, resourceVersion: '1'}, \
                  spec: {purpose: production}}\n";
    for (files, proposed) in [
        ([("dev/profile.yaml", VALID), ("live/profile.yaml", VALID)], "\nlandscapes:"),
        ([("profile.yaml", VALID), ("live.yaml", export)], "\nstored:"),
    ] {
        let dir = Dir::with(&files);
        dir.run(&["init"]);
        let written = std::fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
        assert!(written.contains(proposed) && written.contains("\ncheck:"), "{written}");
        for part in written.split("\n\n").chain([written.as_str()]) {
            dir.write(".cpcap.yaml", written.replace(part, &uncomment(part)));
            let ran = dir.run(&["config"]);
            assert_eq!((ran.exit.code(), ran.stderr.as_str()), (0, ""), "{part}");
        }
    }
}

/// The template sets nothing. Once uncommented, it is valid and covers every setting.
#[test]
fn init_writes_a_complete_template() {
    let profile = Dir::with(&[("profile.yaml", PROFILE)]);
    let before = profile.run(&["lint", "profile.yaml"]).stdout;
    let dir = Dir::new();
    let ran = dir.run(&["init"]);
    dir.write("profile.yaml", PROFILE);
    assert_eq!(ran.exit.code(), 0);
    assert_eq!(ran.stdout, "wrote .cpcap.yaml\n");
    assert_eq!(dir.run(&["lint", "profile.yaml"]).stdout, before);
    let again = dir.run(&["init"]);
    assert_eq!(again.exit.code(), 2);
    assert!(again.stderr.contains(".cpcap.yaml already exists"), "{}", again.stderr);
    let template = std::fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
    let examples = uncomment(&template);
    dir.write(".cpcap.yaml", &examples);
    let ran = dir.run(&["config"]);
    assert_eq!(ran.exit.code(), 0, "{examples}\n{}", ran.stderr);
    assert_schema(&examples, true);
    let schema = json(&dir.run(&["schema", "config"]).stdout);
    for key in schema["properties"].as_object().unwrap().keys() {
        assert!(
            examples.lines().any(|line| line.starts_with(&format!("{key}:"))),
            "init shows no {key}"
        );
    }
}

#[test]
fn the_schema_describes_the_file() {
    assert_schema(ALL, true);
    assert_schema("select: lifecycle\n", true);
    for invalid in [
        "selct: all\n",
        "select: nothing\n",
        "deny: fatal\n",
        "overrides: [{ignore: design}]\n",
        "severity: {desing: note}\n",
    ] {
        assert_schema(invalid, false);
    }
}

#[track_caller]
fn assert_schema(text: &str, valid: bool) {
    let schema = json(&Dir::new().run(&["schema", "config"]).stdout);
    let validator = jsonschema::validator_for(&schema).unwrap();
    let documents = cpcap_base::yaml::read(text);
    let tree = &documents[0].tree;
    let value = tree.to_json(tree.root().unwrap());
    let errors: Vec<String> = validator
        .iter_errors(&value)
        .map(|error| format!("{}: {error}", error.instance_path()))
        .collect();
    assert_eq!(errors.is_empty(), valid, "{text}: {errors:?}");
}
