//! Finds the sources that supply the objects which Shoots refer to.
//!
//! A source is found by the object's kind and name, which may get a prefix or suffix. Its unit then
//! belongs to the landscape, even if it has no profile or Shoot.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_analysis::neighbors::object::{CONFIG_MAP, SECRET, list_objects};
use cpcap_analysis::neighbors::references::{list_targets, may_be_deployed_as};
use cpcap_base::source::Sources;
use serde_json::Value;

use super::SourceInventory;
use super::survey::list_values;
use crate::landscapes::deployers::{Definition, SourceContext};
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::files::hunks::{contains_word, words};
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::scanning::charts::Chart;
use crate::repository::{FileTree, Origin};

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
    pub(crate) fn add_suppliers(&mut self, suppliers: Suppliers) {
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
        context: &SourceContext<'_>,
        followed: &FollowedReferences,
    ) -> Suppliers {
        let names = &followed.names;
        let mut files = followed.suppliers.files.clone();
        for deployer in &self.other_deployers {
            let is_same = |supplier: &Definition| {
                supplier.kind == deployer.kind
                    && supplier.name == deployer.name
                    && supplier.file == deployer.file
            };
            if followed
                .suppliers
                .deployers
                .iter()
                .any(|supplier| is_same(supplier) && supplier.targets != deployer.targets)
            {
                files.extend(deployer.targets.iter().map(|target| {
                    self.kustomizations
                        .get(target)
                        .map_or(target, |kustomization| &kustomization.file)
                        .clone()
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
        let releases = self.deployers.iter().chain(&self.other_deployers);
        files.extend(self.find_supplying_charts(context, releases, names));
        self.propagate(&mut files, &self.other_deployers);
        let deployers = self
            .other_deployers
            .iter()
            .filter(|deployer| deployer.targets.iter().any(|target| self.leads_to(&files, target)))
            .cloned()
            .collect();
        Suppliers { files, deployers }
    }

    /// Makes the charts relevant that render a ConfigMap or Secret which a relevant deployer reads.
    pub(super) fn add_value_charts(
        &mut self,
        tree: &FileTree,
        origin: &Origin,
        renderer: Option<RenderQueries<'_>>,
        deployers: &[Definition],
    ) {
        loop {
            let missing: ReferencedNames = deployers
                .iter()
                .filter(|reader| {
                    !reader.value_objects.is_empty() && self.is_relevant_deployer(tree, reader)
                })
                .flat_map(|reader| &reader.value_objects)
                .filter(|name| self.files_defining(name).is_empty())
                .flat_map(|name| [CONFIG_MAP, SECRET].map(|kind| (kind, name.clone())))
                .collect();
            let context = self.create_context(tree, origin, renderer);
            let charts = self.find_supplying_charts(&context, deployers.iter(), &missing);
            if charts.is_empty() {
                return;
            }
            let mut relevant = std::mem::take(&mut self.relevant);
            relevant.extend(charts);
            self.propagate(&mut relevant, deployers);
            self.relevant = relevant;
        }
    }

    /// Returns the files of the charts that are not relevant yet, and that render one of `names` for
    /// one of `releases`.
    fn find_supplying_charts<'d>(
        &self,
        context: &SourceContext<'_>,
        releases: impl Iterator<Item = &'d Definition>,
        names: &ReferencedNames,
    ) -> Vec<String> {
        if names.is_empty() {
            return Vec::new();
        }
        let seen: BTreeSet<&String> = self
            .rendered_neighbors
            .iter()
            .filter(|object| is_wanted(object.kind, &object.name, names))
            .map(|object| &object.file)
            .collect();
        let mut files = Vec::new();
        for release in releases {
            for chart in release.targets.iter().filter_map(|target| self.all_charts.get(target)) {
                if !self.relevant.contains(&chart.file)
                    && !self.is_relevant(&chart.directory)
                    && (seen.contains(&chart.file)
                        || self.may_render(context, chart, release, names))
                {
                    files.push(chart.file.clone());
                }
            }
        }
        files
    }

    /// Renders a release if it has the kind and all words of one of `names`, to see whether it makes
    /// that object. If it cannot be rendered, it has to spell the name or be its namesake.
    fn may_render(
        &self,
        context: &SourceContext<'_>,
        chart: &Chart,
        release: &Definition,
        names: &ReferencedNames,
    ) -> bool {
        let values = list_values(context.tree, release, chart).join("\n");
        let has = |word: &str| chart.has_word(word) || contains_word(&values, word);
        let mut candidates: Vec<_> = names.iter().filter(|(kind, _)| has(kind)).collect();
        if !candidates.is_empty() {
            let settings = format!("{} {}", release.name, release.settings);
            candidates.retain(|(_, name)| {
                words(name).all(|word| has(word) || contains_word(&settings, word))
            });
        }
        if candidates.is_empty() {
            return false;
        }
        match self.render_release_objects(context, chart, release) {
            Some(objects) => objects.iter().any(|object| {
                is_wanted(string_at(object, "/kind"), string_at(object, "/metadata/name"), names)
            }),
            None => candidates
                .iter()
                .any(|(_, name)| has(name) || may_be_deployed_as(&release.name, name)),
        }
    }

    fn render_release_objects(
        &self,
        context: &SourceContext<'_>,
        chart: &Chart,
        release: &Definition,
    ) -> Option<Vec<Value>> {
        if release.is_fragment() {
            return None;
        }
        let renderer = context.renderer?;
        let mut objects = Vec::new();
        for mut job in self.list_chart_jobs(release, chart, context)? {
            job.omit_missing_dependencies(context.tree);
            objects.extend(parse_documents(renderer.run(&mut job, context.tree).as_deref().ok()?));
        }
        Some(objects)
    }
}

/// Helm has rendered the name, so only a variable in it can still change.
fn is_wanted(kind: &str, name: &str, names: &ReferencedNames) -> bool {
    names.iter().filter(|(wanted, _)| *wanted == kind).any(|(_, wanted)| {
        name == wanted || name.contains("${") && may_be_deployed_as(name, wanted)
    })
}
