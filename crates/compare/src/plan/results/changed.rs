//! The result of comparing one object.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::codes;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;

use super::overrides::OverrideEffects;
use crate::impact::{
    FlavorEdit, Impact, ImpactCause, ImpactEntryKind, ImpactKind, ObjectImpact, ProfileLoss,
    ProfileOutline, ReleaseImpact, ShootRisk, ShootUpdate,
};
use crate::plan::results::edited_value::FieldEdit;
use crate::plan::results::merged_profiles::{MergeOnDemand, MergedProfiles};
use crate::plan::{OpenQuestion, ProjectEffects, ShootHazards};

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

codes!(ChangeState {
    Self::Added => "added",
    Self::Removed => "removed",
    Self::Changed => "changed",
    Self::Renamed => "renamed",
    Self::Same => "parent",
});

/// An added, removed or modified object, with its impacts.
#[derive(Debug)]
#[non_exhaustive]
pub struct ChangedObject<'a> {
    /// The new object, or the old one if it is removed.
    pub item: &'a DecodedObject<'a>,
    /// How the object changes.
    pub state: ChangeState,
    /// The old and the new effective profile, for a CloudProfile that is in both revisions.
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
    /// The harm that the change of this object does to Shoots.
    #[doc(hidden)]
    pub risks: Vec<ShootRisk<'a>>,
    /// The maintenance updates that the change of this object schedules.
    pub(crate) updates: Vec<ShootUpdate<'a>>,
    /// The other effects of the versions that the change releases, which no risk or update states.
    pub(crate) releases: Vec<ReleaseImpact<'a>>,
    /// What machine types lose, including those of unchanged children. Each rules out a green verdict.
    pub(crate) losses: Vec<ProfileLoss<'a>>,
    /// The new revision, for a profile that is in both.
    #[doc(hidden)]
    pub profile: Option<ProfileOutline>,
    /// Set for an edited CloudProfile.
    #[doc(hidden)]
    pub projects: ProjectEffects<'a>,
    /// Set for an added or edited NamespacedCloudProfile.
    #[doc(hidden)]
    pub overrides: OverrideEffects<'a>,
    /// The old revision of the object.
    pub(crate) previous: Option<&'a DecodedObject<'a>>,
    /// Set for an added or edited NamespacedCloudProfile. See [`Self::with_profiles`].
    #[doc(hidden)]
    pub child: Option<&'a dyn MergeOnDemand>,
    /// The names of the flavors in the edits of `capabilityFlavors`.
    #[doc(hidden)]
    pub flavor_edits: Vec<FlavorEdit<'a>>,
    pub(crate) uncertain_risks: Vec<UncertainRisks<'a>>,
    /// The edited fields whose effect is not analyzed.
    #[doc(hidden)]
    pub unanalyzed: Vec<FieldEdit>,
    /// The other edited fields that neither a change nor the node plan describes.
    #[doc(hidden)]
    pub other_edits: Vec<FieldEdit>,
    /// Set for an accepted update of a Shoot.
    pub(crate) hazards: Option<ShootHazards<'a>>,
    /// Whether the node plan has an entry for the modification of this object.
    pub(crate) affects_nodes: bool,
    /// The source line of the object's name, if that is in rendered text.
    pub(crate) origin: Option<Place>,
}

/// Harm that depends on something unknown, such as the missing NamespacedCloudProfile of a Shoot.
#[derive(Debug)]
pub(crate) struct UncertainRisks<'a> {
    pub risks: Vec<ShootRisk<'a>>,
    /// Stays open unless the policy accepts the risks.
    pub question: OpenQuestion,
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
            risks: Vec::new(),
            updates: Vec::new(),
            releases: Vec::new(),
            losses: Vec::new(),
            profile: None,
            projects: ProjectEffects::default(),
            overrides: OverrideEffects::default(),
            previous: None,
            child: None,
            flavor_edits: Vec::new(),
            uncertain_risks: Vec::new(),
            unanalyzed: Vec::new(),
            other_edits: Vec::new(),
            hazards: None,
            affects_nodes: false,
            origin: None,
        }
    }

    pub(crate) fn set_impact(&mut self, impact: ObjectImpact<'a>) {
        self.impacts = impact.changes;
        self.profile = impact.profile;
        self.risks = impact.risks;
        self.updates = impact.updates;
        self.releases = impact.releases;
        self.losses = impact.losses;
        self.flavor_edits = impact.flavor_edits;
    }

    /// The location of the object's name in a source file.
    #[doc(hidden)]
    pub fn place(&self) -> Place {
        self.origin.unwrap_or_else(|| self.item.name_at())
    }

    /// Whether the API server drops a version that the change adds to a NamespacedCloudProfile.
    #[must_use]
    pub fn drops_versions(&self) -> bool {
        self.overrides.dropped.has_versions()
    }

    #[doc(hidden)]
    pub fn is_shoot(&self) -> bool {
        self.item.object.kind == ObjectKind::Shoot
    }

    /// Whether `machineCapabilities` gains or loses something, which explains edits all over a profile.
    #[doc(hidden)]
    pub fn redefines_capabilities(&self) -> bool {
        self.impacts.iter().any(|change| {
            change.kind() == ImpactKind::Vocabulary
                && change.causes != [ImpactCause::ReorderedVocabulary]
        })
    }

    pub(crate) fn has_impact(&self) -> bool {
        !(self.impacts.is_empty()
            && self.risks.is_empty()
            && self.updates.is_empty()
            && self.losses.is_empty()
            && self.releases.is_empty())
    }

    /// Calls `visit` with the effective profiles. A child is merged again for each call.
    #[doc(hidden)]
    pub fn with_profiles<R>(
        &self,
        visit: impl FnOnce(MergedProfiles<'_>) -> Option<R>,
    ) -> Option<R> {
        if let Some([old, new]) = self.profiles {
            return visit(Revisions::new(Some(old), Some(new)));
        }
        let mut visit = Some(visit);
        let mut result = None;
        self.child?.merge(&mut |profiles| result = visit.take().and_then(|visit| visit(profiles)));
        result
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
    pub(crate) fn may_affect_users(&self) -> bool {
        let may_affect = |change: &Impact<'_>| match change.kind() {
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
            && (self.state == ChangeState::Removed || self.impacts.iter().any(may_affect))
    }

    /// Whether the profile is removed while it is still referenced.
    #[must_use]
    pub fn is_removed_in_use(&self) -> bool {
        self.state == ChangeState::Removed && !self.lost.is_empty()
    }
}
