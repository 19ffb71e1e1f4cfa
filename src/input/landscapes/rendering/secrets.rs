//! Keeps the values of Secrets out of renderer errors and source excerpts.

use std::collections::BTreeSet;
use std::ops::Bound;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

const MASK: &str = "***";
/// Shorter words are masked only if they stand alone.
const MIN_PART_LENGTH: usize = 4;
const MIN_GENERATED_LENGTH: usize = 6;
/// The characters that start an alias, anchor, tag or other YAML syntax.
const INDICATORS: [char; 9] = ['*', '&', '!', '%', '@', '|', '>', '<', '?'];
const QUOTES: [char; 3] = ['"', '\'', '`'];
/// The values of these keys describe structure, and are needed to understand an error.
const STRUCTURAL_KEYS: [&str; 8] =
    ["apiVersion", "kind", "name", "namespace", "op", "path", "resources", "type"];

/// The words of files that may hold secrets. Files are not parsed, because they may be invalid.
#[derive(Default)]
pub(crate) struct SecretWords(BTreeSet<String>);

impl SecretWords {
    pub(crate) fn add_file(&mut self, text: &str) {
        let text = text.replace("\\n", " ");
        for line in text.lines().filter(|line| !line.trim().starts_with('#')) {
            let mut previous = "";
            let mut has_key = false;
            for word in line.split(is_delimiter).filter(|word| !word.is_empty()) {
                let key = std::mem::replace(&mut previous, word).trim_end_matches(':');
                // Outside braces a line has one key, and any other colon belongs to its value.
                let is_key = word.ends_with(':') && (!has_key || line.contains('{'));
                has_key |= is_key;
                let is_syntax = is_key || matches!(word, "-" | "|" | "|-" | ">");
                if !is_syntax && !STRUCTURAL_KEYS.contains(&key) {
                    self.add_word(word);
                    if let Some((_, value)) = word.split_once('=') {
                        self.add_word(value);
                    }
                }
            }
        }
    }

    /// An error names an alias, anchor or tag without its indicator, and a template may encode a value.
    fn add_word(&mut self, word: &str) {
        let name = word.trim_start_matches(INDICATORS).trim_end_matches(':');
        self.0.extend([word, name].map(str::to_owned));
        self.0.insert(STANDARD.encode(word));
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
            let is_quoted = masked.ends_with(QUOTES) && piece.ends_with(QUOTES);
            let is_secret = self.is_secret(word)
                || is_quoted && word.len() >= MIN_PART_LENGTH && self.has_prefix(word)
                || self.has_generated_part(word);
            masked += if is_secret { MASK } else { word };
            masked += &piece[word.len()..];
        }
        masked
    }

    fn has_prefix(&self, prefix: &str) -> bool {
        let mut following = self.0.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        following.next().is_some_and(|word| word.starts_with(prefix))
    }

    /// Returns whether a word has a part of a secret that no ordinary text would have. Escapes, line
    /// breaks and size limits can cut a value anywhere.
    fn has_generated_part(&self, word: &str) -> bool {
        let is_generated = |part: &&str| {
            part.len() >= MIN_GENERATED_LENGTH && part.contains(|c: char| c.is_ascii_digit())
        };
        let parts = word.split(|c: char| !c.is_alphanumeric());
        let mut parts = parts.filter(is_generated);
        parts.any(|part| {
            // The letter of an escape sequence, such as `\t`, sticks to the following text.
            let rest = part.get(1..).unwrap_or(part);
            self.0.iter().any(|secret| secret.contains(rest))
        })
    }

    fn is_secret(&self, word: &str) -> bool {
        let trimmed = word.trim_end_matches(['.', ':', ';']);
        // Go's YAML errors show only the start of a long value.
        let is_truncated = || word.ends_with("...") && self.has_prefix(trimmed);
        let mut suffixes =
            trimmed.match_indices(['=', ':']).map(|(index, _)| &trimmed[index + 1..]);
        !trimmed.is_empty()
            && (self.0.contains(word)
                || self.0.contains(trimmed)
                || self.0.contains(trimmed.trim_start_matches(INDICATORS))
                    && trimmed.contains(char::is_alphanumeric)
                || is_truncated()
                || suffixes.any(|part| part.len() >= MIN_PART_LENGTH && self.0.contains(part)))
    }
}

fn is_delimiter(character: char) -> bool {
    character.is_whitespace() || "\"'`\\,[]{}()".contains(character)
}
