//! Keeps control characters in data formats from reaching a terminal.
//!
//! Text for people is escaped when it is formatted, because it also has cpcap's own colours. CSV,
//! JSON and YAML must lose nothing in a file or a pipe, so they are escaped on the way out.

use std::io::{self, Write};

use clap::ArgMatches;
use cpcap_base::text::is_invisible_or_control;
use cpcap_host::{Exit, Io};

/// The formats that can have colours and hyperlinks.
const STYLED_FORMATS: [&str; 4] = ["compact", "human", "table", "text"];

/// Runs a command, and guards its standard output if that is a terminal that receives data.
pub(super) fn guard_data_formats(
    options: Option<&ArgMatches>,
    io: &mut Io<'_>,
    run: impl FnOnce(&mut Io<'_>) -> Exit,
) -> Exit {
    if !io.stdout_terminal || !options.is_some_and(prints_data) {
        return run(io);
    }
    run(&mut Io {
        stdin: &mut *io.stdin,
        stdout: &mut TerminalGuard::new(&mut *io.stdout),
        stderr: &mut *io.stderr,
        cwd: io.cwd.clone(),
        ..*io
    })
}

fn prints_data(options: &ArgMatches) -> bool {
    let formats = options.try_get_raw("format").ok().flatten();
    let mut formats = formats.into_iter().flatten().filter_map(|name| name.to_str());
    // `FORMAT=FILE` does not go to standard output, and `--diff` prints a coloured patch instead.
    formats.any(|format| !format.contains('=') && !STYLED_FORMATS.contains(&format))
        && !matches!(options.try_get_one::<bool>("diff"), Ok(Some(true)))
}

/// Prints a manifest or other data, which is unchanged unless it goes to a terminal.
pub(super) fn print_data(io: &mut Io<'_>, bytes: &[u8]) -> io::Result<()> {
    if io.stdout_terminal { write_escaped(bytes, io.stdout) } else { io.stdout.write_all(bytes) }
}

struct TerminalGuard<'a> {
    inner: &'a mut dyn Write,
    /// The incomplete last line, which may end within a character.
    pending: Vec<u8>,
}

impl<'a> TerminalGuard<'a> {
    fn new(inner: &'a mut dyn Write) -> Self {
        Self { inner, pending: Vec::new() }
    }
}

impl Write for TerminalGuard<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let end = memchr::memrchr(b'\n', bytes).map_or(0, |newline| newline + 1);
        if end > 0 {
            self.pending.extend(&bytes[..end]);
            write_escaped(&std::mem::take(&mut self.pending), self.inner)?;
        }
        self.pending.extend(&bytes[end..]);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        write_escaped(&std::mem::take(&mut self.pending), self.inner)?;
        self.inner.flush()
    }
}

/// Uses the notation `\u001b`, which has the same meaning in a JSON string.
fn write_escaped(bytes: &[u8], out: &mut dyn Write) -> io::Result<()> {
    let text = String::from_utf8_lossy(bytes);
    let mut start = 0;
    for (offset, character) in text.char_indices() {
        if is_invisible_or_control(character) && !text[offset..].starts_with("\r\n") {
            out.write_all(text[start..offset].as_bytes())?;
            for unit in character.encode_utf16(&mut [0; 2]) {
                write!(out, "\\u{unit:04x}")?;
            }
            start = offset + character.len_utf8();
        }
    }
    out.write_all(text[start..].as_bytes())
}
