//! Decided by [`cpcap_gardener::shoot::decision::decide_admission`].
//!
//! An unknown field may lift a restriction, but these stay errors:
//!
//! - A known field of the wrong type.
//! - A value in a Shoot that the profile's `providerConfig` does not allow, such as a floating
//!   pool.
//! - A malformed value in a Shoot, such as an invalid CIDR, if an update introduces it, or if the
//!   unknown field is declared or is in a live object.
//! - A forbidden update of a value in a Shoot, if the unknown field does not change.
//! - An error that a change introduces, if the field is tolerated only because the base has it.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::config::Preview;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::field_support::FieldSupport;
use cpcap_gardener::shoot::validation::UncertainViolation;

use crate::rules::shoot::violations::report_violation;

rule! {
    name: "provider/uncertain-rejection",
    summary: "A configuration violates a rule of its extension, but has an unknown field that may lift the \
     rule.",
    since: "0.1.0",
    origin: Provider,
    severity: Warning,
    verdict: Gap(UndeterminedValue),
    check: ProviderError,
    scope: Part,
}

/// Reports the uncertain violations of a Shoot. `old` is the Shoot that it replaces.
pub(crate) fn report_violations(
    violations: &[UncertainViolation],
    item: &DecodedObject<'_>,
    old: Option<&DecodedObject<'_>>,
    findings: &mut Vec<Finding>,
) {
    for violation in violations {
        report_violation(&violation.warning, item, old, false, findings);
        if let Some(finding) = findings.last_mut() {
            downgrade(finding, &violation.unknown_field);
        }
    }
}

/// Downgrades the extension's rejections of a profile whose `providerConfig` has unknown fields.
pub(crate) fn downgrade_profile_errors(
    item: &DecodedObject<'_>,
    old: Option<&DecodedObject<'_>>,
    findings: &mut Vec<Finding>,
) {
    let is_rejection = |finding: &Finding| {
        finding.origin == Origin::Provider
            && finding.severity == Severity::Error
            && !matches!(finding.field.last_name(), "apiVersion" | "kind")
    };
    if item.body.profile().is_none() || !findings.iter().any(is_rejection) {
        return;
    }
    let mut fields = item.unchecked_fields(Preview::default());
    fields.retain(|(field, _)| field.section.extension.is_some());
    let Some((first, _)) = fields.first() else {
        return;
    };
    // A field that only the base vouches for does not excuse an edit to what the extension checks.
    let is_excused = fields.iter().any(|(_, support)| *support != FieldSupport::InBase)
        || old.is_some_and(|old| {
            let same = |path| field_at(old.cursor(), path).same_as(field_at(item.cursor(), path));
            same("spec.providerConfig") && same("spec.machineImages")
        });
    let is_replaced = |finding: &Finding| {
        let path = FieldPath::of(finding.field.below(&item.object.prefix).unwrap_or_default());
        let has_path = |item: &DecodedObject<'_>| {
            path.find_node(&item.document.tree, item.object.node).is_some()
        };
        fields.iter().any(|(field, _)| {
            let parent = field.path.parent().unwrap_or_default();
            let is_missing = if parent == field.section.path {
                // A field at the top says little about a section that an update removes.
                !has_path(item) && !old.is_some_and(has_path)
            } else {
                !has_path(item) || path == parent
            };
            is_missing && field.may_replace(&path)
        })
    };
    findings.retain(|finding| !is_rejection(finding) || !is_replaced(finding));
    for finding in findings {
        if is_excused && is_rejection(finding) {
            downgrade(finding, first.name());
        }
    }
}

fn downgrade(finding: &mut Finding, unknown_field: &str) {
    finding.rule = RULE.name;
    finding.origin = RULE.origin;
    finding.severity = RULE.severity;
    finding.error_type = None;
    finding.stage = None;
    finding.fix = None;
    finding.candidate = None;
    finding.afterwards = false;
    let condition = format!("unless the unknown field `{unknown_field}` lifts this rule, ");
    finding.set_message(finding.to_message().prepend(&condition));
}
