//! The representation of a stored object: a manifest plus the fields that the API server changed.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::FileId;
use cpcap_base::yaml::YamlDocument;
use cpcap_gardener::apply::{FieldOverlay, ShootVersions};

/// A manifest to apply.
#[derive(Clone, Copy, Debug)]
pub struct ApplyRequest<'a> {
    /// The object's index in the store. Names are not enough, because landscapes can share them.
    pub id: usize,
    /// The manifest.
    pub manifest: &'a DecodedObject<'a>,
}

/// The kind, namespace and name of an object.
pub(super) type ObjectName<'a> = (&'static str, &'a str, &'a str);

pub(super) fn object_name<'a>(item: &'a DecodedObject<'a>) -> ObjectName<'a> {
    let (kind, namespace, name) = item.key();
    (kind.as_str(), namespace, name)
}

impl<'a> ApplyRequest<'a> {
    pub(super) fn kind(&self) -> ObjectKind {
        self.manifest.object.kind
    }

    /// The profile of a Shoot, or the parent of a NamespacedCloudProfile.
    pub(super) fn referenced_profile(&self) -> Option<ObjectName<'a>> {
        let (kind, name) = match &self.manifest.body {
            ObjectSpec::Shoot(Some(reference)) => (reference.object_kind()?, *reference.name),
            ObjectSpec::NamespacedCloudProfile(child) => {
                (ObjectKind::CloudProfile, *child.parent.name)
            }
            ObjectSpec::Shoot(None) | ObjectSpec::CloudProfile(_) => return None,
        };
        let namespace = if kind.namespaced() { self.manifest.object.namespace() } else { "" };
        Some((kind.as_str(), namespace, name))
    }

    pub(super) fn refers_to_any(&self, profiles: &HashSet<ObjectName<'a>>) -> bool {
        self.referenced_profile().is_some_and(|name| profiles.contains(&name))
    }
}

/// An object in the store, or on its way there.
#[derive(Clone, Debug)]
pub(super) struct StoredObject<'a> {
    /// The manifest or export that supplies most of the content, and all source locations.
    pub base: &'a DecodedObject<'a>,
    /// The differences from `base`. Most Shoots share theirs with many others.
    pub overlay: Option<Arc<FieldOverlay>>,
    /// The manifest that was applied last, if known.
    pub last_applied: Option<&'a DecodedObject<'a>>,
    /// The file from which the nearest profile is looked up.
    pub lookup_file: FileId,
    /// The version fields that another field manager owns, such as the maintenance controller.
    pub foreign_fields: Vec<String>,
    /// The version fields that no manifest sets, so that their stored values are guesses.
    pub assumed_versions: Vec<String>,
}

impl<'a> StoredObject<'a> {
    pub(crate) fn from_manifest(manifest: &'a DecodedObject<'a>) -> Self {
        Self {
            base: manifest,
            overlay: None,
            last_applied: Some(manifest),
            lookup_file: manifest.home,
            foreign_fields: Vec::new(),
            assumed_versions: Vec::new(),
        }
    }

    pub(crate) fn kind(&self) -> ObjectKind {
        self.base.object.kind
    }

    pub(crate) fn overlay_copy(&self) -> FieldOverlay {
        self.overlay.as_deref().cloned().unwrap_or_default()
    }

    /// Whether the API server chose or changed one of the object's versions.
    pub(crate) fn has_resolved_versions(&self) -> bool {
        let mut paths = self.overlay.iter().flat_map(|overlay| overlay.paths());
        paths.any(|path| path.last_name() == "version")
    }

    /// The object without the versions that are only assumed.
    pub(crate) fn without_assumed_versions(&self) -> Self {
        let mut overlay = self.overlay_copy();
        for field in &ShootVersions::read(self.base.cursor()).fields {
            if field.version.is_empty() && self.assumed_versions.contains(&field.managed_path()) {
                overlay.reset(&field.path());
            }
        }
        Self { overlay: Some(Arc::new(overlay)), ..self.clone() }
    }

    /// Builds the complete content of the object.
    pub(crate) fn content(&self) -> ObjectContent<'a> {
        let base = self.base;
        let document = self.base.document;
        let overlay = self
            .overlay
            .as_ref()
            .filter(|overlay| !overlay.is_empty() && document.readable() && !document.incomplete);
        ObjectContent {
            edited: overlay
                .map(|overlay| Box::new(overlay.apply_to(document, base.text, base.object.node))),
            ..self.base_content()
        }
    }

    /// The content without the overlay, which costs nothing to build.
    pub(crate) fn base_content(&self) -> ObjectContent<'a> {
        ObjectContent { base: self.base, lookup_file: self.lookup_file, edited: None }
    }
}

/// The YAML tree of a stored object. Trees are large, so they are built only while they are needed.
#[derive(Debug)]
pub(crate) struct ObjectContent<'a> {
    base: &'a DecodedObject<'a>,
    lookup_file: FileId,
    edited: Option<Box<YamlDocument<'a>>>,
}

impl ObjectContent<'_> {
    pub(crate) fn cursor(&self) -> Cursor<'_> {
        let tree = self.edited.as_ref().map(|document| &document.tree);
        let edited = tree.and_then(|tree| Some(Cursor::new(tree, self.base.text, tree.root()?)));
        edited.unwrap_or_else(|| self.base.cursor())
    }

    pub(crate) fn item(&self) -> DecodedObject<'_> {
        let mut item = self.base.with_content(self.edited.as_deref());
        item.home = self.lookup_file;
        item
    }
}

/// The content of several stored objects.
#[derive(Debug, Default)]
pub struct MaterializedObjects<'a>(pub(super) Vec<ObjectContent<'a>>);

impl MaterializedObjects<'_> {
    /// Decodes the objects, in order.
    pub fn landscape(&self) -> Landscape<'_> {
        Landscape::from_objects(self.0.iter().map(|content| content.item()))
    }
}

/// A request after merging: the object that the API server defaults and validates.
#[derive(Debug)]
pub(super) struct MergedRequest<'a> {
    pub id: usize,
    pub object: StoredObject<'a>,
    pub content: ObjectContent<'a>,
    /// The stored object that it replaces.
    pub previous: Option<ObjectContent<'a>>,
    /// What the merge revealed that admission cannot see in the merged object.
    pub findings: Vec<Finding>,
}

impl<'a> MergedRequest<'a> {
    pub(crate) fn new(
        id: usize,
        object: StoredObject<'a>,
        previous: Option<ObjectContent<'a>>,
    ) -> Self {
        Self { id, content: object.content(), object, previous, findings: Vec::new() }
    }
}
