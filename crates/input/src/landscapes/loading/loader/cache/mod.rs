//! What a loader has read, rendered and reported so far.

pub(crate) mod snapshot;
pub(crate) mod trail;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::{Arc, OnceLock};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::HelmRelease;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::{FileId, InputGap};
use snapshot::LoaderSnapshot;
use trail::{JobFocus, TrailRecorder};

use crate::landscapes::error::SourceFailure;
use crate::landscapes::files::inline_files::InlineFiles;
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::loading::job_filter::JobFilter;
use crate::landscapes::loading::path_selection::PathSelection;
use crate::landscapes::loading::probe_monitor::ProbeMonitor;
use crate::landscapes::rendering::queries::{JobKey, RenderAnswers};
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::{FollowedReferences, SourceInventory};
use crate::landscapes::scanning::mirrors::ListedReleases;
use crate::landscapes::scanning::summary::SummaryCache;
use crate::landscapes::scanning::values_trials::SampleRelease;
use crate::repository::SkipReason;

/// What has been loaded so far.
#[derive(Default)]
pub(crate) struct LoaderCache {
    /// Files by whether they belong to the newer revision, and by path.
    pub(super) files: HashMap<(bool, String), Result<InputFile, SkipReason>>,
    /// Inventories by revision and directory.
    pub inventories: HashMap<(bool, String), Arc<SourceInventory>>,
    pub referenced: FollowedReferences,
    pub summaries: SummaryCache,
    pub answers: Arc<RenderAnswers>,
    /// Whether the command runs no renderer.
    pub is_plain: bool,
    /// Whether only the differences between the revisions are needed.
    pub skips_unchanged_jobs: bool,
    /// Set if only a part of the landscape is needed.
    pub filter: Option<JobFilter>,
    /// Whether the filter has kept a job from running.
    pub has_skipped_jobs: bool,
    /// Counts only without a base revision.
    pub selection: PathSelection,
    /// The paths that were read as plain manifests, and the targets of links among them.
    pub loaded_paths: BTreeSet<String>,
    /// The paths that were passed to a renderer.
    pub rendered_paths: BTreeSet<String>,
    /// The inputs of the jobs that lead to Gardener objects, and whether the newer revision uses each.
    pub object_inputs: HashMap<String, bool>,
    /// The plain manifests in which variables were substituted.
    pub substituted_paths: HashSet<String>,
    /// The secrets that a patch or a variable has put into the objects of deployers.
    pub deployer_secrets: BTreeSet<String>,
    /// The files with inline objects, once the repository has been searched for them.
    pub inline_files: Option<InlineFiles>,
    /// The paths that Helm read as values, or a generator as parameters.
    pub values_paths: HashSet<String>,
    /// The paths that were read in order to follow a deployer.
    pub deployer_paths: HashSet<String>,
    /// The paths that a deployer passes over, with the reason.
    pub undeployed: BTreeMap<String, String>,
    pub outlines: HashMap<FileId, Arc<[DocumentOutline]>>,
    /// The ConfigMaps and Secrets that deployer objects refer to, and that were not found.
    pub missing_value_objects: HashSet<String>,
    /// For each input of a renderer, a kustomization or chart that it belongs to.
    pub consumers: HashMap<String, String>,
    /// The changed paths whose effect is unknown, with the reason.
    pub unchecked: HashMap<String, String>,
    /// The clusters that the configured sources deploy to.
    pub destinations: BTreeMap<String, DestinationUse>,
    pub listed_releases: ListedReleases,
    /// The `helm` sources of all landscapes, with paths from the root and unexpanded patterns.
    pub configured_releases: Arc<[HelmRelease]>,
    /// A few of the rendered releases of each chart, by revision and directory.
    pub samples: HashMap<(bool, String), Vec<SampleRelease>>,
    /// The charts of Helm releases, by the label of their revision and by directory.
    pub(super) installed_charts: HashMap<(Option<String>, String), Arc<Chart>>,
    /// The charts whose builds have been examined, and whether the deployer skips them.
    pub(super) built_charts: HashSet<(String, bool)>,
    /// The values schemas that have been reported as not enforced.
    pub(super) skipped_schemas: HashSet<String>,
    pub failures: Vec<SourceFailure>,
    pub(super) snapshot: OnceLock<Arc<LoaderSnapshot>>,
    /// Set while a deployer is followed through the files as the user has them.
    pub trail: Option<TrailRecorder>,
    /// Set while a deployer is followed to one job.
    pub focus: Option<JobFocus>,
    pub has_one_landscape: bool,
    /// Whether the base of the current landscape lacks objects because a source did not render.
    pub is_repair: bool,
    /// Rendered and substituted texts by path.
    pub(super) generated: HashMap<String, Vec<InputFile>>,
    /// The jobs that the base has, and that the change therefore does not affect.
    pub base_jobs: HashSet<JobKey>,
    /// Whether all other jobs run even if their output is known.
    pub repeats_jobs: bool,
    /// Set while files are loaded with edits that are in no revision.
    pub probe: Option<ProbeMonitor>,
    /// Whether each destination is a landscape, because none are configured.
    pub is_discovering: bool,
    /// The name of the landscape that is being loaded.
    pub landscape: String,
    pub(super) gaps: Vec<InputGap>,
    pub(super) gap_positions: HashMap<String, usize>,
}

impl LoaderCache {
    /// Returns a cache that needs no further scan of the repository, and refers to no source.
    pub(crate) fn with_inventories(&self) -> Self {
        Self {
            inventories: self.inventories.clone(),
            referenced: self.referenced.clone(),
            configured_releases: Arc::clone(&self.configured_releases),
            answers: Arc::clone(&self.answers),
            ..Self::default()
        }
    }

    /// Saves what was recorded before the first landscape is loaded.
    pub(crate) fn checkpoint(&self) -> Self {
        Self { loaded_paths: self.loaded_paths.clone(), gaps: self.gaps.clone(), ..Self::default() }
    }

    /// Returns to a checkpoint, but keeps what was read and rendered since.
    pub(crate) fn restart(&mut self, checkpoint: Self) {
        let previous = std::mem::take(self);
        *self = Self {
            files: previous.files,
            has_one_landscape: previous.has_one_landscape,
            summaries: previous.summaries,
            configured_releases: previous.configured_releases,
            answers: previous.answers,
            outlines: previous.outlines,
            generated: previous.generated,
            base_jobs: previous.base_jobs,
            repeats_jobs: previous.repeats_jobs,
            inline_files: previous.inline_files,
            probe: previous.probe,
            filter: previous.filter,
            selection: previous.selection,
            ..checkpoint
        };
    }

    /// Returns the samples of the chart in `directory`.
    pub(crate) fn find_samples(&self, is_head: bool, directory: &str) -> &[SampleRelease] {
        self.samples.get(&(is_head, directory.to_owned())).map_or(&[], Vec::as_slice)
    }

    /// Uses a file that the command has read already.
    pub(crate) fn adopt_file(&mut self, side: Side, path: String, input: InputFile) {
        self.files.insert((side == Side::New, path), Ok(input));
    }

    pub(crate) fn forget_files(&mut self, is_outdated: &dyn Fn(&str) -> bool) {
        self.files.retain(|(_, path), _| !is_outdated(path));
    }
}

/// A destination with Gardener objects, as the configured sources have met it.
#[derive(Default)]
pub(crate) struct DestinationUse {
    /// A file that defines one of its Applications.
    pub file: String,
    pub is_selected: bool,
    /// The texts of its manifests.
    pub texts: Revisions<BTreeSet<String>>,
}
