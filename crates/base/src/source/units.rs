//! Describes which objects a deployer applies together, and how.
//!
//! Deployers translate their own objects, fields and annotations into these types, so that the
//! simulated apply knows no deployer by name.

use std::collections::{HashMap, HashSet};
use std::fmt;

use crate::deployment::{ApplyMode, OwnedObjectKey};
use crate::source::{Place, Sources};

/// The units of a landscape in two revisions. An object that is in no unit is applied in the
/// landscape's mode and in any order, and is deleted together with its manifest.
#[derive(Clone, Debug, Default)]
pub struct LandscapeUnits {
    /// `None` if only one revision was loaded.
    pub old: Option<RevisionUnits>,
    pub new: RevisionUnits,
}

/// Identifies a unit in both revisions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct UnitId {
    /// The kind of the deployer's object, such as `HelmRelease`.
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
}

impl fmt::Display for UnitId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.namespace.is_empty() { "" } else { "/" };
        let namespace = self.namespace.escape_debug();
        let name = self.name.escape_debug();
        write!(f, "{} `{namespace}{separator}{name}`", self.kind)
    }
}

/// The cluster that a unit names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub name: String,
    /// Two names are two clusters, but an address may belong to any.
    pub is_address: bool,
    /// The path of the file that defines the unit.
    pub file: String,
}

/// What one Flux Kustomization, HelmRelease or Argo CD Application applies.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent settings")]
pub struct ApplyUnit {
    pub id: UnitId,
    /// The object that generates the unit, such as an ApplicationSet. The unit is deleted with it.
    pub generator: Option<UnitId>,
    /// Whether the generator keeps the units that it no longer generates.
    pub generator_keeps_units: bool,
    pub destination: Option<Destination>,
    /// The deployer's object.
    pub definition: Option<Place>,
    /// With [`ApplyMode::Flux`], nothing in the unit is applied unless a dry run of all of it succeeds.
    pub mode: ApplyMode,
    /// The units that must have applied the same revision completely before this one starts. Units
    /// without Gardener objects are listed too, because they can be links in a chain.
    pub after: Vec<UnitId>,
    /// Whether the unit applies and deletes nothing.
    pub is_suspended: bool,
    /// Whether the unit deletes the objects whose manifests it no longer has.
    pub prunes: bool,
    /// Whether removing or renaming the unit deletes its objects.
    pub deletes_on_removal: bool,
    /// Whether the unit reapplies its manifests as soon as a stored object differs from them.
    pub heals_drift: bool,
    /// The CloudProfiles, NamespacedCloudProfiles and Shoots.
    pub members: Vec<UnitMember>,
    /// The objects that a Shoot can refer to, such as ConfigMaps.
    pub neighbors: Vec<UnitMember>,
}

impl ApplyUnit {
    /// Identifies the object in the repository that the unit comes from.
    pub fn owner(&self) -> &UnitId {
        self.generator.as_ref().unwrap_or(&self.id)
    }

    /// Whether `other` is this unit in another revision, and is not deleted and created in between.
    pub fn is_same(&self, other: &Self) -> bool {
        self.id == other.id && self.generator == other.generator
    }

    /// Stands for the deployer's object that applies a directory, if that is not in the repository.
    pub fn for_directory(path: &str, mode: ApplyMode) -> Self {
        Self {
            id: UnitId { kind: "the deployer of", namespace: String::new(), name: path.to_owned() },
            generator: None,
            generator_keeps_units: false,
            destination: None,
            definition: None,
            mode,
            after: Vec::new(),
            is_suspended: false,
            prunes: true,
            deletes_on_removal: true,
            heals_drift: false,
            members: Vec::new(),
            neighbors: Vec::new(),
        }
    }
}

/// How a unit treats one of its objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnitMember {
    pub key: OwnedObjectKey,
    /// Overrides the mode of the unit.
    pub mode: Option<ApplyMode>,
    /// Lower waves are applied first, and a rejection in one blocks the later ones.
    pub wave: i64,
    pub updates: UpdatePolicy,
    /// False if the object is exempt from [`ApplyUnit::prunes`].
    pub is_pruned: bool,
    /// True if the object is exempt from [`ApplyUnit::deletes_on_removal`].
    pub outlives_unit: bool,
    /// JSON pointers to the fields of an existing object that keep their stored values. A segment
    /// `*` stands for every item of a list.
    pub kept_fields: Vec<String>,
    /// Pointers to the fields that are applied in a sync, but whose edits do not start one.
    pub unwatched_fields: Vec<String>,
    /// Whether a sync that another object starts leaves this one out.
    pub is_synced_alone: bool,
}

impl UnitMember {
    /// Describes an object for which its unit makes no exception.
    pub fn new(key: OwnedObjectKey) -> Self {
        Self {
            key,
            mode: None,
            wave: 0,
            updates: UpdatePolicy::default(),
            is_pruned: true,
            outlives_unit: false,
            kept_fields: Vec::new(),
            unwatched_fields: Vec::new(),
            is_synced_alone: false,
        }
    }
}

/// Which requests a unit sends for an object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UpdatePolicy {
    #[default]
    CreateAndUpdate,
    CreateOnly,
    Never,
}

/// An object, together with its unit.
#[derive(Clone, Copy, Debug)]
pub struct Membership<'u> {
    pub unit: &'u ApplyUnit,
    pub member: &'u UnitMember,
}

impl Membership<'_> {
    /// Whether the manifest is sent for an object that exists.
    pub fn is_updated(self) -> bool {
        !self.unit.is_suspended && self.member.updates == UpdatePolicy::CreateAndUpdate
    }

    pub fn is_created(self) -> bool {
        !self.unit.is_suspended && self.member.updates != UpdatePolicy::Never
    }

    fn mode(self) -> ApplyMode {
        self.member.mode.unwrap_or(self.unit.mode)
    }
}

/// The units of one revision.
#[derive(Clone, Debug, Default)]
pub struct RevisionUnits {
    units: Vec<ApplyUnit>,
    by_id: HashMap<UnitId, usize>,
    /// The positions of the units that have an object, each with its position among their members
    /// and neighbors.
    by_object: HashMap<OwnedObjectKey, Vec<(usize, usize)>>,
    has_members: bool,
}

impl RevisionUnits {
    pub fn new(units: Vec<ApplyUnit>) -> Self {
        let mut index = Self::default();
        for (position, unit) in units.iter().enumerate() {
            index.by_id.insert(unit.id.clone(), position);
            index.has_members |= !unit.members.is_empty();
            for (number, member) in unit.members.iter().chain(&unit.neighbors).enumerate() {
                let places = index.by_object.entry(member.key.clone()).or_default();
                places.push((position, number));
            }
        }
        Self { units, ..index }
    }

    pub fn is_empty(&self) -> bool {
        !self.has_members
    }

    pub fn get(&self, id: &UnitId) -> Option<&ApplyUnit> {
        self.units.get(*self.by_id.get(id)?)
    }

    pub fn memberships(&self) -> impl Iterator<Item = Membership<'_>> {
        self.units
            .iter()
            .flat_map(|unit| unit.members.iter().map(move |member| Membership { unit, member }))
    }

    /// Lists the units that have an object. Several may include the same profile.
    pub fn find_all(&self, key: &OwnedObjectKey) -> Vec<Membership<'_>> {
        let places = self.by_object.get(key).into_iter().flatten();
        let to_membership = |&(position, number): &(usize, usize)| {
            let unit: &ApplyUnit = &self.units[position];
            let member = unit
                .members
                .get(number)
                .unwrap_or_else(|| &unit.neighbors[number - unit.members.len()]);
            Membership { unit, member }
        };
        places.map(to_membership).collect()
    }

    /// Returns the unit of an object, preferring one that updates it.
    pub fn find(&self, key: &OwnedObjectKey) -> Option<Membership<'_>> {
        self.find_all(key)
            .into_iter()
            .min_by_key(|found| (!found.is_updated(), !found.is_created()))
    }

    /// Lists the units that `unit` waits for, directly or not. In a cycle, that includes itself.
    pub fn list_dependencies<'u>(&'u self, unit: &'u ApplyUnit) -> Vec<&'u ApplyUnit> {
        let mut found = Vec::new();
        let mut seen = HashSet::new();
        let mut pending: Vec<&UnitId> = unit.after.iter().rev().collect();
        while let Some(id) = pending.pop() {
            if let Some(dependency) = self.get(id)
                && seen.insert(id)
            {
                found.push(dependency);
                pending.extend(dependency.after.iter().rev());
            }
        }
        found
    }
}

impl LandscapeUnits {
    pub fn is_empty(&self) -> bool {
        self.new.is_empty() && self.old.as_ref().is_none_or(RevisionUnits::is_empty)
    }

    /// Whether a unit of the old revision deletes an object once it no longer has its manifest.
    pub fn deletes(&self, old: Membership<'_>) -> bool {
        let successor = self.new.get(&old.unit.id);
        let keeps_unit = |sibling: &ApplyUnit| {
            sibling.generator_keeps_units && sibling.generator == old.unit.generator
        };
        match successor.filter(|unit| unit.is_same(old.unit)) {
            Some(unit) => unit.prunes && !unit.is_suspended && old.member.is_pruned,
            None if self.new.units.iter().any(keeps_unit) => false,
            None => old.unit.deletes_on_removal && !old.member.outlives_unit,
        }
    }

    /// Whether a unit has or had the object, and none sends an update for it.
    pub fn withholds_updates(&self, key: &OwnedObjectKey) -> bool {
        match self.new.find(key) {
            Some(found) => !found.is_updated(),
            None => self.old.iter().any(|old| old.find(key).is_some()),
        }
    }
}

impl Sources {
    /// Returns how an object is applied: in the selected mode, or else in that of its unit.
    #[doc(hidden)]
    pub fn apply_mode(&self, key: impl FnOnce() -> OwnedObjectKey) -> ApplyMode {
        let deployment = self.deployment();
        let is_selected =
            !deployment.is_apply_mode_assumed || deployment.apply_mode != ApplyMode::default();
        if is_selected || self.units.new.is_empty() {
            return deployment.apply_mode;
        }
        let found = self.units.new.find(&key());
        found.map_or(deployment.apply_mode, Membership::mode)
    }

    /// Returns the mode of the landscape's first profile.
    #[doc(hidden)]
    pub fn profile_apply_mode(&self) -> ApplyMode {
        let mut keys = self.units.new.memberships().map(|found| &found.member.key);
        match keys.find(|key| !key.is_shoot()) {
            Some(key) => self.apply_mode(|| key.clone()),
            None => self.deployment().apply_mode,
        }
    }
}
