//! LSP message framing. A malformed message gets an error response, and reading continues.

use std::io::{self, BufRead, Read as _, Write};

use lsp_server::{ErrorCode, Message, Notification, RequestId};
use lsp_types::notification::{Cancel, Notification as _};
use lsp_types::{CancelParams, NumberOrString};
use serde_json::json;

/// The result of reading one frame.
#[derive(Debug)]
pub(super) enum IncomingFrame {
    Message(Message),
    /// A malformed message, with the reason.
    Broken(String),
}

impl IncomingFrame {
    /// Whether this message cancels the given request.
    pub(crate) fn cancels(&self, id: &RequestId) -> bool {
        let Self::Message(Message::Notification(Notification { method, params })) = self else {
            return false;
        };
        method == Cancel::METHOD
            && serde_json::from_value::<CancelParams>(params.clone())
                .is_ok_and(|cancel| request_id(cancel.id) == *id)
    }
}

fn request_id(id: NumberOrString) -> RequestId {
    match id {
        NumberOrString::Number(id) => id.into(),
        NumberOrString::String(id) => id.into(),
    }
}

/// Reads the next message, or `None` if the input has ended or cannot be read.
pub(super) fn read_frame(reader: &mut impl BufRead) -> Option<IncomingFrame> {
    let mut length = None;
    loop {
        let mut line = Vec::new();
        reader.read_until(b'\n', &mut line).ok().filter(|_| line.ends_with(b"\n"))?;
        let line = String::from_utf8_lossy(&line);
        match line.split_once(':') {
            None if line.trim_end().is_empty() => break,
            None => return Some(IncomingFrame::Broken(format!("invalid header {line:?}"))),
            Some((name, value)) if name.eq_ignore_ascii_case("Content-Length") => {
                length = value.trim().parse::<usize>().ok();
            }
            Some(_) => {}
        }
    }
    let Some(length) = length else {
        return Some(IncomingFrame::Broken("no valid Content-Length".to_owned()));
    };
    let mut body = Vec::new();
    reader.take(length as u64).read_to_end(&mut body).ok().filter(|read| *read == length)?;
    replace_lone_surrogates(&mut body);
    Some(match serde_json::from_slice(&body) {
        Ok(message) => IncomingFrame::Message(message),
        Err(error) => IncomingFrame::Broken(error.to_string()),
    })
}

/// JSON can escape half of a surrogate pair, which no Rust string holds. U+FFFD is as long in each
/// position encoding, so later changes still apply to the right text.
fn replace_lone_surrogates(json: &mut [u8]) {
    const ESCAPE_LENGTH: usize = 6;
    let mut index = 0;
    while index < json.len() {
        if json[index] != b'\\' {
            index += 1;
            continue;
        }
        let next = index + ESCAPE_LENGTH;
        index = match (read_code_unit(json, index), read_code_unit(json, next)) {
            (Some(0xD800..=0xDBFF), Some(0xDC00..=0xDFFF)) => next + ESCAPE_LENGTH,
            (Some(0xD800..=0xDFFF), _) => {
                json[index..next].copy_from_slice(br"\uFFFD");
                next
            }
            _ => index + 2,
        };
    }
}

/// Reads an escape such as `\u00e4`.
fn read_code_unit(json: &[u8], index: usize) -> Option<u16> {
    let digits = json.get(index..)?.strip_prefix(br"\u")?.get(..4)?;
    u16::from_str_radix(str::from_utf8(digits).ok()?, 16).ok()
}

/// Responds to a malformed message. Its ID is unknown, so the response has a null ID.
///
/// # Errors
/// Fails if the output cannot be written.
pub(super) fn write_unreadable(reason: &str, writer: &mut dyn Write) -> io::Result<()> {
    let body = json!({
        "jsonrpc": "2.0",
        "id": null,
        "error": {
            "code": ErrorCode::ParseError as i32,
            "message": format!("malformed message: {reason}"),
        },
    })
    .to_string();
    write!(writer, "Content-Length: {}\r\n\r\n{body}", body.len())?;
    writer.flush()
}
