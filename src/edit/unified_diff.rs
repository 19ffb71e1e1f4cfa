//! Formats an edit as a unified diff in near-linear time.
//!
//! Myers' algorithm is quadratic when most lines change, as in a migration. Large inputs are
//! therefore split at lines that occur once on each side, and only the pieces are diffed.

use std::collections::HashMap;

use similar::{Algorithm, ChangeTag, capture_diff_slices};

const CONTEXT_LINES: usize = 3;
/// The largest piece that is diffed directly, in lines of both sides.
const MAX_PIECE: usize = 1000;
/// After this many splits, pieces are halved instead. The diff stays correct but may be longer.
const MAX_DEPTH: usize = 4;

type DiffLine<'a> = (ChangeTag, &'a str);

/// Returns the hunks of a unified diff, without the file header.
pub(crate) fn unified_diff(old: &str, new: &str) -> String {
    let [old, new] = [old, new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let mut lines = Vec::new();
    diff_lines(&old, &new, 0, &mut lines);
    let changed: Vec<usize> = (0..lines.len())
        .filter(|index| lines[*index].0 != ChangeTag::Equal)
        .collect();
    let mut text = String::new();
    let (mut inserted, mut deleted) = (0, 0);
    for group in changed.chunk_by(|previous, next| next - previous <= 2 * CONTEXT_LINES + 1) {
        let start = group[0].saturating_sub(CONTEXT_LINES);
        let hunk = &lines[start..lines.len().min(group[group.len() - 1] + CONTEXT_LINES + 1)];
        let insertions = hunk
            .iter()
            .filter(|line| line.0 == ChangeTag::Insert)
            .count();
        let deletions = group.len() - insertions;
        text += &format!(
            "@@ -{} +{} @@\n",
            hunk_range(start - inserted, hunk.len() - insertions),
            hunk_range(start - deleted, hunk.len() - deletions)
        );
        inserted += insertions;
        deleted += deletions;
        for (tag, line) in hunk {
            text += &format!("{tag}{line}");
            if !line.ends_with('\n') {
                text += "\n\\ No newline at end of file\n";
            }
        }
    }
    text
}

fn hunk_range(start: usize, length: usize) -> String {
    match length {
        0 => format!("{start},0"),
        1 => (start + 1).to_string(),
        _ => format!("{},{length}", start + 1),
    }
}

fn diff_lines<'a>(old: &[&'a str], new: &[&'a str], depth: usize, lines: &mut Vec<DiffLine<'a>>) {
    let unchanged = |line: &&'a str| (ChangeTag::Equal, *line);
    if old != new && old.len() + new.len() <= MAX_PIECE {
        for operation in capture_diff_slices(Algorithm::Patience, old, new) {
            lines.extend(
                operation
                    .iter_changes(old, new)
                    .map(|change| (change.tag(), change.value())),
            );
        }
        return;
    }
    let prefix = old
        .iter()
        .zip(new)
        .take_while(|(old, new)| old == new)
        .count();
    lines.extend(old[..prefix].iter().map(unchanged));
    let (old, new) = (&old[prefix..], &new[prefix..]);
    let suffix = old
        .iter()
        .rev()
        .zip(new.iter().rev())
        .take_while(|(old, new)| old == new)
        .count();
    let ((old, tail), new) = (old.split_at(old.len() - suffix), &new[..new.len() - suffix]);
    if old != new {
        let mut splits = if depth < MAX_DEPTH {
            common_unique_lines(old, new)
        } else {
            Vec::new()
        };
        if splits.is_empty() && old.len() + new.len() > MAX_PIECE {
            splits.push((old.len() / 2, new.len() / 2));
        }
        splits.push((old.len(), new.len()));
        let mut start = (0, 0);
        for end in splits {
            diff_lines(&old[start.0..end.0], &new[start.1..end.1], depth + 1, lines);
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
