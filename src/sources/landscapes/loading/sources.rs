//! Loads the sources that the `landscapes` section lists.

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use crate::base::config::file::{HelmRelease, LandscapeConfig, ManifestSource};
use crate::base::revisions::Revisions;
use crate::base::sort::StableSort as _;
use crate::sources::landscapes::deployers::find_configured;
use crate::sources::landscapes::error::RenderError;
use crate::sources::landscapes::loading::loaded::LoadedSources;
use crate::sources::landscapes::loading::loader::{
    LandscapeManifests, ManifestLoader, Revision, UNRENDERED,
};
use crate::sources::landscapes::loading::walk::DeployerWalk;
use crate::sources::landscapes::rendering::render::{RenderJob, resolve_path};
use crate::sources::landscapes::rendering::rendered::link_rendered_revisions;
use crate::sources::landscapes::rendering::variables::Variables;
use crate::sources::landscapes::scanning::mirrors::is_redundant;
use crate::sources::repository::join_path;

impl ManifestLoader<'_> {
    /// Loads one revision of a configured landscape, and records the sources that fail. `directory`
    /// contains the configuration file. `is_adoption` is set for a base without landscapes.
    pub(crate) fn load_landscape(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        landscape: &LandscapeConfig,
        is_adoption: bool,
    ) -> LoadedSources {
        self.cache.landscape.clone_from(&landscape.name);
        let mut loaded = LoadedSources::default();
        let mut variables = Variables::default();
        variables.extend(landscape.variables.as_deref().unwrap_or_default());
        let mut sources = self.expand_sources(revision, directory, &landscape.sources);
        // The other sources may list what an Application deploys, which must not count twice.
        sources.stable_sort_by_key(|source| !matches!(source, ManifestSource::ArgoCd { .. }));
        let mut deployed = BTreeSet::new();
        for source in &sources {
            if is_redundant(source, directory, revision.tree, &deployed) {
                continue;
            }
            let manifests = match source {
                ManifestSource::ArgoCd { path, destination } => {
                    let path = self.find_source(revision, directory, path);
                    if let Some((path, deployer)) = path.zip(find_configured(source)) {
                        let selected = destination.as_deref();
                        let variables = landscape.variables.as_deref();
                        let walked =
                            self.load_applications(revision, deployer, &path, selected, variables);
                        deployed.extend(walked.deployer_paths.iter().cloned());
                        loaded.extend(&walked);
                    }
                    continue;
                }
                ManifestSource::Helm(release) => {
                    self.cache.listed_releases.add(revision.side(), directory, release);
                    let job = self.helm_job(revision, directory, release, is_adoption);
                    let release = job.release_id();
                    let manifests = self.render(revision, job);
                    self.mark_deployed(&manifests, true);
                    loaded.add_release(release, &manifests);
                    manifests
                }
                ManifestSource::Path(path)
                | ManifestSource::Kustomize(path)
                | ManifestSource::Flux(path) => {
                    let Some(path) = self.find_source(revision, directory, path) else {
                        continue;
                    };
                    if let Some(deployer) = find_configured(source) {
                        let configured = landscape.variables.as_deref();
                        let mut walked =
                            DeployerWalk::load(self, revision, deployer, &[path], configured)
                                .merge();
                        let manifests = std::mem::take(&mut walked.manifests);
                        self.merge_source(&mut loaded.manifests, manifests);
                        loaded.extend(&walked);
                        continue;
                    }
                    let mut manifests = if let ManifestSource::Kustomize(_) = source {
                        self.render_kustomization(revision, &path)
                    } else {
                        let inventory = self.inventory(revision, &path);
                        let skipped =
                            inventory.fragments.iter().chain(&deployed).cloned().collect();
                        let mut manifests = self.load_plain(revision, &path, &skipped);
                        // A file that is named is read whatever it contains.
                        if !revision.tree.contains(&path) {
                            manifests.extend(self.load_templates(
                                revision,
                                &path,
                                &inventory.fragments,
                            ));
                        }
                        manifests
                    };
                    if let Some(variables) = &landscape.variables {
                        for manifest in &mut manifests {
                            *manifest = self.fill_placeholders(*manifest, variables);
                        }
                    }
                    manifests
                }
            };
            let manifests = manifests.into_iter().map(|manifest| match landscape.variables {
                Some(_) => self.substitute(manifest, &variables),
                None => manifest,
            });
            let manifests = manifests.collect();
            self.merge_source(&mut loaded.manifests, manifests);
        }
        loaded
    }

    /// Replaces each pattern with its matches, and records those that are invalid.
    fn expand_sources(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        sources: &[ManifestSource],
    ) -> Vec<ManifestSource> {
        let mut expanded = Vec::new();
        for source in sources {
            match self.expand_source(revision.tree, directory, source) {
                Ok(matches) => expanded.extend(matches),
                Err(error) => self.add_failure(revision, directory, error),
            }
        }
        expanded
    }

    /// Resolves the path of a source. git has no empty directories, so one revision may lack it.
    fn find_source(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        path: &str,
    ) -> Option<String> {
        let mut trees = std::iter::once(self.head).chain(self.base);
        let error = match resolve_path(directory, path) {
            Ok(path) if trees.any(|tree| tree.has_files_in(&path)) => return Some(path),
            Ok(path) => RenderError::Missing(path),
            Err(error) => error,
        };
        let path = join_path(directory, path).unwrap_or_default();
        self.add_failure(revision, &path, error);
        None
    }

    /// When cpcap is adopted, values files that are new stand in for the values that the base was
    /// deployed with, unless the base has others.
    fn helm_job(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        release: &HelmRelease,
        is_adoption: bool,
    ) -> RenderJob {
        let tree = revision.tree;
        if !is_adoption {
            return RenderJob::helm(tree, directory, release);
        }
        let mut release = release.clone();
        let is_new = |path: &mut String| {
            join_path(directory, path).is_some_and(|path| !tree.contains(&path))
        };
        let new: Vec<String> = release.values.extract_if(.., is_new).collect();
        let mut job = RenderJob::helm(tree, directory, &release);
        for path in new.iter().filter_map(|path| join_path(directory, path)) {
            if release.values.is_empty() && job.problem.is_none() {
                job.add_values(self.head.read_lossy(&path));
                let message = format!(
                    "{} is new, and was also used to render the base",
                    self.display_name(&path)
                );
                self.add_note(&path, UNRENDERED, message, "");
            }
        }
        job
    }

    /// Combines the newer and the older revision of a landscape.
    pub(crate) fn assemble(
        &mut self,
        name: Option<String>,
        Revisions { old, mut new }: Revisions<LoadedSources>,
    ) -> LandscapeManifests {
        let units = self.compare_units(&old, &mut new);
        let repeated = self.find_repeated(&old.releases, &new.releases);
        let [new, old] = [new, old].map(|LoadedSources { mut manifests, .. }| {
            let mut seen = HashSet::new();
            manifests.retain(|input| seen.insert(input.file));
            self.add_embedded(&mut manifests);
            manifests
        });
        if self.base.is_some() {
            link_rendered_revisions(&old, &new, self.sources);
            self.classify_markers(&old, &new);
        }
        LandscapeManifests {
            name,
            deployed_together: new.iter().map(|input| input.file).collect(),
            old,
            new,
            gaps: Vec::new(),
            apply_mode: None,
            units: Arc::new(units),
            repeated,
            is_removed: false,
        }
    }
}
