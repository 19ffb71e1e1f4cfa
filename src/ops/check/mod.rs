//! The computation behind `cpcap check`: lints a revision and compares it with its base.

mod base_findings;
mod dry_run;
mod logins;
pub(crate) mod mistakes;
mod neighbors;
mod new_findings;
mod operations;
pub(crate) mod policy;
mod predictions;
mod unread_neighbors;

use std::collections::HashSet;

use crate::analysis::landscape::{InputFile, ParsedFile, parse_files};
use crate::analysis::neighbors::Neighbors;
use crate::analysis::resolution::projects::ProjectNames;
use crate::analysis::source_map::SourceMap;
use crate::base::config::{Gates, RuleSelection, Settings};
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Severity};
use crate::base::source::{FileId, Sources};
use crate::check::lint::stored::{add_stored_findings, find_stored_release_findings};
use crate::check::lint::{LintRequest, lint_with_context, take_upgrade_findings};
use crate::ops::assessment::{Assessment, LandscapePolicy};
use crate::ops::diff::{
    Comparison, ComparisonStorage, DryRunResult, ParsedRevisions, ServerDryRun, compare_with_base,
};

pub(crate) use new_findings::LintComparison;
pub(crate) use unread_neighbors::UnreadFile;

/// Two revisions of one landscape. A file that did not change has the same ID in both.
#[derive(Clone, Copy)]
pub(crate) struct CheckRequest<'a> {
    pub sources: &'a Sources,
    pub old: &'a [InputFile],
    pub new: &'a [InputFile],
    pub context: &'a [InputFile],
    pub settings: &'a Settings,
    /// The feature gates that were configured in the base revision.
    pub base_gates: Gates,
    /// The lowest severity at which a new finding fails the check.
    pub deny: Severity,
    /// The changed files that are in no landscape.
    pub unread_files: &'a [UnreadFile],
    /// Set if the API server is to be asked about the changed objects.
    pub dry_run: Option<&'a ServerDryRun<'a>>,
}

/// What a check finds besides the comparison of profiles and Shoots.
pub(crate) struct ChangeFindings {
    lint: LintComparison,
    /// One for each changed object of another kind that a Shoot depends on.
    neighbor_edits: Vec<neighbors::NeighborChange>,
    /// The names of the unread files that a Shoot may depend on, each with its finding.
    unread_files: Vec<(String, Finding)>,
    /// One for each changed object, if there was a dry run.
    pub dry_run: Option<Vec<DryRunResult>>,
}

impl ChangeFindings {
    /// The files with a changed object of another kind that a Shoot depends on.
    pub(crate) fn list_neighbor_files(&self) -> impl Iterator<Item = FileId> {
        self.neighbor_edits.iter().map(|edit| edit.finding.place.file)
    }

    /// Assesses the change together with these findings.
    pub(crate) fn assess<'a>(
        self,
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
    ) -> Assessment<'a> {
        let errors = comparison.diff.refused.iter().chain(&self.lint.errors);
        let failing: HashSet<_> = errors.map(|error| error.subject.clone()).collect();
        let mut assessment = self.lint.assess(comparison, sources, policy);
        assessment.summary.changed_objects += self.neighbor_edits.len()
            + dry_run::count_other_objects(
                self.dry_run.as_deref().unwrap_or_default(),
                &self.neighbor_edits,
            );
        for edit in self.neighbor_edits {
            let is_failing = failing.contains(&edit.finding.subject);
            edit.add_to(&mut assessment, is_failing);
        }
        for (name, mut finding) in self.unread_files {
            SourceMap::new(sources).relocate(&mut finding);
            assessment.add_gap(CoverageGap::UnreadFile, name, finding);
        }
        for result in self.dry_run.iter().flatten() {
            dry_run::add_disagreement(&mut assessment, result, sources);
            dry_run::add_server_warnings(&mut assessment, result, sources);
        }
        assessment
    }
}

/// Owns what the comparison of one check borrows.
#[derive(Default)]
pub(crate) struct CheckStorage<'a> {
    settings: Option<Settings>,
    comparison: ComparisonStorage<'a>,
}

/// Lints and compares the revisions.
///
/// Unchanged files are parsed once. They are linted against the base only if they have an error.
pub(crate) fn check_change<'a>(
    request: CheckRequest<'a>,
    storage: &'a mut CheckStorage<'a>,
) -> (Comparison<'a>, ChangeFindings) {
    let CheckRequest { sources, settings, .. } = request;
    let new = parse_files(sources, request.new);
    let mut context = parse_files(sources, request.context);
    let shared = find_shared_files(request.old, &new);
    let old: Vec<InputFile> =
        request.old.iter().filter(|input| !shared.contains(&input.file)).copied().collect();
    let old = parse_files(sources, &old);

    // Lint rules consult the users of a profile only to tell what a Gardener upgrade breaks.
    let is_upgrade = sources.deployment().previous_release.is_some();
    let lint = |files: Vec<&ParsedFile<'_>>,
                others: Vec<&ParsedFile<'_>>,
                neighbors: &Neighbors<'_>,
                settings: &Settings| {
        let others: Vec<&ParsedFile<'_>> = others
            .into_iter()
            .chain(context.iter().filter(|file| is_upgrade || !file.source.has_stored_shoots()))
            .collect();
        let request = LintRequest {
            neighbors: Some(neighbors),
            ..LintRequest::new(sources, &files, &others, settings)
        };
        predictions::lint_with_predictions(request)
    };
    let ((mut outcome, predictions), mut neighbor_edits, unread_files) = {
        let kept = new.iter().filter(|file| shared.contains(&file.file));
        let base: Vec<_> = old.iter().chain(kept).chain(&context).collect();
        let current: Vec<_> = new.iter().chain(&context).collect();
        let neighbors = Neighbors::new(sources, &current, Some(&base));
        let outcome = lint(new.iter().collect(), Vec::new(), &neighbors, settings);
        let unread = request
            .unread_files
            .iter()
            .filter_map(|file| Some((file.name.clone(), file.find_user(&neighbors)?)));
        let edits = neighbors::list_changed_neighbors(&neighbors, request);
        (outcome, edits, unread.collect())
    };
    let known_projects = ProjectNames::from_files(new.iter().chain(&context)).list_namespaces();
    let upgrade = take_release_findings(request, &mut outcome.findings);
    let (changed, unchanged): (Vec<_>, Vec<_>) =
        new.into_iter().partition(|file| !shared.contains(&file.file));
    let mut comparison =
        LintComparison::new(outcome, request.deny, &changed, &shared, sources, |relevant| {
            let (mut files, others): (Vec<_>, Vec<_>) =
                unchanged.iter().partition(|file| relevant.contains(&file.file));
            files.extend(&old);
            let settings = Settings {
                gates: request.base_gates,
                baseline: None,
                level: Severity::Note,
                ..settings.clone()
            };
            let base: Vec<_> = old.iter().chain(&unchanged).chain(&context).collect();
            let neighbors = Neighbors::new(sources, &base, None);
            let (outcome, _) = lint(files, others, &neighbors, &settings);
            outcome.findings
        });

    comparison.add_new(upgrade, request.deny);

    context.extend(unchanged);
    let revisions =
        ParsedRevisions { sources, old, new: changed, context, are_files: false, asked: None };
    // Suppressing a finding does not make the API server accept the object.
    let unsuppressed = storage.settings.insert(Settings {
        choice: RuleSelection::default(),
        level: Severity::Note,
        silences: false,
        baseline: None,
        ..settings.clone()
    });
    let (mut compared, existing) =
        compare_with_base(revisions, unsuppressed, request.dry_run, &mut storage.comparison);
    for edit in &mut neighbor_edits {
        compared.neighbor_hazards.append(&mut edit.hazards);
    }
    comparison.drop_predictions(&predictions, &compared.decisions);
    comparison.account_for_operations(request, &compared, &known_projects);
    comparison.reconcile(&compared, existing, sources);
    let mut dry_run = request.dry_run.map(ServerDryRun::take_results);
    comparison.overrule(dry_run.as_deref_mut().unwrap_or_default());
    let findings = ChangeFindings { unread_files, dry_run, lint: comparison, neighbor_edits };
    (compared, findings)
}

/// Returns the files that are the same in both revisions. An unreadable one is not among them, so
/// that `diff` finds it on both sides and recognizes it as an existing problem.
fn find_shared_files(old: &[InputFile], new: &[ParsedFile<'_>]) -> HashSet<FileId> {
    let in_base: HashSet<FileId> = old.iter().map(|input| input.file).collect();
    let is_readable = |file: &ParsedFile<'_>| {
        file.template.is_none()
            && file.documents.iter().all(|document| document.problems.is_empty())
    };
    new.iter()
        .filter(|file| in_base.contains(&file.file) && is_readable(file))
        .map(|file| file.file)
        .collect()
}

/// Removes and returns the findings that a change of `gardener-version` causes, in any file.
fn take_release_findings(request: CheckRequest<'_>, findings: &mut Vec<Finding>) -> Vec<Finding> {
    let deployment = request.sources.deployment();
    let Some(previous) = deployment.previous_release else {
        return Vec::new();
    };
    let mut sources = request.sources.clone();
    sources.set_release(previous);
    let settings = Settings { gates: request.base_gates, ..request.settings.clone() };
    let before = lint_with_context(&sources, request.new, request.context, &[], &settings);
    let mut caused = take_upgrade_findings(&before.findings, findings, deployment.release);
    let files = [request.new, request.context].concat();
    let after = (request.sources, request.settings);
    let stored = find_stored_release_findings((&sources, &settings), after, &files);
    add_stored_findings(&mut caused, stored);
    caused
}
