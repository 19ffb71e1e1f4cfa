//! When a file defines an object several times, the last definition wins.

use cpcap::cli::Exit;
use serde_json::Value;

use crate::common::Dir;

fn profile(name: &str, version: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: {name}}}
spec: {{type: example, kubernetes: {{versions: [{{version: {version}}}]}}}}
"
    )
}

fn child(namespace: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {{name: a{namespace}}}
spec: {{parent: {{kind: CloudProfile, name: a}}}}
"
    )
}

/// The file and line of each reported duplicate, and the line of the last definition.
fn repeated(files: &[(&str, &str)]) -> Vec<(String, u64, u64)> {
    let dir = Dir::with(files);
    let line = ["lint", ".", "--select", "metadata/repeated-object", "-f", "json"];
    let ran = dir.run_with(&line, "", &[("PATH", "none")]);
    let output: Value =
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    let findings = output["findings"].as_array().unwrap().iter();
    let line = |finding: &Value| finding["span"]["start"]["line"].as_u64().unwrap();
    findings
        .map(|finding| {
            let file = finding["file"].as_str().unwrap().to_owned();
            let last = finding["related"].as_array().unwrap();
            assert_eq!(last.len(), 1, "{finding}");
            (file, line(finding), line(&last[0]))
        })
        .collect()
}

fn item(text: &str) -> String {
    format!("- {}", text.trim_end().replace('\n', "\n  "))
}

#[test]
fn all_but_the_last_definition_are_reported() {
    let three = [
        profile("a", "1.33.1"),
        profile("b", "1.33.1"),
        profile("a", "1.32.5"),
        profile("a", "1.31.9"),
    ];
    let reported = |line| ("x.yaml".to_owned(), line, 18);
    assert_eq!(repeated(&[("x.yaml", &three.join("---\n"))]), [reported(3), reported(13)]);
    let items = [profile("a", "1.33.1"), profile("a", "1.32.5")].map(|text| item(&text));
    let list = format!("apiVersion: v1\nkind: List\nitems:\n{}\n", items.join("\n"));
    assert_eq!(repeated(&[("x.yaml", &list)]), [("x.yaml".to_owned(), 6, 10)]);
    // Objects without a namespace are in the same namespace.
    let same = [child(""), child("")].join("---\n");
    assert_eq!(repeated(&[("x.yaml", &same)]).len(), 1);
}

#[test]
fn distinct_or_templated_objects_are_not_duplicates() {
    let one = profile("a", "1.33.1");
    let other = profile("a", "1.32.5");
    // Landscapes may use the same names.
    assert!(repeated(&[("x/a.yaml", &one), ("y/a.yaml", &other)]).is_empty());
    let apart = [child(", namespace: garden-x"), child(", namespace: garden-y")].join("---\n");
    let kinds = [one.clone(), child("")].join("---\n");
    // Templated and empty names cannot be compared.
    let templates =
        [profile("'{{ .a }}'", "1.33.1"), profile("'{{ .a }}'", "1.32.5")].join("---\n");
    let nameless = [profile("''", "1.33.1"), profile("''", "1.32.5")].join("---\n");
    // A template may render only one of them. Helm also evaluates directives in comments.
    let choice = |mark: &str| {
        format!(
            "{mark}{{{{- if .a }}}}\n{one}---\n{mark}{{{{- else }}}}\n{other}{mark}{{{{- end }}}}\n"
        )
    };
    let chosen = choice("");
    let in_comments = choice("# ");
    // A numeric name and a syntax error are both rejected.
    let numbers = [profile("1", "1.33.1"), profile("1", "1.32.5")].join("---\n");
    let half = format!("{one}---\n{other}x: [\n");
    for text in [apart, kinds, templates, nameless, chosen, in_comments, numbers, half] {
        assert!(repeated(&[("x.yaml", &text)]).is_empty(), "{text}");
    }
    // Several patches can target the same object.
    let patches = format!("{one}---\n{other}");
    let base = "kind: Kustomization\npatches:\n- path: patch.yaml\n";
    let files = [("kustomization.yaml", base), ("patch.yaml", &patches)];
    assert!(repeated(&files).is_empty());
}

pub const PROFILE: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.33.1
    - version: 1.32.5
  machineImages: [{name: gl, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: small, cpu: \"2\", gpu: \"0\", memory: 8Gi}]
  regions: [{name: eu}]
";
pub const SHOOT: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  region: eu
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - {name: w, machine: {type: small, image: {name: gl, version: 1.0.0}}, minimum: 1, maximum: 2}
  kubernetes:
    version: 1.32.5
";
pub const CHILD: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: own, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: example}
  kubernetes:
    versions: [{version: 1.32.5, expirationDate: '2027-12-01T00:00:00Z'}]
  machineTypes: [{name: large, cpu: \"8\", gpu: \"0\", memory: 32Gi}]
";

/// The profile without the version that the Shoot uses.
pub fn shorter() -> String {
    PROFILE.replace("    - version: 1.32.5\n", "")
}

/// The Shoot, referencing the NamespacedCloudProfile.
pub fn shoot_on_child() -> String {
    SHOOT.replace("kind: CloudProfile, name: example", "kind: NamespacedCloudProfile, name: own")
}

/// Combines two objects as documents and as a `List`. Each variant is paired with a control in
/// which the first object is a ConfigMap with the same number of lines and bytes.
fn with_controls(first: &str, last: &str) -> [[String; 2]; 2] {
    let mut stranger = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n".to_owned();
    stranger.push_str(&"#\n".repeat(first.lines().count() - 4));
    let rest = first.len() - stranger.len() - "#\n".len();
    stranger.push_str(&format!("#{}\n", "-".repeat(rest)));
    let documents = |first: &str| format!("{first}---\n{last}");
    let list = |first: &str| {
        let items = [first, last].map(item).join("\n");
        format!("apiVersion: v1\nkind: List\nitems:\n{items}\n")
    };
    let both = [first, &stranger];
    [both.map(documents), both.map(list)]
}

/// Asserts that a command gives the same result for both versions of `x.yaml`.
fn assert_same_result(files: &[(&str, &str)], texts: &[String; 2], line: &[&str]) {
    let output = texts.each_ref().map(|text| {
        let dir = Dir::with(files);
        let stdin = if line.contains(&"-") { text } else { "" };
        dir.write("x.yaml", text);
        let ran = dir.run_with(line, stdin, &[]);
        let mut reported = ran.stdout.clone();
        if line[0] == "lint" {
            let all: Value = serde_json::from_str(&ran.stdout).unwrap();
            let at = |finding: &Value| finding["span"]["start"]["line"].as_u64().unwrap();
            let last = text.lines().count() as u64 / 2;
            let rest = all["findings"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|finding| finding["file"] != "x.yaml" || at(finding) > last);
            reported = format!("{:#?}", rest.collect::<Vec<_>>());
        }
        let written = std::fs::read_to_string(dir.path().join("x.yaml")).unwrap();
        let tail = written.rsplit("apiVersion: core").next().unwrap().to_owned();
        (ran.exit, reported, tail)
    });
    assert_eq!(output[0], output[1], "{line:?}\n{}", texts[0]);
    assert!(output[0].0 != Exit::Failure || line[0] == "add", "{line:?}: {output:?}");
}

const LINT: [&str; 5] = ["lint", "-f", "json", "--level", "note"];

#[test]
fn the_last_profile_wins() {
    let whole = PROFILE.to_owned();
    let shorter = shorter();
    let with_shoot = [("s.yaml", SHOOT), ("p.yaml", PROFILE), ("q.yaml", &shorter)];
    for (first, last) in [(&whole, &shorter), (&shorter, &whole)] {
        for texts in with_controls(first, last) {
            for line in [
                &["resolve", "s.yaml", "-p", "x.yaml"][..],
                &["resolve", "s.yaml", "-p", "-"],
                &["maintain", "s.yaml", "-p", "x.yaml"],
                &["maintain", "-p", "x.yaml"],
                &["match", "-p", "x.yaml", "--machine-type", "small"],
                &["table", "x.yaml"],
                &["uses", "x.yaml", "s.yaml"],
                &["uses", "x.yaml", "--with", "s.yaml", "--unused"],
                &["retire", "kubernetes", "1.33.1", "-p", "x.yaml", "--with", "s.yaml", "--write"],
                &["add", "kubernetes", "1.33.2", "--like", "1.33.1", "-p", "x.yaml", "--write"],
                &["add", "kubernetes", "1.32.6", "--like", "1.32.5", "-p", "x.yaml"],
                &["diff", "p.yaml", "x.yaml", "--with", "s.yaml"],
                &["diff", "x.yaml", "p.yaml", "--with", "s.yaml"],
                &["diff", "q.yaml", "x.yaml", "--with", "s.yaml"],
                &["diff", "x.yaml", "q.yaml", "--with", "s.yaml"],
                &[&LINT[..], &["x.yaml", "s.yaml"]].concat(),
                &[&LINT[..], &["s.yaml", "--with", "x.yaml"]].concat(),
                &[&LINT[..], &["x.yaml", "--old", "p.yaml", "--with", "s.yaml"]].concat(),
                &[&LINT[..], &["q.yaml", "--old", "x.yaml", "--with", "s.yaml"]].concat(),
            ] {
                assert_same_result(&with_shoot, &texts, line);
            }
        }
    }
}

#[test]
fn the_last_shoot_and_child_win() {
    let newer = SHOOT.replace("version: 1.32.5", "version: 1.33.1");
    let older = SHOOT.to_owned();
    let files = [("p.yaml", PROFILE), ("old.yaml", &*newer), ("q.yaml", &shorter())];
    for (first, last) in [(&newer, &older), (&older, &newer)] {
        for texts in with_controls(first, last) {
            for line in [
                &["resolve", "x.yaml", "-p", "p.yaml"][..],
                &["maintain", "x.yaml", "-p", "p.yaml"],
                &["uses", "p.yaml", "x.yaml"],
                &["diff", "old.yaml", "x.yaml", "--with", "p.yaml"],
                &["diff", "x.yaml", "old.yaml", "--with", "p.yaml"],
                &["diff", "p.yaml", "q.yaml", "--with", "x.yaml"],
                &["retire", "kubernetes", "1.32.5", "-p", "p.yaml", "--with", "x.yaml"],
                &[&LINT[..], &["x.yaml", "--old", "old.yaml", "--with", "p.yaml"]].concat(),
                &[&LINT[..], &["old.yaml", "--old", "x.yaml", "--with", "p.yaml"]].concat(),
                &[&LINT[..], &["q.yaml", "--old", "p.yaml", "--with", "x.yaml"]].concat(),
            ] {
                assert_same_result(&files, &texts, line);
            }
        }
    }
    let other = CHILD.replace("large", "huge").replace("2027-12", "2028-01");
    let child_part = shoot_on_child().replace("type: small", "type: large");
    let files = [("p.yaml", PROFILE), ("s.yaml", &*child_part), ("old.yaml", CHILD)];
    for (first, last) in [(CHILD, &*other), (&*other, CHILD)] {
        for texts in with_controls(first, last) {
            for line in [
                &["resolve", "s.yaml", "-p", "x.yaml", "-p", "p.yaml"][..],
                &["uses", "p.yaml", "x.yaml", "s.yaml"],
                &["table", "x.yaml", "--with", "p.yaml"],
                &["render", "x.yaml", "--with", "p.yaml"],
                &["diff", "old.yaml", "x.yaml", "--with", "p.yaml", "--with", "s.yaml"],
                &["diff", "x.yaml", "old.yaml", "--with", "p.yaml", "--with", "s.yaml"],
                &[&LINT[..], &["s.yaml", "x.yaml", "p.yaml"]].concat(),
            ] {
                assert_same_result(&files, &texts, line);
            }
        }
    }
}

#[test]
fn an_invalid_duplicate_makes_the_result_unknown() {
    let whole = PROFILE.to_owned();
    // Any other unknown field is accepted if the base has it.
    let faulty = PROFILE.replace("spec:", "spec:\n  volumeTypez: []");
    let numbered = PROFILE.replace("memory: 8Gi", "memory: [8Gi]");
    let broken = PROFILE.replace("type: example", "type: [example");
    let templated = PROFILE.replace("type: example", "type: '{{ .type }}'");
    let newer = SHOOT.replace("version: 1.32.5", "version: 1.33.1");
    let files =
        [("s.yaml", SHOOT), ("w.yaml", &*newer), ("p.yaml", PROFILE), ("q.yaml", &shorter())];
    for odd in [&faulty, &numbered, &broken, &templated] {
        for text in [format!("{whole}---\n{odd}"), format!("{odd}---\n{whole}")] {
            let dir = Dir::with(&files);
            dir.write("x.yaml", &text);
            for line in [
                &["resolve", "s.yaml", "-p", "x.yaml"][..],
                &["maintain", "s.yaml", "-p", "x.yaml"],
                &["match", "-p", "x.yaml", "--machine-type", "small"],
                &["table", "x.yaml"],
                &["uses", "x.yaml", "s.yaml"],
                &["retire", "kubernetes", "1.32.5", "-p", "x.yaml", "--with", "s.yaml", "--write"],
                &["add", "kubernetes", "1.32.6", "--like", "1.32.5", "-p", "x.yaml", "--write"],
                &["diff", "p.yaml", "x.yaml", "--with", "s.yaml"],
                &["diff", "x.yaml", "q.yaml", "--with", "s.yaml"],
                &["diff", "s.yaml", "w.yaml", "--with", "x.yaml"],
            ] {
                let ran = dir.run(line);
                let output = format!("{}{}", ran.stdout, ran.stderr);
                let is_reported = match line[0] {
                    "diff" => {
                        ran.stdout.contains("Missing input") || output.contains("cannot be read")
                    }
                    _ => ran.exit == Exit::Failure,
                };
                assert!(is_reported && output.contains("x.yaml"), "{line:?}: {output}\n{text}");
                assert!(!output.contains("directory"), "{line:?}: {output}");
                assert!(!output.contains("The API server would accept"), "{line:?}: {output}");
                assert!(!output.contains("--profile-name"), "{line:?}: {output}");
            }
            let kept = std::fs::read_to_string(dir.path().join("x.yaml")).unwrap();
            assert_eq!(kept, text);
            let lint = dir.run(&["lint", "x.yaml", "s.yaml", "--max-findings", "0"]).stdout;
            // The Shoot is not validated against an unreadable profile.
            let is_reported = [
                "remove the duplicate profiles from the file",
                "cannot decode the object",
                "is partly unreadable",
            ]
            .iter()
            .any(|text| lint.contains(text));
            assert!(is_reported, "{lint}");
        }
    }
}

#[test]
fn a_duplicate_in_the_same_directory_is_not_an_addition() {
    let newer = SHOOT.replace("version: 1.32.5", "version: 1.33.1");
    let files = [
        ("p.yaml", PROFILE),
        ("o/web.yaml", &*newer),
        ("n/web.yaml", &newer),
        ("n/web-copy.yaml", SHOOT),
        // Exact copies are harmless, and a different directory is a different landscape.
        ("same/web.yaml", &newer),
        ("same/copy.yaml", &newer),
        ("apart/web.yaml", &newer),
        ("apart/live/web.yaml", SHOOT),
    ];
    let dir = Dir::with(&files);
    for line in [
        &["diff", "o", "n", "--with", "p.yaml"][..],
        &["diff", "n", "o", "--with", "p.yaml"],
        &["lint", "n", "--old", "o", "--with", "p.yaml"],
        &["lint", "o", "--old", "n", "--with", "p.yaml"],
    ] {
        let ran = dir.run(line);
        let output = format!("{}{}", ran.stdout, ran.stderr);
        assert_eq!(ran.exit, Exit::Failure, "{line:?}: {output}");
        assert!(
            output.contains("n/web-copy.yaml") && output.contains("is ambiguous"),
            "{line:?}: {output}"
        );
        assert!(!output.contains("added") && !output.contains("removed"), "{line:?}: {output}");
    }
    for (old, new) in [("o", "same"), ("same", "o"), ("same", "same")] {
        let ran = dir.run(&["diff", old, new, "--with", "p.yaml"]);
        assert_eq!((ran.exit, &*ran.stdout), (Exit::Success, "✓ No changes\n"), "{}", ran.stderr);
    }
    let ran = dir.run(&["diff", "o", "apart", "--with", "p.yaml"]);
    assert!(
        ran.exit == Exit::Success && ran.stdout.contains("added"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
}

#[test]
fn errors_distinguish_profiles_with_the_same_name() {
    let faulty = PROFILE.replace("spec:", "spec:\n  typ: x");
    let dir = Dir::with(&[
        ("a/p.yaml", PROFILE),
        ("b/p.yaml", PROFILE),
        ("x.yaml", &format!("{PROFILE}---\n{faulty}")),
    ]);
    let output = |verb: &[&str], profiles: &[&str]| {
        let line = [verb, profiles, &["--profile-name", "example"]].concat();
        let ran = dir.run(&line);
        assert_eq!(ran.exit, Exit::Failure, "{}{}", ran.stdout, ran.stderr);
        ran.stderr
    };
    let retire = &["retire", "kubernetes", "1.32.5"][..];
    for verb in [retire, &["add", "kubernetes", "1.32.6", "--like", "1.32.5"]] {
        let files = output(verb, &["-p", "a/p.yaml", "-p", "b/p.yaml"]);
        assert!(
            files.contains(
                "(a/p.yaml) and CloudProfile `example` (b/p.yaml); pass only one of the files"
            ),
            "{files}"
        );
        let lines = output(verb, &["-p", "x.yaml"]);
        assert!(
            lines.contains(
                "(x.yaml:3) and CloudProfile `example` (x.yaml:16); remove the duplicate"
            ),
            "{lines}"
        );
    }
}

/// `kubectl apply` sends every definition, and a profile cannot return to the legacy format.
#[test]
fn each_copy_is_migrated() {
    let legacy = PROFILE.replace("example", "aws")
        + "  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - {name: gl, versions: [{version: 1.0.0, regions: [{name: eu, ami: ami-1}]}]}
";
    for [text, _] in with_controls(&legacy, &legacy) {
        let dir = Dir::with(&[("x.yaml", &text)]);
        let ran = dir.run(&["migrate", "x.yaml"]);
        let number = ran.stdout.matches("machineCapabilities").count();
        assert_eq!((ran.exit, number), (Exit::Success, 2), "{}", ran.stderr);
    }
}

/// A superseded duplicate is treated as neither a change nor a new object.
#[test]
fn a_superseded_duplicate_is_validated_alone() {
    let newer = SHOOT.replace("version: 1.32.5", "version: 1.33.1");
    let removed = "    - version: 1.32.5\n      expirationDate: '2020-01-01T00:00:00Z'\n";
    let expired = PROFILE.replace("    - version: 1.32.5\n", removed);
    let files = [("p.yaml", &*expired), ("newer.yaml", &*newer), ("older.yaml", SHOOT)];
    for [text, _] in with_controls(SHOOT, &newer) {
        let dir = Dir::with(&files);
        dir.write("x.yaml", &text);
        for (old, number) in [("newer.yaml", 1), ("older.yaml", 1)] {
            let line = ["lint", "x.yaml", "--old", old, "--with", "p.yaml", "-f", "json"];
            let output: Value = serde_json::from_str(&dir.run(&line).stdout).unwrap();
            let all = output["findings"].as_array().unwrap();
            assert_eq!(all.len(), number, "{old}: {output:#}");
            assert_eq!(all[0]["rule"], "metadata/repeated-object");
        }
        // Without `--old`, both are new.
        let line = ["lint", "x.yaml", "--with", "p.yaml", "-f", "json"];
        let output: Value = serde_json::from_str(&dir.run(&line).stdout).unwrap();
        assert_eq!(output["summary"]["errors"], 1, "{output:#}");
    }
}

#[test]
fn versions_of_a_superseded_duplicate_are_unavailable() {
    let dir =
        Dir::with(&[("s.yaml", SHOOT), ("x.yaml", &with_controls(PROFILE, &shorter())[0][0])]);
    let line = ["retire", "kubernetes", "1.32.5", "-p", "x.yaml", "--with", "s.yaml"];
    let output = dir.run(&line).stderr;
    assert!(output.contains("available versions: `1.33.1`"), "{output}");
}
