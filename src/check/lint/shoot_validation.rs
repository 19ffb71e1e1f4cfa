//! Runs the Shoot checks that do not depend on the profile, and merges them with those that do.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::rejected_fields::RejectedFields;
use crate::analysis::landscape::unreadable_fields::UnreadableFields;
use crate::base::config::{Deployment, Operation};
use crate::base::finding::{Finding, Origin, Severity, Stage};
use crate::base::model::path::FieldPath;
use crate::check::rules::shoot::violations::report_violation;
use crate::check::rules::{self, ShootView};
use crate::gardener::shoot::ShootErrorReason;
use crate::gardener::shoot::validation::{
    ShootRevision, UnknownValues, ValidationPhase, ValidationRequest, validate_shoot,
};

/// The values that are templated, undecodable or written under a misspelled key.
struct ManifestGaps<'a>(&'a UnreadableFields, &'a RejectedFields);

impl ManifestGaps<'_> {
    fn if_any(&self) -> Option<&dyn UnknownValues> {
        if self.0.is_empty() && self.1.is_empty() {
            None
        } else {
            Some(self)
        }
    }
}

impl UnknownValues for ManifestGaps<'_> {
    fn covers(&self, path: &FieldPath) -> bool {
        self.0.covers(path) || self.1.covers(path.steps())
    }

    fn touches(&self, path: &FieldPath) -> bool {
        self.covers(path) || self.0.hides(path) || self.1.has_below(path.steps())
    }
}

/// Whether a manifest describes a Shoot that is already stored in this form.
pub(super) fn is_stored(item: &DecodedObject<'_>, deployment: &Deployment) -> bool {
    let root = item.cursor();
    deployment.objects_exist
        || item.object.meta.is_deleted()
        || root.field("status").has_others(&[])
        || root.field("metadata").field("uid").is_set()
}

/// Adds the violations of a Shoot to `findings`, which holds its other findings.
pub(super) fn add_violations(
    view: &ShootView<'_>,
    undecodable: &RejectedFields,
    deployment: &Deployment,
    findings: &mut Vec<Finding>,
) {
    let (item, settings) = (view.item, view.settings);
    let old = view.old.filter(|old| !std::ptr::eq(*old, item));
    let gaps = ManifestGaps(&item.unread, undecodable);
    let old_gaps = old.map(|old| ManifestGaps(&old.unread, &old.refused));
    let request = ValidationRequest {
        new: ShootRevision {
            manifest: item.cursor(),
            defaulted: &view.judged.shoot,
            unknown: gaps.if_any(),
        },
        old: old
            .zip(view.judged.old.as_ref())
            .map(|(old, stored)| ShootRevision {
                manifest: old.cursor(),
                defaulted: &stored.shoot,
                unknown: old_gaps.as_ref().and_then(ManifestGaps::if_any),
            }),
        is_create: settings.operation == Operation::Create && old.is_none(),
        is_stored: view.old.is_some() && old.is_none(),
        // The wrong extension's errors would only distract from a wrong provider type.
        provider: settings
            .provider_rules
            .of(*view.written.provider.provider_type)
            .filter(|_| {
                !view
                    .faults()
                    .any(|fault| matches!(fault.reason, ShootErrorReason::ProviderType { .. }))
            }),
        image_rejected: view.of_extension.iter().any(|fault| fault.error.is_some()),
        deployment,
        now: settings.now,
    };
    let outcome = validate_shoot(request, view.offer());
    if outcome.violations.is_empty() {
        return;
    }
    for finding in findings
        .iter_mut()
        .filter(|finding| finding.severity == Severity::Error)
    {
        finding.afterwards |= match finding.origin {
            Origin::Provider => outcome.provider_stopped_early,
            Origin::Static => {
                outcome.skips_update_rules
                    && rules::find(finding.rule).is_some_and(rules::Rule::needs_stored)
            }
            _ => false,
        };
    }
    // The server returns warnings only for a Shoot that passes static validation.
    let is_invalid = !view.judged.mutation.is_empty()
        || outcome
            .violations
            .iter()
            .any(|violation| violation.phase == ValidationPhase::Static)
        || findings.iter().any(|finding| {
            finding.error_type.is_some() && finding.stage == Some(Stage::Validation)
        });
    let start = findings.len();
    for violation in &outcome.violations {
        if !is_invalid || violation.phase != ValidationPhase::Warning {
            report_violation(
                violation,
                item,
                old,
                deployment.target_kubernetes.is_some(),
                findings,
            );
        }
    }
    // The checks have skipped whatever depends on an unknown value, whichever rule reports them.
    for finding in &mut findings[start..] {
        finding.needs = vec![finding.field.clone()];
    }
}
