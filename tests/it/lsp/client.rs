//! A test client that runs `cpcap lsp` as a subprocess.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use serde_json::{Value, json};

/// The timeout after which a hanging server fails the test.
const PATIENCE: Duration = Duration::from_secs(120);

pub struct Client {
    child: Child,
    messages: Receiver<Value>,
    last_request_id: i64,
    /// Unconsumed notifications and requests from the server.
    pub pending: Vec<Value>,
}

impl Client {
    /// Starts a server in a directory without initializing it.
    pub fn start(cwd: &Path) -> Self {
        Self::start_with(cwd, &[])
    }

    /// Like [`Self::start`], with command-line options.
    pub fn start_with(cwd: &Path, options: &[&str]) -> Self {
        let mut child = Command::new(env!("CARGO_BIN_EXE_cpcap"))
            .args(["lsp", "--stdio", "--now", "2026-11-27T00:00:00Z"])
            .args(options)
            .current_dir(cwd)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let mut stdout = BufReader::new(child.stdout.take().unwrap());
        let (sender, messages) = channel();
        std::thread::spawn(move || {
            while let Some(message) = read(&mut stdout) {
                if sender.send(message).is_err() {
                    break;
                }
            }
        });
        Self { child, messages, last_request_id: 0, pending: Vec::new() }
    }

    /// Starts and initializes a server with `cwd` as its workspace folder.
    pub fn new(cwd: &Path, capabilities: &Value) -> Self {
        let mut client = Self::start(cwd);
        client.initialize(cwd, capabilities, &Value::Null);
        client
    }

    /// Performs the `initialize` handshake with a folder, client capabilities and settings. Like
    /// every current editor, the client also supports code actions and nested symbols.
    pub fn initialize(&mut self, cwd: &Path, capabilities: &Value, settings: &Value) {
        let mut capabilities = capabilities.clone();
        let features = &mut capabilities["textDocument"];
        features["codeAction"]["codeActionLiteralSupport"] =
            json!({"codeActionKind": {"valueSet": ["quickfix", "refactor", "source"]}});
        features["documentSymbol"]["hierarchicalDocumentSymbolSupport"] = json!(true);
        let answer = self.call(
            "initialize",
            &json!({
                "processId": null,
                "rootUri": uri(cwd),
                "capabilities": capabilities,
                "initializationOptions": settings,
            }),
        );
        assert_eq!(answer["result"]["serverInfo"]["name"], "cpcap", "{answer}");
        self.notify("initialized", &json!({}));
    }

    /// Waits for a request from the server.
    pub fn wait_for_request(&mut self, method: &str) -> Value {
        let known = self.pending.iter().position(|item| item["method"] == method);
        match known {
            Some(at) => self.pending.remove(at),
            None => self.wait_for_notification(method),
        }
    }

    /// Responds to a request from the server.
    pub fn respond(&mut self, request: &Value, result: &Value) {
        self.message(&json!({"jsonrpc": "2.0", "id": request["id"], "result": result}));
    }

    /// Sends raw bytes.
    pub fn send(&mut self, bytes: &[u8]) {
        let stdin = self.child.stdin.as_mut().unwrap();
        stdin.write_all(bytes).unwrap();
        stdin.flush().unwrap();
    }

    pub fn message(&mut self, message: &Value) {
        let body = message.to_string();
        self.send(format!("Content-Length: {}\r\n\r\n{body}", body.len()).as_bytes());
    }

    /// Sends a notification.
    pub fn notify(&mut self, method: &str, params: &Value) {
        self.message(&json!({"jsonrpc": "2.0", "method": method, "params": params}));
    }

    /// Sends a request and waits for the response.
    pub fn call(&mut self, method: &str, params: &Value) -> Value {
        let id = self.request(method, params);
        self.wait_for_response(id)
    }

    /// Sends a request.
    pub fn request(&mut self, method: &str, params: &Value) -> i64 {
        self.last_request_id += 1;
        let id = self.last_request_id;
        self.message(&json!({"jsonrpc": "2.0", "id": id, "method": method, "params": params}));
        id
    }

    /// Waits for the response to a request.
    pub fn wait_for_response(&mut self, id: i64) -> Value {
        loop {
            let message = self.next();
            if message["id"] == id && message.get("method").is_none() {
                return message;
            }
            self.pending.push(message);
        }
    }

    /// The next message from the server.
    pub fn next(&mut self) -> Value {
        self.messages.recv_timeout(PATIENCE).unwrap()
    }

    /// The next response to any request.
    pub fn reply(&mut self) -> Value {
        loop {
            let message = self.next();
            if message.get("method").is_none() {
                return message;
            }
        }
    }

    /// Waits for a notification.
    pub fn wait_for_notification(&mut self, method: &str) -> Value {
        loop {
            let message = self.next();
            if message["method"] == method {
                return message;
            }
        }
    }

    pub fn open(&mut self, path: &Path, text: &str) -> String {
        let uri = uri(path);
        self.notify(
            "textDocument/didOpen",
            &json!({"textDocument": {"uri": uri, "languageId": "yaml", "version": 1, "text": text}}),
        );
        uri
    }

    /// Closes stdin and waits for the server to exit.
    pub fn end(mut self) -> ExitStatus {
        drop(self.child.stdin.take());
        self.child.wait().unwrap()
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

pub fn uri(path: &Path) -> String {
    format!("file://{}", path.to_str().unwrap())
}

fn read(from: &mut impl BufRead) -> Option<Value> {
    let mut length = 0;
    loop {
        let mut line = String::new();
        if from.read_line(&mut line).ok()? == 0 {
            return None;
        }
        if line.trim().is_empty() {
            break;
        }
        if let Some(value) = line.strip_prefix("Content-Length:") {
            length = value.trim().parse().unwrap();
        }
    }
    let mut body = vec![0; length];
    from.read_exact(&mut body).ok()?;
    Some(serde_json::from_slice(&body).unwrap())
}

/// Applies text edits with UTF-16 columns.
pub fn apply_text_edits(text: &str, edits: &Value) -> String {
    let byte = |place: &Value| {
        let line = usize::try_from(place["line"].as_u64().unwrap()).unwrap();
        let mut left = place["character"].as_u64().unwrap();
        let start: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
        let mut at = start;
        for c in text[start..].chars() {
            if left == 0 {
                break;
            }
            left -= c.len_utf16() as u64;
            at += c.len_utf8();
        }
        at
    };
    let mut edits: Vec<(usize, usize, &str)> = edits
        .as_array()
        .unwrap()
        .iter()
        .map(|edit| {
            let range = &edit["range"];
            let new = edit["newText"].as_str().unwrap();
            (byte(&range["start"]), byte(&range["end"]), new)
        })
        .collect();
    edits.sort_unstable();
    let mut out = text.to_owned();
    for (start, end, new) in edits.into_iter().rev() {
        out.replace_range(start..end, new);
    }
    out
}
