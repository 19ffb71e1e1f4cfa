//! Separates the findings that a change introduces from those that the base already has.

use std::collections::HashSet;

use cpcap_analysis::source_map::SourceMap;
use cpcap_apply::{DeploymentPath, is_rejection};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_compare::plan::{Comparison, DryRunResult, fold_shared_mistakes};
use cpcap_compare::verdict::{Assessment, Category, ExitPolicy, LandscapePolicy, LikelyMistake};
use cpcap_linter::lint::Condition;
use cpcap_linter::rules::provider::already_in_parent;
use cpcap_linter::rules::schema::unknown_field;
use cpcap_linter::rules::{self, RuleRole};

use super::CheckRequest;
use super::dry_run::{add_overruled, refutes};
use super::linting::{LintFinding, LintedChange};
use super::reported::ReportedFindings;

/// The result of linting a revision, compared with its base.
#[derive(Debug, Default)]
pub(crate) struct LintComparison {
    /// New findings that fail the check.
    pub errors: Vec<Finding>,
    /// New findings of a lower severity in changed files, or in the children of changed profiles.
    pub warnings: Vec<Finding>,
    /// The mistakes among the new warnings, including those that the comparison reports.
    pub mistakes: Vec<LikelyMistake>,
    /// Findings that would fail the check if the base did not have them too.
    pub existing: Vec<Finding>,
    /// The existing errors that keep the change from being deployed.
    pub blockers: Vec<Finding>,
    /// The number of other findings, which only `lint` lists.
    pub unlisted: usize,
    /// The number of Gardener objects that were linted.
    pub objects: usize,
}

impl LintComparison {
    /// Puts each finding in its list. `existing` are the findings of deploying the base.
    pub(super) fn new(
        request: CheckRequest<'_>,
        mut linted: LintedChange,
        comparison: &Comparison<'_>,
        existing: Vec<Finding>,
        dry_run: &mut [DryRunResult],
    ) -> Self {
        let mut result =
            Self { unlisted: linted.unlisted, objects: linted.objects, ..Self::default() };
        let reported = ReportedFindings::new(comparison, &existing);
        let map = SourceMap::new(request.sources);
        let added = linted.findings.iter().filter(|linted| !linted.is_in_base);
        map.try_together(added.map(|linted| &linted.finding));
        // The warnings about particular requests follow the general ones.
        linted.findings.stable_sort_by_key(|linted| match linted.condition {
            Some(Condition::CreateOnly | Condition::NextApply) if !linted.is_in_base => 1,
            Some(Condition::NewShoot) => 2,
            _ => 0,
        });
        for LintFinding { mut finding, condition, is_in_base } in linted.findings {
            let is_stale = condition == Some(Condition::UnlistedVersion) && is_in_base;
            if is_stale && finding.severity >= request.deny {
                map.relocate(&mut finding);
                result.errors.push(finding);
                continue;
            }
            if !is_in_base && is_confirmed_loss(&finding, request) {
                finding.severity = Severity::Error;
            }
            // The API server may reject the edited object because of an unknown field.
            if is_in_base
                && finding.severity < request.deny
                && finding.rule != unknown_field::RULE.name
            {
                result.unlisted += 1;
                continue;
            }
            if matches!(condition, Some(Condition::Simulated | Condition::UnlistedVersion))
                || condition == Some(Condition::ParentKept) && !is_in_base
                || reported.covers_admission(&finding)
            {
                continue;
            }
            if !is_in_base {
                finding = apply_condition(finding, condition);
            }
            map.relocate(&mut finding);
            if reported.has_problem(&finding) {
                continue;
            }
            if let Some(answer) = dry_run.iter_mut().find(|answer| refutes(answer, &finding)) {
                add_overruled(answer, finding);
            } else if is_in_base {
                result.existing.push(finding);
            } else if finding.severity >= request.deny {
                result.errors.push(finding);
            } else if !reported.supersedes(&finding) {
                // A value that only new Shoots cannot use is how a profile phases something out.
                if condition != Some(Condition::CreateOnly)
                    && !finding
                        .cause
                        .as_ref()
                        .is_some_and(|cause| request.sources.has_input_mistake(cause.place))
                {
                    result.mistakes.extend(LikelyMistake::from_finding(&finding, request.sources));
                }
                if !reported.has_note(&finding) {
                    result.warnings.push(finding);
                }
            }
        }
        result.warnings.stable_sort_by_key(|warning| warning.cause.is_some());
        let rejections = &comparison.refused;
        drop_inherited_errors(&mut result.errors, rejections);
        fold_shared_mistakes(&mut result.errors, rejections);
        let changed: Vec<_> = comparison.objects.iter().map(|object| object.item).collect();
        result.add_existing(existing, &DeploymentPath::new(&changed, request.sources));
        result
    }

    /// Adds the findings of deploying the base, and sets aside all that block the change.
    fn add_existing(&mut self, mut existing: Vec<Finding>, path: &DeploymentPath<'_>) {
        drop_inherited_errors(&mut self.existing, &existing);
        let blocks = |finding: &Finding| is_rejection(finding) && path.includes(finding);
        self.blockers.extend(existing.extract_if(.., |finding| blocks(finding)));
        // Admission may accept an existing object that `lint` validates as a new one.
        self.blockers.extend(self.existing.extract_if(.., |finding| {
            blocks(finding) && matches!(finding.origin, Origin::Decode | Origin::Static)
        }));
        self.existing.append(&mut existing);
    }

    /// Assesses the change together with these findings.
    pub(crate) fn assess<'a>(
        self,
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
    ) -> Assessment<'a> {
        let mut assessment = Assessment::new(comparison, sources, policy, ExitPolicy::Gate);
        assessment.remove_notes(|note| {
            self.warnings.iter().any(|warning| is_same_collision(note, warning))
        });
        assessment.add_harmful_settings(&self.warnings, sources);
        assessment.add_findings(Category::Error, self.errors);
        assessment.add_findings(Category::Warning, self.warnings);
        assessment.add_findings(Category::Blocker, self.blockers);
        assessment.add_existing(self.existing, sources);
        assessment.summary.mistakes = self.mistakes;
        assessment.summary.linted_objects = self.objects;
        assessment.summary.unlisted_findings = self.unlisted;
        assessment
    }
}

/// Whether a render has shown that a value does not arrive as it is written. A severity that the
/// user has chosen for its rule stands.
fn is_confirmed_loss(finding: &Finding, request: CheckRequest<'_>) -> bool {
    finding.severity == Severity::Warning
        && finding.field.is_root()
        && request.sources.has_input_mistake(finding.place)
        && request.settings.choice.finding_severity(finding).is_none()
}

/// Whether a note that a child replaces an entry of its parent repeats the webhook's `warning`.
fn is_same_collision(note: &Finding, warning: &Finding) -> bool {
    let parent_entry = |finding: &Finding| finding.related.first().map(|label| label.place);
    rules::role(note.rule) == Some(RuleRole::Shadow)
        && warning.rule == already_in_parent::RULE.name
        && note.subject == warning.subject
        && parent_entry(note) == parent_entry(warning)
}

/// Words a rejection as a warning if only a request that the change does not send would get it.
fn apply_condition(mut error: Finding, condition: Option<Condition>) -> Finding {
    let message = match condition {
        _ if error.severity != Severity::Error => return error,
        // The related locations and the help name the limit.
        Some(Condition::CreateOnly) => Message::new("a new Shoot could no longer use this value")
            .explain("The existing Shoot keeps it, and can still be updated"),
        Some(Condition::NextApply) => {
            error.help = Some(
                "remove the project's own entries from `spec` and `providerConfig`, or give the \
                 parent's entry another name"
                    .to_owned(),
            );
            Message::new(error.message.clone())
                .summarize("an entry collides with one that its parent adds")
                .explain("The webhook rejects the object when it is next applied")
        }
        Some(
            Condition::Simulated
            | Condition::UnlistedVersion
            | Condition::ParentKept
            | Condition::NewShoot,
        )
        | None => {
            return error;
        }
    };
    Finding { severity: Severity::Warning, error_type: None, ..error.with_message(message) }
}

/// Drops the errors that NamespacedCloudProfiles only inherit from a line that is reported already.
fn drop_inherited_errors(errors: &mut Vec<Finding>, others: &[Finding]) {
    let own = errors.iter().filter(|error| !error.inherited).chain(others);
    let mut reported: HashSet<_> = own.map(|error| (error.rule, error.place)).collect();
    errors.retain(|error| !error.inherited || reported.insert((error.rule, error.place)));
}
