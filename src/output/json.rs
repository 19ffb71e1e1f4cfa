//! Writes JSON. Strings are JSON-escaped but not otherwise sanitized.

use std::io::{self, BufWriter, Write};

use serde::Serialize;

/// Writes pretty-printed JSON and a newline.
///
/// # Errors
/// Returns the writer's error.
pub(crate) fn write(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    // Buffering avoids a dynamic call for each token.
    let mut out = BufWriter::with_capacity(1 << 16, out);
    serde_json::to_writer_pretty(&mut out, value)?;
    writeln!(out)?;
    out.flush()
}

/// Returns pretty-printed JSON.
///
/// # Errors
/// Fails only if serialization does.
pub(crate) fn to_pretty_string(value: &impl Serialize) -> io::Result<String> {
    Ok(serde_json::to_string_pretty(value)? + "\n")
}
