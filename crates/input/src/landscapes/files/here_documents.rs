//! Reads the here-documents of a script that are manifests except for their variables.

use std::ops::Range;

use cpcap_base::yaml;

use crate::landscapes::files::content::{has_only_objects, is_partial_object, parse_documents};
use crate::landscapes::files::hunks::first_word;

/// Returns the here-documents that hold the lines of `objects`, at their positions in the script.
/// All other lines are blank. Returns `None` unless every object can be read that way.
pub(crate) fn extract_here_documents(script: &str, objects: &[Range<usize>]) -> Option<String> {
    let lines: Vec<&str> = script.lines().collect();
    let mut kept = vec![""; lines.len()];
    let mut remaining = objects.iter().peekable();
    for body in find_bodies(&lines) {
        let is_in_body =
            |object: &&Range<usize>| body.start <= object.start && object.end <= body.end;
        if std::iter::from_fn(|| remaining.next_if(is_in_body)).count() > 0 {
            kept[body.start - 1] = "---";
            kept[body.clone()].copy_from_slice(&lines[body]);
        }
    }
    let text = kept.join("\n") + "\n";
    let is_manifest = remaining.next().is_none()
        && has_only_variables(&text)
        && has_only_objects(&text)
        && !parse_documents(&text).iter().any(is_partial_object);
    is_manifest.then_some(text)
}

/// Returns the lines between each `<<WORD` and `WORD`.
fn find_bodies(lines: &[&str]) -> Vec<Range<usize>> {
    let mut bodies = Vec::new();
    let mut open = None;
    for (index, line) in lines.iter().enumerate() {
        match open {
            None => open = find_delimiter(line).map(|delimiter| (delimiter, index + 1)),
            Some((delimiter, start)) if line.trim() == delimiter => {
                bodies.push(start..index);
                open = None;
            }
            Some(_) => {}
        }
    }
    bodies
}

fn find_delimiter(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("<<")?;
    let word = first_word(rest.trim_start_matches(['-', ' ', '"', '\'']));
    (!word.is_empty()).then_some(word)
}

/// Returns whether the shell would only replace variables, and neither run commands nor unescape.
fn has_only_variables(text: &str) -> bool {
    let in_placeholders: usize = yaml::scan_placeholders(text)
        .map(|placeholder| text[placeholder.range].matches('$').count())
        .sum();
    in_placeholders == text.matches('$').count() && !text.contains(['`', '\\'])
}
