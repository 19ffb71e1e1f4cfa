//! Builds landscapes from objects that are already decoded, to describe a state of the API server.

use std::collections::HashSet;
use std::sync::OnceLock;

use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::ProfileReference;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_base::source::units::Membership;
use cpcap_base::yaml::{NodeId, YamlDocument};

use crate::landscape::create_only::{StoredInstance, classify_stored_instances};
use crate::landscape::{DecodedObject, Landscape, ObjectSpec};

impl<'t> ObjectSpec<'t> {
    pub(super) fn read(kind: ObjectKind, object: Cursor<'t>) -> Self {
        match kind {
            ObjectKind::CloudProfile => Self::CloudProfile(Box::new(CloudProfile::read(object))),
            ObjectKind::NamespacedCloudProfile => {
                Self::NamespacedCloudProfile(Box::new(NamespacedCloudProfile::read(object)))
            }
            ObjectKind::Shoot => Self::Shoot(ProfileReference::for_shoot(object)),
        }
    }
}

impl<'t> DecodedObject<'t> {
    /// Copies the object, taking its content from the root of `edited` if that is given. Decoding
    /// problems refer to nodes of the original tree, so an edited copy has none.
    #[doc(hidden)]
    pub fn with_content(&self, edited: Option<&'t YamlDocument<'t>>) -> Self {
        let document = edited.unwrap_or(self.document);
        let mut object = self.object.clone();
        object.node = edited.and_then(|edited| edited.tree.root()).unwrap_or(object.node);
        Self {
            document,
            body: ObjectSpec::read(
                object.kind,
                Cursor::new(&document.tree, self.text, object.node),
            ),
            object,
            shape: if edited.is_some() { Vec::new() } else { self.shape.clone() },
            suspicious: if edited.is_some() { Box::default() } else { self.suspicious.clone() },
            refused: self.refused.clone(),
            unread: self.unread.clone(),
            patch: None,
            binding_successor: self.binding_successor.clone(),
            subject: self.subject.clone(),
            sizes: OnceLock::new(),
            ..*self
        }
    }

    #[doc(hidden)]
    pub fn is_shoot(&self) -> bool {
        self.object.kind == ObjectKind::Shoot
    }

    /// The node at a path below the object.
    #[doc(hidden)]
    pub fn find_node(&self, path: &FieldPath) -> Option<NodeId> {
        path.find_node(&self.document.tree, self.object.node)
    }

    /// Whether the object comes from an export of the stored state (`--stored`).
    #[doc(hidden)]
    pub fn is_stored_state(&self, sources: &Sources) -> bool {
        sources.deployment().stored_files.contains(&self.file.0)
    }

    #[doc(hidden)]
    pub fn apply_mode(&self, sources: &Sources) -> ApplyMode {
        sources.apply_mode(|| self.object.owned_key())
    }

    /// The unit that applies the object in the new revision.
    #[doc(hidden)]
    pub fn membership<'s>(&self, sources: &'s Sources) -> Option<Membership<'s>> {
        let units = Some(&sources.units.new).filter(|units| !units.is_empty())?;
        units.find(&self.object.owned_key())
    }

    /// Whether its deployer leaves the object alone once it exists.
    #[doc(hidden)]
    pub fn is_withheld(&self, sources: &Sources) -> bool {
        !sources.units.is_empty() && sources.units.withholds_updates(&self.object.owned_key())
    }
}

impl<'t> Landscape<'t> {
    /// Collects objects into a landscape that has no files of its own.
    #[doc(hidden)]
    pub fn from_objects(objects: impl Iterator<Item = DecodedObject<'t>>) -> Self {
        let mut landscape = Self::default();
        landscape.items.reserve_exact(objects.size_hint().0);
        objects.for_each(|object| landscape.push(object));
        landscape
    }

    #[doc(hidden)]
    pub fn add_objects(&mut self, objects: impl IntoIterator<Item = DecodedObject<'t>>) {
        objects.into_iter().for_each(|object| self.push(object));
    }

    /// Replaces each object with the result of `convert`, if there is one.
    #[doc(hidden)]
    pub fn rewrite(&mut self, convert: impl FnMut(DecodedObject<'t>) -> Option<DecodedObject<'t>>) {
        self.by_kind.clear();
        let items = std::mem::take(&mut self.items);
        self.add_objects(items.into_iter().filter_map(convert));
    }

    /// Removes and returns the exported objects of this context that also have a manifest.
    #[doc(hidden)]
    pub fn take_exports(
        &mut self,
        revisions: Revisions<&Landscape<'_>>,
        sources: &Sources,
    ) -> Vec<DecodedObject<'t>> {
        if sources.deployment().stored_files.is_empty() {
            return Vec::new();
        }
        // The revisions decide which objects have a manifest.
        self.list_other_forms();
        let Revisions { old, new } = revisions;
        let instances = classify_stored_instances(old, new, sources);
        let manifests = self.items.iter().filter(|item| !item.is_stored_state(sources));
        let keys: HashSet<_> = manifests
            .chain(&old.items)
            .chain(&new.items)
            .map(|item| item.object.owned_key())
            .collect();
        let key_with_manifest = |item: &DecodedObject<'_>| {
            let key = item.is_stored_state(sources).then(|| item.object.owned_key());
            key.filter(|key| keys.contains(key))
        };
        let is_updated =
            |key| matches!(instances.get(&key), None | Some(StoredInstance::MayBeUpdated));
        let is_replaced = |key| matches!(instances.get(&key), None | Some(StoredInstance::Deleted));
        let exports =
            self.items.iter().filter(|item| key_with_manifest(item).is_some_and(is_updated));
        let exports = exports.map(|item| item.with_content(None)).collect();
        self.retain(|_, item| !key_with_manifest(item).is_some_and(is_replaced));
        exports
    }
}
