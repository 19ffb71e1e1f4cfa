//! Splits a message of the API server into its reasons, and removes the manifests that it quotes.

const INVALID_VALUE: &str = "Invalid value: ";
/// A longer value is a manifest or a large part of one.
const MAX_VALUE_BYTES: usize = 200;
/// A longer introduction is not repeated for each reason.
const MAX_INTRODUCTION_BYTES: usize = 300;

/// Each reason keeps the introduction of the message, which may name a webhook.
pub(super) fn split_reasons(message: &str) -> Vec<String> {
    let message = omit_manifests(message);
    // Gardener lists errors as `2 errors occurred:`, followed by one line for each.
    let Some((header, lines)) = message.split_once(" occurred:\n\t* ") else {
        return split_field_errors(&message);
    };
    let introduction = header.rfind(": ").map_or("", |end| &header[..end + 2]);
    lines.split("\n\t* ").map(|line| introduce(introduction, line)).collect()
}

fn introduce(introduction: &str, reason: &str) -> String {
    if introduction.len() > MAX_INTRODUCTION_BYTES {
        return reason.to_owned();
    }
    format!("{introduction}{reason}")
}

/// Splits `[spec.a: Required value, spec.b: Forbidden]`, with or without the commas.
fn split_field_errors(message: &str) -> Vec<String> {
    let list = message.trim_end().strip_suffix(']').and_then(|text| {
        let (start, _) =
            text.match_indices('[').find(|(start, _)| starts_field_error(&text[start + 1..]))?;
        Some((&text[..start], &text[start + 1..]))
    });
    let Some((introduction, errors)) = list else {
        return vec![message.to_owned()];
    };
    let mut reasons = Vec::new();
    let mut start = 0;
    for (end, _) in errors.match_indices(' ') {
        if !errors[..end].ends_with(':') && starts_field_error(&errors[end + 1..]) {
            reasons.push(introduce(introduction, errors[start..end].trim_end_matches(',')));
            start = end + 1;
        }
    }
    reasons.push(introduce(introduction, &errors[start..]));
    reasons
}

/// Whether a text starts with a field path and an error type.
fn starts_field_error(text: &str) -> bool {
    let Some(end) = text.bytes().take(MAX_VALUE_BYTES).position(|byte| byte == b' ') else {
        return false;
    };
    let path = &text[..end];
    path.starts_with(char::is_lowercase)
        && path.contains('.')
        && path.ends_with(':')
        && text[end + 1..].starts_with(char::is_uppercase)
}

/// Shortens `FIELD: Invalid value: VALUE: REASON` if the value is a patch or is long.
fn omit_manifests(message: &str) -> String {
    let mut result = String::new();
    let mut rest = message;
    while let Some((before, after)) = rest.split_once(INVALID_VALUE) {
        let Some(length) = measure_value(after) else {
            break;
        };
        let (value, tail) = after.split_at(length);
        if let Some((before, reason)) = before.strip_suffix("patch: ").zip(tail.strip_prefix(": "))
        {
            result += before;
            rest = reason;
        } else {
            result.extend([
                before,
                INVALID_VALUE,
                if length > MAX_VALUE_BYTES { "…" } else { value },
            ]);
            rest = tail;
        }
    }
    result + rest
}

/// Returns the length of the value at the start of a text, unless its quotes or brackets stay open.
fn measure_value(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut bytes = text.bytes().enumerate();
    while let Some((position, byte)) = bytes.next() {
        match byte {
            b'\\' if is_quoted => {
                bytes.next();
            }
            b'"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            b':' | b',' | b']' | b'\n' if depth == 0 => return Some(position),
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    (depth == 0 && !is_quoted).then_some(text.len())
}
