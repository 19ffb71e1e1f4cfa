//! Keeps the values of Secrets out of renderer errors and source excerpts.

use std::collections::{BTreeSet, HashSet};
use std::ops::Bound;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cpcap_base::secrets::{MaskedSource, SecretInputs, SecretSpans, strip_comments};
use cpcap_base::source::Source;
use cpcap_base::text::KnownSecrets;
use serde_json::Value;

use crate::landscapes::files::hunks::contains_word;
use crate::repository::{FileTree, split_path};

const MASK: &str = "***";
/// Shorter words are masked only if they stand alone.
const MIN_PART_LENGTH: usize = 4;
const MIN_GENERATED_LENGTH: usize = 6;
const MIN_SENTENCE_WORDS: usize = 3;
const MAX_LINE_DIGITS: usize = 5;
/// Finding the keys above each line of a longer file takes too long.
const MAX_CLASSIFIED_LINES: usize = 5000;
const PUNCTUATION: [char; 3] = ['.', ':', ';'];
/// No error quotes these parts of a schema, which may have been generated from real values.
const SCHEMA_ANNOTATIONS: [&str; 5] = ["$comment", "default", "description", "examples", "title"];
/// The characters that start an alias, anchor, tag or other YAML syntax.
const INDICATORS: [char; 9] = ['*', '&', '!', '%', '@', '|', '>', '<', '?'];
const QUOTES: [char; 3] = ['"', '\'', '`'];
/// The values of these keys describe structure, and are needed to understand an error.
const STRUCTURAL_KEYS: [&str; 8] =
    ["apiVersion", "kind", "name", "namespace", "op", "path", "resources", "type"];

/// Returns the values of those `paths` that git decrypts.
pub(crate) fn read_secret_files<'p>(
    tree: &FileTree,
    paths: impl Iterator<Item = &'p String>,
) -> SecretInputs {
    let mut secrets = SecretInputs::default();
    for path in paths.filter(|path| tree.is_secret(path)) {
        secrets.add_secret_file(&tree.read_lossy(path));
    }
    secrets
}

/// The words of files that may hold secrets. Files are not parsed, because they may be invalid.
#[derive(Default)]
pub(crate) struct SecretWords {
    /// The words of all values.
    values: BTreeSet<String>,
    /// Those that are more than an ordinary word in a sentence.
    distinctive: HashSet<String>,
    /// The words of the values that are recognized as secrets.
    recognized: HashSet<String>,
    /// File names and the words of schemas.
    allowed: HashSet<String>,
}

/// A word of an error message.
struct MessageWord<'m> {
    text: &'m str,
    start: usize,
    is_quoted: bool,
    /// Whether a value has this word.
    is_match: bool,
}

impl SecretWords {
    pub(crate) fn add_file(&mut self, text: &str) {
        let text = strip_comments(text);
        for secret in SecretSpans::find(&text).list_secrets(&text) {
            let words = secret.split(|c| is_delimiter(c) || c == '=');
            self.recognized.extend(words.map(|word| trim_syntax(word).to_owned()));
        }
        self.add_values(&text);
    }

    /// Adds only the values that an excerpt of the file would hide.
    pub(crate) fn add_hidden_values(&mut self, text: &str) {
        let source = Source::new("", strip_comments(text));
        let line_count = source.line_starts().len();
        if line_count > MAX_CLASSIFIED_LINES {
            return self.add_file(text);
        }
        let kind = source.classify_for_excerpts();
        let mut masked = MaskedSource::new(&source, kind, KnownSecrets::default());
        for line in 0..line_count {
            for range in masked.find_hidden(source.line_span(line).range(), &[]) {
                // An inline patch has keys of its own.
                self.add_values(&source.text().get(range).unwrap_or_default().replace("\\n", "\n"));
            }
        }
    }

    pub(crate) fn add_values(&mut self, text: &str) {
        for line in text.replace("\\n", " ").lines() {
            let words = list_value_words(line);
            let is_sentence = words.len() >= MIN_SENTENCE_WORDS && !line.contains(['{', '[']);
            for word in words {
                if is_sentence && word.chars().all(|c| c.is_ascii_lowercase()) {
                    self.values.insert(word.to_owned());
                } else {
                    self.add_word(word);
                }
                if let Some((_, value)) = word.split_once('=') {
                    self.add_word(value);
                }
            }
        }
    }

    /// The template of a Secret can spell out a value.
    pub(crate) fn add_template(&mut self, text: &str) {
        let text = strip_comments(text);
        if contains_word(&text, "Secret") {
            let literal: Vec<_> = text.lines().filter(|line| !line.contains("{{")).collect();
            self.add_file(&literal.join("\n"));
        }
    }

    /// An error names an alias, anchor or tag without its indicator, and a template may encode a value.
    fn add_word(&mut self, word: &str) {
        let name = word.trim_start_matches(INDICATORS).trim_end_matches(':');
        let forms = [word.to_owned(), name.to_owned(), STANDARD.encode(word)];
        self.distinctive.extend(forms.clone());
        self.values.extend(forms);
    }

    /// Exempts a word, such as a file name, unless it is a recognized secret too.
    pub(crate) fn allow(&mut self, word: &str) {
        self.allowed.insert(trim_syntax(word).to_owned());
    }

    /// Exempts the property names and the constraints of a JSON Schema.
    pub(crate) fn allow_schema(&mut self, text: &str) {
        let mut pending: Vec<Value> = serde_json::from_str(text).into_iter().collect();
        while let Some(value) = pending.pop() {
            match value {
                Value::Object(fields) => {
                    for (key, field) in fields {
                        self.allow(&key);
                        if !SCHEMA_ANNOTATIONS.contains(&key.as_str()) {
                            pending.push(field);
                        }
                    }
                }
                Value::Array(items) => pending.extend(items),
                scalar => scalar.to_string().split(is_delimiter).for_each(|word| self.allow(word)),
            }
        }
    }

    pub(crate) fn mask(&self, message: &str) -> String {
        // Go quotes a multi-line string with escapes.
        let message = message.replace("\\n", " ");
        let words = self.match_words(&message);
        let mut masked = String::new();
        let mut end = 0;
        let runs = words.chunk_by(|first, second| first.is_match == second.is_match);
        for run in runs.filter(|run| run[0].is_match) {
            // The renderer's own sentences share a word or two with any other.
            let is_value = run.len() >= MIN_SENTENCE_WORDS
                || run.iter().any(|word| word.is_quoted || !self.is_ordinary(word.text));
            for word in run.iter().filter(|word| is_value && !self.is_allowed(word.text)) {
                masked.extend([&message[end..word.start], MASK]);
                end = word.start + word.text.len();
            }
        }
        masked + &message[end..]
    }

    fn match_words<'m>(&self, message: &'m str) -> Vec<MessageWord<'m>> {
        let mut words: Vec<MessageWord<'m>> = Vec::new();
        let mut start = 0;
        for piece in message.split_inclusive(is_delimiter) {
            let text = piece.trim_end_matches(is_delimiter);
            if !text.is_empty() {
                let is_quoted = message[..start].ends_with(QUOTES) && piece.ends_with(QUOTES);
                let is_value = self.is_secret(text)
                    || is_quoted && text.len() >= MIN_PART_LENGTH && self.has_prefix(text)
                    || self.has_generated_part(text);
                let previous = words.last().map_or("", |word| word.text);
                let is_exempt =
                    self.is_position(previous, text) || is_quoted && self.is_allowed(text);
                let is_match = is_value && !is_exempt;
                words.push(MessageWord { text, start, is_quoted, is_match });
            }
            start += piece.len();
        }
        words
    }

    /// Whether a word is the number in `line 3`, or a place such as `templates/shoot.yaml:3:14`.
    fn is_position(&self, previous: &str, word: &str) -> bool {
        let is_number = |text: &str| text.len() <= MAX_LINE_DIGITS && text.parse::<u32>().is_ok();
        let word = word.trim_end_matches(PUNCTUATION);
        match word.split_once(':') {
            Some((path, numbers)) => {
                path.contains('.')
                    && self.is_allowed(split_path(path).1)
                    && numbers.split(':').all(is_number)
            }
            None => matches!(previous, "line" | "column") && is_number(word),
        }
    }

    fn is_allowed(&self, word: &str) -> bool {
        let word = trim_syntax(word);
        !word.is_empty() && self.allowed.contains(word) && !self.recognized.contains(word)
    }

    /// Whether the values have a word only in sentences, such as descriptions.
    fn is_ordinary(&self, word: &str) -> bool {
        let word = word.trim_suffix(PUNCTUATION);
        self.values.contains(word)
            && !self.distinctive.contains(word)
            && !self.recognized.contains(word)
    }

    fn has_prefix(&self, prefix: &str) -> bool {
        let mut following =
            self.values.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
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
            self.values.iter().any(|secret| secret.contains(rest))
        })
    }

    fn is_secret(&self, word: &str) -> bool {
        let trimmed = word.trim_end_matches(PUNCTUATION);
        // Go's YAML errors show only the start of a long value.
        let is_truncated = || word.ends_with("...") && self.has_prefix(trimmed);
        let mut suffixes =
            trimmed.match_indices(['=', ':']).map(|(index, _)| &trimmed[index + 1..]);
        !trimmed.is_empty()
            && (self.values.contains(word)
                || self.values.contains(trimmed)
                || self.values.contains(trimmed.trim_start_matches(INDICATORS))
                    && trimmed.contains(char::is_alphanumeric)
                || is_truncated()
                || suffixes.any(|part| part.len() >= MIN_PART_LENGTH && self.values.contains(part)))
    }
}

fn list_value_words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut previous = "";
    let mut has_key = false;
    for word in line.split(is_delimiter).filter(|word| !word.is_empty()) {
        let key = std::mem::replace(&mut previous, word).trim_end_matches(':');
        // Outside braces a line has one key, and any other colon belongs to its value.
        let is_key = word.ends_with(':') && (!has_key || line.contains('{'));
        has_key |= is_key;
        let is_syntax =
            is_key || matches!(word, "-" | "|" | "|-" | ">" | "true" | "false" | "null");
        if !is_syntax && !STRUCTURAL_KEYS.contains(&key) {
            words.push(word);
        }
    }
    words
}

fn trim_syntax(word: &str) -> &str {
    word.trim_start_matches(INDICATORS).trim_end_matches(PUNCTUATION)
}

fn is_delimiter(character: char) -> bool {
    character.is_whitespace() || "\"'`\\,[]{}()".contains(character)
}
