//! Writes RFC 4180 CSV.

/// Adds a field, in quotes where it needs them.
pub(crate) fn field(out: &mut String, value: &str) {
    if value.contains([',', '"', '\n', '\r']) {
        out.push('"');
        out.push_str(&value.replace('"', "\"\""));
        out.push('"');
    } else {
        out.push_str(value);
    }
}

/// Appends comma-separated fields.
pub(crate) fn fields(out: &mut String, fields: &[&str]) {
    for (at, value) in fields.iter().enumerate() {
        if at > 0 {
            out.push(',');
        }
        field(out, value);
    }
}

/// Appends a record.
pub(crate) fn line(out: &mut String, line: &[&str]) {
    fields(out, line);
    out.push('\n');
}

pub(crate) fn yes_or_no(yes: bool) -> &'static str {
    if yes { "true" } else { "false" }
}
