//! Environment failures: disks, files, pipes, signals, process limits, clocks, locales and
//! terminals. Files are never left partly written, and messages contain no raw OS error codes.

mod alone;
mod disk;
mod folders;
mod limits;
mod pipes;
mod special_files;
mod world;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use crate::commands::quiet::MORE;
use crate::common::git;
use crate::common::{Dir, Ran, formats};
use crate::output::widths::COMMANDS;

/// Command lines for all read-only commands, in every output format.
fn readers() -> Vec<String> {
    let lines = COMMANDS.iter().map(|(_, line)| *line);
    let mut lines: Vec<String> = lines.chain(MORE.iter().copied()).map(str::to_owned).collect();
    for (command, rest) in [
        ("lint", "testdata/examples"),
        ("table", "testdata/examples/valid.yaml"),
        ("uses", "testdata/fixtures/uses"),
        ("maintain", "testdata/fixtures/maintain"),
        ("resolve", "testdata/fixtures/artifacts"),
        ("diff", "testdata/fixtures/diff/old.yaml testdata/fixtures/diff/new.yaml"),
    ] {
        for format in formats(command) {
            lines.push(format!("{command} {rest} --format {format}"));
        }
    }
    lines
}

/// A profile with one fixable error.
const FAULTY: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: a
spec:
  type: local
  kubernetes:
    versions:
    - version: 1.33.1
    - version: 1.32.5
  machineImages:
  - name: gardenlinux
    updateStrategy: Major
    versions:
    - version: 1.0.0
      cri: [{name: containerd}]
      architectures: [amd64]
  machineTypes:
  - {name: small, cpu: '2', gpu: '0', memory: 8Gi, architecture: amd64}
  regions:
  - name: north
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - {version: 1.0.0, image: registry.example/gardenlinux:1.0.0}
";

fn faulty() -> String {
    // Pad the file beyond one block, the smallest file size limit.
    FAULTY.to_owned() + &"# A line of a comment that is only there to be long.\n".repeat(60)
}

fn healthy() -> String {
    faulty().replace("Major", "major")
}

/// A command line that writes a file: its arguments, and the file.
struct Writer {
    args: &'static str,
    file: &'static str,
    /// Whether it changes a file that it has read.
    changes: bool,
}

const fn changes(args: &'static str) -> Writer {
    Writer { args, file: "a.yaml", changes: true }
}

const fn makes(args: &'static str, file: &'static str) -> Writer {
    Writer { args, file, changes: false }
}

/// Every way in which a command writes files.
const WRITERS: &[Writer] = &[
    changes("lint --fix a.yaml"),
    changes("migrate --write --force a.yaml"),
    changes("add kubernetes 1.34.0 --like 1.33.1 --write -p a.yaml"),
    changes("retire kubernetes 1.32.5 --write -p a.yaml"),
    makes("lint a.yaml --write-baseline --baseline b.json", "b.json"),
    makes("lint a.yaml -o findings.txt", "findings.txt"),
    makes("lint a.yaml --format sarif=findings.sarif", "findings.sarif"),
    makes("report a.yaml -o site", "site/a.html"),
    makes("check --base main -o verdict.txt", "verdict.txt"),
    makes("init", ".cpcap.yaml"),
];

impl Writer {
    /// Creates the command's input. `retire` writes only if the profile is valid.
    fn dir(&self) -> Dir {
        let dir = Dir::new();
        let fixes = self.args.starts_with("lint");
        dir.write("a.yaml", if fixes { faulty() } else { healthy() });
        if self.args.starts_with("check") {
            for args in ["init -q -b main --template=", "add a.yaml", "commit -q -m Initial"] {
                git(dir.path(), &words(args));
            }
        }
        dir
    }
}

fn words(args: &str) -> Vec<&str> {
    args.split_whitespace().collect()
}

/// A cpcap subprocess that runs in `dir`.
fn cpcap(dir: &Path, args: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_cpcap"));
    command.current_dir(dir).args(words(args));
    quiet_world(&mut command);
    command
}

fn quiet_world(command: &mut Command) {
    for name in ["COLUMNS", "GITHUB_ACTIONS", "NO_COLOR", "CLICOLOR_FORCE"] {
        command.env_remove(name);
    }
    command.env("CPCAP", env!("CARGO_BIN_EXE_cpcap")).stdin(Stdio::null());
}

/// A shell script that runs in `dir`, with the binary in `$CPCAP`.
fn shell(dir: &Path, script: &str) -> Command {
    let mut command = Command::new("sh");
    command.current_dir(dir).args(["-c", script]);
    quiet_world(&mut command);
    command
}

/// Like [`shell`], as an unprivileged user.
fn user(dir: &Path, script: &str) -> Command {
    if !is_root() {
        return shell(dir, script);
    }
    let mut command = Command::new("setpriv");
    command
        .current_dir(dir)
        .args(["--reuid=54321", "--regid=54321", "--clear-groups"])
        .args(["sh", "-c", script]);
    quiet_world(&mut command);
    command.env("CPCAP", for_everybody());
    // Test repositories belong to root, so git would otherwise not open them for this user.
    command
        .env("GIT_CONFIG_COUNT", "1")
        .env("GIT_CONFIG_KEY_0", "safe.directory")
        .env("GIT_CONFIG_VALUE_0", dir);
    command
}

/// A path to the binary that every user can access. The checkout may be readable only by root.
fn for_everybody() -> &'static Path {
    static COPY: OnceLock<Dir> = OnceLock::new();
    static PLACE: OnceLock<PathBuf> = OnceLock::new();
    PLACE.get_or_init(|| {
        let own = Path::new(env!("CARGO_BIN_EXE_cpcap"));
        let reaches = Command::new("setpriv")
            .args(["--reuid=54321", "--regid=54321", "--clear-groups", "test", "-x"])
            .arg(own)
            .status();
        if reaches.unwrap().success() {
            return own.to_owned();
        }
        let copy = COPY.get_or_init(Dir::new).path().join("cpcap");
        std::fs::copy(own, &copy).unwrap();
        copy
    })
}

fn is_root() -> bool {
    let id = Command::new("id").arg("-u").output().unwrap();
    id.stdout.trim_ascii() == b"0"
}

/// A process's exit code (`None` after a signal) and output.
#[derive(Debug)]
struct ProcessOutput {
    code: Option<i32>,
    stdout: String,
    stderr: String,
}

#[track_caller]
fn capture_output(command: &mut Command) -> ProcessOutput {
    let output = command.output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    let printed = ProcessOutput {
        code: output.status.code(),
        stdout: text(output.stdout),
        stderr: text(output.stderr),
    };
    reads_well(&printed.stderr);
    reads_well(&printed.stdout);
    printed
}

/// Asserts that the output has no raw OS error, Rust debug output or panic.
#[track_caller]
fn reads_well(text: &str) {
    for raw in [
        "os error",
        "panicked",
        "RUST_BACKTRACE",
        "Custom {",
        "memory allocation of",
        "stack overflow",
    ] {
        assert!(!text.contains(raw), "{raw}: {text}");
    }
}

#[track_caller]
fn reads_well_all(ran: &Ran) {
    reads_well(&ran.stdout);
    reads_well(&ran.stderr);
}

/// All files below a directory with their contents.
fn contents(dir: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut all = BTreeMap::new();
    let mut open = vec![dir.to_path_buf()];
    while let Some(at) = open.pop() {
        for entry in std::fs::read_dir(&at).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                open.push(path);
                continue;
            }
            let name = path.strip_prefix(dir).unwrap().to_string_lossy().into_owned();
            // Reading a FIFO would block.
            let text =
                if path.is_file() { std::fs::read(path).unwrap_or_default() } else { Vec::new() };
            all.insert(name, text);
        }
    }
    all
}

/// Asserts that no temporary files remain.
#[track_caller]
fn no_halves(dir: &Path) {
    let halves: Vec<String> = contents(dir).into_keys().collect();
    assert!(!halves.iter().any(|name| name.ends_with(".tmp")), "{halves:?}");
}

/// Every flag that writes files needs an entry in `WRITERS`.
#[test]
fn every_writing_command_is_covered() {
    use clap::CommandFactory as _;
    for command in cpcap::cli::Cli::command().get_subcommands() {
        let name = command.get_name();
        for arg in command.get_arguments() {
            let writes =
                matches!(arg.get_id().as_str(), "write" | "fix" | "write_baseline" | "output");
            if !writes {
                continue;
            }
            let flag = format!("--{}", arg.get_long().unwrap());
            let short = arg.get_short().map(|short| format!("-{short}"));
            let is_here = WRITERS.iter().any(|writer| {
                let words = words(writer.args);
                words[0] == name
                    && words.iter().any(|word| *word == flag || Some(*word) == short.as_deref())
            });
            assert!(is_here, "{name} {flag}");
        }
    }
}

#[test]
fn every_writer_writes() {
    for writer in WRITERS {
        let dir = writer.dir();
        let before = contents(dir.path());
        let ran = capture_output(&mut cpcap(dir.path(), writer.args));
        let after = contents(dir.path());
        assert_ne!(before.get(writer.file), after.get(writer.file), "{}: {ran:?}", writer.args);
        no_halves(dir.path());
    }
}
