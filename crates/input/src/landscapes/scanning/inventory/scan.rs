//! Builds the inventories of one or two revisions.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::config::file::HelmRelease;

use super::survey::{Findings, Survey, survey_charts, survey_kustomizations};
use super::{PROGRAM_EXTENSIONS, SourceInventory, is_text_template};
use crate::landscapes::deployers::{Definition, SourceContext};
use crate::landscapes::rendering::archives::is_archive;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::scanning::charts::{Chart, ChartIndex};
use crate::landscapes::scanning::summary::{FileSummary, SummaryCache};
use crate::repository::{FileTree, Origin, is_manifest_name, is_within, split_path};

/// What is the same for the inventories of all revisions.
#[derive(Clone, Copy)]
pub(crate) struct Scanner<'s> {
    pub origin: &'s Origin,
    /// `None` if the command runs no renderer.
    pub renderer: Option<RenderQueries<'s>>,
    pub is_excluded: &'s dyn Fn(&str) -> bool,
    /// Whether a source with this input is worth a render, although no deployer leads to it.
    pub needs_survey: &'s dyn Fn(&str) -> bool,
    /// The `helm` sources of the configuration, with paths from the root.
    pub listed: &'s [HelmRelease],
}

/// An inventory whose deployers are not classified yet.
struct PartialInventory<'t> {
    tree: &'t FileTree,
    files: Vec<&'t str>,
    inventory: SourceInventory,
    definitions: Vec<Definition>,
}

impl Scanner<'_> {
    /// Finds the sources in `directory` of a tree that is not compared with another.
    pub(crate) fn scan(self, tree: &FileTree, directory: &str) -> SourceInventory {
        self.scan_all(&[tree], directory, &mut SummaryCache::new()).remove(0)
    }

    /// Returns an inventory for each of one or two `trees`.
    pub(crate) fn scan_all(
        self,
        trees: &[&FileTree],
        directory: &str,
        cache: &mut SummaryCache,
    ) -> Vec<SourceInventory> {
        let mut parts: Vec<PartialInventory<'_>> = Vec::new();
        for tree in trees {
            let other = parts.first().map(|part| (part.tree, &part.inventory.all_charts));
            let part = self.read_files(tree, directory, other, cache);
            parts.push(part);
        }
        let findings = self.survey(&mut parts, survey_charts);
        for (part, definitions) in parts.iter_mut().zip(findings) {
            self.add_definitions(part, definitions);
            part.inventory.find_relevant(part.tree, &part.definitions);
        }
        let findings = self.survey(&mut parts, survey_kustomizations);
        for (part, mut patched) in parts.iter_mut().zip(findings) {
            let inventory = &mut part.inventory;
            let context = inventory.create_context(part.tree, self.origin, self.renderer);
            patched.iter_mut().for_each(|definition| definition.resolve(&context));
            if !patched.is_empty() || !inventory.producers.builds.is_empty() {
                let count = part.definitions.len();
                part.definitions.append(&mut patched);
                inventory.find_relevant(part.tree, &part.definitions);
                // The others are known as they are written.
                let mut patched = part.definitions.split_off(count);
                patched.retain(|definition| inventory.is_relevant_deployer(part.tree, definition));
                part.definitions.append(&mut patched);
            }
        }
        let finish = |PartialInventory { tree, mut inventory, definitions, .. }| {
            inventory.add_value_charts(tree, self.origin, self.renderer, &definitions);
            inventory.classify_deployers(tree, &definitions);
            inventory
        };
        parts.into_iter().map(finish).collect()
    }

    fn read_files<'t>(
        self,
        tree: &'t FileTree,
        directory: &str,
        other: Option<(&FileTree, &ChartIndex)>,
        cache: &mut SummaryCache,
    ) -> PartialInventory<'t> {
        let mut inventory = SourceInventory::default();
        let mut files = tree.files_in(directory);
        files.retain(|file| !(self.is_excluded)(file));
        for (chart, _) in
            files.iter().map(|file| split_path(file)).filter(|(_, name)| *name == CHART_FILE)
        {
            inventory.chart_directories.insert(chart.to_owned());
            inventory.fragments.extend(tree.files_in(chart).into_iter().map(str::to_owned));
            inventory.all_charts.insert(chart.to_owned(), Chart::read(tree, chart, other));
        }
        let mut definitions = Vec::new();
        let mut sources = Vec::new();
        for &file in &files {
            let extension = file.rsplit('.').next().unwrap_or_default();
            let (parent, name) = split_path(file);
            let is_kustomization = KUSTOMIZATION_FILE_NAMES.contains(&name);
            if is_kustomization && !inventory.kustomizations.contains_key(parent) {
                let kustomization = Kustomization::scan(tree, file, &BTreeMap::new());
                inventory.kustomizations.insert(parent.to_owned(), kustomization);
            }
            if !(is_kustomization
                || is_manifest_name(file)
                || is_text_template(file)
                || PROGRAM_EXTENSIONS.contains(&extension))
            {
                continue;
            }
            let read = || Arc::new(FileSummary::read(tree, file));
            let summary = match tree.object_id(file) {
                Some(id) => Arc::clone(cache.entry((file.into(), id.into())).or_insert_with(read)),
                None => read(),
            };
            let chart = inventory.find_chart(file);
            // Helm shows what becomes of the Applications in a template.
            let is_template = chart.is_some_and(|chart| {
                is_within(file[chart.len()..].trim_start_matches('/'), "templates")
            });
            let written = summary.deployers.iter();
            definitions.extend(
                written
                    .filter(|definition| {
                        !(is_template && definition.kind.deployer().has_destinations())
                    })
                    .cloned(),
            );
            sources.extend(summary.sources.iter().map(|source| (file, source.clone())));
            inventory
                .mentioning_files
                .extend(summary.may_have_gardener_group.then(|| file.to_owned()));
            inventory
                .mentioning_values
                .extend(summary.has_mentioning_values.then(|| file.to_owned()));
            if chart.is_none() {
                inventory.add_file(file, &summary);
            }
        }
        inventory.link_kustomizations(tree, directory);
        for (file, source) in sources {
            if !inventory.fragments.contains(file) {
                inventory.sources.insert(source, vec![file.to_owned()]);
            }
        }
        let mut part = PartialInventory { tree, files, inventory, definitions: Vec::new() };
        self.add_definitions(&mut part, definitions);
        let targets = part.definitions.iter().flat_map(|definition| &definition.targets);
        for archive in targets.filter(|target| is_archive(target) && tree.contains(target)) {
            let charts = &mut part.inventory.all_charts;
            charts.entry(archive.clone()).or_insert_with(|| Chart::read(tree, archive, other));
        }
        part
    }

    /// Resolves `definitions`, and gives each patch the targets of the definitions that it patches.
    fn add_definitions(self, part: &mut PartialInventory<'_>, definitions: Vec<Definition>) {
        if definitions.is_empty() {
            return;
        }
        let tree = part.tree;
        let inventory = &mut part.inventory;
        for mut definition in definitions {
            let is_missing = definition.targets.iter().all(|path| !tree.has_files_in(path));
            let missing = if is_missing { definition.targets.first().cloned() } else { None };
            definition.resolve(&inventory.create_context(tree, self.origin, self.renderer));
            if definition.obstacle.is_some() {
                inventory.obstructed.push(definition.clone());
            }
            for target in &definition.foreign_targets {
                inventory.foreign_targets.insert(target.clone(), definition.describe());
            }
            if let Some(target) = missing
                && definition.targets.is_empty()
            {
                let key = (definition.kind, definition.name.clone(), definition.file.clone());
                inventory.missing_targets.insert(key, target);
            }
            part.definitions.push(definition);
        }
        complete_patches(&mut part.definitions, &inventory.kustomizations);
    }

    /// Runs a survey of all revisions, and returns the definitions that it finds in each.
    fn survey(
        self,
        parts: &mut [PartialInventory<'_>],
        run: fn(&mut [Survey<'_>]),
    ) -> Vec<Vec<Definition>> {
        let mut surveys = Vec::new();
        for (index, part) in parts.iter().enumerate() {
            let mut findings = Findings::default();
            findings.producers.extend(&part.inventory.producers);
            findings.deployer_charts = part.inventory.deployer_charts.clone();
            surveys.push(Survey {
                inventory: &part.inventory,
                context: part.inventory.create_context(part.tree, self.origin, self.renderer),
                files: &part.files,
                definitions: &part.definitions,
                other: parts.get(usize::from(index == 0)).map(|other| other.tree),
                listed: self.listed,
                needs_survey: self.needs_survey,
                findings,
                pending: Vec::new(),
            });
        }
        run(&mut surveys);
        let all: Vec<Findings> = surveys.into_iter().map(|survey| survey.findings).collect();
        for part in &mut *parts {
            all.iter().for_each(|findings| part.inventory.producers.extend(&findings.producers));
        }
        let record = |(part, mut findings): (&mut PartialInventory<'_>, Findings)| {
            let inventory = &mut part.inventory;
            inventory.deployer_charts = findings.deployer_charts;
            inventory.rendered_neighbors.append(&mut findings.neighbors);
            inventory.unrendered.append(&mut findings.unrendered);
            findings.definitions
        };
        parts.iter_mut().zip(all).map(record).collect()
    }
}

fn complete_patches(
    definitions: &mut [Definition],
    kustomizations: &BTreeMap<String, Kustomization>,
) {
    let (patches, others): (Vec<_>, Vec<_>) =
        definitions.iter_mut().partition(|definition| definition.is_partial());
    let kinds: HashSet<_> = patches.iter().map(|patch| patch.kind).collect();
    let mut by_name: HashMap<_, Vec<&Definition>> = HashMap::new();
    let mut by_file: HashMap<_, Vec<&Definition>> = HashMap::new();
    for other in others.iter().filter(|other| kinds.contains(&other.kind) && !other.is_patch) {
        by_name.entry((other.kind, other.name.clone())).or_default().push(other);
        by_file.entry((other.kind, other.file.clone())).or_default().push(other);
    }
    for patch in patches {
        patch.is_patch = true;
        for other in by_name.get(&(patch.kind, patch.name.clone())).into_iter().flatten() {
            patch.targets.extend_from_slice(&other.targets);
            patch.remotes.extend_from_slice(&other.remotes);
        }
        if patch.name.is_empty()
            && let Some(owner) = kustomizations.get(split_path(&patch.file).0)
        {
            for file in &owner.resources {
                for other in by_file.get(&(patch.kind, file.clone())).into_iter().flatten() {
                    patch.targets.extend_from_slice(&other.targets);
                }
            }
        }
    }
}

impl SourceInventory {
    pub(crate) fn create_context<'c>(
        &'c self,
        tree: &'c FileTree,
        origin: &'c Origin,
        renderer: Option<RenderQueries<'c>>,
    ) -> SourceContext<'c> {
        SourceContext { tree, origin, objects: &self.sources, renderer }
    }
}
