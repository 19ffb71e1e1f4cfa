//! Decides for each changed path whether it was reached, was not reached, or is unrelated.
//!
//! A file is unrelated if it is documentation, matches `exclude`, is an untracked report of cpcap,
//! changes only in comments, or has only Kubernetes objects of other kinds. So is anything else
//! that no source reads, unless a template could read it. If `--landscape` selects one of several
//! landscapes, templates and syntax errors outside it do not count.
//!
//! An unchecked file fails the check if it is relevant in either revision: it contains a Gardener
//! object, is part of something that includes or deploys one, or has keys that affect the Gardener
//! objects of a chart.

use std::collections::{BTreeSet, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::messages::{join_truncated, join_with_and, truncate_list};
use cpcap_base::config::baseline::is_baseline;
use cpcap_base::config::file::ALLOW_MISSING;
use cpcap_base::config::file::NAME;
use cpcap_base::coverage::{UNREAD_EDIT, UNTRACED_EDIT};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::GapEffect;
use cpcap_compare::changed_files::{ChangedFile, Evidence, FileRole, Obstacle, Reach};

use crate::landscapes::coverage::edited_inputs::{has_same_data, is_object_input};
use crate::landscapes::coverage::scripts::{DeployScript, find_deploy_scripts};
use crate::landscapes::coverage::templates::{
    TEMPLATE_HELP, TemplateReferences, has_changed_code, list_unfilled_templates,
    list_unread_templates,
};
use crate::landscapes::files::content::{
    find_syntax_error, has_only_kubernetes_objects, is_documentation, is_tool_settings,
};
use crate::landscapes::files::hunks::{YTT_CODE, list_names};
use crate::landscapes::loading::inline_objects::has_inline_objects;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, is_manifest_name, is_within, split_path};

const MAX_LISTED: usize = 3;

/// What the user asked to have checked.
#[derive(Clone, Copy)]
pub(crate) struct CheckScope<'a> {
    /// The directory that the landscapes describe.
    pub directory: &'a str,
    /// The landscape that was loaded, if there are others.
    pub selected: Option<&'a str>,
    /// Whether `check.allow-missing` has `templates`.
    pub allows_templates: bool,
}

/// The sources of Gardener objects whose inputs are unknown.
struct OpaqueSources {
    paths: BTreeSet<String>,
    references: TemplateReferences,
    scripts: Vec<DeployScript>,
}

struct PathTracer<'l, 'a> {
    loader: &'l mut ManifestLoader<'a>,
    base: &'a FileTree,
    inventories: Revisions<Arc<SourceInventory>>,
    landscapes: &'l [LandscapeManifests],
    scope: CheckScope<'l>,
    /// Found on first use, because that reads the whole repository.
    opaque: Option<Arc<OpaqueSources>>,
}

/// Accounts for every changed path, and adds notes for those that no gap explains yet.
pub(crate) fn trace_changed_paths(
    loader: &mut ManifestLoader<'_>,
    landscapes: &[LandscapeManifests],
    scope: CheckScope<'_>,
) -> Vec<ChangedFile> {
    let Some(base) = loader.base_revision() else {
        return Vec::new();
    };
    let inventories = Revisions {
        new: loader.inventory(loader.head_revision(), ""),
        old: loader.inventory(base, ""),
    };
    let paths = loader.head.changed_files(base.tree);
    let mut tracer =
        PathTracer { loader, base: base.tree, inventories, landscapes, scope, opaque: None };
    let traced: Vec<_> = paths.into_iter().map(|path| (path, tracer.trace(path))).collect();
    add_notes(loader, &traced, scope);
    traced
        .into_iter()
        .map(|(path, reach)| ChangedFile { path: loader.display_name(path), reach })
        .collect()
}

impl PathTracer<'_, '_> {
    fn trace(&mut self, path: &str) -> Reach {
        if let Some(problem) = self.loader.cache.unchecked.get(path) {
            return Reach::Unreached(Obstacle::Reported(problem.clone()));
        }
        if let Some(role) = self.find_role(path) {
            return Reach::Reached(role);
        }
        match self.prove_unrelated(path) {
            Ok(evidence) => Reach::Unrelated(evidence),
            Err(obstacle) => Reach::Unreached(obstacle),
        }
    }

    /// Returns what the file was read or rendered as.
    fn find_role(&self, path: &str) -> Option<FileRole> {
        let loader = &*self.loader;
        let cache = &loader.cache;
        if split_path(path).1 == NAME
            || path.ends_with(".json") && is_baseline(&loader.head.read_lossy(path))
        {
            return Some(FileRole::Settings);
        }
        let has_objects = self.has_objects(path);
        let feeds_objects = || {
            has_objects
                || self.inventories.iter().any(|inventory| is_object_input(loader, path, inventory))
        };
        match cache.consumers.get(path) {
            Some(target) if target == path && has_objects => Some(FileRole::Manifest),
            Some(target) => Some(FileRole::RendererInput {
                target: loader.display_name(target),
                feeds_objects: feeds_objects(),
            }),
            None if has_objects => cache.loaded_paths.contains(path).then_some(FileRole::Manifest),
            None => (cache.deployer_paths.contains(path)
                && self.inventories.iter().any(|inventory| inventory.is_needed(path)))
            .then(|| FileRole::DeployerInput { feeds_objects: feeds_objects() }),
        }
    }

    fn has_objects(&self, path: &str) -> bool {
        self.inventories.iter().any(|inventory| defines_objects(inventory, path))
            || has_inline_objects(self.loader, path)
    }

    /// Looks for evidence that a file which nothing has read feeds no Gardener object.
    fn prove_unrelated(&mut self, path: &str) -> Result<Evidence, Obstacle> {
        if self.loader.is_excluded(path) {
            return Ok(Evidence::Excluded);
        }
        if is_documentation(path) {
            return Ok(Evidence::Documentation);
        }
        let is_in_scope = is_within(path, self.scope.directory) && self.scope.selected.is_none();
        let head = self.loader.head;
        let trees = Revisions::new(self.base, head);
        let texts = trees.map(|tree| tree.read_lossy(path));
        let mut readings =
            trees.iter().filter(|tree| tree.contains(path)).map(|tree| tree.read(path));
        if let Some(reason) = readings.find_map(Result::err) {
            return Err(Obstacle::Unread { line: 1, problem: format!("was skipped: {reason}") });
        }
        if is_in_scope {
            self.require_valid_syntax(path, &texts.new)?;
        }
        let is_reformatted =
            has_same_data(path, &texts.old, &texts.new) && !texts.new.contains(YTT_CODE);
        if is_text_file(self.base, path)
            && is_text_file(head, path)
            && (is_reformatted || !has_changed_code(self.loader, path))
        {
            return Ok(Evidence::Formatting);
        }
        if self.has_objects(path) {
            if is_in_scope && head.contains(path) {
                let problem = "may contain Gardener objects, but no source reads it".to_owned();
                return Err(Obstacle::Unread { line: 1, problem });
            }
            return Ok(Evidence::OutOfScope(self.scope.selected.map(str::to_owned)));
        }
        self.rule_out_opaque_sources(path, &texts)
    }

    fn require_valid_syntax(&self, path: &str, text: &str) -> Result<(), Obstacle> {
        // The templates of a chart are not YAML, and the chart accounts for them.
        let is_yaml = is_manifest_name(path) && self.inventories.new.find_chart(path).is_none();
        if is_yaml
            && let Some(line) = find_syntax_error(text)
            && !is_tool_settings(text)
        {
            return Err(Obstacle::invalid_syntax(line));
        }
        Ok(())
    }

    fn rule_out_opaque_sources(
        &mut self,
        path: &str,
        texts: &Revisions<String>,
    ) -> Result<Evidence, Obstacle> {
        let opaque = self.opaque.take().unwrap_or_else(|| Arc::new(self.find_opaque_sources()));
        self.opaque = Some(Arc::clone(&opaque));
        if let Some(template) = opaque.references.find_template(path) {
            return Err(Obstacle::Untraced { templates: self.loader.display_name(template) });
        }
        let text = format!("{}\n---\n{}", texts.old, texts.new);
        let has_other_kinds = has_only_kubernetes_objects(&text);
        if !has_other_kinds && let Some(source) = self.find_named_source(path, &text) {
            return Err(Obstacle::Script { source: self.loader.display_name(source) });
        }
        if !has_other_kinds
            && !self.inventories.new.fragments.contains(path)
            && let Some(script) = opaque.scripts.iter().find(|script| script.names(path))
        {
            return Err(Obstacle::ScriptInput {
                script: self.loader.display_name(&script.path),
                source: self.loader.display_name(&script.source),
            });
        }
        if opaque.paths.is_empty() {
            return Ok(match self.scope.selected {
                Some(name) => Evidence::OutOfScope(Some(name.to_owned())),
                None => Evidence::AllRendered,
            });
        }
        if has_other_kinds {
            return Ok(Evidence::OtherKinds);
        }
        if self.scope.allows_templates {
            return Ok(Evidence::TemplatesAllowed);
        }
        let names = opaque.paths.iter().map(|path| self.loader.display_name(path));
        let templates = join_with_and(&truncate_list(names, MAX_LISTED, ""));
        Err(Obstacle::Untraced { templates })
    }

    /// Returns a manifest or chart that a script names, and so can modify before it is applied.
    fn find_named_source(&self, path: &str, text: &str) -> Option<&str> {
        let inventory = &self.inventories.new;
        if self.inventories.iter().any(|inventory| inventory.fragments.contains(path)) {
            return None;
        }
        let names: HashSet<&str> = list_names(text).collect();
        let is_named = |source: &&str| names.contains(split_path(source).1);
        if let Some(file) = inventory.object_files.iter().map(String::as_str).find(is_named) {
            return Some(file);
        }
        if !text.contains("helm") {
            return None;
        }
        inventory.charts.iter().map(|chart| chart.directory.as_str()).find(is_named)
    }

    fn find_opaque_sources(&mut self) -> OpaqueSources {
        let mut paths = match self.scope.selected {
            Some(_) => BTreeSet::new(),
            None => list_unread_templates(self.loader, self.scope.directory),
        };
        let loader = &*self.loader;
        for landscape in self.landscapes {
            paths.append(&mut list_unfilled_templates(loader, &landscape.new));
        }
        let references = TemplateReferences::scan(loader, &paths);
        // A script can pass any file to a chart, and a helmfile can read any.
        let inventory = &self.inventories.new;
        let takes_any_input = |path: &String| {
            inventory.charts.iter().any(|chart| chart.file == *path) && loader.is_unrendered(path)
                || inventory
                    .deployers
                    .iter()
                    .any(|deployer| deployer.file == *path && !deployer.kind.is_rendered())
        };
        let unrendered = self
            .landscapes
            .iter()
            .flat_map(|landscape| &landscape.gaps)
            .filter(|gap| gap.effect > GapEffect::Note)
            .map(|gap| Path::new(loader.sources.get(gap.file).path()))
            .filter_map(|path| loader.head.relative_path(path));
        paths.extend(unrendered.filter(takes_any_input));
        let scripts = find_deploy_scripts(loader, |path, text| self.find_named_source(path, text));
        OpaqueSources { paths, references, scripts }
    }
}

/// Different binary files can decode to the same text, so comparing that proves nothing.
fn is_text_file(tree: &FileTree, path: &str) -> bool {
    tree.read(path).is_ok_and(|bytes| std::str::from_utf8(&bytes).is_ok())
}

fn defines_objects(inventory: &SourceInventory, path: &str) -> bool {
    inventory.object_files.contains(path)
        || inventory.foreign_templates.iter().any(|file| file == path)
}

/// The files that the same templates may read share a note.
fn add_notes(loader: &mut ManifestLoader<'_>, traced: &[(&str, Reach)], scope: CheckScope<'_>) {
    let mut untraced: Vec<(&Obstacle, Vec<&str>)> = Vec::new();
    for (path, reach) in traced {
        let Reach::Unreached(obstacle) = reach else { continue };
        match obstacle {
            Obstacle::Reported(_) => {}
            Obstacle::Unread { line, problem } => {
                let message = format!("{} {problem}", loader.display_name(path));
                let help = format!("if it is never deployed, add it to `exclude` in {NAME}");
                loader.add_note_at(path, *line, UNREAD_EDIT, message, &help);
            }
            Obstacle::Script { .. } | Obstacle::ScriptInput { .. } => {
                let message = format!("{} {obstacle}", loader.display_name(path));
                let help = format!(
                    "if it sets values, use `cpcap check --rendered OLD NEW`. Otherwise add it to `exclude` in {NAME}"
                );
                loader.add_note(path, UNTRACED_EDIT, message, &help);
            }
            Obstacle::Untraced { .. } => {
                match untraced.iter_mut().find(|(known, _)| *known == obstacle) {
                    Some((_, paths)) => paths.push(path),
                    None => untraced.push((obstacle, vec![path])),
                }
            }
        }
    }
    let mut help = TEMPLATE_HELP.to_owned();
    if !scope.allows_templates {
        help += &format!(
            ". To report only the files that a template or its script names, add `templates` to {ALLOW_MISSING}"
        );
    }
    for (obstacle, paths) in untraced {
        let names = paths.iter().map(|path| loader.display_name(path));
        let message = format!("{} {obstacle}", join_truncated(names, MAX_LISTED, MAX_LISTED));
        loader.add_note(paths[0], UNTRACED_EDIT, message, &help);
    }
}
