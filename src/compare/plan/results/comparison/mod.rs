//! Everything that a comparison finds. [`Diff`] is the part that the library exposes.

mod locations;

use std::ops::Deref;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::shoot_counts::ShootCounts;
use crate::apply::Decisions;
use crate::base::model::object::ObjectKind;
use crate::base::reported::Reported;
use crate::base::revisions::Revisions;
use crate::base::source::Place;
use crate::compare::impact::{
    Change, FlavorEdit, ImpactCause, ImpactKind, ObjectImpact, ProfileLoss, ProfileOutline,
    ReleaseImpact, ShootRisk, ShootUpdate,
};
use crate::compare::plan::NeighborHazard;
use crate::compare::plan::ProjectEffects;
use crate::compare::plan::results::diagnostics::Diagnostics;
use crate::compare::plan::results::edited_value::FieldEdit;
use crate::compare::plan::results::merged_profiles::{MergeOnDemand, MergedProfiles};
use crate::compare::plan::{ChangedObject, Diff, NodePlan, OpenQuestion, ShootHazards};

/// The result of comparing two revisions.
#[derive(Debug)]
pub(crate) struct Comparison<'a> {
    pub diff: Diff<'a>,
    /// The working form of `diff.refused`.
    pub rejections: Vec<Reported>,
    /// The working form of `diff.unreadable`.
    pub unreadable: Vec<Reported>,
    /// The typed form of `diff.unchecked` and `diff.notes`.
    pub diagnostics: Diagnostics,
    pub decisions: Decisions,
    /// One entry for each of `diff.objects`.
    pub details: Vec<ObjectDetails<'a>>,
    /// The Shoots of the new revision. Unknown if a caller of the library has only the `diff`.
    pub coverage: Option<ShootCounts>,
    pub nodes: NodePlan<'a>,
    /// Only `check` compares the objects of other kinds.
    pub neighbor_hazards: Vec<NeighborHazard>,
}

/// What a [`ChangedObject`] holds only as text, or not at all.
#[derive(Debug, Default)]
pub(crate) struct ObjectDetails<'a> {
    /// The object's released impacts are derived from these.
    pub changes: Vec<Change<'a>>,
    /// The harm that the change of this object does to Shoots.
    pub risks: Vec<ShootRisk<'a>>,
    /// The maintenance updates that the change of this object schedules.
    pub updates: Vec<ShootUpdate<'a>>,
    /// What the released versions do besides, unless a risk or the timeline states it.
    pub releases: Vec<ReleaseImpact<'a>>,
    /// What machine types lose, including those of unchanged children. Each rules out a green verdict.
    pub losses: Vec<ProfileLoss<'a>>,
    /// The new revision, for a profile that is in both.
    pub profile: Option<ProfileOutline>,
    /// Set for an edited CloudProfile.
    pub projects: ProjectEffects<'a>,
    /// The old revision of the object.
    pub previous: Option<&'a DecodedObject<'a>>,
    /// Set for an added or edited NamespacedCloudProfile. See [`Self::with_profiles`].
    pub child: Option<&'a dyn MergeOnDemand>,
    /// The names of the flavors in the edits of `capabilityFlavors`.
    pub flavor_edits: Vec<FlavorEdit<'a>>,
    pub uncertain_risks: Vec<UncertainRisks<'a>>,
    /// The edited fields whose effect is not analyzed.
    pub unanalyzed: Vec<FieldEdit>,
    /// The other edited fields that neither a change nor the node plan describes.
    pub other_edits: Vec<FieldEdit>,
    /// Set for an accepted update of a Shoot.
    pub hazards: Option<ShootHazards<'a>>,
    /// Whether the node plan has an entry for the modification of this object.
    pub affects_nodes: bool,
    /// Whether it is an edited profile, and the input has no Shoots from its landscape.
    pub lacks_shoots: bool,
    /// The source line of the object's name, if that is in rendered text.
    pub origin: Option<Place>,
}

/// Harm that depends on something unknown, such as the missing NamespacedCloudProfile of a Shoot.
#[derive(Debug)]
pub(crate) struct UncertainRisks<'a> {
    pub risks: Vec<ShootRisk<'a>>,
    /// Stays open unless the policy accepts the risks.
    pub question: OpenQuestion,
}

impl<'a> From<ObjectImpact<'a>> for ObjectDetails<'a> {
    fn from(impact: ObjectImpact<'a>) -> Self {
        Self {
            changes: impact.changes,
            profile: impact.profile,
            risks: impact.risks,
            updates: impact.updates,
            releases: impact.releases,
            losses: impact.losses,
            flavor_edits: impact.flavor_edits,
            ..Self::default()
        }
    }
}

impl ObjectDetails<'_> {
    /// Whether `machineCapabilities` gains or loses something, which explains edits all over a profile.
    pub(crate) fn redefines_capabilities(&self) -> bool {
        self.changes.iter().any(|change| {
            change.kind() == ImpactKind::Vocabulary
                && change.causes != [ImpactCause::ReorderedVocabulary]
        })
    }

    pub(crate) fn has_impact(&self) -> bool {
        !(self.changes.is_empty()
            && self.risks.is_empty()
            && self.updates.is_empty()
            && self.losses.is_empty()
            && self.releases.is_empty())
    }

    /// Calls `visit` with the effective profiles of `object`. A child is merged again for each call.
    pub(crate) fn with_profiles<R>(
        &self,
        object: &ChangedObject<'_>,
        visit: impl FnOnce(MergedProfiles<'_>) -> Option<R>,
    ) -> Option<R> {
        if let Some([old, new]) = object.profiles {
            return visit(Revisions::new(Some(old), Some(new)));
        }
        let mut visit = Some(visit);
        let mut result = None;
        self.child?.merge(&mut |profiles| result = visit.take().and_then(|visit| visit(profiles)));
        result
    }
}

/// A changed object with its details.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ComparedObject<'a> {
    object: &'a ChangedObject<'a>,
    pub details: &'a ObjectDetails<'a>,
}

impl<'a> Comparison<'a> {
    pub(crate) fn objects(&'a self) -> impl Iterator<Item = ComparedObject<'a>> {
        let objects = self.diff.objects.iter().zip(&self.details);
        objects.map(|(object, details)| ComparedObject { object, details })
    }
}

impl ComparedObject<'_> {
    /// The location of the object's name in a source file.
    pub(crate) fn place(self) -> Place {
        self.details.origin.unwrap_or_else(|| self.item.name_at())
    }

    pub(crate) fn is_shoot(self) -> bool {
        self.item.object.kind == ObjectKind::Shoot
    }
}

impl<'a> Deref for ComparedObject<'a> {
    type Target = &'a ChangedObject<'a>;

    fn deref(&self) -> &Self::Target {
        &self.object
    }
}
