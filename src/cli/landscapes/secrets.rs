//! Keeps the values of Secrets out of renderer errors and source excerpts.

use std::collections::BTreeSet;
use std::ops::Bound;

const MASK: &str = "***";
/// Shorter words are masked only if they stand alone.
const MIN_PART_LENGTH: usize = 4;
/// The values of these keys describe structure, and are needed to understand an error.
const STRUCTURAL_KEYS: [&str; 8] = [
    "apiVersion",
    "kind",
    "name",
    "namespace",
    "op",
    "path",
    "resources",
    "type",
];

/// Returns whether a manifest, template or values file may define or feed a Secret.
pub(super) fn may_hold_secrets(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    // A Shoot only refers to its credentials.
    let text = text
        .replace("secretbindingname", "")
        .replace("credentialsbindingname", "");
    [
        "secret",
        "passw",
        "token",
        "credential",
        "apikey",
        "accesskey",
        "privatekey",
        "private_key",
        "kubeconfig",
    ]
    .iter()
    .any(|word| text.contains(word))
}

/// The words of files that may hold secrets. Files are not parsed, because they may be invalid.
#[derive(Default)]
pub(super) struct SecretWords(BTreeSet<String>);

impl SecretWords {
    pub(crate) fn add_file(&mut self, text: &str) {
        let text = text.replace("\\n", " ");
        for line in text.lines().filter(|line| !line.trim().starts_with('#')) {
            let mut previous = "";
            for word in line.split(is_delimiter).filter(|word| !word.is_empty()) {
                let key = std::mem::replace(&mut previous, word).trim_end_matches(':');
                let is_syntax = word.ends_with(':') || matches!(word, "-" | "|" | "|-" | ">");
                if !is_syntax && !STRUCTURAL_KEYS.contains(&key) {
                    self.0.insert(word.to_owned());
                    self.0
                        .extend(word.split_once('=').map(|(_, value)| value.to_owned()));
                }
            }
        }
    }

    /// Exempts a word, such as a file name.
    pub(crate) fn allow(&mut self, word: &str) {
        self.0.remove(word);
    }

    pub(crate) fn mask(&self, message: &str) -> String {
        // Go quotes a multi-line string with escapes.
        let message = message.replace("\\n", " ");
        let mut masked = String::new();
        for piece in message.split_inclusive(is_delimiter) {
            let word = piece.trim_end_matches(is_delimiter);
            masked += if self.is_secret(word) { MASK } else { word };
            masked += &piece[word.len()..];
        }
        masked
    }

    fn is_secret(&self, word: &str) -> bool {
        let trimmed = word.trim_end_matches(['.', ':', ';']);
        // Go's YAML errors show only the start of a long value.
        let is_truncated = || {
            let mut following = self
                .0
                .range::<str, _>((Bound::Included(trimmed), Bound::Unbounded));
            word.ends_with("...") && following.next().is_some_and(|s| s.starts_with(trimmed))
        };
        let mut suffixes = trimmed
            .match_indices(['=', ':'])
            .map(|(index, _)| &trimmed[index + 1..]);
        !trimmed.is_empty()
            && (self.0.contains(word)
                || self.0.contains(trimmed)
                || is_truncated()
                || suffixes.any(|part| part.len() >= MIN_PART_LENGTH && self.0.contains(part)))
    }
}

fn is_delimiter(character: char) -> bool {
    character.is_whitespace() || "\"'`\\,[]{}()".contains(character)
}
