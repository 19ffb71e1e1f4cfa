//! URI forms, clients with few capabilities, and ambiguous profiles.

use serde_json::{Value, json};

use super::client::{Client, uri};
use super::{PROFILE, SHOOT, after};
use crate::common::Dir;

/// Starts a server on `root`, opens the Shoot and returns the position of its machine type.
fn open_shoot(dir: &Dir, root: &str, capabilities: &Value) -> (Client, Value) {
    let mut client = Client::start(dir.path());
    client.call(
        "initialize",
        &json!({"processId": null, "rootUri": root, "capabilities": capabilities}),
    );
    let uri = format!("{root}/shoot.yaml");
    let document = json!({"uri": uri, "languageId": "yaml", "version": 1, "text": SHOOT});
    client.notify("textDocument/didOpen", &json!({"textDocument": document}));
    (client, json!({"textDocument": {"uri": uri}, "position": after(SHOOT, "        type: ")}))
}

fn hover(dir: &Dir, root: &str, capabilities: &Value) -> Value {
    let (mut client, position) = open_shoot(dir, root, capabilities);
    client.call("textDocument/hover", &position)["result"]["contents"].clone()
}

#[test]
#[cfg(unix)]
fn local_uri_forms_are_equivalent_and_other_hosts_are_not_local() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let with_prefix =
        |prefix: &str| hover(&dir, &format!("{prefix}{}", dir.path().display()), &json!({}));
    let expected = with_prefix("file://");
    assert!(expected.is_object());
    for prefix in ["file:", "file://localhost", "FILE://"] {
        assert_eq!(with_prefix(prefix), expected, "{prefix}");
    }
    assert_eq!(with_prefix("file://server.invalid"), Value::Null);
}

#[test]
fn hovers_use_the_preferred_format() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let [markdown, plain] = ["markdown", "plaintext"].map(|format| {
        let capabilities = json!({"textDocument": {"hover": {"contentFormat": [format]}}});
        let contents = hover(&dir, &uri(dir.path()), &capabilities);
        assert_eq!(contents["kind"], format);
        contents["value"].as_str().unwrap().to_owned()
    });
    assert_ne!(plain, markdown);
    assert_eq!(plain, markdown.replace("```text\n", "").replace("\n```", ""));
}

#[test]
fn ambiguous_profiles_are_reported_instead_of_guessed() {
    let dir = Dir::with(&[("a.yaml", PROFILE), ("b.yaml", &PROFILE.replace("4Gi", "6Gi"))]);
    let (mut client, mut position) = open_shoot(&dir, &uri(dir.path()), &json!({}));
    for method in ["textDocument/definition", "textDocument/completion"] {
        assert_eq!(client.call(method, &position)["result"], json!([]), "{method}");
    }
    let hover = client.call("textDocument/hover", &position)["result"].to_string();
    position["newName"] = json!("tiny");
    let rename = client.call("textDocument/rename", &position)["error"].to_string();
    for message in [hover, rename] {
        assert!(message.contains("a.yaml") && message.contains("b.yaml"), "{message}");
    }
}

#[test]
fn optional_features_are_announced_only_to_clients_that_declare_them() {
    let dir = Dir::new();
    let announce = |features: Value| {
        let params = json!({"capabilities": {"textDocument": features}});
        Client::start(dir.path()).call("initialize", &params)["result"]["capabilities"].clone()
    };
    let bare = announce(json!({}));
    assert_eq!(bare["renameProvider"], true);
    assert_eq!(bare.get("codeActionProvider"), None);
    let full = announce(json!({
        "rename": {"prepareSupport": true},
        "codeAction": {"codeActionLiteralSupport": {"codeActionKind": {"valueSet": []}}},
    }));
    assert_eq!(full["renameProvider"], json!({"prepareProvider": true}));
    assert_eq!(full["codeActionProvider"]["codeActionKinds"][0], "quickfix");
}

#[test]
fn a_bare_client_gets_flat_symbols_and_no_action_literals() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let (mut client, mut params) = open_shoot(&dir, &uri(dir.path()), &json!({}));
    let answer = client.call("textDocument/documentSymbol", &params);
    let symbols = answer["result"].as_array().unwrap();
    for symbol in symbols {
        assert_eq!(symbol["location"]["uri"], params["textDocument"]["uri"], "{symbol}");
        assert_eq!(symbol.get("children"), None, "{symbol}");
    }
    assert_eq!(symbols[1]["containerName"], symbols[0]["name"]);

    let position = after(PROFILE, "clasi");
    params["textDocument"]["uri"] = json!(client.open(&dir.path().join("profile.yaml"), PROFILE));
    params["range"] = json!({"start": position, "end": position});
    params["context"] = json!({"diagnostics": []});
    assert_eq!(client.call("textDocument/codeAction", &params)["result"], json!([]));
}

#[test]
#[cfg(unix)]
fn unescaped_brackets_are_accepted_and_sent_back() {
    let dir = Dir::with(&[("[live]/profile.yaml", PROFILE)]);
    let root = format!("{}/[live]", uri(dir.path()));
    let (mut client, mut position) = open_shoot(&dir, &root, &json!({}));
    let published = client.wait_for_notification("textDocument/publishDiagnostics");
    assert_eq!(published["params"]["uri"], format!("{root}/shoot.yaml"));
    let profile = format!("{root}/profile.yaml");
    assert_eq!(client.call("textDocument/definition", &position)["result"][0]["uri"], profile);
    position["newName"] = json!("tiny");
    let rename = client.call("textDocument/rename", &position);
    assert!(rename["result"]["changes"][&profile].is_array(), "{rename}");
}

#[test]
fn a_change_with_a_lone_surrogate_is_applied() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let (mut client, document) = open_shoot(&dir, &uri(dir.path()), &json!({}));
    let change = json!({
        "jsonrpc": "2.0",
        "method": "textDocument/didChange",
        "params": {
            "textDocument": {"uri": document["textDocument"]["uri"], "version": 2},
            "contentChanges": [{"text": SHOOT.replacen("  name: ", "  name: MARK", 1)}],
        },
    });
    // A high surrogate, a pair, a low surrogate, and an escaped backslash before a `u`.
    let body = change.to_string().replace("MARK", r"\ud83d\ud83d\ude00\ude00\\ud83d");
    client.send(format!("Content-Length: {}\r\n\r\n{body}", body.len()).as_bytes());
    let answer = client.call("textDocument/documentSymbol", &document);
    let name = answer["result"][0]["name"].as_str().unwrap();
    assert!(name.starts_with("\u{fffd}😀\u{fffd}\\ud83d"), "{name}");
}
