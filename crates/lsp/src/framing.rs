//! LSP message framing. A malformed message gets an error response, and reading continues.

use std::io::{self, BufRead, Write};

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
    match Message::read(reader) {
        Ok(message) => message.map(IncomingFrame::Message),
        Err(error) if error.kind() == io::ErrorKind::InvalidData => {
            Some(IncomingFrame::Broken(error.to_string()))
        }
        Err(_) => None,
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
