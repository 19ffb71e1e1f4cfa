//! Shows a status line on the terminal while a command runs for more than a second.
//!
//! A background thread draws the line, so it also covers work that reports no progress of its own.
//! The standard streams of the process are wrapped to remove the line before they use the terminal.

use std::io::{self, IsTerminal, Read, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

const INITIAL_DELAY: Duration = Duration::from_secs(1);
const REDRAW_INTERVAL: Duration = Duration::from_millis(100);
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
    visible: bool,
    /// The number of finished objects, and their total.
    count: (usize, usize),
    /// The number of objects read so far, while an export is being read.
    objects_read: usize,
}

impl StatusLine {
    const HIDDEN: Self =
        Self { active: false, paused: false, visible: false, count: (0, 0), objects_read: 0 };

    fn draw(&mut self, command: &str, elapsed: Duration, terminal: &mut dyn Write) {
        if self.paused {
            return;
        }
        let mut line = format!("{CLEAR_LINE}{command}: ");
        match self.count {
            _ if self.objects_read > 0 => {
                line += &format!("read {} stored objects", self.objects_read);
            }
            (done, total) if done < total => line += &format!("{done} of {total} objects"),
            _ => line += "working",
        }
        line += &format!(" ({}s)", elapsed.as_secs());
        self.visible = terminal.write_all(line.as_bytes()).is_ok();
    }

    fn clear(&mut self, terminal: &mut dyn Write) {
        if std::mem::take(&mut self.visible) {
            drop(terminal.write_all(CLEAR_LINE.as_bytes()));
        }
    }
}

/// Starts the status line, unless stderr is not an interactive terminal.
pub(crate) fn start_status_line(command: String, env: &dyn Fn(&str) -> Option<String>) {
    let in_ci = env("CI").is_some_and(|value| !value.is_empty() && value != "false");
    if in_ci || !io::stderr().is_terminal() || env("TERM").as_deref() == Some("dumb") {
        return;
    }
    lock_status_line().active = true;
    let started = Instant::now();
    // If no thread can be started, the command runs without a status line.
    drop(thread::Builder::new().spawn(move || {
        thread::sleep(INITIAL_DELAY);
        loop {
            let mut line = lock_status_line();
            if !line.active {
                return;
            }
            line.draw(&command, started.elapsed(), &mut io::stderr());
            drop(line);
            thread::sleep(REDRAW_INTERVAL);
        }
    }));
}

/// Reports that `done` of `total` objects have been processed.
pub(crate) fn set_count(done: usize, total: usize) {
    lock_status_line().count = (done, total);
}

/// Reports how many objects of an export have been read, or 0 when it has ended.
pub(crate) fn set_read_count(objects: usize) {
    lock_status_line().objects_read = objects;
}

/// Removes the status line for the rest of the run.
pub(crate) fn end_status_line() {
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

/// Stdout. The first write ends the status line, because a pager may now own the terminal.
pub(crate) struct ProcessStdout;

impl Write for ProcessStdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        end_status_line();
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
    fn the_line_is_cleared_once_and_not_drawn_while_paused() {
        let mut line = StatusLine::HIDDEN;
        let mut terminal = Vec::<u8>::new();
        line.clear(&mut terminal);
        line.draw("lint", Duration::from_secs(1), &mut terminal);
        line.count = (3, 9);
        line.draw("lint", Duration::from_secs(2), &mut terminal);
        line.clear(&mut terminal);
        line.paused = true;
        line.draw("lint", Duration::from_secs(3), &mut terminal);
        line.clear(&mut terminal);
        assert_eq!(
            String::from_utf8_lossy(&terminal),
            "\r\x1b[Klint: working (1s)\r\x1b[Klint: 3 of 9 objects (2s)\r\x1b[K"
        );
    }
}
