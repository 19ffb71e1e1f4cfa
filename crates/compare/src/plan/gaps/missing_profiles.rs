//! Decides whether the result of a change depends on a profile that is not in the input.

use std::collections::HashSet;

use cpcap_analysis::Snapshot;
use cpcap_analysis::Uncertainty;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_base::coverage::CoverageGap;
use cpcap_base::source::FileId;
use cpcap_gardener::shoot::edit_depends_on_profile;
use cpcap_linter::lint::hidden_profiles::report_hidden_profile;

use crate::plan::ChangeState;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::pairs::recreated::RecreatedShoots;
use crate::plan::results::diagnostics::Diagnostic;

/// Whether the profile or parent of an object can decide the result of its change.
fn depends_on_profile<'a>(pair: &ObjectPair<'a>, recreated: &RecreatedShoots<'a>) -> bool {
    let previous = pair.old.or_else(|| recreated.previous(pair.new?));
    let (old, new) = match (pair.state, previous, pair.new) {
        (ChangeState::Changed | ChangeState::Added, Some(old), Some(new)) => (old, new),
        (state, ..) => return matches!(state, ChangeState::Added | ChangeState::Renamed),
    };
    if !matches!(new.body, ObjectSpec::Shoot(_)) {
        return !old.has_the_spec_of(new);
    }
    edit_depends_on_profile(old.cursor(), new.cursor())
}

/// Turns the missing profiles that no change depends on into notes, and reports those that the
/// lint rules omit because an unreadable document may contain them.
pub(crate) fn sort_missing_profiles<'a>(
    pairs: &[ObjectPair<'a>],
    recreated: &RecreatedShoots<'a>,
    after: &Snapshot<'a>,
    unchecked: &mut Vec<Diagnostic>,
    notes: &mut Vec<Diagnostic>,
) {
    let dependent = pairs.iter().filter(|pair| depends_on_profile(pair, recreated));
    let dependent: Vec<_> =
        dependent.filter_map(|pair| Some((pair.new?, pair.is_selected))).collect();
    let item_key = |item: &DecodedObject<'_>| (item.file, item.subject().qualified());
    let finding_key =
        |Diagnostic { finding, .. }: &Diagnostic| (finding.place.file, finding.subject.qualified());
    let keys: HashSet<(FileId, String)> =
        dependent.iter().map(|(item, _)| item_key(item)).collect();
    let unneeded = unchecked.extract_if(.., |unknown| {
        unknown.is_gap(CoverageGap::MissingProfile) && !keys.contains(&finding_key(unknown))
    });
    notes.extend(unneeded.map(|unknown| Diagnostic::remark(unknown.finding)));
    if !after.sources.deployment().exports.is_empty() {
        let missing: HashSet<(FileId, String)> = dependent
            .iter()
            .filter(|(item, _)| after.candidates(item).is_empty())
            .map(|(item, _)| item_key(item))
            .collect();
        // A related location is a similar name, which is the better advice.
        for unknown in unchecked.iter_mut().filter(|unknown| {
            unknown.is_gap(CoverageGap::MissingProfile)
                && unknown.finding.related.is_empty()
                && missing.contains(&finding_key(unknown))
        }) {
            let help = "the live objects do not have it either; check its name, and export \
                        `cloudprofiles` and `namespacedcloudprofiles` too";
            unknown.finding.help = Some(help.to_owned());
        }
    }
    if !after.input.hides_profiles() && !after.context.hides_profiles() {
        return;
    }
    let reported: HashSet<_> = unchecked.iter().map(finding_key).collect();
    for (item, is_selected) in dependent {
        let is_missing = matches!(after.locate_profile(item), Err(Uncertainty::MissingProfile(_)));
        if is_selected && is_missing && !reported.contains(&item_key(item)) {
            unchecked
                .push(Diagnostic::gap(CoverageGap::MissingProfile, report_hidden_profile(item)));
        }
    }
}
