//! Unreadable fields, unrecognised kinds and missing separators make an answer unknown, but only if
//! they are relevant to it.

use crate::common::{Dir, Ran};

const PROFILE: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.33.1
    - version: 1.32.5
  machineImages:
  - name: gl
    versions:
    - version: 2.0.0
    - version: 1.0.0
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  machineTypes:
  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}
  - {name: large, cpu: '4', gpu: '0', memory: 16Gi}
  regions: [{name: eu, zones: [{name: a}]}]
";
const CHILD: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: own, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: example}
  kubernetes:
    versions:
    - {version: 1.33.1, expirationDate: '2028-01-01T00:00:00Z'}
";
const WEB: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-a}
spec:
  cloudProfile:
    kind: CloudProfile
    name: example
  region: eu
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - name: w
      machine:
        type: small
        image: {name: gl, version: 1.0.0}
      zones: [a]
      minimum: 1
      maximum: 2
  kubernetes:
    version: 1.32.5
";

/// A Shoot that uses none of the removed entries.
fn api() -> String {
    let text = WEB.replace("name: web", "name: api");
    let text = text.replace("1.32.5", "1.33.1").replace("1.0.0", "2.0.0");
    text.replace("type: small", "type: large")
}

/// The entries to remove: the arguments of `retire`, the name in `uses`, and the line in the
/// profile.
const REMOVALS: [(&[&str], &str, &str); 3] = [
    (&["kubernetes", "1.32.5"], "1.32.5", "    - version: 1.32.5\n"),
    (&["image", "gl", "1.0.0"], "gl 1.0.0", "    - version: 1.0.0\n"),
    (&["machine-type", "small"], "small", "  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}\n"),
];

/// The relevant fields for each removal: its index, the original text and an unreadable
/// replacement.
fn relevant_fields() -> Vec<(usize, &'static str, &'static str)> {
    let pool_part = "    - name: w
      machine:
        type: small
        image: {name: gl, version: 1.0.0}
      zones: [a]
      minimum: 1
      maximum: 2
";
    let mut all = vec![
        (0, "version: 1.32.5", "version: ${V}"),
        (0, "version: 1.32.5", "version: [1.32.5]"),
        (0, "kubernetes:\n    version: 1.32.5", "kubernetes: '1.32'"),
        (0, "    version: 1.32.5", "    Version: 1.32.5"),
        (0, "    version: 1.32.5", "    verson: 1.32.5"),
        (1, "version: 1.0.0", "version: \"${V}\""),
        (1, "{name: gl, version: 1.0.0}", "{name: \"${V}\", version: 1.0.0}"),
        (1, "image: {name: gl, version: 1.0.0}", "image: ${V}"),
        (2, "type: small", "type: \"{{ .Values.type }}\""),
        (2, "type: small", "type: [small]"),
    ];
    for removal in 0..REMOVALS.len() {
        all.push((removal, "name: example", "name: ${V}"));
        all.push((
            removal,
            "cloudProfile:\n    kind: CloudProfile\n    name: example",
            "cloudProfile: [example]",
        ));
        all.push((removal, "spec:\n", "Spec:\n"));
    }
    for removal in 1..REMOVALS.len() {
        all.push((removal, "    workers:\n", "    workers: ${V}\n"));
        all.push((removal, pool_part, "    - ${V}\n"));
    }
    all
}

fn unreadable(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from}");
    // Drop the list items, which cannot follow a scalar.
    if to == "    workers: ${V}\n" {
        let (before, rest) = text.split_once(from).unwrap();
        let (_, after) = rest.split_once("maximum: 2\n").unwrap();
        return [before, to, after].concat();
    }
    text.replacen(from, to, 1)
}

/// A directory with the profile before and after a removal.
fn dir(removal: usize, with: &str) -> Dir {
    let line = REMOVALS[removal].2;
    assert!(PROFILE.contains(line));
    let after = PROFILE.replace(line, "");
    Dir::with(&[("p.yaml", PROFILE), ("q.yaml", &after), ("with.yaml", with)])
}

fn verdict(ran: &Ran) -> (String, i64) {
    let reported: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap_or_default();
    let output = reported["verdict"].as_str().unwrap_or(&ran.stderr).to_owned();
    (output, i64::from(ran.exit.code()))
}

fn diff(dir: &Dir, old: &str, new: &str, with: &str) -> (String, i64) {
    let args = ["diff", "-f", "json", "--deny-unchecked", old, new, "--with", with];
    verdict(&dir.run(&args))
}

/// Whether `retire` and `uses --unused` each consider the entry unused.
fn is_unused(dir: &Dir, removal: usize) -> [bool; 2] {
    let (words, name, _) = REMOVALS[removal];
    let args = [&["retire"], words, &["-p", "p.yaml", "--with", "with.yaml"]].concat();
    let retire = dir.run(&args).stdout;
    assert!(!retire.is_empty(), "{args:?}");
    let uses = dir.run(&["uses", "--unused", "-f", "json", "p.yaml", "with.yaml"]);
    let reported: serde_json::Value = serde_json::from_str(&uses.stdout).unwrap();
    let profiles = reported["profiles"].as_array().unwrap();
    let profile = profiles.iter().find(|profile| profile["name"] == "example").unwrap();
    let entry = profile["entries"].as_array().unwrap().iter().find(|entry| {
        let image = entry["image"].as_str().map_or(String::new(), |image| format!("{image} "));
        format!("{image}{}", entry["name"].as_str().unwrap()) == name
    });
    let unused = entry.is_some_and(|entry| {
        entry["users"].as_array().unwrap().is_empty() && entry["mayBeUsed"] != true
    });
    [retire.contains("so it can be removed"), unused]
}

/// Joins two documents.
fn both(a: &str, b: &str) -> String {
    format!("{a}---\n{b}")
}

#[test]
#[ignore = "slow sweep"]
fn a_relevant_unreadable_field_makes_usage_unknown() {
    let mut wrong = Vec::new();
    for (removal, from, to) in relevant_fields() {
        let text = unreadable(WEB, from, to);
        let dir = dir(removal, &both(&api(), &text));
        let case = format!("{:?}, {to}", REMOVALS[removal].0);
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
        if (output.as_str(), code) != ("notKnown", 1) {
            wrong.push(format!("diff, {case}: {output} {code}"));
        }
        let free = is_unused(&dir, removal);
        if free != [false; 2] {
            wrong.push(format!("retire and uses, {case}: {free:?}"));
        }
        let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "with.yaml"]);
        if lint.exit.code() != 0 || !lint.stderr.contains("may affect this object") {
            wrong.push(format!("lint --old, {case}: {}", lint.stderr));
        }
        // The unreadable value is itself the change.
        dir.write("web.yaml", WEB);
        dir.write("new.yaml", &text);
        let (output, _) = diff(&dir, "web.yaml", "new.yaml", "p.yaml");
        if output == "accepted" {
            wrong.push(format!("diff of the Shoot, {case}: {output}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_unreadable_profile_makes_usage_unknown() {
    let own = WEB.replace(
        "kind: CloudProfile\n    name: example",
        "kind: NamespacedCloudProfile\n    name: own",
    );
    assert!(own.contains("name: own"));
    let parent = CHILD.replace("name: example", "name: \"${P}\"");
    let lists = CHILD.replace("1.33.1", "'${V}'");
    for child in [&parent, &lists] {
        // The child's unreadable version may be the removed one.
        let shoot = if child == &lists { api() } else { own.clone() };
        let dir = dir(0, &both(child, &both(&api(), &shoot.replace("name: api", "name: b"))));
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
        assert_eq!((output.as_str(), code), ("notKnown", 1), "{child}");
        assert_eq!(is_unused(&dir, 0), [false; 2], "{child}");
    }
    // The profile's own list is unreadable.
    let dir = dir(0, WEB);
    dir.write("hidden.yaml", PROFILE.replace("version: 1.32.5", "version: ${V}"));
    dir.write("new.yaml", WEB.replace("1.32.5", "1.33.1"));
    for (old, new, with) in [
        ("p.yaml", "hidden.yaml", "with.yaml"),
        ("hidden.yaml", "q.yaml", "with.yaml"),
        ("with.yaml", "new.yaml", "hidden.yaml"),
    ] {
        let (output, code) = diff(&dir, old, new, with);
        assert_eq!((output.as_str(), code), ("notKnown", 1), "{old} {new}");
    }
}

#[test]
fn irrelevant_unreadable_fields_are_ignored() {
    let other = WEB.replace("name: example", "name: other");
    let with =
        |from: &str, to: &str| unreadable(&api().replace("name: api", "name: web"), from, to);
    let annotated =
        with("namespace: garden-a}", "namespace: garden-a, annotations: {a: \"${A}\"}}");
    let known = [
        (0, with("zones: [a]", "zones: [\"${Z}\"]")),
        (1, with("zones: [a]", "zones: ${Z}")),
        (0, with("type: large", "type: \"${T}\"")),
        (0, with("version: 2.0.0", "version: \"${I}\"")),
        (1, with("version: 1.33.1", "version: ${K}")),
        (2, with("version: 1.33.1", "version: ${K}")),
        (0, annotated.clone()),
        (1, annotated),
        (0, unreadable(&other, "version: 1.32.5", "version: ${V}")),
        (1, with("maximum: 2", "maximum: \"${M}\"")),
        (0, with("  region: eu", "  region: ${R}")),
        (0, CHILD.replace("'2028-01-01T00:00:00Z'", "'${D}'")),
    ];
    for (removal, text) in known {
        let dir = dir(removal, &both(&api(), &text));
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
        assert_eq!((output.as_str(), code), ("accepted", 0), "{:?}: {text}", REMOVALS[removal].0);
        assert_eq!(is_unused(&dir, removal), [true; 2], "{:?}: {text}", REMOVALS[removal].0);
        let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "with.yaml"]);
        assert_eq!((lint.exit.code(), lint.stderr.as_str()), (0, ""), "{text}");
    }
    // New dates and additions do not depend on users.
    let dir = dir(0, &unreadable(WEB, "version: 1.32.5", "version: ${V}"));
    let expires = PROFILE.replace(
        "- version: 1.32.5",
        "- {version: 1.32.5, expirationDate: '2028-01-01T00:00:00Z'}",
    );
    let more = PROFILE
        .replace("    - version: 1.33.1\n", "    - version: 1.33.2\n    - version: 1.33.1\n");
    let class = "- {version: 1.33.1, classification: \"${C}\"}";
    let dated = PROFILE.replace("- version: 1.33.1", class);
    for (name, text) in [("expires", &expires), ("more", &more)] {
        dir.write(name, text);
        let (output, code) = diff(&dir, "p.yaml", name, "with.yaml");
        assert_eq!((output.as_str(), code), ("accepted", 0), "{name}");
    }
    // An unchanged template expression is ignored, even if the list around it changes.
    let moved = dated.replace("    - version: 1.32.5\n", "");
    dir.write("dated.yaml", &dated);
    dir.write("moved.yaml", moved.replace("large, cpu: '4'", "large, cpu: '8'"));
    dir.write("with.yaml", api());
    let (output, code) = diff(&dir, "dated.yaml", "moved.yaml", "with.yaml");
    assert_eq!((output.as_str(), code), ("accepted", 0));
    // The same applies to the templated zones of an updated Shoot.
    let zones = unreadable(WEB, "zones: [a]", "zones: [\"${Z}\"]");
    dir.write("old.yaml", &zones);
    dir.write("new.yaml", zones.replace("version: 1.0.0", "version: 2.0.0"));
    let (output, code) = diff(&dir, "old.yaml", "new.yaml", "p.yaml");
    assert_eq!((output.as_str(), code), ("accepted", 0));
}

/// Shoots with a mistake in `apiVersion`, `kind` or the enclosing list.
fn unrecognised() -> Vec<String> {
    let api_version = "apiVersion: core.gardener.cloud/v1beta1\n";
    let kind = "kind: Shoot\n";
    vec![
        WEB.replace(kind, "kind: shoot\n"),
        WEB.replace(api_version, "apiVersion: core.gardener.cloud/v1alpha1\n"),
        WEB.replace(api_version, "apiVersion: gardener.cloud/v1beta1\n"),
        WEB.replace(api_version, "apiVersion: garden.sapcloud.io/v1beta1\n"),
        WEB.replace(api_version, ""),
        WEB.replace(kind, ""),
        WEB.replace(api_version, "").replace(kind, ""),
        WEB.replace(api_version, "apiVersion: [core.gardener.cloud/v1beta1]\n"),
        WEB.replace(kind, "kind: [Shoot]\n"),
        WEB.replace(api_version, "apiVersion: ${GROUP}/v1beta1\n"),
        WEB.replace(api_version, "apiVersion: core.gardner.cloud/v1beta1\n"),
        list("apiVersion: v1\nkind: List\nitems:", "- apiVersion: v1\n  kind: List\n  items:"),
        list("apiVersion: v1\nkind: list\nitems:", ""),
        list("apiVersion: v1\nitems:", ""),
        list("kind: List\nitems:", ""),
        list("apiVersion: v1\nkind: List\nItems:", ""),
        "apiVersion: v1\nkind: List\nitems:\n- ${SHOOT}\n".to_owned(),
        list("apiVersion: v1\nkind: ShootList\nitems:", ""),
        list("apiVersion: garden.sapcloud.io/v1beta1\nkind: ShootList\nitems:", ""),
        list("apiVersion: v1\nkind: ${K}\nitems:", ""),
        list("apiVersion: v1\nkind: Lists\nitems:", ""),
        list("apiVersion: v1\nkind: List\nitems:\nItems:", ""),
        list("apiVersion: v1\nkind: List\nitem:", ""),
    ]
}

/// Wraps the Shoot in a list, and in a nested one if `inner` is not empty.
fn list(outer: &str, inner: &str) -> String {
    let mut item = format!("- {}", WEB.trim_end().replace('\n', "\n  "));
    if !inner.is_empty() {
        item = format!("{inner}\n  {}", item.replace('\n', "\n  "));
    }
    format!("{outer}\n{item}\n")
}

#[test]
fn templates_of_other_kinds_contain_no_users() {
    for other in [
        "apiVersion: core.gardener.cloud/v1\nkind: ControllerDeployment\nmetadata: {name: x}\nhelm:\n  \
         rawChart: {{ .chart }}\n{{- range .x }}\n  a: b\n{{- end }}\n",
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Seed\nmetadata:\n  name: {{ .name }}\nspec:\n\
         {{ toYaml .spec | indent 2 }}\n",
        "{{- if .Values.seed }}\napiVersion: core.gardener.cloud/v1beta1\nkind: Seed\nmetadata: {name: \
         x}\n{{- end }}\n",
        "apiVersion: plants.example.org/v1\nkind: Shoot\nmetadata: {name: rose}\n",
        "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Secret, metadata: {name: x}}\n- ${X}\n",
        "replicas: 2\nitems:\n- apiVersion: core.gardener.cloud/v1beta1\n  kind: Shoot\n  metadata: {name: x}\n",
    ] {
        let dir = dir(0, &api());
        dir.write("all/with.yaml", api());
        dir.write("all/other.yaml", other);
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "all");
        assert_eq!((output.as_str(), code), ("accepted", 0), "{other}");
        dir.write("with.yaml", api());
        let line = ["retire", "kubernetes", "1.32.5", "-p", "p.yaml", "--with", "all"];
        let reported = dir.run(&line).stdout;
        assert!(reported.contains("so it can be removed"), "{other}{reported}");
        let ran = dir.run(&["lint", "all"]);
        assert_eq!(ran.exit.code(), 0, "{other}{}{}", ran.stdout, ran.stderr);
        // A manifest that follows without `---` makes the verdict unknown.
        if other.contains("{{") && !other.starts_with("{{") {
            dir.write("all/other.yaml", format!("{other}{WEB}"));
            let (output, code) = diff(&dir, "p.yaml", "q.yaml", "all");
            assert_eq!((output.as_str(), code), ("notKnown", 2), "{other}");
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn an_unrecognised_object_may_be_a_user() {
    for text in unrecognised() {
        let dir = dir(0, &both(&api(), &text));
        for text in [both(&api(), &text), both(&text, &api())] {
            dir.write("with.yaml", &text);
            let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
            assert_eq!((output.as_str(), code), ("notKnown", 2), "{text}");
            assert_eq!(is_unused(&dir, 0), [false; 2], "{text}");
            let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "with.yaml"]);
            assert!(lint.stderr.contains("may affect this object"), "{text}{}", lint.stderr);
        }
        // It is reported as neither added nor removed.
        dir.write("web.yaml", WEB);
        dir.write("new.yaml", &text);
        for (old, new) in [("web.yaml", "new.yaml"), ("new.yaml", "web.yaml")] {
            let (output, code) = diff(&dir, old, new, "p.yaml");
            assert_eq!((output.as_str(), code), ("notKnown", 2), "{text}");
            let human = dir.run(&["diff", old, new, "--with", "p.yaml"]).stdout;
            assert!(
                !human.contains("object removed") && !human.contains("object added"),
                "{human}"
            );
        }
        // It is irrelevant if nothing is removed.
        let more = PROFILE
            .replace("    - version: 1.33.1\n", "    - version: 1.33.2\n    - version: 1.33.1\n");
        dir.write("more.yaml", more);
        dir.write("with.yaml", both(&api(), &text));
        let (output, code) = diff(&dir, "p.yaml", "more.yaml", "with.yaml");
        assert_eq!((output.as_str(), code), ("accepted", 0), "{text}");
    }
    // Other Gardener kinds are not users.
    let seed = WEB.replace("kind: Shoot", "kind: Seed").replace("v1beta1", "v1alpha1");
    let dir = dir(0, &both(&api(), &seed));
    let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
    assert_eq!((output.as_str(), code), ("accepted", 0));
    assert_eq!(is_unused(&dir, 0), [true; 2]);
}

/// A missing or malformed value is reported with its location, and not as a read error.
#[test]
fn a_missing_value_is_not_called_unreadable() {
    let reference = "  cloudProfile:\n    kind: CloudProfile\n    name: example\n";
    for (removal, (from, to), path) in [
        (0, (reference, ""), "spec.cloudProfile"),
        (0, ("version: 1.32.5", "version: latest"), "spec.kubernetes.version"),
        (2, ("        type: small\n", ""), "spec.provider.workers[0].machine.type"),
    ] {
        let dir = dir(removal, &both(&api(), &WEB.replace(from, to)));
        assert_eq!(is_unused(&dir, removal), [false; 2], "{path}");
        let retire = [&["retire"], REMOVALS[removal].0, &["-p", "p.yaml", "--with", "with.yaml"]];
        for args in [
            &["diff", "p.yaml", "q.yaml", "--with", "with.yaml"][..],
            &["lint", "--old", "p.yaml", "q.yaml", "--with", "with.yaml"],
            &retire.concat(),
        ] {
            let ran = dir.run(args);
            let output = format!("{} {}", ran.stdout, ran.stderr);
            let output = output.split_whitespace().collect::<Vec<_>>().join(" ");
            let is_named =
                output.to_lowercase().contains(&format!("{path} of shoot").to_lowercase());
            assert!(is_named && output.contains("with.yaml:"), "{args:?}: {output}");
            for wrong in ["cannot read", "cannot be read", "could not read"] {
                assert!(!output.contains(wrong), "{args:?}: {output}");
            }
        }
    }
}

/// Kustomize selects a patch's object by target, or by kind and name.
#[test]
fn patches_may_omit_the_api_version() {
    let dir = dir(0, &api());
    let base = "kind: Kustomization\npatches: [{path: p.yaml, target: {kind: Shoot}}]\n";
    dir.write("all/kustomization.yaml", base);
    dir.write("all/p.yaml", "kind: Shoot\nmetadata: {name: any}\nspec: {maintenance: {}}\n");
    dir.write("all/api.yaml", api());
    // Only a hook passes without building the patch.
    let run = |line: &[&str]| {
        dir.run_with(&[line, &["--skip-unrelated"]].concat(), "", &[("PATH", "none")])
    };
    let compared = run(&["diff", "p.yaml", "q.yaml", "--with", "all", "-f", "json"]);
    let report: serde_json::Value = serde_json::from_str(&compared.stdout).unwrap();
    assert_eq!((report["verdict"].as_str(), compared.exit.code()), (Some("accepted"), 0));
    let reported = run(&["retire", "kubernetes", "1.32.5", "-p", "p.yaml", "--with", "all"]).stdout;
    assert!(reported.contains("so it can be removed"), "{reported}");
    assert_eq!(run(&["lint", "all"]).exit.code(), 0);
}

/// Files with two manifests of which kubectl reads only one.
fn unseparated_manifests() -> Vec<(&'static str, String)> {
    let api = api();
    let indented: String = api.lines().map(|line| format!("  {line}\n")).collect();
    let json = r#"{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}"#;
    vec![
        ("dots", format!("{api}...\n{WEB}")),
        ("dots and a comment", format!("{api}...\n# more\n\n{WEB}")),
        ("a dedent", format!("{indented}{WEB}")),
        ("old line ends", both(&api, WEB).replace('\n', "\r")),
        ("no separator", format!("{WEB}{api}")),
        ("JSON", format!("{json}\n{WEB}")),
    ]
}

#[test]
fn a_missing_separator_makes_every_result_unknown() {
    for (form, text) in unseparated_manifests() {
        let dir = dir(0, &text);
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
        assert_eq!((output.as_str(), code), ("notKnown", 2), "{form}");
        assert_eq!(is_unused(&dir, 0), [false; 2], "{form}");
        dir.write("web.yaml", WEB);
        let (output, code) = diff(&dir, "web.yaml", "with.yaml", "p.yaml");
        assert_eq!((output.as_str(), code), ("notKnown", 2), "{form}");
        let lint = dir.run(&["lint", "--old", "p.yaml", "q.yaml", "--with", "with.yaml"]);
        assert!(lint.stderr.contains("may affect this object"), "{form}: {}", lint.stderr);
        for command in [
            "retire kubernetes 1.32.5 -p p.yaml --with with.yaml",
            "uses p.yaml with.yaml",
            "resolve with.yaml -p p.yaml",
            "maintain with.yaml -p p.yaml",
            "table p.yaml with.yaml",
            "add kubernetes 1.33.9 --like 1.33.1 -p p.yaml --with with.yaml",
        ] {
            let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
            assert_eq!(ran.exit.code(), 2, "{form}: {command}: {}", ran.stderr);
            let reported = "missing `---` before this manifest";
            assert!(ran.stderr.contains(reported), "{form}: {command}: {}", ran.stderr);
        }
    }
    // Two profiles in one file.
    let two = format!("{PROFILE}...\n{}", PROFILE.replace("name: example", "name: b"));
    let ran = Dir::with(&[("p.yaml", &two)]).run(&["match", "p.yaml", "-m", "*"]);
    assert_eq!(ran.exit.code(), 2, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stderr.contains("missing `---` before this manifest"), "{}", ran.stderr);
    // Trailing content that is not a manifest is harmless.
    for rest in ["# the end", "just: a note", "spec:\n  kind: nested"] {
        let dir = dir(0, &format!("{}...\n{rest}\n", api()));
        let (output, code) = diff(&dir, "p.yaml", "q.yaml", "with.yaml");
        assert_eq!((output.as_str(), code), ("accepted", 0), "{rest}");
    }
}

/// An unreadable value is reported as modified, without any derived impact.
#[test]
fn an_unreadable_change_has_no_derived_impact() {
    let kinds = |old: &str, new: &str| -> Vec<String> {
        let dir = Dir::with(&[("p.yaml", PROFILE), ("o.yaml", old), ("n.yaml", new)]);
        let ran = dir.run(&["diff", "o.yaml", "n.yaml", "--with", "p.yaml", "-f", "json"]);
        let output: serde_json::Value =
            serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
        let impacts = output["objects"]
            .as_array()
            .unwrap()
            .iter()
            .flat_map(|object| object["impacts"].as_array().unwrap());
        impacts.map(|impact| impact["kind"].as_str().unwrap().to_owned()).collect()
    };
    for (value, unread) in [
        ("version: 1.32.5", "version: ${V}"),
        ("kubernetes:\n    version: 1.32.5", "kubernetes: ${K}"),
        ("type: small", "type: ${T}"),
        ("version: 1.0.0", "version: \"${I}\""),
        ("name: gl", "name: \"${G}\""),
        ("- name: w\n", "- name: ${N}\n"),
    ] {
        let half = WEB.replace(value, unread);
        assert_ne!(half, WEB);
        for (old, new) in [(WEB, &*half), (&*half, WEB)] {
            let kinds = kinds(old, new);
            assert!(kinds.iter().all(|kind| kind == "changed"), "{unread}: {kinds:?}");
        }
    }
    let begin = WEB.find("    workers:").unwrap();
    let end = WEB.find("  kubernetes:").unwrap();
    let none = format!("{}    workers: ${{W}}\n{}", &WEB[..begin], &WEB[end..]);
    for (old, new) in [(WEB, &*none), (&*none, WEB)] {
        assert_eq!(kinds(old, new), [""; 0]);
    }
    // A readable value does have an impact.
    let rejected = WEB.replace("type: small", "type: huge");
    assert!(kinds(WEB, &rejected).iter().any(|kind| kind == "impossible"));
}

#[test]
fn a_placeholder_may_be_any_version() {
    for written in [
        "((k8s_version))",
        "$K8S",
        "<no value>",
        "__K8S__",
        "REPLACE_ME",
        "latest",
        "v1.32.5",
        "1.32.x",
    ] {
        let web = WEB.replace("version: 1.32.5", &format!("version: {written}"));
        let dir = Dir::with(&[
            ("p.yaml", PROFILE),
            ("n.yaml", &PROFILE.replace("    - version: 1.32.5\n", "")),
            ("s.yaml", &web),
            ("api.yaml", &api()),
        ]);
        let with = ["--with", "s.yaml", "--with", "api.yaml"];
        let line = [&["diff", "--deny-unchecked", "p.yaml", "n.yaml"], &with[..]].concat();
        let ran = dir.run(&line);
        assert_eq!(ran.exit.code(), 1, "{written}: {}", ran.stdout);
        assert!(ran.stdout.contains("Unknown:"), "{}", ran.stdout);
        let line = [&["retire", "-p", "p.yaml"], &with[..], &["kubernetes", "1.32.5"]].concat();
        let ran = dir.run(&line);
        assert!(!ran.stdout.contains("so it can be removed"), "{written}: {}", ran.stdout);
    }
}

#[test]
fn templated_annotations_do_not_disable_update_checks() {
    let removed = PROFILE.replace("    - version: 1.32.5\n", "");
    let marked = |text: &str, name: &str| {
        let bare = format!("metadata: {{name: {name}");
        let noted = format!("metadata: {{annotations: {{a: \"${{A}}\"}}, name: {name}");
        assert!(text.contains(&bare), "{text}");
        text.replace(&bare, &noted)
    };
    let old = marked(PROFILE, "example");
    let new = marked(&removed, "example");
    for (old, new) in [(&old, &new), (&old, &removed), (&PROFILE.to_owned(), &new)] {
        let dir = Dir::with(&[("o.yaml", old), ("n.yaml", new), ("s.yaml", WEB)]);
        let ran = dir.run(&["diff", "o.yaml", "n.yaml", "--with", "s.yaml"]);
        assert_eq!(ran.exit.code(), 1, "{}", ran.stdout);
        let ran = dir.run(&["lint", "--old", "o.yaml", "n.yaml", "--with", "s.yaml"]);
        assert!(ran.stdout.contains("change/removed-in-use"), "{}", ran.stdout);
        let ran = dir.run(&["retire", "-p", "o.yaml", "--with", "s.yaml", "kubernetes", "1.32.5"]);
        assert_eq!(ran.exit.code(), 0, "{}", ran.stderr);
    }
    // A downgraded Shoot, and a child whose parent has a templated annotation.
    let up = WEB.replace("1.32.5", "1.33.1");
    let dir = Dir::with(&[
        ("p.yaml", &old),
        ("o.yaml", &marked(&up, "web")),
        ("n.yaml", WEB),
        ("c.yaml", &CHILD.replace("1.33.1", "1.31.9")),
    ]);
    let ran = dir.run(&["diff", "o.yaml", "n.yaml", "--with", "p.yaml"]);
    assert_eq!(ran.exit.code(), 1, "{}", ran.stdout);
    let ran = dir.run(&["lint", "c.yaml", "--with", "p.yaml"]);
    assert!(ran.stdout.contains("namespaced/unknown-kubernetes-version"), "{}", ran.stdout);
}
