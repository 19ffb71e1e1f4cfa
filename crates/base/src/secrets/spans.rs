//! The positions of the secrets in a file, for the writers that quote its text.

use std::ops::Range;

use super::ValueContext;
use super::lines::{ScannedLine, scan_lines};
use super::logins::find_logins;
use super::prefilter::may_hold_secrets;
use super::trees::LocatedValue;
use crate::sort::StableSort as _;
use crate::yaml::{self, ProblemKind, YamlDocument};

/// A syntax error can detach a value from a key that is this many lines away.
const DAMAGE_REACH: usize = 2;

#[derive(Debug, Default)]
pub struct SecretSpans {
    /// The ranges are sorted, and do not overlap.
    secret: Vec<Range<usize>>,
}

impl SecretSpans {
    pub fn find(text: &str) -> Self {
        if may_hold_secrets(text) { Self::search(text) } else { Self::find_only_logins(text) }
    }

    pub(super) fn find_only_logins(text: &str) -> Self {
        Self { secret: merge(find_logins(text)) }
    }

    fn search(text: &str) -> Self {
        let mut spans = Self { secret: find_logins(text) };
        let mut end = 0;
        let documents = yaml::read(text);
        spans.add_split_documents(text, &documents);
        for document in &documents {
            let range = document.span.range();
            if text.get(end..range.start).and(text.get(range.clone())).is_none() {
                continue;
            }
            spans.add_lines(&scan_lines(text, end..range.start));
            end = range.end;
            spans.add_scalars(text, document);
            if !document.problems.is_empty() {
                let lines = scan_lines(text, range);
                spans.add_lines(&lines);
                spans.add_damaged_lines(&lines, document);
            } else if text[range.clone()].contains('#') {
                spans.add_comments(&scan_lines(text, range));
            }
        }
        // The parser can stop before the end of a damaged file.
        spans.add_lines(&scan_lines(text, end..text.len()));
        Self { secret: merge(spans.secret) }
    }

    /// A line such as `-----BEGIN` ends a document by accident, and separates a value from its key.
    fn add_split_documents(&mut self, text: &str, documents: &[YamlDocument<'_>]) {
        let mut end = 0;
        for document in documents {
            for problem in &document.problems {
                let separator = problem.span.start as usize;
                if !matches!(problem.kind, ProblemKind::Separator) || separator < end {
                    continue;
                }
                let start = separator.min(document.span.start as usize);
                let lines = text.get(separator..).unwrap_or_default().split_inclusive('\n');
                let continued = lines.take_while(|line| line.trim_end() != "---");
                end = separator + continued.map(str::len).sum::<usize>();
                if text.get(start..end).is_some() {
                    self.add_lines(&scan_lines(text, start..end));
                }
            }
        }
    }

    fn add_scalars(&mut self, text: &str, document: &YamlDocument<'_>) {
        let Some(root) = LocatedValue::root(&document.tree) else {
            return;
        };
        root.visit(|value, key| {
            let is_secret = value.is_secret_where_written();
            let range = document.tree.span(value.node).range();
            if let Some(key) = key
                && value.context.holds_credentials()
            {
                let key_end = document.tree.span(key).range().end;
                self.add_rest_of_line(text, key_end, is_secret.then_some(range.end));
            }
            if is_secret {
                self.add_secret_value(text, range, value.context);
            }
        });
    }

    fn add_secret_value(&mut self, text: &str, range: Range<usize>, context: ValueContext) {
        let written = text.get(range.clone()).unwrap_or_default();
        // A block of text, such as a patch, can have a secret in one line and a version in another.
        if written.contains('\n') && !context.holds_credentials() {
            let lines = scan_lines(text, range.clone());
            if lines.iter().any(|line| line.has_secret_value) {
                return self.add_lines(&lines);
            }
        }
        self.secret.push(range);
    }

    /// YAML reads a part of an unquoted password as a tag, an anchor or a comment, none of which is in
    /// the value. `secret_end` is the end of the value, if that is secret.
    fn add_rest_of_line(&mut self, text: &str, key_end: usize, secret_end: Option<usize>) {
        let following = text.get(key_end..).unwrap_or_default();
        let Some(following) = following.trim_start_matches(' ').strip_prefix(':') else {
            return;
        };
        let following = following.trim_start_matches([' ', '\t']);
        let start = text.len() - following.len();
        let after_value = secret_end.and_then(|end| text.get(end..)).unwrap_or_default();
        // In flow style, a comma ends the value. One that separates two entries is followed by a space.
        let is_split = after_value
            .strip_prefix(',')
            .is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
        if is_split
            || following.starts_with(['!', '&', '*', '#'])
            || after_value.trim_start_matches([' ', '\t']).starts_with('#')
        {
            self.secret
                .push(start..start + following.find(['\n', '\r']).unwrap_or(following.len()));
        }
    }

    /// Adds secrets that only the caller knows.
    pub fn extend(&mut self, ranges: Vec<Range<usize>>) {
        self.secret.extend(ranges);
        self.secret = merge(std::mem::take(&mut self.secret));
    }

    fn add_lines(&mut self, lines: &[ScannedLine]) {
        let secret = lines.iter().filter(|line| line.has_secret_value);
        self.secret.extend(secret.map(|line| line.rest.clone()));
        self.add_comments(lines);
    }

    /// A tree does not have the comments.
    fn add_comments(&mut self, lines: &[ScannedLine]) {
        for line in lines {
            let is_alone = line.rest == line.comment;
            if line.has_secret_comment || is_alone && line.is_about_secret() {
                self.secret.push(line.comment.clone());
            }
        }
    }

    /// Adds the lines around a syntax error, if they may belong to a secret nearby.
    fn add_damaged_lines(&mut self, lines: &[ScannedLine], document: &YamlDocument<'_>) {
        if !document.incomplete {
            return;
        }
        let around = |index: usize| {
            index.saturating_sub(DAMAGE_REACH)..lines.len().min(index + DAMAGE_REACH + 1)
        };
        for problem in &document.problems {
            let index = lines.partition_point(|line| line.range.end < problem.span.start as usize);
            for nearby in around(index) {
                // A secret never starts above its key.
                let above = &lines[around(nearby).start..=nearby];
                if above.iter().any(ScannedLine::is_about_secret) {
                    self.secret.push(lines[nearby].rest.clone());
                }
            }
        }
    }

    /// Lists the secrets of the text in which they were found.
    pub fn list_secrets<'t>(&self, text: &'t str) -> Vec<&'t str> {
        self.secret.iter().filter_map(|range| text.get(range.clone())).collect()
    }

    /// Whether a line, or any other range of bytes, has a secret.
    pub fn overlap(&self, range: Range<usize>) -> bool {
        self.list_within(range).next().is_some()
    }

    /// Lists the parts of the secrets that are in a range.
    pub(super) fn list_within(&self, range: Range<usize>) -> impl Iterator<Item = Range<usize>> {
        let Range { start, end } = range;
        let first = self.secret.partition_point(|secret| secret.end <= start);
        let secrets = self.secret[first..].iter().take_while(move |secret| secret.start < end);
        secrets.map(move |secret| secret.start.max(start)..secret.end.min(end))
    }
}

pub(super) fn merge(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.retain(|range| !range.is_empty());
    ranges.stable_sort_by_key(|range| range.start);
    ranges.dedup_by(|next, previous| {
        let touches = next.start <= previous.end;
        if touches {
            previous.end = previous.end.max(next.end);
        }
        touches
    });
    ranges
}
