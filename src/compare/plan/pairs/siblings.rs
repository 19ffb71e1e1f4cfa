//! Lets the unchanged children of a CloudProfile share the work on what they inherit.

use std::sync::OnceLock;

use crate::analysis::forecast::ProfileEdits;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, SHOOT_RELEVANT_FIELDS,
};
use crate::analysis::resolution::parents::ParentProfile;
use crate::base::memo::Memo;
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::compare::impact::{ImageResults, ProfileRevision, ProviderResults, ReferencingShoot};
use crate::compare::plan::pairs::inherited::child_entries;
use crate::gardener::matching::Matcher;

pub(super) struct UnchangedChild<'a> {
    pub items: Revisions<&'a DecodedObject<'a>>,
    /// The Shoots that reference it in both revisions.
    pub users: Vec<ReferencingShoot<'a>>,
    /// Whether another object of the same revision has this kind and name.
    pub has_namesake: bool,
}

impl UnchangedChild<'_> {
    /// Whether it may use the merge of a sibling. The locations in two revisions of its file cannot
    /// be translated.
    pub(super) fn may_share(&self) -> bool {
        self.items.old.object_id() == self.items.new.object_id()
    }
}

/// The results that the children of one parent share.
pub(super) struct SiblingResults<'a> {
    pub parent_matchers: Revisions<Matcher<'a, 'a>>,
    images: OnceLock<InheritedImages<'a>>,
    /// What `images` refers to.
    profiles: OnceLock<Revisions<EffectiveProfile<'a>>>,
    matchers: OnceLock<Revisions<Matcher<'a, 'a>>>,
    provider: ProviderResults,
}

/// The flavor map of the children without images and machine types, and how it changes.
pub(super) struct InheritedImages<'a> {
    pub matchers: Revisions<&'a Matcher<'a, 'a>>,
    pub results: ImageResults<'a>,
}

impl<'a> SiblingResults<'a> {
    pub(super) fn new(parents: Revisions<&'a ParentProfile<'a>>) -> Self {
        Self {
            parent_matchers: parents.map(|parent| Matcher::new(&parent.profile)),
            profiles: OnceLock::new(),
            images: OnceLock::new(),
            matchers: OnceLock::new(),
            provider: Revisions::from_fn(|_| Memo::new()),
        }
    }

    /// Returns `None` if `child` has a `providerConfig` of its own.
    pub(super) fn find_provider_results(
        &self,
        child: &Revisions<EffectiveProfile<'_>>,
    ) -> Option<&ProviderResults> {
        (!has_provider_config(child.new.item)).then_some(&self.provider)
    }

    /// Returns `None` if the images or machine types of `child` are not those of its parent. For
    /// the first child that has them, `merge` supplies a copy that lasts.
    pub(super) fn find_images(
        &'a self,
        child: &Revisions<EffectiveProfile<'_>>,
        merge: impl FnOnce() -> Revisions<EffectiveProfile<'a>>,
        edits: &ProfileEdits<'a>,
        now: Time,
    ) -> Option<&'a InheritedImages<'a>> {
        let compute = || {
            let profiles = self.profiles.get_or_init(merge).as_ref();
            let build = || profiles.map(|effective| Matcher::new(&effective.profile));
            let matchers = self.matchers.get_or_init(build).as_ref();
            let revisions = Revisions::from_fn(|side| {
                ProfileRevision::new(profiles[side], matchers[side], now)
            });
            InheritedImages { matchers, results: ImageResults::new(revisions.as_ref(), edits, now) }
        };
        child.iter().all(has_same_images).then(|| self.images.get_or_init(compute))
    }
}

pub(super) fn has_provider_config(child: &DecodedObject<'_>) -> bool {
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
