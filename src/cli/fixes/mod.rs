//! Applies and prints lint fixes for `--fix` and `--diff`.

mod plain;
mod rendered;
mod unfixed;
mod verifier;

use std::collections::{BTreeSet, HashSet};
use std::io;

use crate::analysis::probes::probe_inputs;
use crate::base::finding::Finding;
use crate::base::source::{FileId, Sources};
use crate::cli::edits::{PatchedFile, print_patch, write_source};
use crate::edit::{FileTexts, find_dropped_comments, first_difference};
use crate::host::Io;
use crate::host::disk::describe_io_error;
use crate::input::runner::LoadedInputs;
use crate::linter::lint::{FixCounts, LintOutcome, SearchBudget};
use crate::ops::lint::fix::{FixJob, FixResult, is_drift, list_aliased_drifts, try_fixes};

use rendered::{FixedManifest, TransferredFixes, transfer_fixes};
use unfixed::{SideEffect, UnfixedField, print_unfixed};

/// Applies fixes in memory, and counts the unsafe fixes that remain.
pub(super) fn run(
    loaded: &LoadedInputs<'_>,
    outcome: LintOutcome,
    job: FixJob<'_>,
    budget: &SearchBudget,
    io: &mut Io<'_>,
) -> FixResult {
    let mut result = try_fixes(&loaded.sources, outcome, job, budget);
    result.trace_causes(job, budget);
    let bases = revert_shared_manifests(loaded, &mut result, job, io);
    move_to_source_files(loaded, &bases, &mut result, job, io);
    warn_about_anchored_versions(&result, job, io);
    let unsafe_count = if job.with_unsafe {
        0
    } else {
        let job = FixJob { with_unsafe: true, ..job };
        let more = try_fixes(&result.sources, result.outcome.clone(), job, budget).fixed;
        // A safe fix remains only if its source cannot be edited.
        let fixes = more.values().flatten().filter_map(|finding| finding.fix.as_ref());
        if fixes.clone().all(|fix| fix.safe) { 0 } else { fixes.count() }
    };
    record_counts(&mut result, unsafe_count);
    result
}

fn warn_about_anchored_versions(result: &FixResult, job: FixJob<'_>, io: &mut Io<'_>) {
    for finding in list_aliased_drifts(result, job) {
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

fn record_counts(result: &mut FixResult, unsafe_count: usize) {
    result.outcome.summary.fixes =
        Some(FixCounts { fixed: result.count(), files: result.fixed.len(), more: unsafe_count });
}

/// Reverts the plain manifests whose fixes would reach other objects. Outside a landscape, that only
/// concerns running versions: the other fixes hold for every user of a file.
///
/// Returns the manifests that others in the same landscape build on, which are fixed with those.
fn revert_shared_manifests(
    loaded: &LoadedInputs<'_>,
    result: &mut FixResult,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) -> BTreeSet<FileId> {
    let mut bases = BTreeSet::new();
    let before = &loaded.sources;
    let has_versions = |file: &FileId| result.fixed[file].iter().any(is_drift);
    let mut files: Vec<FileId> = result.fixed.keys().copied().collect();
    files.retain(|file| {
        before.get(*file).rendered_from().is_none()
            && Some(*file) != loaded.stdin
            && (loaded.landscape().is_some() || has_versions(file))
    });
    match plain::find_side_effects(loaded, &result.sources, files.clone(), io) {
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
    bases
}

/// Replaces the fixes of rendered output with edits of its source files, or else reverts them.
fn move_to_source_files(
    loaded: &LoadedInputs<'_>,
    bases: &BTreeSet<FileId>,
    result: &mut FixResult,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) {
    let before = &loaded.sources;
    let mut manifests = Vec::new();
    let mut plain = FileTexts::new();
    for (&file, findings) in &result.fixed {
        let intended = result.sources.get(file).text();
        if before.get(file).rendered_from().is_some() || bases.contains(&file) {
            manifests.push(FixedManifest {
                file,
                intended,
                has_versions: findings.iter().any(is_drift),
            });
        } else {
            plain.insert(file, intended.to_owned());
        }
    }
    if manifests.is_empty() {
        return;
    }
    let rendered: BTreeSet<FileId> = manifests.iter().map(|manifest| manifest.file).collect();
    match transfer_fixes(loaded, &manifests, plain, io) {
        Ok(transferred) => {
            print_unfixed(&transferred.failures, loaded, io);
            warn_about_dropped_comments(&transferred, result, before, io);
            record_source_edits(transferred, result, before, job);
        }
        Err(error) => {
            io.complain(&format!(
                "warning: rendered manifests were not fixed: cannot verify the edit: {error}"
            ));
            result.take_back(&rendered, before, job);
        }
    }
}

fn warn_about_dropped_comments(
    transferred: &TransferredFixes,
    result: &FixResult,
    before: &Sources,
    io: &mut Io<'_>,
) {
    for (file, text) in
        transferred.texts.iter().filter(|(file, _)| !result.fixed.contains_key(*file))
    {
        for comment in find_dropped_comments(before.get(*file).text(), text) {
            io.complain(&format!("the edit deletes the comment `{comment}`"));
        }
    }
}

/// Attributes the fixes of rendered manifests to the edited files, except those that were not made.
fn record_source_edits(
    transferred: TransferredFixes,
    result: &mut FixResult,
    before: &Sources,
    job: FixJob<'_>,
) {
    let mut findings = Vec::new();
    for (file, text) in transferred.rendered {
        findings.extend(result.fixed.remove(&file).unwrap_or_default());
        if text.is_empty() {
            result.sources.replace(file, before.get(file).text());
        } else {
            result.sources.replace(file, text);
        }
    }
    if !transferred.failures.is_empty() {
        result.lint_again(job);
        let key = |finding: &Finding| (finding.place.file, finding.rule, finding.field.clone());
        let remaining: HashSet<_> = result.outcome.findings.iter().map(key).collect();
        findings.retain(|finding| !remaining.contains(&key(finding)));
    }
    for (file, text) in transferred.texts {
        result.sources.replace(file, text);
        result.fixed.entry(file).or_default().append(&mut findings);
    }
    // The edits have moved the lines that the probes and the comments refer to.
    probe_inputs(&mut result.sources);
    result.lint_again(job);
}

/// Prints the fixes as a unified diff. Returns whether there are any.
pub(super) fn print_fix_diffs(
    before: &Sources,
    result: &FixResult,
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let files = result.fixed.keys().map(|file| PatchedFile {
        source: before.get(*file),
        new: result.sources.get(*file).text(),
    });
    print_patch(files, color, io)
}

/// Writes the fixed files, or prints fixed stdin. Returns `false` if a file could not be written;
/// its findings are then reported as unfixed.
pub(super) fn write_fixed_files(
    before: &Sources,
    result: &mut FixResult,
    stdin: Option<FileId>,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let mut failed = BTreeSet::new();
    for file in result.fixed.keys().filter(|file| Some(**file) != stdin) {
        let source = before.get(*file);
        if let Err(error) = write_source(source, result.sources.get(*file).text(), &io.cwd) {
            io.complain(&format!(
                "cannot write {}: {}; nothing in it is fixed",
                source.name(),
                describe_io_error(&error)
            ));
            failed.insert(*file);
        }
    }
    if !failed.is_empty() {
        let unsafe_count = result.outcome.summary.fixes.map_or(0, |fixes| fixes.more);
        let manifests: BTreeSet<FileId> = job.judged.iter().map(|input| input.file).collect();
        // Any other file is a source of rendered manifests, which then keep their findings too.
        if !failed.is_subset(&manifests) {
            failed.extend(
                manifests.iter().filter(|file| before.get(**file).rendered_from().is_some()),
            );
        }
        result.take_back(&failed, before, job);
        record_counts(result, unsafe_count);
    }
    if let Some(file) = stdin {
        io.print_data(&before.get(file).encoding().encode(result.sources.get(file).text()))?;
    }
    Ok(failed.is_empty())
}
