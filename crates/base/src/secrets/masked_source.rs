//! The text of a file for excerpts and baselines. Only the documents that are quoted are searched for
//! secrets.

use std::collections::HashMap;
use std::ops::Range;

use memchr::memmem;

use super::forms::{is_harmless, is_plain_name};
use super::spans::merge;
use super::template_code::list_code;
use super::unknown_values::{FileKind, UnknownValueFinder, subtract_ranges};
use super::{HIDDEN, SecretSpans};
use crate::model::schema::resembles_field;
use crate::source::{Source, Span};
use crate::text::KnownSecrets;

pub struct MaskedSource<'s> {
    source: &'s Source,
    kind: FileKind,
    known: KnownSecrets,
    sections: Vec<Section>,
    finder: UnknownValueFinder<'s>,
    /// By the start of their line, which can be a whole JSON file.
    unknown_values: HashMap<usize, Vec<Range<usize>>>,
}

/// One or more whole documents. No other part of the file affects their secrets.
struct Section {
    range: Range<usize>,
    /// Relative to the start of the section. `None` until it is quoted.
    secrets: Option<SecretSpans>,
}

impl<'s> MaskedSource<'s> {
    pub fn new(source: &'s Source, kind: FileKind, known: KnownSecrets) -> Self {
        let text = source.text();
        let separators = memmem::find_iter(text.as_bytes(), "\n---\n").map(|offset| offset + 1);
        let mut sections = Vec::new();
        let mut start = 0;
        for end in separators.chain([text.len()]) {
            sections.push(Section { range: start..end, secrets: None });
            start = end;
        }
        let finder = UnknownValueFinder::new(text, kind);
        Self { source, kind, known, sections, finder, unknown_values: HashMap::new() }
    }

    /// Lists the ranges to hide in a line, in order. `marked` has the subjects of a finding.
    pub fn find_hidden(&mut self, line: Range<usize>, marked: &[Span]) -> Vec<Range<usize>> {
        let mut hidden = self.find_unmarked_values(line.clone(), marked);
        hidden.extend(self.find_secrets(line));
        merge(hidden)
    }

    /// Returns a part of one line, with a word in place of each hidden value.
    pub fn quote(&mut self, range: Range<usize>, marked: Span) -> String {
        let source = self.source;
        let line = source.line_span(source.line_index(Span::at(range.start).start)).range();
        let mut quoted = String::new();
        let mut end = range.start;
        for hidden in self.find_hidden(line, &[marked]) {
            if hidden.start < range.end && end < hidden.end {
                quoted.extend([source.text().get(end..hidden.start).unwrap_or_default(), HIDDEN]);
                end = hidden.end;
            }
        }
        quoted + source.text().get(end..range.end).unwrap_or_default()
    }

    /// Lists the values of a line that are shown only if they are marked.
    pub fn list_unknown_values(&mut self, line: Range<usize>) -> &[Range<usize>] {
        let values = self.unknown_values.entry(line.start);
        values.or_insert_with(|| self.finder.find(line))
    }

    fn find_unmarked_values(&mut self, line: Range<usize>, marked: &[Span]) -> Vec<Range<usize>> {
        let text = self.source.text();
        let mut values = self.list_unknown_values(line.clone()).to_vec();
        for span in marked.iter().map(|span| span.range()).filter(|span| line.contains(&span.start))
        {
            let rest = text.get(span.start..line.end).unwrap_or_default();
            if span.is_empty() {
                // This is how a finding points to the origin of a secret.
                let is_value = self.kind == FileKind::Other && text[..span.start].ends_with(": ");
                if is_value && !is_harmless(rest) {
                    values.push(span.start..line.end);
                }
                continue;
            }
            let shown = span.start..self.find_marked_end(span, rest);
            values = subtract_ranges(values, &[shown]);
        }
        values
    }

    /// Returns the end of the text that a finding shows. `rest` is its line from there on.
    fn find_marked_end(&self, span: Range<usize>, rest: &str) -> usize {
        let (written, after) = rest.split_at_checked(span.len()).unwrap_or((rest, ""));
        if let Some(value) = after.strip_prefix(": ")
            && self.kind == FileKind::Manifest
            && !value.starts_with('{')
        {
            // A misspelled field keeps its value, and so does an unknown one that has a name.
            let end = if value.starts_with('[') { "]{" } else { ",}" };
            let length = value.find(|next| end.contains(next)).unwrap_or(value.len());
            if resembles_field(written) || is_plain_name(&value[..length]) {
                return span.end + 2 + length;
            }
        }
        // The fields of a map are not marked themselves.
        let is_quoted = written.starts_with(['"', '\'']) && !written.contains("\": ");
        match written.find(": ").or_else(|| written.find("\":")) {
            Some(colon) if !is_quoted => span.start + colon,
            _ => span.end,
        }
    }

    fn find_secrets(&mut self, line: Range<usize>) -> Vec<Range<usize>> {
        let text = self.source.text();
        let index = self.sections.partition_point(|section| section.range.start <= line.start) - 1;
        let Section { range, secrets } = &mut self.sections[index];
        let secrets = secrets.get_or_insert_with(|| {
            let original = &text[range.clone()];
            let mut secrets = if self.source.may_hold_secrets() {
                SecretSpans::find(original)
            } else {
                SecretSpans::find_only_logins(original)
            };
            secrets.extend(self.known.find_ranges(original));
            secrets
        });
        let content = text.get(line.clone()).unwrap_or_default();
        let start = line.start + content.len() - content.trim_start_matches(' ').len();
        let found = secrets.list_within(start - range.start..line.end - range.start);
        let found: Vec<_> =
            found.map(|secret| secret.start + range.start..secret.end + range.start).collect();
        // The line can be a whole JSON file.
        if found.is_empty() {
            return found;
        }
        let code = list_code(content).into_iter();
        let code: Vec<_> =
            code.map(|code| code.start + line.start..code.end + line.start).collect();
        subtract_ranges(found, &code)
    }
}
