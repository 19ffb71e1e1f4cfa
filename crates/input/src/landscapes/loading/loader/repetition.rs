//! Repeats a job with edited files, after the loader that ran it is gone.
//!
//! An edit to a deployer's object can reach a job in many ways, so the deployer is followed again.

use std::collections::BTreeMap;
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use cpcap_base::source::rendering::{RenderFailure, Rerender, Volatility};
use cpcap_base::source::{FileId, Sources};

use crate::landscapes::error::RenderError;
use crate::landscapes::loading::loader::cache::snapshot::LoaderSnapshot;
use crate::landscapes::loading::loader::cache::trail::{JobFocus, JobId, WalkTrail};
use crate::landscapes::loading::probe_monitor::ProbeMonitor;
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::landscapes::rendering::rendered::{split_documents, with_default_namespace};
use crate::landscapes::rendering::volatility::find_volatility;
use crate::repository::FileTree;

pub(super) struct RepeatableJob {
    pub loader: Arc<LoaderSnapshot>,
    /// `None` if the job was refused before its renderer started. It stays refused.
    pub job: Option<RenderJob>,
    /// The way in which a deployer has led to the job.
    pub origin: Option<(Arc<WalkTrail>, JobId)>,
    /// The files that can be edited.
    pub paths: BTreeMap<FileId, String>,
}

impl RepeatableJob {
    /// Returns the job as the deployer makes it from `tree`.
    fn follow_deployer(
        &self,
        tree: &FileTree,
        job: &RenderJob,
    ) -> Result<RenderJob, RenderFailure> {
        let (trail, id) = self.origin.as_ref().ok_or(RenderFailure::Undetermined)?;
        let mut sources = Sources::default();
        let mut loader = self.loader.open(tree, &mut sources, trail.cache.with_inventories());
        loader.cache.probe = Some(ProbeMonitor::default());
        loader.cache.focus = Some(JobFocus::new(Arc::clone(trail), id.clone(), job));
        (trail.follow)(&mut loader, trail);
        let mut errors = loader.cache.failures.iter().map(|failure| &failure.error);
        let failure = errors.next().map_or(RenderFailure::Broken, classify_error);
        loader.cache.focus.and_then(|focus| focus.found).ok_or(failure)
    }
}

fn classify_error(error: &RenderError) -> RenderFailure {
    if error.is_defect() { RenderFailure::Broken } else { RenderFailure::Undetermined }
}

impl fmt::Debug for RepeatableJob {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("RepeatableJob").field("paths", &self.paths).finish_non_exhaustive()
    }
}

// A panic cannot leave the trees or the caches half updated: each is behind a lock.
impl UnwindSafe for RepeatableJob {}
impl RefUnwindSafe for RepeatableJob {}

impl Rerender for RepeatableJob {
    fn render(
        &self,
        sources: &Sources,
        edited: &BTreeMap<FileId, String>,
        validates: bool,
    ) -> Result<Vec<String>, RenderFailure> {
        let original = self.job.as_ref().ok_or(RenderFailure::Undetermined)?;
        let mut tree = self.loader.head.clone();
        let mut is_direct = true;
        for (file, path) in &self.paths {
            // A fix may have changed the source since it was read.
            let text = edited.get(file).map_or(sources.get(*file).text(), String::as_str);
            if tree.read_lossy(path) != text {
                tree.set_contents(path, text.into());
                is_direct &= original.passes_on(path);
            }
        }
        let mut job =
            if is_direct { original.duplicate() } else { self.follow_deployer(&tree, original)? };
        if job.renderer == Renderer::Helm && !validates {
            job.skip_validation();
        }
        let output =
            job.run(&tree, &self.loader.options).map_err(|error| classify_error(&error))?;
        let add_namespace = |text: String| match &job.namespace {
            Some(namespace) => with_default_namespace(&text, namespace),
            None => text,
        };
        Ok(split_documents(&output).map(add_namespace).collect())
    }

    fn can_edit(&self, file: FileId) -> bool {
        self.paths.contains_key(&file)
    }

    fn find_volatility(&self) -> Volatility {
        self.job.as_ref().map(|job| find_volatility(job, &self.loader.head)).unwrap_or_default()
    }
}
