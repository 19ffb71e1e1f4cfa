//! Code actions other than fixes: rule documentation, profile migration and expiration dates.

use serde_json::{Value, json};

use super::client::{Client, apply_text_edits};
use super::{PROFILE, SHOOT, after};
use crate::common::{Dir, root};

/// The code actions at a position.
fn actions(client: &mut Client, uri: &str, at: &Value, kind: u8) -> Vec<Value> {
    let params = json!({
        "textDocument": {"uri": uri},
        "range": {"start": at, "end": at},
        "context": {"diagnostics": [], "triggerKind": kind},
    });
    let answer = client.call("textDocument/codeAction", &params);
    let all = answer["result"].as_array();
    all.unwrap_or_else(|| panic!("{answer}")).clone()
}

fn titled<'a>(all: &'a [Value], start: &str) -> Option<&'a Value> {
    all.iter().find(|item| item["title"].as_str().unwrap().starts_with(start))
}

#[test]
fn shows_rule_documentation() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let at = after(PROFILE, "clasi");
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("profile.yaml"), PROFILE);
    let all = actions(&mut client, &uri, &at, 2);
    assert_eq!(titled(&all, "show the page"), None);
    let can = json!({"window": {"showDocument": {"support": true}}});
    let mut client = Client::new(dir.path(), &can);
    let uri = client.open(&dir.path().join("profile.yaml"), PROFILE);
    let all = actions(&mut client, &uri, &at, 2);
    let action = titled(&all, "show documentation for schema/unknown-field").unwrap();
    let answer = client.call("workspace/executeCommand", &action["command"]);
    assert_eq!(answer["result"], Value::Null, "{answer}");
    let shown = client.wait_for_request("window/showDocument");
    let page = dir.run(&["explain", "schema/unknown-field"]).stdout;
    let path = shown["params"]["uri"].as_str().unwrap();
    let path = path.strip_prefix("file://").unwrap();
    assert_eq!(std::fs::read_to_string(path).unwrap(), page);
    client.respond(&shown, &json!({"success": true}));
    // The file is deleted when the server exits.
    client.call("shutdown", &Value::Null);
    client.notify("exit", &Value::Null);
    assert_eq!(client.end().code(), Some(0));
    assert!(!std::path::Path::new(path).exists());
}

#[test]
fn unknown_commands_are_rejected() {
    let dir = Dir::new();
    let mut client = Client::new(dir.path(), &json!({}));
    for params in [
        json!({"command": "rm", "arguments": ["schema/unknown-field"]}),
        json!({"command": "cpcap.showRulePage", "arguments": []}),
        json!({"command": "cpcap.showRulePage"}),
    ] {
        let answer = client.call("workspace/executeCommand", &params);
        assert_eq!(answer["error"]["code"], -32602, "{answer}");
    }
    let nonsense = json!({"command": "cpcap.showRulePage", "arguments": ["../x"]});
    let answer = client.call("workspace/executeCommand", &nonsense);
    assert_eq!(answer["result"], Value::Null, "{answer}");
}

/// Profiles of several providers in both formats. `cpcap migrate` rejects some of them.
fn profiles() -> Vec<String> {
    let own = |name: &str| std::fs::read_to_string(root().join("testdata").join(name)).unwrap();
    let gcp = own("fixtures/regions/gcp.yaml");
    let openstack = own("fixtures/regions/openstack.yaml");
    let both = "architectures: [amd64, arm64]";
    vec![
        gcp.replace(&format!("{{version: 1.0.0, {both}}}"), "{version: 1.0.0}"),
        openstack.replace(&format!(", {both}"), ""),
        own("fixtures/artifacts/profile.yaml"),
        gcp,
        openstack,
        own("fixtures/regions/aws.yaml"),
        own("examples/valid.yaml"),
        own("fixtures/match/legacy.yaml"),
    ]
}

/// The action is offered exactly when `cpcap migrate` would change the file.
#[test]
fn the_migration_action_matches_the_command() {
    let mut migrated = 0;
    for text in profiles() {
        for text in [text.clone(), text.replace('\n', "\r\n")] {
            let dir = Dir::with(&[("profile.yaml", &text)]);
            let mut client = Client::new(dir.path(), &json!({}));
            let uri = client.open(&dir.path().join("profile.yaml"), &text);
            let at = after(&text, "machineTypes");
            let now = "2026-11-27T00:00:00Z";
            let ran = dir.run(&["migrate", "--write", "profile.yaml", "--now", now]);
            let written = std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
            let all = actions(&mut client, &uri, &at, 1);
            let action = titled(&all, "migrate CloudProfile");
            assert_eq!(action.is_some(), written != text, "{all:?}\n{}", ran.stderr);
            if let Some(action) = action {
                let edit = &action["edit"]["changes"][&uri];
                assert_eq!(apply_text_edits(&text, edit), written);
                migrated += 1;
            }
            // Automatic requests, such as on cursor movement, do not offer it.
            let all = actions(&mut client, &uri, &at, 2);
            assert_eq!(titled(&all, "migrate"), None);
        }
    }
    assert!(migrated >= 6, "{migrated}");
}

#[test]
fn migration_is_offered_only_when_applicable() {
    let gcp = std::fs::read_to_string(root().join("testdata/fixtures/regions/gcp.yaml")).unwrap();
    for (text, mark) in [
        // Already migrated.
        (PROFILE.to_owned(), "machineTypes"),
        // `migrate` rejects unknown providers and undecodable profiles.
        (gcp.replace("type: gcp", "type: other"), "machineTypes"),
        (gcp.replace("cpu: \"2\"", "cpu: [2]"), "machineTypes"),
        (SHOOT.to_owned(), "machine"),
    ] {
        let dir = Dir::with(&[("profile.yaml", &text)]);
        let mut client = Client::new(dir.path(), &json!({}));
        let uri = client.open(&dir.path().join("profile.yaml"), &text);
        let all = actions(&mut client, &uri, &after(&text, mark), 1);
        assert_eq!(titled(&all, "migrate"), None, "{text}");
    }
}

/// The action uses the profile's lifecycle format, and is offered when `cpcap retire` would write
/// the date.
#[test]
fn the_expiration_action_matches_retire() {
    let stages = PROFILE.replace(
        "      classification: deprecated\n      expirationDate: \"2027-01-31T00:00:00Z\"\n",
        "      lifecycle:\n      - classification: supported\n      \
         - {classification: deprecated, startTime: \"2026-12-31T00:00:00Z\"}\n      \
         - {classification: expired, startTime: \"2027-01-31T00:00:00Z\"}\n",
    );
    // Remove the errors that would stop the command.
    let [text, stages] = [PROFILE, &stages].map(|text| {
        text.replace("type: local", "type: other")
            .replace("      clasification: supported\n", "")
            .replace("    - version: 1.32.0\n", "    - version: 1.32.0\n    - version: 1.33.0\n")
    });
    let date = "expirationDate: ";
    let expired = "classification: expired";
    let mut available = 0;
    for (text, mark, entry_args, form) in [
        (&text, "version: 1.31", &["kubernetes", "1.31.1"][..], date),
        (&text, "version: 1.32", &["kubernetes", "1.32.0"], date),
        (&text, "version: 1.33", &["kubernetes", "1.33.0"], date),
        (&text, "version: 1.0", &["image", "linux", "1.0.0"], date),
        (&text, "version: 2.0", &["image", "linux", "2.0.0"], date),
        (&stages, "version: 1.31", &["kubernetes", "1.31.1"], expired),
        (&stages, "version: 1.32", &["kubernetes", "1.32.0"], expired),
        (&stages, "version: 2.0", &["image", "linux", "2.0.0"], date),
    ] {
        let dir = Dir::with(&[("profile.yaml", text)]);
        let mut client = Client::new(dir.path(), &json!({}));
        let uri = client.open(&dir.path().join("profile.yaml"), text);
        let all = actions(&mut client, &uri, &after(text, mark), 1);
        let now = ["-p", "profile.yaml", "--now", "2026-11-27T00:00:00Z"];
        let retire = |flags: &[&str]| dir.run(&[&["retire"], entry_args, &now, flags].concat());
        let plan: Value = serde_json::from_str(&retire(&["-f", "json"]).stdout).unwrap();
        // An editor offers the edit even if the profile already has errors.
        let ran = if plan["edit"]["errors"] == json!([]) {
            retire(&["--write", "--force"])
        } else {
            retire(&["--write"])
        };
        let retired = std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
        let action = titled(&all, "deprecate ");
        assert_eq!(action.is_some(), &retired != text, "{all:?}\n{}", ran.stderr);
        let Some(action) = action else {
            continue;
        };
        available += 1;
        let title = action["title"].as_str().unwrap();
        assert!(title.contains("expire on 2027-02-25"), "{title}");
        let edited = apply_text_edits(text, &action["edit"]["changes"][&uri]);
        assert!(edited.matches(form).count() > text.matches(form).count(), "{edited}");
        assert_eq!(edited, retired);
        // The action is not offered again once the date is set.
        client.notify(
            "textDocument/didChange",
            &json!({"textDocument": {"uri": uri, "version": 2}, "contentChanges": [{"text": edited}]}),
        );
        let all = actions(&mut client, &uri, &after(&edited, mark), 1);
        assert_eq!(titled(&all, "deprecate "), None);
    }
    assert!(available >= 4, "{available}");
}

/// An unsafe fix is labelled, never preferred, and excluded from "fix all".
#[test]
fn unsafe_fixes_are_marked() {
    let text =
        PROFILE.replace("      clasification: supported\n", "") + "      - architecture: [amd64]\n";
    let path = root().join("testdata/fixtures/report/fixable.yaml");
    let fixable = std::fs::read_to_string(path).unwrap();
    let mut unsafe_fixes = 0;
    for text in [&text, &fixable] {
        let dir = Dir::with(&[("profile.yaml", text)]);
        let mut client = Client::new(dir.path(), &json!({}));
        let uri = client.open(&dir.path().join("profile.yaml"), text);
        let whole =
            json!({"start": {"line": 0, "character": 0}, "end": {"line": 9999, "character": 0}});
        let params =
            json!({"textDocument": {"uri": uri}, "range": whole, "context": {"diagnostics": []}});
        let answer = client.call("textDocument/codeAction", &params);
        let all = answer["result"].as_array().unwrap();
        for action in all.iter().filter(|item| item["title"].as_str().unwrap().contains("unsafe")) {
            assert_eq!(action["isPreferred"], false, "{action}");
            unsafe_fixes += 1;
        }
        if let Some(all) = titled(all, "apply all safe cpcap fixes") {
            let edited = apply_text_edits(text, &all["edit"]["changes"][&uri]);
            dir.run(&["lint", "profile.yaml", "--fix", "--now", "2026-11-27T00:00:00Z"]);
            let fixed = std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
            assert_eq!(edited, fixed);
        }
    }
    assert!(unsafe_fixes > 0);
}

/// A profile and its child can have the same finding at the same location.
#[test]
fn actions_are_deduplicated() {
    let profile = PROFILE
        .replace("clasification", "classification")
        .replace("updateStrategy: major", "updateStrategy: majr");
    let child = "---\napiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
                 metadata: {name: own, namespace: garden-a}\nspec:\n  \
                 parent: {kind: CloudProfile, name: shop}\n";
    let text = format!("{profile}{child}");
    let dir = Dir::with(&[("profile.yaml", &text)]);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("profile.yaml"), &text);
    let range = json!({"start": {"line": 0, "character": 0}, "end": {"line": 99, "character": 0}});
    let params =
        json!({"textDocument": {"uri": uri}, "range": range, "context": {"diagnostics": []}});
    let answer = client.call("textDocument/codeAction", &params);
    let all = answer["result"].as_array().unwrap();
    let findings: Vec<(&Value, &Value)> =
        all.iter().map(|item| (&item["title"], &item["edit"])).collect();
    for (at, one) in findings.iter().enumerate() {
        assert!(!findings[..at].contains(one), "{one:?}");
    }
    let corrections: Vec<_> =
        all.iter().filter(|item| item["title"].as_str().unwrap().contains("`major`")).collect();
    assert_eq!(corrections.len(), 1, "{answer}");
    // The child's finding follows from the parent's, and has no diagnostic of its own.
    assert_eq!(corrections[0]["diagnostics"].as_array().unwrap().len(), 1, "{answer}");
}

#[test]
fn no_edit_is_offered_for_a_file_that_the_commands_do_not_write() {
    let sops = "sops:\n  mac: ENC[AES256_GCM,data:bWFj,type:str]\n";
    let read = |name: &str| {
        std::fs::read_to_string(root().join("testdata/cases/edit/protected-files").join(name))
            .unwrap()
    };
    let [profile, misspelled] = ["profile.yaml", "shoot.yaml"].map(read);
    let shoot = misspelled.replace("Region", "region");
    for (addition, reason) in
        [("", None), (sops, Some("SOPS metadata")), ("  seedName: ${SEED}\n", Some("template"))]
    {
        let dir =
            Dir::with(&[("profile.yaml", &profile), ("shoot.yaml", &(shoot.clone() + addition))]);
        let mut client = Client::new(dir.path(), &json!({}));
        let uri = client.open(&dir.path().join("profile.yaml"), &profile);
        let position = after(&profile, "name: smal");
        let params = json!({"textDocument": {"uri": uri}, "position": position, "newName": "tiny"});
        let answer = client.call("textDocument/rename", &params);
        let refusal = answer["error"]["message"].as_str();
        assert_eq!(refusal.is_some(), reason.is_some(), "{answer}");
        assert!(refusal.unwrap_or_default().contains(reason.unwrap_or_default()), "{answer}");

        let text = misspelled.clone() + addition;
        let uri = client.open(&dir.path().join("shoot.yaml"), &text);
        let all = actions(&mut client, &uri, &after(&text, "Regi"), 1);
        assert_eq!(all.is_empty(), reason.is_some(), "{all:?}");
    }
}
