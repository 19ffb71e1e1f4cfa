//! A thread-safe cache that grows only as far as it is useful.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// The number of entries that are stored before the first hit.
const INITIAL_CAPACITY: usize = 4;
/// The number of misses after which one more entry is stored.
const MISSES_PER_ENTRY: usize = 16;

/// Caches the results of a pure function. Each hit allows one more entry, so hundreds of profiles
/// with a few dissimilar Shoots each do not fill memory with results that are never reused.
#[derive(Debug)]
pub struct Memo<K, V>(Mutex<MemoState<K, V>>);

#[derive(Debug)]
struct MemoState<K, V> {
    entries: BTreeMap<K, V>,
    /// The initial capacity, plus one for each hit.
    capacity: usize,
    misses: usize,
}

impl<K: Ord, V: Clone> Default for Memo<K, V> {
    fn default() -> Self {
        Self::with_capacity(INITIAL_CAPACITY)
    }
}

impl<K: Ord, V: Clone> Memo<K, V> {
    /// Stores this many entries before the first hit, which suits small results.
    pub fn with_capacity(capacity: usize) -> Self {
        Self(Mutex::new(MemoState { entries: BTreeMap::new(), capacity, misses: 0 }))
    }

    /// Stores every result, which suits keys that are known to recur.
    pub fn unbounded() -> Self {
        Self::with_capacity(usize::MAX / 2)
    }

    pub fn get_or_compute(&self, key: K, compute: impl FnOnce() -> V) -> V {
        let lock = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let mut state = lock();
        if let Some(value) = state.entries.get(&key).cloned() {
            state.capacity += 1;
            return value;
        }
        state.misses += 1;
        let has_space = state.entries.len() < state.capacity + state.misses / MISSES_PER_ENTRY;
        // Threads may duplicate work, but do not block each other.
        drop(state);
        let value = compute();
        if has_space {
            lock().entries.insert(key, value.clone());
        }
        value
    }
}

#[cfg(test)]
mod tests {
    use super::Memo;

    #[test]
    fn recurring_keys_are_cached_even_after_unique_ones() {
        let memo = Memo::default();
        let mut calls = 0;
        for key in (100..200).chain((0..30).cycle().take(3000)) {
            let value = memo.get_or_compute(key, || {
                calls += 1;
                key * 2
            });
            assert_eq!(value, key * 2);
        }
        assert!((131..300).contains(&calls), "{calls}");
    }
}
