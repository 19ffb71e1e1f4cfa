//! Matches the members of two revisions of a collection: documents, map entries or list items.
//!
//! A comparison of two YAML trees chooses what identifies a member, and what a difference means.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;

pub struct Pairing<K, T> {
    /// The members of the new revision, in its order.
    pub members: Vec<PairedMember<K, T>>,
    /// The members that only the old revision has, in its order.
    pub removed: Vec<(K, T)>,
}

pub struct PairedMember<K, T> {
    pub key: K,
    /// `None` if the member was added.
    pub old: Option<T>,
    pub new: T,
}

/// Pairs the members that have equal keys. If `old` repeats a key, its last member is used.
pub fn pair_by_key<K: Copy + Eq + Hash, T: Copy>(old: &[(K, T)], new: &[(K, T)]) -> Pairing<K, T> {
    let old_members: HashMap<K, T> = old.iter().copied().collect();
    let new_keys: HashSet<K> = new.iter().map(|(key, _)| *key).collect();
    Pairing {
        members: new
            .iter()
            .map(|&(key, new)| PairedMember { key, old: old_members.get(&key).copied(), new })
            .collect(),
        removed: old.iter().filter(|(key, _)| !new_keys.contains(key)).copied().collect(),
    }
}

/// Makes each key unique by adding the number of earlier members that have the same one.
pub fn number_repeats<K: Copy + Eq + Hash, T>(
    members: impl Iterator<Item = (K, T)>,
) -> Vec<((K, usize), T)> {
    let mut counts: HashMap<K, usize> = HashMap::new();
    let mut numbered = Vec::new();
    for (key, member) in members {
        let count = counts.entry(key).or_default();
        numbered.push(((key, *count), member));
        *count += 1;
    }
    numbered
}

/// Returns the `texts` that remain if each of `others` removes an equal one.
pub fn subtract<'t>(texts: &[&'t str], others: &[&str]) -> Vec<&'t str> {
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for other in others {
        *counts.entry(other).or_default() += 1;
    }
    let mut remaining = Vec::new();
    for text in texts {
        match counts.get_mut(text) {
            Some(count @ 1..) => *count -= 1,
            _ => remaining.push(*text),
        }
    }
    remaining
}
