//! Applies lint fixes in memory. A fix is kept only if it resolves its finding, introduces no error
//! and leaves the rest of the file unchanged.

mod dependencies;
mod draft_names;
mod regressions;
mod running_versions;
mod selection;
mod verifier;

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Settings;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::{FileId, Sources};
use cpcap_base::yaml;
use cpcap_linter::lint::{LintOutcome, SearchBudget};

use crate::lint::run::LintFiles;

pub use cpcap_edit::patch::Patch;
pub use cpcap_edit::verify::is_kept;
use dependencies::FileDependencies;
pub(crate) use draft_names::is_draft_name;
use regressions::RegressionIndex;
pub use running_versions::list_aliased_drifts;
use running_versions::write_running_versions;
pub use selection::is_drift;
use selection::{FindingKey, FixCandidate, finding_key, select_fixes};
use verifier::{FixVerifier, limit_to_origins};

/// The maximum number of rounds. One fix can enable another.
const MAX_ROUNDS: usize = 8;
/// The maximum number of fix combinations that are linted per round.
const MAX_LINT_RUNS: usize = 32;
/// The maximum number of fix combinations that are parsed per file and round.
const MAX_PARSES: usize = 64;

/// The files to lint and fix.
#[derive(Clone, Copy, Debug)]
pub struct FixJob<'a> {
    /// The files to lint.
    pub judged: &'a [InputFile],
    /// The files that are only used to resolve references.
    pub context: &'a [InputFile],
    /// The currently deployed objects.
    pub old: &'a [InputFile],
    /// The linted files that may be modified.
    pub files: &'a BTreeSet<FileId>,
    /// The lint settings.
    pub settings: &'a Settings,
    /// Whether to apply unsafe fixes too.
    pub with_unsafe: bool,
}

impl<'a> FixJob<'a> {
    fn lint_files(self, sources: &'a Sources, budget: &'a SearchBudget) -> LintFiles<'a> {
        let Self { judged, context, old, settings, .. } = self;
        LintFiles { sources, input: judged, context, old, settings, budget }
    }
}

/// The fixed files and their remaining findings.
#[derive(Debug)]
#[non_exhaustive]
pub struct FixResult {
    /// All files, with unchanged IDs.
    pub sources: Sources,
    /// The remaining findings.
    pub outcome: LintOutcome,
    /// The fixed findings of each modified file.
    pub fixed: BTreeMap<FileId, Vec<Finding>>,
}

impl FixResult {
    fn unfixed(sources: &Sources, outcome: LintOutcome) -> Self {
        Self { sources: sources.clone(), outcome, fixed: BTreeMap::new() }
    }

    /// Updates the remaining findings after an edit of `sources`.
    #[doc(hidden)]
    pub fn lint_again(&mut self, job: FixJob<'_>) {
        self.outcome = job.lint_files(&self.sources, &SearchBudget::default()).lint(None);
    }

    /// Links the remaining findings to their causes, for a report.
    #[doc(hidden)]
    pub fn trace_causes(&mut self, job: FixJob<'_>, budget: &SearchBudget) {
        if !self.fixed.is_empty() && !self.outcome.findings.is_empty() {
            self.outcome = job.lint_files(&self.sources, budget).lint(None);
        }
    }

    /// How many findings were fixed.
    #[must_use]
    pub fn count(&self) -> usize {
        self.fixed.values().map(Vec::len).sum()
    }

    /// Reverts `files` to their contents in `before`, and lints again.
    pub fn take_back(&mut self, files: &BTreeSet<FileId>, before: &Sources, job: FixJob<'_>) {
        self.restore(files, before);
        self.lint_again(job);
    }

    fn restore(&mut self, files: &BTreeSet<FileId>, before: &Sources) {
        for file in files {
            self.sources.replace(*file, before.get(*file).text());
        }
        self.fixed.retain(|file, _| !files.contains(file));
    }

    /// Lints all files together and reverts those that cause errors elsewhere. `cached_outcome` is
    /// the current lint result, if available.
    fn revert_regressions(
        &mut self,
        dependencies: &FileDependencies,
        before: &Sources,
        job: FixJob<'_>,
        verifier: &FixVerifier<'_>,
        cached_outcome: Option<LintOutcome>,
    ) {
        let previous = count_errors(&self.outcome);
        self.outcome = cached_outcome.unwrap_or_else(|| verifier.lint(&self.sources, job));
        for _ in 0..MAX_ROUNDS {
            let increased = count_errors(&self.outcome)
                .into_iter()
                .filter(|(key, count)| previous.get(key).is_none_or(|previous| count > previous));
            let regressed_files: BTreeSet<FileId> = increased.map(|((file, _), _)| file).collect();
            if regressed_files.is_empty() {
                return;
            }
            let fixed_among = |mut files: BTreeSet<FileId>| {
                files.retain(|file| self.fixed.contains_key(file));
                files
            };
            let mut blamed = fixed_among(dependencies.dependencies(&regressed_files));
            if blamed.is_empty() {
                // A fix can add a reference, and an inherited error points into the parent's file.
                let current = FileDependencies::new(&self.sources, job);
                let mut related = current.dependencies(&regressed_files);
                related.append(&mut current.dependents(&regressed_files));
                blamed = fixed_among(related);
            }
            if blamed.is_empty() {
                return;
            }
            self.restore(&blamed, before);
            self.outcome = verifier.lint(&self.sources, job);
        }
    }
}

/// Applies the fixes in a result of [`cpcap_linter::lint::lint_with_context`]. Like that function, it
/// validates an update as a replacement.
#[must_use]
pub fn fix(sources: &Sources, outcome: LintOutcome, job: FixJob<'_>) -> FixResult {
    let mut sources = sources.clone();
    if !job.old.is_empty() {
        sources.deployment_mut().apply_mode = ApplyMode::Replace;
    }
    let budget = &SearchBudget::default();
    let mut result = apply_fixes(&sources, outcome, job, false, budget);
    result.trace_causes(job, budget);
    result
}

/// Applies the fixes in a result of [`LintFiles::lint`]. The unsafe ones include converting the
/// field names of GEP-33 where that reveals errors.
pub fn try_fixes(
    sources: &Sources,
    outcome: LintOutcome,
    job: FixJob<'_>,
    budget: &SearchBudget,
) -> FixResult {
    apply_fixes(sources, outcome, job, job.with_unsafe, budget)
}

fn apply_fixes(
    sources: &Sources,
    mut outcome: LintOutcome,
    job: FixJob<'_>,
    renames_drafts: bool,
    budget: &SearchBudget,
) -> FixResult {
    // Rewriting an undecodable file would corrupt it.
    let changeable: BTreeSet<FileId> = job
        .judged
        .iter()
        .filter(|input| input.fault.is_none() && job.files.contains(&input.file))
        .map(|input| input.file)
        .collect();
    let job = FixJob { files: &changeable, ..job };
    let verifier = &FixVerifier::new(&outcome, budget);
    limit_to_origins(&mut outcome, sources);
    let mut versions = write_running_versions(sources, outcome, job, verifier);
    if renames_drafts {
        draft_names::rename_draft_fields(&mut versions, job, verifier);
    }
    let mut result = fix_in_rounds(&versions.sources, versions.outcome, job, verifier);
    let mut earlier = Vec::from_iter(versions.fixed);
    // After the other fixes, a finding may no longer follow from its cause. A second `--fix` would then correct it.
    if verifier.has_withheld_fixes() && !result.fixed.is_empty() {
        result.trace_causes(job, budget);
        let verifier = &FixVerifier::new(&result.outcome, budget);
        limit_to_origins(&mut result.outcome, &result.sources);
        earlier.extend(result.fixed);
        result = fix_in_rounds(&result.sources, result.outcome, job, verifier);
    }
    for (file, findings) in earlier {
        result.fixed.entry(file).or_default().extend(findings);
    }
    result
}

/// Applies the fixes that introduce no errors. `job` must only have files that can be rewritten.
fn fix_in_rounds(
    sources: &Sources,
    outcome: LintOutcome,
    job: FixJob<'_>,
    verifier: &FixVerifier<'_>,
) -> FixResult {
    let mut fixed = FixResult::unfixed(sources, outcome);
    let fixable = fixed.outcome.findings.iter().filter(|finding| {
        !is_drift(finding) && finding.fix.as_ref().is_some_and(|fix| fix.safe || job.with_unsafe)
    });
    let mut pending_files: BTreeSet<FileId> =
        fixable.map(|finding| finding.place.file).filter(|file| job.files.contains(file)).collect();
    if pending_files.is_empty() {
        return fixed;
    }
    let dependencies = FileDependencies::new(sources, job);
    // Linting dominates the run time, so reuse the latest result.
    let mut cached_outcome: Option<LintOutcome> = None;
    for round in 0..MAX_ROUNDS {
        let scope = dependencies.scope_for(&pending_files, job);
        let scoped_job = scope.job(job, &pending_files);
        // The evidence for a fix includes the other users of a profile, so only a run of the whole
        // job may propose fixes. The scope is enough to verify them.
        if round > 0 {
            let outcome = cached_outcome.unwrap_or_else(|| verifier.lint(&fixed.sources, job));
            cached_outcome = Some(verifier.trace_revealed(outcome, &fixed.sources, job));
        }
        let before = cached_outcome.as_ref().unwrap_or(&fixed.outcome);
        let (fixed_files, after) =
            FixRound { sources: &fixed.sources, before, job: scoped_job, verifier }
                .fix_files(&dependencies);
        if !fixed_files.is_empty() {
            cached_outcome = if scope.is_whole(job) { after } else { None };
        }
        let changed: BTreeSet<FileId> = fixed_files.iter().map(|result| result.file).collect();
        for result in fixed_files {
            fixed.sources.replace(result.file, result.text);
            fixed.fixed.entry(result.file).or_default().extend(result.findings);
        }
        // Retry rejected fixes only in files that this round affected.
        pending_files =
            dependencies.dependents(&changed).intersection(job.files).copied().collect();
        if pending_files.is_empty() {
            break;
        }
    }
    if !fixed.fixed.is_empty() {
        fixed.revert_regressions(&dependencies, sources, job, verifier, cached_outcome);
    }
    fixed
}

/// Counts the errors per file and rule.
fn count_errors(outcome: &LintOutcome) -> BTreeMap<(FileId, &'static str), usize> {
    let mut counts = BTreeMap::new();
    for finding in outcome.findings.iter().filter(|finding| finding.severity == Severity::Error) {
        *counts.entry((finding.place.file, finding.rule)).or_default() += 1;
    }
    counts
}

/// A fixed file.
struct FixedFile {
    file: FileId,
    text: String,
    findings: Vec<Finding>,
}

/// The state at the start of a round.
#[derive(Clone, Copy)]
struct FixRound<'a> {
    sources: &'a Sources,
    before: &'a LintOutcome,
    verifier: &'a FixVerifier<'a>,
    job: FixJob<'a>,
}

/// The reason why a set of fixes failed verification.
#[derive(Default)]
struct FailedAttempt {
    /// The indices of the responsible fixes, if known.
    fixes: Vec<usize>,
    /// The files with new findings.
    files: BTreeSet<FileId>,
}

fn group_by_file(candidates: Vec<FixCandidate<'_>>) -> BTreeMap<FileId, Vec<FixCandidate<'_>>> {
    let mut by_file: BTreeMap<FileId, Vec<FixCandidate<'_>>> = BTreeMap::new();
    for candidate in candidates {
        by_file.entry(candidate.file).or_default().push(candidate);
    }
    by_file
}

impl<'a> FixRound<'a> {
    fn reject(&self, candidate: &FixCandidate<'_>, rejected: &mut BTreeSet<FindingKey>) {
        rejected.extend(
            candidate.findings.iter().map(|index| finding_key(&self.before.findings[*index])),
        );
    }

    /// The running versions that [`write_running_versions`] has left alone.
    fn list_drifts(&self) -> BTreeSet<FindingKey> {
        self.before.findings.iter().filter(|finding| is_drift(finding)).map(finding_key).collect()
    }

    fn select_candidates(&self, rejected: &BTreeSet<FindingKey>) -> Vec<FixCandidate<'a>> {
        let FixJob { files, with_unsafe, .. } = self.job;
        select_fixes(&self.before.findings, self.sources, files, with_unsafe, rejected)
    }

    /// Keeps the fixes that have no side effects on their file.
    fn without_side_effects(
        &self,
        candidates: Vec<FixCandidate<'a>>,
        rejected: &mut BTreeSet<FindingKey>,
    ) -> Vec<FixCandidate<'a>> {
        let mut accepted = Vec::new();
        for (file, candidates) in group_by_file(candidates) {
            let text = self.sources.get(file).text();
            let documents = yaml::read(text);
            let verify = |fixes: &[FixCandidate<'_>], _| match self.apply_fixes(file, fixes) {
                Some((patch, new)) if is_kept(text, &documents, &patch, &new) => Ok(()),
                _ => Err(Vec::new()),
            };
            let reject = |candidate: &FixCandidate<'_>| self.reject(candidate, rejected);
            accepted.extend(find_passing_subset(candidates, MAX_PARSES, verify, reject));
        }
        accepted
    }

    /// Tries all fixes at once, and falls back to one file at a time. Also returns the lint result
    /// if it covers all of them.
    fn fix_files(self, dependencies: &FileDependencies) -> (Vec<FixedFile>, Option<LintOutcome>) {
        let mut rejected = self.list_drifts();
        let selected = self.select_candidates(&rejected);
        let files_to_fix: BTreeSet<FileId> =
            selected.iter().map(|candidate| candidate.file).collect();
        if let (Some(only_file), 1) = (files_to_fix.first(), files_to_fix.len()) {
            return FixRound { job: FixJob { files: &files_to_fix, ..self.job }, ..self }
                .fix_file(*only_file)
                .map_or_else(Default::default, |(file, after)| (vec![file], Some(after)));
        }
        let mut together = self.without_side_effects(selected, &mut rejected);
        let mut alone: BTreeSet<FileId> =
            rejected.difference(&self.list_drifts()).map(|(file, ..)| *file).collect();
        together.retain(|candidate| !alone.contains(&candidate.file));
        let mut after = None;
        if !together.is_empty() {
            match self.attempt(&together, 0) {
                Ok(outcome) => after = Some(outcome),
                Err(FailedAttempt { files: regressed_files, .. }) => {
                    let causes = dependencies.dependencies(&regressed_files);
                    let files = together.iter().map(|candidate| candidate.file);
                    let tried_files: BTreeSet<FileId> = files.collect();
                    let blamed: BTreeSet<FileId> =
                        tried_files.intersection(&causes).copied().collect();
                    alone.append(&mut if blamed.is_empty() { tried_files } else { blamed });
                    together.retain(|candidate| !alone.contains(&candidate.file));
                }
            }
        }
        if !alone.is_empty() {
            after = None;
        }
        let mut fixed_files: Vec<FixedFile> = group_by_file(together)
            .into_iter()
            .filter_map(|(file, candidates)| self.build_fixed_file(file, &candidates))
            .collect();
        for file in alone {
            let files = BTreeSet::from([file]);
            let scope = dependencies.scope_for(&files, self.job);
            let job = scope.job(self.job, &files);
            let mut before = self.verifier.lint(self.sources, job);
            before.findings.retain(|finding| finding.place.file != file);
            let proposed = self.before.findings.iter().filter(|finding| finding.place.file == file);
            before.findings.extend(proposed.cloned());
            let result = FixRound { before: &before, job, ..self }.fix_file(file);
            fixed_files.extend(result.map(|(fixed_file, _)| fixed_file));
        }
        (fixed_files, after)
    }

    /// Fixes one file and returns it with its lint result.
    fn fix_file(self, file: FileId) -> Option<(FixedFile, LintOutcome)> {
        let mut rejected = self.list_drifts();
        for _ in 0..MAX_ROUNDS {
            let candidates = self.select_candidates(&rejected);
            if candidates.is_empty() {
                return None;
            }
            let without_side_effects = self.without_side_effects(candidates, &mut rejected);
            let mut after = None;
            let attempt = |fixes: &[FixCandidate<'_>], new| {
                after = Some(self.attempt(fixes, new).map_err(|failure| failure.fixes)?);
                Ok(())
            };
            let kept =
                find_passing_subset(without_side_effects, MAX_LINT_RUNS, attempt, |removed| {
                    self.reject(removed, &mut rejected);
                });
            if !kept.is_empty() {
                return self.build_fixed_file(file, &kept).zip(after);
            }
        }
        None
    }

    /// Returns the patch and the new text that `fixes` make for one file.
    fn apply_fixes<'f>(
        &self,
        file: FileId,
        fixes: &[FixCandidate<'f>],
    ) -> Option<(Patch<'f>, String)> {
        let patch = Patch::new(fixes.iter().flat_map(|candidate| candidate.edits))?;
        let text = patch.apply(self.sources.get(file).text())?;
        Some((patch, text))
    }

    fn build_fixed_file(self, file: FileId, candidates: &[FixCandidate<'_>]) -> Option<FixedFile> {
        let (_, text) = self.apply_fixes(file, candidates)?;
        let findings = candidates
            .iter()
            .flat_map(|candidate| &candidate.findings)
            .map(|index| self.before.findings[*index].clone());
        Some(FixedFile { file, text, findings: findings.collect() })
    }

    /// Applies fixes and lints the result. Those from index `new` onwards are unverified.
    ///
    /// # Errors
    /// Fails if the fixes introduce findings.
    fn attempt(
        &self,
        fixes: &[FixCandidate<'_>],
        new: usize,
    ) -> Result<LintOutcome, FailedAttempt> {
        let mut patches = BTreeMap::new();
        let mut sources = self.sources.clone();
        for (file, fixes) in group_by_file(fixes.to_vec()) {
            let (patch, text) =
                self.apply_fixes(file, &fixes).ok_or_else(FailedAttempt::default)?;
            patches.insert(file, patch);
            sources.replace(file, text);
        }
        let outcome = self.verifier.lint(&sources, self.job);
        let fixed: BTreeSet<usize> =
            fixes.iter().flat_map(|candidate| candidate.findings.iter().copied()).collect();
        let regressions = self.new_findings(&outcome, &patches, &fixed);
        if regressions.is_empty() {
            return Ok(outcome);
        }
        let index = RegressionIndex::new(&regressions);
        let to_blame = |candidate: &FixCandidate<'_>| {
            let file = candidate.file;
            candidate
                .edits
                .iter()
                .any(|edit| index.touches(file, patches[&file].written_for(edit.span)))
                || candidate
                    .findings
                    .iter()
                    .any(|finding| index.is_below(&self.before.findings[*finding]))
        };
        let fixes = (new..fixes.len()).filter(|index| to_blame(&fixes[*index])).collect();
        Err(FailedAttempt {
            fixes,
            files: regressions.iter().map(|finding| finding.place.file).collect(),
        })
    }

    /// Returns the new errors, and the new findings of rules that were just fixed. Findings are
    /// matched by field and message, or else by position.
    fn new_findings<'o>(
        &self,
        after: &'o LintOutcome,
        patches: &BTreeMap<FileId, Patch<'_>>,
        fixed: &BTreeSet<usize>,
    ) -> Vec<&'o Finding> {
        let old = || {
            self.before
                .findings
                .iter()
                .enumerate()
                .filter(|(index, _)| !fixed.contains(index))
                .map(|(_, finding)| finding)
        };
        let mut counts: BTreeMap<FindingKey, usize> = BTreeMap::new();
        for finding in old() {
            *counts.entry(finding_key(finding)).or_default() += 1;
        }

        let unmatched: Vec<&Finding> = after
            .findings
            .iter()
            .filter(|finding| !take_one(&mut counts, &finding_key(finding)))
            .collect();
        // Identical findings are matched in order.
        let mut places: BTreeMap<(FileId, &str, u32), usize> = BTreeMap::new();
        for finding in old().filter(|finding| take_one(&mut counts, &finding_key(finding))) {
            let start = finding.place.span.start;
            let start = patches.get(&finding.place.file).map_or(start, |patch| patch.moved(start));
            *places.entry((finding.place.file, finding.rule, start)).or_default() += 1;
        }
        let removed: HashSet<(FileId, &str)> = fixed
            .iter()
            .map(|index| &self.before.findings[*index])
            .map(|finding| (finding.place.file, finding.rule))
            .collect();
        let is_new = |finding: &&Finding| {
            let place = (finding.place.file, finding.rule, finding.place.span.start);
            !take_one(&mut places, &place)
                && (finding.severity == Severity::Error
                    || removed.contains(&(finding.place.file, finding.rule)))
        };
        unmatched.into_iter().filter(is_new).collect()
    }
}

/// Decrements the count of `key`. Returns `false` if none is left.
fn take_one<K: Ord>(counts: &mut BTreeMap<K, usize>, key: &K) -> bool {
    let count = counts.get_mut(key).filter(|count| **count > 0);
    count.map(|count| *count -= 1).is_some()
}

/// Greedily finds a large subset of candidates that passes `try_all`, bisecting if a failure names
/// no culprit. `try_all` receives the index of the first unverified candidate.
fn find_passing_subset<'f>(
    candidates: Vec<FixCandidate<'f>>,
    tries: usize,
    mut try_all: impl FnMut(&[FixCandidate<'f>], usize) -> Result<(), Vec<usize>>,
    mut reject: impl FnMut(&FixCandidate<'f>),
) -> Vec<FixCandidate<'f>> {
    let mut kept: Vec<FixCandidate<'f>> = Vec::new();
    let mut work = vec![candidates];
    let mut remaining_tries = tries;
    while let Some(mut group) = work.pop() {
        if group.is_empty() {
            continue;
        }
        if remaining_tries == 0 {
            group.iter().for_each(&mut reject);
            continue;
        }
        remaining_tries -= 1;
        let new = kept.len();
        kept.append(&mut group);
        let Err(blamed) = try_all(&kept, new) else {
            continue;
        };
        let mut group = kept.split_off(new);
        if group.len() == 1 {
            reject(&group[0]);
        } else if blamed.is_empty() {
            let second = group.split_off(group.len() / 2);
            work.push(second);
            work.push(group);
        } else {
            let mut index = new;
            group.retain(|candidate| {
                let keep = blamed.binary_search(&index).is_err();
                index += 1;
                if !keep {
                    reject(candidate);
                }
                keep
            });
            work.push(group);
        }
    }
    kept
}
