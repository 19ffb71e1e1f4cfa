//! What a deployer implements, and what it can look at.

use cpcap_base::config::file::ManifestSource;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::rendering::TextSelector;
use cpcap_base::source::units::ApplyUnit;
use serde_json::Value;

use crate::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::landscapes::deployers::objects::{ObjectReference, ObjectStore};
use crate::landscapes::deployers::schema::ObjectSchema;
use crate::landscapes::deployers::unit::{DeploymentUnit, SourceRevision};
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::render::{RenderJob, RenderOptions};
use crate::repository::{FileTree, Origin};

/// A tool that deploys directories and charts.
///
/// It is asked twice. First it reads its objects as they are written in files, which tells what may
/// lead to Gardener objects without rendering its sources. Then it translates the objects that do, as
/// the cluster receives them. A deployer that stops after the first part is not rendered, and a
/// change to a relevant definition is unknown.
pub(crate) trait Deployer: Sync {
    /// The name in messages, such as `Flux`.
    fn name(&self) -> &'static str;

    /// The kinds of objects that deploy something.
    fn kinds(&self) -> &'static [DeployerKind];

    /// The types of its objects, including the source objects.
    fn schemas(&self) -> &'static [ObjectSchema] {
        &[]
    }

    /// A file that contains none of these words is not parsed.
    fn markers(&self) -> &'static [&'static str];

    /// Returns the deployer's objects that an operator creates for `object`. Returns `None` if its
    /// kind has no such operator.
    fn list_implied_objects(&self, _object: &Value) -> Option<Vec<Value>> {
        None
    }

    /// Fills in what an object of one of the [`Self::kinds`] deploys. The object may be a patch.
    fn read_object(&self, _object: &Value, _definition: &mut Definition) {}

    /// Names a field that an object of `kind` lacks, and needs in order to deploy anything.
    fn find_missing_field(&self, _kind: DeployerKind, _object: &Value) -> Option<&'static str> {
        None
    }

    /// Finds the definitions in a file that are not Kubernetes objects.
    fn find_definitions(&self, _file: &str, _documents: &[Value]) -> Vec<Definition> {
        Vec::new()
    }

    /// Returns the kind of definition in a template that cannot be parsed.
    fn classify_template(&self, _file: &str, _text: &str) -> Option<DeployerKind> {
        None
    }

    /// Returns whether an object only tells other objects where their files are.
    fn is_source_object(&self, _object: &Value) -> bool {
        false
    }

    /// Completes a definition from the source objects that are written in the repository, and moves
    /// the targets in other repositories to `remotes`.
    fn resolve(&self, _definition: &mut Definition, _context: &SourceContext<'_>) {}

    /// Lists the renders of `chart` that a definition asks for. `values` has the ConfigMaps and
    /// Secrets that it reads. Returns `None` if they depend on more than the files of this revision.
    fn list_chart_jobs(
        &self,
        _definition: &Definition,
        _chart: &str,
        _values: &ObjectStore,
        _context: &SourceContext<'_>,
    ) -> Option<Vec<RenderJob>> {
        None
    }

    /// Returns the `sources` item that starts at `entry`, or `None` if there is no such setting.
    fn to_source(&self, _entry: String) -> Option<ManifestSource> {
        None
    }

    /// Returns whether `source` is an item that [`Self::to_source`] returns.
    fn is_configured_by(&self, _source: &ManifestSource) -> bool {
        false
    }

    /// Returns whether its objects name the cluster that they deploy to. They then need no directory
    /// per cluster, and are found wherever they are, even in a chart.
    fn has_destinations(&self) -> bool {
        false
    }

    /// The mode for the objects that an entry has. `None` if the deployer is not rendered, and so does
    /// not implement the remaining methods.
    fn apply_mode(&self) -> Option<ApplyMode> {
        None
    }

    /// Lists the fields of an object, and of those that it refers to, which have values or patches.
    fn list_texts(&self, _object: &Value) -> Vec<TextSelector> {
        Vec::new()
    }

    /// Lists the objects that the translation reads. It waits until other units have produced them.
    fn list_references(&self, _object: &Value, _objects: &ObjectStore) -> Vec<ObjectReference> {
        Vec::new()
    }

    /// Translates an object that may lead to Gardener objects.
    fn translate(
        &self,
        _object: &Value,
        _definition: &Definition,
        _context: &UnitContext<'_>,
    ) -> Vec<DeploymentUnit> {
        Vec::new()
    }

    /// Describes an object that leads to no Gardener object, if other units can wait for it.
    fn translate_unrelated(&self, _object: &Value) -> Option<ApplyUnit> {
        None
    }

    /// Removes the fields that only pass something on to a render. An edit to those counts as
    /// checked only if it changes what is rendered.
    fn remove_render_inputs(&self, _object: &mut Value) {}
}

/// The repository as one revision has it.
#[derive(Clone, Copy)]
pub(crate) struct SourceContext<'c> {
    pub tree: &'c FileTree,
    pub origin: &'c Origin,
    /// The source objects and, during a translation, the ConfigMaps and Secrets of the cluster.
    pub objects: &'c ObjectStore,
    /// `None` if the command runs no renderer.
    pub renderer: Option<RenderQueries<'c>>,
}

/// What the translation of an object depends on.
#[derive(Clone, Copy)]
pub(crate) struct UnitContext<'c> {
    pub source: SourceContext<'c>,
    /// The revision that the change is compared with.
    pub base: Option<&'c FileTree>,
    pub options: &'c RenderOptions,
    /// The landscape's `variables`, which supply the values that are not in the repository.
    pub variables: Option<&'c [(String, String)]>,
    /// Whether a file or directory may lead to Gardener objects, or to values for them.
    pub is_needed: &'c dyn Fn(&str) -> bool,
    /// Whether a definition may lead to Gardener objects, even if its targets are elsewhere.
    pub is_relevant: &'c dyn Fn(&Definition) -> bool,
    /// Whether the user has excluded a file.
    pub is_excluded: &'c dyn Fn(&str) -> bool,
}

impl<'c> UnitContext<'c> {
    pub(crate) fn tree_at(&self, revision: &'c SourceRevision) -> &'c FileTree {
        revision.select(self.source.tree, self.base)
    }
}
