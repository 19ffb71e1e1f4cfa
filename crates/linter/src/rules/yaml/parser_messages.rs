//! Translates parser errors into messages that need no knowledge of the parser.

use cpcap_base::source::Span;

use crate::rules::lookalike::LOOKALIKES;

/// A message clause and its help.
pub(crate) type SyntaxExplanation = (String, &'static str);

/// Rows of parser error substring, message and help. The first match is used.
const YAML: &[(&str, &str, &str)] = &[
    (
        "mapping values are not allowed",
        "unexpected `: ` where no key is allowed",
        "quote values that contain `: `, or align the line with its sibling keys",
    ),
    (
        "illegal placement of ':'",
        "a key begins here while a bracket is still open",
        "close the earlier bracket, or separate its entries by commas",
    ),
    (
        "mapping keys are not allowed",
        "a key cannot begin here",
        "align the line with its sibling keys, or quote the value",
    ),
    (
        "simple key",
        "this line is not of the form `key: value`",
        "write a colon and a space after the key; if the line continues the text above, indent \
         it deeper than its key",
    ),
    (
        "did not find expected key",
        "this line is not aligned with the map above it",
        "align the line with its sibling keys, and check that the previous line is complete",
    ),
    (
        "expected '-' indicator",
        "this line does not continue the list above it",
        "start each list entry with `-` in the same column, or align the line with the keys of \
         its entry",
    ),
    (
        "block sequence entries are not allowed",
        "a list cannot begin here",
        "put the `-` on its own line below the key, indented at least as far as the key",
    ),
    (
        "\"-\" is only valid inside a block",
        "`-` is not allowed inside brackets",
        "separate the entries of a bracketed list by commas, without dashes",
    ),
    (
        "'-' must be followed",
        "a space is missing after `-`",
        "write a space between `-` and the entry",
    ),
    (
        "cannot start with '-'",
        "a space is missing after `-`",
        "write a space between `-` and the entry, or put the value in quotes",
    ),
    ("unclosed quote", "this quote is never closed", "close the quote"),
    (
        "quoted scalar, found unexpected document indicator",
        "a quote is still open where the document ends",
        "close the quote",
    ),
    (
        "content after single-quoted",
        "text follows the closing quote",
        "double a quote inside single quotes (`''`), or put the whole value in quotes",
    ),
    (
        "content after double-quoted",
        "text follows the closing quote",
        "write `\\\"` for a quote inside double quotes, or put the whole value in quotes",
    ),
    ("unclosed bracket", "this bracket is never closed", "close the bracket"),
    (
        "mismatched bracket",
        "the closing bracket does not match",
        "close `[` with `]` and `{` with `}`",
    ),
    (
        "misplaced bracket",
        "a closing bracket has no opening one",
        "remove the bracket, or put the value in quotes",
    ),
    (
        "expected ',' or",
        "a comma or the closing bracket is missing",
        "separate the entries by commas, and close the bracket",
    ),
    ("EOF while parsing a flow", "the text ends before a bracket closes", "close the bracket"),
    ("tab", "a tab is used as indentation", "indent with spaces only"),
    (
        "comments must be separated",
        "a `#` directly follows a value",
        "write a space before `#` if a comment begins there; otherwise put the value in quotes",
    ),
    (
        "comment intercepting",
        "a comment interrupts a multi-line string",
        "move the comment, or put the text in quotes or after `|`",
    ),
    (
        "escape character",
        "double quotes do not support this escape",
        "write `\\\\` for a backslash, or use single quotes, which have no escapes",
    ),
    (
        "hexadecimal number",
        "an escape lacks its hexadecimal digits",
        "write two digits after `\\x`, four after `\\u` and eight after `\\U`",
    ),
    (
        "block scalar",
        "inconsistent indentation in the block after `|` or `>`",
        "indent every line of the block by the same number of spaces",
    ),
    (
        "invalid indentation",
        "the line must be indented more than its key",
        "indent the line deeper than the key that it belongs to",
    ),
    (
        "anchor or alias",
        "`&` or `*` begins an anchor or alias here, which needs a name",
        "put the value in quotes if it begins with `&` or `*`",
    ),
    ("tag", "`!` starts a malformed tag", "put the value in quotes if it begins with `!`"),
    (
        "handle wasn't declared",
        "`!` starts a tag with an undeclared handle",
        "put the value in quotes if it begins with `!`",
    ),
    (
        "BOM",
        "the text contains a byte order mark",
        "delete the invisible character; it usually comes from concatenating files",
    ),
    (
        "content after document end",
        "text follows `...` on its line",
        "`...` ends a document; put the text in quotes, or make it a comment",
    ),
    ("EOF", "unexpected end of file", "complete the last value"),
    (
        "node content",
        "a value is missing",
        "write the value, or put it in quotes if it begins with a special character",
    ),
    (
        "document start",
        "text follows the end of the document",
        "indent the text, or separate documents with `---`",
    ),
];

/// Translates a YAML parser error. `before` is the text before the error, `line` the rest of its
/// line.
pub(crate) fn explain_yaml_error(reason: &str, before: &str, line: &str) -> SyntaxExplanation {
    if is_ellipsis(before, line) {
        return (
            "`...` is not valid YAML here".to_owned(),
            "if it marks omitted text, write a comment (`# …`) instead; a lone `...` ends the \
             document",
        );
    }
    if let Some(first) = line.chars().next()
        && reason.contains("unexpected character")
    {
        return (format!("a value cannot begin with `{first}`"), "put the value in quotes");
    }
    if let Some(indicator) = find_inline_block(line)
        && reason.contains("block scalar")
    {
        return (
            format!("an unquoted value cannot begin with `{indicator}`"),
            "put the value in quotes; the text of a block starts on the next line",
        );
    }
    match YAML.iter().find(|(part, ..)| reason.contains(part)) {
        Some((_, clause, help)) => ((*clause).to_owned(), help),
        None => (reason.to_owned(), "check the surrounding quotes, brackets and indentation"),
    }
}

/// Returns the `>` or `|` that starts a value, if more follows than a block's header may have.
fn find_inline_block(value: &str) -> Option<char> {
    let rest = value
        .strip_prefix(['>', '|'])?
        .trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, '+' | '-'))
        .trim_start();
    if rest.is_empty() || rest.starts_with('#') { None } else { value.chars().next() }
}

/// Finds a character that only looks like the space after a line's `-`, or after its key.
fn find_false_separator(line: &str) -> Option<(usize, char)> {
    let (offset, character) = line.char_indices().find(|(_, c)| LOOKALIKES.contains(c))?;
    let start = line[..offset].trim_start_matches(' ').trim_start_matches("- ");
    let is_key = start.ends_with(':') && !start.contains([' ', '#']);
    (is_key || start == "-").then_some((offset, character))
}

/// The number of lines searched after an error, since parsers report the start of the unfinished
/// construct.
const LINES: usize = 3;

/// Looks for an obvious cause near an error: a C-style comment, a conflict marker or a Unicode
/// space.
pub(crate) fn find_obvious_cause(text: &str, position: usize) -> Option<(Span, SyntaxExplanation)> {
    let first = text.len() - text.trim_start_matches(['\u{feff}', ' ', '\t', '\n', '\r']).len();
    if let Some(comment) =
        ["//", "/*"].into_iter().find(|comment| text[first..].starts_with(comment))
    {
        let clause = format!(
            "the file starts with `{comment}`, which is not a comment: JSON has no comments, and \
             YAML uses `#`"
        );
        return Some((
            Span::new(first, first + comment.len()),
            (clause, "remove the comment, or write it after `#` if the rest is YAML"),
        ));
    }
    let error_line_start = text.get(..position)?.rfind('\n').map_or(0, |end| end + 1);
    // A conflict marker parses as the start of a multi-line scalar, so the error is on the next
    // line.
    let before = text[..error_line_start].trim_end_matches('\n');
    let mut start = before.rfind('\n').map_or(0, |end| end + 1);
    for line in text[start..].split_inclusive('\n').take(1 + LINES) {
        let line_start = start;
        start += line.len();
        if let Some((offset, character)) = find_false_separator(line) {
            let subject = if line[..offset].ends_with(':') { "`:`" } else { "`-`" };
            let context = format!("{subject} is followed by");
            return Some(explain_lookalike(&context, line_start + offset, character));
        }
        let line = line.trim_end();
        if ["<<<<<<<", "=======", ">>>>>>>", "|||||||"]
            .iter()
            .any(|marker| line.strip_prefix(marker).is_some_and(ends_marker))
        {
            let reason = (
                "this is a Git conflict marker".to_owned(),
                "resolve the conflict: keep the right lines and remove the markers",
            );
            return Some((Span::new(line_start, line_start + line.len()), reason));
        }
        if line_start < error_line_start {
            continue;
        }
        let indentation = line.len()
            - line.trim_start_matches(|c: char| c == ' ' || LOOKALIKES.contains(&c)).len();
        if let Some((offset, character)) =
            line[..indentation].char_indices().find(|(_, c)| LOOKALIKES.contains(c))
        {
            return Some(explain_lookalike("the indentation has", line_start + offset, character));
        }
    }
    None
}

fn explain_lookalike(context: &str, offset: usize, character: char) -> (Span, SyntaxExplanation) {
    let code = u32::from(character);
    let clause = format!("{context} the character U+{code:04X}, which only looks like a space");
    let help = "replace it with a regular space; such characters usually come from text pasted \
                from a web page or chat";
    (Span::new(offset, offset + character.len_utf8()), (clause, help))
}

fn ends_marker(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with(' ')
}

/// Whether the error is on or just after a line that contains only an ellipsis.
fn is_ellipsis(before: &str, line: &str) -> bool {
    let only_dots = |line: &str| {
        let line = line
            .trim()
            .trim_start_matches(['-', '[', '<', '(', ' '])
            .trim_end_matches([']', '>', ')', ' ']);
        let dots = line.trim_end_matches(|last: char| last != '.' && last != '…');
        matches!(dots, "..." | "…")
            && (line == dots || line[dots.len()..].trim_start().starts_with('#'))
    };
    let mut lines = before.rsplit('\n');
    let begun = lines.next().unwrap_or_default();
    let previous = lines.find(|line| !line.trim().is_empty()).unwrap_or_default();
    only_dots(&format!("{begun}{line}")) || only_dots(previous)
}

/// Translates a Go JSON error. `before` is the text before the error, `character` the
/// offending one.
pub(crate) fn explain_json_error(
    reason: &str,
    before: &str,
    character: Option<char>,
) -> SyntaxExplanation {
    let last = before.trim_end().chars().next_back();
    match (last, character) {
        (_, None) => {
            ("the file ends with an unclosed bracket or quote".to_owned(), "complete the text")
        }
        (Some(','), Some(close @ ('}' | ']'))) => (
            format!("`{close}` follows a comma"),
            "remove the comma after the last entry: JSON does not allow it",
        ),
        (Some('{' | '[' | ','), Some(',')) => (
            "an entry is missing before this comma".to_owned(),
            "remove the comma, or write the entry",
        ),
        (_, Some('}')) if reason.contains("array element") => (
            "unexpected `}` inside an unclosed list".to_owned(),
            "close the list with `]` before it",
        ),
        (_, Some(']')) if reason.contains("key:value pair") => {
            ("unexpected `]` inside an unclosed map".to_owned(), "close the map with `}` before it")
        }
        (_, Some('\'')) => ("JSON has no single quotes".to_owned(), "use double quotes"),
        (_, Some('/' | '#')) => {
            ("JSON has no comments".to_owned(), "remove the comment, or write YAML")
        }
        (_, Some('"' | '{' | '['))
            if reason.contains("key:value pair") || reason.contains("array element") =>
        {
            ("a comma is missing".to_owned(), "write a comma between the two entries")
        }
        (Some('{' | ','), Some(_)) if reason.contains("object key") => {
            ("a key without double quotes".to_owned(), "put the key in double quotes")
        }
        (_, Some('\n' | '\r')) => (
            "a line ends inside quotes".to_owned(),
            "close the quote, or write `\\n` for the line end",
        ),
        _ => (reason.to_owned(), "check the surrounding quotes, commas and brackets"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_ellipsis_placeholders() {
        for (before, line) in [
            ("a:\n  ", "..."),
            ("a:\n  - ", "..."),
            ("a: 1\n  ...\n", "b: 2"),
            ("", "… # more"),
            ("a:\n", "[...]"),
        ] {
            assert!(is_ellipsis(before, line), "{before:?} {line:?}");
        }
        for (before, line) in [("a: ", "1"), ("a: x...\n", "b"), ("", "")] {
            assert!(!is_ellipsis(before, line), "{before:?} {line:?}");
        }
    }

    #[test]
    fn distinguishes_json_errors() {
        let after = "invalid character '\"' after object key:value pair";
        for (reason, before, character, clause) in [
            ("", "{\"a\": 1,", Some('}'), "`}` follows a comma"),
            (after, "{\"a\": 1 ", Some('"'), "a comma is missing"),
            ("", "{\"a\": 1,", Some(','), "an entry is missing before this comma"),
            ("", "[", Some(','), "an entry is missing before this comma"),
            (after, "{\"a\": [{\"b\": 1", Some(']'), "unexpected `]` inside an unclosed map"),
            (
                "invalid character '}' after array element",
                "[1",
                Some('}'),
                "unexpected `}` inside an unclosed list",
            ),
            ("", "{\"a\": ", Some('\''), "JSON has no single quotes"),
            (
                "looking for beginning of object key string",
                "{",
                Some('a'),
                "a key without double quotes",
            ),
            ("", "{\"a\"", None, "the file ends with an unclosed bracket or quote"),
            ("something else", "{\"a\": ", Some('?'), "something else"),
        ] {
            assert_eq!(explain_json_error(reason, before, character).0, clause, "{before:?}");
        }
    }
}
