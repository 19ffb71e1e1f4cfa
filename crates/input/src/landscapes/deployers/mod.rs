//! The tools that deploy manifests, behind one interface.
//!
//! A deployer only translates its own objects. `landscapes::walk` renders the result and follows the
//! deployer objects in it.

mod argo;
mod decoding;
mod definition;
mod field_gaps;
mod fields;
mod flux;
mod helmfile;
mod interface;
mod kustomize_charts;
mod objects;
mod schema;
mod unit;

use std::sync::Arc;

use cpcap_base::config::file::ManifestSource;
use serde_json::Value;

use crate::landscapes::files::content::{kinds_in, list_at, parse_documents, string_at};
use crate::repository::{FileTree, join_path, split_path};

pub(crate) use argo::normalize_destination;
pub(crate) use definition::{Definition, DeployerKind};
pub(crate) use fields::remove_field;
pub(crate) use interface::{Deployer, SourceContext, UnitContext};
pub(crate) use objects::{ObjectReference, ObjectStore};
pub(crate) use unit::{
    DeploymentUnit, GapScope, PartContent, SourceRevision, UndeployedFile, UnitGap, UnitPart,
    UnitPolicy,
};

const DEPLOYERS: &[&dyn Deployer] =
    &[&helmfile::Helmfile, &kustomize_charts::KustomizeCharts, &flux::Flux, ARGO_CD];

pub(crate) const ARGO_CD: &dyn Deployer = &argo::ArgoCd;

/// Returns the deployer that an item of `sources` follows.
pub(crate) fn find_configured(source: &ManifestSource) -> Option<&'static dyn Deployer> {
    let mut deployers = DEPLOYERS.iter().copied();
    deployers.find(|deployer| deployer.is_configured_by(source))
}

/// Returns whether a file is worth parsing for the objects of a deployer.
pub(crate) fn has_deployer_marker(text: &str) -> bool {
    let mut markers = DEPLOYERS.iter().flat_map(|deployer| deployer.markers());
    markers.any(|marker| memchr::memmem::find(text.as_bytes(), marker.as_bytes()).is_some())
}

pub(crate) fn is_source_object(object: &Value) -> bool {
    DEPLOYERS.iter().any(|deployer| deployer.is_source_object(object))
}

/// See [`Deployer::list_implied_objects`].
pub(crate) fn list_implied_objects(object: &Value) -> Option<Vec<Value>> {
    DEPLOYERS.iter().find_map(|deployer| deployer.list_implied_objects(object))
}

/// Parses manifests, and adds the objects that they imply.
pub(crate) fn parse_with_implied_objects(text: &str) -> Vec<Value> {
    let mut objects = parse_documents(text);
    let implied: Vec<Value> = objects.iter().filter_map(list_implied_objects).flatten().collect();
    objects.extend(implied);
    objects
}

impl DeployerKind {
    pub(crate) fn from_object(object: &Value) -> Option<Self> {
        let group = string_at(object, "/apiVersion").split('/').next()?;
        Self::named(string_at(object, "/kind")).filter(|kind| kind.group == Some(group))
    }

    /// Returns whether a text has the name or the API group of any kind.
    pub(crate) fn is_mentioned_in(text: &str) -> bool {
        has_deployer_marker(text) || kinds_in(text).any(|name| Self::named(name).is_some())
    }

    /// Returns the kind whose fields an object has, along with its name or its API group.
    pub(crate) fn resembled_by(object: &Value) -> Option<Self> {
        let group = string_at(object, "/apiVersion").split('/').next();
        DEPLOYERS.iter().flat_map(|deployer| deployer.kinds()).copied().find(|kind| {
            kind.is_rendered()
                && (kind.group == group || object["kind"] == kind.name)
                && kind.deployer().find_missing_field(*kind, object).is_none()
        })
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        let mut kinds = DEPLOYERS.iter().flat_map(|deployer| deployer.kinds());
        kinds.find(|kind| kind.group.is_some() && kind.name == name).copied()
    }

    pub(crate) fn deployer(self) -> &'static dyn Deployer {
        let mut deployers = DEPLOYERS.iter().copied();
        let owner = deployers.find(|deployer| deployer.kinds().contains(&self));
        owner.unwrap_or_else(|| unreachable!("no deployer lists the kind {}", self.name))
    }

    /// Returns whether objects of this kind are translated and rendered.
    pub(crate) fn is_rendered(self) -> bool {
        self.deployer().apply_mode().is_some()
    }
}

impl Definition {
    /// Returns the definitions in any document of a file.
    pub(crate) fn find_all(file: &str, text: &str, documents: &[Value]) -> Vec<Self> {
        let mut definitions = Vec::new();
        for document in documents {
            definitions.extend(Self::from_object(file, document));
            let patches =
                ["/patches", "/patchesJson6902"].iter().flat_map(|field| list_at(document, field));
            definitions.extend(patches.filter_map(|patch| Self::from_patch(file, patch)));
        }
        for deployer in DEPLOYERS {
            definitions.extend(deployer.find_definitions(file, documents));
        }
        if definitions.is_empty() && text.contains("{{") {
            let kind = DEPLOYERS.iter().find_map(|deployer| deployer.classify_template(file, text));
            definitions.extend(kind.map(|kind| Self::from_template(kind, file, text)));
        }
        definitions
    }

    pub(crate) fn from_object(file: &str, object: &Value) -> Option<Self> {
        let kind = DeployerKind::from_object(object)?;
        let mut definition = Self::new(kind, file, string_at(object, "/metadata/name"));
        definition.object = Arc::new(object.clone());
        kind.deployer().read_object(object, &mut definition);
        Some(definition)
    }

    /// Reads a kustomization's patch for a deployer's object. An empty name selects all of a kind.
    fn from_patch(file: &str, patch: &Value) -> Option<Self> {
        let inline = parse_documents(string_at(patch, "/patch"));
        let target = patch.get("target").or(inline.first())?;
        let kind = DeployerKind::named(string_at(target, "/kind"))?;
        let name = target["name"].as_str().unwrap_or(string_at(target, "/metadata/name"));
        let name = if name.contains(['*', '|']) { "" } else { name };
        let mut definition = Self::new(kind, file, name);
        definition.add_values_file(split_path(file).0, string_at(patch, "/path"));
        definition.overrides = patch.clone();
        Some(definition)
    }

    /// Returns whether a chart renders it, and its deployer follows such objects from anywhere.
    pub(crate) fn is_application_from_chart(&self) -> bool {
        self.is_from_chart && self.kind.deployer().has_destinations()
    }

    /// Completes the definition, and moves the targets that are not in this repository to `remotes`.
    pub(crate) fn resolve(&mut self, context: &SourceContext<'_>) {
        self.kind.deployer().resolve(self, context);
        self.separate_remotes(|target| !context.tree.has_files_in(target));
        self.add_misplaced_targets(context.tree);
    }

    /// An object that does not show what it deploys still names its path, in a field that does not
    /// decode. That path decides whether the mistake concerns Gardener objects.
    fn add_misplaced_targets(&mut self, tree: &FileTree) {
        let deployer = self.kind.deployer();
        if deployer.find_missing_field(self.kind, &self.object).is_none() {
            return;
        }
        for problem in decoding::decode(&self.object, deployer.schemas()) {
            if matches!(problem.kind, decoding::ProblemKind::Unmodeled) {
                continue;
            }
            for path in list_paths(problem.value).into_iter().filter_map(|path| join_path("", path))
            {
                if !path.is_empty() && tree.has_files_in(&path) {
                    self.targets.push(path);
                    self.is_malformed = true;
                }
            }
        }
    }
}

/// Lists a string, the strings of a list, and those in the fields of a map that can lead to a path.
fn list_paths(value: &Value) -> Vec<&str> {
    const KEYS: [&str; 5] = ["chart", "path", "source", "sources", "spec"];
    match value {
        Value::String(text) => vec![text],
        Value::Array(items) => items.iter().flat_map(list_paths).collect(),
        Value::Object(_) => KEYS.iter().flat_map(|key| list_paths(&value[key])).collect(),
        _ => Vec::new(),
    }
}
