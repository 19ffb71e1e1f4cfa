//! Finds the changed files that no source lists, although they have values for Gardener objects.
//! A script can pass any file to Helm.
//!
//! If a chart with Gardener objects has one of the file's keys, it is rendered with both revisions
//! of the file. If the objects are equal, the file is unrelated. Otherwise it is not checked, or
//! fails the check if its location and keys show that it has the chart's values.

use std::collections::HashSet;

use cpcap_base::config::file::NAME;
use cpcap_base::coverage::UNTRACED_EDIT;

use super::{CONFIGURE_HELM, NOT_RENDERED};
use crate::landscapes::coverage::templates::add_template_values_gap;
use crate::landscapes::files::content::{
    has_gardener_values, is_documentation, refers_to_gardener_kind,
};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::search::{GapSearch, LoadMode};
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::{SourceInventory, values_files};
use crate::landscapes::scanning::values_files::ValuesFile;
use crate::landscapes::scanning::values_trials::{ValuesEffect, ValuesTrials};
use crate::repository::{FileTree, is_manifest_name, is_within, split_path};

/// Finds changed files that were values in the base, but are deleted or have lost their keys.
/// `configured` holds the values files of the base's landscapes.
pub(crate) fn find_former_values_gaps(
    loader: &mut ManifestLoader<'_>,
    base: Revision<'_>,
    search: GapSearch<'_>,
    configured: &HashSet<String>,
) {
    let head = loader.head;
    let inventory = loader.inventory(base, search.directory);
    // The removal of a landscape, a release or a chart is reported on its own.
    let deployed: HashSet<&str> =
        inventory.deployers.iter().flat_map(|deployer| values_files(base.tree, deployer)).collect();
    let mut removed_charts = inventory.list_configurable_charts();
    removed_charts.retain(|chart| !head.contains(&chart.file));
    let is_candidate = |file: &ValuesFile| {
        let is_owner =
            |chart: &&Chart| inventory.may_be_values(chart, &file.path) && file.shares_key(chart);
        !configured.contains(&file.path)
            && !deployed.contains(file.path.as_str())
            && !removed_charts.iter().any(is_owner)
    };
    find_values_gaps(loader, base, search, &is_candidate);
}

pub(super) fn find_values_gaps(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    search: GapSearch<'_>,
    is_candidate: &dyn Fn(&ValuesFile) -> bool,
) {
    let tree = revision.tree;
    let inventory = loader.inventory(revision, search.directory);
    let charts = inventory.list_configurable_charts();
    let trials = ValuesTrials::new(tree, loader.renderer());
    let mut found = Vec::new();
    let other_tree = if revision.is_head { loader.base } else { Some(loader.head) };
    let mut paths = tree.manifests_in(search.directory);
    // Helm accepts any name. Without a base, every file of the repository would have to be parsed.
    let others = other_tree.map(|other| tree.changed_files(other)).unwrap_or_default();
    paths.extend(others.into_iter().filter(|path| {
        is_within(path, search.directory)
            && tree.contains(path)
            && !(is_manifest_name(path) || is_documentation(path))
    }));
    for path in paths {
        if !loader.is_changed(path)
            || loader.is_excluded(path)
            || loader.cache.values_paths.contains(path)
            || inventory.object_files.contains(path)
            || loader.cache.unchecked.contains_key(path)
        {
            continue;
        }
        let mut charts = charts.clone();
        charts.retain(|chart| {
            inventory.may_be_values(chart, path) && !is_chart_input(loader, chart, path)
        });
        let text = tree.read_lossy(path);
        let is_suggestive = is_manifest_name(path)
            && is_unclaimed(loader, &inventory, path)
            && suggests_objects(path, &text);
        if charts.is_empty() && !is_suggestive || !loader.has_changed_data(path) {
            continue;
        }
        let Some(file) = ValuesFile::parse(path, &text).filter(is_candidate) else {
            continue;
        };
        let other = other_tree.and_then(|other| ValuesFile::parse(path, &other.read_lossy(path)));
        charts.retain(|chart| is_manifest_name(path) || file.shares_all_keys(chart));
        let mut chart = None;
        let mut effect = ValuesEffect::Unrelated;
        for candidate in charts {
            let samples = loader.cache.find_samples(revision.is_head, &candidate.directory);
            let locate = |file: &ValuesFile| {
                let known = samples.iter().flat_map(|sample| &sample.job.values_files);
                file.clone().locate_among(known.map(String::as_str))
            };
            let other = other.as_ref().map(locate);
            let found = trials.assess_change(&locate(&file), other.as_ref(), candidate, samples);
            if found > effect {
                chart = Some(candidate);
                effect = found;
            }
            if effect == ValuesEffect::Likely {
                break;
            }
        }
        if chart.is_some() || is_suggestive {
            let namesake = if is_suggestive { None } else { inventory.find_namesake_chart(&file) };
            found.push((path, chart, namesake, is_suggestive || effect == ValuesEffect::Likely));
        }
    }
    for (path, chart, namesake, is_likely) in found {
        if let Some((chart, namesake)) = chart.zip(namesake) {
            note_ambiguous_values(loader, path, chart, namesake);
            continue;
        }
        if let Some(chart) = chart
            && !is_likely
            && loader.base.is_some()
        {
            let problem = format!(
                "could change the objects of `{}` as a values file",
                loader.display_name(&chart.directory)
            );
            note_possible_values(loader, path, &problem);
            continue;
        }
        let may_feed_template = chart.is_none() && search.mode != LoadMode::Plain;
        if !(may_feed_template && add_template_values_gap(loader, path, search.directory)) {
            let help = format_help(loader, tree, search, path, chart);
            loader.add_gap(path, NOT_RENDERED, &help, search.selects(path));
        }
    }
}

/// The file of a rendered chart can still reach its templates.
fn is_chart_input(loader: &ManifestLoader<'_>, chart: &Chart, path: &str) -> bool {
    loader.cache.rendered_paths.contains(path)
        && (loader.base.is_none() || split_path(path).0.ends_with("/ci") || chart.may_read_files())
}

fn is_unclaimed(loader: &ManifestLoader<'_>, inventory: &SourceInventory, path: &str) -> bool {
    loader.is_unrendered(path)
        && !inventory.fragments.contains(path)
        && !inventory.unrelated_values.contains(path)
}

/// Whether a file looks like the values of a chart that is not in the repository.
fn suggests_objects(path: &str, text: &str) -> bool {
    path.contains("values") && (has_gardener_values(text) || refers_to_gardener_kind(text))
}

/// The name of a file is no evidence, so it only keeps the edit from failing the check.
fn note_ambiguous_values(
    loader: &mut ManifestLoader<'_>,
    path: &str,
    chart: &Chart,
    other: &Chart,
) {
    if loader.base.is_some() {
        let problem = format!(
            "seems to have values for `{}`, but would also change the objects of `{}`",
            loader.display_name(&other.directory),
            loader.display_name(&chart.directory)
        );
        note_possible_values(loader, path, &problem);
    }
}

fn note_possible_values(loader: &mut ManifestLoader<'_>, path: &str, problem: &str) {
    let help = format!("add it to a landscape, or to `exclude` in {NAME}");
    loader.note_unreached(path, 1, UNTRACED_EDIT, problem, &help);
}

fn format_help(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    search: GapSearch<'_>,
    path: &str,
    chart: Option<&Chart>,
) -> String {
    let chart = match chart {
        Some(chart) if search.mode != LoadMode::Plain => chart,
        _ => return CONFIGURE_HELM.to_owned(),
    };
    let is_listed = search.mode == LoadMode::Configured
        && !loader.is_unrendered(&chart.file)
        && !loader.cache.deployer_paths.contains(&chart.file);
    let chart = search.config_path(tree, &chart.directory);
    let file = search.config_path(tree, path);
    let source = format!("`- helm: {{chart: {chart}, values: [{file}]}}`");
    if is_listed {
        format!(
            "add `{file}` to `values` of the `helm` source for `{chart}` in {NAME}. \
             For a separate release, add the source {source}"
        )
    } else {
        format!("add {source} to the sources of a landscape in {NAME}")
    }
}
