//! The streams, clock and environment of a run, bundled so that tests can replace them.

use std::io::{self, IsTerminal, Read, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{SystemTime, UNIX_EPOCH};

use cpcap_base::model::time::Time;
use cpcap_base::sanitize;
use cpcap_base::source::{Place, Sources};
use cpcap_output::findings::{FindingDisplayOptions, write_fatal_error};
use cpcap_output::runner_commands::escape_runner_commands;
use cpcap_output::{Document, TerminalOptions, json};
use serde::Serialize;

use crate::status_line::{ProcessStderr, ProcessStdin, ProcessStdout};

/// When to use colors.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum ColorChoice {
    /// Only on a terminal.
    #[default]
    Auto,
    /// Always.
    Always,
    /// Never.
    Never,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// Exit code 0: no problems were found.
    Success,
    /// Exit code 1: the command found problems.
    Findings,
    /// Exit code 2: invalid usage, or the command could not be completed.
    Failure,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit.code())
    }
}

impl Exit {
    pub fn from_findings(has_findings: bool) -> Self {
        if has_findings { Self::Findings } else { Self::Success }
    }

    /// Returns the exit code of the process.
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Self::Success => 0,
            Self::Findings => 1,
            Self::Failure => 2,
        }
    }
}

/// The streams, clock and environment that a command uses.
pub struct Io<'a> {
    /// Supplies the input named `-`.
    pub stdin: &'a mut dyn Read,
    /// Receives the report.
    pub stdout: &'a mut dyn Write,
    /// Receives errors, warnings and status messages.
    pub stderr: &'a mut dyn Write,
    /// Looks up an environment variable.
    pub env: &'a dyn Fn(&str) -> Option<String>,
    /// The base directory for relative paths.
    pub cwd: PathBuf,
    /// The current time.
    pub now: Time,
    /// Whether standard output is a terminal.
    pub stdout_terminal: bool,
    /// Whether standard error is a terminal.
    pub stderr_terminal: bool,
    /// The terminal width, if stdout is a terminal.
    pub width: Option<usize>,
}

impl Io<'_> {
    /// Returns the same streams and settings, with another destination for messages.
    pub fn with_stderr<'s>(&'s mut self, stderr: &'s mut dyn Write) -> Io<'s> {
        Io {
            stdin: &mut *self.stdin,
            stdout: &mut *self.stdout,
            stderr,
            env: self.env,
            cwd: self.cwd.clone(),
            now: self.now,
            stdout_terminal: self.stdout_terminal,
            stderr_terminal: self.stderr_terminal,
            width: self.width,
        }
    }

    /// Whether to write colours to a stream: the flag, then `NO_COLOR`, then `CLICOLOR_FORCE`, then
    /// `CLICOLOR=0`, then whether it is a terminal.
    #[must_use]
    pub fn color(&self, terminal: bool, choice: Option<ColorChoice>) -> bool {
        let is_set = |name: &str| (self.env)(name).is_some_and(|value| !value.is_empty());
        match choice.unwrap_or_default() {
            ColorChoice::Always => true,
            ColorChoice::Never => false,
            ColorChoice::Auto if is_set("NO_COLOR") => false,
            ColorChoice::Auto
                if (self.env)("CLICOLOR_FORCE")
                    .is_some_and(|value| !value.is_empty() && value != "0") =>
            {
                true
            }
            ColorChoice::Auto if (self.env)("CLICOLOR").as_deref() == Some("0") => false,
            ColorChoice::Auto => terminal && (self.env)("TERM").as_deref() != Some("dumb"),
        }
    }

    /// Returns the rendering options for stdout.
    pub fn render_options(&self, color: bool) -> TerminalOptions {
        TerminalOptions { width: self.columns(), color }
    }

    /// Returns the maximum line width. Without a terminal it is fixed, so that output is
    /// reproducible.
    pub fn columns(&self) -> usize {
        self.width.unwrap_or(100).max(MIN_WIDTH)
    }

    /// Whether none of `paths` names a file or a glob.
    pub fn are_directories(&self, paths: &[PathBuf]) -> bool {
        paths.iter().all(|path| self.cwd.join(path).is_dir())
    }

    /// Renders a document for stdout.
    pub fn render(&self, document: Document, quiet: bool, color: Option<ColorChoice>) -> String {
        let color = self.color(self.stdout_terminal, color);
        document.quiet(quiet).text(self.render_options(color))
    }

    /// Prints an error with a source excerpt to stderr.
    pub fn print_excerpt(
        &mut self,
        title: &str,
        message: &str,
        help: Option<&str>,
        place: Place,
        sources: &Sources,
    ) {
        let options = FindingDisplayOptions {
            color: self.color(self.stderr_terminal, None),
            width: self.columns(),
            ..FindingDisplayOptions::default()
        };
        drop(write_fatal_error(title, message, help, place, sources, options, self.stderr));
    }

    /// Prints `value` to stdout as JSON.
    pub fn print_json(&mut self, value: &impl Serialize) -> io::Result<()> {
        json::write(value, self.stdout)
    }

    /// Prints an indented line below the previous message on stderr.
    pub fn print_detail(&mut self, text: &str) {
        drop(writeln!(
            self.stderr,
            "  {}",
            escape_runner_commands(sanitize::escape_line(text).into_owned())
        ));
    }

    /// Prints a one-line message to stderr, with control characters escaped.
    pub fn complain(&mut self, text: &str) {
        // There is nowhere to report a failure to write to stderr.
        drop(writeln!(
            self.stderr,
            "cpcap: {}",
            escape_runner_commands(sanitize::escape_line(text).into_owned())
        ));
    }
}

/// A stream that discards its output once the reader has gone away.
struct ClosableStream<'a> {
    inner: &'a mut dyn Write,
    is_closed: bool,
}

impl<'a> ClosableStream<'a> {
    fn new(inner: &'a mut dyn Write) -> Self {
        Self { inner, is_closed: false }
    }

    /// Returns the result of `operation`, or `discarded` if the pipe is closed.
    fn run_unless_closed<T>(
        &mut self,
        discarded: T,
        operation: impl FnOnce(&mut dyn Write) -> io::Result<T>,
    ) -> io::Result<T> {
        if !self.is_closed {
            match operation(self.inner) {
                Err(error) if error.kind() == io::ErrorKind::BrokenPipe => self.is_closed = true,
                result => return result,
            }
        }
        Ok(discarded)
    }
}

impl Write for ClosableStream<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.run_unless_closed(bytes.len(), |stream| stream.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.run_unless_closed((), |stream| stream.flush())
    }
}

/// Lets `run` continue after a pipe closes, as in `| head`, so that it reaches its exit code.
pub fn ignore_closed_pipes(io: &mut Io<'_>, run: impl FnOnce(&mut Io<'_>) -> Exit) -> Exit {
    run(&mut Io {
        stdin: &mut *io.stdin,
        stdout: &mut ClosableStream::new(&mut *io.stdout),
        stderr: &mut ClosableStream::new(&mut *io.stderr),
        cwd: io.cwd.clone(),
        ..*io
    })
}

/// Returns the current system time.
pub fn system_time() -> Time {
    let seconds = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    Time::from_unix(i64::try_from(seconds).unwrap_or(0))
}

/// Runs with the process's own streams, clock and environment.
pub fn with_process_io(run: impl FnOnce(&mut Io<'_>) -> Exit) -> Exit {
    super::unread_stdin::use_process_input();
    // The Windows console prints escape sequences as text until they are enabled.
    anstyle_query::windows::enable_ansi_colors();
    // Not locked: the language server reads on a thread of its own.
    let mut stdout = std::io::BufWriter::new(ProcessStdout);
    let stdout_terminal = std::io::stdout().is_terminal();
    let width = stdout_terminal.then(|| {
        choose_width(std::env::var("COLUMNS").ok().as_deref(), || {
            terminal_size::terminal_size().map(|(width, _)| width.0.into())
        })
    });
    run(&mut Io {
        stdin: &mut ProcessStdin,
        stdout: &mut stdout,
        stderr: &mut ProcessStderr,
        env: &|name| std::env::var(name).ok(),
        cwd: std::env::current_dir().unwrap_or_default(),
        now: system_time(),
        stdout_terminal,
        stderr_terminal: std::io::stderr().is_terminal(),
        width,
    })
}

/// Used if the terminal does not report its size.
const DEFAULT_WIDTH: usize = 80;
/// Below this width, wrapping is left to the terminal.
const MIN_WIDTH: usize = 40;

/// Returns the terminal width. `COLUMNS` takes precedence over the reported size.
fn choose_width(columns: Option<&str>, terminal: impl FnOnce() -> Option<usize>) -> usize {
    let is_positive = |columns: &usize| *columns > 0;
    columns
        .and_then(|columns| columns.trim().parse().ok())
        .filter(is_positive)
        // A terminal without a size reports 0.
        .or_else(|| terminal().filter(is_positive))
        .unwrap_or(DEFAULT_WIDTH)
}

#[cfg(test)]
mod tests {
    use super::choose_width;

    #[test]
    fn the_columns_variable_overrides_the_terminal_size() {
        assert_eq!(choose_width(Some("60"), || Some(80)), 60);
        for columns in [None, Some(""), Some("0"), Some("wide"), Some("-3")] {
            assert_eq!(choose_width(columns, || Some(70)), 70, "{columns:?}");
            assert_eq!(choose_width(columns, || None), 80, "{columns:?}");
            assert_eq!(choose_width(columns, || Some(0)), 80, "{columns:?}");
        }
    }
}
