//! Keeps one error for each mistake, where the API server reports it several times.

use std::collections::{HashMap, HashSet};

use crate::analysis::landscape::DecodedObject;
use crate::base::finding::{Finding, Severity};
use crate::base::model::path::{FieldPath, element};
use crate::check::rules::change::{field_conflict, version_drift};

/// Drops identical findings, and the errors of worker pools that only inherit a rejected version.
pub(super) fn fold_repeated_errors(findings: &mut Vec<Finding>, manifests: &[&DecodedObject<'_>]) {
    let manifests: HashMap<_, _> = manifests
        .iter()
        .map(|manifest| (manifest.subject_id(), *manifest))
        .collect();
    let relative_field = |finding: &Finding| {
        let manifest = *manifests.get(&finding.subject_id())?;
        let field = FieldPath::of(finding.field.below(&manifest.object.prefix)?);
        (finding.severity == Severity::Error).then_some((manifest, field))
    };
    let rejected_versions: HashSet<_> = findings
        .iter()
        .filter(|finding| {
            relative_field(finding).is_some_and(|(_, field)| field == "spec.kubernetes.version")
        })
        .map(Finding::subject_id)
        .collect();
    let mut seen = HashSet::new();
    findings.retain(|finding| {
        let subject = finding.subject_id();
        let is_inherited = rejected_versions.contains(&subject)
            && relative_field(finding)
                .is_some_and(|(shoot, field)| inherits_version(shoot, &field));
        let text = (finding.field.clone(), finding.message.clone());
        !is_inherited && seen.insert((subject, finding.rule, finding.place, text))
    });
}

/// Whether `field` is the Kubernetes version of a worker pool that does not set one.
fn inherits_version(shoot: &DecodedObject<'_>, field: &FieldPath) -> bool {
    let in_provider = field.after(["spec", "provider"]).unwrap_or_default();
    let Some((index, rest)) = element(in_provider, "workers") else {
        return false;
    };
    let pools = shoot
        .cursor()
        .field("spec")
        .field("provider")
        .field("workers");
    let versions = pools.list(|pool| pool.field("kubernetes").field("version").is_set());
    FieldPath::of(rest) == "kubernetes.version" && versions.get(index) == Some(&false)
}

/// Merges the warning about a drifted version into the rejection that it causes.
pub(super) fn merge_drift_warnings(findings: &mut Vec<Finding>) {
    let is_error = |finding: &Finding| finding.severity == Severity::Error;
    let errors = findings.iter().filter(|finding| is_error(finding));
    let rejected: HashSet<_> = errors.map(|error| error.place).collect();
    let drifts: HashMap<_, _> = findings
        .extract_if(.., |finding| {
            finding.rule == version_drift::RULE.name && rejected.contains(&finding.place)
        })
        .map(|drift| (drift.place, drift))
        .collect();
    for error in findings.iter_mut().filter(|finding| is_error(finding)) {
        if let Some(drift) = drifts.get(&error.place) {
            // A conflict has its own advice.
            if error.rule != field_conflict::RULE.name {
                error.help.clone_from(&drift.help);
            }
            error.related.extend_from_slice(&drift.related);
        }
    }
}

/// Drops the errors that follow from one among `errors` or `others`.
pub(crate) fn drop_follow_up_errors(errors: &mut Vec<Finding>, others: &[Finding]) {
    let roots = errors.iter().chain(others);
    let roots = roots.filter(|error| error.cause.is_none() && error.severity == Severity::Error);
    let roots: HashSet<_> = roots.map(|error| (error.rule, error.place)).collect();
    errors.retain(|error| {
        let cause = error.cause.as_ref();
        !cause.is_some_and(|cause| roots.contains(&(cause.rule, cause.place)))
    });
}
