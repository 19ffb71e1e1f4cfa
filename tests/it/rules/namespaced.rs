//! NamespacedCloudProfiles on the command line: where parents are found, and where findings about
//! the merged result point.

use crate::common::Dir;
use serde_json::Value;

const PARENT: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.33.1}, {version: 1.32.5, classification: supported}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: small, cpu: \"2\", gpu: \"0\", memory: 8Gi}]
  regions: [{name: europe}]
";
const CHILD: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: mine, namespace: garden}
spec:
  parent: {kind: CloudProfile, name: example}
";

fn findings(dir: &Dir, args: &[&str]) -> Vec<Value> {
    let mut all =
        vec!["lint", "--level=note", "--format=json", "--ignore=namespaced/required-verbs"];
    all.extend(args);
    let ran = dir.run(&all);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    report["findings"].as_array().unwrap().clone()
}

fn lines(findings: &[Value]) -> Vec<String> {
    let text = |value: &Value| value.as_str().unwrap_or("-").to_owned();
    let line = |finding: &Value| {
        format!(
            "{} {} {}:{}",
            text(&finding["rule"]),
            text(&finding["origin"]),
            text(&finding["file"]),
            finding["span"]["start"]["line"]
        )
    };
    findings.iter().map(line).collect()
}

#[test]
fn the_nearest_parent_wins() {
    let broken = PARENT.replace("{version: 1.33.1}, ", "");
    let dir = Dir::with(&[
        ("a/parent.yaml", &broken),
        ("b/parent.yaml", PARENT),
        ("b/c/child.yaml", CHILD),
    ]);
    let found = findings(&dir, &["--with", "a", "--with", "b", "b/c"]);
    assert_eq!(lines(&found), ["namespaced/ambiguous-parent input b/c/child.yaml:5"]);
    let used = &found[0]["related"][0];
    assert_eq!(used["file"], "b/parent.yaml");
    // An input file is not also loaded as context.
    assert!(findings(&dir, &["--with", "b", "b"]).is_empty());
}

#[test]
fn a_missing_parent_is_reported_once() {
    let dir = Dir::with(&[("child.yaml", CHILD)]);
    assert_eq!(
        lines(&findings(&dir, &["child.yaml"])),
        ["namespaced/unknown-parent input child.yaml:5"]
    );
}

/// A document or list item without `apiVersion` may be the parent.
#[test]
fn a_parent_that_cannot_be_read_is_not_missing() {
    let parent = r#"{"kind": "CloudProfile", "metadata": {"name": "example"}, "spec": {}}"#;
    let child = r#"{"apiVersion": "core.gardener.cloud/v1beta1", "kind": "NamespacedCloudProfile",
        "metadata": {"name": "c", "namespace": "n"},
        "spec": {"parent": {"kind": "CloudProfile", "name": "example"}}}"#;
    let list = format!(r#"{{"apiVersion": "v1", "kind": "List", "items": [{parent}, {child}]}}"#);
    for text in [format!("{parent}\n{child}"), list] {
        let dir = Dir::with(&[("x.yaml", &text)]);
        let found = findings(&dir, &["x.yaml"]);
        let rules: Vec<&Value> = found.iter().map(|finding| &finding["rule"]).collect();
        assert_eq!(rules, ["schema/missing-kind"], "{text}");
    }
}

#[test]
fn a_similarly_named_parent_is_suggested() {
    let dir = Dir::with(&[
        ("parent.yaml", PARENT),
        ("child.yaml", &CHILD.replace("name: example}", "name: exmaple}")),
    ]);
    let found = findings(&dir, &["--with", "parent.yaml", "child.yaml"]);
    assert_eq!(lines(&found), ["namespaced/unknown-parent input child.yaml:5"]);
    assert!(
        found[0]["help"]
            .as_str()
            .unwrap()
            .starts_with("did you mean `example`? add the CloudProfile"),
        "{}",
        found[0]["help"]
    );
    let near = &found[0]["related"][0];
    assert_eq!((&near["file"], &near["span"]["start"]["line"]), (&"parent.yaml".into(), &3.into()));
}

#[test]
fn inherited_errors_point_to_the_parent() {
    let parent = PARENT.replace(
        "{version: 1.33.1}, ",
        "{version: 1.33.1, expirationDate: \"2027-01-01T00:00:00Z\"}, ",
    );
    let dir = Dir::with(&[("parent.yaml", &parent), ("child.yaml", CHILD)]);
    let found = findings(&dir, &["--with", "parent.yaml", "child.yaml"]);
    assert_eq!(lines(&found), ["lifecycle/expiring-latest-version admission parent.yaml:7"]);
    assert_eq!(found[0]["name"], "mine");
    assert!(found[0]["message"].as_str().unwrap().contains("inherited from the parent"));
    let related = found[0]["related"].as_array().unwrap();
    assert!(related.iter().any(|label| label["file"] == "child.yaml"), "{related:?}");
}

#[test]
fn errors_involving_the_child_point_to_the_child() {
    let child = format!(
        "{CHILD}  kubernetes:\n    versions:\n    - {{version: 1.33.1, expirationDate: \
         \"2027-01-01T00:00:00Z\"}}\n"
    );
    let dir = Dir::with(&[("parent.yaml", PARENT), ("child.yaml", &child)]);
    let found = findings(&dir, &["--with", "parent.yaml", "child.yaml"]);
    assert_eq!(lines(&found), ["lifecycle/expiring-latest-version admission child.yaml:8"]);
}

#[test]
fn a_finding_about_the_object_alone_is_not_repeated_after_merging() {
    let child = format!(
        "{CHILD}  machineTypes:\n  - {{name: \"a b\", cpu: \"1\", gpu: \"0\", memory: -1Gi}}\n"
    );
    let dir = Dir::with(&[("parent.yaml", PARENT), ("child.yaml", &child)]);
    let found = lines(&findings(&dir, &["--with", "parent.yaml", "child.yaml"]));
    assert_eq!(
        found,
        [
            "cloudprofile/malformed-name static child.yaml:7",
            "cloudprofile/negative-quantity static child.yaml:7"
        ]
    );
}

#[test]
fn a_decoding_error_has_no_consequences() {
    let child =
        format!("{CHILD}  machineImages:\n  - name: linux\n    versions:\n    - version: [1]\n");
    let dir = Dir::with(&[("parent.yaml", PARENT), ("child.yaml", &child)]);
    let found = lines(&findings(&dir, &["--with", "parent.yaml", "child.yaml"]));
    assert_eq!(found, ["schema/wrong-type decode child.yaml:9"]);
}

#[test]
fn a_truncated_child_is_validated_without_its_parent() {
    let child = format!(
        "{CHILD}  machineImages:\n  - name: linux\n    versions:\n    - {{version: 1.0.0, \
         classification: x"
    );
    let dir = Dir::with(&[("parent.yaml", PARENT), ("child.yaml", &child)]);
    let found = lines(&findings(&dir, &["--with", "parent.yaml", "child.yaml"]));
    assert!(found.iter().all(|line| !line.contains("admission")), "{found:?}");
}
/// Selection rules use the merged profile, but report only the child's own entries.
#[test]
fn selection_rules_apply_to_the_child() {
    let parent = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: \
        {name: example}\nspec:\n  type: example\n  kubernetes: {versions: [{version: 1.33.1}]}\n  \
        machineCapabilities:\n  - {name: architecture, values: [amd64, arm64]}\n  \
        machineImages:\n  - name: gl\n    versions:\n    - \
        {version: 1.0.0, capabilityFlavors: [{architecture: [amd64]}]}\n  machineTypes:\n  - \
        {name: small, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {architecture: [amd64]}}\n  regions: [{name: europe}]\n";
    let child = "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
        {name: mine, namespace: garden-p}\nspec:\n  parent: \
        {kind: CloudProfile, name: example}\n  machineTypes:\n  - \
        {name: arm, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {architecture: [arm64]}}\n";
    let dir = Dir::with(&[("parent.yaml", parent), ("child.yaml", child)]);
    let ran = dir.run(&["lint", "--format", "compact", "--with", "parent.yaml", "child.yaml"]);
    let lines: Vec<&str> = ran.stdout.lines().filter(|line| line.contains("[selection/")).collect();
    assert_eq!(lines.len(), 1, "{}", ran.stdout);
    let wanted = "child.yaml:7:12: warning[selection/machine-type-without-image] \
        spec.machineTypes[0]:";
    assert!(lines[0].starts_with(wanted), "{}", lines[0]);
}

/// Omitting a defaulted field is not a difference.
#[test]
fn entries_are_compared_as_the_server_stores_them() {
    let child =
        format!("{CHILD}  machineTypes: [{{name: small, cpu: \"4\", gpu: \"0\", memory: 8Gi}}]\n");
    let describe_finding = |usable: &str| {
        let parent = PARENT.replace(
            "memory: 8Gi}",
            &format!("memory: 8Gi, architecture: amd64, usable: {usable}}}"),
        );
        let dir = Dir::with(&[("parent.yaml", &parent), ("child.yaml", &child)]);
        let found = findings(
            &dir,
            &["--select=namespaced/shadowed-entry", "--with", "parent.yaml", "child.yaml"],
        );
        assert_eq!(found.len(), 1, "{found:?}");
        format!(
            "{}: {}",
            found[0]["severity"].as_str().unwrap(),
            found[0]["message"].as_str().unwrap()
        )
    };
    let same = describe_finding("true");
    let other = describe_finding("false");
    assert!(same.starts_with("note: ") && same.ends_with("differ in `cpu`"), "{same}");
    assert!(
        other.starts_with("note: ") && other.ends_with("differ in `cpu` and `usable`"),
        "{other}"
    );
}

/// The API server errors for a child, as an update of `old` if given.
fn list_rejections(
    parent: &str,
    old: Option<&str>,
    child: &str,
    operation: &[&str],
) -> Vec<String> {
    let dir = Dir::with(&[
        ("parent.yaml", parent),
        ("child.yaml", child),
        ("old.yaml", old.unwrap_or_default()),
    ]);
    let mut args = vec!["--with", "parent.yaml", "child.yaml"];
    if old.is_some() {
        args.extend(["--old", "old.yaml"]);
    }
    args.extend(operation);
    let found = findings(&dir, &args);
    let errors = found.iter().filter(|finding| finding["severity"] == "error");
    errors
        .map(|finding| {
            format!("{} {}", finding["rule"].as_str().unwrap(), finding["field"].as_str().unwrap())
        })
        .collect()
}

#[test]
fn a_namespace_is_a_label() {
    let long = "x".repeat(64);
    for (namespace, problems) in [
        ("garden", 0),
        ("a-1", 0),
        ("Bad_NS", 1),
        ("a.b", 1),
        ("-a", 1),
        ("\"ä\"", 1),
        (&long, 1),
        (&"X".repeat(64), 2),
    ] {
        let child = CHILD.replace("namespace: garden", &format!("namespace: {namespace}"));
        let errors = vec!["metadata/malformed-namespace metadata.namespace"; problems];
        assert_eq!(list_rejections(PARENT, None, &child, &[]), errors, "{namespace}");
        assert_eq!(list_rejections(PARENT, Some(&child), &child, &[]), errors, "{namespace}");
    }
}

#[test]
fn an_update_cannot_begin_a_deletion() {
    let with =
        |fields: &str| CHILD.replace("namespace: garden", &format!("namespace: garden{fields}"));
    let time = ", deletionTimestamp: \"2026-01-01T00:00:00Z\"";
    let other = ", deletionTimestamp: \"2026-01-02T00:00:00Z\"";
    let period = |seconds: u32| format!(", deletionGracePeriodSeconds: {seconds}");
    let rule = |field: &str| format!("change/immutable-metadata metadata.{field}");
    let table = [
        ("", time.to_owned(), vec![rule("deletionTimestamp")]),
        ("", period(0), vec![rule("deletionGracePeriodSeconds")]),
        (
            "",
            format!("{time}{}", period(5)),
            vec![rule("deletionTimestamp"), rule("deletionGracePeriodSeconds")],
        ),
        (time, other.to_owned(), vec![]),
        (time, String::new(), vec![]),
        ("", ", creationTimestamp: \"2026-01-02T00:00:00Z\"".to_owned(), vec![]),
        (
            ", creationTimestamp: \"2026-01-01T00:00:00Z\"",
            ", creationTimestamp: \"2026-01-02T00:00:00Z\"".to_owned(),
            vec![],
        ),
    ];
    for (old, new, errors) in table {
        let mut found = list_rejections(PARENT, Some(&with(old)), &with(&new), &[]);
        found.sort_unstable_by(|a, b| b.cmp(a));
        assert_eq!(found, errors, "{old} {new}");
    }
}

/// A no-op update is admitted even if the parent has changed. Equal values count as a change if
/// their in-memory representation differs.
#[test]
fn equal_values_in_a_different_notation_are_a_change() {
    let child = |types: &str| {
        format!(
            "{CHILD}  kubernetes: {{versions: [{{version: 1.33.1, expirationDate: \
             \"2091-01-01T00:00:00Z\"}}]}}\n{types}"
        )
    };
    let machine = |fields: &str| {
        child(&format!("  machineTypes: [{{name: own, architecture: amd64, {fields}}}]\n"))
    };
    let same = [
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: \"2\", gpu: \"0\", memory: 8Gi"),
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2, gpu: 0, memory: 8192Mi"),
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2, gpu: 0, memory: \" 8Gi \""),
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2, gpu: 0, memory: 8Gi, usable: true"),
        ("cpu: 2, memory: 8Gi", "cpu: 2, gpu: null, memory: 8Gi"),
    ];
    for (old, new) in same {
        assert_eq!(
            list_rejections(PARENT, Some(&machine(old)), &machine(new), &[]),
            Vec::<String>::new(),
            "{old} {new}"
        );
    }
    let changed = [
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2, memory: 8Gi"),
        ("cpu: 2, memory: 8Gi", "cpu: 2, gpu: 0, memory: 8Gi"),
        ("cpu: 2, gpu: 0, memory: 1Gi", "cpu: 2, gpu: 0, memory: 1024Mi"),
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2000m, gpu: 0, memory: 8Gi"),
        ("cpu: 2, gpu: 0, memory: 8Gi", "cpu: 2, gpu: 0m, memory: 8Gi"),
        (
            "cpu: 2, gpu: 0, memory: 8Gi",
            "cpu: 2, gpu: 0, memory: 8Gi, storage: {minSize: 1Gi, type: a, class: b}",
        ),
    ];
    for (old, new) in changed {
        let errors = list_rejections(PARENT, Some(&machine(old)), &machine(new), &[]);
        let expected = "lifecycle/expiring-latest-version \
            status.cloudProfileSpec.kubernetes.versions[].expirationDate";
        assert!(errors.iter().any(|error| error == expected), "{old} {new}: {errors:?}");
    }
    // A fraction of a second is a change too.
    let fraction = child("").replace("00:00:00Z", "00:00:00.5Z");
    assert_eq!(list_rejections(PARENT, Some(&fraction), &fraction, &[]), Vec::<String>::new());
    assert!(!list_rejections(PARENT, Some(&child("")), &fraction, &[]).is_empty());
}

#[test]
fn an_image_without_content_is_dropped() {
    let image = |fields: &str| format!("{CHILD}  machineImages: [{{name: own{fields}}}]\n");
    let expired = "versions: [{version: 1.0.0, expirationDate: \"2020-01-01T00:00:00Z\"}]";
    for fields in [
        "",
        ", updateStrategy: \"\"",
        ", updateStrategy: \"\", versions: []",
        ", updateStrategy: null, versions: null",
    ] {
        assert_eq!(
            list_rejections(PARENT, None, &image(fields), &[]),
            Vec::<String>::new(),
            "{fields}"
        );
        assert_eq!(
            list_rejections(PARENT, Some(CHILD), &image(fields), &[]),
            Vec::<String>::new(),
            "{fields}"
        );
    }
    let emptied = image(&format!(", updateStrategy: \"\", {expired}"));
    assert_eq!(
        list_rejections(PARENT, None, &emptied, &["--operation", "create"]),
        Vec::<String>::new()
    );
    for strategy in ["minor", "sideways"] {
        assert!(
            !list_rejections(PARENT, None, &image(&format!(", updateStrategy: {strategy}")), &[])
                .is_empty(),
            "{strategy}"
        );
    }
}

/// The API server drops inactive versions unless the stored object has them. If the stored object
/// is unknown, problems in these versions are not errors.
#[test]
fn an_inactive_version_is_an_error_only_if_already_stored() {
    let past = "expirationDate: \"2020-01-01T00:00:00Z\"";
    let kubernetes = |version: &str| {
        format!("{CHILD}  kubernetes: {{versions: [{{version: {version}, {past}}}]}}\n")
    };
    let image = |image: &str, fields: &str| {
        format!(
            "{CHILD}  machineImages: [{{name: {image}, updateStrategy: minor, versions: \
             [{{version: 2.0.0, architectures: [amd64], cri: [{{name: containerd}}]}}, {{version: \
             1.0.0, {past}{fields}}}]}}]\n"
        )
    };
    let table = [
        (kubernetes("1.20.0"), "namespaced/unknown-kubernetes-version"),
        (kubernetes("latest"), "cloudprofile/malformed-kubernetes-version"),
        (image("own", ""), "namespaced/missing-cri"),
        (
            image("linux", ", kubeletVersionConstraint: nonsense"),
            "cloudprofile/malformed-kubelet-constraint",
        ),
    ];
    for (child, rule) in &table {
        assert_eq!(list_rejections(PARENT, None, child, &[]), Vec::<String>::new(), "{rule}");
        assert_eq!(
            list_rejections(PARENT, None, child, &["--operation", "create"]),
            Vec::<String>::new(),
            "{rule}"
        );
        assert_eq!(
            list_rejections(PARENT, Some(CHILD), child, &[]),
            Vec::<String>::new(),
            "{rule}"
        );
        let changed = format!("{child}  limits: {{maxNodesTotal: 5}}\n");
        let stored = list_rejections(PARENT, Some(child), &changed, &[]);
        assert!(stored.iter().any(|error| error.starts_with(rule)), "{rule}: {stored:?}");
    }
    // Findings that follow a possibly dropped version are still definite.
    let both = format!(
        "{}  machineTypes: [{{name: own, cpu: 1, gpu: 0, memory: 1Gi}}]\n  machineImages: \
         [{{name: linux, versions: [{{version: 1.0.0}}]}}]\n",
        kubernetes("1.20.0")
    );
    let errors =
        ["namespaced/missing-expiration-date spec.machineImages[0].versions[0].expirationDate"];
    assert_eq!(list_rejections(PARENT, None, &both, &[]), errors);
}

fn count_findings(parent: &str, child: &str, rule: &str) -> usize {
    let dir = Dir::with(&[("parent.yaml", parent), ("child.yaml", child)]);
    findings(&dir, &["parent.yaml", "child.yaml"])
        .iter()
        .filter(|finding| finding["rule"] == rule)
        .count()
}

#[test]
fn ca_bundles_joined_without_a_newline_are_reported() {
    let bundle = |text: &str| format!("  caBundle: {}\n", serde_json::to_string(text).unwrap());
    let begin = "-----BEGIN CERTIFICATE-----";
    let end = "-----END CERTIFICATE-----";
    let certificate = format!("{begin}\nMIIB\n{end}");
    let broken = |parent: &str, child: &str| {
        let parent = PARENT.replace("spec:\n", &format!("spec:\n{}", bundle(parent)));
        let child = format!("{CHILD}{}", bundle(child));
        let dir = Dir::with(&[("parent.yaml", &parent), ("child.yaml", &child)]);
        let shown = dir
            .run(&["render", "--diff", "--with", "parent.yaml", "child.yaml"])
            .stdout
            .contains("has no trailing newline");
        let found = count_findings(&parent, &child, "namespaced/torn-ca-bundle") == 1;
        assert_eq!(shown, found, "{parent}{child}");
        found
    };
    let ended = format!("{certificate}\n");
    assert!(broken(&certificate, &certificate));
    assert!(broken(&certificate, &format!("# ours\n{ended}")));
    assert!(broken(&format!("{ended}  "), &ended));
    for (parent, child) in [
        (&ended, certificate.clone()),
        (&certificate, format!("\n{ended}")),
        (&certificate, format!(" \r\n{ended}")),
        (&String::new(), ended.clone()),
    ] {
        assert!(!broken(parent, &child), "{parent:?} {child:?}");
    }
}

#[test]
fn images_that_differ_by_case_only_are_found() {
    let images = |names: &[&str]| {
        let image = |name: &&str| {
            format!(
                "{{name: {name}, updateStrategy: minor, versions: [{{version: 1.0.0, \
                 architectures: [amd64], cri: [{{name: containerd}}]}}]}}"
            )
        };
        format!("machineImages: [{}]", names.iter().map(image).collect::<Vec<_>>().join(", "))
    };
    let profile = |names: &[&str]| {
        PARENT
            .replace("machineImages: [{name: linux, versions: [{version: 1.0.0}]}]", &images(names))
    };
    let child = |names: &[&str]| format!("{CHILD}  {}\n", images(names));
    for (names, count) in [
        (&["linux", "Linux"][..], 1),
        (&["linux", "LINUX", "lInux"], 2),
        (&["linux", "linux-x"], 0),
        (&["linux", "linux"], 0),
    ] {
        assert_eq!(
            count_findings(&profile(names), CHILD, "design/image-names-in-other-case"),
            count,
            "{names:?}"
        );
    }
    for (names, count) in
        [(&["Linux"][..], 1), (&["own", "Own"], 1), (&["own"], 0), (&["Linux", "LINUX"], 2)]
    {
        assert_eq!(
            count_findings(PARENT, &child(names), "namespaced/image-name-in-other-case"),
            count,
            "{names:?}"
        );
    }
    // There is no finding if the parent has both spellings.
    assert_eq!(
        count_findings(
            &profile(&["linux", "Linux"]),
            &child(&["linux", "Linux"]),
            "namespaced/image-name-in-other-case"
        ),
        0
    );
}

#[test]
fn types_that_are_available_nowhere_are_found() {
    let zone = |name: &str, lists: &str| format!("{{name: {name}{lists}}}");
    let profile = |regions: &str| {
        PARENT.replace(
            "regions: [{name: europe}]",
            &format!("volumeTypes: [{{name: ssd, class: a}}]\n  regions: [{regions}]"),
        )
    };
    let machine = ", unavailableMachineTypes: [other, small]";
    let volume = ", unavailableVolumeTypes: [ssd]";
    let one = |lists: &str| format!("{{name: europe, zones: [{}]}}", zone("a", lists));
    let table = [
        (one(machine), 1),
        (one(&format!("{machine}{volume}")), 2),
        (
            format!(
                "{}, {{name: asia, zones: [{}, {}]}}",
                one(volume),
                zone("b", volume),
                zone("c", volume)
            ),
            1,
        ),
        (
            format!(
                "{}, {{name: asia, zones: [{}, {}]}}",
                one(volume),
                zone("b", volume),
                zone("c", machine)
            ),
            0,
        ),
        (format!("{}, {{name: asia}}", one(machine)), 0),
        (one(""), 0),
    ];
    for (regions, count) in table {
        assert_eq!(
            count_findings(&profile(&regions), CHILD, "design/type-available-nowhere"),
            count,
            "{regions}"
        );
    }
    let hidden = profile(&one(machine)).replace("memory: 8Gi}", "memory: 8Gi, usable: false}");
    assert_eq!(count_findings(&hidden, CHILD, "design/type-available-nowhere"), 0);
    // Entries that the child adds are reported only for the child.
    let own = format!(
        "{CHILD}  machineTypes: [{{name: other, cpu: 1, gpu: 0, memory: 1Gi}}]\n  volumeTypes: \
         [{{name: hdd, class: a}}, {{name: nvme, class: a}}]\n"
    );
    let nvme = ", unavailableVolumeTypes: [nvme]";
    for (regions, count) in [
        (one(", unavailableMachineTypes: [other]"), 1),
        (one(nvme), 1),
        (format!("{}, {{name: asia, zones: [{}]}}", one(nvme), zone("b", nvme)), 1),
        (format!("{}, {{name: asia, zones: [{}]}}", one(nvme), zone("b", "")), 0),
        (one(machine), 2),
    ] {
        assert_eq!(
            count_findings(&profile(&regions), &own, "design/type-available-nowhere"),
            count,
            "{regions}"
        );
    }
}

#[test]
fn incomplete_legacy_architectures_are_reported() {
    let profile = |architectures: &str, flavors: &str| {
        let image = format!(
            "machineCapabilities: [{{name: architecture, values: [amd64, arm64]}}]\n  \
             machineImages: [{{name: linux, versions: [{{version: 1.0.0{architectures}, \
             capabilityFlavors: [{flavors}]}}]}}]"
        );
        PARENT.replace("machineImages: [{name: linux, versions: [{version: 1.0.0}]}]", &image)
    };
    let both = "{architecture: [amd64]}, {architecture: [arm64]}";
    for (architectures, flavors, count) in [
        (", architectures: [amd64]", both, 1),
        (", architectures: [arm64]", both, 1),
        (", architectures: [arm64, amd64]", both, 0),
        ("", both, 0),
        (", architectures: []", both, 0),
        (", architectures: [amd64]", "{architecture: [amd64]}", 0),
        (", architectures: [arm64]", "{architecture: [amd64]}", 0),
    ] {
        assert_eq!(
            count_findings(
                &profile(architectures, flavors),
                CHILD,
                "capability/incomplete-architectures"
            ),
            count,
            "{architectures} {flavors}"
        );
        // The same applies to versions that a child adds to its own or an inherited image.
        for image in ["own", "linux"] {
            let child = format!(
                "{CHILD}  machineImages: [{{name: {image}, updateStrategy: major, versions: \
                 [{{version: 2.0.0, cri: [{{name: containerd}}]{architectures}, \
                 capabilityFlavors: [{flavors}]}}]}}]\n"
            );
            assert_eq!(
                count_findings(&profile("", both), &child, "capability/incomplete-architectures"),
                count,
                "{child}"
            );
        }
    }
}

/// The help must not suggest removing an entry that belongs to the parent.
#[test]
fn help_for_an_inherited_lifecycle_is_actionable_in_the_child() {
    let lifecycle = "lifecycle: [{classification: supported}, \
        {classification: expired, startTime: \"2091-01-01T00:00:00Z\"}]";
    let parent = PARENT.replace(
        "{version: 1.0.0}",
        &format!("{{version: 2.0.0}}, {{version: 1.0.0, {lifecycle}}}"),
    );
    let child = format!(
        "{CHILD}  machineImages: [{{name: linux, versions: [{{version: 1.0.0, expirationDate: \
         \"2092-01-01T00:00:00Z\"}}]}}]\n"
    );
    let dir = Dir::with(&[("parent.yaml", &parent), ("child.yaml", &child)]);
    let found = findings(
        &dir,
        &[
            "--gardener-version=1.154",
            "--feature-gate",
            "VersionClassificationLifecycle=true",
            "--with",
            "parent.yaml",
            "child.yaml",
        ],
    );
    let mixed =
        found.iter().find(|finding| finding["rule"] == "lifecycle/mixed-lifecycle").unwrap();
    let help = mixed["help"].as_str().unwrap();
    assert!(
        help.contains("which only the parent can change") && !help.contains("either remove"),
        "{help}"
    );
}

/// A missing field is reported at the first key of its entry.
#[test]
fn a_missing_field_does_not_hide_errors_at_the_same_key() {
    let parent = r#"{"apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "metadata": {"name": "p"},
        "spec": {"type": "x", "kubernetes": {"versions": [{"version": "1.33.1"}]}, "regions": [{"name": "eu"}],
        "machineCapabilities": [{"name": "architecture", "values": ["amd64", "arm64"]}],
        "machineImages": [{"name": "gl", "versions": [{"version": "1.0.0", "cri": [{"name": "containerd"}],
        "capabilityFlavors": [{"architecture": ["amd64"]}]}]}],
        "machineTypes": [{"name": "m", "cpu": "1", "gpu": "0", "memory": "1Gi", "capabilities": {"architecture": ["amd64"]}}]}}"#;
    let version = r#""version": "2.1.0""#;
    let timeline =
        r#""lifecycle": [{"classification": "deprecated", "startTime": "2026-06-01T00:00:00Z"}]"#;
    let constraint = r#""kubeletVersionConstraint": "< 1.34""#;
    let mut reported = Vec::new();
    for entry in [[constraint, timeline, version], [timeline, constraint, version]] {
        let child = format!(
            r#"{{"apiVersion": "core.gardener.cloud/v1beta1", "kind": "NamespacedCloudProfile",
            "metadata": {{"name": "c", "namespace": "n"}}, "spec": {{"parent": {{"kind": "CloudProfile", "name": "p"}},
            "machineImages": [{{"name": "gl", "versions": [{{{}}}]}}]}}}}"#,
            entry.join(", ")
        );
        let dir = Dir::with(&[("parent.yaml", parent), ("child.yaml", &child)]);
        let found = findings(&dir, &["--with", "parent.yaml", "child.yaml"]);
        let mut rules: Vec<String> =
            found.iter().map(|finding| finding["rule"].to_string()).collect();
        rules.sort();
        reported.push(rules);
    }
    assert_eq!(reported[0], reported[1]);
    assert!(
        reported[0].iter().any(|rule| rule.contains("disabled-gate"))
            && reported[0].iter().any(|rule| rule.contains("missing-flavors")),
        "{reported:?}"
    );
}
