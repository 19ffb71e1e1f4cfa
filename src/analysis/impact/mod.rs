//! Computes how a change affects Shoots, beyond what the API server rejects
//! (`docs/gardener/changes.md`). Entries are matched by name, never by position.

mod artifacts;
mod causes;
mod entries;
mod pairs;
mod pools;
mod properties;
mod refused;
mod shoots;
mod side;
mod stuck;
mod united;
mod users;

use std::borrow::Cow;
use std::fmt;

use crate::base::source::Place;

pub(crate) use entries::stages;
pub use shoots::{OfShoot, compare as compare_shoots};
pub use side::Side;
pub use united::United;
pub use users::{PoolUse, User};

use crate::base::model::time::Time;
use crate::gardener::maintenance::Fault;
use crate::gardener::provider::lookup::Missing;

/// The kind of an impact with its specific details, ordered from most to least severe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What<'a> {
    /// Worker pools become invalid.
    Impossible {
        refusal: Option<Refusal>,
        /// The cause is the removal of the entry.
        gone: bool,
    },
    /// An image version loses its provider image for a machine type.
    NoArtifact(Missing, Vec<Moved<'a>>),
    /// An image version becomes incompatible with a machine type.
    Incompatible,
    /// An entry is removed.
    Removed,
    /// A different flavor of an image version is selected.
    Flavor,
    /// A different provider image is selected for all listed machine types. Ordered like `images`.
    Artifact(Vec<Moved<'a>>),
    /// The default version changes.
    Default,
    /// A field of a Shoot or of a profile entry changes.
    Changed,
    /// The next maintenance window has a different result. Holds the reason if its target has no
    /// provider image.
    Maintenance(Option<Missing>),
    /// A version expires without an upgrade path for some worker pools.
    Stuck(Stuck<'a>),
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
pub struct Stuck<'a> {
    /// Why there is no version to update to.
    pub fault: Fault,
    /// Whether only pools with in-place updates are affected.
    pub in_place: bool,
    /// The Kubernetes versions of the affected pools. Empty means all.
    pub kubernetes: Vec<&'a str>,
}

/// The variants of [`What`] without their details, from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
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
pub enum Cause {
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
    /// The `kubeletVersionConstraint` of an image version changes.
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
pub enum List {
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
pub enum Refusal {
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
pub struct Moved<'a> {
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
pub struct Entry<'a> {
    pub list: List,
    /// The image of a version, or the region of a zone or access restriction. Empty otherwise.
    pub of: &'a str,
    pub name: Cow<'a, str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impact<'a> {
    pub what: What<'a>,
    /// The possible causes, most likely first.
    pub causes: Vec<Cause>,
    /// The added, removed or modified entry.
    pub entry: Option<Entry<'a>>,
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
    pub pools: Vec<PoolUse<'a>>,
}

impl Kind {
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

impl<'a> Entry<'a> {
    pub(crate) fn new(list: List, name: impl Into<Cow<'a, str>>) -> Self {
        Self::under(list, "", name)
    }

    /// An entry that belongs to the image or region `owner`.
    pub(crate) fn under(list: List, owner: &'a str, name: impl Into<Cow<'a, str>>) -> Self {
        Self {
            list,
            of: owner,
            name: name.into(),
        }
    }
}

/// Prints the name, preceded by the image or region that the entry belongs to.
impl fmt::Display for Entry<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.of.is_empty() {
            write!(out, "{} ", self.of)?;
        }
        out.write_str(&self.name)
    }
}

impl<'a> Impact<'a> {
    fn new(what: What<'a>, causes: Vec<Cause>) -> Self {
        Self {
            what,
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
    pub fn list(&self) -> Option<List> {
        self.entry.as_ref().map(|entry| entry.list)
    }

    #[must_use]
    pub fn kind(&self) -> Kind {
        match &self.what {
            What::Impossible { .. } => Kind::Impossible,
            What::NoArtifact(..) => Kind::NoArtifact,
            What::Incompatible => Kind::Incompatible,
            What::Removed => Kind::Removed,
            What::Flavor => Kind::Flavor,
            What::Artifact(_) => Kind::Artifact,
            What::Default => Kind::Default,
            What::Changed => Kind::Changed,
            What::Maintenance(_) => Kind::Maintenance,
            What::Stuck(_) => Kind::Stuck,
            What::Classification => Kind::Classification,
            What::Format => Kind::Format,
            What::Vocabulary => Kind::Vocabulary,
            What::Compatible => Kind::Compatible,
            What::Added => Kind::Added,
        }
    }

    /// Why the provider image of the current version, or of the maintenance target, is missing.
    #[must_use]
    pub fn missing(&self) -> Option<&Missing> {
        match &self.what {
            What::NoArtifact(missing, _) | What::Maintenance(Some(missing)) => Some(missing),
            _ => None,
        }
    }

    /// Which requests are rejected after the change.
    #[must_use]
    pub fn refusal(&self) -> Option<Refusal> {
        if let What::Impossible { refusal, .. } = self.what {
            return refusal;
        }
        self.missing()?.webhook.map(|_| Refusal::Webhook)
    }

    /// The replaced provider images.
    #[must_use]
    pub fn moves(&self) -> &[Moved<'a>] {
        match &self.what {
            What::NoArtifact(_, moves) | What::Artifact(moves) => moves,
            _ => &[],
        }
    }

    fn moves_mut(&mut self) -> Option<&mut Vec<Moved<'a>>> {
        match &mut self.what {
            What::NoArtifact(_, moves) | What::Artifact(moves) => Some(moves),
            _ => None,
        }
    }

    #[must_use]
    pub fn stuck(&self) -> Option<&Stuck<'a>> {
        match &self.what {
            What::Stuck(of) => Some(of),
            _ => None,
        }
    }

    /// Whether worker pools become invalid because an entry is removed.
    #[must_use]
    pub fn is_gone(&self) -> bool {
        matches!(self.what, What::Impossible { gone: true, .. })
    }

    /// Whether every update of the affected Shoots ends in an internal error. That happens when a
    /// profile with capabilities lacks their machine type.
    #[must_use]
    pub fn fails_updates(&self) -> bool {
        self.is_gone()
            && self.refusal() == Some(Refusal::EveryUpdate)
            && self.list() == Some(List::MachineType)
    }

    /// The removal of a profile that is still referenced.
    #[must_use]
    pub fn gone(old: Place, pools: Vec<PoolUse<'a>>) -> Self {
        Self {
            old: Some(old),
            pools,
            ..Self::new(What::Removed, vec![Cause::ChangedLists])
        }
    }
}

/// Computes the impacts of a profile change applied at `now`. `users` are the Shoots that reference
/// the profile in both revisions.
#[must_use]
pub fn compare<'a>(
    old: &Side<'a>,
    new: &Side<'a>,
    users: &[User<'a>],
    now: Time,
) -> Vec<Impact<'a>> {
    let mut found = Vec::new();
    let vocabulary = side::vocabulary_causes(old, new);
    let choice = causes::Choice {
        old,
        new,
        vocabulary: &vocabulary,
        now,
    };
    entries::compare(old, new, &vocabulary, now, &mut found);
    properties::compare(old, new, &mut found);
    let machines = pairs::compare(choice, &mut found);
    artifacts::compare(old, new, &machines, &vocabulary, &mut found);
    stuck::compare(choice, &mut found);
    pools::compare(choice, users, &mut found);
    entries::reordered(old, new, &vocabulary, &mut found);
    united::tell_once(&mut found);
    united::sorted(&mut found);
    found
}
