//! Tracks references between files, so that a fix only requires linting the files it can affect.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::pairing::StoredObjects;
use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::source::{FileId, Sources};

use super::FixJob;

/// The dependency graph of a job's files.
#[derive(Debug, Default)]
pub(super) struct FileDependencies {
    /// The files that each file references.
    needs: BTreeMap<FileId, BTreeSet<FileId>>,
    /// The reverse of `needs`.
    needed_by: BTreeMap<FileId, BTreeSet<FileId>>,
    /// The files with the deployed revisions of each file's objects.
    replaces: HashMap<FileId, BTreeSet<FileId>>,
    /// The exports, which decide whether an object is created or updated.
    exports: BTreeSet<FileId>,
    /// Set if objects may be paired regardless of their names, so the job cannot be split.
    is_indivisible: bool,
}

/// A subset of a job's files.
#[derive(Debug, PartialEq)]
pub(super) struct JobScope {
    pub targets: Vec<InputFile>,
    pub context: Vec<InputFile>,
    pub old: Vec<InputFile>,
}

impl JobScope {
    /// Whether it covers the whole job.
    pub(crate) fn is_whole(&self, job: FixJob<'_>) -> bool {
        self.targets == job.judged && self.context == job.context && self.old == job.old
    }

    pub(crate) fn job<'a>(&'a self, job: FixJob<'a>, files: &'a BTreeSet<FileId>) -> FixJob<'a> {
        FixJob { judged: &self.targets, context: &self.context, old: &self.old, files, ..job }
    }
}

impl FileDependencies {
    pub(crate) fn new(sources: &Sources, job: FixJob<'_>) -> Self {
        let files = [job.judged, job.context, job.old].map(|inputs| parse_files(sources, inputs));
        let preview = job.settings.preview;
        let rules = &job.settings.provider_rules;
        let current = Manifests::with_preview(&files[0], &files[1], preview);
        let stored = Manifests::with_preview(&files[2], [], preview);
        let snapshot = current.snapshot(sources, rules);
        let stored_snapshot = stored.snapshot(sources, rules);
        let targets = snapshot.input;
        let mut dependencies = Self {
            is_indivisible: job.judged.len() == 1 && !job.old.is_empty(),
            exports: sources.deployment().stored_files.iter().copied().map(FileId).collect(),
            ..Self::default()
        };
        for item in targets.all().iter().chain(snapshot.objects()).chain(stored_snapshot.objects())
        {
            for profile in snapshot.candidates(item) {
                dependencies.add(item.file, profile.file);
            }
        }
        for item in stored_snapshot.objects() {
            for profile in stored_snapshot.candidates(item) {
                dependencies.add(item.file, profile.file);
            }
        }
        let pairs = StoredObjects::new(targets, stored_snapshot.input);
        for item in &targets.items {
            if let Some(stored) = pairs.of(item) {
                dependencies.replaces.entry(item.file).or_default().insert(stored.file);
            }
        }
        dependencies
    }

    fn add(&mut self, from: FileId, to: FileId) {
        if to != from {
            self.needs.entry(from).or_default().insert(to);
            self.needed_by.entry(to).or_default().insert(from);
        }
    }

    /// Returns `files` and their transitive dependents.
    pub(crate) fn dependents(&self, files: &BTreeSet<FileId>) -> BTreeSet<FileId> {
        transitive_closure(files, &self.needed_by)
    }

    /// Returns `files` and their transitive dependencies.
    pub(crate) fn dependencies(&self, files: &BTreeSet<FileId>) -> BTreeSet<FileId> {
        transitive_closure(files, &self.needs)
    }

    /// Returns the files to lint after `files` change, with their context.
    pub(crate) fn scope_for(&self, files: &BTreeSet<FileId>, job: FixJob<'_>) -> JobScope {
        if self.is_indivisible {
            return JobScope {
                targets: job.judged.to_vec(),
                context: job.context.to_vec(),
                old: job.old.to_vec(),
            };
        }
        let affected = self.dependents(files);
        let mut required = self.dependencies(&(&affected | &self.exports));
        let old: BTreeSet<FileId> =
            required.iter().filter_map(|file| self.replaces.get(file)).flatten().copied().collect();
        let old = self.dependencies(&(&old | &self.exports));
        required.extend(&old);
        let select = |inputs: &[InputFile], files: &BTreeSet<FileId>| {
            inputs.iter().filter(|input| files.contains(&input.file)).copied().collect()
        };
        let mut context: Vec<InputFile> = select(job.judged, &(&required - &affected));
        context.append(&mut select(job.context, &required));
        JobScope { targets: select(job.judged, &affected), context, old: select(job.old, &old) }
    }
}

/// Computes the transitive closure of `from`.
fn transitive_closure(
    from: &BTreeSet<FileId>,
    steps: &BTreeMap<FileId, BTreeSet<FileId>>,
) -> BTreeSet<FileId> {
    let mut reached = from.clone();
    let mut pending: Vec<FileId> = from.iter().copied().collect();
    while let Some(file) = pending.pop() {
        let next = steps.get(&file).into_iter().flatten();
        pending.extend(next.filter(|next| reached.insert(**next)).copied());
    }
    reached
}
