//! Decides which fixes of one landscape can be written, and to which files.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::source_map::{SourceFix, SourceMap};
use cpcap_base::finding::Finding;
use cpcap_base::source::FileId;
use cpcap_edit::{FileTexts, find_dropped_comments, first_difference, input_files};
use cpcap_host::{CliError, Io};
use cpcap_input::landscapes::LandscapePreview;
use cpcap_input::runner::LoadedInputs;
use cpcap_linter::lint::{LintOutcome, SearchBudget};
use cpcap_ops::lint::fix::{FixJob, FixResult, is_drift, list_aliased_drifts, try_fixes};

use super::plain;
use super::rendered::{FixTarget, TransferredFixes, transfer_fixes};
use super::unfixed::{SideEffect, UnfixedField, print_unfixed};
use super::users::{FixUsers, Intentions};

pub(in crate::cli) struct LandscapeFixes<'a> {
    pub(super) loaded: &'a LoadedInputs<'a>,
    pub(super) job: FixJob<'a>,
    pub(super) result: FixResult,
    /// The plain manifests that others in the landscape build on, which are fixed with those.
    bases: BTreeSet<FileId>,
    /// What the fixes of the first round may change in the inputs of a renderer.
    source_fixes: Vec<(Finding, SourceFix)>,
}

impl<'a> LandscapeFixes<'a> {
    /// Fixes the manifests in memory, as they are rendered.
    pub(in crate::cli) fn new(
        loaded: &'a LoadedInputs<'a>,
        outcome: LintOutcome,
        job: FixJob<'a>,
        budget: &SearchBudget,
    ) -> Self {
        let source_fixes = trace_fixes(&outcome, loaded);
        let mut result = try_fixes(&loaded.sources, outcome, job, budget);
        result.trace_causes(job, budget);
        Self { loaded, job, result, bases: BTreeSet::new(), source_fixes }
    }

    /// Reverts the plain manifests whose fixes would reach other objects. Outside a landscape, that only
    /// concerns running versions: the other fixes hold for every user of a file.
    pub(super) fn revert_shared_manifests(&mut self, intentions: &Intentions<'_>, io: &mut Io<'_>) {
        let Self { loaded, job, ref mut result, ref mut bases, .. } = *self;
        let before = &loaded.sources;
        let has_versions = |file: &FileId| result.fixed[file].iter().any(is_drift);
        let mut files: Vec<FileId> = result.fixed.keys().copied().collect();
        files.retain(|file| {
            before.get(*file).rendered_from().is_none()
                && Some(*file) != loaded.stdin
                && (loaded.landscape().is_some() || has_versions(file))
        });
        match plain::find_side_effects(loaded, intentions, &result.sources, files.clone(), io) {
            Ok(effects) => {
                files.clear();
                let mut failures = Vec::new();
                for (file, effect) in effects {
                    if matches!(effect, SideEffect::Field { landscape: None, .. }) {
                        bases.insert(file);
                        continue;
                    }
                    files.push(file);
                    let source = before.get(file);
                    let field = first_difference(source.text(), result.sources.get(file).text());
                    failures.push(UnfixedField {
                        manifest: source.name().to_owned(),
                        field: field.unwrap_or_else(|| "the text".to_owned()),
                        location: "this file".to_owned(),
                        side_effect: Some(effect),
                        is_running_version: has_versions(&file),
                    });
                }
                print_unfixed(&failures, loaded, io);
            }
            Err(error) => io.complain(&format!(
                "warning: plain manifests were not fixed: cannot verify the edit: {error}"
            )),
        }
        if !files.is_empty() {
            result.take_back(&files.into_iter().collect(), before, job);
        }
    }

    fn needs_transfer(&self, file: FileId) -> bool {
        self.loaded.sources.get(file).rendered_from().is_some() || self.bases.contains(&file)
    }

    /// Adds the fixed plain manifests to `texts`. One that is there already counts for an earlier landscape.
    pub(super) fn add_plain_texts(&mut self, texts: &mut FileTexts) {
        self.result.fixed.retain(|file, _| !texts.contains_key(file));
        for &file in self.result.fixed.keys().filter(|file| !self.needs_transfer(**file)) {
            texts.insert(file, self.result.sources.get(file).text().to_owned());
        }
    }

    /// Lists the fixed manifests that are no files of their own.
    pub(super) fn list_transferred(&self) -> impl Iterator<Item = FileId> {
        self.result.fixed.keys().copied().filter(|file| self.needs_transfer(*file))
    }

    fn describe_manifest(&self, file: FileId) -> FixTarget<'_> {
        let fixed = &self.result.fixed[&file];
        let is_fixed = |finding: &Finding| {
            finding.place.file == file
                && fixed
                    .iter()
                    .any(|other| other.rule == finding.rule && other.field == finding.field)
        };
        let fixes = self.source_fixes.iter().filter(|(finding, _)| is_fixed(finding));
        let is_traced = self.loaded.sources.list_renderings(file).next().is_some();
        FixTarget {
            file,
            key: String::new(),
            inputs: input_files(self.loaded.sources.get(file), &self.loaded.sources),
            intended: self.result.sources.get(file).text(),
            has_versions: fixed.iter().any(is_drift),
            source_fixes: is_traced.then(|| fixes.map(|(_, fix)| fix).collect()),
        }
    }

    /// Replaces the fixes of rendered output with edits of `texts`, or else reverts them.
    pub(super) fn move_to_source_files(
        &mut self,
        texts: &mut FileTexts,
        intentions: &Intentions<'_>,
        preview: Result<&LandscapePreview<'_>, &CliError>,
        io: &mut Io<'_>,
    ) {
        let rendered: BTreeSet<FileId> = self.list_transferred().collect();
        if rendered.is_empty() {
            return;
        }
        let manifests: Vec<_> = rendered.iter().map(|file| self.describe_manifest(*file)).collect();
        let transferred = preview.map_err(CliError::to_string).and_then(|preview| {
            let users = FixUsers::new(self.loaded, intentions, preview);
            transfer_fixes(&users, manifests, texts.clone()).map_err(|error| error.to_string())
        });
        match transferred {
            Ok(mut transferred) => {
                print_unfixed(&transferred.failures, self.loaded, io);
                transferred.texts.retain(|file, text| texts.get(file) != Some(text));
                for (file, text) in &transferred.texts {
                    let previous = texts.insert(*file, text.clone());
                    let previous =
                        previous.as_deref().unwrap_or(self.loaded.sources.get(*file).text());
                    for comment in find_dropped_comments(previous, text) {
                        io.complain(&format!("the edit deletes the comment `{comment}`"));
                    }
                }
                self.record_source_edits(transferred);
            }
            Err(error) => {
                io.complain(&format!(
                    "warning: rendered manifests were not fixed: cannot verify the edit: {error}"
                ));
                self.result.take_back(&rendered, &self.loaded.sources, self.job);
            }
        }
    }

    /// Attributes the fixes of rendered manifests to the edited files, except those that were not made.
    fn record_source_edits(&mut self, transferred: TransferredFixes) {
        let result = &mut self.result;
        let mut findings = Vec::new();
        for (file, text) in transferred.rendered {
            findings.extend(result.fixed.remove(&file).unwrap_or_default());
            if text.is_empty() {
                result.sources.replace(file, self.loaded.sources.get(file).text());
            } else {
                result.sources.replace(file, text);
            }
        }
        if !transferred.failures.is_empty() {
            result.lint_again(self.job);
            let key = |finding: &Finding| (finding.place.file, finding.rule, finding.field.clone());
            let remaining: HashSet<_> = result.outcome.findings.iter().map(key).collect();
            findings.retain(|finding| !remaining.contains(&key(finding)));
        }
        for file in transferred.texts.into_keys() {
            result.fixed.entry(file).or_default().append(&mut findings);
        }
    }

    pub(super) fn warn_about_anchored_versions(&self, io: &mut Io<'_>) {
        let result = &self.result;
        for finding in list_aliased_drifts(result, self.job) {
            let source = result.sources.get(finding.place.file);
            io.complain(&format!(
                "warning: cannot fix {} of Shoot {}: a YAML anchor shares a version in this file; \
             write out its aliases, or edit {}:{} by hand",
                finding.field,
                finding.subject.qualified(),
                source.name(),
                source.position(finding.place.span.start).line
            ));
        }
    }

    /// Lists the findings that `--unsafe-fixes` would fix in addition.
    pub(super) fn list_unsafe(&self, budget: &SearchBudget) -> Vec<Finding> {
        if self.job.with_unsafe {
            return Vec::new();
        }
        let job = FixJob { with_unsafe: true, ..self.job };
        let more = try_fixes(&self.result.sources, self.result.outcome.clone(), job, budget).fixed;
        let findings: Vec<Finding> =
            more.into_values().flatten().filter(|finding| finding.fix.is_some()).collect();
        // A safe fix remains only if its source cannot be edited.
        if findings.iter().flat_map(|finding| &finding.fix).all(|fix| fix.safe) {
            Vec::new()
        } else {
            findings
        }
    }

    /// Reverts the fixes of the files that could not be written.
    pub(super) fn take_back(&mut self, mut failed: BTreeSet<FileId>) {
        let before = &self.loaded.sources;
        let manifests: BTreeSet<FileId> = self.job.judged.iter().map(|input| input.file).collect();
        // Any other file is a source of rendered manifests, which then keep their findings too.
        if !failed.is_subset(&manifests) {
            failed.extend(
                before
                    .iter()
                    .filter(|(_, source)| source.rendered_from().is_some())
                    .map(|(file, _)| file),
            );
        }
        self.result.take_back(&failed, before, self.job);
    }
}

fn trace_fixes(outcome: &LintOutcome, loaded: &LoadedInputs<'_>) -> Vec<(Finding, SourceFix)> {
    let map = SourceMap::new(&loaded.sources);
    // A running version may also be written as an override, and so has no fixed place.
    let is_version =
        |finding: &Finding| is_drift(finding) && finding.field.last_name() == "version";
    let fixable =
        outcome.findings.iter().filter(|finding| finding.fix.is_some() && !is_version(finding));
    let trace = |mut finding: Finding| map.trace_fix(&mut finding).map(|fix| (finding, fix));
    fixable.cloned().filter_map(trace).collect()
}
