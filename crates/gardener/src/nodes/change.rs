//! What happens to one worker pool, and why.

use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ManifestText;
use cpcap_base::source::Place;

use super::range::NodeRange;

/// What happens to the existing nodes of a pool. Zones can shrink independently of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeAction {
    Delete,
    /// Every node is drained and replaced.
    Roll,
    /// Every node is drained and updated.
    InPlace,
    /// The provider may replace the nodes.
    Unknown,
    Create,
    None,
}

/// When a change reaches the nodes, earliest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeTiming {
    Immediate,
    /// When the unchanged manifest is applied again.
    NextApply,
    NextReconciliation,
    MaintenanceWindow,
}

/// What a changed field does by itself, strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeEffect {
    /// Creates or deletes the pool.
    Existence,
    /// Replaces the nodes, whatever the update strategy.
    Replace,
    /// Replaces the nodes or updates them in place, depending on the update strategy.
    Update,
    Unknown,
    RestartKubelet,
    /// Adds or removes nodes.
    Resize,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CauseKind {
    /// The values are `None` if they are unset.
    Value {
        before: Option<ManifestText>,
        after: Option<ManifestText>,
    },
    /// A list, a section or a long text was added.
    Added,
    Removed,
    Modified,
    /// The pool's new kubelet section lacks this setting of the cluster.
    DropsClusterKubelet,
    /// The pool lost its kubelet section, so this setting of the cluster applies.
    InheritsClusterKubelet,
    /// A partial version, which the manifest keeps, resolves to another version.
    Resolved {
        written: String,
        before: String,
        after: String,
    },
    /// A version is incomplete, and the profile that would complete it is not in the input.
    UnresolvedVersion,
    /// This many zones were appended.
    ZonesAdded(usize),
    /// Zones were removed or reordered.
    ZonesRearranged,
    /// An Azure Shoot moves to one subnet per zone.
    SubnetPerZone,
    Operation(String),
    /// The pool is created or deleted with its Shoot.
    WithShoot,
    Hibernates,
    Wakes,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeCause {
    pub effect: NodeEffect,
    pub kind: CauseKind,
    /// The path of the field. It starts at the pool, unless it starts with `spec` or `metadata`.
    pub field: String,
    pub place: Place,
    /// Whether the edit is in the profile rather than in the Shoot.
    pub is_in_profile: bool,
    pub timing: NodeTiming,
}

/// The size of a zone. `None` means that the pool does not have the zone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZoneChange {
    /// Empty for an undivided pool.
    pub name: String,
    pub before: Option<NodeRange>,
    pub after: Option<NodeRange>,
}

impl ZoneChange {
    /// The nodes that are removed at once, given that the count is anywhere in the old range.
    pub fn removed_nodes(&self) -> NodeRange {
        let before = self.before.unwrap_or_default();
        let limit = self.after.unwrap_or_default().maximum;
        NodeRange {
            minimum: before.minimum.saturating_sub(limit),
            maximum: before.maximum.saturating_sub(limit),
        }
    }
}

/// The zones whose shares of `maxSurge` and `maxUnavailable` are both 0. The machine controller
/// then drains one node at a time without a surge node, although the pool does not allow that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurgeShortfall {
    /// Never empty.
    pub zones: Vec<String>,
    /// The lowest `maxSurge` that gives each of them a surge node.
    pub sufficient_surge: usize,
}

#[derive(Clone, Debug)]
pub struct PoolChange {
    pub name: String,
    /// The pool's name in the new manifest, or in the old one if it is deleted.
    pub place: Place,
    pub action: NodeAction,
    /// Whether kubelet restarts on nodes that are not drained.
    pub restarts_kubelet: bool,
    /// Whether nodes that are not drained get a new `NoExecute` taint.
    pub evicts_pods: bool,
    /// Whether the update waits until the user labels each node.
    pub is_manual: bool,
    /// The nodes that the action applies to.
    pub nodes: NodeRange,
    pub zones: Vec<ZoneChange>,
    /// Set only if the nodes are replaced.
    pub surge_shortfall: Option<SurgeShortfall>,
    /// Strongest first.
    pub causes: Vec<NodeCause>,
    pub timing: NodeTiming,
}

impl PoolChange {
    /// Whether nodes are replaced or updated in place.
    pub fn updates_nodes(&self) -> bool {
        matches!(self.action, NodeAction::Roll | NodeAction::InPlace)
    }

    /// Whether anything but the pool's size changes.
    pub fn has_action(&self) -> bool {
        self.action != NodeAction::None || self.restarts_kubelet
    }

    pub fn removed_nodes(&self) -> NodeRange {
        self.zones.iter().map(ZoneChange::removed_nodes).sum()
    }

    /// The size of the whole pool before and after the change.
    pub fn sizes(&self) -> Revisions<NodeRange> {
        Revisions {
            old: self.zones.iter().filter_map(|zone| zone.before).sum(),
            new: self.zones.iter().filter_map(|zone| zone.after).sum(),
        }
    }

    /// The causes of the action.
    pub fn action_causes(&self) -> impl Iterator<Item = &NodeCause> {
        self.causes.iter().filter(|cause| match cause.effect {
            NodeEffect::Existence | NodeEffect::Replace | NodeEffect::Update => true,
            NodeEffect::Unknown => self.action == NodeAction::Unknown,
            NodeEffect::RestartKubelet => self.action == NodeAction::None,
            NodeEffect::Resize => false,
        })
    }

    /// The causes of the changed sizes.
    pub fn size_causes(&self) -> impl Iterator<Item = &NodeCause> {
        self.causes.iter().filter(|cause| cause.effect == NodeEffect::Resize)
    }
}
