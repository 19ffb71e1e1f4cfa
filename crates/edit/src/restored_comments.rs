//! Writes back the comments that an edit has dropped, although they are not about what it removes.

use std::collections::HashMap;

use cpcap_base::line_diff::diff_lines;
use cpcap_base::text::{LINE_BREAKS, detect_newline};
use cpcap_base::yaml;
use serde_json::Value;
use similar::ChangeTag;

use super::comments::{is_file_comment, list_comments};

/// Which of the dropped comments are written back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KeptComments {
    /// Those for the whole file, and entries that are commented out. Others go with their entry.
    #[default]
    Unrelated,
    /// The edit only rewrites entries.
    All,
}

/// Returns `new` with each kept comment of `old` on a line of its own, where it used to be.
pub(super) fn restore_comments(old: &str, new: String, kept: KeptComments) -> String {
    if !old.contains('#') {
        return new;
    }
    let [old_lines, new_lines] =
        [old, &new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let lines = diff_lines(&old_lines, &new_lines);
    let candidates = find_candidates(&lines, kept);
    if candidates.is_empty() {
        return new;
    }
    let comments = list_comments(old);
    let mut missing = HashMap::<&str, usize>::new();
    for span in &comments {
        *missing.entry(old[span.range()].trim_end()).or_default() += 1;
    }
    for span in list_comments(&new) {
        if let Some(count) = missing.get_mut(new[span.range()].trim_end()) {
            *count = count.saturating_sub(1);
        }
    }
    let newline = detect_newline(old);
    let mut restored = String::new();
    for (index, (tag, line)) in lines.iter().enumerate() {
        if *tag != ChangeTag::Delete {
            restored += line;
        } else if let Some(start) = candidates.get(&index)
            && let Some(span) = comments
                .iter()
                .find(|span| (*start..start + line.len()).contains(&span.range().start))
            && let comment = old[span.range()].trim_end()
            && let Some(count @ 1..) = missing.get_mut(comment)
        {
            *count -= 1;
            if !restored.is_empty() && !restored.ends_with(LINE_BREAKS) {
                restored += newline;
            }
            restored.extend([&line[..measure_indentation(line)], comment, newline]);
        }
    }
    // Below a block scalar, a comment can become a part of its text.
    if restored != new && read_data(&restored) == read_data(&new) { restored } else { new }
}

/// Finds the deleted lines that may have a kept comment. Maps their index to their old offset.
fn find_candidates(lines: &[(ChangeTag, &str)], kept: KeptComments) -> HashMap<usize, usize> {
    let mut candidates = HashMap::new();
    let mut offset = 0;
    let mut is_in_removed_entry = false;
    let mut disabled_column = None;
    for (index, (tag, line)) in lines.iter().enumerate() {
        if *tag == ChangeTag::Insert {
            continue;
        }
        let comment = line.trim_start().strip_prefix('#');
        let is_deleted = *tag == ChangeTag::Delete;
        is_in_removed_entry = is_deleted && (is_in_removed_entry || comment.is_none());
        disabled_column = comment.and_then(|comment| find_disabled_item(comment, disabled_column));
        let is_kept = kept == KeptComments::All
            || disabled_column.is_some() && !is_in_removed_entry
            || is_file_comment(line);
        if is_deleted && is_kept && line.contains('#') {
            candidates.insert(index, offset);
        }
        offset += line.len();
    }
    candidates
}

/// Returns the column of the dash, if a comment starts a list item or continues the one at `above`.
fn find_disabled_item(comment: &str, above: Option<usize>) -> Option<usize> {
    let column = measure_indentation(comment);
    if above.is_some_and(|above| column > above) {
        return above;
    }
    let mut words = comment[column..].strip_prefix("- ")?.split_whitespace();
    (words.next()?.ends_with(':') || words.next().is_none()).then_some(column)
}

fn measure_indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Reads a file without its comments, including those of the YAML in its strings.
fn read_data(text: &str) -> Vec<Option<Value>> {
    let masked = yaml::mask_expressions(text);
    let documents = yaml::read(&masked);
    documents.iter().map(|document| Some(yaml::parse_strings(document.to_json()?, 1))).collect()
}
