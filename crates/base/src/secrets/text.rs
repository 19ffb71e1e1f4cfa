//! Recognizes credentials within a string, such as a command line or a configuration file.

use super::keys::{names_authorization, names_credential, names_signature};
use crate::short_strings::find_any;

pub(super) const PRIVATE_KEY_BOUNDARY: &str = "PRIVATE KEY-----";
pub(super) const BEARER_PREFIX: &str = "Bearer ";
const QUOTES: [char; 3] = ['"', '\'', '\\'];

/// Whether a value cannot be a secret under any key: it is empty, a boolean, or a variable.
pub(super) fn is_inert(text: &str) -> bool {
    let variable = text.strip_circumfix("${", '}');
    text.is_empty()
        || ["true", "false"].iter().any(|word| text.eq_ignore_ascii_case(word))
        || variable.is_some_and(|name| name.chars().all(|c| c.is_ascii_uppercase() || c == '_'))
}

/// Whether a text has a private key, a bearer token or a Secret manifest, or assigns a credential.
pub(super) fn contains_credential(text: &str) -> bool {
    // Each form has a separator, which most values lack.
    if find_any(*b" \n,[:=", text.as_bytes()).is_none() {
        return false;
    }
    let names_variable = |assignment: Assignment<'_>| {
        let name = assignment.first_word();
        assignment.key == "name" && (names_credential(name) || names_authorization(name))
    };
    text.contains(PRIVATE_KEY_BOUNDARY)
        || text.contains(BEARER_PREFIX)
        || passes_credential_flag(text)
        || has_basic_login(text)
        || list_assignments(text).any(Assignment::is_credential)
        || list_assignments(text).any(names_variable) && has_key(text, "value")
        || declares_secret_kind(text) && has_key(text, "data")
}

/// Whether a text has a header without a separator, as in nginx's `Authorization "Basic …"`.
fn has_basic_login(text: &str) -> bool {
    text.match_indices("Basic ").any(|(index, _)| {
        let before =
            text[..index].trim_end_matches(|c| QUOTES.contains(&c) || c == ' ' || c == ',');
        before.split_whitespace().next_back().is_some_and(names_authorization)
    })
}

/// Whether the argument after this one is a credential.
pub(super) fn is_credential_flag(argument: &str) -> bool {
    argument.trim_matches(QUOTES).strip_prefix("--").is_some_and(|name| {
        name.chars().all(|c| c.is_alphanumeric() || "_.-".contains(c)) && names_credential(name)
    })
}

/// Whether a command line, or a list in flow style, has such a flag and its value.
fn passes_credential_flag(text: &str) -> bool {
    let mut words = text.split([' ', '\n', ',', '[']).filter(|word| !word.is_empty());
    words.any(is_credential_flag) && words.next().is_some()
}

/// Whether a comment is a commented-out credential. Prose such as `# the token: see the wiki` is not.
pub(super) fn is_credential_comment(comment: &str) -> bool {
    let content = comment.trim_start_matches(['#', '-', ' ', '\t']);
    list_assignments(content).any(|assignment| {
        let is_last_word = !assignment.value.trim().contains(' ');
        assignment.is_credential() && (content.starts_with(assignment.key) || is_last_word)
    })
}

/// Whether a text has `kind: Secret`, in YAML or JSON. The punctuation may be damaged.
pub(super) fn declares_secret_kind(text: &str) -> bool {
    text.match_indices("Secret").any(|(index, word)| {
        let before = text[..index]
            .trim_end_matches(|c: char| c.is_ascii_punctuation() || matches!(c, ' ' | '\t'));
        before.ends_with("kind") && !text[index + word.len()..].starts_with(char::is_alphanumeric)
    })
}

/// Whether a text has the key of a credential, whatever its value.
pub(super) fn has_credential_key(text: &str) -> bool {
    list_assignments(text).any(|assignment| names_credential(assignment.key))
}

/// `key: value` or `key=value`, anywhere in a text.
#[derive(Clone, Copy)]
struct Assignment<'t> {
    key: &'t str,
    separator: &'t str,
    /// The rest of the text.
    value: &'t str,
}

impl<'t> Assignment<'t> {
    fn first_word(self) -> &'t str {
        let value = self.value.trim_start().trim_start_matches(QUOTES);
        let is_end = |c: char| c.is_whitespace() || QUOTES.contains(&c) || c == ',';
        let word = value.split(is_end).next().unwrap_or_default();
        if word.starts_with("${") { word } else { word.trim_end_matches(['}', ']', ';']) }
    }

    fn is_credential(self) -> bool {
        let is_signature = self.separator == "=" && names_signature(self.key);
        (names_credential(self.key) || is_signature || self.is_authorization_header())
            && !is_inert(self.first_word())
    }

    /// A section named `authorization` has a map as its value.
    fn is_authorization_header(self) -> bool {
        let value = self.value.trim_start_matches(' ');
        names_authorization(self.key) && !value.starts_with(['\n', '\r', '{', '#'])
    }
}

fn list_assignments(text: &str) -> impl Iterator<Item = Assignment<'_>> {
    text.match_indices([':', '=']).map(|(index, separator)| {
        let before = text[..index].trim_end_matches(|c| QUOTES.contains(&c) || c == ' ');
        let prefix = before.trim_end_matches(|c: char| c.is_alphanumeric() || "_.-".contains(c));
        Assignment { key: &before[prefix.len()..], separator, value: &text[index + 1..] }
    })
}

pub(super) fn has_key(text: &str, key: &str) -> bool {
    list_assignments(text).any(|assignment| assignment.key == key)
}
