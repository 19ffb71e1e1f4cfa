//! Sends the changed objects to the API server as dry runs, and corrects the simulation with its
//! answers.
//!
//! The server wins where the two disagree about one object. It does not see the other objects of
//! the change, so the simulation wins where the answer depends on one of those.

mod dependencies;
mod location;
mod request;
mod topics;

use std::cell::RefCell;
use std::collections::HashSet;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::Serialize;

use super::objects::ObjectPair;
use super::pairing::PairedRevisions;
use super::{ChangedObject, ObjectDetails};
use crate::analysis::landscape::DecodedObject;
use crate::base::config::Settings;
use crate::base::coverage::NO_DRY_RUN;
use crate::base::finding::{Finding, Origin, Severity, Subject};
use crate::base::model::object::ObjectKind;
use crate::base::model::path::FieldPath;
use crate::base::source::{Place, Span};
use crate::check::apply::{ObjectChange, is_rejection};

pub(crate) use request::{DryRunRequest, DryRunVerb};

use dependencies::{Dependencies, RejectionKey, identify_rejection};
use location::{find_field_path, locate_edits, locate_path};
use request::{SkipReason, build_request};

const REJECTED: &str = "check/dry-run-rejected";
/// The code of a note about an object that the API server accepts.
pub(crate) const DRY_RUN_ACCEPTED: &str = "check/dry-run-accepted";

/// What became of one request. Its texts come from the server.
pub(crate) enum DryRunAnswer {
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
pub(crate) enum DryRunOutcome {
    /// The API server accepts it.
    Accepted,
    /// The API server rejects it.
    Rejected,
    /// It depends on another object of the change, so the simulation decides.
    Inconclusive,
    /// It was not sent, so the simulation decides.
    NotSent,
}

#[derive(Clone, Debug)]
pub(crate) struct DryRunResult {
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
}

/// Why the dry run was given up.
#[derive(Debug)]
pub(crate) struct DryRunFailure {
    pub subject: Arc<Subject>,
    pub message: String,
    pub is_forbidden: bool,
}

/// The dry run of one landscape.
pub(crate) struct ServerDryRun<'s> {
    send: &'s dyn Fn(&DryRunRequest) -> DryRunAnswer,
    results: RefCell<Vec<DryRunResult>>,
    failure: RefCell<Option<DryRunFailure>>,
}

impl<'s> ServerDryRun<'s> {
    pub(crate) fn new(send: &'s dyn Fn(&DryRunRequest) -> DryRunAnswer) -> Self {
        Self { send, results: RefCell::default(), failure: RefCell::default() }
    }

    pub(crate) fn take_results(&self) -> Vec<DryRunResult> {
        self.results.take()
    }

    /// If there is a failure, the results are incomplete.
    pub(crate) fn take_failure(&self) -> Option<DryRunFailure> {
        self.failure.take()
    }

    /// Drops what is forecast for the Shoots that fit their profile only according to the server.
    pub(super) fn drop_refuted_risks(
        &self,
        objects: &[ChangedObject<'_>],
        details: &mut [ObjectDetails<'_>],
    ) {
        let needs_profile =
            |error: &Finding| matches!(error.origin, Origin::Admission | Origin::Provider);
        for result in self.results.borrow_mut().iter_mut() {
            if !result.overruled.iter().any(needs_profile) {
                continue;
            }
            let position = objects.iter().position(|object| {
                object.item.object.kind == ObjectKind::Shoot
                    && Arc::ptr_eq(object.item.subject(), &result.subject)
            });
            let Some(details) = position.map(|position| &mut details[position]) else {
                continue;
            };
            result.lacks_forecast = !details.risks.is_empty();
            if result.lacks_forecast {
                details.risks.clear();
                details.updates.clear();
            }
            details.changes.retain(|change| change.rejection_scope().is_none());
        }
    }

    /// `findings` are those of the simulation, including `by_neighbors`. `changes` start with the
    /// pairs, in the same order.
    pub(super) fn review<'a>(
        &self,
        paired: &PairedRevisions<'a>,
        changes: &[ObjectChange<'a>],
        exports: &'a [DecodedObject<'a>],
        settings: &'a Settings,
        by_neighbors: &[Finding],
        findings: &mut Vec<Finding>,
    ) {
        let dependencies = Dependencies::new(paired, changes, exports, settings);
        let neighbor_rejections = by_neighbors.iter().map(identify_rejection).collect();
        let pairs = paired.pairs.iter().enumerate();
        for (id, pair) in pairs.filter(|(_, pair)| pair.is_selected_change()) {
            let Some(item) = pair.item() else { continue };
            let stored = paired.exports.iter().find(|other| other.key() == item.key());
            let request = match pair.new {
                Some(manifest) => build_request(manifest, stored, paired.sources),
                None => Err(SkipReason::Removed),
            };
            let mut review = ObjectReview {
                id,
                pair,
                item,
                paired,
                dependencies: &dependencies,
                neighbor_rejections: &neighbor_rejections,
                findings,
                overruled: Vec::new(),
                warnings: Vec::new(),
            };
            let outcome = match request {
                Ok(request) => review.weigh((self.send)(&request)),
                Err(reason) => Ok(review.skip(reason)),
            };
            match outcome {
                Ok(outcome) => self.results.borrow_mut().push(DryRunResult {
                    subject: Arc::clone(item.subject()),
                    place: item.name_at(),
                    outcome,
                    overruled: review.overruled,
                    lacks_forecast: false,
                    warnings: review.warnings,
                }),
                Err(failure) => {
                    self.failure.replace(Some(failure));
                    return;
                }
            }
        }
    }
}

/// Whether a finding claims something that a dry run can refute. The server gets no YAML.
pub(crate) fn is_refutable(finding: &Finding) -> bool {
    is_rejection(finding) && !finding.rule.starts_with("yaml/")
}

/// Weighs the two answers about one object.
struct ObjectReview<'r, 'a> {
    id: usize,
    pair: &'r ObjectPair<'a>,
    item: &'a DecodedObject<'a>,
    paired: &'r PairedRevisions<'a>,
    dependencies: &'r Dependencies<'r, 'a>,
    neighbor_rejections: &'r HashSet<RejectionKey>,
    findings: &'r mut Vec<Finding>,
    overruled: Vec<Finding>,
    warnings: Vec<String>,
}

impl ObjectReview<'_, '_> {
    fn weigh(&mut self, answer: DryRunAnswer) -> Result<DryRunOutcome, DryRunFailure> {
        let subject = Arc::clone(self.item.subject());
        let fail = |message, is_forbidden| DryRunFailure { subject, message, is_forbidden };
        match answer {
            DryRunAnswer::Accepted { warnings } => {
                self.warnings = warnings;
                Ok(self.accept())
            }
            DryRunAnswer::Rejected { reasons } => Ok(self.reject(&reasons)),
            // A namespace that does not exist yet has no role bindings.
            DryRunAnswer::Forbidden(message) => {
                match self.dependencies.find_added_namespace(self.item) {
                    Some(namespace) => Ok(self.set_aside(&namespace, &message)),
                    None => Err(fail(message, true)),
                }
            }
            DryRunAnswer::Failed(message) => Err(fail(message, false)),
        }
    }

    fn is_predicted(&self, finding: &Finding) -> bool {
        finding.subject_id() == self.item.subject_id() && is_refutable(finding)
    }

    fn list_predicted(&self) -> HashSet<RejectionKey> {
        let predicted = self.findings.iter().filter(|error| self.is_predicted(error));
        predicted.map(identify_rejection).collect()
    }

    fn reject_alone(&self) -> HashSet<RejectionKey> {
        let kind = self.item.object.kind;
        self.dependencies.reject_alone(self.id, kind)
    }

    fn build_finding(&self, code: &'static str, span: Span, message: String) -> Finding {
        let place = Place { file: self.item.file, span };
        Finding {
            subject: Arc::clone(self.item.subject()),
            ..Finding::without_rule(code, Severity::Warning, Origin::Change, place, message)
        }
    }

    fn add_note(&mut self, code: &'static str, message: String) {
        let note = self.build_finding(code, self.item.name_at().span, message);
        self.findings.push(note);
    }

    fn skip(&mut self, reason: SkipReason) -> DryRunOutcome {
        let message = format!("not sent to the API server, because {}", reason.describe());
        self.add_note(NO_DRY_RUN, message);
        DryRunOutcome::NotSent
    }

    fn set_aside(&mut self, dependency: &str, answer: &str) -> DryRunOutcome {
        let message = format!(
            "the dry run does not see the change to {dependency}, so the simulation decides. The \
             API server answered: {answer}"
        );
        self.add_note(NO_DRY_RUN, message);
        DryRunOutcome::Inconclusive
    }

    fn accept(&mut self) -> DryRunOutcome {
        if self.list_predicted().is_empty() {
            return DryRunOutcome::Accepted;
        }
        let alone = self.reject_alone();
        let findings = std::mem::take(self.findings);
        let is_refuted = |finding: &Finding| {
            self.is_predicted(finding)
                && (alone.contains(&identify_rejection(finding)) || self.is_about_stored(finding))
        };
        let (refuted, kept) = findings.into_iter().partition(is_refuted);
        (self.overruled, *self.findings) = (refuted, kept);
        if self.list_predicted().is_empty() {
            return DryRunOutcome::Accepted;
        }
        let message = "the API server accepts this object alone, but the dry run does not see the \
                       rest of the change, so the simulation decides";
        self.add_note(DRY_RUN_ACCEPTED, message.to_owned());
        DryRunOutcome::Inconclusive
    }

    /// Whether a rejection by a neighbor involves no other changed object.
    fn is_about_stored(&self, finding: &Finding) -> bool {
        let own = self.item.cursor().span();
        let is_changed = |place: Place| {
            let is_own = place.file == self.item.file && own.to(place.span) == own;
            let mut changed = self.paired.new.files.iter();
            !is_own && changed.any(|file| file.file == place.file)
        };
        self.neighbor_rejections.contains(&identify_rejection(finding))
            && !finding.related.iter().any(|label| is_changed(label.place))
    }

    fn reject(&mut self, reasons: &[String]) -> DryRunOutcome {
        let predicted = self.list_predicted();
        let related = self.dependencies.find_related(self.item);
        let modeled = related.filter(|_| !self.reject_alone().is_subset(&predicted));
        let (mut dependency, mut own_reasons) = (None, Vec::new());
        for reason in reasons {
            let unmodeled = || self.dependencies.find_unmodeled(self.item, reason);
            match modeled.clone().or_else(unmodeled) {
                Some(found) => dependency = dependency.or(Some(found)),
                None => own_reasons.push(reason),
            }
        }
        if let Some(dependency) = dependency.filter(|_| own_reasons.is_empty()) {
            return self.set_aside(&dependency, &reasons.join("; "));
        }
        for reason in own_reasons {
            self.add_rejection(reason, !predicted.is_empty());
        }
        DryRunOutcome::Rejected
    }

    /// Adds a reason to the simulation's error about the same field, or else as an error of its own.
    fn add_rejection(&mut self, reason: &str, is_predicted: bool) {
        let (item, path) = (self.item, find_field_path(reason));
        let named = path.map(|path| locate_path(item.cursor(), path));
        let is_same = |finding: &Finding| {
            let field = finding.field.below(&item.object.prefix).map(FieldPath::of);
            self.is_predicted(finding)
                && finding.rule != REJECTED
                && (path.is_none()
                    || named == Some(finding.place.span)
                    || field.zip(path).is_some_and(|(field, path)| field == path))
        };
        if let Some(position) = self.findings.iter().position(is_same) {
            let error = &mut self.findings[position];
            error.afterwards = false;
            error.message += &format!(". The API server rejected the dry run too: {reason}");
            return;
        }
        let edited = || locate_edits(self.pair.old?.cursor(), item.cursor());
        let span = named.or_else(edited).unwrap_or(item.name_at().span);
        let message = format!("the API server rejected the dry run: {reason}");
        let help = "cpcap's simulation accepts this object, but the API server's answer counts";
        let error = Finding {
            severity: Severity::Error,
            origin: Origin::Admission,
            help: (!is_predicted).then(|| help.to_owned()),
            ..self.build_finding(REJECTED, span, message)
        };
        self.findings.push(error);
    }
}
