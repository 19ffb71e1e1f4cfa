//! Finds the comments that an edit drops.

use std::collections::HashMap;

use cpcap_base::source::Span;
use cpcap_base::yaml;

/// How a comment starts that is about the whole file.
const FILE_DIRECTIVES: [&str; 5] =
    ["ignore-file", "yaml-language-server:", "yamllint disable-file", "SPDX-", "Copyright"];

/// Returns the comments in `old` that are missing from `new`.
pub fn find_dropped_comments(old: &str, new: &str) -> Vec<String> {
    let mut remaining: HashMap<&str, usize> = HashMap::new();
    for span in list_comments(new) {
        *remaining.entry(new[span.range()].trim_end()).or_default() += 1;
    }
    let mut lost = Vec::new();
    for span in list_comments(old) {
        let comment = old[span.range()].trim_end();
        match remaining.get_mut(comment) {
            Some(count) if *count > 0 => *count -= 1,
            _ => lost.push(comment.to_owned()),
        }
    }
    lost
}

/// Lists the comments of a file, and those of the YAML in its block scalars.
pub(super) fn list_comments(text: &str) -> Vec<Span> {
    let documents = yaml::read(text);
    let mut spans: Vec<Span> =
        yaml::all_comments(text, &documents).iter().map(|comment| comment.span).collect();
    for block in documents.iter().flat_map(|document| document.tree.list_blocks()) {
        let content = &text[block.range()];
        for yaml::Comment { span, .. } in yaml::all_comments(content, &yaml::read(content)) {
            spans.push(Span { start: span.start + block.start, end: span.end + block.start });
        }
    }
    spans.sort_unstable();
    spans.dedup();
    spans
}

/// Whether a text has a comment that applies to the whole file.
pub(super) fn is_file_comment(text: &str) -> bool {
    text.split('#').skip(1).any(|comment| {
        let comment = comment.trim_start();
        let directive = comment.strip_prefix("cpcap:").map_or(comment, str::trim_start);
        FILE_DIRECTIVES.iter().any(|start| directive.starts_with(start))
    })
}
