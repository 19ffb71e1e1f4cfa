//! Splits the change of a file into hunks, ignoring comments and blank lines.

use std::ops::Range;

use cpcap_analysis::messages::join_truncated;
use cpcap_base::line_diff::{Hunk, list_hunks};

/// Starts the code of a ytt template, which YAML takes for a comment.
pub(crate) const YTT_CODE: &str = "#@";
const MAX_LISTED_RANGES: usize = 8;

/// One revision of a file.
pub(crate) struct CodeLines {
    /// The lines as written, with their line ends.
    pub raw: Vec<String>,
    /// The same lines without comments and insignificant spaces.
    pub code: Vec<String>,
}

impl CodeLines {
    pub(crate) fn new(text: &str) -> Self {
        let uncommented = remove_template_comments(text);
        let mut code: Vec<String> = uncommented.split('\n').map(normalize_line).collect();
        let raw: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
        code.truncate(raw.len());
        Self { raw, code }
    }

    /// Returns the indices of the lines in `range` that have code.
    pub(crate) fn indices(&self, range: Range<usize>) -> impl Iterator<Item = usize> + use<'_> {
        range.filter(|index| !self.code[*index].is_empty())
    }

    /// Returns the lines that have code.
    pub(crate) fn significant(&self) -> impl Iterator<Item = &str> {
        let lines = self.code.iter().map(String::as_str);
        lines.filter(|line| !line.is_empty())
    }
}

/// Other text for some lines of the newer revision.
#[derive(Clone, Debug)]
pub(crate) struct Replacement {
    pub lines: Range<usize>,
    pub text: String,
}

/// Two revisions of a file.
pub(crate) struct TextChange {
    pub old: CodeLines,
    pub new: CodeLines,
    pub hunks: Vec<Hunk>,
}

impl TextChange {
    pub(crate) fn new(old: &str, new: &str) -> Self {
        let old = CodeLines::new(old);
        let new = CodeLines::new(new);
        let hunks = find_hunks(&old, &new);
        Self { old, new, hunks }
    }

    pub(crate) fn revert(&self, hunk: &Hunk) -> Replacement {
        Replacement { lines: hunk.new.clone(), text: self.old.raw[hunk.old.clone()].concat() }
    }

    /// Returns the code of a hunk in both revisions.
    pub(crate) fn code(&self, hunk: &Hunk) -> impl Iterator<Item = &str> + use<'_> {
        let lines = self.old.code[hunk.old.clone()].iter().chain(&self.new.code[hunk.new.clone()]);
        lines.map(String::as_str).filter(|line| !line.is_empty())
    }

    /// Returns the newer revision with `replacements`, which must not overlap.
    pub(crate) fn apply(&self, replacements: &[&Replacement]) -> String {
        let mut pieces: Vec<String> = self.new.raw.clone();
        pieces.push(String::new());
        for replacement in replacements {
            pieces[replacement.lines.clone()].fill(String::new());
        }
        for Replacement { lines, text } in replacements {
            let separator = if text.ends_with('\n') || text.is_empty() { "" } else { "\n" };
            pieces[lines.start].insert_str(0, &format!("{text}{separator}"));
        }
        let mut text = String::new();
        for piece in pieces.iter().filter(|piece| !piece.is_empty()) {
            if !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text += piece;
        }
        text
    }
}

fn find_hunks(old: &CodeLines, new: &CodeLines) -> Vec<Hunk> {
    let old_code: Vec<&str> = old.significant().collect();
    let new_code: Vec<&str> = new.significant().collect();
    let mut hunks = list_hunks(&old_code, &new_code);
    let old_indices: Vec<usize> = old.indices(0..old.raw.len()).collect();
    let new_indices: Vec<usize> = new.indices(0..new.raw.len()).collect();
    for hunk in &mut hunks {
        hunk.old = locate_lines(&hunk.old, &old_indices);
        hunk.new = locate_lines(&hunk.new, &new_indices);
    }
    hunks
}

/// Converts a range of the lines with code to a range of all lines.
fn locate_lines(range: &Range<usize>, indices: &[usize]) -> Range<usize> {
    let end = range.end.checked_sub(1).map_or(0, |last| indices[last] + 1);
    if range.is_empty() { end..end } else { indices[range.start]..end }
}

/// Removes the comments of Go and Jinja templates, but not their line ends.
fn remove_template_comments(text: &str) -> String {
    let mut result = String::new();
    let mut rest = text;
    while let Some(start) = rest.find('{') {
        result += &rest[..start];
        rest = &rest[start..];
        let action = rest.strip_prefix("{{");
        let closers = match action.map(|action| action.trim_start_matches(['-', ' '])) {
            Some(action) if action.starts_with("/*") => ["*/", "}}"],
            None if rest.starts_with("{# ") => ["#", "#}"],
            _ => {
                result.push('{');
                rest = &rest[1..];
                continue;
            }
        };
        let [inner, outer] = closers;
        let end = rest.find(inner).and_then(|inner| {
            let length = rest[inner..].find(outer)?;
            Some(inner + length + outer.len())
        });
        let Some(end) = end else { break };
        result.extend(rest[..end].matches('\n'));
        rest = &rest[end..];
    }
    result + rest
}

fn normalize_line(line: &str) -> String {
    let is_comment = |index: &usize| {
        let (before, after) = line.split_at(*index);
        (before.is_empty() || before.ends_with([' ', '\t']))
            && before.matches('"').count() % 2 == 0
            && before.matches('\'').count() % 2 == 0
            // A template runs the actions in a YAML comment too.
            && !has_control_action(after)
            && !after.starts_with(YTT_CODE)
    };
    let mut hashes = line.match_indices('#').map(|(index, _)| index);
    let line = line[..hashes.find(is_comment).unwrap_or(line.len())].trim_end();
    if !line.contains("{{") {
        return line.to_owned();
    }
    let code = line.trim_start();
    let indentation = if code.starts_with("{{-") || is_control_line(code) {
        ""
    } else {
        &line[..line.len() - code.len()]
    };
    let mut code = code.split_whitespace().collect::<Vec<_>>().join(" ");
    // Trim markers stay, because they change the output.
    for (spaced, plain) in [("{{ ", "{{"), (" }}", "}}"), (" |", "|"), ("| ", "|")] {
        code = code.replace(spaced, plain);
    }
    format!("{indentation}{code}")
}

fn has_control_action(text: &str) -> bool {
    text.split("{{").skip(1).any(|action| {
        let keyword = first_word(action.trim_start_matches(['-', ' ']));
        matches!(keyword, "if" | "else" | "end" | "range" | "with" | "define")
    })
}

/// Returns whether a line of a Go template opens or closes a branch.
pub(crate) fn is_control_line(line: &str) -> bool {
    line.trim_start().starts_with("{{") && has_control_action(line)
}

pub(crate) fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

pub(crate) fn first_word(text: &str) -> &str {
    text.split(|character: char| !character.is_alphanumeric() && character != '_')
        .next()
        .unwrap_or_default()
}

/// Splits code into identifiers.
pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric() && character != '_')
        .filter(|word| !word.is_empty())
}

/// Returns whether `word` occurs in `text`, other than as a part of a longer identifier.
pub(crate) fn contains_word(text: &str, word: &str) -> bool {
    let is_letter = |character: char| character.is_alphanumeric() || character == '_';
    text.match_indices(word).any(|(start, _)| {
        !text[..start].ends_with(is_letter) && !text[start + word.len()..].starts_with(is_letter)
    })
}

/// Formats sorted ranges of line indices, as in `lines 3-5 and 9`. An empty range is a deletion, and
/// stands for the line after it.
pub(crate) fn describe_lines(ranges: &[Range<usize>]) -> String {
    let mut merged: Vec<Range<usize>> = Vec::new();
    for range in ranges {
        let end = range.end.max(range.start + 1);
        match merged.last_mut() {
            Some(last) if range.start <= last.end => last.end = last.end.max(end),
            _ => merged.push(range.start..end),
        }
    }
    let describe = |range: &Range<usize>| match range.len() {
        1 => range.end.to_string(),
        _ => format!("{}-{}", range.start + 1, range.end),
    };
    let parts: Vec<String> = merged.iter().map(describe).collect();
    let noun = match &merged[..] {
        [only] if only.len() == 1 => "line",
        _ => "lines",
    };
    let list = join_truncated(&parts, MAX_LISTED_RANGES, MAX_LISTED_RANGES);
    format!("{noun} {list}")
}

pub(crate) fn names_file(text: &str, name: &str) -> bool {
    list_names(text).any(|part| part == name)
}

/// Splits text into what could be file names.
pub(crate) fn list_names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c))
}
