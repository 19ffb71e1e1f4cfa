//! Formats an edit as a unified diff.

use std::ops::Range;

use similar::ChangeTag;

use crate::base::line_diff::diff_lines;
use crate::base::secrets::{LineSecrecy, SecretSpans};
use crate::base::source::Source;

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

/// Compares a file with its new text. The context of a hunk stops at each line that may hold a
/// secret, because a masked line would not apply.
pub(crate) fn unified_diff(source: &Source, new: &str) -> UnifiedDiff {
    // The secrets of a chart are in its values, under any key.
    let is_confidential = source.is_confidential && !source.is_chart_template;
    let classify = |text: &str| SecretSpans::find(text, is_confidential).classify_lines(text);
    let mut old_secrecy = classify(source.text()).into_iter();
    let mut new_secrecy = classify(new).into_iter();
    let [old, new] =
        [source.text(), new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old, &new);
    let secrecy: Vec<Option<LineSecrecy>> = lines
        .iter()
        .map(|(tag, _)| match tag {
            ChangeTag::Delete => old_secrecy.next(),
            ChangeTag::Insert => new_secrecy.next(),
            ChangeTag::Equal => old_secrecy.next().max(new_secrecy.next()),
        })
        .collect();
    let is_context: Vec<bool> = lines
        .iter()
        .zip(&secrecy)
        .map(|((tag, _), secrecy)| {
            *tag == ChangeTag::Equal && *secrecy == Some(LineSecrecy::Public)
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
        for ((tag, line), secrecy) in hunk.iter().zip(&secrecy[range]) {
            if *secrecy == Some(LineSecrecy::Secret) {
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
