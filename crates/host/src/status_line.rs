//! Shows a status line on the terminal while a command runs for more than a second.
//!
//! A background thread draws the line, so it also covers work that reports no progress of its own.
//! The standard streams of the process are wrapped to remove the line before they use the terminal.

use std::io::{self, IsTerminal, Read, Write};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use cpcap_base::progress;
use cpcap_base::sanitize::escape_line;
use terminal_size::{Width, terminal_size_of};
use unicode_width::UnicodeWidthChar as _;

use super::signals::{SignalDeferral, has_deferred_signal};

const INITIAL_DELAY: Duration = Duration::from_secs(1);
const REDRAW_INTERVAL: Duration = Duration::from_millis(100);
const DEFAULT_COLUMNS: usize = 80;
const CLEAR_LINE: &str = "\r\x1b[K";

/// The status line is global because the terminal is.
static STATUS: Mutex<StatusLine> = Mutex::new(StatusLine::HIDDEN);

fn lock_status_line() -> MutexGuard<'static, StatusLine> {
    STATUS.lock().unwrap_or_else(PoisonError::into_inner)
}

struct StatusLine {
    active: bool,
    /// Set while reading stdin, and while a line on stderr is incomplete.
    paused: bool,
    /// Set while the line is visible, so that Ctrl-C does not leave it on the terminal.
    visible: Option<SignalDeferral>,
}

impl StatusLine {
    const HIDDEN: Self = Self { active: false, paused: false, visible: None };

    /// A line that wraps could not be removed, so it is cut off before the last of `columns`.
    fn draw(&mut self, text: &str, columns: usize, terminal: &mut dyn Write) {
        if self.paused {
            return;
        }
        let mut line = CLEAR_LINE.to_owned();
        let mut width = 0;
        line.extend(escape_line(text).chars().take_while(|character| {
            width += character.width().unwrap_or_default();
            width < columns
        }));
        self.visible.get_or_insert_with(SignalDeferral::new);
        drop(terminal.write_all(line.as_bytes()));
    }

    fn clear(&mut self, terminal: &mut dyn Write) {
        if let Some(deferral) = self.visible.take() {
            drop(terminal.write_all(CLEAR_LINE.as_bytes()));
            drop(deferral);
        }
    }
}

/// Starts the status line, unless stderr is not an interactive terminal.
pub fn start_status_line(command: String, env: &dyn Fn(&str) -> Option<String>) {
    let in_ci = env("CI").is_some_and(|value| !value.is_empty() && value != "false");
    if in_ci || !io::stderr().is_terminal() || env("TERM").as_deref() == Some("dumb") {
        return;
    }
    lock_status_line().active = true;
    progress::start_recording();
    let started = Instant::now();
    // If no thread can be started, the command runs without a status line.
    drop(thread::Builder::new().spawn(move || {
        thread::sleep(INITIAL_DELAY);
        loop {
            let mut line = lock_status_line();
            if !line.active || has_deferred_signal() {
                line.clear(&mut io::stderr());
                return;
            }
            if let Some(step) = progress::describe_step() {
                let text = format!("{command}: {step}, {}s", started.elapsed().as_secs());
                let size = terminal_size_of(io::stderr());
                let columns = size.map_or(DEFAULT_COLUMNS, |(Width(columns), _)| columns.into());
                line.draw(&text, columns, &mut io::stderr());
            }
            drop(line);
            thread::sleep(REDRAW_INTERVAL);
        }
    }));
}

/// Removes the status line for the rest of the run.
pub fn end_status_line() {
    let mut line = lock_status_line();
    line.active = false;
    line.clear(&mut io::stderr());
}

fn set_paused(paused: bool) {
    let mut line = lock_status_line();
    line.paused = paused;
    line.clear(&mut io::stderr());
}

/// Stdin. Pauses the status line, because the user may be typing or answering a login prompt.
pub(crate) struct ProcessStdin;

impl Read for ProcessStdin {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        set_paused(true);
        let result = io::stdin().read(buffer);
        set_paused(false);
        result
    }
}

/// Stdout. The first write ends the status line, unless it goes to a file, because a pager may now
/// own the terminal.
pub(crate) struct ProcessStdout;

impl Write for ProcessStdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        static IS_FILE: LazyLock<bool> =
            LazyLock::new(|| std::fs::metadata("/dev/stdout").is_ok_and(|file| file.is_file()));
        if lock_status_line().active && !*IS_FILE {
            end_status_line();
        }
        io::stdout().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stdout().flush()
    }
}

/// Stderr. The status line is redrawn below each complete message.
pub(crate) struct ProcessStderr;

impl Write for ProcessStderr {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        set_paused(true);
        let written = io::stderr().write(bytes)?;
        set_paused(!bytes[..written].ends_with(b"\n"));
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_is_cut_off_cleared_once_and_not_drawn_while_paused() {
        let mut line = StatusLine::HIDDEN;
        let mut terminal = Vec::<u8>::new();
        line.clear(&mut terminal);
        line.draw("check: rendering a\nb", 80, &mut terminal);
        line.draw("check: rendering live", 10, &mut terminal);
        line.clear(&mut terminal);
        line.paused = true;
        line.draw("check: validating", 80, &mut terminal);
        line.clear(&mut terminal);
        assert_eq!(
            String::from_utf8_lossy(&terminal),
            "\r\x1b[Kcheck: rendering a\\nb\r\x1b[Kcheck: re\r\x1b[K"
        );
    }
}
