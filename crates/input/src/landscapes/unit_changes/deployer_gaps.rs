//! Finds the definitions of deployers whose effect on Gardener objects is unknown.

use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_base::revisions::Revisions;
use cpcap_base::yaml::{self, YamlDocument};

use crate::landscapes::deployers::{Definition, DeployerKind, has_deployer_marker};
use crate::landscapes::files::config_entries::format_source;
use crate::landscapes::files::content::kinds_in;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::search::{GapSearch, LoadMode};
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::scanning::inventory::{SourceInventory, has_file_in, values_files};
use crate::landscapes::unit_changes::malformed_deployers::note_malformed_deployers;
use crate::landscapes::unit_changes::queries::find_edit;
use crate::repository::{FileTree, is_manifest_name, is_within, join_path, split_path};

/// `followed` has the deployers that a landscape which was not loaded may follow.
pub(crate) fn find_deployer_gaps(
    loader: &mut ManifestLoader<'_>,
    search: GapSearch<'_>,
    followed: &[&str],
) {
    let head_inventory = loader.inventory(loader.head_revision(), "");
    let base = loader.base_revision().map(|base| (base, loader.inventory(base, "")));
    let revisions = Revisions {
        old: base.as_ref().map(|(base, inventory)| (*base, &**inventory)),
        new: Some((loader.head_revision(), &*head_inventory)),
    };
    for (revision, inventory) in revisions.new.into_iter().chain(revisions.old) {
        let other = revisions[revision.side().other()];
        let other = other.map(|(other, inventory)| (other.tree, inventory));
        for deployer in &inventory.deployers {
            let read_paths = &loader.cache.deployer_paths;
            // One template yields other objects with other values.
            let is_read = read_paths.contains(&deployer.file)
                && (!deployer.is_application_from_chart()
                    || deployer.source_files.iter().all(|file| read_paths.contains(file)));
            let has_inputs = |target: &String| {
                has_file_in(&loader.cache.loaded_paths, target)
                    || has_file_in(&loader.cache.rendered_paths, target)
            };
            let is_in_scope = is_read
                || search.mode != LoadMode::Selected
                || deployer.targets.iter().any(has_inputs)
                    && !followed.contains(&deployer.kind.deployer().name());
            if !is_in_scope || !is_within(&deployer.file, search.directory) {
                continue;
            }
            if !revision.is_head && !deployer.targets.is_empty() {
                find_missing_target(loader, deployer, &head_inventory, search);
            }
            let listed = &loader.cache.listed_releases;
            if listed.mirror(deployer, revision.side(), &head_inventory) {
                continue;
            }
            let has_unit = deployer.is_application_from_chart() || !deployer.targets.is_empty();
            if !(is_read && deployer.kind.is_rendered() && has_unit) {
                add_deployer_gaps(loader, deployer, (revision, inventory), other, search);
            } else if search.mode != LoadMode::Selected {
                find_unread_values(loader, deployer, inventory, search);
            }
            mark_unread_inputs(loader, deployer);
        }
    }
    if search.mode == LoadMode::Selected {
        return;
    }
    if let Some((base, inventory)) = revisions.old {
        find_unreadable_definitions(loader, base.tree, &head_inventory, search);
        find_undetermined_charts(loader, &head_inventory, search);
        note_obstacles(
            loader,
            Revisions::new(&inventory.obstructed, &head_inventory.obstructed),
            search,
        );
        note_malformed_deployers(loader, base.tree, &head_inventory, search.directory);
    } else {
        note_obstacles(loader, Revisions::new(&[], &head_inventory.obstructed), search);
    }
}

/// The gap of a definition also accounts for the changed files that it is generated from.
fn mark_unread_inputs(loader: &mut ManifestLoader<'_>, deployer: &Definition) {
    if loader.base.is_none() || !loader.cache.unchecked.contains_key(&deployer.file) {
        return;
    }
    for file in &deployer.source_files {
        if !loader.cache.deployer_paths.contains(file)
            && !loader.is_excluded(file)
            && loader.has_changed_data(file)
        {
            let reason = format!("is an input of {}, which was not rendered", deployer.describe());
            loader.cache.unchecked.entry(file.clone()).or_insert(reason);
        }
    }
}

/// Reports the changed files whose syntax error hides a deployer's object with a relevant path.
fn find_unreadable_definitions(
    loader: &mut ManifestLoader<'_>,
    base: &FileTree,
    inventory: &SourceInventory,
    search: GapSearch<'_>,
) {
    let head = loader.head;
    for file in head.changed_files(base) {
        if !is_manifest_name(file)
            || !is_within(file, search.directory)
            || loader.is_excluded(file)
            || inventory.find_chart(file).is_some()
        {
            continue;
        }
        let text = head.read_lossy(file);
        if !has_deployer_marker(&text) {
            continue;
        }
        for document in yaml::read(&text).iter().filter(|document| !document.readable()) {
            let text = text.get(document.span.range()).unwrap_or_default();
            if let Some(kind) = kinds_in(text).find_map(DeployerKind::named)
                && names_relevant_path(text, inventory)
            {
                let problem = format!("is not valid YAML, so its {} was not read", kind.label);
                loader.add_gap(file, &problem, "correct the syntax", search.selects(file));
            }
        }
    }
}

/// Reports the edits to charts of Applications that no landscape has tried to render.
fn find_undetermined_charts(
    loader: &mut ManifestLoader<'_>,
    inventory: &SourceInventory,
    search: GapSearch<'_>,
) {
    for chart in &inventory.deployer_charts.undetermined {
        if is_within(chart, search.directory)
            && join_path(chart, CHART_FILE).is_some_and(|file| loader.is_unrendered(&file))
            && let Some(file) = find_edit(loader, std::slice::from_ref(chart))
        {
            let problem = "is part of a chart of Argo CD Applications that was not rendered";
            let help = match search.mode {
                LoadMode::Plain => "use --render or `cpcap check`",
                _ => {
                    "add an `argo-cd` source that leads to it, or use `cpcap check --rendered OLD NEW`"
                }
            };
            loader.add_gap(&file, problem, help, search.selects(&file));
        }
    }
}

/// Notes the new and edited definitions of which it is unknown what they are meant to deploy.
fn note_obstacles(
    loader: &mut ManifestLoader<'_>,
    obstructed: Revisions<&[Definition]>,
    search: GapSearch<'_>,
) {
    for definition in obstructed.new {
        let file = &definition.file;
        let is_same = |old: &Definition| {
            old.obstacle == definition.obstacle && old.settings == definition.settings
        };
        if let Some(obstacle) = &definition.obstacle
            && is_within(file, search.directory)
            && !loader.cache.unchecked.contains_key(file)
            && !obstructed.old.iter().any(is_same)
        {
            let message = format!("{} {obstacle}", definition.describe());
            loader.add_note(file, UNRENDERED_EDIT, message, "");
        }
    }
}

/// Reports the changed files that may define a ConfigMap or Secret which was not found.
fn find_unread_values(
    loader: &mut ManifestLoader<'_>,
    deployer: &Definition,
    inventory: &SourceInventory,
    search: GapSearch<'_>,
) {
    for name in &deployer.value_objects {
        for file in inventory.files_defining(name) {
            if loader.cache.missing_value_objects.contains(name)
                && !loader.cache.deployer_paths.contains(file)
                && loader.base.is_some()
                && loader.has_changed_data(file)
            {
                let problem = format!(
                    "may have values for {}, but {} does not deploy it",
                    deployer.describe(),
                    deployer.kind.deployer().name()
                );
                let help = "add it to the manifests that are deployed to that cluster";
                loader.add_gap(file, &problem, help, search.selects(file));
            }
        }
    }
}

/// A misspelled path or a syntax error would otherwise look like a removal of the objects.
fn find_missing_target(
    loader: &mut ManifestLoader<'_>,
    previous: &Definition,
    head: &SourceInventory,
    search: GapSearch<'_>,
) {
    let text = loader.head.read_lossy(&previous.file);
    let subject = previous.describe();
    let is_selected = search.selects(&previous.file);
    if loader.is_changed(&previous.file)
        && !previous.is_from_chart
        && head.deployers_named(previous.kind, &previous.name).next().is_none()
        && !yaml::read(&text).iter().all(YamlDocument::readable)
    {
        let problem = format!("had {subject}, and is not valid YAML");
        loader.add_gap(&previous.file, &problem, "correct the syntax", is_selected);
    }
    let key = (previous.kind, previous.name.clone(), previous.file.clone());
    if let Some(target) = head.missing_targets.get(&key) {
        let problem = format!("has {subject}, whose path `{target}` is not in the repository");
        loader.add_gap(&previous.file, &problem, "correct the path", is_selected);
    }
}

fn add_deployer_gaps(
    loader: &mut ManifestLoader<'_>,
    deployer: &Definition,
    (Revision { tree, is_head }, inventory): (Revision<'_>, &SourceInventory),
    other: Option<(&FileTree, &SourceInventory)>,
    search: GapSearch<'_>,
) {
    let subject = deployer.describe();
    let help = if is_head
        && deployer.kind.is_rendered()
        && !deployer.targets.is_empty()
        && let Some(help) = suggest_listing(loader, inventory, &deployer.file)
    {
        help
    } else {
        format_help(deployer, tree, inventory, search)
    };
    let is_chart =
        deployer.targets.iter().any(|target| inventory.chart_directories.contains(target));
    let modifies = !deployer.overrides.is_null() || deployer.targets.is_empty();
    let is_changed = other.is_some_and(|(other_tree, other)| {
        // A definition may move to another file.
        let counterparts: Vec<&Definition> = other
            .deployers_named(deployer.kind, &deployer.name)
            .filter(|counterpart| {
                counterpart.file == deployer.file || !other_tree.contains(&deployer.file)
            })
            .collect();
        let only_points = !modifies && !is_chart && !deployer.has_variables;
        let is_removed = |target: &String| !other_tree.has_files_in(target);
        if counterparts.is_empty() && only_points {
            !is_head && !deployer.targets.iter().all(is_removed)
        } else {
            !counterparts.iter().any(|counterpart| {
                counterpart.overrides == deployer.overrides
                    && counterpart.settings == deployer.settings
            })
        }
    });
    let mut files = std::iter::once(&deployer.file).chain(&deployer.source_files);
    let is_changed = is_changed && files.any(|file| loader.is_changed(file));
    if is_changed || modifies && is_head {
        let problem = match deployer.targets.first() {
            Some(target) => format!(
                "deploys `{}` with {subject}, which was not rendered",
                search.config_path(tree, target)
            ),
            None => {
                format!("may deploy Gardener objects from outside the repository with {subject}")
            }
        };
        let is_blocking = is_changed && search.selects(&deployer.file);
        loader.add_gap(&deployer.file, &problem, &help, is_blocking);
    }
    let mut files = values_files(tree, deployer);
    files.retain(|file| {
        !loader.cache.values_paths.contains(*file) && search.mode != LoadMode::Selected
    });
    let count = files.len();
    files.extend(inventory.value_object_files(deployer).map(String::as_str));
    for (index, file) in files.into_iter().enumerate() {
        let is_changed = loader.base.is_some() && loader.has_changed_data(file);
        if !loader.is_excluded(file) && (is_changed || index < count) {
            let problem = format!("has values for {subject}, which was not rendered");
            loader.add_gap(file, &problem, &help, is_changed && search.selects(file));
        }
    }
}

/// Searches text that cannot be parsed for a `path` or `chart` that leads to Gardener objects.
fn names_relevant_path(text: &str, inventory: &SourceInventory) -> bool {
    let is_separator = |c: char| !c.is_alphanumeric() && !"/._-".contains(c);
    let words: Vec<&str> = text.split(is_separator).filter(|word| !word.is_empty()).collect();
    words.windows(2).any(|pair| {
        matches!(pair[0], "path" | "chart")
            && join_path("", pair[1]).is_some_and(|path| inventory.is_relevant(&path))
    })
}

fn format_help(
    deployer: &Definition,
    tree: &FileTree,
    inventory: &SourceInventory,
    search: GapSearch<'_>,
) -> String {
    let Some(target) = deployer.targets.first() else {
        return "copy the chart or base into the repository (`helm pull --untar`) and deploy that copy, \
                or render it yourself and use `cpcap check --rendered OLD NEW`"
            .to_owned();
    };
    if let Some(url) = &deployer.upstream
        && search.mode != LoadMode::Plain
    {
        return format!(
            "its `repoURL` is `{url}`, which is not a git remote. In a fork or mirror, add it with \
             `git remote add upstream URL`; otherwise use `cpcap check --rendered OLD NEW`"
        );
    }
    let path = search.config_path(tree, target);
    let chart = inventory.find_chart(&deployer.file);
    let directory = chart.unwrap_or(split_path(&deployer.file).0);
    let entry = if is_within(target, directory) { &deployer.file } else { directory };
    let source = deployer.kind.deployer().to_source(search.config_path(tree, entry));
    match source {
        _ if deployer.kind.is_rendered() && search.mode == LoadMode::Plain => {
            "use --render or `cpcap check`".to_owned()
        }
        _ if deployer.is_application_from_chart() && !inventory.deployer_charts.roots.contains(directory) => {
            format!(
                "commit an Application with `path: {directory}` and the chart's values files in `helm.valueFiles`; \
                 if a script installs the chart, you do not have to apply it. With `landscapes`, an `argo-cd` source must lead to it"
            )
        }
        Some(source) => format!(
            "add `- {}` to the sources of a landscape, in place of any source for `{path}`",
            format_source(&source)
        ),
        _ if inventory.chart_directories.contains(target) && deployer.overrides.is_null() => {
            format!(
                "add `- helm: {{chart: {path}}}` with the same `values` files to the sources of a landscape, or use `cpcap check --rendered OLD NEW`"
            )
        }
        _ if inventory.chart_directories.contains(target) => format!(
            "move inline values to a values file, and add `- helm: {{chart: {path}, values: [FILE]}}` to the sources of a landscape, or use `cpcap check --rendered OLD NEW`"
        ),
        _ => "move its overrides to a kustomization, and make that a source of a landscape, or use `cpcap check --rendered OLD NEW`"
            .to_owned(),
    }
}

/// Returns the help for a manifest that the rendered kustomization beside it does not list.
pub(crate) fn suggest_listing(
    loader: &ManifestLoader<'_>,
    inventory: &SourceInventory,
    path: &str,
) -> Option<String> {
    let (directory, name) = split_path(path);
    let kustomization = inventory.kustomizations.get(directory)?;
    let file = &kustomization.file;
    (loader.cache.rendered_paths.contains(file) && !kustomization.inputs.contains(path))
        .then(|| format!("add `{name}` to `resources` in {}", loader.display_name(file)))
}
