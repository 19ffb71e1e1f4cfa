//! Moves a finding from rendered text to the line that the user can edit.

use super::empty_data::explain_empty_data;
use super::origins::start_of;
use super::probed::find_scalar;
use super::quoting::{QUOTES, explain_quotes};
use super::{Reach, SourceMap};
use crate::base::finding::{Edit, Finding, Fix, Label};
use crate::base::secrets::LocatedValue;
use crate::base::source::{FileId, Place, Span};

#[derive(Clone, Copy)]
struct FindingOrigin {
    place: Place,
    /// Whether the line only resembles the rendered text.
    is_guess: bool,
}

impl SourceMap<'_> {
    /// Moves a finding in rendered text to its origin, or else adds the source as a related
    /// location. A finding about a removed entry moves to the place of the removal.
    pub(crate) fn relocate(&self, finding: &mut Finding) {
        let place = finding.place;
        let found = self.find_origin(finding);
        let origin = found.map(|origin| origin.place);
        let is_probed = is_from_rule(finding);
        for label in &mut finding.related {
            let name = self.sources.get(label.place.file).slice(label.place.span);
            let origin = self.find_place_origin(label.place, name, is_probed);
            label.place = origin.map_or(label.place, |origin| origin.place);
        }
        if let Some(cause) = &mut finding.cause {
            let origin = self.find_place_origin(cause.place, cause.field.last_name(), is_probed);
            cause.place = origin.map_or(cause.place, |origin| origin.place);
        }
        let template = || self.search(place, place.file, |search, _| search.template);
        if let Some(help) = explain_quotes(finding, origin, template, self.sources)
            .or_else(|| explain_empty_data(finding, origin, template, self.sources))
        {
            finding.help = Some(help);
            finding.fix = None;
        }
        if self.sources.get(place.file).rendered_from().is_some() {
            finding.fix = finding.fix.take().and_then(|fix| self.move_fix(fix, place, found?));
        }
        let Some(origin) = found else {
            let entry = self.find_entry_file(place).map(start_of);
            finding.related.extend(
                entry.map(|place| Label { place, text: "rendered from this file".to_owned() }),
            );
            return;
        };
        finding.place = origin.place;
        self.explain_missing_index(finding);
        if origin.is_guess && is_probed && self.sources.probes.is_some() {
            finding.message += " (this line is cpcap's best guess)";
        }
    }

    /// Lists the places whose settings and comments apply to a finding: the line at which it is shown,
    /// its origin if a change shows it at an edit instead, and the manifest that its object is built from.
    pub(crate) fn list_origins(&self, finding: &Finding) -> Vec<Place> {
        let mut origins = Vec::from_iter(self.find_origin(finding).map(|origin| origin.place));
        origins.extend(self.find_known_origin(finding.place, self.name_key(finding)));
        origins.extend(self.find_base(finding));
        origins
    }

    fn find_origin(&self, finding: &Finding) -> Option<FindingOrigin> {
        if let Some(place) = self.find_rejected_removal(finding) {
            return Some(FindingOrigin { place, is_guess: false });
        }
        self.find_place_origin(finding.place, self.name_key(finding), is_from_rule(finding))
    }

    /// The key that a finding is about. That of an unknown capability is its value.
    fn name_key<'f>(&self, finding: &'f Finding) -> &'f str {
        let marked = self.sources.get(finding.place.file).slice(finding.place.span);
        finding
            .value
            .as_deref()
            .filter(|value| *value == marked)
            .unwrap_or(finding.field.last_name())
    }

    fn find_place_origin(
        &self,
        place: Place,
        name: &str,
        is_probed: bool,
    ) -> Option<FindingOrigin> {
        let source = self.sources.get(place.file);
        source.rendered_from()?;
        // A key would be traced to the base, even if a patch changes what is below it.
        let is_key =
            source.text().get(place.span.range().end..).is_some_and(|rest| rest.starts_with(':'));
        let edit = if is_key { self.find_edit(place, &[], Reach::Entry) } else { None };
        let guess = edit.or_else(|| self.trace(place));
        let known = if is_probed { self.find_known_origin(place, name) } else { None };
        let mut origin = match known {
            // In a change, the edited line says more than the entry in which it has its effect.
            Some(known)
                if self.is_in_diff(known) || !guess.is_some_and(|guess| self.is_in_diff(guess)) =>
            {
                FindingOrigin { place: self.narrow(known), is_guess: false }
            }
            _ => FindingOrigin { place: guess?, is_guess: !self.is_in_diff(guess?) },
        };
        // The input may have the value under a key that does not look secret.
        let is_secret = self
            .files
            .with_tree(place, |tree| Some(LocatedValue::at(tree, place.span)?.is_secret()));
        if is_secret == Some(true) && !is_key {
            origin.place.span.end = origin.place.span.start;
        }
        Some(origin)
    }

    /// Returns the line of the values or patch that a finding in rendered text certainly comes from.
    pub(crate) fn find_certain_origin(&self, finding: &Finding) -> Option<Place> {
        self.sources.get(finding.place.file).rendered_from()?;
        self.find_known_origin(finding.place, self.name_key(finding))
    }

    /// Asks the renderer, unless only one value of the inputs can be the origin.
    fn find_known_origin(&self, place: Place, name: &str) -> Option<Place> {
        let outer = self.unwrap_inline(place).unwrap_or(place);
        if self.sources.get(outer.file).rendered_from().is_none() {
            return Some(outer);
        }
        let (only, is_key) = self
            .search(outer, outer.file, |search, path| {
                let value = path.last()?;
                Some((search.find_only(value), value.is_key))
            })
            .unwrap_or_default();
        // A template writes a key once for all entries of a list.
        if only.is_some() && !is_key {
            return only;
        }
        self.find_probed_origin(place, name).or(only).or_else(|| self.find_literal(outer))
    }

    fn is_in_diff(&self, place: Place) -> bool {
        let lines = self.files.lines(place.file);
        self.sources.change_of(place.file).is_some()
            && (lines.touches(place.span) || lines.follows_deletion(place.span))
    }

    /// Repeats a fix of one key or value in the input that has the same text.
    fn move_fix(&self, fix: Fix, place: Place, origin: FindingOrigin) -> Option<Fix> {
        let [edit] = fix.edits.as_slice() else { return None };
        // A finding can mark a part of a value, such as its unit.
        let span = self.files.with_tree(place, |tree| find_scalar(tree, place.span.start))?;
        let place = Place { span, ..place };
        let rendered = self.sources.get(place.file);
        let old = rendered.slice(place.span);
        let written = self.sources.get(origin.place.file).slice(origin.place.span);
        let value = written.trim_matches(QUOTES);
        let mut inputs =
            self.sources.list_renderings(place.file).flat_map(|(_, rendering)| &rendering.data);
        let is_data = inputs.any(|data| data.file == origin.place.file);
        if origin.is_guess
            || !is_data
            || place.span.to(edit.span) != place.span
            || old.trim_matches(QUOTES) != value
        {
            return None;
        }
        let before = rendered.slice(Span { end: edit.span.start, ..place.span });
        let after = rendered.slice(Span { start: edit.span.end, ..place.span });
        let text = [before, &edit.text, after].concat();
        Some(Fix { edits: vec![Edit::new(origin.place.span, text)], ..fix })
    }

    /// Returns the file under which code scanning knows a finding of `lint`, wherever it is shown.
    pub(crate) fn find_fingerprint_file(&self, place: Place) -> FileId {
        if let Some(outer) = self.unwrap_inline(place) {
            return self.find_fingerprint_file(outer);
        }
        if self.sources.get(place.file).embedding.is_some() {
            return place.file;
        }
        self.search(place, place.file, |search, path| search.find_best_fit(path.last()?))
            .unwrap_or(place)
            .file
    }
}

/// Only the findings of rules have an anchor. The description of a clean change is worth no render.
fn is_from_rule(finding: &Finding) -> bool {
    !finding.anchor.is_empty()
}
