//! Formats an edit as a unified diff.

use similar::ChangeTag;

use crate::base::line_diff::diff_lines;

const CONTEXT_LINES: usize = 3;

/// Returns the hunks of a unified diff, without the file header.
pub(crate) fn unified_diff(old: &str, new: &str) -> String {
    let [old, new] = [old, new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old, &new);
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
