//! Combines the answer of the API server about one object with the findings of the simulation.

use std::sync::Arc;

use cpcap_analysis::neighbors::object::SHOOT;
use cpcap_apply::is_rejection;
use cpcap_base::coverage::{CoverageGap, NO_DRY_RUN};
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::{Place, Span};
use cpcap_linter::rules::change::dry_run_order;

use super::dependencies::{Dependencies, NAMESPACE};
use super::edits::ObjectEdit;
use super::isolation::IsolatedSimulation;
use super::location::{find_field_path, is_about_field, locate_edits, locate_path};
use super::quotas::Quotas;
use super::request::SkipReason;
use super::{DRY_RUN_ACCEPTED, DryRunAnswer, DryRunOutcome, DryRunResult};
use crate::plan::pairing::PairedRevisions;
use crate::plan::results::diagnostics::Diagnostic;

const REJECTED: &str = "check/dry-run-rejected";
/// How many reasons are shown for one object.
const MAX_REASONS: usize = 10;

/// Whether a successful dry run refutes a finding. The server gets no YAML, and a patch merges list
/// entries of the same name before they are validated.
pub fn is_refutable(finding: &Finding) -> bool {
    is_server_error(finding) && finding.error_type != Some(ErrorType::Duplicate)
}

fn is_server_error(finding: &Finding) -> bool {
    is_rejection(finding) && !finding.rule.starts_with("yaml/")
}

fn is_same_error(first: &Finding, second: &Finding) -> bool {
    first.rule == second.rule && first.place == second.place
}

/// What the reviews of all objects share.
pub(super) struct ReviewContext<'r, 'a> {
    pub paired: &'r PairedRevisions<'a>,
    pub edits: &'r [ObjectEdit<'a>],
    pub isolated: &'r IsolatedSimulation<'r, 'a>,
    pub quotas: Quotas<'r, 'a>,
    /// The predicted rejections that depend on other objects than profiles.
    pub by_neighbors: &'r [Finding],
}

pub(super) struct ObjectReview<'r, 'a> {
    context: &'r ReviewContext<'r, 'a>,
    edit: &'r ObjectEdit<'a>,
    findings: &'r mut Vec<Finding>,
    notes: &'r mut Vec<Diagnostic>,
    result: DryRunResult,
}

impl<'r, 'a> ObjectReview<'r, 'a> {
    pub(super) fn new(
        context: &'r ReviewContext<'r, 'a>,
        edit: &'r ObjectEdit<'a>,
        findings: &'r mut Vec<Finding>,
        notes: &'r mut Vec<Diagnostic>,
    ) -> Self {
        let result = DryRunResult {
            subject: Arc::clone(&edit.subject),
            place: edit.name_place(),
            outcome: DryRunOutcome::NotSent,
            overruled: Vec::new(),
            lacks_forecast: false,
            warnings: Vec::new(),
            failure: None,
        };
        Self { context, edit, findings, notes, result }
    }

    pub(super) fn skip(mut self, reason: SkipReason) -> DryRunResult {
        let message = format!("not sent to the API server, because {}", reason.describe());
        self.add_gap(message);
        self.result
    }

    pub(super) fn evaluate(mut self, answer: DryRunAnswer) -> DryRunResult {
        self.result.outcome = match answer {
            DryRunAnswer::Accepted { warnings } => {
                self.result.warnings = warnings;
                self.accept()
            }
            DryRunAnswer::Rejected { reasons } => self.reject(&reasons),
            DryRunAnswer::Forbidden(message) => self.report_missing_permission(&message),
            DryRunAnswer::Failed(message) => self.fail(format!("the dry run failed: {message}")),
        };
        self.result
    }

    fn fail(&mut self, message: String) -> DryRunOutcome {
        self.result.failure = Some(self.build_finding(NO_DRY_RUN, message));
        DryRunOutcome::Failed
    }

    fn report_missing_permission(&mut self, answer: &str) -> DryRunOutcome {
        // A namespace that does not exist yet has no role bindings.
        let added: Vec<_> = self
            .context
            .edits
            .iter()
            .filter(|other| {
                other.old.is_none() && other.object.provides_namespace(self.edit.object.namespace)
            })
            .collect();
        if !added.is_empty() {
            return self.report_dependencies(&added, answer);
        }
        let message = format!("a dry run requires permission to write this object: {answer}");
        // Credentials for profiles and Shoots are enough to run the check.
        if self.edit.is_binding() {
            self.add_gap(message);
            return DryRunOutcome::NotSent;
        }
        self.fail(message)
    }

    fn is_predicted(&self, finding: &Finding) -> bool {
        finding.subject_id() == self.edit.subject.id
            && is_server_error(finding)
            && finding.rule != REJECTED
    }

    fn list_predicted(&self) -> Vec<&Finding> {
        self.findings.iter().filter(|error| self.is_predicted(error)).collect()
    }

    fn list_predicted_alone(&self) -> &'r [Finding] {
        self.edit.simulated.map_or(&[], |object| self.context.isolated.list_rejections(object))
    }

    fn accept(&mut self) -> DryRunOutcome {
        let (overruled, kept) =
            std::mem::take(self.findings).into_iter().partition(|error| self.is_refuted(error));
        self.result.overruled = overruled;
        *self.findings = kept;

        let remaining = self.list_predicted();
        if !remaining.is_empty() {
            let message = if remaining.into_iter().all(is_refutable) {
                "the API server accepts this object alone, but the dry run does not see the rest \
                 of the change, so the simulation decides"
            } else {
                "the dry run succeeds, but the error still counts: applying the manifest merges \
                 list entries of the same name, so one of them may be lost"
            };
            self.notes
                .push(Diagnostic::remark(self.build_finding(DRY_RUN_ACCEPTED, message.to_owned())));
            return DryRunOutcome::Inconclusive;
        }
        if let Some(sharing) = self.context.quotas.describe_sharing(self.edit) {
            let message = format!("the API server accepts this Shoot alone, but {sharing}");
            self.add_gap(message);
        }
        DryRunOutcome::Accepted
    }

    fn is_refuted(&self, finding: &Finding) -> bool {
        self.is_predicted(finding)
            && is_refutable(finding)
            && (self.list_predicted_alone().iter().any(|error| is_same_error(error, finding))
                || self.is_about_stored(finding))
    }

    /// Whether a rejection by a neighbor involves no other changed object.
    fn is_about_stored(&self, finding: &Finding) -> bool {
        let object = self.edit.object;
        let object_span = object.cursor().span();
        let is_changed = |place: Place| {
            let is_inside = place.file == object.file && object_span.contains(place.span);
            !is_inside && self.context.paired.new.files.iter().any(|file| file.file == place.file)
        };
        self.context.by_neighbors.iter().any(|error| is_same_error(error, finding))
            && !finding.related.iter().any(|label| is_changed(label.place))
    }

    fn reject(&mut self, reasons: &[String]) -> DryRunOutcome {
        let predicted = self.list_predicted();
        let is_resolved =
            |alone: &&Finding| !predicted.iter().any(|error| is_same_error(error, alone));
        let dependencies = Dependencies {
            rejected: self.edit,
            resolved: self.list_predicted_alone().iter().filter(is_resolved).collect(),
            edits: self.context.edits,
            paired: self.context.paired,
            quotas: &self.context.quotas,
        };
        let mut required = Vec::new();
        let mut unresolved = Vec::new();
        for reason in reasons {
            match dependencies.find(reason) {
                Some(edits) => required.extend(edits),
                None => unresolved.push(reason),
            }
        }
        if unresolved.is_empty() {
            let answer = reasons[..reasons.len().min(MAX_REASONS)].join("; ");
            return self.report_dependencies(&required, &answer);
        }
        for reason in unresolved.into_iter().take(MAX_REASONS) {
            self.add_rejection(reason);
        }
        DryRunOutcome::Rejected
    }

    /// Sets a rejection aside, unless the deployer makes the same dry run.
    fn report_dependencies(&mut self, required: &[&ObjectEdit<'a>], answer: &str) -> DryRunOutcome {
        // Flux creates namespaces first, but an empty namespace is not enough for a Shoot.
        let blocking = required.iter().find(|other| {
            self.edit.shares_dry_run(other)
                && (other.object.kind != NAMESPACE || self.edit.object.kind == SHOOT)
        });
        if let Some(other) = blocking {
            self.add_order_error(&other.describe(), answer);
            return DryRunOutcome::Rejected;
        }
        let dependency = required.first().map(|other| other.describe()).unwrap_or_default();
        let message = Message::new(format!(
            "the dry run does not see the change to {dependency}, so the simulation decides"
        ))
        .explain(format!("The API server answered: {answer}"));
        self.add_gap(message);
        DryRunOutcome::Inconclusive
    }

    fn add_order_error(&mut self, dependency: &str, answer: &str) {
        let rule = dry_run_order::RULE.name;
        if self.confirm_prediction(answer, |error| error.rule == rule) {
            return;
        }
        let message = Message::new(dry_run_order::CAUSE)
            .explain(format!("The API server rejected the dry run: {answer}"));
        let help = format!("split the change, and merge {dependency} in an earlier pull request");
        self.add_error(rule, self.locate(answer), message, Some(help));
    }

    /// Adds a reason to the simulation's error about the same field, or else as an error of its own.
    fn add_rejection(&mut self, reason: &str) {
        let object = self.edit.object;
        let path = find_field_path(reason);
        let is_same = |error: &Finding| {
            error.rule != dry_run_order::RULE.name
                && path.is_none_or(|path| is_about_field(error, object, path))
        };
        if self.confirm_prediction(reason, is_same) {
            return;
        }
        let help = if !self.list_predicted().is_empty() {
            None
        } else if self.context.edits.len() > 1 {
            Some("if another part of this change resolves the error, merge that part first")
        } else if self.edit.simulated.is_some() {
            Some("cpcap's simulation accepts this object, but the API server's answer counts")
        } else {
            None
        };
        let help = help.map(str::to_owned);
        let message = Message::new(format!("the API server rejected the dry run: {reason}"))
            .summarize(reason);
        self.add_error(REJECTED, self.locate(reason), message, help);
    }

    /// Quotes the server in the first matching error of the simulation, if there is one.
    fn confirm_prediction(&mut self, reason: &str, matches: impl Fn(&Finding) -> bool) -> bool {
        let is_confirmed = |error: &Finding| self.is_predicted(error) && matches(error);
        let Some(position) = self.findings.iter().position(is_confirmed) else {
            return false;
        };
        let error = &mut self.findings[position];
        error.afterwards = false;
        error.explain(format!("The API server rejected the dry run too: {reason}"));
        true
    }

    /// Returns the field that a reason names, or else the edit.
    fn locate(&self, reason: &str) -> Span {
        let manifest = self.edit.object.cursor();
        find_field_path(reason)
            .map(|path| locate_path(manifest, path))
            .or_else(|| locate_edits(self.edit.old?.cursor(), manifest))
            .unwrap_or(self.result.place.span)
    }

    fn build_finding(&self, code: &'static str, message: impl Into<Message>) -> Finding {
        let place = self.result.place;
        Finding {
            subject: Arc::clone(&self.edit.subject),
            ..Finding::without_rule(code, Severity::Warning, Origin::Change, place, message)
        }
    }

    fn add_gap(&mut self, message: impl Into<Message>) {
        let note = self.build_finding(NO_DRY_RUN, message);
        self.notes.push(Diagnostic::gap(CoverageGap::NoDryRun, note));
    }

    fn add_error(
        &mut self,
        code: &'static str,
        span: Span,
        message: impl Into<Message>,
        help: Option<String>,
    ) {
        let error = Finding {
            severity: Severity::Error,
            origin: Origin::Admission,
            place: self.edit.object.place(span),
            help,
            ..self.build_finding(code, message)
        };
        self.findings.push(error);
    }
}
