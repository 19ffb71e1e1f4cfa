//! Computes how a change affects Shoots, beyond what the API server rejects
//! (`docs/gardener/changes.md`). Entries are matched by name, never by position.

mod artifacts;
mod broken_releases;
mod capability_edits;
mod causes;
mod change;
mod codes;
mod compatibility;
mod entries;
mod flavor_edits;
mod flavor_effect;
mod forecasts;
mod inherited_results;
mod invalid_pools;
mod losses;
mod lost_properties;
mod machine_releases;
mod maps;
mod merging;
mod new_versions;
mod outline;
mod pools;
mod profile_entries;
mod properties;
mod releases;
mod repairs;
mod reused_images;
mod revision;
mod risk;
mod risk_messages;
mod schedule;
mod selections;
mod shared;
mod shoots;
mod unbootable_gains;
mod unknown_users;
mod updates;
mod upgrade_paths;
mod users;

use std::borrow::Cow;
use std::fmt;

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_base::impl_detach;
use cpcap_base::pool::{Detach, TextPool};

pub use capability_edits::{CapabilityEdit, list_capability_edits};
pub(crate) use change::Risk;
pub use change::{ChangeValue, Impact, Lifecycle, VersionStep};
pub use entries::format_lifecycle;
pub use flavor_edits::FlavorEdit;
pub use flavor_effect::{FlavorEffect, FlavorMove};
pub(crate) use forecasts::forecast_edited_shoot;
pub(crate) use inherited_results::InheritedResults;
pub(crate) use losses::ProfileLoss;
pub(crate) use merging::ChangeMerger;
pub(crate) use outline::ProfileOutline;
pub(crate) use releases::{DateOverride, merge_release_impacts};
pub use releases::{ReleaseEffect, ReleaseEffectKind, ReleaseImpact, name_machine_types};
pub(crate) use revision::ProfileRevision;
pub use risk::ShootRisk;
pub(crate) use risk::{UnseenHarm, merge_risks};
pub(crate) use schedule::ShootUpdate;
pub(crate) use selections::find_unchanged_selection;
pub(crate) use shared::{ImageResults, SharedResults};
pub(crate) use shoots::ShootRevision;
pub(crate) use shoots::shoot_changes;
pub(crate) use unknown_users::{find_expiration_risk, list_potential_risks};
pub use users::AffectedPool;
pub(crate) use users::ReferencingShoot;

use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::comparison::EditTrust;
use cpcap_gardener::maintenance::UpdateFailure;
use cpcap_gardener::provider::lookup::MissingArtifact;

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

impl<'p> Detach<'p> for ImpactDetail<'_> {
    type Detached = ImpactDetail<'p>;

    fn detach(self, pool: &'p TextPool) -> ImpactDetail<'p> {
        match self {
            Self::Impossible { refusal, gone } => ImpactDetail::Impossible { refusal, gone },
            Self::NoArtifact(missing, moves) => {
                ImpactDetail::NoArtifact(missing, moves.detach(pool))
            }
            Self::Artifact(moves) => ImpactDetail::Artifact(moves.detach(pool)),
            Self::Stuck(missing) => ImpactDetail::Stuck(missing.detach(pool)),
            Self::Maintenance(missing) => ImpactDetail::Maintenance(missing),
            Self::Incompatible => ImpactDetail::Incompatible,
            Self::Removed => ImpactDetail::Removed,
            Self::Flavor => ImpactDetail::Flavor,
            Self::Default => ImpactDetail::Default,
            Self::Changed => ImpactDetail::Changed,
            Self::Classification => ImpactDetail::Classification,
            Self::Format => ImpactDetail::Format,
            Self::Vocabulary => ImpactDetail::Vocabulary,
            Self::Compatible => ImpactDetail::Compatible,
            Self::Added => ImpactDetail::Added,
        }
    }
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

impl_detach!(MissingUpgradePath { kubernetes; fault, in_place });

/// The kinds of impact, from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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

impl_detach!(ArtifactReplacement { region; image, before, after });

/// Identifies an entry of a profile or Shoot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ImpactEntry<'a> {
    pub list: ImpactEntryKind,
    /// The image of a version, or the region of a zone or access restriction. Empty otherwise.
    pub of: &'a str,
    pub name: Cow<'a, str>,
}

impl_detach!(ImpactEntry { of, name; list });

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

impl ImpactEntryKind {
    pub fn noun(self) -> &'static str {
        match self {
            Self::KubernetesVersion => "Kubernetes version",
            Self::MachineImage => "machine image",
            Self::ImageVersion => "image version",
            Self::MachineType => "machine type",
            Self::VolumeType => "volume type",
            Self::Region => "region",
            Self::Zone => "zone",
            Self::Limit => "limit",
            Self::Capability => "capability",
            Self::WorkerPool => "worker pool",
            Self::Profile => "profile",
            Self::Architecture => "architecture",
            Self::AutoUpdate => "automatic updates",
            Self::Volume => "volume size",
            Self::AccessRestriction => "access restriction",
            Self::Setting => "setting",
        }
    }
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
        Self { list, of: owner, name: name.into() }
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

impl<'a> ImpactDetail<'a> {
    pub(crate) fn kind(&self) -> ImpactKind {
        match self {
            Self::Impossible { .. } => ImpactKind::Impossible,
            Self::NoArtifact(..) => ImpactKind::NoArtifact,
            Self::Incompatible => ImpactKind::Incompatible,
            Self::Removed => ImpactKind::Removed,
            Self::Flavor => ImpactKind::Flavor,
            Self::Artifact(_) => ImpactKind::Artifact,
            Self::Default => ImpactKind::Default,
            Self::Changed => ImpactKind::Changed,
            Self::Maintenance(_) => ImpactKind::Maintenance,
            Self::Stuck(_) => ImpactKind::Stuck,
            Self::Classification => ImpactKind::Classification,
            Self::Format => ImpactKind::Format,
            Self::Vocabulary => ImpactKind::Vocabulary,
            Self::Compatible => ImpactKind::Compatible,
            Self::Added => ImpactKind::Added,
        }
    }

    /// Why the provider image of the current version, or of the maintenance target, is missing.
    pub(crate) fn missing(&self) -> Option<&MissingArtifact> {
        match self {
            Self::NoArtifact(missing, _) | Self::Maintenance(Some(missing)) => Some(missing),
            _ => None,
        }
    }

    /// Which requests are rejected after the change.
    pub(crate) fn rejection_scope(&self) -> Option<RejectionScope> {
        if let Self::Impossible { refusal, .. } = *self {
            return refusal;
        }
        self.missing()?.webhook.map(|_| RejectionScope::Webhook)
    }

    /// The replaced provider images.
    pub(crate) fn moves(&self) -> &[ArtifactReplacement<'a>] {
        match self {
            Self::NoArtifact(_, moves) | Self::Artifact(moves) => moves,
            _ => &[],
        }
    }

    pub(crate) fn missing_upgrade_path(&self) -> Option<&MissingUpgradePath<'a>> {
        match self {
            Self::Stuck(item) => Some(item),
            _ => None,
        }
    }

    /// Whether worker pools become invalid because an entry is removed.
    pub(crate) fn is_removed(&self) -> bool {
        matches!(self, Self::Impossible { gone: true, .. })
    }

    /// Whether every update of the affected Shoots ends in an internal error. That happens when a
    /// profile with capabilities lacks their machine type.
    pub(crate) fn fails_updates(&self, list: Option<ImpactEntryKind>) -> bool {
        self.is_removed()
            && self.rejection_scope() == Some(RejectionScope::EveryUpdate)
            && list == Some(ImpactEntryKind::MachineType)
    }
}

/// What the edit of one object does.
#[derive(Debug, Default)]
pub(crate) struct ObjectImpact<'a> {
    pub changes: Vec<Impact<'a>>,
    pub risks: Vec<ShootRisk<'a>>,
    pub updates: Vec<ShootUpdate<'a>>,
    pub releases: Vec<ReleaseImpact<'a>>,
    pub losses: Vec<ProfileLoss<'a>>,
    pub flavor_edits: Vec<FlavorEdit<'a>>,
    /// The new revision, if the object is a profile.
    pub profile: Option<ProfileOutline>,
}

impl_detach!(ObjectImpact { changes, risks, updates, releases, losses, flavor_edits; profile });

#[derive(Clone, Copy)]
pub(crate) struct CompareOptions {
    pub now: Time,
    pub trust: EditTrust,
}

/// Compares two revisions of a profile. `users` are the Shoots that reference it in both.
pub(crate) fn profile_changes<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    edits: &ProfileEdits<'a>,
    users: &[ReferencingShoot<'a>],
    shared: SharedResults<'_, 'a>,
    options: CompareOptions,
) -> ObjectImpact<'a> {
    let CompareOptions { now, trust } = options;
    let vocabulary = revision::classify_capability_changes(old, new);
    let maps = &maps::ComparedMaps::default();
    let comparison =
        causes::ProfileComparison { old, new, edits, vocabulary: &vocabulary, maps, now };
    let own_images;
    let images = if let Some(images) = shared.images {
        images
    } else {
        own_images = ImageResults::new(Revisions::new(old, new), edits, now);
        &own_images
    };
    let compatibility = images.compatibility.as_ref();
    let mut changes = Vec::new();
    entries::compare_entries(old, new, edits, &vocabulary, now, &mut changes);
    properties::compare_properties(old, new, edits, shared.inherited, &mut changes);
    if let Some((machines, found)) = compatibility {
        changes.extend_from_slice(found);
        artifacts::compare_artifacts(comparison, machines, shared.inherited, &mut changes);
    }
    changes.extend(upgrade_paths::compare_kubernetes_paths(comparison));
    changes.extend_from_slice(&images.upgrade_paths);
    selections::add_flavor_effects(comparison, &mut changes);
    unbootable_gains::mark_unbootable_gains(comparison, &mut changes);
    repairs::mark_repairs(comparison, trust, &mut changes);
    let versions = new_versions::compare_new_versions(comparison, &mut changes);
    unknown_users::mark_retired_entries(old, &mut changes);
    let ObjectImpact { mut risks, updates, mut releases, .. } =
        pools::compare_pools(comparison, users, &mut changes);
    let machines = compatibility.map_or(&[][..], |(machines, _)| machines);
    releases.extend(machine_releases::compare_releases(comparison, machines, &changes));
    releases.extend(versions);
    let losses = losses::find_losses(comparison, trust, shared.inherited);
    if users.is_empty() {
        risks = merge_risks(broken_releases::find_broken_releases(comparison, machines, &losses));
    }
    entries::report_reordering(old, new, &vocabulary, &mut changes);
    selections::mark_unchanged_selection(new, &mut changes);
    merging::merge_removals(&mut changes);
    merging::sort_machine_types(&mut changes, new.spec());
    merging::sort_changes(&mut changes);
    ObjectImpact {
        changes,
        risks,
        updates,
        releases: merge_release_impacts(releases),
        losses,
        flavor_edits: flavor_edits::list_flavor_edits(comparison),
        profile: Some(new.outline()),
    }
}
