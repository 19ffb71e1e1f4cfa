//! The guarantees in `SECURITY.md`: no network access, no unexpected subprocesses, and no file
//! changes unless requested.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::json;

use super::{WRITERS, capture_output, cpcap, faulty, readers, shell};
use crate::common::{Dir, root};

/// A preload library that exits with 99 on any network access, subprocess or file modification.
const WATCH: &str = r#"
#include <fcntl.h>
#include <sys/syscall.h>
long syscall(long number, ...);
void _exit(int);
#define TELL(what) do { syscall(SYS_write, 2, what, sizeof(what) - 1); _exit(99); } while (0)
#define NEVER(name) int name() { TELL("watched: " #name "\n"); return -1; }
NEVER(socket) NEVER(connect) NEVER(bind) NEVER(getaddrinfo)
NEVER(execve) NEVER(execv) NEVER(execvp) NEVER(execvpe) NEVER(posix_spawn) NEVER(posix_spawnp)
NEVER(fork) NEVER(vfork) NEVER(system) NEVER(popen)
NEVER(rename) NEVER(renameat) NEVER(renameat2) NEVER(link) NEVER(linkat)
NEVER(symlink) NEVER(symlinkat) NEVER(unlink) NEVER(unlinkat) NEVER(mkdir) NEVER(mkdirat) NEVER(rmdir)
NEVER(chmod) NEVER(fchmod) NEVER(fchmodat) NEVER(chown) NEVER(fchown) NEVER(fchownat) NEVER(lchown)
NEVER(truncate) NEVER(truncate64) NEVER(ftruncate) NEVER(ftruncate64)
#define OPEN(name) \
  int name(const char *path, int flags, ...) { \
    if (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) TELL("watched: " #name "\n"); \
    return syscall(SYS_openat, AT_FDCWD, path, flags, 0); \
  }
#define OPENAT(name) \
  int name(int at, const char *path, int flags, ...) { \
    if (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) TELL("watched: " #name "\n"); \
    return syscall(SYS_openat, at, path, flags, 0); \
  }
int creat(const char *path, mode_t mode) { TELL("watched: creat\n"); }
int creat64(const char *path, mode_t mode) { TELL("watched: creat64\n"); }
OPEN(open) OPEN(open64) OPENAT(openat) OPENAT(openat64)
"#;

fn watch(dir: &Dir) -> PathBuf {
    dir.write("watch.c", WATCH);
    let built = Command::new("cc")
        .current_dir(dir.path())
        .args(["-w", "-fno-builtin", "-shared", "-fPIC", "watch.c"])
        .args(["-o", "watch.so"])
        .status();
    assert!(built.unwrap().success());
    dir.path().join("watch.so")
}

fn watched(dir: &Path, args: &str, library: &Path) -> (Option<i32>, bool) {
    let ran = capture_output(cpcap(dir, args).env("LD_PRELOAD", library));
    (ran.code, ran.stderr.contains("watched: "))
}

#[test]
#[ignore = "slow sweep"]
fn read_only_commands_have_no_side_effects() {
    let here = Dir::new();
    let library = watch(&here);
    let mut lines: Vec<_> =
        readers().into_iter().map(|line| (crate::common::samples(), line)).collect();
    // Not at the root: a search that skips ignored paths asks git whether they are tracked.
    lines.push((root().join("testdata/examples"), "lsp --check".to_owned()));
    for (dir, line) in &lines {
        let usual = capture_output(&mut cpcap(dir, line));
        let (code, is_reported) = watched(dir, line, &library);
        assert!(code == usual.code && !is_reported, "{line}: {code:?} {usual:?}");
    }
    println!("{} command lines", lines.len());
    // Check that the library detects side effects.
    for writer in WRITERS {
        let dir = writer.dir();
        let findings = watched(dir.path(), writer.args, &library);
        assert_eq!(findings, (Some(99), true), "{}", writer.args);
    }
    assert_eq!(watched(&root(), "diff --git HEAD", &library), (Some(99), true));
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let mut bash = shell(&root(), &format!("exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/{port}'"));
    let ran = capture_output(bash.env("LD_PRELOAD", &library));
    assert!(ran.stderr.contains("watched: "), "{ran:?}");
}

/// The session queries a document, but opens no rule documentation.
#[test]
fn the_language_server_has_no_side_effects() {
    let here = Dir::new();
    let dir = Dir::with(&[("a.yaml", &faulty())]);
    let library = watch(&here);
    let folder = format!("file://{}", dir.path().display());
    let uri = format!("{folder}/a.yaml");
    let mut server = cpcap(dir.path(), "lsp")
        .env("LD_PRELOAD", &library)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = server.stdin.take().unwrap();
    let text = faulty() + "# typed\n";
    for message in [
        json!({"id": 1, "method": "initialize", "params": {"capabilities": {},
            "workspaceFolders": [{"uri": folder, "name": "a"}]}}),
        json!({"method": "initialized", "params": {}}),
        json!({"method": "textDocument/didOpen", "params": {"textDocument":
            {"uri": uri, "languageId": "yaml", "version": 1, "text": text}}}),
        json!({"id": 2, "method": "textDocument/diagnostic",
            "params": {"textDocument": {"uri": uri}}}),
        json!({"id": 3, "method": "textDocument/hover", "params": {"textDocument": {"uri": uri},
            "position": {"line": 8, "character": 18}}}),
        json!({"id": 4, "method": "shutdown"}),
        json!({"method": "exit"}),
    ] {
        let mut message = message;
        message["jsonrpc"] = json!("2.0");
        let body = message.to_string();
        write!(stdin, "Content-Length: {}\r\n\r\n{body}", body.len()).unwrap();
    }
    drop(stdin);
    let output = server.wait_with_output().unwrap();
    let [stdout, stderr] =
        [output.stdout, output.stderr].map(|item| String::from_utf8(item).unwrap());
    assert_eq!(output.status.code(), Some(0), "{stderr}");
    assert!(!stderr.contains("watched: "), "{stderr}");
    assert!(stdout.contains("unknown-update-strategy") && stdout.contains("\"id\":4"), "{stdout}");
}

/// The source uses no network API, and starts only git, the renderers and, for `--live`, kubectl.
#[test]
fn sources_start_git_and_open_no_connection() {
    let addresses = regex::Regex::new(r"std::net::\{?(Ip(v[46])?Addr(, )?)+\}?;").unwrap();
    let network = regex::Regex::new(r"std::net|os::unix::net|Socket(Addr|\b)|TcpStream").unwrap();
    let mut starts = Vec::new();
    for path in crate::common::source_files() {
        let text = std::fs::read_to_string(&path).unwrap();
        let path = path.strip_prefix(root()).unwrap().display();
        for line in text
            .lines()
            .filter(|line| ["net", "Socket", "Tcp"].iter().any(|word| line.contains(word)))
        {
            assert!(!network.is_match(&addresses.replace(line, "")), "{path}: {line}");
        }
        // clap has a `Command` too.
        for call in text.split("Command::new(").skip(1).filter(|_| text.contains("process::")) {
            starts.push(format!("{path}: {}", call.split(')').next().unwrap()));
        }
    }
    starts.sort();
    assert_eq!(
        starts,
        [
            "crates/input/src/landscapes/rendering/sandbox.rs: program",
            "crates/input/src/repository/git.rs: \"git\"",
            "crates/input/src/runner/stored/live.rs: \"kubectl\""
        ]
    );
}
