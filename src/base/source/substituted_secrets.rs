//! Remembers what secret variables have put into a text, where no key may show that it is secret.

use std::ops::Range;
use std::sync::Arc;

/// A shorter value would be found inside unrelated ones.
const MIN_SEARCHED_LENGTH: usize = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct SubstitutedSecrets(Option<Arc<[String]>>);

impl SubstitutedSecrets {
    /// Adds to the secrets of an earlier substitution.
    pub(crate) fn extend(&mut self, mut values: Vec<String>) {
        values.extend_from_slice(self.values());
        values.retain(|value| !value.is_empty());
        if !values.is_empty() {
            self.0 = Some(values.into());
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Whether a value is one of the secrets, or contains one.
    pub(crate) fn occur_in(&self, text: &str) -> bool {
        self.values().iter().any(|value| {
            value == text || value.len() >= MIN_SEARCHED_LENGTH && text.contains(value)
        })
    }

    /// Returns the positions of the secrets in a part of the file.
    pub(crate) fn find_ranges(&self, text: &str) -> Vec<Range<usize>> {
        let mut ranges = Vec::new();
        for value in self.values().iter().filter(|value| value.len() >= MIN_SEARCHED_LENGTH) {
            let starts = text.match_indices(value.as_str()).map(|(start, _)| start);
            ranges.extend(starts.map(|start| start..start + value.len()));
        }
        ranges
    }

    fn values(&self) -> &[String] {
        self.0.as_deref().unwrap_or_default()
    }
}
