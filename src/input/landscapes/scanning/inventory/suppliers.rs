//! Finds the sources that supply the objects which Shoots refer to.

use std::collections::BTreeSet;

use super::{SourceInventory, values_files};
use crate::analysis::landscape::{InputFile, parse_files};
use crate::analysis::neighbors::object::list_objects;
use crate::analysis::neighbors::references::{list_targets, may_be_deployed_as};
use crate::base::source::Sources;
use crate::input::landscapes::deployers::Definition;
use crate::input::landscapes::files::content::{kinds_in, top_level_value};
use crate::input::landscapes::files::hunks::list_names;
use crate::input::landscapes::rendering::helm::{CHART_FILE, ChartFiles};
use crate::input::repository::{FileTree, join_path};

/// The kind and name of each object that a Shoot or a binding refers to.
pub(crate) type ReferencedNames = BTreeSet<(&'static str, String)>;

/// What is loaded because a Shoot of either revision refers to it.
#[derive(Clone, Default)]
pub(crate) struct FollowedReferences {
    pub names: ReferencedNames,
    /// A unit that supplies an object in one revision is loaded in both, or it would seem removed.
    pub suppliers: Suppliers,
}

/// The sources that may supply a referenced object.
#[derive(Clone, Default)]
pub(crate) struct Suppliers {
    /// The manifests and charts, and the kustomizations and deployers that lead to them.
    pub files: BTreeSet<String>,
    /// The deployers among those that lead to no Gardener object.
    pub deployers: Vec<Definition>,
}

pub(crate) fn list_referenced_names(manifests: &[InputFile], sources: &Sources) -> ReferencedNames {
    let mut names = ReferencedNames::new();
    for manifest in manifests {
        if sources.get(manifest.file).text().contains(".gardener.cloud/") {
            let files = parse_files(sources, &[*manifest]);
            let targets = files.iter().flat_map(list_objects).flat_map(list_targets);
            names.extend(targets.map(|target| (target.kind, target.name.to_owned())));
        }
    }
    names
}

impl SourceInventory {
    /// Whether any deployer or kustomization is skipped because it has no Gardener object.
    pub(crate) fn has_skipped_sources(&self) -> bool {
        !self.other_deployers.is_empty()
            || self.root_kustomizations().any(|root| !self.is_relevant(&root.file))
    }

    /// Whether such a source is among the suppliers that were `found`.
    pub(crate) fn skips_supplier(&self, found: &Suppliers) -> bool {
        found.deployers.len() > self.suppliers.deployers.len()
            || self
                .root_kustomizations()
                .any(|root| found.files.contains(&root.file) && !self.is_needed(&root.file))
            || self
                .deployers
                .iter()
                .flat_map(|deployer| &deployer.targets)
                .any(|target| self.leads_to(&found.files, target) && !self.is_needed(target))
    }

    /// Marks the suppliers as needed.
    pub(crate) fn add_suppliers(&mut self, tree: &FileTree, followed: &FollowedReferences) {
        if followed.names.is_empty() {
            return;
        }
        let suppliers = self.find_suppliers(tree, followed);
        let mut needed = std::mem::take(&mut self.needed);
        needed.extend(suppliers.files.iter().cloned());
        for deployer in &suppliers.deployers {
            needed.extend(self.value_object_files(deployer).chain(&deployer.source_files).cloned());
        }
        self.propagate(&mut needed, &self.other_deployers);
        self.needed = needed;
        self.suppliers = suppliers;
    }

    pub(crate) fn find_suppliers(
        &self,
        tree: &FileTree,
        followed: &FollowedReferences,
    ) -> Suppliers {
        let names = &followed.names;
        let mut files = followed.suppliers.files.clone();
        for deployer in &self.other_deployers {
            let is_same = |known: &Definition| {
                known.kind == deployer.kind
                    && known.name == deployer.name
                    && known.file == deployer.file
            };
            if followed
                .suppliers
                .deployers
                .iter()
                .any(|known| is_same(known) && known.targets != deployer.targets)
            {
                files.extend(deployer.targets.iter().map(|target| {
                    self.kustomizations.get(target).map_or(target, |found| &found.file).clone()
                }));
            }
        }
        for object in &self.neighbors {
            if names
                .iter()
                .any(|(kind, name)| *kind == object.kind && may_be_deployed_as(&object.name, name))
            {
                files.insert(object.file.clone());
            }
        }
        for release in self.deployers.iter().chain(&self.other_deployers) {
            for chart in &release.targets {
                if self.chart_directories.contains(chart)
                    && !self.is_relevant(chart)
                    && may_render(tree, chart, release, names)
                {
                    files.extend(join_path(chart, CHART_FILE));
                }
            }
        }
        self.propagate(&mut files, &self.other_deployers);
        let deployers = self
            .other_deployers
            .iter()
            .filter(|deployer| deployer.targets.iter().any(|target| self.leads_to(&files, target)))
            .cloned()
            .collect();
        Suppliers { files, deployers }
    }
}

/// Whether a release of `chart` may have one of `names`.
fn may_render(tree: &FileTree, chart: &str, release: &Definition, names: &ReferencedNames) -> bool {
    let inputs = ChartFiles::collect(tree, chart).inputs;
    let mut values = format!("{} {}", release.name, release.overrides);
    let defaults =
        inputs.iter().map(|input| input.path.as_str()).filter(|path| path.ends_with("values.yaml"));
    for path in defaults.chain(values_files(tree, release)) {
        values.extend(["\n", &tree.read_lossy(path)]);
    }
    let values: BTreeSet<&str> = list_names(&values).collect();
    inputs.iter().filter(|input| input.path.contains("templates/")).any(|input| {
        let text = tree.read_lossy(&input.path);
        text.split("\n---").any(|document| {
            let kind = kinds_in(document).next();
            let written = read_name(document);
            names.iter().filter(|(wanted, _)| kind == Some(wanted)).any(|(_, name)| {
                match written.split_once("{{").zip(written.rsplit_once("}}")) {
                    Some((("", _), (_, ""))) => {
                        values.contains(name.as_str()) || may_be_deployed_as(&release.name, name)
                    }
                    Some(((prefix, _), (_, suffix))) => {
                        name.starts_with(prefix) && name.ends_with(suffix)
                    }
                    None => written == name,
                }
            })
        })
    })
}

/// Returns the first name in the template of an object, in block or flow style.
fn read_name(template: &str) -> &str {
    let name = template
        .find("name:")
        .and_then(|start| top_level_value(&template[start..], "name"))
        .unwrap_or_default();
    let ends: &[char] = if name.contains("{{") { &[',', '#'] } else { &[',', '#', '}'] };
    name.split(ends).next().unwrap_or_default().trim_matches([' ', '"', '\''])
}
