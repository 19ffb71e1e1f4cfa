//! Finds files that could affect a Gardener object but were not rendered or read.
//!
//! An unchanged one makes the result unknown only if a profile changes in a way that could affect a
//! Shoot in it. Otherwise it gets a note. A source that belongs to no landscape is not reported if
//! `--landscape` selects one of several.
//!
//! A file that is too large or encoded stops a chart only if Helm may read it, which excludes
//! documentation, images and what `.helmignore` lists. An encoded file that only a
//! `secretGenerator` reads is rendered as an empty file, unless a replacement or a deployer may
//! read the Secret.

mod packaged_charts;
pub(crate) mod unlisted_patches;
pub(crate) mod unlisted_values;

use cpcap_base::config::file::NAME;
use cpcap_base::coverage::{SUBMODULE_DIFFERS, UNLISTED_MANIFEST, UNLISTED_SOURCE, UNREAD_EDIT};
use cpcap_base::model::object::ObjectKind;
use cpcap_linter::rules::yaml::unrendered_template::CHART_HELP;

use crate::inputs;
use crate::landscapes::coverage::gaps::packaged_charts::{
    Packaging, REBUILD_HELP, compare_with_archives, describe_stale_archive, list_unrendered_edits,
    note_stale_dependencies,
};
use crate::landscapes::coverage::gaps::unlisted_patches::suggest_patching;
use crate::landscapes::coverage::gaps::unlisted_values::find_values_gaps;
use crate::landscapes::coverage::templates::find_template_gaps;
use crate::landscapes::files::content::{
    contains_gardener_objects, object_identities, parse_documents, refers_to_gardener_kind,
};
use crate::landscapes::loading::loader::{ManifestLoader, Revision, UNRENDERED};
use crate::landscapes::loading::search::{GapSearch, LoadMode};
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::landscapes::unit_changes::deployer_gaps::suggest_listing;
use crate::landscapes::unit_changes::queries::find_edit;
use crate::repository::{FileTree, is_within};

pub(crate) const NOT_RENDERED: &str = "can affect Gardener objects, but was not rendered";
const CONFIGURE_HELM: &str = "add the chart and its values files to the `landscapes` setting";

pub(crate) fn find_gaps(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    search: GapSearch<'_>,
) {
    let tree = revision.tree;
    let inventory = loader.inventory(revision, search.directory);
    for kustomization in inventory.root_kustomizations() {
        if inventory.builds_gardener_objects(tree, kustomization) {
            find_kustomize_gaps(loader, tree, kustomization, search);
        } else if revision.is_head {
            note_remote_base(loader, kustomization);
        }
    }
    for chart in &inventory.charts {
        find_chart_gaps(loader, tree, chart, search);
    }
    if revision.is_head {
        for chart in &inventory.charts {
            note_stale_dependencies(loader, &inventory.all_charts, chart);
        }
    }
    find_values_gaps(loader, revision, search, &|_| true);
    note_unrendered_sources(loader, &inventory, search);
    if search.mode == LoadMode::Configured {
        find_unlisted_manifests(loader, tree, &inventory);
    }
    if search.mode != LoadMode::Plain {
        find_template_gaps(loader, revision, search.directory);
    }
    for checkout in &tree.nested_checkouts {
        // Listing the work tree has already refused the unsafe ignore files in it.
        let Ok(files) = FileTree::from_directory(&tree.root.join(checkout), tree.max_file_size)
        else {
            continue;
        };
        let has_users = |path: &&str| {
            let text = files.read_lossy(path);
            !loader.is_excluded(&format!("{checkout}/{path}"))
                && contains_gardener_objects(&text)
                && may_use_profiles(&text)
        };
        if is_within(checkout, search.directory) && files.manifests_in("").iter().any(has_users) {
            let problem =
                "contains Gardener objects, but is a separate git repository and was not read";
            loader.add_gap(checkout, problem, "pass it with --with", false);
        }
    }
}

fn find_unlisted_manifests(
    loader: &mut ManifestLoader<'_>,
    tree: &FileTree,
    inventory: &SourceInventory,
) {
    for path in &inventory.object_files {
        if !loader.is_unrendered(path)
            || loader.cache.loaded_paths.contains(path)
            || inventory.fragments.contains(path)
            || loader.cache.unchecked.contains_key(path)
        {
            continue;
        }
        let is_changed = loader.is_changed(path);
        if is_changed || may_use_profiles(&tree.read_lossy(path)) {
            let problem = "contains Gardener objects, but belongs to no landscape";
            // A patch is no complete object, so it cannot be validated by itself.
            let (code, help) = match suggest_patching(loader, inventory, path) {
                Some(help) => (UNRENDERED, Some(help)),
                None => (UNLISTED_MANIFEST, suggest_listing(loader, inventory, path)),
            };
            let help = help.as_deref().unwrap_or("add it to the sources of a landscape");
            loader.add_gap_with_code(path, code, problem, help, is_changed);
        }
    }
}

/// `git checkout` leaves a submodule as it is, so its files may belong to another branch.
pub(crate) fn note_displaced_submodules(loader: &mut ManifestLoader<'_>, directory: &str) {
    for path in &loader.head.displaced_submodules {
        let is_read = loader
            .cache
            .rendered_paths
            .iter()
            .chain(&loader.cache.loaded_paths)
            .any(|file| is_within(file, path));
        if loader.base.is_some()
            && (is_read || is_within(path, directory) && !loader.is_excluded(path))
        {
            let message = format!(
                "the submodule {} is not at its recorded commit, and was read as it is checked out",
                loader.display_name(path)
            );
            let help =
                "run `git submodule update --recursive`, or record this commit with `git add`";
            loader.add_note(path, SUBMODULE_DIFFERS, message, help);
        }
    }
}

fn note_remote_base(loader: &mut ManifestLoader<'_>, kustomization: &Kustomization) {
    if kustomization.has_remote_reference()
        && loader.is_unrendered(&kustomization.file)
        && loader.base.is_some()
        && kustomization.fragments().any(|path| loader.is_changed(path))
    {
        let message = format!(
            "{} has a remote base and was not built. Nothing in it refers to Gardener objects",
            loader.display_name(&kustomization.file)
        );
        loader.add_note(&kustomization.file, UNRENDERED, message, "");
    }
}

fn find_kustomize_gaps(
    loader: &mut ManifestLoader<'_>,
    tree: &FileTree,
    kustomization: &Kustomization,
    search: GapSearch<'_>,
) {
    let help = match search.mode {
        LoadMode::Plain => "run `cpcap check`, or compare the output of `kustomize build`",
        LoadMode::Configured => "add the kustomization to `landscapes` as a `kustomize` source",
        LoadMode::Discovered | LoadMode::Selected => return,
    };
    let is_selected = kustomization.inputs.iter().any(|path| search.selects(path));
    // A new overlay is one omission, however many files it has.
    let is_new = search.mode == LoadMode::Configured
        && loader.base.is_some_and(|base| !base.contains(&kustomization.file))
        && loader.is_unrendered(&kustomization.file);
    if is_new {
        for path in &kustomization.inputs {
            if loader.is_unrendered(path)
                && loader.is_changed(path)
                && !loader.cache.loaded_paths.contains(path)
            {
                let reason = "is part of a kustomization that no landscape builds";
                loader.cache.unchecked.insert(path.clone(), reason.to_owned());
            }
        }
    }
    for path in kustomization.fragments() {
        if !loader.is_unrendered(path) {
            continue;
        }
        let text = tree.read_lossy(path);
        let targets_gardener = refers_to_gardener_kind(&text);
        let is_other_kind = |document: &serde_json::Value| {
            let version = document["apiVersion"].as_str();
            version
                .is_some_and(|version| version != "builtin" && !version.starts_with("kustomize."))
        };
        let targets_other_kind =
            !targets_gardener && parse_documents(&text).iter().any(is_other_kind);
        let is_changed = !targets_other_kind && loader.has_changed_data(path);
        if !is_changed && !targets_gardener {
            continue;
        }
        let root = &loader.head.root;
        let reported = if is_new { &kustomization.file } else { path };
        let gap = loader.add_gap_with_code(
            reported,
            UNLISTED_SOURCE,
            NOT_RENDERED,
            help,
            is_changed && is_selected,
        );
        if is_changed && text.contains("CloudProfile") {
            gap.unreliable_paths.extend(
                kustomization.resources.iter().map(|path| inputs::absolute_name(&root.join(path))),
            );
        }
    }
}

fn find_chart_gaps(
    loader: &mut ManifestLoader<'_>,
    tree: &FileTree,
    chart: &Chart,
    search: GapSearch<'_>,
) {
    let changed = list_unrendered_edits(loader, chart);
    if !loader.is_unrendered(&chart.file) {
        return;
    }
    let packaging =
        compare_with_archives(loader, tree, chart, &changed, &loader.cache.rendered_paths);
    if matches!(packaging, Packaging::Current) {
        return;
    }
    if let Packaging::Stale { archive, file } = packaging {
        let problem = describe_stale_archive(loader, &archive);
        loader.add_gap(&file, &problem, REBUILD_HELP, true);
        for path in changed {
            loader.cache.unchecked.insert(path.clone(), problem.clone());
        }
        return;
    }
    if search.mode == LoadMode::Plain {
        if changed.is_empty() {
            loader.add_gap(&chart.file, NOT_RENDERED, CONFIGURE_HELM, false);
        }
        for path in changed {
            loader.add_gap(path, NOT_RENDERED, CONFIGURE_HELM, search.selects(path));
        }
        return;
    }
    let help = format!(
        "add `- helm: {{chart: {}}}` to the sources of a landscape, with the `values` files that it is deployed with",
        search.config_path(tree, &chart.directory)
    );
    let problem = "defines a chart that may produce Gardener objects, but no landscape renders it";
    let gap =
        loader.add_gap_with_code(&chart.file, UNLISTED_SOURCE, problem, &help, !changed.is_empty());
    // `init` does not overwrite the settings.
    let settings = tree.root.join(search.config_directory).join(NAME);
    if search.mode == LoadMode::Discovered && !settings.is_file() {
        CHART_HELP.clone_into(&mut gap.help);
    }
    for path in changed.into_iter().filter(|path| **path != chart.file) {
        loader
            .cache
            .unchecked
            .insert(path.clone(), "is part of a chart that no landscape renders".to_owned());
    }
}

/// Notes the edits to sources of which only a render could show that they make no Gardener object.
fn note_unrendered_sources(
    loader: &mut ManifestLoader<'_>,
    inventory: &SourceInventory,
    search: GapSearch<'_>,
) {
    for source in &inventory.unrendered {
        if loader.is_unrendered(&source.file)
            && let Some(path) = find_edit(loader, &source.inputs)
            && search.selects(&path)
            && !loader.cache.unchecked.contains_key(&path)
        {
            let problem = format!(
                "is an input of {}, which mentions an API group of Gardener or a deployer, and was not rendered: {}",
                loader.display_name(&source.file),
                source.reason
            );
            let help = "make it render, or add it to `exclude` if it has no Gardener objects";
            loader.note_unreached(&path, 1, UNREAD_EDIT, &problem, help);
        }
    }
}

/// Returns whether a file with Gardener objects may have more than CloudProfiles.
fn may_use_profiles(text: &str) -> bool {
    let identities = object_identities(text);
    identities.is_empty() || identities.iter().any(|(kind, ..)| *kind != ObjectKind::CloudProfile)
}
