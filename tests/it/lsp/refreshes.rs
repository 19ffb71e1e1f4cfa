//! Refresh requests from the server.

use serde_json::{Value, json};

use super::client::Client;
use super::{PROFILE, SHOOT};
use crate::common::Dir;

const REFRESHES: [&str; 3] =
    ["workspace/diagnostic/refresh", "workspace/inlayHint/refresh", "workspace/codeLens/refresh"];

/// LSP spells the client capability in the plural: `diagnostics`.
#[test]
fn changes_in_other_files_trigger_all_refreshes() {
    let dir = Dir::with(&[("profile.yaml", PROFILE), ("web.yaml", SHOOT)]);
    let can = json!({
        "textDocument": {"diagnostic": {}},
        "workspace": {
            "diagnostics": {"refreshSupport": true},
            "inlayHint": {"refreshSupport": true},
            "codeLens": {"refreshSupport": true},
        },
    });
    let mut client = Client::new(dir.path(), &can);
    let shoot = client.open(&dir.path().join("web.yaml"), SHOOT);
    let pause = || std::thread::sleep(std::time::Duration::from_millis(300));
    let refreshes = |client: &mut Client| -> Vec<String> {
        client.call(
            "textDocument/hover",
            &json!({
                "textDocument": {"uri": shoot},
                "position": {"line": 0, "character": 0},
            }),
        );
        let messages = client.pending.drain(..);
        let methods = messages.filter_map(|item| item["method"].as_str().map(str::to_owned));
        let all: Vec<String> = methods.filter(|item| item.ends_with("/refresh")).collect();
        all
    };
    // The client needs no refresh for the document that it just changed.
    pause();
    assert_eq!(refreshes(&mut client), Vec::<String>::new());
    let changed = json!({"changes": []});
    for (name, text) in [("profile.yaml", "a: 1\n"), (".cpcap.yaml", "select: [shoot]\n")] {
        dir.write(name, text);
        client.notify("workspace/didChangeWatchedFiles", &changed);
        for method in REFRESHES {
            client.wait_for_request(method);
        }
    }
    // With a second document open, opening and editing also trigger refreshes.
    client.open(&dir.path().join("profile.yaml"), PROFILE);
    for method in REFRESHES {
        client.wait_for_request(method);
    }
    client.notify(
        "textDocument/didChange",
        &json!({
            "textDocument": {"uri": shoot, "version": 2},
            "contentChanges": [{"text": SHOOT}],
        }),
    );
    for method in REFRESHES {
        client.wait_for_request(method);
    }
}

/// Workspace diagnostics become stale even if no document is open.
#[test]
fn folders_without_open_documents_are_refreshed() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let can = json!({
        "textDocument": {"diagnostic": {}},
        "workspace": {"diagnostics": {"refreshSupport": true}},
    });
    let mut client = Client::new(dir.path(), &can);
    dir.write("profile.yaml", "a: 1\n");
    client.notify("workspace/didChangeWatchedFiles", &json!({"changes": []}));
    let requested = client.wait_for_request(REFRESHES[0]);
    assert_eq!(requested["params"], Value::Null);
}
