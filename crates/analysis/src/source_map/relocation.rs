//! Moves a finding from rendered text to the line that the user can edit.

use cpcap_base::finding::{Finding, Fix, Label};
use cpcap_base::secrets::LocatedValue;
use cpcap_base::source::{FileId, Place};
use cpcap_base::yaml::Tree;

use super::origins::start_of;
use super::trials::{Effort, FindingOrigin, is_about_key};
use super::{Reach, SourceMap};

/// Ends the message of a finding whose position no render could test.
const GUESSED_LINE: &str = " (this line is cpcap's best guess)";

impl SourceMap<'_> {
    /// Moves a finding in rendered text to its origin, or else adds the source as a related
    /// location. A finding about a removed entry moves to the place of the removal.
    pub fn relocate(&self, finding: &mut Finding) {
        let place = finding.place;
        let found = self.find_origin(finding);
        let origin = found.map(|origin| origin.place);
        let effort = Effort::for_finding(finding);
        let replaced = self.explain_lost_entry(finding);
        self.relocate_labels(&mut finding.related, effort);
        if let Some(cause) = &mut finding.cause {
            let origin = self.find_place_origin(cause.place, cause.field.last_name(), effort);
            cause.place = origin.map_or(cause.place, |origin| origin.place);
        }
        if let Some(origin) = found {
            self.respell_fix(finding, origin);
        }
        if let Some(help) = self
            .explain_quotes(finding, origin, effort)
            .or_else(|| self.explain_empty_data(finding, effort))
            .or_else(|| self.explain_replaced_list(finding, origin?))
            .or(replaced)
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
            return;
        };
        finding.place = origin.place;
        self.explain_missing_index(finding);
        self.explain_shallow_insertion(finding, place);
        if origin.is_guess && effort != Effort::Guess && self.sources.probes.is_some() {
            finding.set_message(finding.to_message().append(GUESSED_LINE));
        }
    }

    /// Objects of one name from several renders are shown as rendered, since they may share their origin.
    fn relocate_labels(&self, labels: &mut [Label], effort: Effort) {
        let places: Vec<Place> = labels.iter().map(|label| label.place).collect();
        for Label { place, .. } in labels {
            let origin = if places.iter().any(|other| self.are_namesakes(*place, *other)) {
                self.find_required_file(*place)
            } else {
                let origin = self.find_place_origin(*place, self.sources.slice(*place), effort);
                origin.map(|origin| origin.place)
            };
            *place = origin.unwrap_or(*place);
        }
    }

    /// Whether two places mark equal names of objects that come from different inputs.
    fn are_namesakes(&self, one: Place, other: Place) -> bool {
        let find_name =
            |tree: &Tree<'_>| Some(tree.span(tree.follow(tree.root()?, &["metadata", "name"])?));
        self.sources.get(one.file).rendered_from() != self.sources.get(other.file).rendered_from()
            && self.sources.slice(one) == self.sources.slice(other)
            && self.files.with_tree(one, find_name) == Some(one.span)
    }

    pub(super) fn find_template(&self, place: Place) -> Option<FileId> {
        self.search(place, place.file, |search, _| search.template)
    }

    /// Lists the places whose settings and comments apply to a finding: the line at which it is shown,
    /// its origin if a change shows it at an edit instead, and the manifest that its object is built from.
    pub fn list_origins(&self, finding: &Finding) -> Vec<Place> {
        let mut origins = Vec::from_iter(self.find_origin(finding).map(|origin| origin.place));
        origins.extend(self.find_certain_origin(finding));
        origins.extend(self.find_base(finding));
        origins
    }

    fn find_origin(&self, finding: &Finding) -> Option<FindingOrigin> {
        let effort = Effort::for_finding(finding);
        // The values may have a key of the same name, with the strings that are below this one.
        let spelled =
            || is_about_key(finding).then(|| self.find_template_key(finding.place, effort))?;
        let certain = self.find_rejected_removal(finding).or_else(spelled);
        match certain.or_else(|| self.find_field_removal(finding)) {
            Some(place) => Some(FindingOrigin { place, is_guess: false }),
            None => self.find_place_origin(finding.place, self.name_key(finding), effort),
        }
    }

    /// The key that a finding is about. That of an unknown capability is its value.
    pub(super) fn name_key<'f>(&self, finding: &'f Finding) -> &'f str {
        let marked = self.sources.slice(finding.place);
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
        effort: Effort,
    ) -> Option<FindingOrigin> {
        let source = self.sources.get(place.file);
        source.rendered_from()?;
        // A key would be traced to the base, even if a patch changes what is below it.
        let is_key =
            source.text().get(place.span.range().end..).is_some_and(|rest| rest.starts_with(':'));
        let edit = if is_key { self.find_edit(place, &[], Reach::Entry) } else { None };
        let guess = edit.or_else(|| self.trace(place));
        let tested =
            if effort == Effort::Guess { None } else { self.ask_origin(place, name, effort) };
        let mut origin = match (tested, guess) {
            (Some(tested), _) if !tested.is_guess && self.is_in_diff(tested.place) => tested,
            // In a change, the edited line says more than the entry in which it has its effect.
            (_, Some(place)) if self.is_in_diff(place) => FindingOrigin { place, is_guess: false },
            (Some(tested), _) => tested,
            _ if effort == Effort::Guess => FindingOrigin { place: guess?, is_guess: true },
            _ => FindingOrigin { place: self.find_required_file(place)?, is_guess: true },
        };
        origin.place = self.narrow(origin.place);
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
    pub fn find_certain_origin(&self, finding: &Finding) -> Option<Place> {
        self.sources.get(finding.place.file).rendered_from()?;
        let origin =
            self.ask_origin(finding.place, self.name_key(finding), Effort::for_rule(finding));
        origin.filter(|origin| !origin.is_guess).map(|origin| origin.place)
    }

    /// Looks for the marker of a string first, because one render has those for all findings.
    fn ask_origin(&self, place: Place, name: &str, effort: Effort) -> Option<FindingOrigin> {
        let outer = self.find_outer(place);
        if self.sources.get(outer.file).rendered_from().is_none() {
            return Some(FindingOrigin { place: outer, is_guess: false });
        }
        let certain = self
            .find_item_removal(place, name)
            .or_else(|| self.find_probed_origin(place, name))
            .or_else(|| self.find_setting_operation(place));
        let certain = certain.map(|origin| self.find_variable(origin, place).unwrap_or(origin));
        let certain = certain.map(|place| FindingOrigin { place, is_guess: false });
        certain.or_else(|| self.find_tested_origin(place, name, effort))
    }

    pub(super) fn is_in_diff(&self, place: Place) -> bool {
        let lines = self.files.lines(place.file);
        self.sources.change_of(place.file).is_some()
            && (lines.touches(place.span) || lines.follows_deletion(place.span))
    }
}
