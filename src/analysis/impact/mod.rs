//! Computes how a change affects Shoots, beyond what the API server rejects
//! (`docs/gardener/changes.md`). Entries are matched by name, never by position.

mod artifacts;
mod causes;
mod change;
mod codes;
mod compatibility;
mod confirmation;
mod entries;
mod forecasts;
pub(crate) mod harm;
mod merging;
mod pools;
mod properties;
mod rejections;
mod released;
mod revision;
mod risk;
mod risk_messages;
mod shoots;
mod upgrade_paths;
mod users;

use std::borrow::Cow;
use std::fmt;

use crate::base::source::Place;

pub use change::Risk;
pub(crate) use change::{Change, ChangeValue, Lifecycle};
pub(crate) use confirmation::confirm_changes;
pub(crate) use entries::format_lifecycle;
pub(crate) use forecasts::find_shoot_risks;
pub(crate) use merging::ChangeMerger;
pub use released::{ImpactMerger, compare_profiles, compare_shoots};
pub use revision::ProfileRevision;
pub(crate) use risk::ShootRisk;
pub use shoots::ShootRevision;
pub(crate) use shoots::shoot_changes;
pub use users::{AffectedPool, ReferencingShoot};

use crate::base::model::time::Time;
use crate::gardener::maintenance::UpdateFailure;
use crate::gardener::provider::lookup::MissingArtifact;

/// The kind of an impact with its specific details, ordered from most to least severe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImpactDetail<'a> {
    /// Worker pools become invalid.
    Impossible {
        refusal: Option<RejectionScope>,
        /// The cause is the removal of the entry.
        gone: bool,
    },
    /// An image version loses its provider image for a machine type.
    NoArtifact(MissingArtifact, Vec<ArtifactReplacement<'a>>),
    /// An image version becomes incompatible with a machine type.
    Incompatible,
    /// An entry is removed.
    Removed,
    /// A different flavor of an image version is selected.
    Flavor,
    /// A different provider image is selected for all listed machine types. Ordered like `images`.
    Artifact(Vec<ArtifactReplacement<'a>>),
    /// The default version changes.
    Default,
    /// A field of a Shoot or of a profile entry changes.
    Changed,
    /// The next maintenance window has a different result. Holds the reason if its target has no
    /// provider image.
    Maintenance(Option<MissingArtifact>),
    /// A version expires without an upgrade path for some worker pools.
    Stuck(MissingUpgradePath<'a>),
    /// The current or a future classification of a version changes.
    Classification,
    /// The profile switches between the legacy and the capability format.
    Format,
    Vocabulary,
    /// An image version becomes compatible with a machine type.
    Compatible,
    /// An entry is added.
    Added,
}

/// Describes the worker pools that have no upgrade path.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MissingUpgradePath<'a> {
    /// Why there is no version to update to.
    pub fault: UpdateFailure,
    /// Whether only pools with in-place updates are affected.
    pub in_place: bool,
    /// The Kubernetes versions of the affected pools. Empty means all.
    pub kubernetes: Vec<&'a str>,
}

/// The variants of [`ImpactDetail`] without their details, from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImpactKind {
    Impossible,
    NoArtifact,
    Incompatible,
    Removed,
    Flavor,
    Artifact,
    Default,
    Changed,
    Maintenance,
    Stuck,
    Classification,
    Format,
    Vocabulary,
    Compatible,
    Added,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImpactCause {
    /// `machineCapabilities` is added, so the API server converts the profile.
    FirstMigration,
    /// `machineCapabilities` is removed.
    BackToLegacy,
    /// Capabilities or their values are reordered.
    ReorderedVocabulary,
    /// A capability value is removed.
    RemovedValue,
    /// A capability value is added.
    AddedValue,
    /// The flavors or architectures of the image version change.
    ChangedFlavors,
    /// The capabilities or the architecture of the machine type change.
    ChangedMachineType,
    /// The `providerConfig` changes.
    ChangedProviderPart,
    /// The parent of a NamespacedCloudProfile changes.
    ChangedParent,
    /// A machine type or volume type is no longer usable.
    NotUsable,
    /// A zone is removed.
    RemovedZone,
    /// A zone no longer offers a machine type or volume type.
    UnavailableInZone,
    MinimumVolumeSize,
    /// The `kubeletVersionConstraint` of an image version changes, or excludes an upgrade target.
    KubeletConstraint,
    /// The kubelet's reservations use up the machine type's CPU or memory.
    ReservedResources,
    /// Entries are added, removed or reordered.
    ChangedLists,
    /// Another field of an entry changes.
    ChangedEntry,
    ChangedDates,
    /// The `updateStrategy` of an image changes.
    ChangedStrategy,
    /// The CRI, kubelet or in-place update requirements of an image version change.
    ChangedConditions,
    ChangedShoot,
    /// The Shoot's profile changes.
    ChangedProfile,
}

/// The kind of entry that an impact refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImpactEntryKind {
    /// `kubernetes.versions`
    KubernetesVersion,
    /// `machineImages`
    MachineImage,
    /// `machineImages[].versions`
    ImageVersion,
    MachineType,
    /// `volumeTypes`
    VolumeType,
    Region,
    /// `regions[].zones`
    Zone,
    Limit,
    /// `machineCapabilities`
    Capability,
    /// The worker pools of a Shoot.
    WorkerPool,
    /// The profile reference of a Shoot.
    Profile,
    /// The architecture of a worker pool.
    Architecture,
    /// `maintenance.autoUpdate`
    AutoUpdate,
    /// The volumes of a worker pool.
    Volume,
    /// `regions[].accessRestrictions`
    AccessRestriction,
    /// A profile-wide setting, such as `controlPlane.allowZonePinning`.
    Setting,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RejectionScope {
    /// Creating such a worker pool, or switching to it, is rejected. Existing pools are kept.
    NewPools,
    /// Every update of the Shoot is rejected until the worker pool is changed.
    EveryUpdate,
    /// The provider extension's webhook rejects Shoots with such a pool.
    Webhook,
    /// This change of the Shoot is rejected.
    Change,
}

/// The replacement of a provider image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ArtifactReplacement<'a> {
    /// An index into `Impact::images`.
    pub image: usize,
    /// The region. Empty means all regions.
    pub region: &'a str,
    /// The old provider image, if there was one.
    pub before: Option<String>,
    /// The new provider image, if there is one.
    pub after: Option<String>,
}

/// Identifies an entry of a profile or Shoot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ImpactEntry<'a> {
    pub list: ImpactEntryKind,
    /// The image of a version, or the region of a zone or access restriction. Empty otherwise.
    pub of: &'a str,
    pub name: Cow<'a, str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impact<'a> {
    pub what: ImpactDetail<'a>,
    /// The possible causes, most likely first.
    pub causes: Vec<ImpactCause>,
    /// The added, removed or modified entry.
    pub entry: Option<ImpactEntry<'a>>,
    pub machine_types: Vec<&'a str>,
    pub volume_types: Vec<&'a str>,
    /// The affected image versions, for all listed machine types. An empty version means the whole
    /// image.
    pub images: Vec<(&'a str, &'a str)>,
    /// The affected regions. Empty means all.
    pub regions: Vec<&'a str>,
    /// The old value, if any.
    pub before: Option<String>,
    /// The new value, if any.
    pub after: Option<String>,
    /// The location in the old revision.
    pub old: Option<Place>,
    /// The location in the new revision.
    pub new: Option<Place>,
    /// The affected worker pools of the Shoots in the input.
    pub pools: Vec<AffectedPool<'a>>,
}

impl ImpactKind {
    /// All kinds, from most to least severe.
    pub const ALL: [Self; 15] = [
        Self::Impossible,
        Self::NoArtifact,
        Self::Incompatible,
        Self::Removed,
        Self::Flavor,
        Self::Artifact,
        Self::Default,
        Self::Changed,
        Self::Maintenance,
        Self::Stuck,
        Self::Classification,
        Self::Format,
        Self::Vocabulary,
        Self::Compatible,
        Self::Added,
    ];
}

impl<'a> ImpactEntry<'a> {
    pub(crate) fn new(list: ImpactEntryKind, name: impl Into<Cow<'a, str>>) -> Self {
        Self::nested(list, "", name)
    }

    /// An entry that belongs to the image or region `owner`.
    pub(crate) fn nested(
        list: ImpactEntryKind,
        owner: &'a str,
        name: impl Into<Cow<'a, str>>,
    ) -> Self {
        Self {
            list,
            of: owner,
            name: name.into(),
        }
    }
}

/// Prints the name, preceded by the image or region that the entry belongs to.
impl fmt::Display for ImpactEntry<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.of.is_empty() {
            write!(out, "{} ", self.of)?;
        }
        out.write_str(&self.name)
    }
}

impl<'a> Impact<'a> {
    fn new(detail: ImpactDetail<'a>, causes: Vec<ImpactCause>) -> Self {
        Self {
            what: detail,
            causes,
            entry: None,
            machine_types: Vec::new(),
            volume_types: Vec::new(),
            images: Vec::new(),
            regions: Vec::new(),
            before: None,
            after: None,
            old: None,
            new: None,
            pools: Vec::new(),
        }
    }

    /// The kind of the affected entry.
    #[must_use]
    pub fn list(&self) -> Option<ImpactEntryKind> {
        self.entry.as_ref().map(|entry| entry.list)
    }

    #[must_use]
    pub fn kind(&self) -> ImpactKind {
        match &self.what {
            ImpactDetail::Impossible { .. } => ImpactKind::Impossible,
            ImpactDetail::NoArtifact(..) => ImpactKind::NoArtifact,
            ImpactDetail::Incompatible => ImpactKind::Incompatible,
            ImpactDetail::Removed => ImpactKind::Removed,
            ImpactDetail::Flavor => ImpactKind::Flavor,
            ImpactDetail::Artifact(_) => ImpactKind::Artifact,
            ImpactDetail::Default => ImpactKind::Default,
            ImpactDetail::Changed => ImpactKind::Changed,
            ImpactDetail::Maintenance(_) => ImpactKind::Maintenance,
            ImpactDetail::Stuck(_) => ImpactKind::Stuck,
            ImpactDetail::Classification => ImpactKind::Classification,
            ImpactDetail::Format => ImpactKind::Format,
            ImpactDetail::Vocabulary => ImpactKind::Vocabulary,
            ImpactDetail::Compatible => ImpactKind::Compatible,
            ImpactDetail::Added => ImpactKind::Added,
        }
    }

    /// Why the provider image of the current version, or of the maintenance target, is missing.
    #[must_use]
    pub fn missing(&self) -> Option<&MissingArtifact> {
        match &self.what {
            ImpactDetail::NoArtifact(missing, _) | ImpactDetail::Maintenance(Some(missing)) => {
                Some(missing)
            }
            _ => None,
        }
    }

    /// Which requests are rejected after the change.
    #[must_use]
    pub fn rejection_scope(&self) -> Option<RejectionScope> {
        if let ImpactDetail::Impossible { refusal, .. } = self.what {
            return refusal;
        }
        self.missing()?.webhook.map(|_| RejectionScope::Webhook)
    }

    /// The replaced provider images.
    #[must_use]
    pub fn moves(&self) -> &[ArtifactReplacement<'a>] {
        match &self.what {
            ImpactDetail::NoArtifact(_, moves) | ImpactDetail::Artifact(moves) => moves,
            _ => &[],
        }
    }

    fn artifact_replacements_mut(&mut self) -> Option<&mut Vec<ArtifactReplacement<'a>>> {
        match &mut self.what {
            ImpactDetail::NoArtifact(_, moves) | ImpactDetail::Artifact(moves) => Some(moves),
            _ => None,
        }
    }

    #[must_use]
    pub fn missing_upgrade_path(&self) -> Option<&MissingUpgradePath<'a>> {
        match &self.what {
            ImpactDetail::Stuck(item) => Some(item),
            _ => None,
        }
    }

    /// Whether worker pools become invalid because an entry is removed.
    #[must_use]
    pub fn is_removed(&self) -> bool {
        matches!(self.what, ImpactDetail::Impossible { gone: true, .. })
    }

    /// Whether every update of the affected Shoots ends in an internal error. That happens when a
    /// profile with capabilities lacks their machine type.
    #[must_use]
    pub fn fails_updates(&self) -> bool {
        self.is_removed()
            && self.rejection_scope() == Some(RejectionScope::EveryUpdate)
            && self.list() == Some(ImpactEntryKind::MachineType)
    }

    /// The removal of a profile that is still referenced.
    #[must_use]
    pub fn removed(old: Place, pools: Vec<AffectedPool<'a>>) -> Self {
        Self {
            old: Some(old),
            pools,
            ..Self::new(ImpactDetail::Removed, vec![ImpactCause::ChangedLists])
        }
    }
}

/// Compares two revisions of a profile at `now`. `users` are the Shoots that reference it in both.
pub(crate) fn profile_changes<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    users: &[ReferencingShoot<'a>],
    now: Time,
) -> (Vec<Change<'a>>, Vec<ShootRisk<'a>>) {
    let mut changes = Vec::new();
    let vocabulary = revision::classify_capability_changes(old, new);
    let comparison = causes::ProfileComparison {
        old,
        new,
        vocabulary: &vocabulary,
        now,
    };
    entries::compare_entries(old, new, &vocabulary, now, &mut changes);
    properties::compare_properties(old, new, &mut changes);
    let machines = compatibility::compare_compatibility(comparison, &mut changes);
    artifacts::compare_artifacts(old, new, &machines, &vocabulary, &mut changes);
    upgrade_paths::compare_upgrade_paths(comparison, &mut changes);
    let risks = pools::compare_pools(comparison, users, &mut changes);
    entries::report_reordering(old, new, &vocabulary, &mut changes);
    merging::merge_removals(&mut changes);
    merging::sort_changes(&mut changes);
    (changes, risks)
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    AffectedPool as PoolUse, ArtifactReplacement as Moved, ImpactCause as Cause,
    ImpactDetail as What, ImpactEntry as Entry, ImpactEntryKind as List, ImpactKind as Kind,
    ImpactMerger as United, MissingUpgradePath as Stuck, ProfileRevision as Side,
    ReferencingShoot as User, RejectionScope as Refusal, ShootRevision as OfShoot,
    compare_profiles as compare,
};
