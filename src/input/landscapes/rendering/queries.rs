//! Runs a renderer to find out what a source makes, apart from loading a landscape.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Arc, Mutex};

use crate::base::threads::lock;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::rendering::render::{RenderJob, RenderOptions};
use crate::input::repository::FileTree;

pub(crate) type RenderAnswer = Arc<Result<String, RenderError>>;

/// The answers by job, and then by the hash of its inputs. Revisions and probes share them.
pub(crate) type RenderAnswers = Mutex<HashMap<String, HashMap<u64, RenderAnswer>>>;

#[derive(Clone, Copy)]
pub(crate) struct RenderQueries<'q> {
    pub options: &'q RenderOptions,
    pub answers: &'q RenderAnswers,
}

impl RenderQueries<'_> {
    pub(crate) fn run(self, job: &mut RenderJob, tree: &FileTree) -> RenderAnswer {
        if let Some(problem) = job.problem.take() {
            return Arc::new(Err(problem));
        }
        let mut answers = lock(self.answers);
        let entry = answers.entry(job.fingerprint()).or_default().entry(hash_inputs(job, tree));
        Arc::clone(entry.or_insert_with(|| Arc::new(job.run(tree, self.options))))
    }

    /// Returns the output of a job that has already succeeded as a query.
    pub(crate) fn recall(self, job: &RenderJob, tree: &FileTree) -> Option<Arc<str>> {
        let answers = lock(self.answers);
        let answer = answers.get(&job.fingerprint())?.get(&hash_inputs(job, tree))?;
        answer.as_deref().ok().map(Arc::from)
    }
}

fn hash_inputs(job: &RenderJob, tree: &FileTree) -> u64 {
    let mut hasher = DefaultHasher::new();
    for input in &job.inputs {
        tree.read_normalized(&input.path).ok().hash(&mut hasher);
    }
    hasher.finish()
}
