//! Runs Helm to find out what a deployer's object stands for, before any landscape is loaded.

use std::cell::RefCell;
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::rc::Rc;

use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::rendering::render::{RenderJob, RenderOptions};
use crate::input::repository::FileTree;

pub(crate) type HelmAnswer = Rc<Result<String, RenderError>>;

/// The answers by job and hash of its inputs, which revisions and probes share.
pub(crate) type HelmAnswers = RefCell<HashMap<(String, u64), HelmAnswer>>;

#[derive(Clone, Copy)]
pub(crate) struct HelmQueries<'q> {
    pub options: &'q RenderOptions,
    pub answers: &'q HelmAnswers,
}

impl HelmQueries<'_> {
    pub(crate) fn run(self, job: &mut RenderJob, tree: &FileTree) -> HelmAnswer {
        if let Some(problem) = job.problem.take() {
            return Rc::new(Err(problem));
        }
        let mut hasher = DefaultHasher::new();
        for input in &job.inputs {
            tree.read(&input.path).ok().hash(&mut hasher);
        }
        let mut answers = self.answers.borrow_mut();
        let entry = answers.entry((job.fingerprint(), hasher.finish()));
        Rc::clone(entry.or_insert_with(|| Rc::new(job.run(tree, self.options))))
    }
}
