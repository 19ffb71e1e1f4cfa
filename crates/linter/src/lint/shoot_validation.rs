//! Converts the violations of a Shoot into findings, and merges them with its other errors.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::config::Deployment;
use cpcap_base::finding::{Finding, Origin, Severity, Stage};
use cpcap_gardener::shoot::validation::{ValidationOutcome, ValidationPhase};

use super::relative_path;
use crate::rules::shoot::violations::report_violation;
use crate::rules::{self, ShootView};

/// Whether a manifest describes a Shoot that is already stored in this form.
pub(super) fn is_stored(item: &DecodedObject<'_>, deployment: &Deployment) -> bool {
    let root = item.cursor();
    deployment.objects_exist
        || item.object.meta.is_deleted()
        || root.field("status").has_others(&[])
        || root.field("metadata").field("uid").is_set()
}

/// Adds the violations of a Shoot to `findings`, which holds its other findings. `old` is the
/// Shoot that it replaces.
pub(super) fn add_violations(
    view: &ShootView<'_>,
    old: Option<&DecodedObject<'_>>,
    outcome: &ValidationOutcome,
    deployment: &Deployment,
    findings: &mut Vec<Finding>,
) {
    let item = view.item;
    if outcome.violations.is_empty() {
        return;
    }
    for finding in findings.iter_mut().filter(|finding| finding.severity == Severity::Error) {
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
    // An error about an unknown value is dropped later.
    let is_certain = |finding: &&Finding| !item.unread.hides(&relative_path(&finding.field, item));
    let is_invalid = item.unread.is_empty() && !view.judged.mutation.is_empty()
        || outcome.violations.iter().any(|violation| violation.phase == ValidationPhase::Static)
        || findings.iter().filter(is_certain).any(|finding| {
            finding.error_type.is_some() && finding.stage == Some(Stage::Validation)
        });
    let start = findings.len();
    let has_target = deployment.target_kubernetes.is_some();
    for violation in &outcome.violations {
        if !is_invalid || violation.phase != ValidationPhase::Warning {
            report_violation(violation, item, old, has_target, findings);
        }
    }
    // The checks have skipped whatever depends on an unknown value, whichever rule reports them.
    for finding in &mut findings[start..] {
        finding.needs = vec![finding.field.clone()];
    }
}
