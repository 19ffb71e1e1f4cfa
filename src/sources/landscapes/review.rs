//! Accounts for each changed file, and finds the changes that can weaken the check.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use crate::analysis::landscape::{InputFile, Landscape, parse_files};
use crate::base::config::baseline::is_baseline;
use crate::base::config::file::NAME;
use crate::base::revisions::Revisions;
use crate::base::source::{Place, Sources};
use crate::check::suppress::{SuppressionIndex, SuppressionScope};
use crate::ops::changed_files::{ChangedFile, FileDecision, PolicyChange};
use crate::sources::landscapes::inventory::SourceInventory;
use crate::sources::landscapes::loader::{LandscapeManifests, ManifestLoader};
use crate::sources::repository::split_path;

impl ManifestLoader<'_> {
    /// `selected` is the landscape that was loaded, if there are others.
    pub(crate) fn account_for_files(&mut self, selected: Option<&str>) -> Vec<ChangedFile> {
        let Some(base) = self.base_revision() else {
            return Vec::new();
        };
        let inventories = Revisions {
            new: self.inventory(self.head_revision(), ""),
            old: self.inventory(base, ""),
        };
        let account = |path: &str| {
            let (decision, reason) = self.classify_file(path, &inventories, selected);
            let feeds = |inventory: &Rc<SourceInventory>| {
                self.has_objects(path, inventory) || self.is_object_input(path, inventory)
            };
            ChangedFile {
                feeds_objects: match decision {
                    FileDecision::Unchecked => true,
                    FileDecision::Checked => inventories.iter().any(feeds),
                    FileDecision::Unrelated => false,
                },
                path: self.display_name(path),
                decision,
                reason,
            }
        };
        let paths = self.head.changed_files(base.tree);
        paths.into_iter().map(account).collect()
    }

    fn has_objects(&self, path: &str, inventory: &SourceInventory) -> bool {
        inventory.object_files.contains(path)
            || self.cache.loaded_paths.contains(path)
                && inventory.foreign_templates.iter().any(|file| file == path)
    }

    /// Decides whether a changed file was checked, and gives the reason.
    fn classify_file(
        &self,
        path: &str,
        inventories: &Revisions<Rc<SourceInventory>>,
        selected: Option<&str>,
    ) -> (FileDecision, String) {
        let (base, head) = (&inventories.old, &inventories.new);
        let checked = |reason: &str| (FileDecision::Checked, reason.to_owned());
        let unrelated = |reason: &str| (FileDecision::Unrelated, reason.to_owned());
        let cache = &self.cache;
        let has_objects = self.has_objects(path, head) || self.has_objects(path, base);
        let is_needed = head.is_needed(path) || base.is_needed(path);
        if let Some(problem) = cache.unchecked.get(path) {
            (FileDecision::Unchecked, problem.clone())
        } else if cache.inline_paths.contains(path) {
            let reason = "has an inline Gardener object, and was edited outside it";
            (FileDecision::Unchecked, reason.to_owned())
        } else if split_path(path).1 == NAME
            || path.ends_with(".json") && is_baseline(&self.head.read_lossy(path))
        {
            checked("configures the check")
        } else if let Some(target) =
            cache.consumers.get(path).filter(|target| *target != path || !has_objects)
        {
            checked(&format!("is an input of `{}`", self.display_name(target)))
        } else if cache.deployer_paths.contains(path) && is_needed && !has_objects {
            checked("is an input of a deployer")
        } else if (cache.loaded_paths.contains(path) || cache.consumers.contains_key(path))
            && has_objects
        {
            checked("contains Gardener objects")
        } else if self.is_excluded(path) {
            unrelated("is excluded, or is named on the command line")
        } else if let Some(name) = selected {
            unrelated(&format!("is not an input of the landscape `{name}`"))
        } else if has_objects {
            unrelated("belongs to no landscape")
        } else if is_needed {
            unrelated("changes nothing that reaches a Gardener object")
        } else {
            unrelated("is not an input of any Gardener object")
        }
    }

    /// Reports the changed configuration files other than those that were compared, since each one
    /// applies to the commands that run in its directory.
    pub(crate) fn find_nested_configs(
        &self,
        compared: Revisions<Option<&str>>,
    ) -> Vec<PolicyChange> {
        let Some(base) = self.base else {
            return Vec::new();
        };
        let mut changes = Vec::new();
        if let Revisions { old: Some(old), new: Some(new) } = compared
            && old != new
        {
            let description = format!("applies in place of {}", self.display_name(old));
            changes.push(PolicyChange { file: self.display_name(new), description });
        }
        for path in self.head.changed_files(base) {
            if split_path(path).1 == NAME && compared.iter().all(|file| *file != Some(path)) {
                let verb = match (base.contains(path), self.head.contains(path)) {
                    (false, _) => "added",
                    (_, false) => "removed",
                    _ => "changed",
                };
                let description = format!(
                    "{verb} a configuration file, which applies when cpcap runs in its directory"
                );
                changes.push(PolicyChange { file: self.display_name(path), description });
            }
        }
        changes
    }
}

/// Reports the suppression comments and annotations that the base does not have.
pub(crate) fn find_added_suppressions(
    landscape: &LandscapeManifests,
    sources: &Sources,
) -> Vec<PolicyChange> {
    let mut existing = HashMap::new();
    for (key, _) in list_suppressions(&landscape.old, &landscape.new, sources) {
        *existing.entry(key).or_insert(0) += 1;
    }
    let mut changes = Vec::new();
    for (key, place) in list_suppressions(&landscape.new, &landscape.old, sources) {
        match existing.get_mut(&key) {
            Some(count) if *count > 0 => *count -= 1,
            _ => {
                let source = sources.get(place.file);
                changes.push(PolicyChange {
                    file: source.name().to_owned(),
                    description: format!(
                        "added the suppression `{}` in line {}",
                        source.slice(place.span).trim(),
                        source.position(place.span.start).line
                    ),
                });
            }
        }
    }
    changes
}

/// Lists the suppressions in the files that `others` lacks, each with what it applies to.
fn list_suppressions(
    files: &[InputFile],
    others: &[InputFile],
    sources: &Sources,
) -> Vec<([String; 3], Place)> {
    let shared: HashSet<_> = others.iter().map(|input| input.file).collect();
    let paths: HashSet<&str> = others.iter().map(|input| sources.get(input.file).path()).collect();
    let mut files = files.to_vec();
    files.retain(|input| {
        !shared.contains(&input.file) && sources.get(input.file).text().contains("cpcap")
    });
    let files = parse_files(sources, &files);
    let objects = Landscape::new(&files);
    let index = SuppressionIndex::new(files.iter(), objects.items.iter(), sources);
    let suppressions = index.all.into_iter().filter(|suppression| suppression.fault.is_none());
    suppressions
        .map(|suppression| {
            let source = sources.get(suppression.place.file);
            let scope = match &suppression.reach {
                SuppressionScope::Line(line) => {
                    let text =
                        source.slice(source.line_span((*line).min(source.line_starts().len() - 1)));
                    text.split('#').next().unwrap_or_default().trim().to_owned()
                }
                SuppressionScope::File => String::new(),
                SuppressionScope::Object { subject, .. } => subject.qualified().clone(),
            };
            // A renamed file keeps its suppressions.
            let path = Some(source.path()).filter(|path| paths.contains(path)).unwrap_or_default();
            let text = source.slice(suppression.place.span).trim();
            ([path.to_owned(), scope, text.to_owned()], suppression.place)
        })
        .collect()
}
