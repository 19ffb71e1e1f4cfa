//! Compares two lists of lines in near-linear time.
//!
//! Myers' algorithm is quadratic when most lines change, as in a migration. Large inputs are
//! therefore split at lines that occur once on each side, and only the pieces are diffed.

use std::collections::HashMap;

use similar::{Algorithm, ChangeTag, capture_diff_slices};

/// The largest piece that is diffed directly, in lines of both sides.
const MAX_PIECE: usize = 1000;
/// After this many splits, pieces are halved instead. The diff stays correct but may be longer.
const MAX_DEPTH: usize = 4;

pub(crate) type DiffLine<'a> = (ChangeTag, &'a str);

/// Returns every line of both sides in order, with what happens to it.
pub(crate) fn diff_lines<'a>(old: &[&'a str], new: &[&'a str]) -> Vec<DiffLine<'a>> {
    let mut lines = Vec::new();
    diff_piece(old, new, 0, &mut lines);
    lines
}

fn diff_piece<'a>(old: &[&'a str], new: &[&'a str], depth: usize, lines: &mut Vec<DiffLine<'a>>) {
    let unchanged = |line: &&'a str| (ChangeTag::Equal, *line);
    if old != new && old.len() + new.len() <= MAX_PIECE {
        for operation in capture_diff_slices(Algorithm::Patience, old, new) {
            lines.extend(
                operation.iter_changes(old, new).map(|change| (change.tag(), change.value())),
            );
        }
        return;
    }
    let prefix = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    lines.extend(old[..prefix].iter().map(unchanged));
    let old = &old[prefix..];
    let new = &new[prefix..];
    let suffix = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
    let (old, tail) = old.split_at(old.len() - suffix);
    let new = &new[..new.len() - suffix];
    if old != new {
        let mut splits = if depth < MAX_DEPTH { common_unique_lines(old, new) } else { Vec::new() };
        if splits.is_empty() && old.len() + new.len() > MAX_PIECE {
            splits.push((old.len() / 2, new.len() / 2));
        }
        splits.push((old.len(), new.len()));
        let mut start = (0, 0);
        for end in splits {
            diff_piece(&old[start.0..end.0], &new[start.1..end.1], depth + 1, lines);
            start = end;
        }
    }
    lines.extend(tail.iter().map(unchanged));
}

/// Returns the indices of the longest common subsequence of lines that are unique on both sides.
fn common_unique_lines(old: &[&str], new: &[&str]) -> Vec<(usize, usize)> {
    let mut occurrences: HashMap<&str, ([usize; 2], usize)> = HashMap::new();
    for (side, lines) in [old, new].into_iter().enumerate() {
        for (index, line) in lines.iter().enumerate() {
            let (counts, last_index) = occurrences.entry(line).or_default();
            counts[side] += 1;
            *last_index = index;
        }
    }
    // Patience sorting: `tails[n]` ends the best sequence of length n + 1.
    let mut tails: Vec<(usize, usize)> = Vec::new();
    let mut previous = vec![None; old.len()];
    for (old_index, line) in old.iter().enumerate() {
        let ([1, 1], new_index) = occurrences[line] else {
            continue;
        };
        let length = tails.partition_point(|tail| tail.1 < new_index);
        previous[old_index] = tails[..length].last().copied();
        match tails.get_mut(length) {
            Some(tail) => *tail = (old_index, new_index),
            None => tails.push((old_index, new_index)),
        }
    }
    let mut sequence: Vec<_> =
        std::iter::successors(tails.last().copied(), |pair| previous[pair.0]).collect();
    sequence.reverse();
    sequence
}
