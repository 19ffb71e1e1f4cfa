//! Gives a profile the risks of its edits if the input has no Shoots, whose forecasts would show them.

use std::sync::Arc;

use cpcap_analysis::Snapshot;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::revisions::Revisions;

use crate::impact::{
    Impact, ImpactEntry, ImpactEntryKind, ReleaseImpact, ShootRisk, UnseenHarm,
    list_potential_risks, merge_risks,
};
use crate::plan::results::diagnostics::Diagnostic;
use crate::plan::{ChangeState, ChangedObject};

/// The code of the note.
const NO_SHOOTS: &str = "input/no-shoots";

/// If the input has no Shoots of a profile, adds the risks that any Shoot would have, and returns a
/// note about them. Otherwise the Shoots decide, and only their risks remain.
pub(crate) fn add_potential_risks(
    object: &mut ChangedObject<'_>,
    snapshots: &Revisions<Snapshot<'_>>,
) -> Option<Diagnostic> {
    let is_removed = object.state == ChangeState::Removed && !object.is_shoot();
    if object.profile.is_none() && !is_removed {
        return None;
    }
    let mut risks = list_risks(object);
    risks.extend(object.risks.extract_if(.., |risk| risk.pools.is_empty()));
    if risks.is_empty() || snapshots.new.has_shoots(object.item) {
        return None;
    }
    // A change that removes the last Shoots shows what they used.
    if snapshots.old.has_shoots(object.previous.unwrap_or(object.item)) {
        risks.retain(|risk| risk.unseen != UnseenHarm::Possible);
    }
    if risks.is_empty() {
        return None;
    }
    object.releases.retain(|release| {
        !risks
            .iter()
            .filter_map(ShootRisk::causing_release)
            .any(|cause| cause.effect == release.effect)
    });
    object.risks.extend(risks);
    let finding = Finding {
        subject: Arc::clone(object.item.subject()),
        help: Some("pass the Shoots with --with".to_owned()),
        ..Finding::without_rule(
            NO_SHOOTS,
            Severity::Warning,
            Origin::Input,
            object.item.name_at(),
            "the change may harm Shoots that are not in the input".to_owned(),
        )
    };
    Some(Diagnostic { finding, kind: DiagnosticKind::NoShoots })
}

fn list_risks<'a>(object: &ChangedObject<'a>) -> Vec<ShootRisk<'a>> {
    let Some(profile) = &object.profile else {
        // An error describes the removal of a profile that something in the input refers to.
        if object.is_removed_in_use() {
            return Vec::new();
        }
        let entry = ImpactEntry::new(ImpactEntryKind::Profile, object.item.object.qualified());
        let effect = format!("profile {entry} is removed, and may be in use");
        let risk = ShootRisk::for_entry(RiskKind::Unavailable, UnseenHarm::Possible, entry, effect);
        return vec![ShootRisk { place: Some(object.item.name_at()), ..risk }];
    };
    let mut risks = Vec::new();
    for change in &object.impacts {
        for mut risk in list_potential_risks(change, profile) {
            if let Some(release) =
                object.releases.iter().find(|release| ends_upgrade_path(release, change))
            {
                risk.attribute_to(release.clone());
            }
            risks.push(risk);
        }
    }
    // No Shoot uses a new project.
    let is_new = object.state == ChangeState::Added;
    for mut risk in object.releases.iter().filter_map(ShootRisk::for_release) {
        if is_new {
            risk.unseen = UnseenHarm::Unlikely;
        }
        risks.push(risk);
    }
    merge_risks(risks)
}

/// Whether `change` is the loss of an upgrade path for the machine types that a release lacks.
fn ends_upgrade_path(release: &ReleaseImpact<'_>, impact: &Impact<'_>) -> bool {
    release.is_unmapped()
        && impact.missing_upgrade_path().is_some()
        && impact.images.iter().any(|(image, _)| *image == release.effect.image)
        && impact.machine_types.iter().all(|name| release.machine_types.contains(name))
}
