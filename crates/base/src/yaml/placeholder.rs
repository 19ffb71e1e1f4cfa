//! Finds the placeholders in a value: variables, template expressions and markers such as `<NAME>`.

use std::ops::Range;

use memchr::memmem;

use super::template::{self, TemplateEngine};
use super::tree::{NodeId, NodeKind, Tree};
use crate::text::{Span, Substitution};

/// The maximum length of the name in a marker.
const LONGEST_NAME: usize = 64;
/// The last words of names such as `CLUSTER_NAME`, which are markers without delimiters.
const NAME_ENDINGS: [&str; 12] = [
    "BINDING",
    "DOMAIN",
    "ID",
    "NAME",
    "NAMESPACE",
    "PROFILE",
    "PROJECT",
    "REGION",
    "SECRET",
    "TYPE",
    "VERSION",
    "ZONE",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placeholder {
    /// Includes the delimiters.
    pub range: Range<usize>,
    /// The first level that replaces it.
    pub level: Substitution,
}

impl Placeholder {
    /// The name under which the `variables` setting defines it.
    pub fn name<'t>(&self, text: &'t str) -> &'t str {
        let text = &text[self.range.clone()];
        let inner = text.strip_circumfix("__", "__");
        let is_delimiter = |character: char| !character.is_alphanumeric() && character != '_';
        inner.unwrap_or_else(|| text.trim_matches(is_delimiter))
    }
}

/// Lists everything that has the syntax of a placeholder.
pub fn scan_placeholders(text: &str) -> impl Iterator<Item = Placeholder> {
    let mut offset = 0;
    let mut line_end = 0;
    std::iter::from_fn(move || {
        let bytes = text.as_bytes();
        while let Some(byte) = bytes.get(offset) {
            let start = offset;
            offset += 1;
            if !matches!(byte, b'A'..=b'Z' | b'{' | b'$' | b'<' | b'@' | b'%' | b'(' | b'_') {
                continue;
            }
            if start >= line_end {
                let length = memchr::memchr(b'\n', &bytes[start..]);
                line_end = length.map_or(bytes.len(), |length| start + length);
            }
            let previous = start.checked_sub(1).map(|previous| bytes[previous]);
            if let Some((length, level)) = match_start(&text[start..line_end], previous) {
                offset = start + length;
                let range = start..offset;
                return Some(Placeholder { range, level });
            }
        }
        None
    })
}

/// Returns the length and the level of the placeholder that `rest` starts with.
fn match_start(rest: &str, previous: Option<u8>) -> Option<(usize, Substitution)> {
    if let Some((engine, length)) = template::match_expression(rest) {
        return Some(match engine {
            // GitHub Actions writes `${{ … }}`.
            TemplateEngine::Shell if rest.starts_with("${{") => {
                let length = length + usize::from(rest[length..].starts_with('}'));
                (length, Substitution::Variables)
            }
            TemplateEngine::Shell => (length, Substitution::Variables),
            _ => (length, Substitution::Expressions),
        });
    }
    let is_in_word = previous.is_some_and(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let delimited = [
        ("<<", ">>"),
        ("<", ">"),
        ("$(", ")"),
        ("((", "))"),
        ("@@", "@@"),
        ("@", "@"),
        ("%%", "%%"),
        ("%", "%"),
    ];
    match rest.as_bytes().first()? {
        // This is the name of OpenStack's default volume type.
        b'_' if rest.starts_with("__DEFAULT__") => None,
        b'_' if !is_in_word => match_delimited(rest, "__", "__"),
        b'A'..=b'Z' if !is_in_word => match_word(rest),
        b'$' if !rest.starts_with("$(") && !is_in_word && previous != Some(b'$') => {
            match_variable(rest)
        }
        b'(' if rest.starts_with("(( ") && previous != Some(b'$') => match_spiff(rest),
        b'<' | b'$' | b'(' | b'@' | b'%' => {
            delimited.into_iter().find_map(|(open, close)| match_delimited(rest, open, close))
        }
        _ => None,
    }
}

/// An expression of spiff or Spruce can have parentheses of its own.
fn match_spiff(rest: &str) -> Option<(usize, Substitution)> {
    let mut depth = 0_usize;
    let length = rest.bytes().take(template::LONGEST).position(|byte| {
        depth = (depth + usize::from(byte == b'(')).saturating_sub(usize::from(byte == b')'));
        depth == 0
    })? + 1;
    rest[..length].ends_with("))").then_some((length, Substitution::Expressions))
}

/// Returns the start of `text` that consists of letters, digits and `punctuation`.
fn take_name<'t>(text: &'t str, punctuation: &[u8]) -> &'t str {
    let bytes = text.bytes().take(LONGEST_NAME);
    let name = bytes.take_while(|byte| byte.is_ascii_alphanumeric() || punctuation.contains(byte));
    &text[..name.count()]
}

fn has_lowercase(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_lowercase())
}

fn match_delimited(rest: &str, open: &str, close: &str) -> Option<(usize, Substitution)> {
    let inner = rest.strip_prefix(open)?;
    let name = take_name(inner, b"_-.");
    let name = name.split_once(close).map_or(name, |(name, _)| name);
    let is_name = name.starts_with(|first: char| first.is_ascii_alphabetic());
    let level = match (open, has_lowercase(name)) {
        // These also occur in addresses and in percent-encoded text.
        ("@" | "%", is_lowercase) if is_lowercase || name.len() < 3 => return None,
        (_, true) => Substitution::AmbiguousMarkers,
        (_, false) => Substitution::Markers,
    };
    (is_name && inner[name.len()..].starts_with(close))
        .then_some((open.len() + name.len() + close.len(), level))
}

fn match_variable(rest: &str) -> Option<(usize, Substitution)> {
    let name = take_name(&rest[1..], b"_");
    let level = if has_lowercase(name) {
        Substitution::AmbiguousMarkers
    } else {
        Substitution::Expressions
    };
    name.starts_with(|first: char| first.is_ascii_alphabetic()).then_some((1 + name.len(), level))
}

fn match_word(rest: &str) -> Option<(usize, Substitution)> {
    if let Some(length) = template::match_encrypted_value(rest) {
        return Some((length, Substitution::Decryption));
    }
    let parts = take_name(rest, b"_-").split('-');
    let parts = parts.take_while(|part| !part.is_empty() && !has_lowercase(part));
    let length = parts.map(|part| part.len() + 1).sum::<usize>();
    let word = &rest[..length.checked_sub(1)?];
    let is_request = |verb: &str| {
        let object = word.strip_prefix(verb);
        object.is_some_and(|object| object.trim_start_matches(['_', '-']).starts_with("ME"))
    };
    let level = if is_request("REPLACE")
        || is_request("CHANGE")
        || word.starts_with("REPLACE_WITH")
        || word.contains("PLACEHOLDER")
    {
        Substitution::Markers
    } else if NAME_ENDINGS.contains(&word.rsplit_once('_')?.1) {
        Substitution::AmbiguousMarkers
    } else {
        return None;
    };
    Some((word.len(), level))
}

/// Whether a text has the syntax of a marker, or of a variable without braces.
pub fn may_have_markers(text: &str) -> bool {
    let bytes = text.as_bytes();
    let is_opening = |offset: usize| {
        matches!(
            bytes.get(offset..offset + 2),
            Some([b'<' | b'$', b'a'..=b'z' | b'('] | [_, b'A'..=b'Z'] | b"((" | b"__")
        )
    };
    let contains = |word: &str| memmem::find(bytes, word.as_bytes()).is_some();
    let is_marker = |placeholder: Placeholder| {
        let opening = &text[placeholder.range];
        placeholder.level > Substitution::Variables && !opening.starts_with('{')
    };
    // Most files need no scan.
    (memchr::memchr3_iter(b'<', b'$', b'_', bytes).any(is_opening)
        || memchr::memchr3_iter(b'@', b'%', b'(', bytes).any(is_opening)
        || ["REPLACE", "CHANGE", "PLACEHOLDER"].into_iter().any(contains))
        && scan_placeholders(text).any(is_marker)
}

/// Lists the placeholders in a value that `level` replaces. In a sentence or a script, only the
/// syntax with braces counts.
pub fn find_placeholders(value: &str, level: Substitution) -> Vec<Placeholder> {
    let mut found: Vec<Placeholder> = scan_placeholders(value).collect();
    if !found.is_empty() && is_prose(&replace_placeholders(value, &found, "")) {
        found.retain(|placeholder| {
            let text = &value[placeholder.range.clone()];
            placeholder.level <= Substitution::Variables
                || text.starts_with('{')
                || text.starts_with("<%")
        });
    }
    found.retain(|placeholder| placeholder.level <= level);
    found
}

fn is_prose(text: &str) -> bool {
    text.contains([' ', '\n']) && has_lowercase(text)
}

/// Returns `value` with `replacement` in place of each of its `placeholders`.
pub fn replace_placeholders(
    value: &str,
    placeholders: &[Placeholder],
    replacement: &str,
) -> String {
    let mut result = String::new();
    let mut end = 0;
    for Placeholder { range, .. } in placeholders {
        result.extend([&value[end..range.start], replacement]);
        end = range.end;
    }
    result + &value[end..]
}

impl Tree<'_> {
    /// Whether a string in this tree stands for a value that is not known yet.
    pub fn is_unknown_text(&self, value: &str) -> bool {
        !find_placeholders(value, self.substitution).is_empty()
    }

    /// Lists the placeholders in a scalar that `level` replaces, with their ranges in the file.
    pub fn locate_placeholders(
        &self,
        id: NodeId,
        text: &str,
        level: Substitution,
    ) -> Vec<Placeholder> {
        let NodeKind::Scalar { text: value, .. } = self.node(id).kind else {
            return Vec::new();
        };
        if find_placeholders(value, level).is_empty() {
            return Vec::new();
        }
        let Span { start, .. } = self.span(id);
        let mut found = find_placeholders(self.raw(id, text), level);
        for Placeholder { range, .. } in &mut found {
            *range = range.start + start as usize..range.end + start as usize;
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::Substitution::{AmbiguousMarkers, Decryption, Expressions, Markers, Variables};
    use super::*;

    #[test]
    fn placeholders_have_a_level_and_a_name() {
        for (value, level, name) in [
            ("a-${NAME}", Variables, "NAME"),
            ("${{ env.NAME }}", Variables, "env.NAME"),
            ("{{ .Values.name }}", Expressions, "Values.name"),
            ("(( (site.name) ))", Expressions, "site.name"),
            ("garden-$PROJECT", Expressions, "PROJECT"),
            ("0 <HOUR> * * *", Markers, "HOUR"),
            ("<<NAME>>-a", Markers, "NAME"),
            ("__MY_NAME__", Markers, "MY_NAME"),
            ("@NAME@", Markers, "NAME"),
            ("$(NAME)", Markers, "NAME"),
            ("REPLACE-ME-ci", Markers, "REPLACE-ME"),
            ("<cluster-name>", AmbiguousMarkers, "cluster-name"),
            ("ci-CLUSTER_NAME", AmbiguousMarkers, "CLUSTER_NAME"),
        ] {
            let found = find_placeholders(value, AmbiguousMarkers);
            let found: Vec<_> = found.iter().map(|one| (one.level, one.name(value))).collect();
            assert_eq!(found, [(level, name)], "{value}");
            assert!(find_placeholders(value, Decryption).is_empty(), "{value}");
        }
    }

    #[test]
    fn ordinary_values_have_none() {
        for value in [
            "Standard_D4s_v5",
            "ROUND_ROBIN",
            "REPLACE",
            ">= 1.30, <1.34",
            "ops@EXAMPLE.com",
            "10%",
            "a%C3%A4",
            "ask <OPS> first",
            "echo $HOME",
            "if (( count > 1 )); then exit; fi",
            "^a$",
        ] {
            assert_eq!(find_placeholders(value, AmbiguousMarkers), [], "{value}");
        }
    }
}
