//! Counts the scalars in objects, to see which values an edit has put there.

use std::collections::BTreeMap;

use cpcap_analysis::probes::outcome::ChangedFields;
use serde_json::Value;

/// How often each scalar occurs, by value and key.
#[derive(Default)]
pub(crate) struct Scalars(BTreeMap<String, BTreeMap<String, usize>>);

impl Scalars {
    /// Returns the values that the objects have lost, and not only moved.
    pub(crate) fn find_lost(changed: &ChangedFields) -> Self {
        let mut counts: BTreeMap<_, isize> = BTreeMap::new();
        for (fields, sign) in [(&changed.removed, 1), (&changed.added, -1)] {
            for field in fields {
                *counts.entry((field.key(), &field.text)).or_default() += sign;
            }
        }
        let mut lost = Self::default();
        for ((key, text), count) in counts {
            (0..count).for_each(|_| lost.add_text(key, text.clone()));
        }
        lost
    }

    /// An empty collection does not count.
    pub(crate) fn add(&mut self, key: &str, leaf: &Value) {
        if !leaf.is_array() && !leaf.is_object() {
            self.add_text(key, format_scalar(leaf));
        }
    }

    fn add_text(&mut self, key: &str, text: String) {
        *self.0.entry(text).or_default().entry(key.to_owned()).or_default() += 1;
    }

    pub(crate) fn has_text(&self, text: &str) -> bool {
        self.0.contains_key(text)
    }

    pub(crate) fn has_entry(&self, key: &str, value: &Value) -> bool {
        self.0.get(&format_scalar(value)).is_some_and(|keys| keys.contains_key(key))
    }

    /// Returns whether these scalars have one of the `written` ones as often as it was written. A
    /// template may rename its key, but then no other key may account for the value.
    pub(crate) fn confirm(&self, key: &str, value: &Value, written: &Self) -> bool {
        let value = format_scalar(value);
        let Some((found, written)) = self.0.get(&value).zip(written.0.get(&value)) else {
            return false;
        };
        let count = written.get(key).copied();
        found.get(key).copied() >= count
            || written.len() == 1 && Some(found.values().sum()) >= count
    }
}

fn format_scalar(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
