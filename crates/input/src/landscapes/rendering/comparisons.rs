//! Rewrites a template so that it fails if it compares a marked value, or looks it up.
//!
//! No choice of stand-ins finds the one text that a template tests for, so their outputs can all be
//! equal although the decrypted value selects another branch.
//!
//! A test for an empty value does not count, nor does a comparison in the template of an object
//! that is not Gardener's.

/// The stand-in to find. It is a number, so that it survives conversions.
pub(super) const MARKER: u32 = 7351;

/// Defines a template that fails for a list of arguments with the marker. It passes a test for an
/// empty value, which the other stand-ins answer, and a map that only contains the marker. It also
/// fails for a template in the values that has a comparison, because `tpl` runs that unguarded.
pub(super) fn define_guard() -> String {
    let comparisons = COMPARISONS.join("|");
    let pattern = format!(r"^[^:]*\b{MARKER}\b|{START_OF_CALL}(?:{comparisons})\b");
    GUARD.replace("PATTERN", &pattern)
}

/// Matches an action up to the name of any function in it. Only a literal can have a `}` before that.
const START_OF_CALL: &str =
    r#"\{\{(?:(?:"(?:[^"\\]|\\.)*"|\x60[^\x60]*\x60|'[^']*'|[^}])*[\s(|=])?"#;

const GUARD: &str = r#"
{{ define "cpcap.compare" }}{{ if gt (len (compact .)) 1 }}{{ range . }}
{{- if not (kindIs "map" .) }}{{ if regexMatch `PATTERN` (toString .) }}{{ fail "" }}
{{- end }}{{ end }}{{ end }}{{ end }}{{ end }}"#;

const COMPARISONS: [&str; 21] = [
    "contains",
    "deepEqual",
    "dig",
    "eq",
    "ge",
    "get",
    "gt",
    "has",
    "hasKey",
    "hasPrefix",
    "hasSuffix",
    "index",
    "le",
    "lt",
    "mustHas",
    "mustRegexMatch",
    "ne",
    "pluck",
    "regexMatch",
    "semverCompare",
    "tpl",
];
/// A pipeline follows the last of these words, or an assignment.
const KEYWORDS: [&str; 3] = ["if", "range", "with"];
/// Limits the nesting of an action, and so the size of the result.
const MAX_ACTION_LENGTH: usize = 1000;

/// Returns the template with a call of the guard before each comparison.
pub(super) fn guard_comparisons(template: &str) -> String {
    let mut guarded = String::new();
    let mut rest = template;
    while let Some(start) = rest.find("{{") {
        let is_trimmed = matches!(rest.as_bytes()[start + 2..], [b'-', space, ..] if space <= b' ');
        let (text, action) = rest.split_at(start + if is_trimmed { 4 } else { 2 });
        let is_comment = action.starts_with("/*");
        let length = if is_comment {
            action.find("*/")
        } else {
            scan(action).map(|(index, ..)| index).find(|index| action[*index..].starts_with("}}"))
        };
        let Some(length) = length else { break };
        let code = action[..length].trim_suffix('-').trim_end();
        guarded += text;
        if is_comment || code.len() > MAX_ACTION_LENGTH {
            guarded += code;
        } else {
            guarded.extend([" ", &guard_pipeline(code)]);
        }
        rest = &action[code.len()..];
    }
    guarded + rest
}

/// `and` returns its last argument, so the result of the pipeline does not change.
fn guard_pipeline(code: &str) -> String {
    let words = split_words(code);
    let is_prefix = |word: &&str| KEYWORDS.contains(word) || word.ends_with('=');
    let start = words.iter().rposition(is_prefix).map_or(0, |index| index + 1);
    let mut guards = String::new();
    for (index, word) in words.iter().enumerate().skip(start) {
        if COMPARISONS.contains(word) && (index == start || words[index - 1] == "|") {
            let piped = words[start..index].join(" ");
            let arguments = words[index + 1..].split(|word| *word == "|").next();
            let arguments = arguments.unwrap_or_default().join(" ");
            guards += &format!(r#"(not (include "cpcap.compare" ({piped} list {arguments}))) "#);
        }
    }
    let prefix = words[..start].join(" ");
    let pipeline = Vec::from_iter(words[start..].iter().map(|word| guard_group(word))).join(" ");
    if guards.is_empty() {
        format!("{prefix} {pipeline}")
    } else {
        format!("{prefix} and {guards}({pipeline})")
    }
}

fn guard_group(word: &str) -> String {
    match word.strip_prefix('(').and_then(|group| group.rsplit_once(')')) {
        Some((code, fields)) => format!("({}){fields}", guard_pipeline(code)),
        None => word.to_owned(),
    }
}

/// A literal, a group in parentheses and a `|` are one word each.
fn split_words(code: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for (index, character, depth) in scan(code) {
        let starts_word = character.is_whitespace() || character == '(' || character == '|';
        if depth == 0 && (starts_word || code[..index].ends_with('|')) {
            words.push(code[start..index].trim());
            start = index;
        }
    }
    words.push(code[start..].trim());
    words.retain(|word| !word.is_empty());
    words
}

/// Yields the characters outside literals, with their offset and the parentheses open before them.
fn scan(code: &str) -> impl Iterator<Item = (usize, char, usize)> {
    let mut characters = code.char_indices();
    let mut depth = 0_usize;
    std::iter::from_fn(move || {
        let (index, character) = characters.next()?;
        let item = (index, character, depth);
        match character {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            '"' | '\'' | '`' => {
                while let Some((_, next)) = characters.next().filter(|next| next.1 != character) {
                    if next == '\\' && character != '`' {
                        characters.next();
                    }
                }
            }
            _ => {}
        }
        Some(item)
    })
}
