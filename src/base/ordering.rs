//! Sorting and ordered collections that generate little machine code.
//!
//! The standard library compiles a separate sort for every closure, and `collect` into a `BTreeMap`
//! or `BTreeSet` compiles another. These traits give the same results from one shared sort.

use std::cmp::Ordering;

/// Stable sorts that share one implementation.
pub(crate) trait Order<T> {
    /// Equivalent to `sort_by`.
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Equivalent to `sort_by_key`.
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let indices = sorted_indices(self.len(), &mut |left, right| {
            compare(&self[left], &self[right])
        });
        permute(indices, &mut |left, right| self.swap(left, right));
    }
}

/// The indices in sorted order. Empty if the elements are already sorted.
fn sorted_indices(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut indices: Vec<usize> = (0..length).collect();
    indices.sort_by(|left, right| compare(*left, *right));
    indices
}

/// Moves the element at `sources[index]` to `index`, one cycle of the permutation at a time.
fn permute(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut index = start;
        loop {
            let source = std::mem::replace(&mut sources[index], index);
            if source == start {
                break;
            }
            swap(index, source);
            index = source;
        }
    }
}

/// Builds a `BTreeMap` or `BTreeSet` by insertion.
pub(crate) trait CollectOrdered: Iterator + Sized {
    /// Equivalent to `collect`: the last value of a duplicate key wins.
    fn collect_ordered<C: Default + Extend<Self::Item> + FromIterator<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> CollectOrdered for I {}

#[cfg(test)]
mod tests {
    use super::Order as _;

    #[test]
    fn agrees_with_the_standard_stable_sort() {
        let mut random = fastrand::Rng::with_seed(1);
        for length in 0..100 {
            let mut actual: Vec<_> = (0..length).map(|index| (random.u8(..9), index)).collect();
            let mut expected = actual.clone();
            actual.order_by_key(|pair| pair.0);
            expected.sort_by_key(|pair| pair.0);
            assert_eq!(actual, expected);
        }
    }
}
