//! Quotes and replaces scalars.

use cpcap_base::finding::Edit;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;
use cpcap_base::yaml;

/// Words that YAML 1.1 parsers read as a boolean or null.
const TYPED_WORDS: [&str; 9] = ["y", "n", "yes", "no", "on", "off", "true", "false", "null"];

/// Whether a string must be quoted to keep its value in both block and flow context.
fn needs_quotes(text: &str) -> bool {
    let is_safe = |byte: u8| byte.is_ascii_alphanumeric() || b".-+_/".contains(&byte);
    if text.starts_with('-') || !text.bytes().all(is_safe) {
        return true;
    }
    if text.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return TYPED_WORDS.iter().any(|word| word.eq_ignore_ascii_case(text));
    }
    !yaml::reads_as_string(text)
}

/// Renders a string in the quoting style of the scalar `existing`, adding quotes if required.
pub fn quote_like(existing: &str, json: bool, text: &str) -> String {
    if existing.starts_with('\'') && text.chars().all(|c| c.is_ascii_graphic() && c != '\'') {
        format!("'{text}'")
    } else if json || existing.starts_with('"') || needs_quotes(text) {
        serde_json::Value::from(text).to_string()
    } else {
        text.to_owned()
    }
}

/// Whether a name consists of letters, digits, `.`, `_` and `-`. Fixes only suggest such names.
pub fn is_simple_name(text: &str) -> bool {
    !text.is_empty()
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// Replaces a scalar if `new` is a simple name.
pub fn replace_name(text: &str, span: Span, old: &str, new: &str) -> Option<Edit> {
    if !is_simple_name(new) {
        return None;
    }
    replace_scalar(text, Spanned::new(old, span), new)
}

/// Returns the span inside a scalar's quotes, or `None` if it uses escapes, a tag or an alias.
pub fn content_span(text: &str, value: Spanned<&str>) -> Option<Span> {
    let raw = text.get(value.span.range())?;
    let range = value.span.range();
    if raw == value.value {
        return Some(value.span);
    }
    let inner = ['"', '\''].into_iter().find_map(|quote| raw.strip_circumfix(quote, quote))?;
    (inner == value.value).then(|| Span::new(range.start + 1, range.end - 1))
}

/// Replaces a scalar, keeping its quoting style if possible.
pub fn replace_scalar(text: &str, value: Spanned<&str>, new: &str) -> Option<Edit> {
    let content = content_span(text, value)?;
    let old = text.get(value.span.range())?;
    let rendered = quote_like(old, false, new);
    if content != value.span && rendered.get(..1) == old.get(..1) {
        return Some(Edit::new(content, &rendered[1..rendered.len() - 1]));
    }
    Some(Edit::new(value.span, rendered))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_quotes_and_types() {
        let text = |raw: &str, new: &str| {
            let edit = replace_name(raw, Span::new(0, raw.len()), "a", new)?;
            let mut text = raw.to_owned();
            text.replace_range(edit.span.range(), &edit.text);
            Some(text)
        };
        assert_eq!(text("a", "b-c").as_deref(), Some("b-c"));
        assert_eq!(text("'a'", "b").as_deref(), Some("'b'"));
        assert_eq!(text("\"a\"", "true").as_deref(), Some("\"true\""));
        assert_eq!(text("a", "On").as_deref(), Some("\"On\""));
        assert_eq!(text("a", "1.30").as_deref(), Some("\"1.30\""));
        assert_eq!(text("*a", "b"), None);
        assert_eq!(text("a", "b: c"), None);
    }

    #[test]
    fn finds_the_bytes_of_a_value() {
        let text = r#"a: x, b: "y", c: 'z', d: "\n", e: *f, g: """#;
        let at = |start, end, value| {
            content_span(text, Spanned::new(value, Span::new(start, end))).map(Span::range)
        };
        assert_eq!(at(3, 4, "x"), Some(3..4));
        assert_eq!(at(9, 12, "y"), Some(10..11));
        assert_eq!(at(17, 20, "z"), Some(18..19));
        assert_eq!(at(25, 29, "\n"), None);
        assert_eq!(at(34, 36, "f"), None);
        assert_eq!(at(41, 43, ""), Some(42..42));
    }
}
