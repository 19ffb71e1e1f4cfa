//! Finds unrendered template expressions.

use std::fmt;

use crate::text::Span;

/// The kind of template.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateEngine {
    /// `{{ … }}`: Helm and other Go templates; Jinja writes values like that, too.
    Go,
    /// `{% … %}`
    Jinja,
    /// A substituted value: `${NAME}`, `$NAME` or a SOPS `ENC[…]`.
    Shell,
    /// `<% … %>`
    Erb,
}

impl fmt::Display for TemplateEngine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Go => "a Helm, Go or Jinja template",
            Self::Jinja => "a Jinja template",
            Self::Shell => "a `${…}` substitution",
            Self::Erb => "a Mako or ERB template",
        })
    }
}

/// The maximum length of a marker, which keeps the search linear on long lines of braces.
pub(super) const LONGEST: usize = 1024;

/// The words that open a block or include another template.
const GO_KEYWORDS: [&str; 8] =
    ["block", "define", "else", "if", "include", "range", "template", "with"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TemplateMarker {
    pub engine: TemplateEngine,
    /// The marker, including its delimiters.
    pub span: Span,
}

/// A quick test for template markers. Includes comments, because Helm evaluates markers there.
#[must_use]
pub fn may_be_template(text: &str) -> bool {
    let bytes = text.as_bytes();
    let is_opening = |offset: usize| {
        matches!(bytes.get(offset..offset + 2), Some(b"{{" | b"{%" | b"${" | b"<%"))
    };
    memchr::memchr3_iter(b'{', b'$', b'<', bytes).any(is_opening)
        || memchr::memmem::find(bytes, ENCRYPTED.as_bytes()).is_some()
        || bare_variable(text).is_some()
}

/// The start of a value that SOPS has encrypted.
const ENCRYPTED: &str = "ENC[AES256_GCM,";

fn encrypted_value(line: &str) -> Option<(TemplateEngine, usize, usize)> {
    let start = line.find(ENCRYPTED)?;
    let length = match_encrypted_value(&line[start..])?;
    Some((TemplateEngine::Shell, start, start + length))
}

/// Returns the length of the encrypted value that `rest` starts with.
pub(super) fn match_encrypted_value(rest: &str) -> Option<usize> {
    let data = rest.strip_prefix(ENCRYPTED)?;
    let end = data.find(['[', ']']).filter(|end| data[*end..].starts_with(']'))?;
    Some(ENCRYPTED.len() + end + 1)
}

/// Finds an upper-case `$NAME` that makes up a whole value. Within longer text, such as a script, it
/// is probably meant literally.
fn bare_variable(text: &str) -> Option<(TemplateEngine, usize, usize)> {
    memchr::memchr_iter(b'$', text.as_bytes()).find_map(|start| {
        let after = text[start + 1..]
            .strip_prefix(|first: char| first.is_ascii_uppercase())?
            .trim_start_matches(|next| matches!(next, 'A'..='Z' | '0'..='9' | '_'));
        let padding = [' ', '"', '\''];
        let previous = text[..start].trim_end_matches(padding).chars().next_back();
        let next = after.trim_start_matches(padding).chars().next();
        let is_whole = matches!(previous, None | Some(':' | '-' | '[' | ',' | '\n'))
            && matches!(next, None | Some(',' | ']' | '}' | '#' | '\r' | '\n'));
        is_whole.then_some((TemplateEngine::Shell, start, text.len() - after.len()))
    })
}

/// The first unrendered template marker outside of comments. `{{a: b}: c}` is a flow map in a map,
/// not a marker.
#[must_use]
pub fn template(text: &str) -> Option<TemplateMarker> {
    templates(text).next()
}

/// The first marker of each line that has one, in order.
pub fn templates(text: &str) -> impl Iterator<Item = TemplateMarker> {
    // Most files need no line-by-line search.
    let lines = may_be_template(text).then(|| text.split_inclusive('\n'));
    let mut start = 0;
    lines.into_iter().flatten().filter_map(move |line| {
        let begin = start;
        start += line.len();
        let code = strip_comment(line);
        let (engine, from, to) =
            find_marker(code).or_else(|| bare_variable(code)).or_else(|| encrypted_value(code))?;
        Some(TemplateMarker { engine, span: Span::new(begin + from, begin + to) })
    })
}

/// Returns a line without its comment.
pub(super) fn strip_comment(line: &str) -> &str {
    &line[..comment_start(line)]
}

/// The beginning of a line's comment. Quotes count where a value may begin, so that an apostrophe
/// inside a word does not.
fn comment_start(line: &str) -> usize {
    let bytes = line.as_bytes();
    let mut quote = None;
    let mut offset = 0;
    while offset < bytes.len() {
        let before = offset.checked_sub(1).map(|before| bytes[before]);
        let begins =
            before.is_none_or(|byte| matches!(byte, b' ' | b'\t' | b'[' | b'{' | b',' | b'('));
        match (quote, bytes[offset]) {
            (None, b'#') if before.is_none_or(|byte| matches!(byte, b' ' | b'\t')) => {
                return offset;
            }
            (None, byte @ (b'"' | b'\'')) if begins => quote = Some(byte),
            (Some(b'"'), b'\\') => offset += 1,
            (Some(open), byte) if open == byte => quote = None,
            _ => {}
        }
        offset += 1;
    }
    line.len()
}

fn find_marker(line: &str) -> Option<(TemplateEngine, usize, usize)> {
    memchr::memchr3_iter(b'{', b'$', b'<', line.as_bytes()).find_map(|offset| {
        let (engine, length) = match_expression(&line[offset..])?;
        Some((engine, offset, offset + length))
    })
}

/// Returns the engine and the length of the expression that the `rest` of a line starts with.
pub(super) fn match_expression(rest: &str) -> Option<(TemplateEngine, usize)> {
    let (engine, close) = match rest.as_bytes() {
        [b'{', b'{', ..] => (TemplateEngine::Go, "}}"),
        [b'{', b'%', ..] => (TemplateEngine::Jinja, "%}"),
        [b'$', b'{', ..] => (TemplateEngine::Shell, "}"),
        [b'<', b'%', ..] => (TemplateEngine::Erb, "%>"),
        _ => return None,
    };
    // A longer action is unlikely to be a typo.
    let cut = (2..=LONGEST.min(rest.len())).rev().find(|cut| rest.is_char_boundary(*cut))?;
    let inner = &rest[2..cut];
    let end = inner.find(close);
    let action = match engine {
        TemplateEngine::Go => go_action(&inner[..end.unwrap_or(inner.len())], end.is_some()),
        TemplateEngine::Shell => {
            inner.starts_with(|first: char| {
                first.is_ascii_alphabetic() || matches!(first, '_' | '{')
            }) && end.is_some()
        }
        TemplateEngine::Jinja | TemplateEngine::Erb => true,
    };
    // An action may go on in the next line.
    let length = || end.map_or(rest.trim_end().len(), |end| 2 + end + close.len());
    action.then(|| (engine, length()))
}

/// Whether the inside of double braces reads like an action and not like a flow map.
fn go_action(inner: &str, closed: bool) -> bool {
    let command = inner.trim_start_matches(['-', '~', '#', '/', '>', '^', '&', '!', '*']).trim();
    if inner.starts_with("/*") || inner.starts_with("- /*") {
        return true;
    }
    // `range $key, $value := …` has a comma, and a condition can go on in the next line.
    let first_word = command.split(char::is_whitespace).next().unwrap_or_default();
    if GO_KEYWORDS.contains(&first_word) || inner.trim_end() == "-" {
        return true;
    }
    let begins = command.starts_with(|first: char| {
        first.is_ascii_alphabetic() || matches!(first, '.' | '$' | '_' | '"' | '`' | '(' | '\'')
    });
    begins && (closed || command.starts_with(['.', '$'])) && !reads_like_map(command)
}

/// Whether there is a colon before a blank, a comma or a brace outside of quotes and parentheses.
fn reads_like_map(command: &str) -> bool {
    let mut characters = outside_quotes(command).peekable();
    let mut depth = 0_usize;
    while let Some(character) = characters.next() {
        depth =
            (depth + usize::from(character == '(')).saturating_sub(usize::from(character == ')'));
        let map = match character {
            _ if depth > 0 => false,
            '{' | '}' | ',' => true,
            ':' => characters.peek().is_none_or(|next| *next == ' '),
            _ => false,
        };
        if map {
            return true;
        }
    }
    false
}

fn outside_quotes(text: &str) -> impl Iterator<Item = char> + '_ {
    let mut quote = None;
    text.chars().filter(move |character| {
        match quote {
            None if matches!(character, '"' | '\'' | '`') => quote = Some(*character),
            Some(open) if open == *character => quote = None,
            _ => return quote.is_none(),
        }
        false
    })
}

/// Blanks out template expressions, so that the lists between them parse at the same offsets.
pub fn mask_expressions(text: &str) -> String {
    let mut masked = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(start) = rest.find("{{")
        && let Some(length) = rest[start..].find("}}")
    {
        let end = start + length + 2;
        masked.push_str(&rest[..start]);
        masked.extend(rest[start..end].bytes().map(|byte| match byte {
            b'\n' | b'\r' => char::from(byte),
            _ => ' ',
        }));
        rest = &rest[end..];
    }
    masked + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str) -> Option<(TemplateEngine, &str)> {
        template(text).map(|found| (found.engine, &text[found.span.range()]))
    }

    #[test]
    fn markers_are_found() {
        for (text, engine, marker) in [
            ("a: {{ .Values.x }}\n", TemplateEngine::Go, "{{ .Values.x }}"),
            ("a: \"{{ .Values.x | quote }}\"\n", TemplateEngine::Go, "{{ .Values.x | quote }}"),
            ("{{- if .x }}\na: 1\n{{- end }}\n", TemplateEngine::Go, "{{- if .x }}"),
            ("a: {{ printf \"a: {b}\" }}", TemplateEngine::Go, "{{ printf \"a: {b}\" }}"),
            ("{{/* note */}}", TemplateEngine::Go, "{{/* note */}}"),
            ("a: {{x}}", TemplateEngine::Go, "{{x}}"),
            ("{% for x in y %}", TemplateEngine::Jinja, "{% for x in y %}"),
            ("ü: ${HOME}/x", TemplateEngine::Shell, "${HOME}"),
            ("a: <%= b %>", TemplateEngine::Erb, "<%= b %>"),
            ("a: it's # no\nb: '# ${c}'", TemplateEngine::Shell, "${c}"),
        ] {
            assert_eq!(found(text), Some((engine, marker)), "{text}");
        }
    }

    #[test]
    fn other_braces_are_none() {
        for text in [
            "{{a: b}: c}",
            "a: {b: {c: d}}",
            "# {{ .x }}\na: 1 # ${y}\n",
            "a: $5 {x}",
            "a: \"${\"",
            "a: {{}}",
            "a: {{a, b}}",
            "a < b % c",
        ] {
            assert_eq!(found(text), None, "{text}");
        }
    }
}
