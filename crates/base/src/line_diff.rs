//! Compares two lists of lines in near-linear time.
//!
//! Myers' algorithm is quadratic when most lines change, as in a migration. Large inputs are
//! therefore split at lines that occur once on each side, and only the pieces are diffed.

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use similar::algorithms::{Capture, Compact, Replace, patience};
use similar::{ChangeTag, DiffOp, DiffTag};

/// The largest piece that is diffed directly, in lines of both sides.
const MAX_PIECE: usize = 1000;
/// After this many splits, pieces are halved instead. The diff stays correct but may be longer.
const MAX_DEPTH: usize = 4;
/// With more lines that only one side has, a piece is diffed without them. Below that, they are
/// cheap, and help to place the edges of a hunk.
const MAX_UNSHARED: usize = 100;

pub type DiffLine<'a> = (ChangeTag, &'a str);

/// Returns every line of both sides in order, with what happens to it.
pub fn diff_lines<'a>(old: &[&'a str], new: &[&'a str]) -> Vec<DiffLine<'a>> {
    let mut lines = Vec::new();
    diff_piece(old, new, 0, &mut lines);
    lines
}

/// Lines that were replaced, as indices into both sides.
#[derive(Clone, Debug)]
pub struct Hunk {
    pub old: Range<usize>,
    pub new: Range<usize>,
}

pub fn list_hunks(old: &[&str], new: &[&str]) -> Vec<Hunk> {
    let mut hunks = Vec::new();
    let mut run = Hunk { old: 0..0, new: 0..0 };
    let is_equal = |line: &DiffLine<'_>| line.0 == ChangeTag::Equal;
    for lines in diff_lines(old, new).chunk_by(|left, right| is_equal(left) == is_equal(right)) {
        let count_without = |tag| lines.iter().filter(|line| line.0 != tag).count();
        run.old = run.old.end..run.old.end + count_without(ChangeTag::Insert);
        run.new = run.new.end..run.new.end + count_without(ChangeTag::Delete);
        hunks.extend((!is_equal(&lines[0])).then(|| run.clone()));
    }
    hunks
}

/// Returns the new index of a line, unless it has changed.
pub fn follow_line(hunks: &[Hunk], line: usize) -> Option<usize> {
    match hunks[..hunks.partition_point(|hunk| hunk.old.start <= line)].last() {
        Some(hunk) => Some(hunk.new.end + line.checked_sub(hunk.old.end)?),
        None => Some(line),
    }
}

fn diff_piece<'a>(old: &[&'a str], new: &[&'a str], depth: usize, lines: &mut Vec<DiffLine<'a>>) {
    let unchanged = |line: &&'a str| (ChangeTag::Equal, *line);
    if old != new && old.len() + new.len() <= MAX_PIECE {
        diff_directly(old, new, lines);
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

fn diff_directly<'a>(old: &[&'a str], new: &[&'a str], lines: &mut Vec<DiffLine<'a>>) {
    let (old_indices, old_shared) = list_shared_lines(old, new);
    let (new_indices, new_shared) = list_shared_lines(new, old);
    let unshared = old.len() + new.len() - old_shared.len() - new_shared.len();
    if unshared <= MAX_UNSHARED {
        for operation in list_operations(old, new) {
            lines.extend(
                operation.iter_changes(old, new).map(|change| (change.tag(), change.value())),
            );
        }
        return;
    }
    let matches = list_operations(&old_shared, &new_shared)
        .into_iter()
        .filter(|operation| operation.tag() == DiffTag::Equal)
        .flat_map(|operation| operation.old_range().zip(operation.new_range()))
        .map(|(old, new)| (old_indices[old], new_indices[new]));
    let mut start = (0, 0);
    for end in matches.chain([(old.len(), new.len())]) {
        lines.extend(old[start.0..end.0].iter().map(|line| (ChangeTag::Delete, *line)));
        lines.extend(new[start.1..end.1].iter().map(|line| (ChangeTag::Insert, *line)));
        lines.extend(old.get(end.0).map(|line| (ChangeTag::Equal, *line)));
        start = (end.0 + 1, end.1 + 1);
    }
}

/// The shorter calls of `similar` select the algorithm at run time, and so compile all six.
fn list_operations(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    let mut hook = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = patience::diff(&mut hook, old, 0..old.len(), new, 0..new.len());
    hook.into_inner().into_inner().into_ops()
}

/// Returns the `lines` that `other` has too, and their indices.
fn list_shared_lines<'a>(lines: &[&'a str], other: &[&str]) -> (Vec<usize>, Vec<&'a str>) {
    let other: HashSet<&str> = other.iter().copied().collect();
    lines.iter().copied().enumerate().filter(|(_, line)| other.contains(line)).unzip()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rewrite_keeps_the_common_lines_and_both_sides() {
        for count in [10, 200, 2000] {
            let write = |side: &str, repeats: usize| {
                let entry =
                    |n| format!("{}entry {n}\n}}\n", format!("{side} {n}\n").repeat(repeats));
                (0..count / 2).map(entry).collect::<Vec<_>>().concat() + side
            };
            let (old, new) = (write("old", 1), write("new", 2));
            let (old, new) = (Vec::from_iter(old.lines()), Vec::from_iter(new.lines()));
            let diff = diff_lines(&old, &new);
            let without = |tag| -> Vec<_> {
                diff.iter().filter(|line| line.0 != tag).map(|line| line.1).collect()
            };
            assert_eq!(without(ChangeTag::Insert), old);
            assert_eq!(without(ChangeTag::Delete), new);
            assert_eq!(diff.len() - without(ChangeTag::Equal).len(), count);
        }
    }
}
