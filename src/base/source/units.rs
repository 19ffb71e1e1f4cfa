//! Describes which objects a deployer applies together, and how.
//!
//! Deployers translate their own objects, fields and annotations into these types, so that the
//! simulated apply knows no deployer by name.

use crate::base::deployment::{ApplyMode, OwnedObjectKey};
use crate::base::source::Place;

/// The units of a landscape in two revisions. An object that is in no unit is applied in the
/// landscape's mode and in any order, and is deleted together with its manifest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LandscapeUnits {
    pub old: Vec<ApplyUnit>,
    pub new: Vec<ApplyUnit>,
}

/// Identifies a unit in both revisions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct UnitId {
    /// The kind of the deployer's object, such as `HelmRelease`.
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
}

/// What one Flux Kustomization, HelmRelease or Argo CD Application applies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ApplyUnit {
    pub id: UnitId,
    /// The deployer's object.
    pub definition: Option<Place>,
    /// With [`ApplyMode::Flux`], nothing in the unit is applied unless a dry run of all of it succeeds.
    pub mode: ApplyMode,
    /// The units that must have applied the same revision completely before this one starts. Units
    /// without Gardener objects are listed too, because they can be links in a chain.
    pub after: Vec<UnitId>,
    /// Whether the unit applies and deletes nothing.
    pub is_suspended: bool,
    /// Whether removing or renaming the unit deletes its objects.
    pub deletes_on_removal: bool,
    /// Whether the unit reapplies its manifests as soon as a stored object differs from them.
    pub heals_drift: bool,
    /// The CloudProfiles, NamespacedCloudProfiles and Shoots.
    pub members: Vec<UnitMember>,
}

/// How a unit treats one of its objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UnitMember {
    pub key: OwnedObjectKey,
    /// Overrides the mode of the unit.
    pub mode: Option<ApplyMode>,
    /// Lower waves are applied first, and a rejection in one blocks the later ones.
    pub wave: i64,
    pub updates: UpdatePolicy,
    /// Whether the object is deleted when the unit no longer has its manifest.
    pub is_pruned: bool,
    /// JSON pointers to the fields of an existing object that keep their stored values. A segment
    /// `*` stands for every item of a list.
    pub kept_fields: Vec<String>,
}

/// Which requests a unit sends for an object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum UpdatePolicy {
    #[default]
    CreateAndUpdate,
    CreateOnly,
    Never,
}
