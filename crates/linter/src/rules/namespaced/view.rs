//! The view of a NamespacedCloudProfile by itself, and of its merged result.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::parents::{DefaultedChild, MergedChild, ParentProfile};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::model::canonical::SerializationPurpose;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineImage};
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::path::Path;
use cpcap_gardener::merge::{self, DroppedVersions};

use crate::rules::{WebhookMutation, paths};

#[derive(Clone, Copy, Debug)]
pub struct StoredNamespaced<'a> {
    pub item: &'a DecodedObject<'a>,
    pub child: &'a NamespacedCloudProfile<'a>,
}

/// A NamespacedCloudProfile by itself, as the API server validates it.
#[derive(Debug)]
pub struct NamespacedView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The NamespacedCloudProfile as written.
    pub child: &'a NamespacedCloudProfile<'a>,
    /// The profile that the API server validates: defaulted and prepared.
    pub prepared: DefaultedChild<'a>,
    /// The stored profile, if this is an update and one was provided.
    pub old: Option<StoredNamespaced<'a>>,
    /// The stored profile after defaulting.
    pub old_profile: Option<CloudProfile<'a>>,
    /// Changes that a mutating webhook makes to the flavors.
    pub rewriting: Option<WebhookMutation>,
    /// The settings of the run.
    pub settings: &'a Settings,
}

impl<'a> NamespacedView<'a> {
    /// Prepares the object and its stored version. `spec` is the result of the mutating webhooks.
    #[must_use]
    pub fn new(
        item: &'a DecodedObject<'a>,
        child: &'a NamespacedCloudProfile<'a>,
        spec: CloudProfile<'a>,
        old: Option<StoredNamespaced<'a>>,
        settings: &'a Settings,
    ) -> Self {
        let old = if settings.operation == Operation::Update { old } else { None };
        let (prepared, old_profile) =
            DefaultedChild::for_run(spec, old.map(|old| &old.child.spec), settings);
        Self { item, child, prepared, old, old_profile, rewriting: None, settings }
    }

    /// Whether the update is a no-op, for which the API server skips the checks against the parent.
    /// Compares the defaulted and prepared object with the defaulted stored one; absent and empty
    /// lists differ.
    pub(crate) fn is_unchanged(&self) -> bool {
        let object = |item: &DecodedObject<'_>, dropped: Option<&DroppedVersions>| {
            merge::stored(item.raw(), dropped, SerializationPurpose::Compare)
        };
        self.old.is_some_and(|old| {
            let new = object(self.item, Some(&self.prepared.dropped));
            let stored = object(old.item, None);
            ["metadata", "spec"].into_iter().all(|part| new.get(part) == stored.get(part))
        })
    }
}

/// A NamespacedCloudProfile's parent, and the new and stored merge results.
#[derive(Debug)]
pub struct MergeResults<'a> {
    pub parent: &'a ParentProfile<'a>,
    /// In the format of the parent, and merged.
    pub new: MergedChild<'a>,
    /// The same for the stored object.
    pub old: Option<MergedChild<'a>>,
}

impl<'a> MergeResults<'a> {
    /// Returns the path of each image that the parent also has, the image, and the parent's image.
    pub(super) fn extended_images(
        &self,
    ) -> impl Iterator<Item = (Path<'static>, &MachineImage<'a>, &MachineImage<'a>)> {
        let inherited: HashMap<&str, _> =
            self.parent.profile.machine_images.iter().map(|image| (*image.name, image)).collect();
        let images = self.new.uniform.machine_images.iter().enumerate();
        images.filter_map(move |(index, image)| {
            let parent = *inherited.get(*image.name)?;
            Some((paths::MACHINE_IMAGES.index(index), image, parent))
        })
    }
}
