//! The text of a file for excerpts. Only the documents that are quoted are searched for secrets.

use std::borrow::Cow;
use std::ops::Range;

use memchr::memmem;

use super::SecretSpans;
use crate::base::source::Source;

/// A source without unsafe characters, but with the same byte offsets.
pub(crate) struct MaskedSource<'s> {
    source: &'s Source,
    text: Cow<'s, str>,
    sections: Vec<Section>,
}

/// One or more whole documents. No other part of the file affects their secrets.
struct Section {
    range: Range<usize>,
    /// Relative to the start of the section. `None` until it is quoted.
    secrets: Option<SecretSpans>,
}

impl<'s> MaskedSource<'s> {
    /// `sanitized` must have the byte offsets of the source.
    pub(crate) fn new(source: &'s Source, sanitized: Cow<'s, str>) -> Self {
        let text = source.text();
        let separators = memmem::find_iter(text.as_bytes(), "\n---\n").map(|offset| offset + 1);
        let mut sections = Vec::new();
        let mut start = 0;
        for end in separators.chain([text.len()]) {
            sections.push(Section { range: start..end, secrets: None });
            start = end;
        }
        Self { source, text: sanitized, sections }
    }

    /// Overwrites the secrets in a range of bytes with asterisks.
    pub(crate) fn mask(&mut self, range: Range<usize>) {
        let indices = self.find_section(range.start)..=self.find_section(range.end);
        for section in self.sections[indices].iter_mut().filter(|section| section.secrets.is_none())
        {
            let original = &self.source.text()[section.range.clone()];
            let mut secrets = if self.source.may_hold_secrets() {
                SecretSpans::find(original, false)
            } else {
                SecretSpans::find_only_logins(original)
            };
            secrets.extend(self.source.substituted_secrets.find_ranges(original));
            if secrets.has_secrets() {
                let masked = secrets.mask(&self.text[section.range.clone()]);
                self.text.to_mut().replace_range(section.range.clone(), &masked);
            }
            section.secrets = Some(secrets);
        }
    }

    /// Only the ranges that were passed to [`Self::mask`] may be printed.
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// Whether a line has doubtful text, or has not been searched.
    pub(crate) fn is_doubtful(&self, line: Range<usize>) -> bool {
        let section = &self.sections[self.find_section(line.start)];
        let relative = line.start - section.range.start..line.end - section.range.start;
        section.secrets.as_ref().is_none_or(|secrets| secrets.is_doubtful(relative))
    }

    fn find_section(&self, offset: usize) -> usize {
        self.sections.partition_point(|section| section.range.start <= offset) - 1
    }
}
