//! Fills in what an old manifest does not tell about the stored object, and reports the verdicts
//! that depend on it.

use std::collections::HashMap;
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::apply::{
    Populator, ShootVersions, StoredDependency, VersionField, assume_stored_values, field_at,
    is_exported,
};
use cpcap_linter::rules::change::{
    assumed_default, populated_field, removed_in_use, scheduled_shoot, unknown_stored_state,
};

use crate::admission::is_rejection;
use crate::object::ApplyRequest;
use crate::passes::SimulatedObject;
use crate::store::{ApplyStatus, Store};

/// Completes the stored Shoots that only an old manifest describes, so that no update is rejected
/// because of a guess. Returns the findings that replace such rejections, by object ID.
pub(super) fn assume_stored_shoots<'a>(
    store: &mut Store<'a>,
    requests: &[ApplyRequest<'a>],
) -> HashMap<usize, Vec<Finding>> {
    let mut findings = HashMap::new();
    for request in requests.iter().filter(|request| request.kind() == ObjectKind::Shoot) {
        if store.export(request.id).is_some() {
            continue;
        }
        let Some(mut stored) = store.get(request.id).cloned() else {
            continue;
        };
        let old = stored.base;
        let new = request.manifest;
        if is_exported(old.cursor()) {
            continue;
        }
        let versions = ShootVersions::read(old.cursor());
        let omitted = versions.fields.iter().filter(|field| field.version.is_empty());
        stored.assumed_versions = omitted.map(VersionField::managed_path).collect();
        if old.is_decoded() && new.is_decoded() && !old.is_equivalent(new) {
            let provider_type = *field_at(new.cursor(), "spec.provider.type").string();
            let provider = store.settings.provider_rules.of(provider_type);
            let mut overlay = stored.overlay_copy();
            let mut new_findings = Vec::new();
            for (dependency, span) in assume_stored_values(
                &mut overlay,
                Revisions::new(old.cursor(), new.cursor()),
                provider,
            ) {
                match dependency {
                    StoredDependency::AdoptedValue(field)
                        if matches!(field.populator, Populator::SeedRange(_))
                            && field.is_default(
                                new.cursor(),
                                field.value_in(new.cursor()),
                                new.release(),
                            ) =>
                    {
                        let range = field.value_in(new.cursor()).string();
                        assumed_default::report(new, field, *range, &mut new_findings);
                    }
                    StoredDependency::AdoptedValue(field)
                        if field
                            .contradicts_default(Revisions::new(old.cursor(), new.cursor())) =>
                    {
                        populated_field::report_replacement(new, field, &mut new_findings);
                    }
                    _ => unknown_stored_state::report_dependency(
                        new,
                        dependency,
                        span,
                        &mut new_findings,
                    ),
                }
            }
            scheduled_shoot::report(Revisions::new(old, new), &mut new_findings);
            if stored.overlay.as_deref() != Some(&overlay) {
                stored.overlay = Some(Arc::new(overlay));
            }
            if !new_findings.is_empty() {
                findings.insert(request.id, new_findings);
            }
        }
        store.set(request.id, Some(stored));
    }
    findings
}

/// Adds the findings of [`assume_stored_shoots`] to the results.
pub(super) fn add_findings(
    results: &mut [SimulatedObject<'_>],
    mut findings: HashMap<usize, Vec<Finding>>,
) {
    for result in results {
        let new_findings = findings.remove(&result.request.id).unwrap_or_default();
        if new_findings.iter().any(is_rejection) {
            result.status = ApplyStatus::Rejected;
        }
        result.findings.extend(new_findings);
    }
}

/// A revision that was applied to a copy of a store.
pub(super) struct AppliedRevision<'a> {
    pub results: Vec<SimulatedObject<'a>>,
    pub store: Store<'a>,
    /// Removed versions that a Shoot without a version in its manifest is assumed to run.
    pub possible_users: Vec<Finding>,
}

/// Applies `requests` to a copy of `before`. A profile whose rejection rests on assumed versions is
/// stored, with a finding that says so.
pub(super) fn apply_without_guessing<'a>(
    before: &mut Store<'a>,
    requests: &[ApplyRequest<'a>],
) -> AppliedRevision<'a> {
    let apply = |before: &Store<'a>| {
        let mut store = before.clone();
        AppliedRevision {
            results: store.simulate_revision(requests),
            store,
            possible_users: Vec::new(),
        }
    };
    let assumed = apply(before);
    let is_rejected_profile =
        |result: &SimulatedObject<'a>| result.is_rejected() && !result.is_shoot();
    if !assumed.results.iter().any(is_rejected_profile)
        || before.iter().all(|(_, object)| object.assumed_versions.is_empty())
    {
        return assumed;
    }
    before.trusts_assumed_versions = false;
    let mut certain = apply(before);
    for (assumed, result) in assumed.results.iter().zip(&mut certain.results) {
        if !is_rejected_profile(assumed) || result.is_rejected() {
            continue;
        }
        let profile: &DecodedObject<'a> = result.request.manifest;
        for rejection in assumed.findings.iter().filter(|finding| is_rejection(finding)) {
            let findings = if rejection.rule == removed_in_use::RULE.name {
                &mut certain.possible_users
            } else {
                &mut result.findings
            };
            unknown_stored_state::report_assumed_version(profile, rejection, findings);
        }
    }
    certain
}
