//! The texts that a change of others can concern: those that refer to them, and for judging these
//! the texts that they refer to.

use std::collections::{BTreeMap, BTreeSet};

use super::Job;
use crate::analysis::Manifests;
use crate::analysis::landscape::pairing::Stored;
use crate::analysis::landscape::{Input, read};
use crate::base::source::{FileId, Sources};

/// The references between the texts of a job.
#[derive(Debug, Default)]
pub(super) struct Links {
    /// The texts that a text refers to.
    needs: BTreeMap<FileId, BTreeSet<FileId>>,
    /// The texts that refer to a text.
    needed_by: BTreeMap<FileId, BTreeSet<FileId>>,
    /// The texts with the stored objects that those of a text replace.
    replaces: BTreeMap<FileId, BTreeSet<FileId>>,
    /// More than a name identifies a stored object, so everything belongs together.
    whole: bool,
}

/// A part of a job.
#[derive(Debug, PartialEq)]
pub(super) struct Part {
    pub judged: Vec<Input>,
    pub context: Vec<Input>,
    pub old: Vec<Input>,
}

impl Part {
    /// Whether it is all of a job.
    pub fn is_whole(&self, job: Job<'_>) -> bool {
        self.judged == job.judged && self.context == job.context && self.old == job.old
    }

    pub fn job<'a>(&'a self, of: Job<'a>, files: &'a BTreeSet<FileId>) -> Job<'a> {
        Job {
            judged: &self.judged,
            context: &self.context,
            old: &self.old,
            files,
            ..of
        }
    }
}

impl Links {
    pub fn new(sources: &Sources, job: Job<'_>) -> Self {
        let texts = [job.judged, job.context, job.old].map(|inputs| read(sources, inputs));
        let (preview, rules) = (job.settings.preview, &job.settings.provider_rules);
        let current = Manifests::with_preview(&texts[0], &texts[1], preview);
        let stored = Manifests::with_preview(&texts[2], [], preview);
        let (now, before) = (
            current.snapshot(sources, rules),
            stored.snapshot(sources, rules),
        );
        let judged = now.input;
        let mut links = Self {
            whole: job.judged.len() == 1 && !job.old.is_empty(),
            ..Self::default()
        };
        for item in judged
            .all()
            .iter()
            .chain(now.objects())
            .chain(before.objects())
        {
            for profile in now.candidates(item) {
                links.add(item.file, profile.file);
            }
        }
        for item in before.objects() {
            for profile in before.candidates(item) {
                links.add(item.file, profile.file);
            }
        }
        let pairs = Stored::new(judged, before.input);
        for item in &judged.items {
            if let Some(stored) = pairs.of(item) {
                links
                    .replaces
                    .entry(item.file)
                    .or_default()
                    .insert(stored.file);
            }
        }
        links
    }

    fn add(&mut self, from: FileId, to: FileId) {
        if to != from {
            self.needs.entry(from).or_default().insert(to);
            self.needed_by.entry(to).or_default().insert(from);
        }
    }

    /// The texts that a change of some texts can affect, these included.
    pub fn concerned(&self, files: &BTreeSet<FileId>) -> BTreeSet<FileId> {
        reached(files, &self.needed_by)
    }

    /// The texts whose change can affect some texts, these included.
    pub fn causes(&self, files: &BTreeSet<FileId>) -> BTreeSet<FileId> {
        reached(files, &self.needs)
    }

    /// The part of a job that changes of some texts affect, with all that its judgement needs.
    pub fn part(&self, files: &BTreeSet<FileId>, job: Job<'_>) -> Part {
        if self.whole {
            return Part {
                judged: job.judged.to_vec(),
                context: job.context.to_vec(),
                old: job.old.to_vec(),
            };
        }
        let felt = self.concerned(files);
        let mut near = reached(&felt, &self.needs);
        let old: BTreeSet<FileId> = near
            .iter()
            .filter_map(|file| self.replaces.get(file))
            .flatten()
            .copied()
            .collect();
        let old = reached(&old, &self.needs);
        near.extend(&old);
        let among = |inputs: &[Input], files: &BTreeSet<FileId>| {
            inputs
                .iter()
                .filter(|input| files.contains(&input.file))
                .copied()
                .collect()
        };
        let judged: Vec<Input> = among(job.judged, &felt);
        let mut context: Vec<Input> = among(job.judged, &near.difference(&felt).copied().collect());
        context.append(&mut among(job.context, &near));
        Part {
            judged,
            context,
            old: among(job.old, &old),
        }
    }
}

/// All that can be reached from some.
fn reached(
    from: &BTreeSet<FileId>,
    steps: &BTreeMap<FileId, BTreeSet<FileId>>,
) -> BTreeSet<FileId> {
    let mut all = from.clone();
    let mut open: Vec<FileId> = from.iter().copied().collect();
    while let Some(file) = open.pop() {
        let next = steps.get(&file).into_iter().flatten();
        open.extend(next.filter(|next| all.insert(**next)).copied());
    }
    all
}
