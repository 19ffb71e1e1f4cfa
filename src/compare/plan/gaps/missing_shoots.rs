//! Marks profile changes whose harm cannot be assessed, because the input has no Shoots.

use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::base::diagnostic::DiagnosticKind;
use crate::base::finding::{Finding, Origin, Severity};
use crate::compare::impact::{Impact, ReleaseImpact, ShootRisk, find_potential_risk, merge_risks};
use crate::compare::plan::ChangedObject;
use crate::compare::plan::results::diagnostics::Diagnostic;

/// The code of the note.
pub(crate) const NO_SHOOTS: &str = "input/no-shoots";

/// If `revision` has no Shoots of a profile, adds the risks that any Shoot would have, and returns
/// a note about them.
pub(crate) fn add_potential_risks(
    object: &mut ChangedObject<'_>,
    revision: &Snapshot<'_>,
) -> Option<Diagnostic> {
    object.profile.as_ref()?;
    let find_risk = |change| {
        let mut risk = find_potential_risk(change)?;
        if let Some(release) =
            object.releases.iter().find(|release| ends_upgrade_path(release, change))
        {
            risk.attribute_to(release.clone());
        }
        Some(risk)
    };
    let mut risks = merge_risks(object.impacts.iter().filter_map(find_risk));
    risks.extend(object.releases.iter().filter_map(ShootRisk::for_release));
    if risks.is_empty() && object.impacts.is_empty() {
        return None;
    }
    object.lacks_shoots = !revision.has_shoots(object.item);
    if risks.is_empty() || !object.lacks_shoots {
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

/// Whether `change` is the loss of an upgrade path for the machine types that a release lacks.
fn ends_upgrade_path(release: &ReleaseImpact<'_>, impact: &Impact<'_>) -> bool {
    release.is_unmapped()
        && impact.missing_upgrade_path().is_some()
        && impact.images.iter().any(|(image, _)| *image == release.effect.image)
        && impact.machine_types.iter().all(|name| release.machine_types.contains(name))
}
