//! Guesses which scalars in a renderer's inputs a rendered one comes from.
//!
//! A report shows the best guess if no marker confirms an origin. An edit tries one after the other,
//! and a render verifies it.

use std::cmp::Reverse;

use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place};

use super::index::{ContextFit, SourceIndex};
use super::rendered_value::{RenderedValue, Word};

pub(super) const SAME_KEY_SCORE: i32 = 4;

/// A source scalar that has the text of a rendered one.
#[derive(Clone, Copy)]
pub struct Guess {
    pub place: Place,
    pub(super) is_edited: bool,
    pub(super) has_same_key: bool,
    pub(super) fit: ContextFit,
}

impl Guess {
    /// Whether most names around it have nothing to do with the rendered value.
    pub(super) fn is_foreign(self) -> bool {
        self.fit.score < 0
    }

    /// Whether the object and the list items around it can be those around the rendered value.
    pub fn is_plausible(self) -> bool {
        !self.fit.is_in_other_kind && !self.fit.is_in_other_item
    }

    /// Higher is more likely. If a change edits the value, its origin is on a changed line.
    pub fn rank(self, is_edited: bool) -> impl Ord + Copy {
        let score = self.fit.score + SAME_KEY_SCORE * i32::from(self.has_same_key);
        (self.is_plausible(), is_edited && self.is_edited, score)
    }
}

/// Lists the scalars of one input that have the text of `value`.
pub(super) fn list_in_file(
    file: FileId,
    index: &SourceIndex,
    value: &RenderedValue<'_>,
) -> Vec<Guess> {
    // A JSON patch has its payload under `value`, and a generator under `literals`.
    let keys = [value.key, "value", "literals"].map(|key| Some(Word::new(key)));
    let mut guesses = Vec::new();
    for scalar in index.find_equal(value) {
        // Helm values may hold a list as a map from names to items.
        let is_name = scalar.is_key && matches!(value.key, "name" | "version");
        if scalar.is_key == value.is_key || is_name {
            guesses.push(Guess {
                place: Place { file, span: scalar.span },
                is_edited: scalar.is_edited,
                has_same_key: is_name || keys.contains(&scalar.key),
                fit: index.rate(scalar, value),
            });
        }
    }
    guesses
}

/// Combines the guesses of several inputs, most likely first.
pub(super) fn rank_guesses(by_file: impl Iterator<Item = Vec<Guess>>) -> Vec<Guess> {
    let mut guesses = Vec::from_iter(by_file.flatten());
    guesses.stable_sort_by_key(|guess| Reverse(guess.rank(false)));
    guesses
}

/// The inputs of a renderer, with the edits made so far.
pub struct EditedInputs {
    indexes: Vec<(FileId, SourceIndex)>,
}

impl EditedInputs {
    pub fn new<'t>(texts: impl Iterator<Item = (FileId, &'t str)>) -> Self {
        Self { indexes: texts.map(|(file, text)| (file, SourceIndex::new(text, None))).collect() }
    }

    /// Lists the possible origins of a key or value, most likely first.
    pub fn list_guesses(&self, value: &RenderedValue<'_>) -> Vec<Guess> {
        rank_guesses(self.indexes.iter().map(|(file, index)| list_in_file(*file, index, value)))
    }
}
