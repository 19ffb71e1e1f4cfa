//! Renders one source with edits, and compares the result with the original.

use std::collections::BTreeMap;

use cpcap_base::finding::Edit;
use cpcap_base::grouping::group_by_key;
use cpcap_base::pairing::subtract;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::rendering::{RenderFailure, Rendering, Volatility};
use cpcap_base::source::{FileId, Sources};
use serde_json::Value;

use super::outcome::{ChangedFields, Field, Outcome, parse_objects};
use super::volatility::VolatileFields;
use crate::embedded::extract_texts;

/// The number of renders for the suspicions of one source. The origins of its findings take one more.
pub const MAX_RENDERS: usize = 16;

/// The objects in which a difference counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    GardenerObjects,
    AllObjects,
}

#[derive(Clone)]
pub(super) struct Answer {
    pub outcome: Outcome,
    /// The rendered documents.
    pub output: Vec<String>,
}

pub(super) struct Questioner<'s> {
    pub rendering: &'s Rendering,
    pub sources: &'s Sources,
    pub renders_left: usize,
    pub volatile: VolatileFields,
    has_repeated: bool,
}

impl<'s> Questioner<'s> {
    pub(super) fn new(rendering: &'s Rendering, sources: &'s Sources) -> Self {
        let volatile = VolatileFields::default();
        Self { rendering, sources, renders_left: MAX_RENDERS, volatile, has_repeated: false }
    }

    pub(super) fn ask(&mut self, edits: Vec<(FileId, Edit)>, scope: Scope) -> Answer {
        let output = match self.render(edits) {
            Ok(output) => output,
            Err(failure) => {
                let is_broken = failure == RenderFailure::Broken;
                let outcome = if is_broken { Outcome::Broken } else { Outcome::Undetermined };
                return Answer { outcome, output: Vec::new() };
            }
        };
        let original = read_output(self.rendering, self.sources);
        let mut changed = self.compare(&original, &output, scope);
        if !changed.is_empty() && self.may_have_varied() {
            let Ok(repeated) = self.render(Vec::new()) else {
                return Answer { outcome: Outcome::Undetermined, output };
            };
            self.has_repeated = true;
            for (first, second) in original.iter().zip(&repeated) {
                self.volatile.learn(first, second);
            }
            changed = self.compare(&original, &output, scope);
        }
        let outcome = if changed.is_empty() { Outcome::Same } else { Outcome::Different(changed) };
        Answer { outcome, output }
    }

    fn render(&mut self, edits: Vec<(FileId, Edit)>) -> Result<Vec<String>, RenderFailure> {
        self.renders_left = self.renders_left.checked_sub(1).ok_or(RenderFailure::Undetermined)?;
        render_with_edits(self.rendering, self.sources, edits)
    }

    /// Whether a difference may be due to a field that is not yet known to vary.
    fn may_have_varied(&self) -> bool {
        if !self.volatile.is_empty() {
            return false;
        }
        match self.rendering.renderer.find_volatility() {
            Volatility::None => false,
            Volatility::Random => !self.has_repeated,
            Volatility::Clock => true,
        }
    }

    fn compare(&self, before: &[String], after: &[String], scope: Scope) -> ChangedFields {
        let [before, after] =
            [before, after].map(|texts| Vec::from_iter(texts.iter().map(String::as_str)));
        let removed = self.read_stable(&subtract(&before, &after));
        let added = self.read_stable(&subtract(&after, &before));
        let mut changed = ChangedFields::between(&removed, &added);
        if scope == Scope::GardenerObjects {
            changed.retain(Field::is_gardener);
        }
        changed
    }

    fn read_stable(&self, texts: &[&str]) -> Vec<Value> {
        let mut objects: Vec<Value> = texts.iter().flat_map(|text| parse_objects(text)).collect();
        objects.iter_mut().for_each(|object| self.volatile.erase(object));
        objects
    }
}

/// Returns the documents of the original render.
pub(crate) fn read_output(rendering: &Rendering, sources: &Sources) -> Vec<String> {
    unwrap_objects(rendering.output.iter().map(|file| sources.get(*file).text().to_owned()))
}

/// Of two edits that overlap, only the first is made.
pub(super) fn render_with_edits(
    rendering: &Rendering,
    sources: &Sources,
    edits: Vec<(FileId, Edit)>,
) -> Result<Vec<String>, RenderFailure> {
    let mut texts = BTreeMap::new();
    for (file, mut edits) in group_by_key(edits) {
        edits.stable_sort_by_key(|edit| edit.span);
        let original = sources.get(file).text();
        let mut text = String::new();
        let mut copied = 0;
        for edit in edits {
            if let Some(kept) = original.get(copied..edit.span.range().start) {
                text.extend([kept, &edit.text]);
                copied = edit.span.range().end;
            }
        }
        texts.insert(file, text + original.get(copied..).unwrap_or_default());
    }
    // The values schema would reject a marker, but it may be why a source has no output.
    let output = rendering.renderer.render(sources, &texts, rendering.output.is_empty())?;
    Ok(unwrap_objects(output.into_iter()))
}

/// Replaces each document that wraps profiles or Shoots with those.
fn unwrap_objects(documents: impl Iterator<Item = String>) -> Vec<String> {
    let mut objects = Vec::new();
    for text in documents {
        let embedded = extract_texts(&text);
        if embedded.is_empty() {
            objects.push(text);
        } else {
            objects.extend(embedded);
        }
    }
    objects
}
