//! What a change does to each Shoot manifest, for the first line and the totals of a report.

use std::collections::HashMap;
use std::sync::Arc;

use cpcap_base::finding::Subject;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::{ManifestText, ManifestValue};
use cpcap_base::source::Place;
use cpcap_gardener::nodes::{CauseKind, NodeAction, NodeCause, NodeRange};
use serde_json::Value;

use super::{Assessment, Category, GapSubject, ItemContent, ShootId};
use crate::impact::{AffectedPool, Impact, ImpactEntryKind, ImpactKind, VersionStep};
use crate::plan::{
    ChangeState, ChangedObject, FieldEdit, NodeTotals, PlannedPool, ShootEvent, ShootPlan,
};

/// The edited Shoots of one or more landscapes.
#[derive(Clone, Debug, Default)]
pub struct ShootEdits {
    pub added: usize,
    pub changed: usize,
    /// The removed Shoots, as `namespace/name`.
    pub removed: Vec<String>,
    /// The Shoots whose own edits drain nodes, with only those edits.
    pub draining: Vec<EditedShoot>,
    /// The other added and changed Shoots.
    pub routine: Vec<EditedShoot>,
    /// The Shoots with edits whose effect is not analyzed, with only those edits.
    pub for_review: Vec<EditedShoot>,
    pub neighbors: Vec<EditedNeighbor>,
    /// The drained nodes that `draining` does not account for.
    pub other_nodes: NodeTotals,
}

#[derive(Clone, Debug)]
pub struct EditedShoot {
    pub id: ShootId,
    /// Most important first.
    pub edits: Vec<ShootEdit>,
    /// The nodes that the edits drain.
    pub nodes: NodeTotals,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ShootEdit {
    Added,
    /// `pool` is empty for the control plane.
    Kubernetes {
        pool: String,
        version: String,
        step: VersionStep,
    },
    /// A new value of a kind that profiles list, such as a machine type.
    Entry {
        kind: ImpactEntryKind,
        value: String,
        step: VersionStep,
    },
    AddedPool(String),
    Resize {
        pool: String,
        sizes: Revisions<NodeRange>,
    },
    Operation(String),
    Wake,
    /// Neither value is set if they are not known.
    Field {
        path: EditPath,
        values: Revisions<Option<ManifestValue>>,
    },
}

/// An object of another kind that Shoots use, and whose edit is not analyzed.
#[derive(Clone, Debug)]
pub struct EditedNeighbor {
    pub subject: Arc<Subject>,
    /// The subject of its coverage gap.
    pub gap: GapSubject,
    /// The first changed line.
    pub place: Place,
    /// What the object is to its Shoots.
    pub role: &'static str,
    /// Each as `namespace/name`.
    pub shoots: Vec<String>,
    /// The object with only its changed fields. `None` if they may come from a Secret.
    pub content: Option<Revisions<Value>>,
    /// The changed fields that `content` leaves out.
    pub hidden_keys: Vec<String>,
}

impl ShootEdits {
    pub(super) fn new(assessment: &Assessment<'_>) -> Self {
        let comparison = assessment.comparison;
        let describe = |object: &ChangedObject<'_>, edits, nodes| EditedShoot {
            id: ShootId::new(assessment.policy.landscape, &AffectedPool::whole(object.item)),
            edits,
            nodes,
        };
        let mut plans: HashMap<_, _> =
            comparison.nodes.shoots.iter().map(|plan| (plan.item.object_id(), plan)).collect();
        let mut result = Self::default();
        for object in comparison.objects.iter().filter(|object| object.is_shoot()) {
            match object.state {
                ChangeState::Same => continue,
                ChangeState::Removed => {
                    result.removed.push(object.item.object.qualified());
                    continue;
                }
                ChangeState::Added | ChangeState::Renamed => result.added += 1,
                ChangeState::Changed => result.changed += 1,
            }
            let plan = plans.remove(&object.item.object_id());
            let (by_profile, by_shoot): (Vec<_>, Vec<_>) = plan
                .into_iter()
                .flat_map(ShootPlan::planned_pools)
                .filter(|pool| pool.keeps_nodes())
                .partition(|pool| pool.is_caused_by_profile());
            result.other_nodes.merge(&NodeTotals::from_iter(by_profile));
            let edits: Vec<_> =
                by_shoot.iter().flat_map(|pool| list_draining_edits(object, *pool)).collect();
            let nodes = NodeTotals::from_iter(by_shoot);
            if edits.is_empty() {
                result.other_nodes.merge(&nodes);
                let edits = list_routine_edits(object, plan);
                result.routine.push(describe(object, edits, NodeTotals::default()));
            } else {
                result.draining.push(describe(object, edits, nodes));
            }
        }
        let unedited = comparison
            .nodes
            .pools()
            .filter(|pool| pool.keeps_nodes() && plans.contains_key(&pool.shoot.item.object_id()));
        result.other_nodes.merge(&unedited.collect());

        let fields = assessment.items.iter().filter_map(|item| match item.content {
            ItemContent::Field(object, field)
                if item.category == Category::Unanalyzed && object.is_shoot() =>
            {
                Some((object.item.name_at(), (object, field)))
            }
            _ => None,
        });
        for (_, fields) in group_by_key(fields) {
            let edits = fields.iter().map(|(_, field)| ShootEdit::from_field(field)).collect();
            result.for_review.push(describe(fields[0].0, edits, NodeTotals::default()));
        }
        result
    }

    /// Whether a Shoot manifest is added, changed or removed.
    pub fn has_manifests(&self) -> bool {
        self.added + self.changed + self.removed.len() > 0
    }

    pub(super) fn merge(&mut self, other: &Self) {
        self.added += other.added;
        self.changed += other.changed;
        self.removed.extend_from_slice(&other.removed);
        self.draining.extend_from_slice(&other.draining);
        self.routine.extend_from_slice(&other.routine);
        self.for_review.extend_from_slice(&other.for_review);
        self.neighbors.extend_from_slice(&other.neighbors);
        self.other_nodes.merge(&other.other_nodes);
    }
}

fn list_draining_edits(object: &ChangedObject<'_>, pool: PlannedPool<'_>) -> Vec<ShootEdit> {
    let mut causes = Vec::new();
    if pool.may_replace_nodes() {
        causes.extend(pool.change.action_causes().filter(|cause| !cause.is_in_profile));
    }
    if pool.change.removed_nodes().maximum > 0 {
        causes.extend(pool.change.size_causes());
    }
    causes.into_iter().map(|cause| ShootEdit::from_cause(object, pool, cause)).collect()
}

fn list_routine_edits(object: &ChangedObject<'_>, plan: Option<&ShootPlan<'_>>) -> Vec<ShootEdit> {
    let is_created = plan.is_none_or(|plan| matches!(plan.event, ShootEvent::Created));
    if object.state != ChangeState::Changed && is_created {
        return vec![ShootEdit::Added];
    }
    let mut edits: Vec<_> = object.impacts.iter().filter_map(ShootEdit::from_change).collect();
    for pool in plan.into_iter().flat_map(ShootPlan::planned_pools) {
        // Any other cause is among the changes or the edited fields.
        let causes = pool.change.causes.iter().filter(|cause| match cause.kind {
            CauseKind::Value { .. } => pool.change.action != NodeAction::Create,
            CauseKind::Operation(_) | CauseKind::Wakes => true,
            _ => false,
        });
        let in_shoot = causes.filter(|cause| !cause.is_in_profile);
        edits.extend(in_shoot.map(|cause| ShootEdit::from_cause(object, pool, cause)));
    }
    edits.extend(object.other_edits.iter().map(ShootEdit::from_field));
    edits
}

impl ShootEdit {
    fn from_field(field: &FieldEdit) -> Self {
        Self::Field { path: field.path.clone(), values: field.report_values() }
    }

    fn from_change(impact: &Impact<'_>) -> Option<Self> {
        let pool = impact.pools.first()?.pool.to_owned();
        let value = impact.after.as_ref().map(ToString::to_string);
        Some(match (impact.kind(), impact.list()?) {
            (ImpactKind::Added, ImpactEntryKind::WorkerPool) => Self::AddedPool(pool),
            (_, ImpactEntryKind::Limit | ImpactEntryKind::Volume) => return None,
            (_, ImpactEntryKind::AutoUpdate) => Self::Field {
                path: EditPath::new("spec.maintenance.autoUpdate"),
                values: Revisions::default(),
            },
            (ImpactKind::Changed, ImpactEntryKind::KubernetesVersion) => {
                // A placeholder may stand for the version that the Shoot already runs.
                let version =
                    value.filter(|text| text.starts_with(|first: char| first.is_ascii_digit()))?;
                Self::Kubernetes { pool, version, step: impact.version_step }
            }
            (ImpactKind::Changed, kind) => {
                Self::Entry { kind, value: value?, step: impact.version_step }
            }
            _ => return None,
        })
    }

    fn from_cause(object: &ChangedObject<'_>, pool: PlannedPool<'_>, cause: &NodeCause) -> Self {
        let name = pool.change.name.as_str();
        let find_change = |kind, pool: &str| {
            object
                .impacts
                .iter()
                .filter(|change| change.list() == Some(kind))
                .filter(|change| change.pools.first().is_some_and(|affected| affected.pool == pool))
                .find_map(Self::from_change)
        };
        let described = match (&cause.kind, cause.field.as_str()) {
            (CauseKind::Operation(operation), _) => Some(Self::Operation(operation.clone())),
            (CauseKind::Wakes, _) => Some(Self::Wake),
            (_, "minimum" | "maximum") => {
                Some(Self::Resize { pool: name.to_owned(), sizes: pool.change.sizes() })
            }
            (_, "spec.kubernetes.version") => find_change(ImpactEntryKind::KubernetesVersion, ""),
            (_, "kubernetes.version") => find_change(ImpactEntryKind::KubernetesVersion, name),
            (_, "machine.type") => find_change(ImpactEntryKind::MachineType, name),
            (_, "machine.image" | "machine.image.name" | "machine.image.version") => {
                find_change(ImpactEntryKind::ImageVersion, name)
            }
            _ => None,
        };
        described.unwrap_or_else(|| {
            let field = &cause.field;
            let path = if field.starts_with("spec.") || field.starts_with("metadata.") {
                EditPath::new(field)
            } else {
                let pool = EditPath::new("spec.provider.workers").entry(name);
                field.split('.').fold(pool, |path, name| path.field(name))
            };
            let values = match &cause.kind {
                CauseKind::Value { before, after } => Revisions::new(before, after)
                    .map(|text| text.clone().map(ManifestText::into_json)),
                _ => Revisions::default(),
            };
            Self::Field { path, values }
        })
    }
}
