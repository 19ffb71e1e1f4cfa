//! What sets the release of a version apart from a routine one, and which pools that concerns.

use std::collections::BTreeSet;

use cpcap_analysis::forecast::{FlavorChange, ValueChange};
use cpcap_analysis::messages::losses::{describe_loss, explain_loss};
use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_analysis::messages::{format_date, join_with_and, pluralize};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::grouping::group_by_key;
use cpcap_base::impl_detach;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::flavor_map::losses::Loss;
use cpcap_gardener::maintenance::MaintainedPool;
use cpcap_gardener::shoot::ImageVersion;

use super::lost_properties::LostProperty;
use super::profile_entries::{find_version, version_entry};
use super::{AffectedPool, ImpactEntry, ProfileOutline, ProfileRevision};

/// Something that a version does to the pools that maintenance would update to it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReleaseEffect {
    pub kind: ReleaseEffectKind,
    /// Empty for Kubernetes.
    pub image: String,
    pub version: String,
    pub is_preview: bool,
}

/// Most important first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReleaseEffectKind {
    /// The flavor with this name is declared, but `providerConfig` does not have it.
    UnmappedFlavor(String),
    /// The values that cause the risk, and the [`FlavorChange::transition`].
    WorseFlavor(RiskKind, Vec<ValueChange>, String),
    /// Maintenance selects the version before it is available.
    Unavailable,
    /// The flavors with these names begin to share a provider image.
    SharedImage(Vec<String>),
    /// The version gets a provider image of this other one.
    ReusedImage(String),
    NoFlavor,
    /// A loss that no other entry describes, with the projects that have it if their parent does not.
    Loss(Box<Loss>, Vec<String>),
    /// The preceding version has this property.
    LostProperty(LostProperty),
    /// The [`FlavorChange::transition`].
    OtherFlavor(String),
    /// Machine types get another flavor than in the preceding version.
    MovedFlavor {
        /// Whether its image boots on them, as far as that is known.
        boots: bool,
        /// `None` if they cannot run that version.
        from: Option<String>,
        to: String,
        /// The capability that the flavor no longer sets, so that it claims them.
        omitted: Option<String>,
    },
    /// The parent extends the version beyond these dates of its projects, earliest first.
    EarlierOverrides(Vec<DateOverride>),
}

/// The expiration date that a NamespacedCloudProfile sets for a version of its parent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DateOverride {
    pub date: Time,
    pub profile: String,
}

/// An effect with the pools or machine types that it reaches.
#[derive(Clone, Debug)]
pub struct ReleaseImpact<'a> {
    pub effect: ReleaseEffect,
    pub place: Option<Place>,
    pub machine_types: BTreeSet<&'a str>,
    pub profile: ProfileOutline,
    /// The version that this one was compared with, if the impact holds whichever Shoots exist.
    pub baseline: Option<&'a str>,
    /// Why the machine types cannot run the version.
    pub reason: Option<String>,
    /// Empty if the impact is derived from the profile alone, or belongs to a risk.
    pub pools: Vec<AffectedPool<'a>>,
}

impl_detach!(ReleaseImpact { machine_types, baseline, pools; effect, place, profile, reason });

impl ReleaseEffectKind {
    pub(crate) fn for_flavor(change: &FlavorChange) -> Self {
        let transition = change.transition.clone();
        let Some(risk) = change.risk() else {
            return Self::OtherFlavor(transition);
        };
        let mut values = change.values.clone();
        values.retain(|value| value.risk == Some(risk));
        Self::WorseFlavor(risk, values, transition)
    }
}

impl ReleaseEffect {
    pub(crate) fn new(kind: ReleaseEffectKind, (image, version): ImageVersion<'_>) -> Self {
        Self { kind, image: image.to_owned(), version: version.to_owned(), is_preview: false }
    }

    pub(crate) fn image_version(&self) -> ImageVersion<'_> {
        (&self.image, &self.version)
    }

    pub fn entry(&self) -> ImpactEntry<'_> {
        version_entry(self.image_version())
    }

    pub fn loss(&self) -> Option<&Loss> {
        match &self.kind {
            ReleaseEffectKind::Loss(loss, _) => Some(loss),
            _ => None,
        }
    }

    pub fn risk(&self) -> Option<RiskKind> {
        match self.kind {
            ReleaseEffectKind::WorseFlavor(risk, ..) => Some(risk),
            _ => None,
        }
    }

    /// Whether some machine types get another flavor, or none.
    pub fn changes_selection(&self) -> bool {
        !matches!(
            self.kind,
            ReleaseEffectKind::Unavailable
                | ReleaseEffectKind::SharedImage(_)
                | ReleaseEffectKind::ReusedImage(_)
                | ReleaseEffectKind::LostProperty(_)
                | ReleaseEffectKind::EarlierOverrides(_)
        )
    }

    /// Whether the version lacks the flavor that the pools need.
    pub fn lacks_flavor(&self) -> bool {
        matches!(self.kind, ReleaseEffectKind::NoFlavor | ReleaseEffectKind::UnmappedFlavor(_))
    }

    /// Returns a clause about `users`, which names pools or machine types.
    pub fn describe(&self, users: &str) -> String {
        let mut version = format_version(self.image_version());
        if self.is_preview {
            version.insert_str(0, "the preview ");
        }
        match &self.kind {
            ReleaseEffectKind::UnmappedFlavor(flavor) => {
                format!("`providerConfig` has no image for flavor {flavor} of {version}")
            }
            ReleaseEffectKind::WorseFlavor(RiskKind::CapabilityOmitted, values, _) => {
                let names: Vec<_> = values.iter().map(|value| value.capability.clone()).collect();
                format!("{version} moves {users} to a flavor that omits {}", join_with_and(&names))
            }
            ReleaseEffectKind::WorseFlavor(_, _, transition) => {
                format!("{version} moves {users} to a less preferred flavor ({transition})")
            }
            ReleaseEffectKind::OtherFlavor(transition) => {
                format!("{version} moves {users} to a different flavor ({transition})")
            }
            ReleaseEffectKind::Unavailable => {
                format!("maintenance selects {version} for {users} while it is still unavailable")
            }
            ReleaseEffectKind::Loss(loss, projects) => match &projects[..] {
                [] => describe_loss(loss, users),
                [only] => format!("in {only}, {}", describe_loss(loss, users)),
                _ => format!(
                    "in {}, {}",
                    pluralize(projects.len(), "project"),
                    describe_loss(loss, users)
                ),
            },
            ReleaseEffectKind::NoFlavor => format!("{version} has no flavor for {users}"),
            ReleaseEffectKind::LostProperty(property) => format!("{version} lacks {property}"),
            ReleaseEffectKind::SharedImage(flavors) => {
                let flavors = join_with_and(flavors);
                format!("{version} has the same provider image for the flavors {flavors}")
            }
            ReleaseEffectKind::ReusedImage(other) => {
                format!("{version} reuses a provider image of {other}")
            }
            ReleaseEffectKind::MovedFlavor { boots: false, .. } => {
                format!("{version} does not boot on {users}")
            }
            ReleaseEffectKind::MovedFlavor { from: Some(from), to, .. } => {
                format!("{version} gives {users} the flavor {to} instead of {from}")
            }
            ReleaseEffectKind::MovedFlavor { from: None, to, .. } => {
                format!("{version} extends the flavor {to} to {users}")
            }
            ReleaseEffectKind::EarlierOverrides(overrides) => match &overrides[..] {
                [DateOverride { date, profile }] => format!(
                    "{version} still expires on {} in {profile}, which overrides the date",
                    format_date(*date)
                ),
                _ => format!(
                    "{version} now expires earlier in {} that override the date",
                    pluralize(overrides.len(), "NamespacedCloudProfile")
                ),
            },
        }
    }

    /// Explains a risk that the description does not make obvious.
    pub fn explain(&self) -> Option<String> {
        if let Some(loss) = self.loss() {
            return explain_loss(loss);
        }
        if let ReleaseEffectKind::MovedFlavor { omitted: Some(capability), .. } = &self.kind {
            return Some(format!("the flavor omits `{capability}`, so it claims every value"));
        }
        let ReleaseEffectKind::WorseFlavor(RiskKind::CapabilityOmitted, values, _) = &self.kind
        else {
            return None;
        };
        let change = values.first()?;
        Some(format!(
            "without `{}`, the flavor claims every value, so it replaces the {} flavor even if its \
             image cannot boot there",
            change.capability,
            change.value.old.as_ref()?
        ))
    }
}

/// Names the users of a version if their Shoots are not known.
pub fn name_machine_types(list: &MachineTypeList) -> String {
    if list.names.is_empty() { "automatic updates".to_owned() } else { list.describe() }
}

impl<'a> ReleaseImpact<'a> {
    pub(super) fn new(
        kind: ReleaseEffectKind,
        version: ImageVersion<'a>,
        profile: &ProfileRevision<'a>,
    ) -> Self {
        let now = profile.offer.now;
        let is_preview = profile.versions.get(&version).is_some_and(|index| {
            profile.matcher.current(*index, now) == Classification::Preview
                && !profile.maintenance.is_released(*index, now)
        });
        Self {
            effect: ReleaseEffect { is_preview, ..ReleaseEffect::new(kind, version) },
            place: find_version(profile, &version_entry(version)),
            machine_types: BTreeSet::new(),
            profile: profile.outline(),
            baseline: None,
            reason: None,
            pools: Vec::new(),
        }
    }

    /// Marks the result of comparing the version with `baseline`.
    pub(super) fn compared_with(self, baseline: &'a str) -> Self {
        Self { baseline: Some(baseline), ..self }
    }

    pub fn list_machine_types(&self) -> MachineTypeList {
        self.profile.list_machine_types(self.machine_types.iter().copied())
    }

    pub(crate) fn has_same_version(&self, other: &Self) -> bool {
        self.effect.image_version() == other.effect.image_version()
    }

    /// Says why a version lacks the flavor that a machine type needs.
    pub(super) fn for_missing_flavor(
        version: ImageVersion<'a>,
        machine_type: &'a str,
        profile: &ProfileRevision<'a>,
    ) -> Self {
        let mut impact = Self::new(ReleaseEffectKind::NoFlavor, version, profile);
        impact.machine_types.insert(machine_type);
        let forecaster = profile.forecaster(profile.offer.now);
        if let Some((flavor, place)) = forecaster.find_unmapped_flavor(machine_type, version) {
            impact.effect.kind =
                ReleaseEffectKind::UnmappedFlavor(profile.matcher.name_values(&flavor));
            impact.place = Some(place);
        }
        impact
    }

    /// Describes a change of flavor, or the missing mapping that causes it.
    pub(super) fn for_flavor_change(
        change: &FlavorChange,
        version: ImageVersion<'a>,
        machine_type: &'a str,
        profile: &ProfileRevision<'a>,
    ) -> Self {
        let mut impact = Self::for_missing_flavor(version, machine_type, profile);
        if !impact.is_unmapped() {
            impact.effect.kind = ReleaseEffectKind::for_flavor(change);
        }
        impact
    }

    pub(crate) fn is_unmapped(&self) -> bool {
        matches!(self.effect.kind, ReleaseEffectKind::UnmappedFlavor(_))
    }

    pub(super) fn merge(&mut self, other: Self) {
        if self.reason != other.reason {
            self.reason = None;
        }
        self.machine_types.extend(other.machine_types);
        self.pools.extend(other.pools);
    }
}

/// Unites the impacts that have the same effect.
pub(crate) fn merge_release_impacts(impacts: Vec<ReleaseImpact<'_>>) -> Vec<ReleaseImpact<'_>> {
    let keyed = impacts
        .into_iter()
        .map(|impact| ((impact.effect.clone(), impact.pools.is_empty(), impact.baseline), impact));
    let merged = group_by_key(keyed).into_iter().filter_map(|(_, group)| {
        group.into_iter().reduce(|mut merged, impact| {
            merged.merge(impact);
            merged
        })
    });
    merged.collect()
}

/// Reports a pool that cannot follow the newest release. If it could not before either, that is
/// news only when its version becomes deprecated.
pub(super) fn find_left_behind<'a>(
    profiles: Revisions<&ProfileRevision<'a>>,
    pool: &MaintainedPool<'a>,
) -> Option<ReleaseImpact<'a>> {
    let now = profiles.new.offer.now;
    let missed = profiles.new.maintenance.find_missed_release(pool, now)?;
    let image = pool.image?;
    let is_deprecated = profiles.map(|profile| {
        let index = profile.versions.get(&(image.name, image.version));
        index
            .is_some_and(|index| profile.matcher.current(*index, now) == Classification::Deprecated)
    });
    let is_new = is_deprecated.new && !is_deprecated.old
        || profiles.old.maintenance.find_missed_release(pool, now).is_none();
    is_new.then(|| {
        ReleaseImpact::for_missing_flavor((image.name, missed), pool.machine_type, profiles.new)
    })
}
