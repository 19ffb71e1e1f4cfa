//! Loads the sources that the `landscapes` section lists.

use std::collections::BTreeSet;

use cpcap_base::config::file::{HelmRelease, LandscapeConfig, ManifestSource};
use cpcap_base::sort::StableSort as _;

use crate::landscapes::deployers::find_configured;
use crate::landscapes::error::RenderError;
use crate::landscapes::loading::destinations::load_applications;
use crate::landscapes::loading::globs::expand_source;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::{ManifestLoader, Revision, UNRENDERED};
use crate::landscapes::loading::overlaps::merge_source;
use crate::landscapes::loading::placeholders::{fill_placeholders, load_templates, mark_deployed};
use crate::landscapes::loading::walk::DeployerWalk;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::resolve_path;
use crate::landscapes::rendering::variables::Variables;
use crate::landscapes::scanning::mirrors::is_redundant;
use crate::repository::join_path;

/// Loads one revision of a configured landscape, and records the sources that fail. `directory`
/// contains the configuration file. `is_adoption` is set for a base without landscapes.
pub(crate) fn load_landscape(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    landscape: &LandscapeConfig,
    is_adoption: bool,
) -> LoadedSources {
    loader.cache.landscape.clone_from(&landscape.name);
    let mut loaded = LoadedSources::default();
    let mut variables = Variables::default();
    variables.extend(landscape.variables.as_deref().unwrap_or_default());
    let mut sources = expand_sources(loader, revision, directory, &landscape.sources);
    // The other sources may list what an Application deploys, which must not count twice.
    sources.stable_sort_by_key(|source| !matches!(source, ManifestSource::ArgoCd { .. }));
    let mut deployed = BTreeSet::new();
    for source in &sources {
        if is_redundant(source, directory, revision.tree, &deployed) {
            continue;
        }
        let manifests = match source {
            ManifestSource::ArgoCd { path, destination } => {
                let path = find_source(loader, revision, directory, path);
                if let Some((path, deployer)) = path.zip(find_configured(source)) {
                    let selected = destination.as_deref();
                    let variables = landscape.variables.as_deref();
                    let walked =
                        load_applications(loader, revision, deployer, &path, selected, variables);
                    deployed.extend(walked.deployer_paths.iter().cloned());
                    loaded.extend(&walked);
                }
                continue;
            }
            ManifestSource::Helm(release) => {
                loader.cache.listed_releases.add(revision.side(), directory, release);
                let mut job = helm_job(loader, revision, directory, release, is_adoption);
                job.is_installed = true;
                job.validate_values(revision.tree);
                let release = job.release_id();
                let manifests = loader.render(revision, job);
                mark_deployed(loader, &manifests, true);
                loaded.add_release(release, &manifests);
                manifests
            }
            ManifestSource::Path(path)
            | ManifestSource::Kustomize(path)
            | ManifestSource::Flux(path) => {
                let Some(path) = find_source(loader, revision, directory, path) else {
                    continue;
                };
                if let Some(deployer) = find_configured(source) {
                    let configured = landscape.variables.as_deref();
                    let mut walked =
                        DeployerWalk::load(loader, revision, deployer, &[path], configured).merge();
                    let manifests = std::mem::take(&mut walked.manifests);
                    merge_source(loader, &mut loaded.manifests, manifests);
                    loaded.extend(&walked);
                    continue;
                }
                let mut manifests = if let ManifestSource::Kustomize(_) = source {
                    loader.render_kustomization(revision, &path)
                } else {
                    let inventory = loader.inventory(revision, &path);
                    let skipped = inventory.fragments.iter().chain(&deployed).cloned().collect();
                    let mut manifests = loader.load_plain(revision, &path, &skipped);
                    // A file that is named is read whatever it contains.
                    if !revision.tree.contains(&path) {
                        manifests.extend(load_templates(
                            loader,
                            revision,
                            &path,
                            &inventory.fragments,
                        ));
                    }
                    manifests
                };
                if let Some(variables) = &landscape.variables {
                    for manifest in &mut manifests {
                        *manifest = fill_placeholders(loader, *manifest, variables);
                    }
                }
                manifests
            }
        };
        let manifests = manifests.into_iter().map(|manifest| match landscape.variables {
            Some(_) => loader.substitute(manifest, &variables),
            None => manifest,
        });
        let manifests = manifests.collect();
        merge_source(loader, &mut loaded.manifests, manifests);
    }
    loaded
}

/// Replaces each pattern with its matches, and records those that are invalid.
fn expand_sources(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    sources: &[ManifestSource],
) -> Vec<ManifestSource> {
    let mut expanded = Vec::new();
    for source in sources {
        match expand_source(loader, revision.tree, directory, source) {
            Ok(matches) => expanded.extend(matches),
            Err(error) => loader.add_failure(revision, directory, error),
        }
    }
    expanded
}

/// Resolves the path of a source. git has no empty directories, so one revision may lack it.
fn find_source(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    path: &str,
) -> Option<String> {
    let mut trees = std::iter::once(loader.head).chain(loader.base);
    let error = match resolve_path(directory, path) {
        Ok(path) if trees.any(|tree| tree.has_files_in(&path)) => return Some(path),
        Ok(path) => RenderError::Missing(path),
        Err(error) => error,
    };
    let path = join_path(directory, path).unwrap_or_default();
    loader.add_failure(revision, &path, error);
    None
}

/// When cpcap is adopted, values files that are new stand in for the values that the base was
/// deployed with, unless the base has others.
fn helm_job(
    loader: &mut ManifestLoader<'_>,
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
    let is_new =
        |path: &mut String| join_path(directory, path).is_some_and(|path| !tree.contains(&path));
    let new: Vec<String> = release.values.extract_if(.., is_new).collect();
    let mut job = RenderJob::helm(tree, directory, &release);
    for path in new.iter().filter_map(|path| join_path(directory, path)) {
        if release.values.is_empty() && job.problem.is_none() {
            job.add_values(loader.head.read_lossy(&path));
            let message = format!(
                "{} is new, and was also used to render the base",
                loader.display_name(&path)
            );
            loader.add_note(&path, UNRENDERED, message, "");
        }
    }
    job
}
