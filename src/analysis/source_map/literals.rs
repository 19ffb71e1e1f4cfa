//! Finds a rendered key or value that a template spells out. A file of helpers is no YAML document,
//! so the index misses its text, and markers go only into values.

use super::SourceMap;
use super::origins::MIN_DISTINCTIVE_LENGTH;
use super::quoting::QUOTES;
use crate::base::source::{Place, Span};

impl SourceMap<'_> {
    /// Returns the place of the text at `place` in a template, if all inputs have it only once.
    pub(super) fn find_literal(&self, place: Place) -> Option<Place> {
        let rendered = self.sources.get(place.file);
        let word = rendered.slice(place.span).trim_matches(QUOTES);
        if word.len() < MIN_DISTINCTIVE_LENGTH || word.contains(char::is_whitespace) {
            return None;
        }
        let mut found = Vec::new();
        for &file in rendered.rendered_from()? {
            let text = self.sources.get(file).text();
            for start in memchr::memmem::find_iter(text.as_bytes(), word).take(2) {
                found.push(Place { file, span: Span::new(start, start + word.len()) });
            }
            if found.len() > 1 {
                return None;
            }
        }
        found.pop().filter(|only| self.sources.get(only.file).path().ends_with(".tpl"))
    }
}
