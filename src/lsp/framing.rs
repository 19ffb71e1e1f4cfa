//! LSP message framing. A malformed message gets an error response, and reading continues.

use std::fmt;
use std::io::{self, BufRead, Read, Write};

use lsp_server::{ErrorCode, Message, Notification, RequestId};
use lsp_types::notification::{Cancel, Notification as _};
use lsp_types::{CancelParams, NumberOrString};
use serde::Deserialize as _;
use serde_json::{Value, json};

/// The maximum size of a message body.
const MAX_BODY_BYTES: u64 = 256 << 20;
/// The maximum length of a header line.
const MAX_HEADER_BYTES: u64 = 4096;
/// Enough bytes for a complete `Content-Length` header.
const LENGTH_HEADER_BYTES: usize = 64;
/// The header name, in lower case.
const LENGTH_HEADER: &str = "content-length:";

/// The result of reading one frame.
#[derive(Debug)]
pub(super) enum IncomingFrame {
    Message(Message),
    /// A malformed message, with the reason.
    Broken(String),
}

#[derive(Debug)]
enum HeaderError {
    MissingLength,
    InvalidLength(String),
    TooLong(u64),
}

impl fmt::Display for HeaderError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MissingLength => f.write_str("missing Content-Length header"),
            Self::InvalidLength(value) => write!(f, "invalid Content-Length {value:?}"),
            Self::TooLong(length) => {
                write!(f, "{length} bytes exceed the limit of {MAX_BODY_BYTES}")
            }
        }
    }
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

/// Reads the next message, or `None` at end of input. After a wrong `Content-Length`, it
/// resynchronises at the next header.
///
/// # Errors
/// Fails if the input cannot be read.
pub(super) fn read_frame(reader: &mut impl BufRead) -> io::Result<Option<IncomingFrame>> {
    let length = match read_headers(reader)? {
        None => return Ok(None),
        Some(Err(reason)) => return Ok(Some(IncomingFrame::Broken(reason.to_string()))),
        Some(Ok(length)) => length,
    };
    let mut body = Vec::new();
    reader.take(length).read_to_end(&mut body)?;
    if (body.len() as u64) < length {
        return Ok(None);
    }
    let message = serde_json::from_slice(&body).and_then(|body: Value| {
        // A request with an invalid ID would otherwise parse as a notification and get no response.
        let id = if body.get("method").is_some() { body.get("id") } else { None };
        let id = id.map(RequestId::deserialize).transpose();
        id.and_then(|_| serde_json::from_value(body))
    });
    Ok(Some(match message {
        Ok(message) => IncomingFrame::Message(message),
        Err(error) => IncomingFrame::Broken(error.to_string()),
    }))
}

/// Reads the headers and returns the body length.
fn read_headers(reader: &mut impl BufRead) -> io::Result<Option<Result<u64, HeaderError>>> {
    let mut length = None;
    let mut is_empty = true;
    let mut line = Vec::new();
    loop {
        let count = reader.take(MAX_HEADER_BYTES).read_until(b'\n', &mut line)?;
        if count == 0 {
            return Ok(None);
        }
        if count as u64 == MAX_HEADER_BYTES && !line.ends_with(b"\n") {
            // This is too long for a header, but one may start near its end.
            line.drain(..line.len() - LENGTH_HEADER_BYTES);
            continue;
        }
        let text = String::from_utf8_lossy(&line).trim_end().to_ascii_lowercase();
        line.clear();
        if text.is_empty() && !is_empty {
            return Ok(Some(length.unwrap_or(Err(HeaderError::MissingLength))));
        }
        is_empty &= text.is_empty();
        // The remainder of an overlong body may precede the header.
        if let Some(start) = text.rfind(LENGTH_HEADER) {
            let value = text[start + LENGTH_HEADER.len()..].trim();
            length = Some(match value.parse() {
                Ok(length) if length <= MAX_BODY_BYTES => Ok(length),
                Ok(length) => Err(HeaderError::TooLong(length)),
                Err(_) => Err(HeaderError::InvalidLength(value.to_owned())),
            });
        }
    }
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
