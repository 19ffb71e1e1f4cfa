//! A closed pipe ends the run silently with its usual exit code. Other write errors are reported
//! once.

use std::io::{self, Write};

use super::{readers, reads_well, shell};
use crate::common::sweep::Sample;
use crate::common::{Dir, recorded, run_to, samples};

/// A writer that fails after a given number of bytes.
struct Limited {
    left: usize,
    taken: usize,
    error: i32,
}

impl Write for Limited {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let count = bytes.len().min(self.left);
        if count == 0 && !bytes.is_empty() {
            return Err(io::Error::from_raw_os_error(self.error));
        }
        self.left -= count;
        self.taken += count;
        Ok(count)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

const BROKEN_PIPE: i32 = 32;
const NO_SPACE: i32 = 28;

/// Runs a command whose stdout fails after `left` bytes. Returns the exit code, the bytes written
/// and stderr.
fn run(args: &[&str], left: usize, error: i32) -> (u8, usize, String) {
    let mut stdout = Limited { left, taken: 0, error };
    let now = cpcap_base::model::time::Time::parse("2026-11-27T00:00:00Z").unwrap();
    let (exit, stderr) = run_to(&samples(), args, &mut stdout, now);
    (exit.code(), stdout.taken, stderr)
}

/// Command lines for every command and output format.
fn lines() -> Vec<String> {
    let mut lines = readers();
    // The output of `config` depends on the checkout.
    lines.retain(|line| !line.starts_with("config "));
    lines.sort();
    lines.dedup();
    lines
}

/// The offsets at which to close the pipe. Every sample includes the first and the last.
fn places(length: usize, sample: Sample) -> Vec<usize> {
    let count = match (recorded::all_cases(), length) {
        (true, ..300) => length,
        (true, _) => 60,
        (false, _) => 3,
    };
    let step = (length / count.max(1)).max(1);
    let mut places = sample.select((step..length).step_by(step));
    if length > 0 {
        places.extend([0, length - 1]);
    }
    places.sort_unstable();
    places.dedup();
    places
}

#[test]
#[ignore = "slow sweep"]
fn the_pipe_may_close_at_any_byte() {
    let sample = Sample::one_in(20);
    let mut broken = 0;
    for line in lines() {
        let args: Vec<&str> = line.split_whitespace().collect();
        let (code, length, output) = run(&args, usize::MAX, BROKEN_PIPE);
        for left in places(length, sample) {
            let (stopped, taken, message) = run(&args, left, BROKEN_PIPE);
            assert_eq!(taken, left, "{line}");
            assert_eq!(stopped, code, "{line} after {left} bytes");
            assert!(
                message.len() <= output.len() && !message.contains("cannot write"),
                "{line} after {left} bytes: {message}"
            );
            broken += 1;
        }
        if length > 0 {
            let (failed, _, message) = run(&args, length / 2, NO_SPACE);
            let findings = "cannot write the output: no space left on device";
            assert!(
                failed == 2 && message.matches(findings).count() == 1,
                "{line}: {failed} {message}"
            );
            reads_well(&message);
        }
    }
    println!("pipes broke at {broken} places");
    assert!(broken > 300, "{broken}");
}

/// Tests every seventh offset in five formats, unless all cases run.
#[test]
#[ignore = "slow sweep"]
fn the_pipe_may_close_at_any_byte_of_lint_output() {
    for format in ["human", "compact", "json", "github", "markdown"] {
        let args = ["lint", "testdata/fixtures/small/legacy.yaml", "--format", format];
        let (code, length, _) = run(&args, usize::MAX, BROKEN_PIPE);
        for left in (0..length).step_by(recorded::step(7)) {
            let (stopped, _, message) = run(&args, left, BROKEN_PIPE);
            assert_eq!(stopped, code, "{format} after {left} bytes");
            assert!(!message.contains("cannot write"), "{format}: {message}");
        }
    }
}

/// The reader closes an OS pipe after a few bytes.
#[test]
fn a_real_pipe_breaks_quietly() {
    let dir = Dir::with(&[("a.yaml", super::FAULTY)]);
    for args in [
        "lint a.yaml",
        "lint a.yaml --format sarif",
        "table a.yaml --format html",
        "schema cloudprofile",
        "rules --format json",
        "man lint",
        "completions bash",
        "--help",
    ] {
        for bytes in [0, 1, 100, 5000, 70_000] {
            let script = format!(
                "{{ \"$CPCAP\" {args}; echo \"code $?\" >&2; }} 2>said | head -c {bytes} >/dev/null; \
                 cat said"
            );
            let output = shell(dir.path(), &script).output().unwrap();
            let printed = String::from_utf8(output.stdout).unwrap();
            reads_well(&printed);
            assert!(
                !printed.contains("cannot write")
                    && !printed.contains("code 2")
                    && printed.contains("code "),
                "{args} after {bytes} bytes: {printed}"
            );
        }
    }
}

#[test]
fn output_to_an_inherited_descriptor_keeps_the_rest_of_the_log() {
    let dir = Dir::with(&[("a.yaml", super::FAULTY)]);
    let command = "lint a.yaml -q --now 2026-11-27 -f compact";
    let findings = dir.run(&super::words(command)).stdout;
    assert_ne!(findings, "");
    for (file, descriptor, redirection, kept) in [
        ("/dev/stdout", 1, ">>", "old\n"),
        ("/dev/stdout", 1, ">", ""),
        ("/dev/stderr", 2, ">>", "old\n"),
        ("/dev/fd/3", 3, ">>", "old\n"),
        ("log", 1, ">>", "old\n"),
    ] {
        dir.write("log", "old\n");
        let script = format!(
            "(echo before >&{descriptor}; \"$CPCAP\" {command}={file}; echo after >&{descriptor}) \
             {descriptor}{redirection} log"
        );
        assert!(shell(dir.path(), &script).status().unwrap().success());
        let log = std::fs::read_to_string(dir.path().join("log")).unwrap();
        assert_eq!(log, format!("{kept}before\n{findings}after\n"), "{script}");
    }
}

/// The input is a FIFO that stays empty until the status line has appeared.
#[test]
fn a_slow_command_shows_a_status_line_on_a_terminal_and_clears_it() {
    let dir = Dir::with(&[("a.yaml", &super::healthy())]);
    let script = "mkfifo slow; : > log
        (for _ in $(seq 600); do grep -q 'reading files' log && break; sleep 0.1; done; cat a.yaml > slow) &
        CI= TERM=xterm script -qec '\"$CPCAP\" table -f csv slow' /dev/null >> log; cat log";
    let terminal = super::capture_output(&mut shell(dir.path(), script)).stdout;
    let (status, output) = terminal.rsplit_once("\r\x1b[K").expect(&terminal);
    assert!(status.starts_with("\r\x1b[Ktable: reading files, "), "{status:?}");
    let expected = dir.run(&["table", "-f", "csv", "a.yaml"]).stdout;
    assert_eq!(output.replace('\r', ""), expected.replace('\r', "").replace("a.yaml", "slow"));
}

/// SIGTERM takes the same path as Ctrl-C, whose signal is ignored if the tests run in the background.
#[test]
fn a_termination_signal_clears_the_status_line() {
    let dir = Dir::new();
    let script = "mkfifo slow; : > log
        (for _ in $(seq 600); do grep -q 'reading files' log && break; sleep 0.1; done; kill $(cat pid)) &
        CI= TERM=xterm script -qec 'echo $$ > pid; exec \"$CPCAP\" table slow' /dev/null >> log
        echo \"code $?\" >> log; cat log";
    let terminal = super::capture_output(&mut shell(dir.path(), script)).stdout;
    assert!(terminal.ends_with("s\r\x1b[Kcode 143\n"), "{terminal:?}");
}
