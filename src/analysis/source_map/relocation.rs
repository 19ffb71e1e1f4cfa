//! Moves a finding from rendered text to the line that the user can edit.

use super::empty_data::explain_empty_data;
use super::origins::start_of;
use super::quoting::{explain_quotes, find_expression};
use super::{Reach, SourceMap};
use crate::base::finding::{Finding, Fix, Label};
use crate::base::model::path::FieldPath;
use crate::base::secrets::LocatedValue;
use crate::base::source::{FileId, Place, Span};

/// Ends the message of a finding whose position is a guess.
const GUESSED_LINE: &str = " (this line is cpcap's best guess)";

#[derive(Clone, Copy)]
pub(super) struct FindingOrigin {
    pub place: Place,
    /// Whether the line only resembles the rendered text.
    pub is_guess: bool,
}

impl SourceMap<'_> {
    /// Like [`Self::relocate_finding`]. The summary has no position, and so says nothing about a guess.
    pub(crate) fn relocate(&self, finding: &mut Finding) {
        if self.move_to_origin(finding) {
            finding.set_message(finding.to_message().append(GUESSED_LINE));
        }
    }

    /// Moves a finding in rendered text to its origin, or else adds the source as a related
    /// location. A finding about a removed entry moves to the place of the removal.
    pub(crate) fn relocate_finding(&self, finding: &mut Finding) {
        if self.move_to_origin(finding) {
            finding.message += GUESSED_LINE;
        }
    }

    /// Returns whether the new position is a guess.
    fn move_to_origin(&self, finding: &mut Finding) -> bool {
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
        let template = || self.find_template(place);
        if let Some(origin) = found {
            self.respell_fix(finding, origin);
        }
        if let Some(help) = explain_quotes(finding, origin, template, self.sources)
            .or_else(|| explain_empty_data(finding, origin, template, self.sources))
            .or_else(|| self.explain_replaced_list(finding, origin?))
        {
            finding.help = Some(help);
            finding.fix = None;
        }
        if self.sources.get(place.file).rendered_from().is_some() {
            finding.fix = finding.fix.take().and_then(|fix| {
                let edit = self.move_edit(&fix, place, found?)?;
                Some(Fix { edits: vec![edit], ..fix })
            });
        }
        let Some(origin) = found else {
            let entry = self.find_entry_file(place).map(start_of);
            finding.related.extend(
                entry.map(|place| Label { place, text: "rendered from this file".to_owned() }),
            );
            return false;
        };
        finding.place = origin.place;
        self.explain_missing_index(finding);
        self.explain_shallow_insertion(finding, place);
        origin.is_guess && is_probed && self.sources.probes.is_some()
    }

    pub(super) fn find_template(&self, place: Place) -> Option<FileId> {
        self.search(place, place.file, |search, _| search.template)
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
        let spelled = || is_about_key(finding).then(|| self.find_template_key(finding.place))?;
        if let Some(place) = self.find_rejected_removal(finding).or_else(spelled) {
            return Some(FindingOrigin { place, is_guess: false });
        }
        self.find_place_origin(finding.place, self.name_key(finding), is_from_rule(finding))
    }

    /// The key that a finding is about. That of an unknown capability is its value.
    pub(super) fn name_key<'f>(&self, finding: &'f Finding) -> &'f str {
        let marked = self.sources.get(finding.place.file).slice(finding.place.span);
        finding
            .value
            .as_deref()
            .filter(|value| *value == marked)
            .unwrap_or(finding.field.last_name())
    }

    pub(super) fn find_place_origin(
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
        let mut guess = edit.or_else(|| self.trace(place));
        if is_probed
            && guess.is_some_and(|guess| !self.is_in_diff(guess) && self.is_refuted(place, guess))
        {
            guess = self.find_expression(place).or(guess);
        }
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

    /// Asks the renderer. Where no marker arrives, only one value of the inputs may be possible.
    fn find_known_origin(&self, place: Place, name: &str) -> Option<Place> {
        let outer = self.unwrap_inline(place).unwrap_or(place);
        if self.sources.get(outer.file).rendered_from().is_none() {
            return Some(outer);
        }
        let find_only = || {
            let only =
                self.search(outer, outer.file, |search, path| search.find_only(path.last()?));
            only.filter(|only| !self.is_refuted(place, *only))
        };
        self.find_probed_origin(place, name)
            .or_else(|| self.find_setting_operation(place))
            .or_else(|| self.find_respelled_origin(place))
            .or_else(find_only)
            .or_else(|| self.find_literal(outer))
    }

    /// Guesses the line of a template that computes a value, by its key.
    fn find_expression(&self, place: Place) -> Option<Place> {
        let file = self.find_template(place)?;
        let path =
            self.files.with_tree(place, |tree| Some(FieldPath::at(tree, place.span.start)))?;
        let span = find_expression(self.sources.get(file), &path).unwrap_or(Span::at(0));
        Some(Place { file, span })
    }

    fn is_in_diff(&self, place: Place) -> bool {
        let lines = self.files.lines(place.file);
        self.sources.change_of(place.file).is_some()
            && (lines.touches(place.span) || lines.follows_deletion(place.span))
    }
}

/// Whether the mistake is the name of a field, and not what the field holds.
fn is_about_key(finding: &Finding) -> bool {
    finding.value.as_deref() == Some(finding.field.last_name())
}

/// Only the findings of rules have an anchor. Other findings describe a change, and are located without an extra render.
fn is_from_rule(finding: &Finding) -> bool {
    !finding.anchor.is_empty()
}
