//! The computation behind `cpcap check`: lints a revision and compares it with its base.

mod base_findings;
mod new_findings;
mod operations;
pub(crate) mod policy;

use std::collections::HashSet;

use crate::analysis::landscape::{InputFile, ParsedFile, parse_files};
use crate::base::config::{Gates, RuleSelection, Settings};
use crate::base::finding::{Finding, Severity};
use crate::base::source::{FileId, Sources};
use crate::check::lint::stored::{add_stored_findings, find_stored_release_findings};
use crate::check::lint::{LintRequest, lint_with_context, take_upgrade_findings};
use crate::ops::diff::{Comparison, Revisions, compare_with_base};

pub(crate) use new_findings::LintComparison;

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
}

/// Lints and compares the revisions, and passes the results to `report`.
///
/// Unchanged files are parsed once. They are linted against the base only if they have an error.
pub(crate) fn check_change<T>(
    request: CheckRequest<'_>,
    report: impl FnOnce(&Comparison<'_>, LintComparison) -> T,
) -> T {
    let CheckRequest {
        sources, settings, ..
    } = request;
    let (new, mut context) = (
        parse_files(sources, request.new),
        parse_files(sources, request.context),
    );
    let in_base: HashSet<FileId> = request.old.iter().map(|input| input.file).collect();
    // An unreadable file stays on both sides, where `diff` recognizes it as an existing problem.
    let is_readable = |file: &ParsedFile<'_>| {
        file.template.is_none()
            && file
                .documents
                .iter()
                .all(|document| document.problems.is_empty())
    };
    let shared: HashSet<FileId> = new
        .iter()
        .filter(|file| in_base.contains(&file.file) && is_readable(file))
        .map(|file| file.file)
        .collect();
    let old: Vec<InputFile> = request
        .old
        .iter()
        .filter(|input| !shared.contains(&input.file))
        .copied()
        .collect();
    let old = parse_files(sources, &old);

    // Lint rules consult the users of a profile only to tell what a Gardener upgrade breaks.
    let is_upgrade = sources.deployment().previous_release.is_some();
    let lint = |files: Vec<&ParsedFile<'_>>, others: Vec<&ParsedFile<'_>>, settings: &Settings| {
        let others: Vec<&ParsedFile<'_>> = others
            .into_iter()
            .chain(
                context
                    .iter()
                    .filter(|file| is_upgrade || !file.source.has_stored_shoots()),
            )
            .collect();
        LintRequest::new(sources, &files, &others, settings).run()
    };
    let mut outcome = lint(new.iter().collect(), Vec::new(), settings);
    let upgrade = take_release_findings(request, &mut outcome.findings);
    let (changed, unchanged): (Vec<_>, Vec<_>) = new
        .into_iter()
        .partition(|file| !shared.contains(&file.file));
    let mut comparison = LintComparison::new(
        outcome,
        request.deny,
        &changed,
        &shared,
        sources,
        |relevant| {
            let (mut files, others): (Vec<_>, Vec<_>) = unchanged
                .iter()
                .partition(|file| relevant.contains(&file.file));
            files.extend(&old);
            let settings = Settings {
                gates: request.base_gates,
                baseline: None,
                level: Severity::Note,
                ..settings.clone()
            };
            lint(files, others, &settings).findings
        },
    );

    comparison.add_new(upgrade, request.deny);

    context.extend(unchanged);
    let revisions = Revisions {
        sources,
        old,
        new: changed,
        context,
        are_files: false,
        asked: None,
    };
    // Suppressing a finding does not make the API server accept the object.
    let unsuppressed = Settings {
        choice: RuleSelection::default(),
        level: Severity::Note,
        silences: false,
        baseline: None,
        ..settings.clone()
    };
    compare_with_base(revisions, &unsuppressed, |compared, existing| {
        comparison.account_for_operations(request, &compared.diff);
        comparison.reconcile(compared, existing, sources);
        report(compared, comparison)
    })
}

/// Removes and returns the findings that a change of `gardener-version` causes, in any file.
fn take_release_findings(request: CheckRequest<'_>, findings: &mut Vec<Finding>) -> Vec<Finding> {
    let deployment = request.sources.deployment();
    let Some(previous) = deployment.previous_release else {
        return Vec::new();
    };
    let mut sources = request.sources.clone();
    sources.set_release(previous);
    let settings = Settings {
        gates: request.base_gates,
        ..request.settings.clone()
    };
    let before = lint_with_context(&sources, request.new, request.context, &[], &settings);
    let mut caused = take_upgrade_findings(&before.findings, findings, deployment.release);
    let (files, after) = (
        [request.new, request.context].concat(),
        (request.sources, request.settings),
    );
    let stored = find_stored_release_findings((&sources, &settings), after, &files);
    add_stored_findings(&mut caused, stored);
    caused
}
