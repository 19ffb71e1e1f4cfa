//! The library's entry points for applying manifests.

use super::object::ApplyRequest;
use super::passes::SimulatedObject;
use super::store::{ApplyStatus, SimulatedResponse, Store};
use crate::base::finding::Finding;
use crate::base::reported::to_released;

/// The API server's response to one manifest.
#[derive(Clone, Debug)]
pub struct ApplyResponse {
    /// Whether the object was stored.
    pub status: ApplyStatus,
    /// The reasons for a rejection, and other findings about the change.
    pub findings: Vec<Finding>,
}

/// The final result for one manifest of a revision.
#[derive(Clone, Debug)]
pub struct AppliedObject<'a> {
    /// The manifest.
    pub request: ApplyRequest<'a>,
    /// The result of the last attempt.
    pub status: ApplyStatus,
    /// The pass of the last attempt, from 1. It is 0 if the object's profile was never created.
    pub pass: usize,
    /// The findings of the last attempt.
    pub findings: Vec<Finding>,
}

impl AppliedObject<'_> {
    /// Whether the object is still rejected after the last pass.
    #[must_use]
    pub fn is_rejected(&self) -> bool {
        self.status == ApplyStatus::Rejected
    }
}

impl<'a> Store<'a> {
    /// Merges, defaults, admits and stores manifests of one kind.
    ///
    /// Objects of one kind never refer to each other, so this equals applying them one at a time.
    pub fn apply(&mut self, requests: &[ApplyRequest<'a>]) -> Vec<ApplyResponse> {
        let convert = |SimulatedResponse { status, findings }| ApplyResponse {
            status,
            findings: to_released(findings),
        };
        self.send(requests).into_iter().map(convert).collect()
    }

    /// Applies CloudProfiles, then NamespacedCloudProfiles, then Shoots, and repeats that for the
    /// rejected ones until a pass stores nothing.
    pub fn apply_revision(&mut self, requests: &[ApplyRequest<'a>]) -> Vec<AppliedObject<'a>> {
        let convert = |SimulatedObject { request, status, pass, findings }| AppliedObject {
            request,
            status,
            pass,
            findings: to_released(findings),
        };
        self.simulate_revision(requests).into_iter().map(convert).collect()
    }
}
