//! Every request succeeds at every position in real files.

use fastrand::Rng;
use serde_json::{Value, json};

use super::ENCODINGS;
use super::client::Client;
use crate::common::sweep::Sample;
use crate::common::{Dir, files_below, recorded, root};

/// Requests that take a position.
const AT: [&str; 8] = [
    "hover",
    "completion",
    "definition",
    "references",
    "documentHighlight",
    "prepareRename",
    "rename",
    "codeAction",
];

/// Requests that take a document.
const OF: [&str; 7] = [
    "diagnostic",
    "documentSymbol",
    "foldingRange",
    "documentLink",
    "inlayHint",
    "codeLens",
    "selectionRange",
];

/// The size in bytes below which a document counts as short.
const SHORT: usize = 700;

/// The number of requests in flight.
const AT_ONCE: usize = 200;

fn texts() -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    let mut take = |below: &str, most: usize, step: usize| {
        let mut found: Vec<String> = files_below(below)
            .iter()
            .filter_map(|path| std::fs::read_to_string(path).ok())
            .filter(|text| text.contains("gardener.cloud") && text.len() < most)
            .collect();
        found.sort();
        all.extend(found.into_iter().step_by(step));
    };
    let own = root().join("testdata");
    let steps = if recorded::all_cases() { [2, 6] } else { [20, 80] };
    take(own.to_str().unwrap(), 6_000, steps[0]);
    take("testdata/examples", 6_000, 1);
    if let Some(real) = recorded::real_files() {
        take(real.to_str().unwrap(), 12_000, steps[1]);
    }
    all
}

/// A sample of positions, including some past the end of a line. An exhaustive run uses every
/// position of short documents.
fn positions(text: &str, bytes: bool, rng: &mut Rng) -> Vec<(usize, usize)> {
    let mut all = Vec::new();
    for (line, item) in text.lines().enumerate() {
        let end = if bytes { item.len() } else { item.encode_utf16().count() };
        all.extend((0..=end + 1).map(|at| (line, at)));
    }
    let most = match recorded::all_cases() {
        true if text.len() < SHORT => all.len(),
        true => 200,
        false => 40,
    };
    rng.shuffle(&mut all);
    all.truncate(most);
    all
}

#[test]
#[ignore = "slow sweep"]
fn every_request_is_answered_at_every_position() {
    let all = texts();
    assert!(all.len() > 3);
    let mut rng = Rng::with_seed(7);
    let mut requested = 0;
    let sample = Sample::one_in(20);
    for (number, text) in all.iter().enumerate() {
        let (encoding, bytes) = ENCODINGS[number % 2];
        let positions = positions(text, bytes, &mut rng);
        if !sample.contains(number) {
            continue;
        }
        let dir = Dir::with(&[("a.yaml", text)]);
        let can = json!({
            "general": {"positionEncodings": [encoding]},
            "textDocument": {"completion": {"completionItem": {"snippetSupport": number % 3 > 0}}},
        });
        let mut client = Client::new(dir.path(), &can);
        let uri = client.open(&dir.path().join("a.yaml"), text);
        let mut requests: Vec<(String, Value)> = Vec::new();
        let place =
            |(line, character): (usize, usize)| json!({"line": line, "character": character});
        for at in positions {
            // A name with YAML syntax, an existing name and an ordinary one.
            let new = ["x: [", "amd64", "other"][(at.0 + at.1) % 3];
            // Migrations are computed only for explicitly invoked requests.
            let kind = if at.1 % 41 == 0 { 1 } else { 2 };
            for method in AT {
                let params = json!({
                    "textDocument": {"uri": uri},
                    "position": place(at),
                    "range": {"start": place(at), "end": place(at)},
                    "newName": new,
                    "context": {"includeDeclaration": true, "diagnostics": [], "triggerKind": kind},
                });
                requests.push((format!("textDocument/{method}"), params));
            }
        }
        let end = (text.lines().count(), 0);
        for method in OF {
            let params = json!({
                "textDocument": {"uri": uri},
                "range": {"start": place((0, 0)), "end": place(end)},
                "positions": [place((0, 0)), place(end)],
            });
            requests.push((format!("textDocument/{method}"), params));
        }
        for chunk in requests.chunks(AT_ONCE) {
            let ids: Vec<i64> =
                chunk.iter().map(|(method, params)| client.request(method, params)).collect();
            for (id, (method, params)) in ids.into_iter().zip(chunk) {
                let answer = client.wait_for_response(id);
                let code = answer["error"]["code"].as_i64();
                // An invalid rename may fail with `RequestFailed`.
                let is_sound = code.is_none() || method.ends_with("rename") && code == Some(-32803);
                assert!(is_sound, "{method} {params}\n{answer}\n{text}");
                requested += 1;
            }
        }
    }
    assert!(requested > 2_000, "{requested}");
}
