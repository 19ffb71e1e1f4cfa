//! Lets the unchanged children of a CloudProfile share the work on what they inherit.

use std::sync::OnceLock;

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, SHOOT_RELEVANT_FIELDS,
};
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::matching::Matcher;

use crate::impact::{ImageResults, ProfileRevision};
use crate::plan::pairs::inherited::child_entries;

/// The results that the children of one parent share.
pub(super) struct SiblingResults<'a> {
    /// How the flavor map of the children without images and machine types changes.
    images: OnceLock<Option<ImageResults<'a>>>,
    /// What `images` refers to.
    profiles: OnceLock<Option<Revisions<EffectiveProfile<'a>>>>,
    matchers: OnceLock<Revisions<Matcher<'a, 'a>>>,
}

impl<'a> SiblingResults<'a> {
    pub(super) fn new() -> Self {
        Self { profiles: OnceLock::new(), images: OnceLock::new(), matchers: OnceLock::new() }
    }

    /// Returns `None` if the images or machine types of `child` are not those of its parent. For
    /// the first child that has them, `merge` supplies a copy that lasts.
    pub(super) fn find_images(
        &'a self,
        child: Revisions<&EffectiveProfile<'_>>,
        merge: impl FnOnce() -> Option<Revisions<EffectiveProfile<'a>>>,
        edits: &ProfileEdits<'a>,
        now: Time,
    ) -> Option<&'a ImageResults<'a>> {
        let compute = || {
            let profiles = self.profiles.get_or_init(merge).as_ref()?.as_ref();
            let build = || profiles.map(|effective| Matcher::new(&effective.profile));
            let matchers = self.matchers.get_or_init(build).as_ref();
            let revisions = Revisions::from_fn(|side| {
                ProfileRevision::new(profiles[side], matchers[side], now)
            });
            Some(ImageResults::new(revisions.as_ref(), edits, now))
        };
        child.into_iter().all(has_same_images).then(|| self.images.get_or_init(compute))?.as_ref()
    }
}

fn has_provider_config(child: &DecodedObject<'_>) -> bool {
    child.cursor().field("spec").field("providerConfig").is_set()
}

/// The child may extend Kubernetes versions, and add volume types or limits.
fn has_same_images(child: &EffectiveProfile<'_>) -> bool {
    let parent = child.parent.and_then(|parent| parent.body.profile());
    let has_same_kubelets = parent.is_some_and(|parent| {
        let inherited = parent.kubernetes_versions.iter().map(|entry| *entry.version);
        inherited.eq(child.profile.kubernetes_versions.iter().map(|entry| *entry.version))
    });
    has_same_kubelets
        && !has_provider_config(child.item)
        && child_entries(child.item).is_empty()
        && child.unsettled(SHOOT_RELEVANT_FIELDS).is_none()
        && child.unsettled(IMAGE_REFERENCE_FIELDS).is_none()
}
