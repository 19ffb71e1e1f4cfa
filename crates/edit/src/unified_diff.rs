//! Formats an edit as a unified diff.

use std::ops::Range;

use cpcap_base::line_diff::{DiffLine, diff_lines};
use cpcap_base::secrets::{SecretSpans, find_unknown_values};
use cpcap_base::source::Source;
use similar::ChangeTag;

const CONTEXT_LINES: usize = 3;

pub struct UnifiedDiff {
    /// The hunks, without the file header.
    pub hunks: String,
    /// Whether a hunk ends without context before the end of the file, which `git apply` accepts
    /// only with `--unidiff-zero`.
    pub lacks_context: bool,
    /// Whether a changed line is masked, so that the patch does not apply.
    pub hides_changes: bool,
}

/// Compares a file with its new text. The context of a hunk stops at each line with a value to
/// hide, because a masked line would not apply.
pub fn unified_diff(source: &Source, new: &str) -> UnifiedDiff {
    let mut old_secrecy = classify_lines(source, source.text()).into_iter();
    let mut new_secrecy = classify_lines(source, new).into_iter();
    let [old, new] =
        [source.text(), new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old, &new);
    let is_secret: Vec<Option<bool>> = lines
        .iter()
        .map(|(tag, _)| match tag {
            ChangeTag::Delete => old_secrecy.next(),
            ChangeTag::Insert => new_secrecy.next(),
            ChangeTag::Equal => old_secrecy.next().max(new_secrecy.next()),
        })
        .collect();
    let is_context = select_context(source, &lines, &is_secret);
    format_hunks(&lines, &is_context, &is_secret)
}

/// Returns the hunks for two texts that have no secrets, with up to three lines of `context`.
pub fn diff_public_texts(old: &str, new: &str, context: usize) -> String {
    let [old, new] = [old, new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old, &new);
    format_hunks(&lines, &find_context(&lines, context), &vec![None; lines.len()]).hunks
}

fn format_hunks(
    lines: &[DiffLine<'_>],
    is_context: &[bool],
    is_secret: &[Option<bool>],
) -> UnifiedDiff {
    let changed = (0..lines.len()).filter(|index| lines[*index].0 != ChangeTag::Equal);
    let mut diff = UnifiedDiff { hunks: String::new(), lacks_context: false, hides_changes: false };
    let mut inserted = 0;
    let mut deleted = 0;
    for range in add_context(changed, is_context) {
        let hunk = &lines[range.clone()];
        let count = |tag: ChangeTag| hunk.iter().filter(|line| line.0 == tag).count();
        let insertions = count(ChangeTag::Insert);
        let deletions = count(ChangeTag::Delete);
        diff.hunks += &format!(
            "@@ -{} +{} @@\n",
            hunk_range(range.start - inserted, hunk.len() - insertions),
            hunk_range(range.start - deleted, hunk.len() - deletions)
        );
        diff.lacks_context |= range.end < lines.len() && !is_context[range.end - 1];
        inserted += insertions;
        deleted += deletions;
        for ((tag, line), is_secret) in hunk.iter().zip(&is_secret[range]) {
            if *is_secret == Some(true) {
                diff.hides_changes = true;
                diff.hunks += &format!("{tag}(hidden)\n");
                continue;
            }
            diff.hunks += &format!("{tag}{line}");
            if !line.ends_with('\n') {
                diff.hunks += "\n\\ No newline at end of file\n";
            }
        }
    }
    diff
}

/// Returns whether each line of the old or the new text of a file has a secret.
fn classify_lines(source: &Source, text: &str) -> Vec<bool> {
    let mut secrets = SecretSpans::find(text);
    secrets.extend(source.known_secrets.find_ranges(text));
    let mut start = 0;
    let classify = |line: &str| {
        start += line.len();
        secrets.overlap(start - line.len()..start)
    };
    text.split_inclusive('\n').map(classify).collect()
}

/// Returns whether each line is near a change, and may be shown as its context.
fn select_context(
    source: &Source,
    lines: &[DiffLine<'_>],
    is_secret: &[Option<bool>],
) -> Vec<bool> {
    let kind = source.classify_for_excerpts();
    let mut is_near = find_context(lines, CONTEXT_LINES);
    let mut start = 0;
    for (index, (tag, line)) in lines.iter().enumerate() {
        is_near[index] = is_near[index]
            && is_secret[index] == Some(false)
            && find_unknown_values(source.text(), start..start + line.trim_end().len(), kind)
                .is_empty();
        if *tag != ChangeTag::Insert {
            start += line.len();
        }
    }
    is_near
}

/// Returns whether each line is unchanged, and within `distance` of a change.
fn find_context(lines: &[DiffLine<'_>], distance: usize) -> Vec<bool> {
    let is_equal = |line: &DiffLine<'_>| line.0 == ChangeTag::Equal;
    let is_context = |index: usize| {
        let near = &lines[index.saturating_sub(distance)..lines.len().min(index + distance + 1)];
        is_equal(&lines[index]) && !near.iter().all(is_equal)
    };
    (0..lines.len()).map(is_context).collect()
}

/// Extends each changed line by its context, and merges the ranges that touch.
fn add_context(changed: impl Iterator<Item = usize>, is_context: &[bool]) -> Vec<Range<usize>> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for index in changed {
        let before = is_context[..index].iter().rev().take(CONTEXT_LINES);
        let after = is_context[index + 1..].iter().take(CONTEXT_LINES);
        let start = index - before.take_while(|shown| **shown).count();
        let end = index + 1 + after.take_while(|shown| **shown).count();
        match ranges.last_mut() {
            Some(last) if start <= last.end => last.end = end,
            _ => ranges.push(start..end),
        }
    }
    ranges
}

fn hunk_range(start: usize, length: usize) -> String {
    match length {
        0 => format!("{start},0"),
        1 => (start + 1).to_string(),
        _ => format!("{},{length}", start + 1),
    }
}
