//! Finds the code of a Go template, which is no value. Its string literals are values.

use std::ops::Range;

/// Their first argument is the name of a template.
const NAMING_FUNCTIONS: [&str; 4] = ["block", "define", "include", "template"];

/// Lists the actions of a line. One that is not closed continues on the next line.
pub(super) fn list_actions(line: &str) -> Vec<Range<usize>> {
    let mut actions = Vec::new();
    let mut end = 0;
    while let Some(start) = line[end..].find("{{").map(|offset| end + offset) {
        end = line[start..].find("}}").map_or(line.len(), |length| start + length + 2);
        // A password can have braces too.
        if line[start + 2..].starts_with([' ', '-', '.', '$', '/'])
            || &line[start..end] == "{{end}}"
        {
            actions.push(start..end);
        }
    }
    actions
}

/// Lists the parts of a line that are code.
pub(super) fn list_code(line: &str) -> Vec<Range<usize>> {
    let mut code = Vec::new();
    for action in list_actions(line) {
        let mut start = action.start;
        let mut position = start;
        while let Some(literal) = find_literal(line, position..action.end) {
            let before = line[action.start..literal.start].trim_end_matches([' ', '"', '`']);
            if !NAMING_FUNCTIONS.iter().any(|function| before.ends_with(function)) {
                code.push(start..literal.start);
                start = literal.end;
            }
            position = action.end.min(literal.end + 1);
        }
        code.push(start..action.end);
    }
    code
}

/// Returns the content of the first string in a range.
fn find_literal(line: &str, range: Range<usize>) -> Option<Range<usize>> {
    let opening = range.start + line.get(range.clone())?.find(['"', '`'])?;
    let bytes = line.as_bytes();
    let mut end = opening + 1;
    while end < range.end && bytes[end] != bytes[opening] {
        end += if bytes[end] == b'\\' && bytes[opening] == b'"' { 2 } else { 1 };
    }
    Some(opening + 1..end.min(range.end))
}
