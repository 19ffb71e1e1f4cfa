//! Unique strings that stand in for edited values, so that one render shows where all of them go.

use std::hash::{BuildHasher as _, RandomState};

use serde_json::Value;

pub(crate) struct Markers {
    /// Random, so that a manifest cannot contain a marker.
    prefix: String,
    /// The replaced values, by the number of their marker.
    originals: Vec<Value>,
}

impl Markers {
    pub(crate) fn new() -> Self {
        let random = RandomState::new().hash_one(());
        Self { prefix: format!("cpcap-{random:x}-"), originals: Vec::new() }
    }

    pub(crate) fn count(&self) -> usize {
        self.originals.len()
    }

    /// Replaces each scalar and each empty collection with the next marker.
    pub(crate) fn mark(&mut self, value: &mut Value) {
        match value {
            Value::Array(items) if !items.is_empty() => {
                items.iter_mut().for_each(|item| self.mark(item));
            }
            Value::Object(entries) if !entries.is_empty() => {
                entries.values_mut().for_each(|item| self.mark(item));
            }
            _ => {
                let marker = format!("{}{}", self.prefix, self.count());
                self.originals.push(std::mem::replace(value, marker.into()));
            }
        }
    }

    /// Puts the original values back, and adds the numbers of their markers to `found`.
    pub(crate) fn restore(&self, value: &mut Value, found: &mut Vec<usize>) {
        match value {
            Value::Array(items) => items.iter_mut().for_each(|item| self.restore(item, found)),
            Value::Object(entries) => {
                entries.values_mut().for_each(|item| self.restore(item, found));
            }
            Value::String(text) => {
                if let Some(Ok(number)) = text.strip_prefix(&self.prefix).map(str::parse::<usize>)
                    && let Some(original) = self.originals.get(number)
                {
                    *value = original.clone();
                    found.push(number);
                }
            }
            _ => {}
        }
    }
}
