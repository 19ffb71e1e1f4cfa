//! Writes JSON. Strings are JSON-escaped, and only a report for publication hides the logins in URLs.

use std::io::{self, BufWriter, Write};

use cpcap_base::secrets::hide_logins;
use serde::Serialize;
use serde_json::Serializer;
use serde_json::ser::{CompactFormatter, Formatter, PrettyFormatter};

/// Writes pretty-printed JSON and a newline.
///
/// # Errors
/// Returns the writer's error.
pub fn write(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    write_with(value, JsonStyle::pretty(), out)
}

/// Like [`write`], but hides the logins in URLs.
pub fn write_report(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    write_with(value, JsonStyle { hides_logins: true, ..JsonStyle::pretty() }, out)
}

fn write_with(value: &impl Serialize, style: JsonStyle, out: &mut dyn Write) -> io::Result<()> {
    let ends_line = style.indentation.is_some();
    // Buffering avoids a dynamic call for each token.
    let mut out = BufWriter::with_capacity(1 << 16, out);
    value.serialize(&mut Serializer::with_formatter(&mut out, style))?;
    if ends_line {
        writeln!(out)?;
    }
    out.flush()
}

fn format_with(value: &impl Serialize, style: JsonStyle) -> io::Result<String> {
    let mut bytes = Vec::new();
    write_with(value, style, &mut bytes)?;
    String::from_utf8(bytes).map_err(io::Error::other)
}

/// Returns JSON on one line, and hides the logins in URLs.
pub(crate) fn to_compact_report(value: &impl Serialize) -> io::Result<String> {
    format_with(value, JsonStyle { indentation: None, hides_logins: true })
}

/// Returns pretty-printed JSON.
///
/// # Errors
/// Fails only if serialization does.
pub fn to_pretty_string(value: &impl Serialize) -> io::Result<String> {
    format_with(value, JsonStyle::pretty())
}

/// One formatter for all styles, because each `Serialize` is compiled again for each formatter.
struct JsonStyle {
    /// `None` puts everything on one line.
    indentation: Option<PrettyFormatter<'static>>,
    hides_logins: bool,
}

impl JsonStyle {
    fn pretty() -> Self {
        Self { indentation: Some(PrettyFormatter::new()), hides_logins: false }
    }
}

/// Leaves the layout to serde_json's formatters.
macro_rules! forward {
    ($($method:ident($($first:ident)?)),+) => {$(
        fn $method<W: Write + ?Sized>(&mut self, out: &mut W $(, $first: bool)?) -> io::Result<()> {
            match &mut self.indentation {
                Some(pretty) => pretty.$method(out $(, $first)?),
                None => CompactFormatter.$method(out $(, $first)?),
            }
        }
    )+};
}

impl Formatter for JsonStyle {
    fn write_string_fragment<W: Write + ?Sized>(
        &mut self,
        out: &mut W,
        text: &str,
    ) -> io::Result<()> {
        let text = if self.hides_logins { hide_logins(text) } else { text.into() };
        out.write_all(text.as_bytes())
    }

    forward!(begin_array(), end_array(), begin_array_value(first), end_array_value());
    forward!(begin_object(), end_object(), begin_object_key(first));
    forward!(begin_object_value(), end_object_value());
}
