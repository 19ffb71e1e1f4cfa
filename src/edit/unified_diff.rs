//! Formats an edit as a unified diff.

use std::collections::HashSet;
use std::ops::Range;

use similar::ChangeTag;

use super::secret_lines::find_secret_values;
use crate::base::line_diff::diff_lines;

const CONTEXT_LINES: usize = 3;

pub(crate) struct UnifiedDiff {
    /// The hunks, without the file header.
    pub hunks: String,
    /// Whether a hunk ends without context before the end of the file, which `git apply` accepts
    /// only with `--unidiff-zero`.
    pub lacks_context: bool,
    /// Whether a changed line is masked, so that the patch does not apply.
    pub hides_changes: bool,
}

/// Compares two texts. The context of a hunk stops at each line of `old` that is marked `hidden`,
/// because a masked line would not apply.
pub(crate) fn unified_diff(old: &str, new: &str, hidden: &[bool]) -> UnifiedDiff {
    let secrets: HashSet<&str> = [old, new]
        .into_iter()
        .flat_map(|text| text.split_inclusive('\n').zip(find_secret_values(text)))
        .filter_map(|(line, is_secret)| is_secret.then_some(line))
        .collect();
    let [old, new] = [old, new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old, &new);
    let mut hidden = hidden.iter();
    let is_context: Vec<bool> = lines
        .iter()
        .map(|(tag, _)| {
            let is_hidden = *tag != ChangeTag::Insert && hidden.next() == Some(&true);
            *tag == ChangeTag::Equal && !is_hidden
        })
        .collect();
    let changed = (0..lines.len()).filter(|index| lines[*index].0 != ChangeTag::Equal);
    let mut diff = UnifiedDiff { hunks: String::new(), lacks_context: false, hides_changes: false };
    let mut inserted = 0;
    let mut deleted = 0;
    for range in add_context(changed, &is_context) {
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
        for (tag, line) in hunk {
            if *tag != ChangeTag::Equal && secrets.contains(line) {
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
