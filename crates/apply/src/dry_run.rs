//! The requests that only server-side apply sends: Flux's dry run, and unchanged objects.

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::finding::Origin;
use cpcap_base::model::object::ObjectKind;
use cpcap_linter::rules::change::{dry_run_order, rejected_on_reapply};

use crate::admission::is_rejection;
use crate::object::{ApplyRequest, object_name};
use crate::passes::SimulatedObject;
use crate::slots::Slot;
use crate::steps::retain_edited;
use crate::store::{ApplyStatus, BATCH_SIZE, SimulatedResponse, Store};

/// Dry-runs `requests`, which are sorted by kind. An object whose profile is among `pending`, and
/// yet to be created, is rejected without a finding.
pub(super) fn dry_run_all<'a>(
    store: &Store<'a>,
    requests: &[ApplyRequest<'a>],
    pending: &[ApplyRequest<'a>],
) -> Vec<SimulatedResponse> {
    let uncreated: HashSet<_> = pending
        .iter()
        .filter(|request| store.get(request.id).is_none())
        .map(|request| object_name(request.manifest))
        .collect();
    let batches =
        requests.chunk_by(|a, b| a.kind() == b.kind()).flat_map(|kind| kind.chunks(BATCH_SIZE));
    let responses = batches.flat_map(|batch| store.dry_run(batch)).zip(requests);
    responses
        .map(|((mut response, _), request)| {
            if request.refers_to_any(&uncreated) {
                response.status = ApplyStatus::Rejected;
                response.findings.clear();
            }
            response
        })
        .collect()
}

/// Divides a change into steps that each pass a dry run once the earlier steps are applied.
pub(super) fn split_change<'a>(
    mut store: Store<'a>,
    mut pending: Vec<ApplyRequest<'a>>,
    edited: &HashSet<usize>,
) -> Vec<Vec<&'a DecodedObject<'a>>> {
    let mut steps = Vec::new();
    while !pending.is_empty() {
        let mut ready = Vec::new();
        let mut blocked = Vec::new();
        for (request, response) in pending.iter().zip(dry_run_all(&store, &pending, &pending)) {
            match response.status {
                ApplyStatus::Stored => ready.push(*request),
                ApplyStatus::Rejected => blocked.push(*request),
                ApplyStatus::Unchanged => {}
            }
        }
        if ready.is_empty() {
            ready = std::mem::take(&mut blocked);
        }
        store.simulate_revision(&ready);
        steps.push(ready);
        pending = blocked;
    }
    retain_edited(&mut steps, edited);
    steps.iter().map(|step| step.iter().map(|request| request.manifest).collect()).collect()
}

/// Sends the NamespacedCloudProfiles to their webhook as updates that change nothing.
///
/// Server-side apply sends a request even if nothing changes. Gardener then skips its own admission
/// and the conversion to the parent's format, but webhooks still run. For Shoots, the forecast
/// reports this as blocked updates.
pub(super) fn resend_unchanged<'a>(
    results: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    after: &Store<'a>,
) {
    let children: Vec<_> = results
        .iter_mut()
        .filter(|result| {
            !result.is_rejected()
                && result.request.kind() == ObjectKind::NamespacedCloudProfile
                && after.mode_of(result.request.manifest).is_server_side()
        })
        .collect();
    let ids: Vec<_> = children.iter().map(|result| result.request.id).collect();
    let [old, new] = [before, after].map(|store| store.revalidate(&ids));
    for ((result, mut old), mut new) in children.into_iter().zip(old).zip(new) {
        for findings in [&mut old, &mut new] {
            findings.retain(|finding| is_rejection(finding) && finding.origin == Origin::Provider);
        }
        let manifest = result.request.manifest;
        let findings = &mut result.findings;
        match (result.status, old.first(), new.first()) {
            (ApplyStatus::Stored, _, Some(rejection)) => {
                rejected_on_reapply::report(manifest, rejection, findings);
            }
            (ApplyStatus::Unchanged, None, Some(_)) => findings.extend_from_slice(&new),
            (ApplyStatus::Unchanged, Some(rejection), None)
                if shares_dry_run_with_parent(result.request, after) =>
            {
                let help = "this unchanged object is valid only with the new parent. Make it valid \
                            with the current parent in an earlier pull request";
                dry_run_order::report(manifest, Some(rejection), help, findings);
            }
            _ => {}
        }
        if findings.iter().any(is_rejection) {
            result.status = ApplyStatus::Rejected;
        }
    }
}

fn shares_dry_run_with_parent(child: ApplyRequest<'_>, store: &Store<'_>) -> bool {
    child.referenced_profile().is_some_and(|(kind, _, name)| {
        let parent = OwnedObjectKey { kind, namespace: String::new(), name: name.to_owned() };
        let child = Slot::new(&child.manifest.object.owned_key(), store.sources);
        child.shares_dry_run(Slot::new(&parent, store.sources))
    })
}
