//! One difference between two revisions.

use std::fmt;

use cpcap_analysis::forecast::FlavorValues;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::impl_detach;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::source::Place;
use cpcap_gardener::provider::lookup::MissingArtifact;

use super::{
    AffectedPool, ArtifactReplacement, FlavorEffect, ImpactCause, ImpactDetail, ImpactEntry,
    ImpactEntryKind, ImpactKind, MissingUpgradePath, RejectionScope,
};

/// An edit, or a consequence of one. Whether it harms a Shoot is for the forecasts to decide.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Impact<'a> {
    pub what: ImpactDetail<'a>,
    /// The possible causes, most likely first.
    pub causes: Vec<ImpactCause>,
    /// The added, removed or modified entry.
    pub entry: Option<ImpactEntry<'a>>,
    pub machine_types: Vec<&'a str>,
    pub volume_types: Vec<&'a str>,
    /// The image versions, for all listed machine types. An empty version means the whole image.
    pub images: Vec<(&'a str, &'a str)>,
    /// Empty means all.
    pub regions: Vec<&'a str>,
    /// The property of the entry that `before` and `after` are the values of.
    #[doc(hidden)]
    pub property: Option<&'static str>,
    pub before: Option<ChangeValue>,
    pub after: Option<ChangeValue>,
    /// The location in the old revision.
    pub old: Option<Place>,
    /// The location in the new revision.
    pub new: Option<Place>,
    /// Whether `new` is only the place from which the entry was removed.
    #[doc(hidden)]
    pub marks_removal: bool,
    /// The affected worker pools of the Shoots in the input.
    pub pools: Vec<AffectedPool<'a>>,
    /// The versions that an earlier expiration forces Shoots to, if none is in the input.
    #[doc(hidden)]
    pub forced_targets: Vec<&'a str>,
    /// A Kubernetes version, and the two to which the same expiration forces it in a row.
    pub(crate) consecutive_upgrades: Vec<&'a str>,
    /// The date by which a version is expired, if that has passed.
    #[doc(hidden)]
    pub past_expiration: Option<Time>,
    #[doc(hidden)]
    pub version_step: VersionStep,
    #[doc(hidden)]
    pub flavor: Option<FlavorEffect>,
    /// Whether the flavor effect concerns only expired versions or unusable machine types.
    #[doc(hidden)]
    pub is_out_of_service: bool,
    /// Whether the machine types could not boot what they had, and now get an image that runs, or none.
    #[doc(hidden)]
    pub is_repair: bool,
    /// Whether the entry had expired or was unusable, or is a new one that leaves no Shoot worse off.
    #[doc(hidden)]
    pub spares_shoots: bool,
}

impl_detach!(Impact {
    what, entry, machine_types, volume_types, images, regions, pools, forced_targets, consecutive_upgrades;
    causes, property, before, after, old, new, past_expiration, version_step, flavor, is_out_of_service,
    is_repair, marks_removal, spares_shoots
});

/// What the diff of a Shoot does not show about its new Kubernetes or image version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionStep {
    pub is_downgrade: bool,
    /// The classification in the profile, unless that is `supported` or not known.
    pub classification: Option<Classification>,
}

/// The harm that an impact does to the Shoots in [`Impact::pools`](super::Impact::pools).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Risk {
    /// The kind of harm.
    pub kind: RiskKind,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
}

impl Risk {
    /// `date` is [`Time::MIN`] for a version that has already expired.
    pub(crate) fn after(kind: RiskKind, date: Time) -> Self {
        let date = (date > Time::MIN).then_some(date);
        Self { kind, date }
    }
}

/// The old or the new value of an [`Impact`]. Displays in the notation of the JSON format.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChangeValue {
    /// A value that is only displayed.
    Text(String),
    Enabled(bool),
    Lifecycle(Lifecycle),
    /// When a version without an upgrade path expires. [`Time::MIN`] if it already has.
    Expiration(Time),
    /// The version that a maintenance window updates to.
    Target(String),
    /// The maintenance window fails.
    Fails,
    /// The selected flavor, or several that tie. Each lists its capabilities as `name=values`.
    Flavors(Vec<Vec<String>>),
    /// The name and values of each entry in `machineCapabilities`.
    Capabilities(Vec<(String, Vec<String>)>),
    Image {
        name: String,
        version: String,
    },
    AutoUpdate {
        kubernetes: bool,
        images: bool,
    },
}

/// The current classification of a version, and those that follow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lifecycle {
    pub current: String,
    /// Each classification applies after its date.
    pub later: Vec<(Time, String)>,
}

impl<'a> Impact<'a> {
    pub(crate) fn new(detail: ImpactDetail<'a>, causes: Vec<ImpactCause>) -> Self {
        Self {
            what: detail,
            causes,
            entry: None,
            machine_types: Vec::new(),
            volume_types: Vec::new(),
            images: Vec::new(),
            regions: Vec::new(),
            property: None,
            before: None,
            after: None,
            old: None,
            new: None,
            marks_removal: false,
            pools: Vec::new(),
            forced_targets: Vec::new(),
            consecutive_upgrades: Vec::new(),
            past_expiration: None,
            version_step: VersionStep::default(),
            flavor: None,
            is_out_of_service: false,
            is_repair: false,
            spares_shoots: false,
        }
    }

    /// The removal of a profile that is still referenced.
    pub(crate) fn for_removed_profile(old: Place, pools: Vec<AffectedPool<'a>>) -> Self {
        Self {
            old: Some(old),
            pools,
            ..Self::new(ImpactDetail::Removed, vec![ImpactCause::ChangedLists])
        }
    }

    pub fn kind(&self) -> ImpactKind {
        self.what.kind()
    }

    /// Whether it only reorders capabilities or their values.
    #[doc(hidden)]
    pub fn is_reordering(&self) -> bool {
        self.kind() == ImpactKind::Vocabulary && self.causes == [ImpactCause::ReorderedVocabulary]
    }

    /// The kind of the affected entry.
    pub fn list(&self) -> Option<ImpactEntryKind> {
        self.entry.as_ref().map(|entry| entry.list)
    }

    #[doc(hidden)]
    pub fn missing(&self) -> Option<&MissingArtifact> {
        self.what.missing()
    }

    pub fn rejection_scope(&self) -> Option<RejectionScope> {
        self.what.rejection_scope()
    }

    #[doc(hidden)]
    pub fn moves(&self) -> &[ArtifactReplacement<'a>] {
        self.what.moves()
    }

    pub(super) fn artifact_replacements_mut(
        &mut self,
    ) -> Option<&mut Vec<ArtifactReplacement<'a>>> {
        match &mut self.what {
            ImpactDetail::NoArtifact(_, moves) | ImpactDetail::Artifact(moves) => Some(moves),
            _ => None,
        }
    }

    #[doc(hidden)]
    pub fn missing_upgrade_path(&self) -> Option<&MissingUpgradePath<'a>> {
        self.what.missing_upgrade_path()
    }

    pub fn is_removed(&self) -> bool {
        self.what.is_removed()
    }

    #[doc(hidden)]
    pub fn fails_updates(&self) -> bool {
        self.what.fails_updates(self.list())
    }

    /// Whether a machine type and an image version of `other` are both named by this change.
    #[doc(hidden)]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.images.iter().any(|image| other.images.contains(image))
            && self.machine_types.iter().any(|name| other.machine_types.contains(name))
    }

    /// Whether the maintenance window fails after the change.
    pub(crate) fn fails(&self) -> bool {
        self.after == Some(ChangeValue::Fails)
    }

    /// Whether one of `entries` is the entry of this change, or one of its image versions.
    pub(crate) fn involves(&self, entries: &[ImpactEntry<'_>]) -> bool {
        entries.iter().any(|entry| {
            let is_listed = |image: &(&str, &str)| *image == (entry.of, &*entry.name);
            self.entry.as_ref() == Some(entry)
                || entry.list == ImpactEntryKind::ImageVersion && self.images.iter().any(is_listed)
        })
    }

    /// The new expiration date of a version, if the change adds it or brings it forward.
    pub(crate) fn earlier_expiration(&self) -> Option<Time> {
        let old = self.before.as_ref().and_then(ChangeValue::expiration);
        let new = self.after.as_ref()?.expiration()?;
        old.is_none_or(|old| new < old).then_some(new)
    }

    /// When a version expires without an upgrade path, unless the change postpones that.
    pub(crate) fn upgrade_path_lost_at(&self) -> Option<Time> {
        let old = self.before.as_ref().and_then(ChangeValue::expiration);
        let new = self.after.as_ref()?.expiration()?;
        old.is_none_or(|old| new <= old).then_some(new)
    }
}

impl ChangeValue {
    pub(super) fn from_flavors(flavors: &[FlavorValues<'_>]) -> Self {
        let format = |(name, values): &(&str, Vec<&str>)| format!("{name}={}", values.join("|"));
        let flavors = flavors.iter().map(|flavor| flavor.iter().map(format).collect());
        Self::Flavors(flavors.collect())
    }

    /// The version that a maintenance window updates to, unless it fails.
    pub(crate) fn target(&self) -> Option<&str> {
        match self {
            Self::Target(version) => Some(version),
            _ => None,
        }
    }

    /// When the version expires. [`Time::MIN`] if it already has.
    #[doc(hidden)]
    pub fn expiration(&self) -> Option<Time> {
        let expired = Classification::Expired.as_str();
        match self {
            Self::Expiration(date) => Some(*date),
            Self::Lifecycle(lifecycle) if lifecycle.current == expired => Some(Time::MIN),
            Self::Lifecycle(lifecycle) => {
                lifecycle.later.iter().find_map(|(date, stage)| (stage == expired).then_some(*date))
            }
            _ => None,
        }
    }
}

impl fmt::Display for ChangeValue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) | Self::Target(text) => out.write_str(text),
            Self::Enabled(enabled) => enabled.fmt(out),
            Self::Lifecycle(lifecycle) => lifecycle.fmt(out),
            Self::Expiration(date) if *date == Time::MIN => out.write_str("now"),
            Self::Expiration(date) => date.fmt(out),
            Self::Fails => out.write_str("fails"),
            Self::Flavors(flavors) => {
                let flavors = flavors.iter().map(|flavor| match flavor.as_slice() {
                    [] => "any".to_owned(),
                    capabilities => capabilities.join(" "),
                });
                out.write_str(&flavors.collect::<Vec<_>>().join(" or "))
            }
            Self::Capabilities(definitions) => {
                let definitions = definitions
                    .iter()
                    .map(|(name, values)| format!("{name}: {}", values.join(", ")));
                out.write_str(&definitions.collect::<Vec<_>>().join("; "))
            }
            Self::Image { name, version } => write!(out, "{name} {version}"),
            Self::AutoUpdate { kubernetes, images } => out.write_str(match (kubernetes, images) {
                (true, true) => "Kubernetes version and machine images",
                (true, false) => "Kubernetes version",
                (false, true) => "machine images",
                (false, false) => "none",
            }),
        }
    }
}

impl Lifecycle {
    pub(crate) fn new<'t>(
        current: CurrentClassification<'t>,
        later: impl IntoIterator<Item = (Time, CurrentClassification<'t>)>,
    ) -> Self {
        Self {
            current: current.as_str().to_owned(),
            later: later
                .into_iter()
                .map(|(date, stage)| (date, stage.as_str().to_owned()))
                .collect(),
        }
    }
}

/// Prints, for example, `supported; expired after 2030-01-01T00:00:00Z`.
impl fmt::Display for Lifecycle {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.current)?;
        self.later.iter().try_for_each(|(date, stage)| write!(out, "; {stage} after {date}"))
    }
}
