//! In-process tests of memory use, caching and panic recovery.

use std::cell::Cell;
use std::fs;
use std::path::{Path, PathBuf};

use clap::Parser as _;
use cpcap_base::model::time::Time;
use cpcap_host::io::system_time;
use lsp_server::{ErrorCode, Message, Notification, Request, Response};
use serde_json::{Value as Json, json};

use super::args::LspArgs;
use super::environment::ServerEnvironment;
use super::server::LanguageServer;
use super::uris;
use crate::features::READINGS;

const PROFILE: &str = include_str!("../../../testdata/fixtures/maintain/profile.yaml");
const SHOOTS: &str = include_str!("../../../testdata/fixtures/maintain/shoots.yaml");

#[derive(clap::Parser)]
struct TestCommandLine {
    #[command(flatten)]
    args: LspArgs,
}

/// An in-process client.
struct TestClient<'a> {
    server: LanguageServer<'a>,
    asked: i32,
    edits: i32,
}

impl<'a> TestClient<'a> {
    /// Initialises a server with the working directory as its workspace.
    fn new(environment: ServerEnvironment<'a>) -> Self {
        let root = uris::from_path(environment.cwd);
        let mut editor = Self { server: LanguageServer::new(environment), asked: 0, edits: 0 };
        let actions = json!({"codeActionLiteralSupport": {"codeActionKind": {"valueSet": []}}});
        let capabilities = json!({"textDocument": {"codeAction": actions}});
        editor.ask(
            "initialize",
            json!({"processId": null, "rootUri": root, "capabilities": capabilities}),
        );
        editor
    }

    fn tell(&mut self, method: &str, params: Json) {
        let method = method.to_owned();
        let message = Message::Notification(Notification { method, params });
        self.server.handle_message(message, |_| false);
        self.server.take_outgoing();
    }

    fn ask(&mut self, method: &str, params: Json) {
        let answer = self.request(method, params);
        assert!(answer.response_result.is_ok(), "{method}: {:?}", answer.response_result);
    }

    fn request(&mut self, method: &str, params: Json) -> Response {
        self.asked += 1;
        let message =
            Message::Request(Request { id: self.asked.into(), method: method.to_owned(), params });
        self.server.handle_message(message, |_| false);
        let answer = self.server.take_outgoing().into_iter().find_map(|message| match message {
            Message::Response(response) => Some(response),
            Message::Request(_) | Message::Notification(_) => None,
        });
        answer.expect("an answer")
    }

    fn open(&mut self, uri: &str, text: &str) {
        let document = json!({"uri": uri, "languageId": "yaml", "version": 1, "text": text});
        self.tell("textDocument/didOpen", json!({"textDocument": document}));
    }

    /// Alternately inserts and removes a comment line.
    fn edit(&mut self, uri: &str) {
        let (end, text) = if self.edits % 2 == 0 { (0, "# x\n") } else { (1, "") };
        let start = json!({"line": 0, "character": 0});
        let range = json!({"start": start, "end": {"line": end, "character": 0}});
        self.edits += 1;
        self.tell(
            "textDocument/didChange",
            json!({
                "textDocument": {"uri": uri, "version": self.edits + 1},
                "contentChanges": [{"range": range, "text": text}],
            }),
        );
    }

    /// The sizes of all collections in the server.
    fn kept(&self) -> Vec<usize> {
        let server = &self.server;
        let mut kept = vec![
            server.open.len(),
            server.dirty_folders.len(),
            server.cached_findings.len(),
            server.warnings.len(),
            server.outgoing.len(),
            server.folders.len(),
        ];
        kept.extend(server.folders.iter().flat_map(super::folder::LoadedFolder::measure_sizes));
        kept
    }
}

/// Opens, edits, renames and closes files and changes settings, ending in the initial state. Each
/// round uses some new file names.
fn simulate_session(editor: &mut TestClient<'_>, round: usize, dir: &Path) {
    let uri = |path: PathBuf| uris::from_path(&path).map(|uri| uri.as_str().to_owned());
    let texts = [
        (uri(dir.join("work/profile.yaml")), PROFILE),
        (uri(dir.join("work/shoots.yaml")), SHOOTS),
        // An unsaved file, an untitled buffer and a file outside the workspace.
        (uri(dir.join(format!("work/new-{round}.yaml"))), SHOOTS),
        (Some(format!("untitled:Untitled-{round}")), PROFILE),
        (uri(dir.join(format!("elsewhere-{round}/a.yaml"))), SHOOTS),
    ]
    .map(|(uri, text)| (uri.expect("a URI"), text));
    for (uri, text) in &texts {
        editor.open(uri, text);
    }
    for _ in 0..20 {
        for (uri, _) in &texts {
            // The second edit undoes the first.
            editor.edit(uri);
            editor.edit(uri);
        }
    }
    editor.server.publish_diagnostics();
    editor.server.take_outgoing();
    let (uri, _) = &texts[round % texts.len()];
    let position = json!({"line": 3, "character": 4});
    let document = json!({"uri": uri});
    editor.ask("textDocument/hover", json!({"textDocument": document, "position": position}));
    editor.ask("textDocument/diagnostic", json!({"textDocument": document}));
    if round.is_multiple_of(40) {
        let old = dir.join("work/other.yaml");
        let new = dir.join("work/renamed.yaml");
        let settings = dir.join("work/.cpcap.yaml");
        for (from, to, text) in [(&old, &new, "ignore: [lifecycle]\n"), (&new, &old, "")] {
            fs::rename(from, to).expect("a file");
            fs::write(&settings, text).expect("a file");
            editor.tell("workspace/didChangeWatchedFiles", json!({"changes": []}));
        }
    }
    for (uri, _) in &texts {
        editor.tell("textDocument/didClose", json!({"textDocument": {"uri": uri}}));
    }
    editor.server.publish_diagnostics();
    editor.server.take_outgoing();
}

#[test]
#[ignore = "slow sweep"]
fn memory_use_is_bounded_in_long_sessions() {
    let dir = std::env::temp_dir().join(format!("cpcap-soak-{}", std::process::id()));
    fs::create_dir_all(dir.join("work")).expect("a directory");
    for (name, text) in [("profile", PROFILE), ("shoots", SHOOTS), ("other", SHOOTS)] {
        fs::write(dir.join(format!("work/{name}.yaml")), text).expect("a file");
    }
    fs::write(dir.join("work/.cpcap.yaml"), "").expect("a file");
    let line = TestCommandLine::parse_from(["cpcap"]);
    let work = dir.join("work");
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &system_time,
        cwd: &work,
    });
    let mut kept = Vec::new();
    for round in 0..100 {
        simulate_session(&mut editor, round, &dir);
        // Sample at different intervals after the last full reload.
        if [9, 59, 99].contains(&round) {
            kept.push(editor.kept());
        }
    }
    fs::remove_dir_all(&dir).expect("a directory");
    assert_eq!(editor.edits, 20_000);
    assert!(kept.iter().all(|sizes| *sizes == kept[0]), "{kept:?}");
}

/// Creates a temporary directory with files.
fn create_dir(name: &str, texts: &[(&str, &str)]) -> PathBuf {
    let dir = std::env::temp_dir().join(format!("cpcap-{name}-{}", std::process::id()));
    for (name, text) in texts {
        let path = dir.join(name);
        fs::create_dir_all(path.parent().expect("a directory")).expect("a directory");
        fs::write(path, text).expect("a file");
    }
    dir
}

fn uri(path: &Path) -> String {
    uris::from_path(path).expect("a URI").as_str().to_owned()
}

#[test]
fn suppression_comments_are_verified_in_one_parse() {
    let head = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: a}\n";
    let types = (0..400).map(|at| format!("  - {{name: m{at}, colour: red}}\n"));
    let text = format!("{head}spec:\n  machineTypes:\n{}", types.collect::<String>());
    let dir = create_dir("actions", &[]);
    let line = TestCommandLine::parse_from(["cpcap"]);
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &system_time,
        cwd: &dir,
    });
    editor.open("untitled:a", &text);
    let document = json!({"uri": "untitled:a"});
    let found = editor.request("textDocument/diagnostic", json!({"textDocument": document}));
    let found = found.response_result.expect("findings");
    let found: Vec<&Json> = found["items"].as_array().expect("findings").iter().collect();
    assert!(found.len() >= 400, "{}", found.len());
    let mut actions = |context: Json| {
        let range =
            json!({"start": {"line": 0, "character": 0}, "end": {"line": 999, "character": 0}});
        let params = json!({"textDocument": document, "range": range, "context": context});
        READINGS.set(0);
        let all = editor.request("textDocument/codeAction", params).response_result.ok();
        let all = all.expect("actions");
        let all = all.as_array().expect("actions").iter();
        let silence = |action: &&Json| {
            action["title"].as_str().is_some_and(|title| title.starts_with("suppress"))
        };
        (all.filter(silence).count(), READINGS.get())
    };
    assert_eq!(actions(json!({"diagnostics": []})), (50, 1));
    // The requests that an editor sends on save and for a single diagnostic.
    let only = json!({"diagnostics": found, "only": ["source.fixAll.cpcap"]});
    assert_eq!(actions(only), (0, 0));
    let last = found.iter().rfind(|diagnostic| diagnostic["code"] == "schema/unknown-field");
    assert_eq!(actions(json!({"diagnostics": [last]})), (1, 1));
    // Bisection isolates an unsafe position without losing the others.
    let broken = text.replacen(
        "{name: m7, colour: red}",
        "{name: m7,\n    zone: \"a\n  b\",\n    colour: red}",
        1,
    );
    editor.open("untitled:a", &broken);
    let (silenced, reloads) = {
        let params = json!({
            "textDocument": document,
            "range": {"start": {"line": 0, "character": 0}, "end": {"line": 999, "character": 0}},
            "context": {"diagnostics": []},
        });
        READINGS.set(0);
        let all = editor.request("textDocument/codeAction", params).response_result.ok();
        (all.expect("actions").as_array().map_or(0, Vec::len), READINGS.get())
    };
    assert!(silenced > 0 && reloads <= 13, "{silenced} {reloads}");
    fs::remove_dir_all(&dir).ok();
}

/// Several events cause one reload, and saving an open document causes none.
#[test]
fn folders_reload_only_for_external_changes() {
    let dir = create_dir("watch", &[("profile.yaml", PROFILE), ("shoots.yaml", SHOOTS)]);
    let line = TestCommandLine::parse_from(["cpcap"]);
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &system_time,
        cwd: &dir,
    });
    let [profile, shoots, new] =
        ["profile.yaml", "shoots.yaml", "new.yaml"].map(|name| uri(&dir.join(name)));
    editor.open(&profile, PROFILE);
    let reloads = |editor: &mut TestClient<'_>, changes: &[(&str, u8)], expected: usize| {
        let before = editor.server.reloads;
        for (uri, kind) in changes {
            let changes = json!([{"uri": uri, "type": kind}]);
            editor.tell("workspace/didChangeWatchedFiles", json!({"changes": changes}));
        }
        editor.ask("textDocument/diagnostic", json!({"textDocument": {"uri": profile}}));
        editor.server.publish_diagnostics();
        assert_eq!(editor.server.reloads - before, expected, "{changes:?}");
    };
    reloads(&mut editor, &[(&profile, 2)], 0);
    editor.edit(&profile);
    reloads(&mut editor, &[(&profile, 2), (&shoots, 2)], 0);
    fs::write(dir.join("shoots.yaml"), format!("# x\n{SHOOTS}")).expect("a file");
    reloads(&mut editor, &[(&profile, 2), (&shoots, 2), (&shoots, 2)], 1);
    reloads(&mut editor, &[(&shoots, 2)], 0);
    // A new file is saved for the first time.
    editor.open(&new, SHOOTS);
    fs::write(dir.join("new.yaml"), SHOOTS).expect("a file");
    reloads(&mut editor, &[(&new, 1), (&new, 2)], 1);
    reloads(&mut editor, &[(&new, 2)], 0);
    // The configuration is always read from disk.
    let settings = uri(&dir.join(".cpcap.yaml"));
    fs::write(dir.join(".cpcap.yaml"), "").expect("a file");
    editor.open(&settings, "");
    reloads(&mut editor, &[(&settings, 2)], 1);
    reloads(&mut editor, &[(&shoots, 3)], 1);
    fs::remove_dir_all(&dir).ok();
}

#[test]
fn findings_are_cached_until_the_date_changes() {
    let dir = create_dir("day", &[]);
    let line = TestCommandLine::parse_from(["cpcap"]);
    let time = Cell::new("2027-02-28T10:00:00Z");
    let clock = || Time::parse(time.get()).expect("a time");
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &clock,
        cwd: &dir,
    });
    editor.open("untitled:a", PROFILE);
    let mut answers = Vec::new();
    for now in ["2027-02-28T10:00:00Z", "2027-02-28T20:00:00Z", "2027-03-01T00:00:01Z"] {
        time.set(now);
        let document = json!({"uri": "untitled:a"});
        let found = editor.request("textDocument/diagnostic", json!({"textDocument": document}));
        let range =
            json!({"start": {"line": 0, "character": 0}, "end": {"line": 999, "character": 0}});
        let hints = editor
            .request("textDocument/inlayHint", json!({"textDocument": document, "range": range}));
        let at = editor.server.cached_findings.values().map(|known| known.computed_at).max();
        assert!(hints.response_result.is_ok());
        answers.push((found.response_result.ok(), at, editor.server.now(1)));
    }
    assert_eq!(answers[0], answers[1]);
    assert_ne!(answers[1].0, answers[2].0);
    assert_eq!(answers[2].1, Some(answers[2].2));
    // Push clients get new diagnostics without an edit.
    time.set("2027-03-02T00:00:01Z");
    editor.ask("textDocument/documentSymbol", json!({"textDocument": {"uri": "untitled:a"}}));
    assert!(editor.server.has_pending_diagnostics());
    fs::remove_dir_all(&dir).ok();
}

/// An ad hoc folder is dropped even if one of its context files is still open.
#[test]
fn ad_hoc_folders_close_with_their_last_document() {
    let settings = "with: [../b]\n";
    let texts = [
        ("work/x.yaml", ""),
        ("a/.cpcap.yaml", settings),
        ("a/y.yaml", SHOOTS),
        ("b/x.yaml", PROFILE),
    ];
    let dir = create_dir("leave", &texts);
    let line = TestCommandLine::parse_from(["cpcap"]);
    let work = dir.join("work");
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &system_time,
        cwd: &work,
    });
    let [a, b] = ["a/y.yaml", "b/x.yaml"].map(|name| uri(&dir.join(name)));
    editor.open(&a, SHOOTS);
    editor.open(&b, PROFILE);
    assert_eq!(editor.server.folders.len(), 3);
    for (uri, left) in [(&a, 2), (&b, 1)] {
        let document = json!({"textDocument": {"uri": uri}});
        editor.tell("textDocument/didClose", document);
        assert_eq!(editor.server.folders.len(), left, "{uri}");
        editor.edit(&b);
        editor.server.publish_diagnostics();
    }
    fs::remove_dir_all(&dir).ok();
}

/// The panic is injected through the clock.
#[test]
fn a_panic_fails_only_one_request() {
    let dir = std::env::temp_dir().join(format!("cpcap-crash-{}", std::process::id()));
    fs::create_dir_all(&dir).expect("a directory");
    let line = TestCommandLine::parse_from(["cpcap"]);
    let broken = Cell::new(false);
    let clock = || {
        assert!(!broken.get(), "the clock is broken, as this test wants");
        system_time()
    };
    let mut editor = TestClient::new(ServerEnvironment {
        args: &line.args,
        env: &|_| None,
        clock: &clock,
        cwd: &dir,
    });
    let uri = "untitled:a";
    let document = json!({"textDocument": {"uri": uri}});
    let place = json!({"textDocument": {"uri": uri}, "position": {"line": 3, "character": 4}});
    let requested = [
        ("textDocument/diagnostic", &document),
        ("textDocument/documentSymbol", &document),
        ("textDocument/hover", &place),
        ("textDocument/completion", &place),
    ];
    editor.open(uri, PROFILE);
    for _ in 0..3 {
        broken.set(true);
        // Invalidate the cache, which would not need the clock.
        editor.edit(uri);
        for (method, params) in requested {
            let error = editor.request(method, params.clone()).response_result.err();
            let code = error.map(|error| error.code);
            assert_eq!(code, Some(ErrorCode::InternalError as i32), "{method}");
        }
        editor.server.publish_diagnostics();
        let warnings = editor.server.take_outgoing();
        let logs = |message: &Message| matches!(message, Message::Notification(message) if message.method == "window/logMessage");
        assert!(!warnings.is_empty() && warnings.iter().all(logs), "{warnings:?}");
        // A document that fails to load must not affect the others.
        editor.open("untitled:b", PROFILE);
        editor.tell("workspace/didChangeWatchedFiles", json!({"changes": []}));
        broken.set(false);
        editor.open(uri, PROFILE);
        editor.open("untitled:b", PROFILE);
        for (method, params) in requested {
            editor.ask(method, params.clone());
        }
    }
    fs::remove_dir_all(&dir).expect("a directory");
}
