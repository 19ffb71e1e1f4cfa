//! Locates an unclosed bracket or quote, which parsers only report several lines later.

use cpcap_base::source::Span;

use crate::rules::yaml::parser_messages::SyntaxExplanation;

/// An unclosed quote or bracket.
pub(crate) struct UnclosedDelimiter {
    pub span: Span,
    /// The message and help.
    pub reason: SyntaxExplanation,
    /// The label for the position at which the parser stopped.
    pub end: &'static str,
}

/// Finds the bracket or quote on an earlier line that caused a YAML error at `position`.
pub(crate) fn find_in_yaml(reason: &str, text: &str, position: usize) -> Option<UnclosedDelimiter> {
    let open = OpenDelimiters::before(text, position);
    let above =
        |opened: usize| text.get(opened..position).is_some_and(|between| between.contains('\n'));
    if reason.contains("illegal placement of ':'") || reason.contains("expected ',' or") {
        let opened = open.brackets.last().copied().filter(|opened| above(*opened))?;
        let reason = (
            "this bracket is never closed".to_owned(),
            "close the bracket, or separate its entries by commas",
        );
        return Some(UnclosedDelimiter {
            span: Span::new(opened, opened + 1),
            reason,
            end: "expected a comma or closing bracket before this",
        });
    }
    if reason.contains("content after double-quoted")
        || reason.contains("content after single-quoted")
    {
        let opened = open.quote.filter(|opened| above(*opened))?;
        let reason = (
            "this quote is not closed until several lines later".to_owned(),
            "close the quote on its line",
        );
        return Some(UnclosedDelimiter {
            span: Span::new(opened, opened + 1),
            reason,
            end: "text follows its closing quote",
        });
    }
    None
}

/// Finds the opening bracket for a JSON error about a mismatched closing bracket.
pub(crate) fn find_in_json(reason: &str, text: &str, position: usize) -> Option<Span> {
    let character = text.get(position..)?.chars().next()?;
    let wrong = reason.contains("array element") && character == '}'
        || reason.contains("key:value pair") && character == ']';
    if !wrong {
        return None;
    }
    let opened = OpenDelimiters::before(text, position).brackets.last().copied()?;
    Some(Span::new(opened, opened + 1))
}

/// The delimiters that are open at a position.
#[derive(Default)]
struct OpenDelimiters {
    /// The offsets of the open brackets, outermost first.
    brackets: Vec<usize>,
    /// The offset of the most recent opening quote.
    quote: Option<usize>,
}

impl OpenDelimiters {
    /// Scans the document up to `position`, ignoring delimiters inside scalars and comments.
    fn before(text: &str, position: usize) -> Self {
        let Some(text) = text.get(..position) else {
            return Self::default();
        };
        let start = text.rfind("\n---").map_or(0, |line| line + 4);
        let mut open = Self::default();
        let mut quoted: Option<u8> = None;
        // Whether a value can start here, and the previous byte.
        let mut fresh = true;
        let mut before = b'\n';
        let mut skip = false;
        for (offset, byte) in text.bytes().enumerate().skip(start) {
            if std::mem::take(&mut skip) {
                before = byte;
                continue;
            }
            match (quoted, byte) {
                (Some(b'"'), b'\\') => skip = true,
                (Some(quote), _) if quote == byte => {
                    // `''` is an escaped single quote.
                    if quote == b'\'' && text.as_bytes().get(offset + 1) == Some(&b'\'') {
                        skip = true;
                    } else {
                        quoted = None;
                    }
                }
                (Some(b'#'), b'\n') => (quoted, fresh) = (None, true),
                (Some(_), _) => {}
                (None, b'#') if before.is_ascii_whitespace() => quoted = Some(b'#'),
                (None, b'"' | b'\'') if fresh => {
                    quoted = Some(byte);
                    open.quote = Some(offset);
                    fresh = false;
                }
                (None, b'[' | b'{') if fresh => open.brackets.push(offset),
                (None, b']' | b'}') if !open.brackets.is_empty() => {
                    open.brackets.pop();
                    fresh = false;
                }
                (None, b'\n' | b',') => fresh = byte == b'\n' || !open.brackets.is_empty(),
                (None, b' ' | b'\t' | b'\r') => fresh |= matches!(before, b':' | b'-' | b'?'),
                (None, b':')
                    if text.as_bytes().get(offset + 1).is_some_and(u8::is_ascii_whitespace) => {}
                (None, b':' | b'-') if before == b'"' || fresh => {
                    fresh = byte == b':' && before == b'"';
                }
                (None, _) => fresh = false,
            }
            before = byte;
        }
        open
    }
}

#[cfg(test)]
mod tests {
    use super::OpenDelimiters;

    #[test]
    fn ignores_delimiters_in_scalars_and_comments() {
        let open = |text: &str| {
            let open = OpenDelimiters::before(text, text.len());
            (open.brackets, open.quote)
        };
        assert_eq!(open("a: [b, {c: d}\ne"), (vec![3], None));
        assert_eq!(open("a: b[c # {\nd: 'it''s [' # \"\ne: {"), (vec![31], Some(14)));
        assert_eq!(open("- \"a\\\"[\"\n- x{\n- {y: [z]}\n"), (vec![], Some(2)));
        assert_eq!(open("a: [\n---\nb: {c"), (vec![12], None));
        assert_eq!(open("{\"a\":[{\"b\":1},\n"), (vec![0, 5], Some(7)));
    }
}
