//! Applies and prints lint fixes for `--fix` and `--diff`.

use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;

use crate::analysis::landscape::InputFile;
use crate::base::source::{FileId, Sources};
use crate::check::fix::{FixJob, FixResult, fix_applied};
use crate::check::lint::{FixCounts, LintOutcome};
use crate::cli::Io;
use crate::cli::disk::describe_io_error;
use crate::cli::edits::{print_diff, write_source};
use crate::cli::inputs::UnreadablePath;

/// Returns the file that was read from stdin, which is always the first input.
pub(super) fn stdin_file(
    paths: &[PathBuf],
    judged: &[InputFile],
    failures: &[UnreadablePath],
) -> Option<FileId> {
    let asked = paths.iter().any(|path| path.as_os_str() == "-");
    let failed = failures
        .iter()
        .any(|failure| failure.path == "standard input");
    judged
        .first()
        .filter(|input| asked && !failed && input.fault.is_none())
        .map(|input| input.file)
}

/// Returns the files that may be fixed. Excludes rendered files and those also passed to `--old`.
pub(super) fn fixable_files(
    judged: &[InputFile],
    old: &[InputFile],
    sources: &Sources,
) -> BTreeSet<FileId> {
    let stored: BTreeSet<&str> = old
        .iter()
        .map(|input| sources.get(input.file).name())
        .collect();
    judged
        .iter()
        .map(|input| input.file)
        .filter(|file| !stored.contains(sources.get(*file).name()))
        .filter(|file| sources.get(*file).rendered_from().is_none())
        .collect()
}

/// Applies fixes in memory, and counts the unsafe fixes that remain.
pub(super) fn run(sources: &Sources, outcome: LintOutcome, job: FixJob<'_>) -> FixResult {
    let mut done = fix_applied(sources, outcome, job);
    let more = if job.with_unsafe {
        0
    } else {
        fix_applied(
            &done.sources,
            done.outcome.clone(),
            FixJob {
                with_unsafe: true,
                ..job
            },
        )
        .count()
    };
    done.outcome.summary.fixes = Some(FixCounts {
        fixed: done.count(),
        files: done.fixed.len(),
        more,
    });
    done
}

/// Prints the fixes as a unified diff. Returns whether there are any.
pub(super) fn print_fix_diffs(
    before: &Sources,
    done: &FixResult,
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let mut any = false;
    for file in done.fixed.keys() {
        let (old, new) = (before.get(*file), done.sources.get(*file));
        any |= print_diff((old.name(), old.text(), new.text()), color, io)?;
    }
    Ok(any)
}

/// Writes the fixed files, or prints fixed stdin. Returns `false` if a file could not be written;
/// its findings are then reported as unfixed.
pub(super) fn write_fixed_files(
    before: &Sources,
    done: &mut FixResult,
    stdin: Option<FileId>,
    job: FixJob<'_>,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let mut failed = BTreeSet::new();
    for file in done.fixed.keys().filter(|file| Some(**file) != stdin) {
        let source = before.get(*file);
        if let Err(error) = write_source(source, done.sources.get(*file).text(), &io.cwd) {
            io.complain(&format!(
                "cannot write {}: {}; nothing in it is fixed",
                source.name(),
                describe_io_error(&error)
            ));
            failed.insert(*file);
        }
    }
    if !failed.is_empty() {
        let more = done.outcome.summary.fixes.map_or(0, |fixes| fixes.more);
        done.take_back(&failed, before, job);
        done.outcome.summary.fixes = Some(FixCounts {
            fixed: done.count(),
            files: done.fixed.len(),
            more,
        });
    }
    if let Some(file) = stdin {
        io.stdout.write_all(
            &before
                .get(file)
                .encoding()
                .encode(done.sources.get(file).text()),
        )?;
    }
    Ok(failed.is_empty())
}
