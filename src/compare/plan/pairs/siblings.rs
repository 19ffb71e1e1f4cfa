//! Groups the unchanged children of a CloudProfile by what they inherit, so that they can share work.

use std::collections::HashMap;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, SHOOT_RELEVANT_FIELDS,
};
use crate::base::memo::Memo;
use crate::base::revisions::Revisions;
use crate::compare::impact::{ImageResults, ProviderResults, SharedResults};
use crate::compare::plan::pairs::inherited::child_entries;

/// Both revisions of a parent.
type Family<'a> = Revisions<ObjectId<'a>>;

/// What an unchanged child without a `providerConfig` of its own takes from its parent.
#[derive(Clone, Copy)]
pub(super) struct Inheritance<'a> {
    family: Family<'a>,
    /// Whether it also has exactly the parent's images and machine types, and no other Kubernetes
    /// versions. It may extend those, and add volume types or limits.
    has_same_images: bool,
}

impl<'a> Inheritance<'a> {
    pub(super) fn new(child: Revisions<&EffectiveProfile<'a>>) -> Option<Self> {
        let parents = child.map(|profile| profile.parent).transpose()?;
        let family = parents.map(DecodedObject::object_id);
        let has_config = child.new.item.cursor().field("spec").field("providerConfig").is_set();
        (!has_config)
            .then(|| Self { family, has_same_images: child.into_iter().all(has_same_images) })
    }

    /// Children with the same key have the same images and machine types.
    pub(super) fn image_key(self) -> Option<Family<'a>> {
        self.has_same_images.then_some(self.family)
    }
}

fn has_same_images(child: &EffectiveProfile<'_>) -> bool {
    let parent = child.parent.and_then(|parent| parent.body.profile());
    let has_same_kubelets = parent.is_some_and(|parent| {
        let inherited = parent.kubernetes_versions.iter().map(|entry| *entry.version);
        inherited.eq(child.profile.kubernetes_versions.iter().map(|entry| *entry.version))
    });
    has_same_kubelets
        && child_entries(child.item).is_empty()
        && child.unsettled(SHOOT_RELEVANT_FIELDS).is_none()
        && child.unsettled(IMAGE_REFERENCE_FIELDS).is_none()
}

/// The results that the children of each parent share.
pub(super) struct SiblingResults<'a>(HashMap<Family<'a>, (ImageResults<'a>, ProviderResults<'a>)>);

impl<'a> SiblingResults<'a> {
    pub(super) fn new(children: impl Iterator<Item = Inheritance<'a>>) -> Self {
        let empty = || (ImageResults::default(), Revisions::from_fn(|_| Memo::new()));
        Self(children.map(|child| (child.family, empty())).collect())
    }

    pub(super) fn get(&self, child: Inheritance<'a>) -> SharedResults<'_, 'a> {
        let Some((images, provider)) = self.0.get(&child.family) else {
            return SharedResults::default();
        };
        SharedResults {
            spec: None,
            images: child.has_same_images.then_some(images),
            provider: Some(provider),
        }
    }
}
