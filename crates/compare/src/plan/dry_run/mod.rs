//! Sends the changed objects to the API server as dry runs, and corrects the simulation with its
//! answers.
//!
//! The server wins where the two disagree about one object. It does not see the other objects of
//! the change, so the simulation wins where the answer depends on one of those.
//!
//! An object of another kind counts as part of a Flux unit if it is rendered with one of the unit's
//! profiles or Shoots, or is in the same directory.

mod dependencies;
mod edits;
mod isolation;
mod location;
mod quotas;
mod reason;
mod request;
mod review;
mod stored;

use std::cell::RefCell;
use std::sync::Arc;

use cpcap_base::finding::{Finding, Origin, Subject};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Place;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value as Json;

use super::ChangedObject;
use super::pairing::PairedRevisions;
use crate::plan::results::diagnostics::Diagnostic;

pub(super) use isolation::IsolatedSimulation;
pub use request::{DryRunRequest, DryRunVerb};
pub use review::is_refutable;

use edits::list_edits;
use quotas::Quotas;
use request::{SkipReason, build_request, needs_confirmation};
use review::{ObjectReview, ReviewContext};
use stored::StoredObjects;

/// The code of a note about an object that the API server accepts.
pub const DRY_RUN_ACCEPTED: &str = "check/dry-run-accepted";

/// The API server of a garden.
pub trait DryRunServer {
    /// Returns the answers in order, up to and including the first [`DryRunAnswer::Failed`].
    fn send(&self, requests: &[&DryRunRequest]) -> Vec<DryRunAnswer>;

    /// Returns the stored objects of a resource, or an error message.
    fn list(&self, resource: &str, namespace: &str) -> Result<Vec<Json>, String>;
}

/// What became of one request. Its texts come from the server.
pub enum DryRunAnswer {
    Accepted {
        warnings: Vec<String>,
    },
    Rejected {
        reasons: Vec<String>,
    },
    /// The user may not write the object.
    Forbidden(String),
    /// There is no answer about the object.
    Failed(String),
}

/// What the dry run says about a changed object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum DryRunOutcome {
    /// The API server accepts it.
    Accepted,
    /// The API server rejects it.
    Rejected,
    /// The answer does not show what applying the whole change does, so the simulation decides.
    Inconclusive,
    /// It was not sent, so the simulation decides.
    NotSent,
    /// The user may not write it, or the API server did not answer.
    Failed,
}

#[derive(Clone, Debug)]
pub struct DryRunResult {
    pub subject: Arc<Subject>,
    /// The location of the object's name.
    pub place: Place,
    pub outcome: DryRunOutcome,
    /// The rejections that the simulation predicted in vain.
    pub overruled: Vec<Finding>,
    /// Whether the Shoot's risks were dropped, because they follow from an overruled error.
    pub lacks_forecast: bool,
    /// What the API server warned about when it accepted the object.
    pub warnings: Vec<String>,
    /// Why there is no answer, if the outcome is [`DryRunOutcome::Failed`].
    pub failure: Option<Finding>,
}

/// The dry run of one landscape.
pub struct ServerDryRun<'s> {
    server: &'s dyn DryRunServer,
    results: RefCell<Vec<DryRunResult>>,
}

impl<'s> ServerDryRun<'s> {
    pub fn new(server: &'s dyn DryRunServer) -> Self {
        Self { server, results: RefCell::default() }
    }

    pub fn take_results(&self) -> Vec<DryRunResult> {
        self.results.take()
    }

    pub(super) fn list_failures(&self) -> Vec<Finding> {
        self.results.borrow().iter().filter_map(|result| result.failure.clone()).collect()
    }

    /// Drops what is forecast for the Shoots that fit their profile only according to the server.
    pub(super) fn drop_refuted_risks(&self, objects: &mut [ChangedObject<'_>]) {
        let needs_profile =
            |error: &Finding| matches!(error.origin, Origin::Admission | Origin::Provider);
        for result in self.results.borrow_mut().iter_mut() {
            if !result.overruled.iter().any(needs_profile) {
                continue;
            }
            let position = objects.iter().position(|object| {
                object.item.object.kind == ObjectKind::Shoot
                    && object.item.subject_id() == result.subject.id
            });
            let Some(object) = position.map(|position| &mut objects[position]) else {
                continue;
            };
            result.lacks_forecast = !object.risks.is_empty();
            if result.lacks_forecast {
                object.risks.clear();
                object.updates.clear();
            }
            object.impacts.retain(|change| change.rejection_scope().is_none());
        }
    }

    /// `findings` are those of the simulation, including `by_neighbors`.
    pub(super) fn review<'a>(
        &self,
        paired: &PairedRevisions<'a>,
        isolated: &IsolatedSimulation<'_, 'a>,
        by_neighbors: &[Finding],
        findings: &mut Vec<Finding>,
        notes: &mut Vec<Diagnostic>,
    ) {
        let edits = list_edits(paired);
        let stored = StoredObjects::new(self.server);
        let quotas = Quotas::new(&edits, &stored);
        let context = ReviewContext { paired, edits: &edits, isolated, quotas, by_neighbors };
        let planned: Vec<_> = edits
            .iter()
            .filter(|edit| needs_confirmation(edit, &edits))
            .map(|edit| (edit, build_request(edit, &stored, paired.sources)))
            .collect();
        let requests: Vec<_> =
            planned.iter().filter_map(|(_, request)| request.as_ref().ok()).collect();
        let mut answers = self.server.send(&requests).into_iter();
        for (edit, request) in planned {
            let review = ObjectReview::new(&context, edit, findings, notes);
            let result =
                match request.and_then(|_| answers.next().ok_or(SkipReason::EarlierFailure)) {
                    Ok(answer) => review.evaluate(answer),
                    Err(reason) => review.skip(reason),
                };
            self.results.borrow_mut().push(result);
        }
    }
}
