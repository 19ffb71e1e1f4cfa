//! The result of comparing one object.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::object::ObjectKind;
use crate::compare::impact::{Change, Impact, ImpactEntryKind, ImpactKind};

/// How a change affects an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChangeState {
    /// The object is only in the new revision.
    Added,
    /// The object is only in the old revision.
    Removed,
    /// The object's content differs.
    Changed,
    /// The object is new, and is compared with the only old object of its kind, which has a
    /// different name.
    Renamed,
    /// The object is unchanged, but its parent changes.
    Same,
}

/// An added, removed or modified object, with its impacts.
#[derive(Debug)]
pub struct ChangedObject<'a> {
    /// The new object, or the old one if it is removed.
    pub item: &'a DecodedObject<'a>,
    /// How the object changes.
    pub state: ChangeState,
    /// The old and the new effective profile, for a profile that is in both revisions.
    pub profiles: Option<[&'a EffectiveProfile<'a>; 2]>,
    /// Whether another object in the input has the same kind and name.
    pub has_namesake: bool,
    /// The old object, if it has a different name.
    pub other: Option<&'a DecodedObject<'a>>,
    /// The objects that still reference the removed or renamed profile.
    pub lost: DanglingReferences<'a>,
    /// Whether some image versions lack the flavors that creating the profile would require.
    pub lacks_flavors: bool,
    /// The changed fields whose effect is not analyzed.
    pub not_judged: Vec<String>,
    /// The effects on Shoots.
    pub impacts: Vec<Impact<'a>>,
}

impl<'a> ChangedObject<'a> {
    /// An object without profiles or impacts.
    pub(crate) fn new(item: &'a DecodedObject<'a>, state: ChangeState, has_namesake: bool) -> Self {
        Self {
            item,
            state,
            profiles: None,
            has_namesake,
            other: None,
            lost: DanglingReferences::default(),
            lacks_flavors: false,
            not_judged: Vec::new(),
            impacts: Vec::new(),
        }
    }
}

/// The objects that still reference a removed profile.
#[derive(Clone, Debug, Default)]
pub struct DanglingReferences<'a> {
    /// The Shoots. The profile's finalizer blocks its deletion while there are any.
    pub shoots: Vec<&'a DecodedObject<'a>>,
    /// NamespacedCloudProfiles, which lose their parent.
    pub children: Vec<&'a DecodedObject<'a>>,
}

impl<'a> DanglingReferences<'a> {
    /// Whether nothing references the profile.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.shoots.is_empty() && self.children.is_empty()
    }

    /// The Shoots, then the NamespacedCloudProfiles.
    pub fn all(&self) -> impl Iterator<Item = &'a DecodedObject<'a>> {
        self.shoots.iter().chain(&self.children).copied()
    }
}

impl ChangedObject<'_> {
    /// Whether the verdict or the impacts may depend on the objects that use this profile.
    pub(crate) fn may_affect_users(&self, changes: &[Change<'_>]) -> bool {
        let may_affect = |change: &Change<'_>| match change.kind() {
            // No node runs an image that does not boot.
            _ if change.is_repair => false,
            ImpactKind::Impossible
            | ImpactKind::NoArtifact
            | ImpactKind::Incompatible
            | ImpactKind::Removed
            | ImpactKind::Changed
            | ImpactKind::Format
            | ImpactKind::Vocabulary => true,
            // A NamespacedCloudProfile may define an image of this name.
            ImpactKind::Added => change.list() == Some(ImpactEntryKind::MachineImage),
            _ => false,
        };
        self.item.object.kind != ObjectKind::Shoot
            && (self.state == ChangeState::Removed || changes.iter().any(may_affect))
    }

    /// Whether the profile is removed while it is still referenced.
    #[must_use]
    pub fn is_removed_in_use(&self) -> bool {
        self.state == ChangeState::Removed && !self.lost.is_empty()
    }
}
