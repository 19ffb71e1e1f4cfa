//! The language server resolves version prefixes like `cpcap uses`.

use serde_json::{Value, json};

use super::client::{Client, uri};
use super::{PROFILE, SHOOT, after};
use crate::common::Dir;

const NAMES: [&str; 2] = ["profile.yaml", "web.yaml"];

#[test]
fn prefixes_resolve_to_full_versions() {
    let shoot = SHOOT
        .replace("version: 1.32.0", "version: \"1.32\"")
        .replace("version: 1.0.0", "version: \"1\"");
    let texts = [PROFILE, &shoot];
    let dir = Dir::with(&[(NAMES[0], PROFILE), (NAMES[1], &shoot)]);
    let output = dir.run(&["uses", "."]);
    assert!(output.stdout.contains("resolved from 1.32"), "{}", output.stdout);
    let mut client = Client::new(dir.path(), &json!({}));
    for (name, text) in NAMES.iter().zip(texts) {
        client.open(&dir.path().join(name), text);
    }
    // The entry in the profile, and its prefix in the Shoot.
    for (entry, beginning) in
        [("version: 1.32.", "version: \"1.3"), ("version: 1.0.", "          version: \"1")]
    {
        let line = |text: &str, mark: &str| after(text, mark)["line"].clone();
        let at = |name: usize, mark: &str| {
            let document = uri(&dir.path().join(NAMES[name]));
            json!({"textDocument": {"uri": document}, "position": after(texts[name], mark)})
        };
        for (name, mark) in [(0, entry), (1, beginning)] {
            let hover = client.call("textDocument/hover", &at(name, mark));
            let findings = hover["result"]["contents"]["value"].as_str().unwrap();
            assert!(findings.contains("Used by garden-a/web"), "{mark}: {findings}");
            let defined = client.call("textDocument/definition", &at(name, mark));
            let [place] = &defined["result"].as_array().unwrap()[..] else {
                panic!("{mark}: {defined}");
            };
            assert_eq!(place["range"]["start"]["line"], line(PROFILE, entry));
            let mut params = at(name, mark);
            params["context"] = json!({"includeDeclaration": true});
            let used = client.call("textDocument/references", &params);
            let used: Vec<&Value> = used["result"].as_array().unwrap().iter().collect();
            let lines = |name: usize| {
                let document = uri(&dir.path().join(NAMES[name]));
                let here = used.iter().filter(move |item| item["uri"] == document);
                let lines = here.map(|item| item["range"]["start"]["line"].clone());
                lines.collect::<Vec<_>>()
            };
            assert_eq!(lines(0), [line(PROFILE, entry)], "{mark}");
            assert_eq!(lines(1), [line(&shoot, beginning)], "{mark}");
        }
        let lenses = client.call("textDocument/codeLens", &at(0, entry));
        let lenses = lenses["result"].as_array().unwrap();
        let lens = |item: &&Value| item["range"]["start"]["line"] == line(PROFILE, entry);
        let lens = lenses.iter().find(lens).unwrap();
        assert_eq!(lens["command"]["title"], "used by 1 Shoot");
    }
}

#[test]
fn a_preview_version_is_never_a_default() {
    let profile = PROFILE.replace("clasification: supported", "classification: preview");
    let shoot = SHOOT.replace("          version: 1.0.0\n", "");
    let dir = Dir::with(&[(NAMES[0], &profile), (NAMES[1], &shoot)]);
    let output = dir.run(&["uses", ".", "--format", "json"]);
    let report: Value = serde_json::from_str(&output.stdout).unwrap();
    let entries = report["profiles"][0]["entries"].as_array().unwrap();
    let may_be_used = |name: &str| {
        let is = |value: &&Value| value["name"] == name && value["image"] == "linux";
        entries.iter().find(is).unwrap()["mayBeUsed"].clone()
    };
    assert_eq!(may_be_used("1.0.0"), true);
    assert_eq!(may_be_used("2.0.0"), Value::Null);
}
