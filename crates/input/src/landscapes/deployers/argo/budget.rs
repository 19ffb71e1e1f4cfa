//! Limits the memory that one ApplicationSet can claim. Generators multiply a small input.

use std::hash::{DefaultHasher, Hash, Hasher as _};

use serde_json::{Map, Value};

use crate::landscapes::deployers::argo::unknown::Unknown;

const MAX_BYTES: usize = 96 << 20;
/// What the smallest map allocates.
const MAP_BYTES: usize = 640;
const VALUE_BYTES: usize = 64;

/// The estimated size of what has been generated.
#[derive(Default)]
pub(super) struct MemoryBudget(usize);

impl MemoryBudget {
    pub(crate) fn spend(&mut self, bytes: usize) -> Result<(), Unknown> {
        self.0 = self.0.saturating_add(bytes);
        if self.0 > MAX_BYTES { Err(Unknown::TooLarge) } else { Ok(()) }
    }
}

pub(super) fn measure(value: &Value) -> usize {
    let contents = match value {
        Value::String(text) => text.len(),
        Value::Array(items) => items.iter().map(measure).sum(),
        Value::Object(entries) => measure_map(entries),
        _ => 0,
    };
    VALUE_BYTES + contents
}

pub(super) fn measure_map(entries: &Map<String, Value>) -> usize {
    MAP_BYTES + entries.iter().map(|(key, value)| key.len() + measure(value)).sum::<usize>()
}

/// Stands for a value that is only compared with that of the other revision.
pub(super) fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
