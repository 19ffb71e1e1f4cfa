//! URI forms, plain-text clients and ambiguous profiles.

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
