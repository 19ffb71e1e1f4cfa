//! The ways in which an accepted edit locks users out of a Shoot, or stops its workloads.

use std::sync::Arc;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Subject;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::nodes::NodeRange;
use cpcap_gardener::provider::setting_lists::EntryRole;
use cpcap_gardener::shoot::validation::HazardKind;

/// What an edit does to a Shoot, most harmful first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    /// These ranges no longer reach the API server.
    RangesBlocked(Vec<String>),
    /// A new allow list blocks all but these ranges.
    AccessRestricted(Vec<String>),
    LoginRemoved,
    /// Users of these OIDC issuers can no longer log in.
    LoginIssuersRemoved(Vec<String>),
    IssuersDropped(Vec<String>),
    PoolStops {
        pool: String,
        nodes: NodeRange,
        /// Whether this change starts the rollout.
        is_rolling: bool,
    },
    /// A lint rule reports that a pool's machine type cannot boot its image or disks.
    Unbootable,
    /// A lint rule reports the setting.
    Setting(HazardKind),
    /// The profile's `providerConfig` no longer has an entry that the Shoot reads.
    EntryLost(EntryRole),
    /// Maintenance updates a new pool, or a newly chosen version, to an image for other hardware.
    VariantLeft {
        pool: String,
        from: String,
        to: String,
        /// Whether the machine type is known not to boot the target.
        is_unbootable: bool,
    },
    /// The node limit is below the sum of the pools' maximums.
    AutoscalingCapped {
        limit: i64,
    },
    ProtectionRemoved,
    AllPoolsTainted,
    AccessOpened,
    /// A deny list replaces an allow list.
    AllowListInverted,
    /// An OIDC issuer stays, but its tokens need another audience, or may have one.
    AudienceChanged,
    MonitoringRemoved,
}

impl Harm {
    /// The risk that it is in a protected Shoot, or if `fail-on` lists it.
    pub(crate) fn risk(&self) -> Option<RiskKind> {
        match self {
            Self::RangesBlocked(_)
            | Self::AccessRestricted(_)
            | Self::LoginRemoved
            | Self::LoginIssuersRemoved(_)
            | Self::IssuersDropped(_) => Some(RiskKind::AccessRemoved),
            Self::AccessOpened | Self::AllowListInverted => Some(RiskKind::AccessOpened),
            Self::AudienceChanged => Some(RiskKind::AudienceChanged),
            Self::PoolStops { .. } => Some(RiskKind::PoolOutage),
            Self::Setting(HazardKind::FailingNodes) => Some(RiskKind::NodesFail),
            Self::Unbootable | Self::VariantLeft { is_unbootable: true, .. } => {
                Some(RiskKind::Unbootable)
            }
            Self::ProtectionRemoved => Some(RiskKind::ProtectionRemoved),
            Self::Setting(_)
            | Self::EntryLost(_)
            | Self::VariantLeft { .. }
            | Self::AutoscalingCapped { .. }
            | Self::AllPoolsTainted
            | Self::MonitoringRemoved => None,
        }
    }
}

/// A harm that depends on another object than the Shoot, which need not change itself.
#[derive(Debug)]
pub struct NeighborHazard {
    pub harm: Harm,
    /// The edit.
    pub place: Place,
    pub shoot: Arc<Subject>,
    pub shoot_place: Place,
    pub purpose: String,
}

/// The hazards of one updated Shoot, and what the policy needs to decide on them.
#[derive(Debug)]
pub(crate) struct ShootHazards<'a> {
    pub harms: Vec<(Harm, Place)>,
    /// The risks that depend on the value of a placeholder.
    pub undetermined: Vec<(RiskKind, Place)>,
    pub purposes: Revisions<&'a str>,
    pub purpose_place: Place,
}
