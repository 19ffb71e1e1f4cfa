//! Applies and prints lint fixes for `--fix` and `--diff`.

use std::collections::{BTreeSet, HashSet};
use std::io;

use crate::analysis::landscape::InputFile;
use crate::base::source::{FileId, Sources};
use crate::check::fix::{FixJob, FixResult, fix_applied};
use crate::check::lint::{FixCounts, LintOutcome};
use crate::cli::edits::{FileEdits, PendingEdits, SourceEditError, print_diff, write_source};
use crate::host::Io;
use crate::host::disk::describe_io_error;
use crate::sources::runner::LoadedInputs;

/// Returns the files that may be fixed. Excludes embedded manifests, and files that are also passed to `--old`.
pub(super) fn fixable_files(
    primary: &[InputFile],
    old: &[InputFile],
    sources: &Sources,
) -> BTreeSet<FileId> {
    let stored: HashSet<&str> = old
        .iter()
        .map(|input| sources.get(input.file).name())
        .collect();
    primary
        .iter()
        .map(|input| input.file)
        .filter(|file| !stored.contains(sources.get(*file).name()))
        .filter(|file| sources.get(*file).embedding.is_none())
        .collect()
}

/// Applies fixes in memory, and counts the unsafe fixes that remain.
pub(super) fn run(
    loaded: &LoadedInputs<'_>,
    outcome: LintOutcome,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) -> FixResult {
    let mut result = fix_applied(&loaded.sources, outcome, job);
    move_to_source_files(loaded, &mut result, job, io);
    let unsafe_count = if job.with_unsafe {
        0
    } else {
        let job = FixJob {
            with_unsafe: true,
            ..job
        };
        fix_applied(&result.sources, result.outcome.clone(), job).count()
    };
    record_counts(&mut result, unsafe_count);
    result
}

fn record_counts(result: &mut FixResult, unsafe_count: usize) {
    result.outcome.summary.fixes = Some(FixCounts {
        fixed: result.count(),
        files: result.fixed.len(),
        more: unsafe_count,
    });
}

/// Replaces the fixes of rendered output with edits of its source files, or else reverts them.
fn move_to_source_files(
    loaded: &LoadedInputs<'_>,
    result: &mut FixResult,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) {
    let mut rendered: BTreeSet<FileId> = result.fixed.keys().copied().collect();
    rendered.retain(|file| loaded.sources.get(*file).rendered_from().is_some());
    if rendered.is_empty() {
        return;
    }
    let mut edits = PendingEdits::new(&loaded.sources);
    for file in result.fixed.keys() {
        edits.record(*file, result.sources.get(*file).text(), Vec::new());
    }
    match FileEdits::resolve(&[(loaded, edits)], false, io) {
        Ok(resolved) => {
            let findings = rendered.iter().filter_map(|file| result.fixed.remove(file));
            let mut findings: Vec<_> = findings.flatten().collect();
            for (file, text) in resolved.texts {
                result.sources.replace(file, text);
                result.fixed.entry(file).or_default().append(&mut findings);
            }
            resolved
                .warnings
                .iter()
                .for_each(|warning| io.complain(warning));
        }
        Err(error) => {
            io.complain(&format!(
                "warning: rendered manifests were not fixed: {error}"
            ));
            if let SourceEditError::SideEffect {
                is_selected: false, ..
            } = error
            {
                io.print_detail(
                    "help: if the shared source is a manifest, such as a Kustomize base, run \
                     `cpcap lint --fix FILE` without --landscape; otherwise edit it by hand",
                );
            }
            result.take_back(&rendered, &loaded.sources, job);
        }
    }
}

/// Prints the fixes as a unified diff. Returns whether there are any.
pub(super) fn print_fix_diffs(
    before: &Sources,
    result: &FixResult,
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let mut has_changes = false;
    for file in result.fixed.keys() {
        let (old, new) = (before.get(*file), result.sources.get(*file));
        has_changes |= print_diff(old, new.text(), color, io)?;
    }
    Ok(has_changes)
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
        result.take_back(&failed, before, job);
        record_counts(result, unsafe_count);
    }
    if let Some(file) = stdin {
        io.print_data(
            &before
                .get(file)
                .encoding()
                .encode(result.sources.get(file).text()),
        )?;
    }
    Ok(failed.is_empty())
}
