//! A repair that is worth a trial.

use cpcap_base::finding::{Finding, Origin, Repair, Severity};
use cpcap_base::source::{Place, Sources, Span};
use cpcap_edit::is_simple_name;
use cpcap_edit::patch::spans_conflict;

use crate::rules;

#[derive(Clone)]
pub(super) struct Proposal {
    /// The index of the finding that the repair has to remove.
    pub finding: usize,
    pub repair: Repair,
    pub basis: Basis,
}

/// Where a repair comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Basis {
    /// The finding shows how the document was meant. The repair may uncover other errors.
    Structure,
    /// The finding's fix.
    Fix,
    /// A guess at the value of a missing field.
    MissingValue,
    /// A guess at the field that an unknown key stands for.
    AbsentField,
    /// The finding's name is spelled differently in this place, which is taken to be right.
    MisspelledReference(Place),
    /// The finding's name is taken to be right, and the repair edits its only other spelling.
    MisspelledDefinition,
}

impl Basis {
    /// Whether the repair may be wrong even if it removes its finding.
    pub(super) fn is_guess(self) -> bool {
        matches!(self, Self::MissingValue | Self::AbsentField | Self::MisspelledDefinition)
    }

    pub(super) fn is_spelling(self) -> bool {
        matches!(self, Self::MisspelledReference(_) | Self::MisspelledDefinition)
    }
}

impl Proposal {
    /// Returns the proposal to apply a finding's fix. A deletion would also remove the other mistakes
    /// in what it deletes, so it proves nothing.
    pub(super) fn from_fix(index: usize, finding: &Finding) -> Option<Self> {
        let fix = finding.proposed_fix()?;
        if fix.edits.iter().all(|edit| edit.text.is_empty()) {
            return None;
        }
        Some(Self {
            finding: index,
            repair: Repair { file: finding.place.file, edits: fix.edits.clone() },
            basis: if is_structural(finding) { Basis::Structure } else { Basis::Fix },
        })
    }

    /// Whether the repair changes more than the indentation at a place.
    pub(super) fn rewrites(&self, place: Place) -> bool {
        let mut edits = self.repair.edits.iter().filter(|edit| !edit.text.trim().is_empty());
        place.file == self.repair.file && edits.any(|edit| spans_conflict(edit.span, place.span))
    }

    /// Returns the old and the new text, if the repair replaces one word.
    pub(super) fn find_replacement<'s>(&self, sources: &'s Sources) -> Option<(&'s str, String)> {
        let [edit] = self.repair.edits.as_slice() else {
            return None;
        };
        let old = read_name(self.site(), sources)?;
        Some((old, edit.text.trim_matches(['"', '\'']).to_owned()))
    }

    /// The first place that the repair edits.
    pub(super) fn site(&self) -> Place {
        let span = self.repair.edits.iter().map(|edit| edit.span).min();
        Place { file: self.repair.file, span: span.unwrap_or(Span::at(0)) }
    }
}

/// Whether an error is about syntax, or the name or type of a field. In `providerConfig`, such an
/// error has the origin `Provider`, so this goes by its rule.
pub(crate) fn is_structural(finding: &Finding) -> bool {
    let origin = rules::find(finding.rule).map(|rule| rule.origin);
    finding.severity == Severity::Error && matches!(origin, Some(Origin::Decode | Origin::Input))
}

/// Whether a finding is worth the cost of a trial. Correct input often has warnings, so a warning
/// counts only if it suggests another spelling, or has a repair.
pub(super) fn may_be_cause(finding: &Finding) -> bool {
    match finding.severity {
        Severity::Error => true,
        Severity::Warning => find_suggestion(finding).is_some() || finding.repair.is_some(),
        Severity::Note => false,
    }
}

/// Returns the text with which a finding's unsafe fix replaces just the word that it marks.
pub(crate) fn find_suggestion(finding: &Finding) -> Option<&str> {
    let fix = finding.proposed_fix().filter(|fix| !fix.safe)?;
    let [edit] = fix.edits.as_slice() else {
        return None;
    };
    let span = finding.place.span;
    let is_replacement = !edit.span.is_empty() && !edit.text.is_empty();
    (is_replacement && span.contains(edit.span)).then(|| edit.text.trim_matches(['"', '\'']))
}

/// Returns the name at a place, without its quotes.
pub(super) fn read_name(place: Place, sources: &Sources) -> Option<&str> {
    let name = sources.get(place.file).slice(place.span).trim_matches(['"', '\'']);
    is_simple_name(name).then_some(name)
}
