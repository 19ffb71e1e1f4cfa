//! Sorting that is compiled once.
//!
//! The standard library compiles its sort again for every closure, which is about 25 functions each
//! time. These methods sort indexes through one shared instance, and then move the elements.

use std::cmp::Ordering;

/// Replacements for `sort_by` and `sort_by_key`.
pub trait StableSort<T> {
    fn stable_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn stable_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.stable_sort_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> StableSort<T> for [T] {
    fn stable_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        if self.len() < 2 {
            return;
        }
        let order = sort_indexes(self.len(), &mut |left, right| compare(&self[left], &self[right]));
        apply_order(order, &mut |left, right| self.swap(left, right));
    }
}

/// For each position in the sorted slice, the index of the element that belongs there.
#[allow(clippy::disallowed_methods, reason = "the shared instance")]
fn sort_indexes(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..length).collect();
    order.sort_by(|left, right| compare(*left, *right));
    order
}

/// Gives equal elements the same number. The numbers count from zero, in order of first appearance.
pub(crate) fn number_groups(
    length: usize,
    compare: &mut dyn FnMut(usize, usize) -> Ordering,
) -> Vec<usize> {
    let order = sort_indexes(length, compare);
    let mut numbers = vec![0; length];
    for group in order.chunk_by(|left, right| compare(*left, *right).is_eq()) {
        for &index in group {
            numbers[index] = group[0];
        }
    }
    // Each element now refers to the first one of its group, which is numbered before it.
    let mut count = 0;
    for index in 0..length {
        if numbers[index] == index {
            numbers[index] = count;
            count += 1;
        } else {
            numbers[index] = numbers[numbers[index]];
        }
    }
    numbers
}

/// Calls `swap` until each position `n` holds the element that was at `order[n]`.
pub fn apply_order(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    // Follow each cycle, and mark finished positions with their own index.
    for start in 0..order.len() {
        let mut position = start;
        loop {
            let source = std::mem::replace(&mut order[position], position);
            if source == start || source == position {
                break;
            }
            swap(position, source);
            position = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::StableSort as _;

    #[test]
    #[allow(clippy::disallowed_methods, reason = "the reference")]
    fn agrees_with_the_standard_sort() {
        let mut rng = fastrand::Rng::with_seed(1);
        for length in 0..200 {
            let mut actual: Vec<_> = (0..length).map(|index| (rng.u8(..20), index)).collect();
            let mut expected = actual.clone();
            actual.stable_sort_by_key(|(key, _)| *key);
            expected.sort_by_key(|(key, _)| *key);
            assert_eq!(actual, expected);
        }
    }
}
