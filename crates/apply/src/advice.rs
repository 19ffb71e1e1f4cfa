//! Works out how a change can be made to apply, by trying alternatives on copies of the store.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Label};
use cpcap_base::model::object::ObjectKind;
use cpcap_linter::base_findings::{ManifestState, find_in_base};
use cpcap_linter::rules::change::{apply_order, circular_dependency, removed_in_use};

use crate::admission::is_rejection;
use crate::object::{ApplyRequest, ObjectName, StoredObject, object_name};
use crate::passes::SimulatedObject;
use crate::request::merge_request;
use crate::slots::Slot;
use crate::steps::retain_edited;
use crate::store::{ApplyStatus, BATCH_SIZE, SimulatedResponse, Store};

/// Tries the rejected objects of one kind against `store`, without changing it.
fn retry_rejected<'r, 'a>(
    results: &'r mut [SimulatedObject<'a>],
    kind: ObjectKind,
    store: &Store<'a>,
) -> Vec<(&'r mut SimulatedObject<'a>, (SimulatedResponse, StoredObject<'a>))> {
    let rejected: Vec<_> = results
        .iter_mut()
        .filter(|result| result.is_rejected() && result.request.kind() == kind)
        .collect();
    let requests: Vec<_> = rejected.iter().map(|result| result.request).collect();
    let responses = requests.chunks(BATCH_SIZE).flat_map(|batch| store.dry_run(batch));
    rejected.into_iter().zip(responses).collect()
}

fn set_help(findings: &mut [Finding], help: &str) {
    for finding in findings.iter_mut().filter(|finding| is_rejection(finding)) {
        finding.help = Some(help.to_owned());
    }
}

/// Finds objects that are rejected only because their profile is, and profiles that in turn are
/// rejected only because of those objects.
pub(super) fn explain_dependencies<'a>(results: &mut [SimulatedObject<'a>], store: &Store<'a>) {
    let rejected = results.iter().filter(|result| result.is_rejected());
    let kinds: HashSet<_> = rejected.map(|result| result.request.kind()).collect();
    if kinds.len() < 2 {
        return;
    }
    let mut with_profiles = store.clone();
    let mut with_dependents = store.clone();
    let mut waiting = Vec::new();
    for kind in ObjectKind::ALL {
        for (result, (response, object)) in retry_rejected(results, kind, &with_profiles) {
            if result.pass == 0 {
                result.findings = response.findings;
            } else if response.status != ApplyStatus::Rejected {
                set_help(
                    &mut result.findings,
                    "this object needs the profile update, which is rejected. Fix the profile's \
                     error first",
                );
            }
            if response.status != ApplyStatus::Rejected {
                waiting.push((kind, result.request.id, object.clone()));
            }
            with_profiles.set(result.request.id, Some(object));
        }
    }
    for kind in [ObjectKind::NamespacedCloudProfile, ObjectKind::CloudProfile] {
        for (_, id, object) in waiting.iter().filter(|(dependent, ..)| *dependent > kind) {
            with_dependents.set(*id, Some(object.clone()));
        }
        for (result, (response, _)) in retry_rejected(results, kind, &with_dependents) {
            if response.status != ApplyStatus::Rejected && result.pass > 0 {
                set_help(
                    &mut result.findings,
                    "first update the objects that use this entry, then change it in a separate \
                     pull request",
                );
                let slot =
                    |item: &DecodedObject<'_>| Slot::new(&item.object.owned_key(), store.sources);
                let profile_slot = slot(result.request.manifest);
                let mut users = waiting.iter().filter(|(dependent, ..)| *dependent > kind);
                circular_dependency::report(
                    result.request.manifest,
                    users.any(|(.., user)| profile_slot.shares_dry_run(slot(user.base))),
                    &mut result.findings,
                );
            }
        }
    }
}

/// Points out the errors that the old manifest of a rejected object has too.
pub(super) fn explain_existing_errors<'a>(results: &mut [SimulatedObject<'a>], before: &Store<'a>) {
    for kind in ObjectKind::ALL {
        let rejected: Vec<_> = results
            .iter_mut()
            .filter(|result| result.is_rejected() && result.request.kind() == kind)
            .filter(|result| before.export(result.request.id).is_none())
            .collect();
        let ids: Vec<_> = rejected.iter().map(|result| result.request.id).collect();
        for (result, existing) in rejected.into_iter().zip(before.revalidate(&ids)) {
            let positions = find_in_base(
                &Vec::from_iter(&result.findings),
                &Vec::from_iter(&existing),
                ManifestState::PossiblyEdited,
            );
            for (finding, position) in result.findings.iter_mut().zip(positions) {
                if is_rejection(finding)
                    && let Some(position) = position
                {
                    let place = existing[position].place;
                    let text = "the previous revision already has this error. It blocks every \
                                update of the object, even if the rule is ignored";
                    finding.related.push(Label { place, text: text.to_owned() });
                }
            }
        }
    }
}

/// Points the rejection of a removal to the entry in the old manifest instead of the export, which
/// identifies it with the edit.
pub(super) fn point_to_old_manifests<'a>(results: &mut [SimulatedObject<'a>], store: &Store<'a>) {
    let is_removal = |finding: &Finding| finding.rule == removed_in_use::RULE.name;
    for result in results {
        let id = result.request.id;
        let Some(old) = store.get(id).and_then(|stored| stored.last_applied) else {
            continue;
        };
        if store.export(id).is_none() || !result.findings.iter().any(is_removal) {
            continue;
        }
        let old = StoredObject::from_manifest(old);
        let (request, _) = merge_request(result.request, Some(&old), ApplyMode::Replace);
        let twins = store.validate(&[&request]).concat();
        let labels: HashMap<_, _> =
            twins.iter().filter_map(|twin| Some((&twin.message, twin.related.first()?))).collect();
        for finding in result.findings.iter_mut().filter(|finding| is_removal(finding)) {
            if let Some((&twin, label)) =
                labels.get(&finding.message).zip(finding.related.first_mut())
            {
                label.clone_from(twin);
            } else {
                finding.help = Some(
                    "only the live profile has this entry. Add it to the manifest, or use a \
                     current export if it has been removed since"
                        .to_owned(),
                );
            }
        }
    }
}

/// Points out objects that the old profiles admit and the new ones do not.
pub(super) fn explain_profile_restrictions<'a>(
    results: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
) {
    let created = created_profiles(results, before);
    for kind in [ObjectKind::NamespacedCloudProfile, ObjectKind::Shoot] {
        if !results
            .iter()
            .any(|result| result.status == ApplyStatus::Stored && result.request.kind() < kind)
        {
            continue;
        }
        for (result, (response, _)) in retry_rejected(results, kind, before) {
            let had_profile =
                result.request.referenced_profile().is_some_and(|name| !created.contains(&name));
            if response.status == ApplyStatus::Stored && had_profile {
                apply_order::report_before_profile(result.request.manifest, &mut result.findings);
            }
        }
    }
}

fn created_profiles<'a>(
    results: &[SimulatedObject<'a>],
    before: &Store<'a>,
) -> HashSet<ObjectName<'a>> {
    let requests = results.iter().map(|result| result.request);
    requests
        .filter(|request| request.kind() != ObjectKind::Shoot && before.get(request.id).is_none())
        .map(|request| object_name(request.manifest))
        .collect()
}

/// Reports the order of an accepted change, unless every order works.
pub(super) fn report_order<'a>(
    results: &[SimulatedObject<'a>],
    before: &Store<'a>,
    edited: &HashSet<usize>,
    findings: &mut Vec<Finding>,
) {
    let stored: Vec<_> =
        results.iter().filter(|result| result.status == ApplyStatus::Stored).collect();
    let passes = stored.iter().map(|result| result.pass).max().unwrap_or(0);
    let mut steps: Vec<Vec<ApplyRequest<'a>>> = Vec::new();
    for pass in 1..=passes {
        for kind in ObjectKind::ALL {
            let step =
                stored.iter().filter(|result| result.pass == pass && result.request.kind() == kind);
            steps.push(step.map(|result| result.request).collect());
        }
    }
    retain_edited(&mut steps, edited);
    let created = created_profiles(results, before);
    let depends_on_earlier_step = |batch: &[ApplyRequest<'a>]| {
        let needs_creation = |request: &&ApplyRequest<'a>| request.refers_to_any(&created);
        batch.iter().find(needs_creation).copied().or_else(|| {
            let mut responses = batch.iter().zip(before.dry_run(batch));
            responses
                .find(|(_, (response, _))| response.status == ApplyStatus::Rejected)
                .map(|(request, _)| *request)
        })
    };
    let retried = stored.iter().find(|result| result.pass > 1).map(|result| result.request);
    let mut later_batches = steps.iter().skip(1).flat_map(|step| step.chunks(BATCH_SIZE));
    let Some(dependent) = retried.or_else(|| later_batches.find_map(depends_on_earlier_step))
    else {
        return;
    };
    let child_kind = ObjectKind::NamespacedCloudProfile.as_str();
    let waits_for_status = steps
        .iter()
        .skip(1)
        .flatten()
        .any(|request| request.referenced_profile().is_some_and(|name| name.0 == child_kind));
    let steps: Vec<Vec<&DecodedObject<'_>>> =
        steps.iter().map(|step| step.iter().map(|request| request.manifest).collect()).collect();
    apply_order::report(dependent.manifest, &steps, retried.is_some(), waits_for_status, findings);
}
