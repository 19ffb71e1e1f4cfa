//! Runs each render job at most once, whichever revision, probe or search asks for it.

use std::collections::HashMap;
use std::hash::{BuildHasher as _, RandomState};
use std::sync::{Arc, Mutex};

use cpcap_base::threads::lock;

use crate::landscapes::error::RenderError;
use crate::landscapes::rendering::render::{RenderJob, RenderOptions};
use crate::repository::FileTree;

pub(crate) type RenderAnswer = Result<Arc<str>, Arc<RenderError>>;

/// The hash of a job and of the contents of its inputs.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct JobKey(u64);

#[derive(Default)]
pub(crate) struct RenderAnswers {
    hasher: RandomState,
    /// The hashes of the files that git stores, by their object ID.
    contents: Mutex<HashMap<String, u64>>,
    answers: Mutex<HashMap<JobKey, RenderAnswer>>,
}

impl RenderAnswers {
    pub(crate) fn identify(&self, job: &RenderJob, tree: &FileTree) -> JobKey {
        let hash = |path: &str| {
            let read = || self.hasher.hash_one(tree.read_normalized(path).ok());
            match tree.find_object_id(path) {
                Some(id) => *lock(&self.contents).entry(id.to_owned()).or_insert_with(read),
                None => read(),
            }
        };
        let contents: Vec<u64> = job.inputs.iter().map(|input| hash(&input.path)).collect();
        JobKey(self.hasher.hash_one((job.fingerprint(), contents)))
    }

    /// Returns the output of a job that has succeeded.
    pub(crate) fn recall(&self, key: JobKey) -> Option<Arc<str>> {
        lock(&self.answers).get(&key)?.clone().ok()
    }

    /// Keeps the first output of a job, since another one may differ in its random fields.
    pub(crate) fn remember(&self, key: JobKey, output: &Arc<str>) {
        lock(&self.answers).entry(key).or_insert_with(|| Ok(Arc::clone(output)));
    }
}

/// Finds out what a source makes, apart from loading a landscape.
#[derive(Clone, Copy)]
pub(crate) struct RenderQueries<'q> {
    pub options: &'q RenderOptions,
    pub answers: &'q RenderAnswers,
}

impl RenderQueries<'_> {
    pub(crate) fn run(self, job: &mut RenderJob, tree: &FileTree) -> RenderAnswer {
        job.problem.take().map_or(Ok(()), Err)?;
        let key = self.answers.identify(job, tree);
        let run = || Ok(job.run(tree, self.options)?.into());
        lock(&self.answers.answers).entry(key).or_insert_with(run).clone()
    }
}
