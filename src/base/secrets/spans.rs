//! The positions of the secrets in a file, for the writers that quote its text.

use std::ops::Range;

use super::ValueContext;
use super::lines::{ScannedLine, scan_lines};
use super::logins::find_logins;
use super::prefilter::may_hold_secrets;
use super::trees::LocatedValue;
use crate::base::sort::StableSort as _;
use crate::base::yaml::{self, ProblemKind, YamlDocument};

/// A syntax error can detach a value from a key that is this many lines away.
const DAMAGE_REACH: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LineSecrecy {
    Public,
    /// Nothing marks the value as a secret, but it is close to one. It is shown only if it is the
    /// subject of a finding or an edit.
    Doubtful,
    Secret,
}

/// Both lists are sorted, and their ranges do not overlap.
#[derive(Debug, Default)]
pub(crate) struct SecretSpans {
    secret: Vec<Range<usize>>,
    doubtful: Vec<Range<usize>>,
}

impl SecretSpans {
    /// Finds the secrets of a file. If it `is_confidential`, any of its values may feed a Secret.
    pub(crate) fn find(text: &str, is_confidential: bool) -> Self {
        if is_confidential || may_hold_secrets(text) {
            Self::search(text, is_confidential)
        } else {
            Self::find_only_logins(text)
        }
    }

    pub(super) fn find_only_logins(text: &str) -> Self {
        Self { secret: merge(find_logins(text)), doubtful: Vec::new() }
    }

    fn search(text: &str, is_confidential: bool) -> Self {
        let mut spans = Self { secret: find_logins(text), doubtful: Vec::new() };
        let mut end = 0;
        let documents = yaml::read(text);
        spans.add_split_documents(text, &documents);
        for document in &documents {
            let range = document.span.range();
            if text.get(end..range.start).and(text.get(range.clone())).is_none() {
                continue;
            }
            spans.add_lines(&scan_lines(text, end..range.start), is_confidential);
            end = range.end;
            spans.add_scalars(text, document);
            if !document.problems.is_empty() {
                let lines = scan_lines(text, range);
                let has_secrets = lines.iter().any(ScannedLine::is_about_secret);
                spans.add_lines(&lines, is_confidential || has_secrets && document.incomplete);
                spans.add_damaged_lines(&lines, document);
            } else if is_confidential || text[range.clone()].contains('#') {
                spans.add_comments(&scan_lines(text, range), is_confidential);
            }
        }
        // The parser can stop before the end of a damaged file.
        spans.add_lines(&scan_lines(text, end..text.len()), is_confidential);
        Self { secret: merge(spans.secret), doubtful: merge(spans.doubtful) }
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
                    self.add_lines(&scan_lines(text, start..end), false);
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
                return self.add_lines(&lines, true);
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
    pub(super) fn extend(&mut self, ranges: Vec<Range<usize>>) {
        self.secret.extend(ranges);
        self.secret = merge(std::mem::take(&mut self.secret));
    }

    fn add_lines(&mut self, lines: &[ScannedLine], is_confidential: bool) {
        let secret = lines.iter().filter(|line| line.has_secret_value);
        self.secret.extend(secret.map(|line| line.rest.clone()));
        self.add_comments(lines, is_confidential);
    }

    /// Adds what a tree does not have: comments, and the values that are merely doubtful.
    fn add_comments(&mut self, lines: &[ScannedLine], is_confidential: bool) {
        for line in lines {
            if line.has_secret_comment {
                self.secret.push(line.comment.clone());
            }
            if is_confidential && !line.is_public() {
                self.doubtful.push(line.rest.clone());
            } else if line.is_about_secret() {
                self.doubtful.push(line.comment.clone());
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
    pub(crate) fn list_secrets<'t>(&self, text: &'t str) -> Vec<&'t str> {
        self.secret.iter().filter_map(|range| text.get(range.clone())).collect()
    }

    pub(super) fn has_secrets(&self) -> bool {
        !self.secret.is_empty()
    }

    /// Classifies a line, or any other range of bytes.
    pub(crate) fn classify(&self, line: Range<usize>) -> LineSecrecy {
        if overlaps(&self.secret, &line) {
            LineSecrecy::Secret
        } else if self.is_doubtful(line) {
            LineSecrecy::Doubtful
        } else {
            LineSecrecy::Public
        }
    }

    /// Whether a line has doubtful text, possibly beside a secret.
    pub(crate) fn is_doubtful(&self, line: Range<usize>) -> bool {
        overlaps(&self.doubtful, &line)
    }

    /// Classifies each line of the text in which the secrets were found.
    pub(crate) fn classify_lines(&self, text: &str) -> Vec<LineSecrecy> {
        let mut start = 0;
        let classify = |line: &str| {
            start += line.len();
            self.classify(start - line.len()..start)
        };
        text.split_inclusive('\n').map(classify).collect()
    }

    /// Overwrites the secrets with asterisks. `text` must have the byte offsets of the original.
    pub(crate) fn mask(&self, text: &str) -> String {
        let mut bytes = text.as_bytes().to_vec();
        for range in &self.secret {
            let secret = bytes.get_mut(range.clone()).unwrap_or_default();
            for line in secret.split_mut(|byte| matches!(byte, b'\n' | b'\r')) {
                let indentation = line.iter().take_while(|byte| **byte == b' ').count();
                line[indentation..].fill(b'*');
            }
        }
        String::from_utf8(bytes).unwrap_or_else(|_| "*".repeat(text.len()))
    }
}

fn overlaps(ranges: &[Range<usize>], line: &Range<usize>) -> bool {
    let index = ranges.partition_point(|range| range.end <= line.start);
    ranges.get(index).is_some_and(|range| range.start < line.end)
}

fn merge(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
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
