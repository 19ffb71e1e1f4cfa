//! Shows what kubectl and its credential plugin print on standard error, such as a login prompt.

use std::io::Write;

use cpcap_analysis::landscape::export::KUBECTL_ERRORS;
use cpcap_base::sanitize::escape_line;
use cpcap_output::runner_commands::escape_runner_commands;

/// The number of bytes of error messages that are held back. Further ones are shown at once.
const MAX_HELD_BYTES: usize = 8 << 10;
const SERVER_ERROR: &[u8] = b"Error from server (";

/// Passes text on at once, even without a line break. Only error messages are held back, because
/// cpcap either recovers from them or quotes them.
pub(super) struct StderrRelay<'a> {
    stderr: &'a mut dyn Write,
    /// The start of a line that may be an error message.
    pending: Vec<u8>,
    /// Whether the start of the current line has been shown.
    is_line_open: bool,
    errors: String,
    has_shown_text: bool,
}

/// What a program has printed.
pub(super) struct RelayedText {
    /// The error messages, on one line.
    pub errors: String,
    pub has_shown_text: bool,
}

impl<'a> StderrRelay<'a> {
    pub(super) fn new(stderr: &'a mut dyn Write) -> Self {
        Self {
            stderr,
            pending: Vec::new(),
            is_line_open: false,
            errors: String::new(),
            has_shown_text: false,
        }
    }

    pub(super) fn push(&mut self, bytes: &[u8]) {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            // An error follows on the same line if the answer to a prompt is not echoed.
            match memchr::memmem::find(piece, SERVER_ERROR) {
                Some(start) if start > 0 || self.is_line_open => {
                    self.push_piece(&[&piece[..start], b"\n"].concat());
                    self.push_piece(&piece[start..]);
                }
                _ => self.push_piece(piece),
            }
        }
    }

    /// Takes a line, or a part of one.
    fn push_piece(&mut self, piece: &[u8]) {
        self.pending.extend_from_slice(piece);
        let may_be_error = !self.is_line_open
            && self.errors.len() + self.pending.len() <= MAX_HELD_BYTES
            && KUBECTL_ERRORS
                .iter()
                .map(|start| start.as_bytes())
                .any(|start| self.pending.starts_with(start) || start.starts_with(&self.pending));
        if !may_be_error {
            self.show_pending();
        } else if piece.ends_with(b"\n") {
            self.hold_pending();
        }
    }

    pub(super) fn finish(mut self) -> RelayedText {
        self.hold_pending();
        if self.is_line_open {
            self.push(b"\n");
        }
        RelayedText {
            errors: self.errors.split_whitespace().collect::<Vec<_>>().join(" "),
            has_shown_text: self.has_shown_text,
        }
    }

    fn hold_pending(&mut self) {
        self.errors += &String::from_utf8_lossy(&std::mem::take(&mut self.pending));
    }

    fn show_pending(&mut self) {
        let bytes = std::mem::take(&mut self.pending);
        let text = String::from_utf8_lossy(&bytes);
        let text = escape_line(text.trim_end_matches(['\r', '\n'])).into_owned();
        let prefix = if self.is_line_open || text.is_empty() { "" } else { "kubectl: " };
        self.is_line_open = !bytes.ends_with(b"\n");
        self.has_shown_text = true;
        let end = if self.is_line_open { "" } else { "\n" };
        let text = escape_runner_commands(format!("{prefix}{text}{end}"));
        // There is nowhere to report a failure to write to stderr.
        drop(self.stderr.write_all(text.as_bytes()));
        drop(self.stderr.flush());
    }
}
