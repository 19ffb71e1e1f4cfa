//! Recognizes the `sources` that repeat what an Argo CD Application deploys.

use std::collections::BTreeSet;

use cpcap_base::config::file::{HelmRelease, ManifestSource};
use cpcap_base::revisions::{Revisions, Side};

use crate::landscapes::deployers::Definition;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, join_path};

/// The `helm` sources of both revisions, with paths from the root.
#[derive(Default)]
pub(crate) struct ListedReleases(Revisions<Vec<HelmRelease>>);

impl ListedReleases {
    /// `directory` has the configuration file.
    pub(crate) fn add(&mut self, side: Side, directory: &str, release: &HelmRelease) {
        self.0[side].push(resolve_release(directory, release));
    }

    /// Returns whether `helm` sources render everything that a definition deploys. For one of the
    /// base, they must also have been removed if the `head` no longer deploys that.
    pub(crate) fn mirror(
        &self,
        definition: &Definition,
        side: Side,
        head: &SourceInventory,
    ) -> bool {
        let Revisions { old, new } = &self.0;
        let is_in = |listed: &[HelmRelease], release: &HelmRelease| {
            listed.iter().any(|other| is_mirror(other, release))
        };
        let is_deployed = |release: &HelmRelease| {
            let mut releases = head.deployers.iter().flat_map(|other| &other.releases);
            releases.any(|other| {
                other == release || is_in(new, other) && has_same_files(other, release)
            })
        };
        !definition.releases.is_empty()
            && definition
                .targets
                .iter()
                .all(|path| definition.releases.iter().any(|release| release.chart == *path))
            && definition.releases.iter().all(|release| match side {
                Side::New => is_in(new, release),
                Side::Old => is_in(old, release) && (!is_in(new, release) || is_deployed(release)),
            })
    }
}

/// Makes the paths of a release relative to the root instead of `directory`.
pub(crate) fn resolve_release(directory: &str, release: &HelmRelease) -> HelmRelease {
    let resolve = |path: &String| join_path(directory, path).unwrap_or_default();
    HelmRelease {
        chart: resolve(&release.chart),
        values: release.values.iter().map(resolve).collect(),
        ..release.clone()
    }
}

fn has_same_files(left: &HelmRelease, right: &HelmRelease) -> bool {
    let list = |release: &HelmRelease| {
        // Listing the chart's defaults first changes nothing.
        let defaults = join_path(&release.chart, "values.yaml");
        let files = release.values.iter().cloned();
        let files = files.skip_while(|file| Some(file) == defaults.as_ref());
        files.collect::<Vec<_>>()
    };
    left.chart == right.chart && left.namespace == right.namespace && list(left) == list(right)
}

fn is_mirror(listed: &HelmRelease, deployed: &HelmRelease) -> bool {
    has_same_files(listed, deployed)
        && (listed.release.is_none() || listed.release == deployed.release)
}

/// Returns whether a `helm` or `kustomize` source reads only files that are already `deployed`.
pub(crate) fn is_redundant(
    source: &ManifestSource,
    directory: &str,
    tree: &FileTree,
    deployed: &BTreeSet<String>,
) -> bool {
    let is_deployed =
        |path: &str| join_path(directory, path).is_some_and(|path| deployed.contains(&path));
    match source {
        ManifestSource::Helm(release) => {
            is_deployed(&format!("{}/{CHART_FILE}", release.chart))
                && release.values.iter().all(|path| is_deployed(path))
        }
        ManifestSource::Kustomize(path) => join_path(directory, path)
            .is_some_and(|path| deployed.contains(&Kustomization::entry_file(tree, &path))),
        _ => false,
    }
}
