//! Applies a whole revision, retrying rejected objects for as long as others make progress.

use std::collections::HashSet;

use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;

use crate::admission::is_rejection;
use crate::object::{ApplyRequest, object_name};
use crate::store::{ApplyStatus, Store};

/// The final result for one manifest of a revision.
#[derive(Clone, Debug)]
pub struct SimulatedObject<'a> {
    /// The manifest.
    pub request: ApplyRequest<'a>,
    /// The result of the last attempt.
    pub status: ApplyStatus,
    /// The pass of the last attempt, from 1. It is 0 if the object's profile was never created.
    pub pass: usize,
    /// The findings of the last attempt.
    pub findings: Vec<Finding>,
}

impl SimulatedObject<'_> {
    /// Whether the object is still rejected after the last pass.
    pub fn is_rejected(&self) -> bool {
        self.status == ApplyStatus::Rejected
    }

    pub(super) fn is_shoot(&self) -> bool {
        self.request.kind() == ObjectKind::Shoot
    }
}

impl<'a> Store<'a> {
    /// Applies CloudProfiles, then NamespacedCloudProfiles, then Shoots, and repeats that for the
    /// rejected ones until a pass stores nothing.
    pub fn simulate_revision(&mut self, requests: &[ApplyRequest<'a>]) -> Vec<SimulatedObject<'a>> {
        if self.mode == ApplyMode::Replace {
            return self.replace_all(requests);
        }
        let pending = |&request| SimulatedObject {
            request,
            status: ApplyStatus::Rejected,
            pass: 0,
            findings: Vec::new(),
        };
        let mut results: Vec<_> = requests.iter().map(pending).collect();
        // A kind is worth another attempt only after an object of another kind has changed.
        let mut is_due = [true; 3];
        let mut pass = 0;
        while is_due.contains(&true) {
            pass += 1;
            for (index, kind) in ObjectKind::ALL.into_iter().enumerate() {
                if is_due[index] && self.apply_pending(&mut results, kind, pass) {
                    is_due = [true; 3];
                }
                is_due[index] = false;
            }
        }
        results
    }

    /// Applies the pending objects of one kind, and returns whether any was stored.
    fn apply_pending(
        &mut self,
        results: &mut [SimulatedObject<'a>],
        kind: ObjectKind,
        pass: usize,
    ) -> bool {
        let uncreated: HashSet<_> = results
            .iter()
            .filter(|result| result.request.kind() < kind && self.get(result.request.id).is_none())
            .map(|result| object_name(result.request.manifest))
            .collect();
        let pending: Vec<_> = results
            .iter_mut()
            .filter(|result| result.is_rejected() && result.request.kind() == kind)
            .filter(|result| !result.request.refers_to_any(&uncreated))
            .collect();
        let requests: Vec<_> = pending.iter().map(|result| result.request).collect();
        let mut has_stored = false;
        for (result, response) in pending.into_iter().zip(self.send(&requests)) {
            has_stored |= response.status == ApplyStatus::Stored;
            result.status = response.status;
            result.pass = pass;
            result.findings = response.findings;
        }
        has_stored
    }

    /// Replaces all objects at once, and validates each against the new state of the others.
    fn replace_all(&mut self, requests: &[ApplyRequest<'a>]) -> Vec<SimulatedObject<'a>> {
        let merged: Vec<_> = requests.iter().map(|request| self.merge(*request).0).collect();
        for request in &merged {
            self.set(request.id, Some(request.object.clone()));
        }
        let findings = self.validate(&merged.iter().collect::<Vec<_>>());
        let results = requests.iter().zip(findings).map(|(&request, findings)| SimulatedObject {
            request,
            status: if findings.iter().any(is_rejection) {
                ApplyStatus::Rejected
            } else {
                ApplyStatus::Stored
            },
            pass: 1,
            findings,
        });
        results.collect()
    }
}
