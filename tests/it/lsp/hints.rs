//! Inlay hints, code lenses and the settings that disable them.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::client::{Client, uri};
use super::hovers::{PROVIDERS, landscape, shoot};
use super::{ENCODINGS, PROFILE, SHOOT};
use crate::common::{Dir, golden, root};

fn everything() -> Value {
    json!({"start": {"line": 0, "character": 0}, "end": {"line": 9999, "character": 0}})
}

/// The inlay hints of a document, each with the text that precedes it on its line.
fn hints(client: &mut Client, uri: &str, text: &str, bytes: bool) -> Vec<(String, String)> {
    let params = json!({"textDocument": {"uri": uri}, "range": everything()});
    let answer = client.call("textDocument/inlayHint", &params);
    let all = answer["result"].as_array().unwrap_or_else(|| panic!("{answer}"));
    let hint = |value: &Value| {
        let line = usize::try_from(value["position"]["line"].as_u64().unwrap()).unwrap();
        let mut left = usize::try_from(value["position"]["character"].as_u64().unwrap()).unwrap();
        let mut before = String::new();
        for c in text.lines().nth(line).unwrap().chars() {
            if left == 0 {
                break;
            }
            left -= if bytes { c.len_utf8() } else { c.len_utf16() };
            before.push(c);
        }
        (before, value["label"].as_str().unwrap().to_owned())
    };
    all.iter().map(hint).collect()
}

#[test]
fn inlay_hints_show_defaulted_values() {
    let dir = landscape();
    let aws = shoot("in-part", "aws", "aws", "eu-west-1", "m7i.large");
    let parts = [
        ("image.yaml", aws.replace("m7i.large", "m7i.large, image: {name: gardenlinux}")),
        (
            "version.yaml",
            aws.replace("m7i.large", "m7i.large, image: {name: gardenlinux, version: \"2.1\"}"),
        ),
        ("pool.yaml", aws.replace("name: blue", "name: blue, kubernetes: {version: \"1.34\"}")),
        ("control.yaml", aws.replace("version: \"1.34\"", "")),
    ];
    for (name, text) in &parts {
        dir.write(name, text);
    }
    for (encoding, bytes) in ENCODINGS {
        let mut client =
            Client::new(dir.path(), &json!({"general": {"positionEncodings": [encoding]}}));
        let mut page = String::new();
        let names = parts.iter().map(|(name, _)| (*name).to_owned());
        let provider_parts = PROVIDERS.iter().map(|(name, ..)| format!("of-{name}.yaml"));
        for name in provider_parts.chain(names) {
            let path = dir.path().join(&name);
            let text = std::fs::read_to_string(&path).unwrap();
            let uri = client.open(&path, &text);
            writeln!(page, "# {name}").unwrap();
            for (before, label) in hints(&mut client, &uri, &text, bytes) {
                writeln!(page, "{} «{label}»", before.trim_start()).unwrap();
            }
        }
        golden(root().join("testdata/golden/lsp/hints.txt"), &page);
    }
}

/// The labels of the inlay hints and code lenses in a profile and its Shoot.
fn labels(client: &mut Client, dir: &Dir) -> Vec<String> {
    let mut all = Vec::new();
    for (name, text) in [("profile.yaml", PROFILE), ("web.yaml", SHOOT)] {
        let uri = uri(&dir.path().join(name));
        all.extend(hints(client, &uri, text, false).into_iter().map(|item| item.1));
    }
    let document = json!({"textDocument": {"uri": uri(&dir.path().join("profile.yaml"))}});
    let lenses = client.call("textDocument/codeLens", &document);
    let titles = lenses["result"].as_array().unwrap();
    all.extend(titles.iter().map(|item| item["command"]["title"].as_str().unwrap().to_owned()));
    all.sort();
    all.dedup();
    all
}

const DATE: &str = "in 65 days";
const DEFAULT: &str = "→ 1.32.0";
const FLAVOR: &str = "flavor amd64 disk=any";
const USES: &str = "used by 1 Shoot";

/// Covers every way in which a client can supply settings.
#[test]
fn every_kind_of_hint_can_be_disabled() {
    let shoot = SHOOT.replace("version: 1.32.0", "version: \"1.32\"");
    let dir = Dir::with(&[("profile.yaml", PROFILE), ("web.yaml", &shoot)]);
    let kinds = [
        (["inlayHints", "dates"], DATE),
        (["inlayHints", "defaults"], DEFAULT),
        (["inlayHints", "flavors"], FLAVOR),
        (["codeLens", "uses"], USES),
    ];
    let whole = [FLAVOR, DATE, USES, DEFAULT];
    let open = |client: &mut Client| {
        client.open(&dir.path().join("profile.yaml"), PROFILE);
        client.open(&dir.path().join("web.yaml"), &shoot);
    };
    let docs = std::fs::read_to_string(root().join("docs/reference/editors.md")).unwrap();
    for ([group, name], removed) in kinds {
        assert!(docs.contains(&format!("| `{group}.{name}` |")), "{group}.{name}");
        let off = json!({group: {name: false}});
        let rest: Vec<&str> = whole.into_iter().filter(|label| *label != removed).collect();
        // Initialization options.
        let mut client = Client::start(dir.path());
        client.initialize(dir.path(), &json!({}), &off);
        open(&mut client);
        assert_eq!(labels(&mut client, &dir), rest);
        // A client that pushes changes. Omitted settings keep their initial values.
        let describe = |client: &mut Client, settings: &Value| {
            let params = json!({"settings": settings});
            client.notify("workspace/didChangeConfiguration", &params);
        };
        let mut client = Client::new(dir.path(), &json!({}));
        open(&mut client);
        assert_eq!(labels(&mut client, &dir), whole);
        describe(&mut client, &json!({"cpcap": off}));
        assert_eq!(labels(&mut client, &dir), rest);
        describe(&mut client, &json!({"cpcap": {}}));
        assert_eq!(labels(&mut client, &dir), whole);
        // A client that supports `workspace/configuration`.
        let can = json!({"workspace": {
            "configuration": true,
            "didChangeConfiguration": {"dynamicRegistration": true},
            "inlayHint": {"refreshSupport": true},
            "codeLens": {"refreshSupport": true},
        }});
        let mut client = Client::new(dir.path(), &can);
        open(&mut client);
        let requested = client.wait_for_request("workspace/configuration");
        assert_eq!(requested["params"]["items"], json!([{"section": "cpcap"}]));
        client.respond(&requested, &json!([off]));
        assert_eq!(labels(&mut client, &dir), rest);
        client.wait_for_request("workspace/inlayHint/refresh");
        client.wait_for_request("workspace/codeLens/refresh");
        describe(&mut client, &Value::Null);
        let requested = client.wait_for_request("workspace/configuration");
        client.respond(&requested, &json!([null]));
        assert_eq!(labels(&mut client, &dir), whole);
    }
}

#[test]
fn settings_of_the_wrong_type_are_ignored_and_logged() {
    let dir = Dir::with(&[("profile.yaml", PROFILE), ("web.yaml", SHOOT)]);
    let mut client = Client::start(dir.path());
    let wrong = json!({"inlayHints": {"dates": "no"}, "codeLens": 5, "path": "x"});
    client.initialize(dir.path(), &json!({}), &wrong);
    client.open(&dir.path().join("profile.yaml"), PROFILE);
    client.open(&dir.path().join("web.yaml"), SHOOT);
    assert_eq!(labels(&mut client, &dir), [FLAVOR, DATE, USES]);
    let logged: Vec<&Value> =
        client.pending.iter().filter(|item| item["method"] == "window/logMessage").collect();
    let [findings] = logged[..] else {
        panic!("{logged:?}");
    };
    let findings = findings["params"]["message"].as_str().unwrap();
    assert!(findings.contains("`cpcap.inlayHints.dates` must be true or false"), "{findings}");
}
