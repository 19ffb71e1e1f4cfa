//! Parses suppressions: `cpcap: ignore[rule, rule] reason` in comments, and `rule, rule` in
//! annotations.

use cpcap_base::model::spelling::near;
use cpcap_base::source::Span;

/// The prefix of a suppression comment, before the colon.
pub(super) const NAME: &str = "cpcap";
const LINE: &str = "ignore";
const FILE: &str = "ignore-file";
/// Other linters' directives, recognized in order to suggest ours.
pub(crate) const FOREIGN_DIRECTIVES: [&str; 8] =
    ["allow", "disable", "disable-file", "ignore-line", "ignore-next-line", "noqa", "off", "skip"];

/// A rule, a group or `all`, as the user wrote it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuppressionSelector {
    pub text: String,
    pub span: Span,
    pub state: SelectorState,
}

/// The effect of a selector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SelectorState {
    Used,
    /// The selected rules ran, but nothing was suppressed.
    Unused,
    /// No rule and no group has this name.
    Unknown,
    /// Nothing was suppressed, but the selected rules were disabled or could not run.
    #[default]
    NotJudged,
}

/// A syntax error in a suppression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DirectiveError {
    /// An unknown directive, and the suggested one.
    Word(String, &'static str),
    /// The colon after `cpcap` is missing.
    NoColon,
    /// No `[` after the word.
    NoBracket,
    /// The closing `]` is missing.
    Open,
    /// No rule between the brackets, or none in the annotation.
    NoRules,
}

/// A parsed suppression comment.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Directive {
    pub whole_file: bool,
    pub selectors: Vec<SuppressionSelector>,
    pub reason: String,
    pub fault: Option<DirectiveError>,
}

/// Parses the text after the colon, which is at offset `start`. Returns `None` if the comment
/// merely mentions cpcap.
pub(super) fn parse_directive(text: &str, start: usize) -> Option<Directive> {
    let (word, rest) = split_word(text);
    let mut directive = Directive { whole_file: word == FILE, ..Directive::default() };
    if word != LINE && word != FILE {
        let intended = near(word, [LINE, FILE]).or_else(|| {
            FOREIGN_DIRECTIVES.contains(&word).then_some(if word.ends_with("file") {
                FILE
            } else {
                LINE
            })
        });
        directive.fault = Some(DirectiveError::Word(word.to_owned(), intended?));
        return Some(directive);
    }
    let inner = rest.trim_start();
    let start = start + text.len() - inner.len();
    let Some(inner) = inner.strip_prefix('[') else {
        directive.fault = Some(DirectiveError::NoBracket);
        return Some(directive);
    };
    let Some((list, reason)) = inner.split_once(']') else {
        directive.fault = Some(DirectiveError::Open);
        return Some(directive);
    };
    directive.selectors = parse_selectors(list, start + 1);
    reason
        .trim()
        .trim_start_matches([':', '-', '–', '—'])
        .trim_start()
        .clone_into(&mut directive.reason);
    if directive.selectors.is_empty() {
        directive.fault = Some(DirectiveError::NoRules);
    }
    Some(directive)
}

/// Whether the text after `cpcap` is a directive with a missing colon.
pub(super) fn lacks_colon(text: &str) -> bool {
    text.starts_with(char::is_whitespace) && matches!(split_word(text).0, LINE | FILE)
}

/// Splits off the first word, skipping leading whitespace.
fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let end = text.find(|c: char| !(c.is_ascii_alphanumeric() || c == '-' || c == '_'));
    text.split_at(end.unwrap_or(text.len()))
}

/// Splits a comma-separated list that is at offset `start`.
pub(super) fn parse_selectors(list: &str, start: usize) -> Vec<SuppressionSelector> {
    let mut offset = start;
    let mut selectors = Vec::new();
    for part in list.split(',') {
        let text = part.trim();
        if !text.is_empty() {
            let from = offset + part.len() - part.trim_start().len();
            selectors.push(SuppressionSelector {
                text: text.to_owned(),
                span: Span::new(from, from + text.len()),
                state: SelectorState::default(),
            });
        }
        offset += part.len() + 1;
    }
    selectors
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_comments() {
        let text = " ignore[a/b , c]: since then";
        let directive = parse_directive(text, 0).unwrap();
        let parts: Vec<(&str, &str)> = directive
            .selectors
            .iter()
            .map(|one| (one.text.as_str(), &text[one.span.range()]))
            .collect();
        assert_eq!(parts, [("a/b", "a/b"), ("c", "c")]);
        assert_eq!(
            (directive.reason.as_str(), directive.whole_file, &directive.fault),
            ("since then", false, &None)
        );
        assert!(parse_directive("ignore-file [all]", 0).unwrap().whole_file);
        assert_eq!(parse_directive("see the page", 0), None);
        assert!(lacks_colon(" ignore x") && lacks_colon(" ignore-file[a]"));
        assert!(
            !lacks_colon(" ignores it") && !lacks_colon(": ignore[a]") && !lacks_colon("ignore")
        );
        let problem = |text: &str| parse_directive(text, 0).unwrap().fault.unwrap();
        assert_eq!(problem("ignore"), DirectiveError::NoBracket);
        assert_eq!(problem("ignore: a/b"), DirectiveError::NoBracket);
        assert_eq!(problem("ignore[a"), DirectiveError::Open);
        assert_eq!(problem("ignore[ , ] x"), DirectiveError::NoRules);
        assert_eq!(problem("ignroe[a]"), DirectiveError::Word("ignroe".to_owned(), "ignore"));
        assert_eq!(
            problem("ignore_file[a]"),
            DirectiveError::Word("ignore_file".to_owned(), "ignore-file")
        );
        assert_eq!(problem("disable[a]"), DirectiveError::Word("disable".to_owned(), "ignore"));
    }
}
