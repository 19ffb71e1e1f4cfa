//! Groups values that have equal keys.

use crate::sort::number_groups;

/// Groups values by key, in order of first appearance.
pub fn group_by_key<K: Ord, T>(entries: impl IntoIterator<Item = (K, T)>) -> Vec<(K, Vec<T>)> {
    let entries: Vec<(K, T)> = entries.into_iter().collect();
    let numbers =
        number_groups(entries.len(), &mut |left, right| entries[left].0.cmp(&entries[right].0));
    let mut groups: Vec<(K, Vec<T>)> = Vec::new();
    for (index, (key, value)) in entries.into_iter().enumerate() {
        match groups.get_mut(numbers[index]) {
            Some((_, values)) => values.push(value),
            None => groups.push((key, vec![value])),
        }
    }
    groups
}
