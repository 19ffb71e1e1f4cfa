//! Applies and prints lint fixes for `--fix` and `--diff`.

mod landscape;
mod plain;
mod rendered;
mod unfixed;
mod users;

use std::collections::{BTreeSet, HashSet};
use std::io;

use cpcap_analysis::probes::probe_inputs;
use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Sources};
use cpcap_edit::{FileTexts, input_files};
use cpcap_host::disk::describe_io_error;
use cpcap_host::{CliResult, Io};
use cpcap_input::landscapes::LandscapePreview;
use cpcap_linter::lint::{FixCounts, LintOutcome, SearchBudget};
use cpcap_ops::lint::fix::FixResult;

use crate::cli::edits::{PatchedFile, print_patch, print_refused_edit, write_source};
use crate::cli::terminal_guard::print_data;
pub(super) use landscape::LandscapeFixes;
use users::{Intentions, open_preview};

/// The fixes that can be written.
pub(super) struct VerifiedFixes<'a> {
    /// There is at least one. All have the same texts.
    landscapes: Vec<LandscapeFixes<'a>>,
    unsafe_count: usize,
}

impl<'a> VerifiedFixes<'a> {
    /// Moves the fixes to the files on disk, in memory, and reverts those that would change something else.
    pub(super) fn new(
        mut landscapes: Vec<LandscapeFixes<'a>>,
        budget: &SearchBudget,
        io: &mut Io<'_>,
    ) -> Self {
        let proposed: Vec<Sources> =
            landscapes.iter().map(|fixes| fixes.result.sources.clone()).collect();
        let mut intentions = Intentions::new();
        for (fixes, sources) in landscapes.iter().zip(&proposed) {
            let manifests = fixes.result.fixed.keys().map(|file| sources.get(*file));
            intentions.insert(
                fixes.loaded.landscape(),
                manifests.map(|source| (source.path().to_owned(), source.text())).collect(),
            );
        }
        let mut texts = FileTexts::new();
        for fixes in &mut landscapes {
            fixes.revert_shared_manifests(&intentions, io);
            fixes.add_plain_texts(&mut texts);
        }
        let mut is_outdated = landscapes.len() > 1 && !texts.is_empty();
        if let Some(users) = find_rendered_users(&landscapes, io) {
            is_outdated = true;
            for fixes in &mut landscapes {
                fixes.move_to_source_files(&mut texts, &intentions, users.as_ref(), io);
            }
        }
        if is_outdated {
            share_texts(&mut landscapes, texts);
        }

        let identify = |finding: &Finding| {
            (finding.rule, finding.subject.qualified(), finding.field_and_message())
        };
        let mut counted = HashSet::new();
        let mut unsafe_count = 0;
        for fixes in &landscapes {
            fixes.warn_about_anchored_versions(io);
            let keys: Vec<_> = fixes.list_unsafe(budget).iter().map(identify).collect();
            unsafe_count += keys.iter().filter(|key| !counted.contains(*key)).count();
            counted.extend(keys);
        }
        Self { landscapes, unsafe_count }
    }

    /// Writes the fixed files, or prints fixed stdin. Returns `false` if a file could not be written;
    /// its findings are then reported as unfixed.
    pub(super) fn write(&mut self, io: &mut Io<'_>) -> io::Result<bool> {
        let LandscapeFixes { loaded, result, .. } = &self.landscapes[0];
        let files: BTreeSet<FileId> =
            self.landscapes.iter().flat_map(|fixes| fixes.result.fixed.keys().copied()).collect();
        let mut failed = BTreeSet::new();
        for file in files.into_iter().filter(|file| Some(*file) != loaded.stdin) {
            let source = loaded.sources.get(file);
            let new = result.sources.get(file).text();
            if let Err(error) = write_source(&loaded.sources, file, new, &io.cwd) {
                io.complain(&format!(
                    "cannot write {}: {}; nothing in it is fixed",
                    source.name(),
                    describe_io_error(&error)
                ));
                print_refused_edit(&loaded.sources, file, new, io);
                failed.insert(file);
            }
        }
        if let Some(file) = loaded.stdin {
            print_data(
                io,
                &loaded.sources.get(file).encoding().encode(result.sources.get(file).text()),
            )?;
        }
        if !failed.is_empty() {
            self.landscapes.iter_mut().for_each(|fixes| fixes.take_back(failed.clone()));
        }
        Ok(failed.is_empty())
    }

    /// Combines the results of the landscapes.
    pub(super) fn finish(mut self) -> FixResult {
        let take = |fixes: &mut LandscapeFixes<'a>| {
            (fixes.loaded.landscape(), std::mem::take(&mut fixes.result.outcome))
        };
        let outcome = LintOutcome::combine(self.landscapes.iter_mut().map(take).collect());
        let mut result = self.landscapes.remove(0).result;
        result.outcome = outcome;
        for other in self.landscapes {
            for (file, findings) in other.result.fixed {
                result.fixed.entry(file).or_default().extend(findings);
            }
        }
        result.outcome.summary.fixes = Some(FixCounts {
            fixed: result.count(),
            files: result.fixed.len(),
            more: self.unsafe_count,
        });
        result
    }
}

/// Renders each landscape once for the fixes of all. Returns `None` if no rendered manifest has one.
fn find_rendered_users<'a>(
    landscapes: &[LandscapeFixes<'a>],
    io: &Io<'_>,
) -> Option<CliResult<LandscapePreview<'a>>> {
    let loaded: Vec<_> = landscapes.iter().map(|fixes| fixes.loaded).collect();
    let sources = &loaded[0].sources;
    let manifests: Vec<FileId> =
        landscapes.iter().flat_map(LandscapeFixes::list_transferred).collect();
    let inputs = manifests.iter().flat_map(|file| input_files(sources.get(*file), sources));
    Some(open_preview(&loaded, *manifests.first()?, inputs, io))
}

/// Gives every landscape the edited `texts` and what they render as, and lints it again.
fn share_texts(landscapes: &mut [LandscapeFixes<'_>], mut texts: FileTexts) {
    for fixes in &*landscapes {
        for input in fixes.job.judged {
            let text = fixes.result.sources.get(input.file).text();
            if text != fixes.loaded.sources.get(input.file).text() {
                texts.entry(input.file).or_insert_with(|| text.to_owned());
            }
        }
    }
    let mut probes = None;
    for LandscapeFixes { result, job, .. } in landscapes {
        for (file, text) in &texts {
            result.sources.replace(*file, text);
        }
        // The edits have moved the lines that the probes and the comments refer to.
        if probes.is_none() {
            probe_inputs(&mut result.sources);
            probes = result.sources.probes.take();
        }
        result.sources.probes.clone_from(&probes);
        result.lint_again(*job);
    }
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
