//! The ways in which a Shoot's forecast can get worse.

use std::sync::Arc;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::HardwareConflict;
use cpcap_gardener::maintenance::UpdateFailure;
use cpcap_gardener::provider::lookup::MissingArtifact;
use cpcap_gardener::shoot::{ImageVersion, Rejection, RejectionCause};

use super::flavors::FlavorChange;
use super::images::{ArtifactFields, FlavorValues};
use super::steps::{Component, UpdateStep};

/// One way in which a Shoot's forecast gets worse.
#[derive(Clone, Debug)]
pub struct Regression<'a> {
    /// The index of the worker pool in the new revision, or `None` for the whole Shoot.
    pub pool: Option<usize>,
    /// The lifecycle date after which it happens. `None` means now, or in the first windows.
    pub date: Option<Time>,
    pub harm: Harm<'a>,
}

/// A version of a Shoot, and the version that maintenance updates it to, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VersionMove<'a> {
    pub component: Component,
    pub from: ImageVersion<'a>,
    pub to: Option<&'a str>,
}

/// What happens to the Shoot or pool.
#[derive(Clone, Debug)]
pub enum Harm<'a> {
    /// Every update of the Shoot is rejected.
    Blocked(RejectionCause<'a>),
    /// The Shoot keeps running, but it could not be created again.
    Unavailable(RejectionCause<'a>),
    NoArtifact(VersionMove<'a>, MissingArtifact),
    /// The provider image is built for the other architecture that is given.
    WrongArchitecture(VersionMove<'a>, ArtifactFields<'a>, ImageArchitecture<'a>),
    /// The API server rejects a window with these updates.
    WindowRejected(Vec<VersionMove<'a>>, Vec<Rejection<'a>>),
    /// Maintenance updates no image, because it does not find a machine type or image.
    ImagesBlocked(RejectionCause<'a>),
    /// The next window has to replace a version, and finds no target.
    UpdateFails(VersionMove<'a>, UpdateFailure),
    /// A version expires, and there is no target.
    NoUpgradePath(VersionMove<'a>, UpdateFailure),
    /// A forced minor upgrade, and the target of the one that directly follows it.
    ConsecutiveUpgrades(VersionMove<'a>, &'a str),
    ForcedUpgrade(VersionMove<'a>),
    VariantChanged(VersionMove<'a>),
    /// The pool's machine type cannot boot the target of an update.
    Unbootable(VersionMove<'a>, HardwareConflict),
    /// The target of an update has a worse flavor for the pool.
    WorseFlavor(VersionMove<'a>, RiskKind, Arc<FlavorChange>),
    /// The old and the new flavors of a version.
    FlavorChanged(ImageVersion<'a>, Revisions<Vec<FlavorValues<'a>>>),
    /// The old and, if it is known, the new provider image of a version.
    ArtifactChanged(ImageVersion<'a>, ArtifactFields<'a>, Option<ArtifactFields<'a>>),
    /// The provider image is the same, but accelerated networking is now on or off.
    NetworkingChanged(ImageVersion<'a>, bool),
    /// The old and the new provider image of an update's target, which have changed places.
    ArtifactSwapped(VersionMove<'a>, Revisions<ArtifactFields<'a>>),
}

impl Harm<'_> {
    pub fn kind(&self) -> RiskKind {
        match self {
            Self::Blocked(_) => RiskKind::UpdatesBlocked,
            Self::Unavailable(_) => RiskKind::Unavailable,
            Self::NoArtifact(..) => RiskKind::NoArtifact,
            Self::WrongArchitecture(..) => RiskKind::WrongArchitecture,
            Self::WindowRejected(..) | Self::ImagesBlocked(_) | Self::UpdateFails(..) => {
                RiskKind::MaintenanceFails
            }
            Self::NoUpgradePath(..) => RiskKind::NoUpgradePath,
            Self::ConsecutiveUpgrades(..) => RiskKind::ConsecutiveUpgrades,
            Self::ForcedUpgrade(_) => RiskKind::ForcedUpgrade,
            Self::VariantChanged(_) => RiskKind::VariantChanged,
            Self::Unbootable(..) => RiskKind::Unbootable,
            Self::WorseFlavor(_, kind, _) => *kind,
            Self::FlavorChanged(..) => RiskKind::FlavorChanged,
            Self::ArtifactChanged(..) | Self::NetworkingChanged(..) | Self::ArtifactSwapped(..) => {
                RiskKind::ArtifactChanged
            }
        }
    }
}

pub(super) fn describe_step<'a>(component: Component, step: UpdateStep<'_, 'a>) -> VersionMove<'a> {
    VersionMove { component, from: step.from, to: step.target() }
}

/// The architecture that a provider image seems to have, which is not that of the pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImageArchitecture<'a> {
    /// Its name or its earlier use shows the architecture.
    Known(&'a str),
    /// A new image is mapped for this architecture too, so either mapping may be the wrong one.
    Shared(&'a str),
}
