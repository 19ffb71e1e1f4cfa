//! Writes JSON. Strings are JSON-escaped, and only a report for publication hides the logins in URLs.

use std::io::{self, BufWriter, Write};

use serde::Serialize;
use serde_json::Serializer;
use serde_json::ser::{CompactFormatter, Formatter, PrettyFormatter};

use crate::base::sanitize::hide_url_logins;

/// Writes pretty-printed JSON and a newline.
///
/// # Errors
/// Returns the writer's error.
pub(crate) fn write(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    write_with(value, PrettyFormatter::new(), out)
}

/// Like [`write`], but hides the logins in URLs.
pub(crate) fn write_report(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    write_with(value, HidingLogins(PrettyFormatter::new()), out)
}

fn write_with(
    value: &impl Serialize,
    formatter: impl Formatter,
    out: &mut dyn Write,
) -> io::Result<()> {
    // Buffering avoids a dynamic call for each token.
    let mut out = BufWriter::with_capacity(1 << 16, out);
    value.serialize(&mut Serializer::with_formatter(&mut out, formatter))?;
    writeln!(out)?;
    out.flush()
}

/// Returns JSON on one line, and hides the logins in URLs.
pub(crate) fn to_compact_report(value: &impl Serialize) -> io::Result<String> {
    let mut bytes = Vec::new();
    value.serialize(&mut Serializer::with_formatter(&mut bytes, HidingLogins(CompactFormatter)))?;
    String::from_utf8(bytes).map_err(io::Error::other)
}

/// Returns pretty-printed JSON.
///
/// # Errors
/// Fails only if serialization does.
pub(crate) fn to_pretty_string(value: &impl Serialize) -> io::Result<String> {
    Ok(serde_json::to_string_pretty(value)? + "\n")
}

struct HidingLogins<F>(F);

/// Leaves the layout to the inner formatter.
macro_rules! forward {
    ($($method:ident($($first:ident)?)),+) => {$(
        fn $method<W: Write + ?Sized>(&mut self, out: &mut W $(, $first: bool)?) -> io::Result<()> {
            self.0.$method(out $(, $first)?)
        }
    )+};
}

impl<F: Formatter> Formatter for HidingLogins<F> {
    fn write_string_fragment<W: Write + ?Sized>(
        &mut self,
        out: &mut W,
        text: &str,
    ) -> io::Result<()> {
        self.0.write_string_fragment(out, &hide_url_logins(text))
    }

    forward!(begin_array(), end_array(), begin_array_value(first), end_array_value());
    forward!(begin_object(), end_object(), begin_object_key(first));
    forward!(begin_object_value(), end_object_value());
}
