//! Separates the findings that a change introduces from those that the base already has.

use std::collections::HashSet;

use super::base_findings::mark_existing;
use super::predictions::Predictions;
use crate::analysis::landscape::ParsedFile;
use crate::analysis::source_map::SourceMap;
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::model::object::{ObjectKind, qualified_name};
use crate::base::source::{FileId, Sources};
use crate::check::apply::{Decisions, DeploymentPath, is_rejection};
use crate::check::lint::{LintOutcome, SkippedDocument};
use crate::check::rules::yaml::unrendered_template;
use crate::check::rules::{self, RuleRole};
use crate::ops::assessment::{Assessment, Category, ExitPolicy, LandscapePolicy};
use crate::ops::diff::{ChangeState, Comparison, drop_follow_up_errors, fold_shared_mistakes};

/// The result of linting a revision, compared with its base.
#[derive(Debug, Default)]
pub(crate) struct LintComparison {
    /// New findings that fail the check.
    pub errors: Vec<Finding>,
    /// New findings of a lower severity in changed files.
    pub warnings: Vec<Finding>,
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
    /// `lint_base` lints the base revision of the changed files and of the given ones.
    pub(super) fn new(
        outcome: LintOutcome,
        deny: Severity,
        changed: &[ParsedFile<'_>],
        unchanged: &HashSet<FileId>,
        sources: &Sources,
        lint_base: impl FnOnce(&HashSet<FileId>) -> Vec<Finding>,
    ) -> Self {
        let LintOutcome { mut findings, summary, skipped, .. } = outcome;
        let total = findings.len();
        findings
            .retain(|finding| finding.severity >= deny || !unchanged.contains(&finding.place.file));
        let mut result = Self {
            unlisted: total - findings.len(),
            objects: (summary.documents - summary.skipped)
                .saturating_sub(count_unread_templates(changed, &skipped)),
            ..Self::default()
        };
        if findings.is_empty() {
            return result;
        }
        let in_base = lint_base(&findings.iter().map(|finding| finding.place.file).collect());
        let marks = mark_existing(&findings, &in_base, changed, unchanged, sources);
        for (finding, existed) in findings.into_iter().zip(marks) {
            match (existed, finding.severity >= deny) {
                (false, true) => result.errors.push(finding),
                (false, false) => result.warnings.push(finding),
                (true, true) => result.existing.push(finding),
                // The API server may reject the edited object because of such a field.
                (true, false) if finding.rule == rules::schema::unknown_field::RULE.name => {
                    result.existing.push(finding);
                }
                (true, false) => result.unlisted += 1,
            }
        }
        result
    }

    /// Adds findings that the base does not have.
    pub(super) fn add_new(&mut self, findings: Vec<Finding>, deny: Severity) {
        for finding in findings {
            if finding.severity >= deny {
                self.errors.push(finding);
            } else {
                self.warnings.push(finding);
            }
        }
    }

    /// Assesses the change together with these findings.
    pub(crate) fn assess<'a>(
        self,
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
    ) -> Assessment<'a> {
        let mut assessment = Assessment::new(comparison, sources, policy, ExitPolicy::Gate);
        assessment.add_harmful_settings(&self.warnings, sources);
        assessment.add_findings(Category::Error, self.errors);
        assessment.add_findings(Category::Warning, self.warnings);
        assessment.add_findings(Category::Blocker, self.blockers);
        assessment.add_existing(self.existing, sources);
        assessment.summary.linted_objects = self.objects;
        assessment.summary.unlisted_findings = self.unlisted;
        assessment
    }

    /// Leaves what the API server decides to the simulation.
    pub(super) fn drop_predictions(&mut self, predictions: &Predictions, decisions: &Decisions) {
        for (findings, is_new) in
            [(&mut self.errors, true), (&mut self.warnings, true), (&mut self.existing, false)]
        {
            findings.retain(|finding| !predictions.is_superseded(finding, is_new, decisions));
        }
    }

    /// Drops the findings that `diff` reports more accurately, and traces the rest to their sources.
    /// `existing` are the findings of deploying the base.
    pub(super) fn reconcile(
        &mut self,
        comparison: &Comparison<'_>,
        mut existing: Vec<Finding>,
        sources: &Sources,
    ) {
        let diff = &comparison.diff;
        // `lint` validates a Shoot as a new one. For an existing Shoot, `diff` has validated the
        // update or reports a risk, which the policy may accept.
        let mut covered = HashSet::new();
        for object in comparison.objects() {
            if object.item.object.kind == ObjectKind::Shoot && object.state == ChangeState::Changed
            {
                covered.insert((object.item.file, object.item.object.qualified()));
            }
            if object.is_removed_in_use() {
                covered.extend(
                    object.lost.shoots.iter().map(|shoot| (shoot.file, shoot.object.qualified())),
                );
            }
            let pools = object
                .details
                .risks
                .iter()
                .filter(|risk| risk.date.is_none())
                .flat_map(|risk| &risk.pools);
            covered.extend(
                pools.map(|pool| (pool.at.file, qualified_name(pool.namespace, pool.shoot))),
            );
        }
        let is_covered = |finding: &Finding| {
            (matches!(finding.origin, Origin::Admission | Origin::Provider)
                || rules::role(finding.rule) == Some(RuleRole::Unchecked))
                && finding.subject.kind() == ObjectKind::Shoot.as_str()
                && covered.contains(&(finding.place.file, finding.subject.qualified()))
        };
        let reported =
            [&diff.refused, &diff.unreadable, &diff.unchecked, &existing].into_iter().flatten();
        let reported: HashSet<_> = reported.map(|finding| (finding.rule, finding.place)).collect();
        let noted: HashSet<_> =
            diff.notes.iter().map(|finding| (finding.rule, finding.place)).collect();
        let map = SourceMap::new(sources);
        for findings in [&mut self.errors, &mut self.warnings, &mut self.existing] {
            findings.retain(|finding| !is_covered(finding));
            findings.retain_mut(|finding| {
                map.relocate(finding);
                !reported.contains(&(finding.rule, finding.place))
            });
        }
        self.warnings.retain(|finding| !noted.contains(&(finding.rule, finding.place)));
        let noted = comparison.diagnostics.list_notes(CoverageGap::Placeholder);
        let noted: HashSet<_> = noted.map(|note| note.place.file).collect();
        self.warnings.retain(|finding| {
            finding.rule != unrendered_template::RULE.name || !noted.contains(&finding.place.file)
        });
        drop_follow_up_errors(&mut self.errors, &diff.refused);
        drop_inherited_errors(&mut self.errors, &diff.refused);
        drop_inherited_errors(&mut self.existing, &existing);
        fold_shared_mistakes(&mut self.errors, &diff.refused);
        let changed: Vec<_> = diff.objects.iter().map(|object| object.item).collect();
        let path = DeploymentPath::new(&changed, sources);
        let blocks = |finding: &Finding| is_rejection(finding) && path.includes(finding);
        self.blockers.extend(existing.extract_if(.., |finding| blocks(finding)));
        // Admission may accept an existing object that `lint` validates as a new one.
        self.blockers.extend(self.existing.extract_if(.., |finding| {
            blocks(finding) && matches!(finding.origin, Origin::Decode | Origin::Static)
        }));
        self.existing.append(&mut existing);
    }
}

/// Counts the documents that were not linted because they are templates, unless they are `skipped`.
fn count_unread_templates(files: &[ParsedFile<'_>], skipped: &[SkippedDocument]) -> usize {
    let skipped: HashSet<_> = skipped.iter().map(|one| (one.file, one.document)).collect();
    let count = |file: &ParsedFile<'_>| {
        let unread = file.documents.iter().filter(|document| file.is_broken_template(document));
        unread.filter(|document| !skipped.contains(&(file.file, document.index))).count()
    };
    files.iter().map(count).sum()
}

/// Drops the errors that NamespacedCloudProfiles only inherit from a line that is reported already.
fn drop_inherited_errors(errors: &mut Vec<Finding>, others: &[Finding]) {
    let own = errors.iter().filter(|error| !error.inherited).chain(others);
    let mut reported: HashSet<_> = own.map(|error| (error.rule, error.place)).collect();
    errors.retain(|error| !error.inherited || reported.insert((error.rule, error.place)));
}
