//! Loads parts of the listed sources. A source that fails does not stop the others.

use std::collections::BTreeSet;
use std::path::Path;

use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_host::{CliResult, Io};

use super::{Workspace, open_work_tree};
use crate::inputs::absolute_name;
use crate::landscapes::assembly::revisions::assemble;
use crate::landscapes::deployers::find_configured;
use crate::landscapes::error::SourceError;
use crate::landscapes::loading::failures::describe_fatal;
use crate::landscapes::loading::job_filter::JobFilter;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::scanning::inventory::values_files;
use crate::reader::InputReader;
use crate::repository::FileTree;

/// The plain manifests of a landscape, and the output of some of its jobs. All paths are absolute.
pub struct LandscapePart {
    pub manifests: LandscapeManifests,
    pub failures: Vec<PartFailure>,
    /// The files that are read as they are.
    pub plain_paths: BTreeSet<String>,
    /// The inputs of all jobs, including those that were not run.
    pub input_paths: BTreeSet<String>,
}

pub struct PartFailure {
    pub error: SourceError,
    /// The real paths of the inputs, from the root of the repository.
    pub inputs: BTreeSet<String>,
    /// Whether the renderer rejects the inputs, and does not merely lack something on this machine.
    pub is_rejection: bool,
}

impl LandscapePart {
    pub(crate) fn lists(&self, path: &str) -> bool {
        self.plain_paths.contains(path) || self.input_paths.contains(path)
    }
}

/// Returns the work tree of the configuration file, if that lists landscapes.
pub fn open_listed_tree(reader: &InputReader<'_>) -> CliResult<Option<FileTree>> {
    let config = reader.config().filter(|config| !config.file.landscapes.is_empty());
    config.map(|config| open_work_tree(&config.dir, reader.options().max_file_size)).transpose()
}

/// Loads what `filter` admits in each landscape that `--landscape` and `is_wanted` select.
pub fn load_parts(
    reader: &InputReader<'_>,
    tree: &FileTree,
    filter: &JobFilter,
    is_wanted: &dyn Fn(&str) -> bool,
    sources: &mut Sources,
    io: &Io<'_>,
) -> Vec<LandscapePart> {
    let selected = reader.options().landscapes.landscape.as_ref();
    let mut workspace = Workspace::new(None, tree, &io.cwd, reader, sources, io);
    let landscapes = reader.landscapes().iter().filter(|landscape| {
        selected.is_none_or(|name| *name == landscape.name) && is_wanted(&landscape.name)
    });
    landscapes.map(|landscape| workspace.load_part(landscape, filter)).collect()
}

/// Lists the landscapes that may read one of the absolute `paths`. No renderer is started.
pub fn list_possible_users(
    reader: &InputReader<'_>,
    paths: &[&str],
    io: &Io<'_>,
) -> CliResult<Vec<String>> {
    let mut users = Vec::new();
    let Some(tree) = open_listed_tree(reader)? else { return Ok(users) };
    let mut sources = Sources::default();
    let mut workspace = Workspace::new(None, &tree, &io.cwd, reader, &mut sources, io);
    for landscape in reader.landscapes() {
        let is_user = if let Some(outline) = workspace.outline(landscape) {
            paths.iter().any(|path| outline.lists(path))
        } else {
            let mut relative = paths.iter().filter_map(|path| tree.relative_path(Path::new(path)));
            relative.any(|path| workspace.may_be_deployed(tree.real_path(&path)))
        };
        if is_user {
            users.push(landscape.name.clone());
        }
    }
    Ok(users)
}

fn has_deployer(landscape: &LandscapeConfig) -> bool {
    landscape.sources.iter().any(|source| find_configured(source).is_some())
}

impl Workspace<'_> {
    /// Lists the files of a landscape, if that needs no renderer.
    pub(crate) fn outline(&mut self, landscape: &LandscapeConfig) -> Option<LandscapePart> {
        (!has_deployer(landscape)).then(|| self.load_part(landscape, &JobFilter::default()))
    }

    /// A landscape with a deployer is rendered as a whole, because the output of one job can define another.
    pub(crate) fn load_part(
        &mut self,
        landscape: &LandscapeConfig,
        filter: &JobFilter,
    ) -> LandscapePart {
        let is_whole = has_deployer(landscape);
        self.allow_surveys(is_whole);
        let loader = &mut self.loader;
        loader.cache.filter = (!is_whole).then(|| filter.clone());
        let head = loader.head_revision();
        let new = load_landscape(loader, head, &self.config_directory, landscape, false);
        let mut manifests = assemble(
            loader,
            Some(landscape.name.clone()),
            Revisions::new(LoadedSources::default(), new),
        );
        manifests.gaps = loader.take_gaps();

        let mut failures = Vec::new();
        for failure in std::mem::take(&mut loader.cache.failures) {
            failures.push(PartFailure {
                inputs: failure
                    .changed_inputs
                    .iter()
                    .map(|path| head.tree.real_path(path).to_owned())
                    .collect(),
                is_rejection: failure.rendering.is_some(),
                error: describe_fatal(loader, failure, Some(&landscape.name), None),
            });
        }
        let take_absolute = |paths: &mut BTreeSet<String>| {
            std::mem::take(paths)
                .iter()
                .map(|path| absolute_name(&head.tree.root.join(path)))
                .collect()
        };
        LandscapePart {
            manifests,
            failures,
            plain_paths: take_absolute(&mut loader.cache.loaded_paths),
            input_paths: take_absolute(&mut loader.cache.rendered_paths),
        }
    }

    /// Marks the files of the landscapes other than `selected`, so that only the unlisted ones are
    /// gaps. It takes a renderer only to follow a deployer.
    pub(super) fn account_for_other_landscapes(&mut self, selected: &str) {
        self.unselected_manifests.clear();
        for landscape in self.landscapes.iter().filter(|landscape| landscape.name != selected) {
            let loader = &mut self.loader;
            loader.cache.filter = (!has_deployer(landscape)).then(JobFilter::default);
            let head = loader.head_revision();
            let loaded = load_landscape(loader, head, &self.config_directory, landscape, false);
            loader.cache.filter = None;
            loader.cache.failures.clear();
            loader.take_gaps();
            self.deployed.new.extend_deployed(&loaded);
            self.unselected_manifests.push(LandscapeManifests {
                name: Some(landscape.name.clone()),
                new: loaded.manifests,
                ..LandscapeManifests::default()
            });
        }
    }

    /// Whether a deployer may make Gardener objects from a file. No renderer is started to find out.
    pub(crate) fn may_be_deployed(&mut self, path: &str) -> bool {
        self.allow_surveys(false);
        let head = self.loader.head_revision();
        let inventory = self.loader.inventory(head, "");
        let mut builds =
            inventory.kustomizations.iter().filter(|(directory, _)| inventory.is_needed(directory));
        let mut damaged = inventory.damaged_deployers.iter();
        inventory.is_needed(path)
            || inventory.obstructed.iter().any(|definition| definition.file == path)
            || damaged.any(|(file, target)| file == path && inventory.is_needed(target))
            || inventory
                .charts
                .iter()
                .any(|chart| chart.inputs.iter().any(|input| head.tree.real_path(input) == path))
            || builds.any(|(_, build)| build.fragments().any(|fragment| fragment == path))
            || inventory
                .deployers
                .iter()
                .any(|deployer| values_files(head.tree, deployer).contains(&path))
    }

    /// A survey renders the sources that it finds, listed or not, to see what they make.
    pub(crate) fn allow_surveys(&mut self, is_allowed: bool) {
        let cache = &mut self.loader.cache;
        if cache.is_plain == is_allowed {
            cache.is_plain = !is_allowed;
            cache.inventories.clear();
        }
    }
}
