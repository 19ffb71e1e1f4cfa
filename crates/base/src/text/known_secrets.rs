//! Remembers what Secrets and secret variables have put into a text, where no key may show that it
//! is secret.

use std::ops::Range;
use std::sync::Arc;

use crate::sort::StableSort as _;

/// A shorter value would be found inside unrelated ones.
pub(crate) const MIN_SEARCHED_LENGTH: usize = 4;
/// A report's own words are shorter than this, or have only letters.
const MIN_DISTINCTIVE_LENGTH: usize = 6;
const MAX_WORD_LENGTH: usize = 15;

/// The values are sorted by length, so that one that contains another comes first.
#[derive(Clone, Debug, Default)]
pub struct KnownSecrets(Option<Arc<[String]>>);

impl KnownSecrets {
    pub fn extend(&mut self, mut values: Vec<String>) {
        values.extend_from_slice(self.values());
        values.retain(|value| !value.is_empty());
        values.stable_sort_by(|left, right| right.len().cmp(&left.len()).then(left.cmp(right)));
        values.dedup();
        self.0 = (!values.is_empty()).then(|| values.into());
    }

    pub(crate) fn without(&self, is_public: impl Fn(&str) -> bool) -> Self {
        let mut secrets = Self::default();
        if !self.is_empty() {
            secrets
                .extend(self.values().iter().filter(|value| !is_public(value)).cloned().collect());
        }
        secrets
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Whether a value is one of the secrets, or contains one.
    pub fn occur_in(&self, text: &str) -> bool {
        self.values().iter().any(|value| value == text || find_value(value, text).next().is_some())
    }

    /// Returns the positions of the secrets in a part of the file.
    pub fn find_ranges(&self, text: &str) -> Vec<Range<usize>> {
        self.values().iter().flat_map(|value| find_value(value, text)).collect()
    }

    /// Drops the secrets that could be one of cpcap's own words, numbers or field paths.
    pub fn keep_distinctive(&self) -> Self {
        self.without(|value| {
            value.len() < MIN_DISTINCTIVE_LENGTH
                || is_word(value)
                || value.parse::<f64>().is_ok()
                || !value.starts_with(char::is_alphanumeric)
        })
    }

    pub fn values(&self) -> &[String] {
        self.0.as_deref().unwrap_or_default()
    }
}

fn is_word(value: &str) -> bool {
    value.len() <= MAX_WORD_LENGTH && value.chars().all(char::is_alphabetic)
}

/// An ordinary word does not count as a part of a longer one.
fn find_value<'t>(value: &'t str, text: &'t str) -> impl Iterator<Item = Range<usize>> + 't {
    let searched = if value.len() >= MIN_SEARCHED_LENGTH { text } else { "" };
    let ranges = searched.match_indices(value).map(|(start, _)| start..start + value.len());
    ranges.filter(move |range| {
        !is_word(value)
            || !text[..range.start].ends_with(char::is_alphabetic)
                && !text[range.end..].starts_with(char::is_alphabetic)
    })
}
