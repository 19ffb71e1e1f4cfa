//! Reports what the pause of a ManagedCloudProfile leaves unapplied or unknown.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::coverage::{CoverageGap, NOT_APPLIED};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::ImagePause;
use cpcap_linter::rules::change::unknown_stored_state;

use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::results::diagnostics::Diagnostic;

pub(in crate::plan) fn find_paused_profiles<'a>(
    pairs: &[ObjectPair<'a>],
    compared: &ComparedRevisions<'a>,
) -> Vec<Diagnostic> {
    let profiles = compared.new.items.iter().chain(&compared.context.items);
    let paused = profiles.filter_map(|item| Some((item, item.source.pause?)));
    let describe = |(profile, pause): (&DecodedObject<'a>, ImagePause)| {
        if let Some(field) = pause.unapplied_field {
            let message =
                format!("it has `machineImagesPaused`, so the edit to `{field}` is not applied");
            let help = "it takes effect, and is checked, when you end the pause";
            let finding = report(profile, NOT_APPLIED.name, message, help);
            return Some(Diagnostic::gap(CoverageGap::NotApplied, finding));
        }
        (!pause.is_stored && is_used_by_change(profile, pairs, compared)).then(|| {
            let message = "it has `machineImagesPaused`, so the images in its manifest, against which the \
                           change was checked, may not be the live ones";
            let help = "pass the CloudProfile from the cluster with --stored or --live";
            let finding = report(profile, unknown_stored_state::RULE.name, message.to_owned(), help);
            Diagnostic::gap(CoverageGap::UnknownStoredState, finding)
        })
    };
    paused.filter_map(describe).collect()
}

/// Whether the change edits the profile, or an object that builds on it.
fn is_used_by_change<'a>(
    profile: &DecodedObject<'a>,
    pairs: &[ObjectPair<'a>],
    compared: &ComparedRevisions<'a>,
) -> bool {
    let snapshot = &compared.snapshots.new;
    let changed = pairs.iter().filter(|pair| pair.is_selected_change());
    changed.filter_map(|pair| pair.new).any(|item| {
        let parent = match item.object.kind {
            ObjectKind::CloudProfile => Some(item),
            ObjectKind::NamespacedCloudProfile => {
                snapshot.parent_of(item).ok().map(|parent| parent.item)
            }
            ObjectKind::Shoot => snapshot
                .locate_shoot_profile(item)
                .ok()
                .map(|found| found.parent.unwrap_or(found.item)),
        };
        parent.is_some_and(|parent| parent.file == profile.file)
    })
}

fn report(profile: &DecodedObject<'_>, code: &'static str, message: String, help: &str) -> Finding {
    Finding {
        subject: profile.subject().clone(),
        help: Some(help.to_owned()),
        ..Finding::without_rule(code, Severity::Warning, Origin::Change, profile.name_at(), message)
    }
}
