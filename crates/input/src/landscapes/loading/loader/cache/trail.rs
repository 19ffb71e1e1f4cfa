//! Records how a deployer has led to its jobs, so that it can be followed to one of them again.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, OnceLock};

use cpcap_base::source::FileId;
use cpcap_base::source::rendering::TextSelector;

use crate::landscapes::deployers::Deployer;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::rendering::render::RenderJob;

/// Identifies a job of a walk, whatever its values and patches are.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct JobId {
    target: String,
    entry_file: String,
    /// The number of earlier jobs with the same target and entry file.
    ordinal: usize,
}

#[derive(Default)]
struct JobCounter(HashMap<(String, String), usize>);

impl JobCounter {
    fn identify(&mut self, job: &RenderJob) -> JobId {
        let count = self.0.entry((job.target.clone(), job.entry_file.clone())).or_default();
        *count += 1;
        JobId {
            target: job.target.clone(),
            entry_file: job.entry_file.clone(),
            ordinal: *count - 1,
        }
    }
}

pub(crate) struct WalkTrail {
    pub deployer: &'static dyn Deployer,
    pub entries: Vec<String>,
    pub variables: Option<Vec<(String, String)>>,
    /// Walks again, with another loader.
    pub follow: fn(&mut ManifestLoader<'_>, &Self),
    /// Has the inventories.
    pub cache: Box<LoaderCache>,
    /// The jobs whose output has objects of a deployer. Set when the walk ends.
    pub parents: OnceLock<HashSet<JobId>>,
}

/// The state of a walk through the files as the user has them.
pub(crate) struct TrailRecorder {
    pub trail: Arc<WalkTrail>,
    /// The job that is being loaded.
    pub job: Option<JobId>,
    /// Where the deployer's object that is being followed has values and patches.
    pub selectors: Arc<[TextSelector]>,
    /// The files that this object is built from.
    pub upstream: Vec<FileId>,
    counter: JobCounter,
    parents: HashSet<JobId>,
}

impl TrailRecorder {
    pub(crate) fn new(trail: WalkTrail) -> Self {
        Self {
            trail: Arc::new(trail),
            job: None,
            selectors: Arc::default(),
            upstream: Vec::new(),
            counter: JobCounter::default(),
            parents: HashSet::new(),
        }
    }

    pub(crate) fn start_job(&mut self, job: &RenderJob) {
        self.job = Some(self.counter.identify(job));
    }

    pub(crate) fn finish_job(&mut self, output: &str) {
        if Mentions::read_groups(output).has_deployer_group {
            self.parents.extend(self.job.clone());
        }
    }

    pub(crate) fn finish(self) {
        self.trail.parents.get_or_init(|| self.parents);
    }
}

/// The state of a walk that looks for one job in edited files.
pub(crate) struct JobFocus {
    trail: Arc<WalkTrail>,
    id: JobId,
    definitions: Vec<String>,
    counter: JobCounter,
    pub found: Option<RenderJob>,
}

impl JobFocus {
    pub(crate) fn new(trail: Arc<WalkTrail>, id: JobId, job: &RenderJob) -> Self {
        Self {
            trail,
            id,
            definitions: job.definitions.clone(),
            counter: JobCounter::default(),
            found: None,
        }
    }

    /// Returns the job if it has to run, because its output may define the one that is looked for.
    pub(crate) fn admit_job(&mut self, job: RenderJob) -> Option<RenderJob> {
        let id = self.counter.identify(&job);
        if id == self.id {
            self.found = Some(job);
            return None;
        }
        let is_parent = self.trail.parents.get().is_some_and(|parents| parents.contains(&id));
        let is_definition =
            |path: &String| *path != self.id.entry_file && self.definitions.contains(path);
        let is_supplier = is_definition(&job.entry_file)
            || job.inputs.iter().any(|input| is_definition(&input.path));
        (self.found.is_none() && (is_parent || is_supplier)).then_some(job)
    }
}
