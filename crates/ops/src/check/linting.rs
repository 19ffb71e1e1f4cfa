//! Lints the new revision of a change, and the base as far as it may have the same findings.

use std::collections::HashSet;

use cpcap_analysis::landscape::{ParsedFile, parse_files};
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_base::config::Settings;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::FileChange;
use cpcap_compare::plan::Comparison;
use cpcap_linter::lint::stored::{add_stored_findings, find_stored_release_findings};
use cpcap_linter::lint::{
    Condition, DecisionLookup, LintOutcome, LintRequest, SkippedDocument, take_upgrade_findings,
};

use super::CheckRequest;
use super::base_findings::mark_existing;
use super::decisions::index_decisions;
use super::files::ChangeFiles;

pub(super) struct LintFinding {
    pub finding: Finding,
    pub condition: Option<Condition>,
    pub is_in_base: bool,
}

pub(super) struct LintedChange {
    pub findings: Vec<LintFinding>,
    /// The number of other findings, which are in unchanged files and cannot fail the check.
    pub unlisted: usize,
    /// The number of Gardener objects that were linted.
    pub objects: usize,
}

pub(super) fn lint_change(
    request: CheckRequest<'_>,
    files: &ChangeFiles<'_>,
    neighbors: &Neighbors<'_>,
    comparison: &Comparison<'_>,
) -> LintedChange {
    let decisions: DecisionLookup<'_> = &index_decisions(comparison, request.sources);
    let edits_parent =
        comparison.objects.iter().any(|object| object.item.object.kind == ObjectKind::CloudProfile);
    let context = select_context(request, files);
    let projects = ProjectFacts::from_files(files.new.iter().chain(&files.context).copied());
    let lint = LintRequest {
        neighbors: Some(neighbors),
        projects: Some(&projects),
        coverage: request.coverage,
        budget: request.budget,
        ..LintRequest::new(request.sources, &files.new, &context, request.settings)
    };
    let (run, conditions) = lint.tracing_causes().run_with_decisions(decisions);
    let LintOutcome { mut findings, summary, skipped, .. } = run;
    let upgrade = take_release_findings(request, decisions, &mut findings);
    let total = findings.len();
    let changed: Vec<_> =
        files.new.iter().copied().filter(|file| !files.unchanged.contains(&file.file)).collect();
    findings.retain(|finding| {
        finding.severity >= request.deny
            || !files.unchanged.contains(&finding.place.file)
            || edits_parent && depends_on_parent_images(finding)
    });
    let base = lint_base(request, files, &findings);
    let marks = mark_existing(&findings, &base, &changed, files.unchanged, request.sources);
    LintedChange {
        unlisted: total - findings.len(),
        objects: (summary.documents - summary.skipped)
            .saturating_sub(count_unread_templates(&changed, &skipped)),
        findings: findings
            .into_iter()
            .zip(marks)
            .chain(upgrade.into_iter().map(|finding| (finding, false)))
            .map(|(finding, is_in_base)| LintFinding {
                condition: conditions.get(&finding),
                finding,
                is_in_base,
            })
            .collect(),
    }
}

/// Whether the edit of a CloudProfile can cause this warning about flavors in one of its children.
fn depends_on_parent_images(finding: &Finding) -> bool {
    finding.subject.kind() == ObjectKind::NamespacedCloudProfile.as_str()
        && finding.severity == Severity::Warning
        && (finding.origin == Origin::Selection
            || finding.field.below(&"spec.machineTypes".into()).is_some())
}

/// Lint rules consult the users of a profile only to tell what a Gardener upgrade breaks.
fn select_context<'a>(
    request: CheckRequest<'_>,
    files: &ChangeFiles<'a>,
) -> Vec<&'a ParsedFile<'a>> {
    let is_upgrade = request.sources.deployment().changes_server();
    files
        .context
        .iter()
        .copied()
        .filter(|file| is_upgrade || !file.source.has_stored_shoots())
        .collect()
}

/// Lints the base revision of the changed files, and of the unchanged ones that have `findings`.
fn lint_base(
    request: CheckRequest<'_>,
    files: &ChangeFiles<'_>,
    findings: &[Finding],
) -> Vec<Finding> {
    if findings.is_empty() {
        return Vec::new();
    }
    let relevant: HashSet<_> = findings.iter().map(|finding| finding.place.file).collect();
    let (mut input, mut context): (Vec<_>, Vec<_>) =
        files.list_unchanged().partition(|file| relevant.contains(&file.file));
    input.extend(&files.replaced);
    context.extend(select_context(request, files));
    let settings = Settings {
        gates: request.base_gates,
        baseline: None,
        level: Severity::Note,
        ..request.settings.clone()
    };
    let neighbors = Neighbors::new(request.sources, &files.list_base(), None);
    let lint = LintRequest {
        neighbors: Some(&neighbors),
        budget: request.budget,
        ..LintRequest::new(request.sources, &input, &context, &settings)
    };
    let mut findings = lint.list_findings();
    // An unchanged object belongs to both revisions, but the mistakes in its edited values are new.
    findings.retain(|finding| {
        request.sources.change_of(finding.place.file).is_none_or(FileChange::is_in_base)
    });
    findings
}

/// Removes and returns the findings that a change of `gardener-version` or of a gate for Shoots
/// causes, in any file.
fn take_release_findings(
    request: CheckRequest<'_>,
    decisions: DecisionLookup<'_>,
    findings: &mut Vec<Finding>,
) -> Vec<Finding> {
    let deployment = request.sources.deployment();
    if !deployment.changes_server() {
        return Vec::new();
    }
    let mut sources = request.sources.clone();
    if let Some(gates) = deployment.previous_gates {
        sources.deployment_mut().set_shoot_gates(gates);
    }
    sources.set_release(deployment.previous_release.unwrap_or(deployment.release));
    let settings = Settings { gates: request.base_gates, ..request.settings.clone() };
    let input = parse_files(&sources, request.new);
    let context = parse_files(&sources, request.context);
    let (before, _) =
        LintRequest::new(&sources, &Vec::from_iter(&input), &Vec::from_iter(&context), &settings)
            .run_with_decisions(decisions);
    let mut caused = take_upgrade_findings(&before.findings, findings, deployment);
    let files = [request.new, request.context].concat();
    let after = (request.sources, request.settings);
    let stored = find_stored_release_findings((&sources, &settings), after, &files);
    add_stored_findings(&mut caused, stored);
    caused
}

/// Counts the documents that were not linted because they are templates, unless they are `skipped`.
fn count_unread_templates(files: &[&ParsedFile<'_>], skipped: &[SkippedDocument]) -> usize {
    let skipped: HashSet<_> = skipped.iter().map(|entry| (entry.file, entry.document)).collect();
    let count = |file: &ParsedFile<'_>| {
        let unread = file.documents.iter().filter(|document| file.is_broken_template(document));
        unread.filter(|document| !skipped.contains(&(file.file, document.index))).count()
    };
    files.iter().copied().map(count).sum()
}
