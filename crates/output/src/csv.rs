//! Writes RFC 4180 CSV.

/// Appends a field, quoted if necessary. A value that a spreadsheet would evaluate as a formula gets
/// a leading apostrophe.
pub(crate) fn write_field(out: &mut String, value: &str) {
    let guard = if is_formula(value) { "'" } else { "" };
    if value.contains([',', '"', '\n', '\r']) {
        out.extend(["\"", guard, &value.replace('"', "\"\""), "\""]);
    } else {
        out.extend([guard, value]);
    }
}

fn is_formula(value: &str) -> bool {
    value.starts_with(['\t', '\r']) || value.trim_start().starts_with(['=', '+', '-', '@'])
}

/// Appends comma-separated fields.
pub(crate) fn write_fields(out: &mut String, fields: &[&str]) {
    for (index, value) in fields.iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        write_field(out, value);
    }
}

/// Appends a record.
pub(crate) fn write_record(out: &mut String, fields: &[&str]) {
    write_fields(out, fields);
    out.push('\n');
}

pub(crate) fn format_bool(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}
