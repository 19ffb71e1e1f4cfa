//! Exports of the garden cluster: their formats, and that they are as good as manifests.

use std::fs;
use std::io::Write as _;

use cpcap::cli::Exit;
use flate2::{Compression, write::GzEncoder};
use regex::Regex;
use serde_json::{Value, json};

use crate::common::git;
use crate::common::{Dir, root};

fn fixture(name: &str) -> String {
    fs::read_to_string(root().join("testdata/cases/rendered/check").join(name)).unwrap()
}

/// A Shoot for the profile in `testdata/cases/rendered/check`, which blocks the upgrade to Kubernetes 1.34.
pub(super) fn shoot(namespace: &str, name: &str, version: &str) -> Value {
    let text = fixture("shoot.yaml").replace("credentialsBindingName", "secretBindingName");
    let tree = &cpcap_base::yaml::read(&text)[0].tree;
    let mut shoot = tree.to_json(tree.root().unwrap());
    shoot["metadata"] = json!({"name": name, "namespace": namespace});
    shoot["spec"]["kubernetes"]["version"] = version.into();
    shoot
}

fn fleet() -> Vec<Value> {
    let versions = ["1.32.9", "1.33.4", "1.32.9", "1.31.7"];
    let shoots = versions.iter().enumerate();
    shoots
        .map(|(number, version)| {
            shoot(&format!("garden-p{}", number / 2), &format!("s{number}"), version)
        })
        .collect()
}

/// Adds what the API server stores, including the fields that cpcap drops or does not know.
fn stored(mut shoot: Value) -> Value {
    let applied = shoot.to_string();
    let metadata = &mut shoot["metadata"];
    metadata["uid"] = format!("uid-{}", metadata["name"].as_str().unwrap()).into();
    metadata["resourceVersion"] = "7".into();
    metadata["annotations"] = json!({
        "a": "{{ not a template }} \\\" ] }",
        "kubectl.kubernetes.io/last-applied-configuration": applied + "\n",
    });
    metadata["managedFields"] =
        json!([{"manager": "kubectl-client-side-apply", "operation": "Update"}]);
    shoot["spec"]["fieldOfANewerRelease"] = true.into();
    shoot["status"] =
        json!({"conditions": [{"type": "EveryNodeReady"}], "constraints": [{"type": "A"}]});
    shoot
}

fn list(items: Vec<Value>) -> Value {
    json!({"apiVersion": "v1", "kind": "List", "items": Value::Array(items)})
}

fn export() -> Value {
    list(fleet().into_iter().map(stored).collect())
}

fn to_yaml(value: &Value) -> String {
    cpcap_base::yaml::write(value).unwrap()
}

/// A repository whose work tree lets Kubernetes 1.32.9 expire and removes 1.31.7.
fn repository(manifests: &[Value], export: Option<&Value>) -> Dir {
    let dir =
        Dir::with(&[("profile.yaml", &fixture("profile.yaml")), (".gitignore", "live.json\n")]);
    for (number, shoot) in manifests.iter().enumerate() {
        dir.write(&format!("s{number}.yaml"), to_yaml(shoot));
    }
    if let Some(export) = export {
        dir.write("live.json", format!("{export:#}"));
        dir.write(".cpcap.yaml", "stored: live.json\n");
    }
    for command in [&["init", "-q", "-b", "main"][..], &["add", "."], &["commit", "-qm", "Base"]] {
        git(dir.path(), command);
    }
    let changed = fixture("profile.yaml")
        .replace("1.32.9}", "1.32.9, expirationDate: '2026-12-01T00:00:00Z'}");
    dir.write("profile.yaml", changed);
    dir
}

/// The exit code and output of a command, without what depends on the source of the Shoots.
fn answer(dir: &Dir, command: &str) -> (Exit, String) {
    let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
    let origin = Regex::new(
        r"(s\d\.yaml|live\.json)[:\d]*|(?m:^.*(Considered|in manifests|objects? checked).*$)|Shoot \S+: spec|spec|─",
    );
    let text = origin.unwrap().replace_all(&ran.stdout, "");
    (ran.exit, text.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn shoots_in_git_in_an_export_or_in_both_give_the_same_answers() {
    let in_git = repository(&fleet(), None);
    let others = [
        repository(&[], Some(&export())),
        repository(&fleet(), Some(&export())),
        repository(&fleet()[..2], Some(&export())),
    ];
    for (command, evidence) in [
        ("uses", "used by 4 Shoots"),
        ("maintain --until 90d", "garden-p1/s2"),
        ("maintain --until 90d --summary", "4 Shoots"),
        ("resolve", "garden-p1/s3"),
        ("retire kubernetes 1.33.4", "garden-p0/s1"),
        ("add kubernetes 1.32.10 --like 1.32.9", "1.32.10"),
        ("migrate profile.yaml --with .", ""),
        (
            "lint --target-kubernetes 1.34 --select shoot/upgrade-blocker -f compact",
            "secretBindingName",
        ),
        ("diff --git main", "garden-p1/s2"),
        ("check --base main", "garden-p1/s2"),
    ] {
        let expected = answer(&in_git, command);
        assert!(expected.1.contains(evidence), "{command}: {expected:?}");
        for (number, dir) in others.iter().enumerate() {
            assert_eq!(answer(dir, command), expected, "{command} in repository {number}");
        }
    }
}

fn gzip(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes.as_ref()).unwrap();
    encoder.finish().unwrap()
}

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

/// The export in every layout that kubectl, jq, yq or a shell produces.
fn layouts() -> Vec<(&'static str, Vec<u8>)> {
    let (export, yaml) = (export(), to_yaml(&export()));
    let items = export["items"].as_array().unwrap();
    let mut typed =
        json!({"apiVersion": "core.gardener.cloud/v1beta1", "kind": "ShootList", "items": items});
    for item in typed["items"].as_array_mut().unwrap() {
        let item = item.as_object_mut().unwrap();
        item.retain(|key, _| key != "kind" && key != "apiVersion");
    }
    let documents: Vec<String> = items.iter().map(to_yaml).collect();
    let indented: String = documents
        .iter()
        .map(|item| format!("  - {}\n", item.trim_end().replace('\n', "\n    ")))
        .collect();
    let halves = [list(items[..2].to_vec()), list(items[2..].to_vec())];
    let first = to_yaml(&halves[0]);
    let second = to_yaml(&halves[1]);
    let rest = list(items[1..].to_vec());
    let log = "Warning: deprecated\nE1226 04:30:07.123456   7 memcache.go:287] no metrics\n";
    let untyped = &typed["items"];
    let mut null_types = typed.clone();
    for item in null_types["items"].as_array_mut().unwrap() {
        item["apiVersion"] = Value::Null;
        item["kind"] = Value::Null;
    }
    let texts = [
        ("YAML", yaml.clone()),
        ("CRLF and a byte order mark", format!("\u{feff}{}", yaml.replace('\n', "\r\n"))),
        ("indented items", format!("# Export\nkind: List\napiVersion: v1\nitems:\n{indented}")),
        ("documents", documents.join("---\n")),
        ("two YAML lists", halves.each_ref().map(to_yaml).join("---\n")),
        ("flow items", format!("apiVersion: v1\nkind: List\nitems: {}\n", export["items"])),
        ("JSON", format!("{export:#}\n")),
        ("JSON on one line", export.to_string()),
        ("two JSON lists", format!("{:#}\n{:#}\n", halves[0], halves[1])),
        ("JSON objects", items.iter().map(|item| format!("{item}\n")).collect()),
        ("a JSON array", format!("{:#}", export["items"])),
        ("a ShootList", format!("{typed:#}")),
        ("a ShootList in YAML", to_yaml(&typed)),
        (
            "a ShootList that starts with its kind",
            format!(
                r#"{{"kind":"ShootList","apiVersion":{},"items":{untyped}}}"#,
                typed["apiVersion"]
            ),
        ),
        ("a ShootList from a client library", null_types.to_string()),
        ("appended objects", documents.concat()),
        ("appended lists", format!("{first}{second}")),
        ("an object and a list", documents[0].clone() + &to_yaml(&rest)),
        ("a list and an object", to_yaml(&rest) + &documents[0]),
        ("YAML and JSON", format!("{first}{:#}\n", halves[1])),
        ("JSON and YAML", format!("{:#}\n{second}", halves[0])),
        ("JSON on one line and YAML", format!("{}{second}", halves[0])),
        ("JSON with separators", format!("---\n{}\n---\n{}\n...\n", halves[0], halves[1])),
        ("JSON without line breaks", items.iter().map(Value::to_string).collect()),
        ("only items", format!("{:#}", json!({"items": items}))),
        ("only items in YAML", to_yaml(&json!({"items": items}))),
        ("a YAML sequence", to_yaml(&export["items"])),
        ("an array of lists", format!("{:#}", json!(halves))),
        ("log lines in YAML", format!("{log}{first}{log}{second}{log}")),
        ("log lines in JSON", format!("{log}{:#}\n{log}{:#}\n{log}", halves[0], halves[1])),
        ("two byte order marks", format!("\u{feff}{first}\u{feff}{second}")),
        ("two copies", yaml.repeat(2)),
        (
            "an alias across items",
            yaml.replacen("region: eu", "region: &region eu", 1)
                .replace("region: eu-west-1", "region: *region"),
        ),
    ];
    let texts = texts.into_iter().map(|(name, text)| (name, text.into_bytes()));
    // The emoji are surrogate pairs, of which one spans two of the decoder's chunks.
    let marked = format!("\u{feff}# {}\n{first}\u{feff}{second}", "🌱".repeat(20_000));
    let encoded = [
        ("UTF-16", utf16(&marked, u16::to_le_bytes)),
        ("UTF-16 without a mark", utf16(&yaml, u16::to_be_bytes)),
        ("gzip", gzip(&yaml)),
        ("gzip members", [gzip(&first), gzip(&second)].concat()),
        ("gzip and UTF-16", gzip(utf16(&marked, u16::to_le_bytes))),
    ];
    texts.chain(encoded).collect()
}

#[test]
fn every_layout_gives_the_same_shoots() {
    let expected = answer(&repository(&fleet(), None), "maintain --until 90d");
    let dir = repository(&[], None);
    for (name, bytes) in layouts() {
        dir.write("live.json", bytes);
        assert_eq!(answer(&dir, "maintain --until 90d --stored live.json"), expected, "{name}");
    }
}

#[test]
fn findings_have_their_position_in_the_export() {
    let dir = repository(&[], None);
    let reformatted = ["flow items", "a ShootList from a client library", "an alias across items"];
    for (name, bytes) in layouts() {
        if reformatted.contains(&name) || name.starts_with("gzip") || name.starts_with("UTF-16") {
            continue;
        }
        dir.write("live.json", &bytes);
        let ran =
            dir.run(&["lint", "--stored=live.json", "--target-kubernetes=1.34", "--format=json"]);
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        let findings: Vec<_> = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|finding| finding["rule"] == "shoot/upgrade-blocker")
            .collect();
        assert_eq!(findings.len(), 4, "{name}: {}", ran.stderr);
        let text = String::from_utf8(bytes).unwrap();
        for finding in findings {
            let [line, column, byte] = ["line", "column", "byte"].map(|key| {
                usize::try_from(finding["span"]["start"][key].as_u64().unwrap()).unwrap()
            });
            let found = &text.lines().nth(line - 1).unwrap()[column - 1..];
            assert!(text[byte..].starts_with(found), "{name}: {finding}");
            assert!(
                found.trim_start_matches('"').starts_with("secretBindingName"),
                "{name}: {finding}"
            );
        }
    }
}

#[test]
fn a_truncated_export_is_an_error() {
    let dir = repository(&[], None);
    for text in [to_yaml(&export()), format!("{:#}", export())] {
        let end = text.rfind("List").unwrap();
        for length in (0..end).step_by(211).chain([end + 2]) {
            let ran = dir.run_with(&["uses", "--stored", "-"], &text[..length], &[]);
            assert_eq!(ran.exit, Exit::Failure, "{length}: {}", ran.stdout);
            let reason = match text[..length].lines().count() {
                0 => "it is empty, which usually means that kubectl failed".to_owned(),
                line => format!("it is truncated at line {line}; export it again"),
            };
            assert_eq!(ran.stderr, format!("cpcap: cannot use the export <stdin>: {reason}\n"));
        }
    }
}

/// Returns the reason for which an export is refused.
fn refuse(bytes: &[u8]) -> String {
    let dir = Dir::new();
    dir.write("live", bytes);
    let ran = dir.run(&["uses", "--stored=live"]);
    assert_eq!((ran.exit, ran.stdout.as_str()), (Exit::Failure, ""));
    ran.stderr.replace("cpcap: cannot use the export live: ", "")
}

#[test]
fn binary_data_is_refused_with_its_cause() {
    let text = "apiVersion: v1\nitems: []\nkind: List\n";
    let compressed = gzip(text);
    let mut damaged = gzip(text);
    damaged[compressed.len() - 8] ^= 1;
    let tar = [&[0; 257][..], b"ustar\0", text.as_bytes()].concat();
    let mixed = [text.as_bytes(), &utf16(text, u16::to_le_bytes)].concat();
    for (bytes, reason) in [
        (&compressed[..20], "its gzip data is truncated"),
        (
            &damaged,
            "its gzip data is damaged (corrupt gzip stream does not have a matching checksum)",
        ),
        (
            &[&compressed, text.as_bytes()].concat(),
            "its gzip data is damaged (invalid gzip header)",
        ),
        (&gzip(&compressed), "it is compressed with gzip twice; unpack it first"),
        (&gzip(tar), "it is a tar archive; unpack it first"),
        (b"\x28\xb5\x2f\xfd", "it is compressed with zstd; unpack it first"),
        (b"PK\x03\x04", "it is a ZIP archive; unpack it first"),
        (&mixed, "line 4 is binary data or in an unexpected encoding; save the export as UTF-8"),
        (
            b"\x1b[33mapiVersion\x1b[0m: v1\n",
            "line 1 contains terminal color codes; export it without colors",
        ),
    ] {
        assert_eq!(refuse(bytes), format!("{reason}\n"));
    }
}

#[test]
#[ignore = "slow sweep"]
fn a_decompression_bomb_is_refused() {
    let member = gzip(format!("{}\n---\n", " ".repeat(4 << 20)));
    assert_eq!(
        refuse(&member.repeat(5000)),
        "it expands far more than a gzip-compressed export does; if you trust it, decompress it \
         first\n"
    );
}

#[test]
fn a_typed_list_may_be_too_large_to_parse_at_once() {
    let mut items = fleet();
    for item in &mut items {
        item.as_object_mut().unwrap().retain(|key, _| key == "metadata" || key == "spec");
        item["status"] = json!({"conditions": [{"message": "x".repeat(9 << 18)}]});
    }
    let items = Value::Array(items);
    let kind = r#""kind": "ShootList", "apiVersion": "core.gardener.cloud/v1beta1""#;
    let dir = repository(&[], None);
    for text in
        [format!(r#"{{{kind}, "items": {items}}}"#), format!(r#"{{"items": {items}, {kind}}}"#)]
    {
        let ran = dir.run_with(&["uses", "--stored=-"], &text, &[]);
        assert_eq!(ran.stderr, "cpcap: read 4 Shoots: 4 in <stdin>\n");
    }
}

#[test]
fn a_compressed_export_needs_no_flag() {
    let dir = repository(&[], None);
    dir.write("all/live.json.gz", gzip(export().to_string()));
    for route in [
        &["--stored", "all"][..],
        &["--with", "all/live.json.gz"],
        &["profile.yaml", "all/live.json.gz"],
    ] {
        assert_eq!(
            dir.run(&[&["uses"], route].concat()).stderr,
            "cpcap: read 4 Shoots: 4 in all/live.json.gz\n"
        );
    }
}

#[test]
fn the_file_size_limit_does_not_apply_to_exports() {
    let dir = repository(&[], None);
    dir.write("live.json", format!("{:#}", export()));
    for route in
        [&["--stored", "live.json"][..], &["--with", "live.json"], &["profile.yaml", "live.json"]]
    {
        let ran = dir.run(&[&["uses", "--max-file-size=4KiB"], route].concat());
        assert_eq!(ran.exit, Exit::Success, "{route:?}: {}", ran.stderr);
        assert_eq!(ran.stderr, "cpcap: read 4 Shoots: 4 in live.json\n");
    }
}
