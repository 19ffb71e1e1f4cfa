//! Identifies an edit independently of its object and landscape, so that a report lists it once.

use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::nodes::{CauseKind, NodeAction, NodeRange, NodeTiming, PoolChange};

use super::{AssessedRisk, Assessment, RiskDecision};
use crate::impact::{
    ChangeValue, Impact, ImpactCause, ImpactEntry, ImpactEntryKind, ImpactKind, VersionStep,
};
use crate::plan::{ChangeState, ChangedObject, FieldEdit, PlannedPool};

/// Equal for the items that one decision causes in several objects or landscapes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EditKey {
    Change(Box<ChangeKey>),
    Field {
        path: String,
        values: Vec<Option<String>>,
    },
    Object {
        state: ChangeState,
        kind: &'static str,
        name: String,
    },
    Finding {
        rule: &'static str,
        anchor: String,
        value: Option<String>,
        /// Keeps findings apart that agree in all data. It never joins any.
        message: String,
    },
    /// The removal of an entry, as an error or as the cause of a risk.
    Removal(EntryName),
    /// Entries are removed from a profile whose Shoots are not in the input.
    NoShoots {
        removed: bool,
        elsewhere: bool,
    },
    Risk {
        kind: RiskKind,
        date: Option<Time>,
        is_accepted: bool,
        cause: RiskCause,
    },
    /// What follows from an edit that fails the command.
    Consequences,
    /// A step of one Shoot's node plan.
    NodeStep(NodeStepKey),
    /// An action in the pools of several Shoots.
    Rollout {
        action: NodeAction,
        timing: NodeTiming,
        fields: Vec<String>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeStepKey {
    Resize {
        pool: String,
        zones: Vec<ZoneSize>,
        /// Each edited field, with its edit and when that takes effect.
        causes: Vec<(String, CauseKind, NodeTiming)>,
        timing: NodeTiming,
    },
    StaysHibernated,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ZoneSize {
    /// Set if the pool loses nodes. Otherwise it does not matter in which region the pool is.
    name: Option<String>,
    nodes: Revisions<Option<NodeRange>>,
}

/// An entry of a profile or Shoot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryName {
    list: ImpactEntryKind,
    owner: String,
    name: String,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ChangeKey {
    kind: ImpactKind,
    cause: Option<ImpactCause>,
    entry: Option<EntryName>,
    before: Option<ChangeValue>,
    after: Option<ChangeValue>,
    version_step: VersionStep,
    /// The worker pool of a Shoot's own change.
    pool: String,
    /// The machine types, volume types, images and regions that the change is limited to.
    scope: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RiskCause {
    Edit(Box<EditKey>),
    /// An edit that is not among the changes, and the entry that it affects.
    Unlisted(Option<ImpactCause>, Option<EntryName>),
}

impl EntryName {
    pub(super) fn new(entry: &ImpactEntry<'_>) -> Self {
        Self { list: entry.list, owner: entry.of.to_owned(), name: entry.name.to_string() }
    }

    pub fn entry(&self) -> ImpactEntry<'_> {
        ImpactEntry::nested(self.list, &self.owner, self.name.as_str())
    }
}

impl ChangeKey {
    fn new(object: &ChangedObject<'_>, impact: &Impact<'_>) -> Box<Self> {
        let mut scope = Vec::new();
        if !is_general_default(object, impact) {
            let names = [&impact.machine_types, &impact.volume_types, &impact.regions];
            scope.extend(names.into_iter().flatten().map(|name| (*name).to_owned()));
            scope.extend(impact.images.iter().map(|(image, version)| format!("{image} {version}")));
            let images = impact.moves().iter().flat_map(|moved| [&moved.before, &moved.after]);
            scope.extend(images.flatten().cloned());
        }
        let pool = match impact.pools.first() {
            Some(affected) if object.is_shoot() => affected.pool,
            _ => "",
        };
        Box::new(Self {
            kind: impact.kind(),
            cause: impact.causes.first().copied(),
            entry: impact.entry.as_ref().map(EntryName::new),
            before: impact.before.clone(),
            after: impact.after.clone(),
            version_step: impact.version_step,
            pool: pool.to_owned(),
            scope,
        })
    }
}

/// Whether a default changes for most machine types, so that their names, which differ between
/// profiles, add little.
pub fn is_general_default(object: &ChangedObject<'_>, impact: &Impact<'_>) -> bool {
    object.profile.as_ref().is_some_and(|profile| {
        impact.kind() == ImpactKind::Default
            && 2 * impact.machine_types.len() > profile.machine_types().count()
    })
}

impl EditKey {
    pub fn for_change(object: &ChangedObject<'_>, impact: &Impact<'_>) -> Self {
        Self::Change(ChangeKey::new(object, impact))
    }

    pub fn for_field(field: &FieldEdit) -> Self {
        Self::Field {
            path: field.path.to_string(),
            values: field
                .values
                .iter()
                .map(|value| value.as_ref().map(ToString::to_string))
                .collect(),
        }
    }

    pub fn for_object(object: &ChangedObject<'_>) -> Self {
        Self::Object {
            state: object.state,
            kind: object.item.object.kind.as_str(),
            name: object.item.object.qualified(),
        }
    }

    pub fn for_finding(assessment: &Assessment<'_>, finding: &Finding) -> Self {
        let removal = assessment.rejected_removal(finding);
        if let Some(entry) = removal.and_then(|change| change.entry.as_ref()) {
            return Self::Removal(EntryName::new(entry));
        }
        Self::Finding {
            rule: finding.rule,
            anchor: match finding.anchor.as_str() {
                "" => finding.field.to_string(),
                anchor => anchor.to_owned(),
            },
            value: finding.value.clone(),
            message: finding.message.clone(),
        }
    }

    pub fn for_risk(risk: &AssessedRisk<'_>) -> Self {
        let first = &risk.effects[0];
        let cause = match risk.edit {
            Some(edit) => {
                let key = Self::for_change(risk.object, edit);
                RiskCause::Edit(Box::new(key.as_removal(edit.is_removed()).unwrap_or(key)))
            }
            None => RiskCause::Unlisted(
                first.changes.first().and_then(|change| change.causes.first().copied()),
                first.risk.entries.first().map(EntryName::new),
            ),
        };
        Self::Risk {
            kind: risk.kind,
            date: first.risk.date,
            is_accepted: risk.decision > RiskDecision::Unaccepted,
            cause,
        }
    }

    /// The edit that an entry with this key names, whether or not it causes a problem.
    pub fn named_edit(&self) -> Option<Self> {
        match self {
            Self::Risk { cause: RiskCause::Edit(edit), .. } => Some(Self::clone(edit)),
            Self::Removal(_) => Some(self.clone()),
            Self::Change(_) => self.as_removal(false).or_else(|| Some(self.clone())),
            _ => None,
        }
    }

    /// The version whose classification or dates change.
    pub fn reclassified_version(&self) -> Option<ImpactEntry<'_>> {
        match self {
            Self::Change(change) if change.kind == ImpactKind::Classification => {
                change.entry.as_ref().map(EntryName::entry)
            }
            _ => None,
        }
    }

    /// The rule of a finding.
    pub fn rule(&self) -> Option<&'static str> {
        match self {
            Self::Finding { rule, .. } => Some(rule),
            _ => None,
        }
    }

    /// The message of a finding.
    pub fn message(&self) -> Option<&str> {
        match self {
            Self::Finding { message, .. } => Some(message),
            _ => None,
        }
    }

    /// The rule of a finding, and the value that it rejects.
    pub fn rejected_value(&self) -> Option<(&'static str, String)> {
        match self {
            Self::Finding { rule, value, .. } => Some((rule, value.clone()?)),
            _ => None,
        }
    }

    /// Equal for the findings about one mistake whose messages name different things.
    pub fn mistake(&self) -> Option<(&'static str, String)> {
        match self {
            Self::Finding { rule, anchor, .. } if !anchor.is_empty() => {
                Some((rule, anchor.clone()))
            }
            _ => None,
        }
    }

    /// The removal of an entry is the same edit, whichever Shoots still use it.
    fn as_removal(&self, is_in_use: bool) -> Option<Self> {
        let Self::Change(change) = self else {
            return None;
        };
        if !is_in_use && change.kind != ImpactKind::Removed {
            return None;
        }
        change.entry.clone().map(Self::Removal)
    }

    pub fn for_resize(change: &PoolChange) -> Self {
        let loses_nodes = change.removed_nodes().maximum > 0;
        let zones = change.zones.iter().map(|zone| ZoneSize {
            name: loses_nodes.then(|| zone.name.clone()),
            nodes: Revisions::new(zone.before, zone.after),
        });
        let causes = change.size_causes();
        Self::NodeStep(NodeStepKey::Resize {
            pool: change.name.clone(),
            zones: zones.collect(),
            causes: causes
                .map(|cause| (cause.field.clone(), cause.kind.clone(), cause.timing))
                .collect(),
            timing: change.timing,
        })
    }

    pub fn for_hibernated_shoot() -> Self {
        Self::NodeStep(NodeStepKey::StaysHibernated)
    }

    pub fn for_rollout(pool: PlannedPool<'_>) -> Self {
        let causes = pool.change.action_causes();
        Self::Rollout {
            action: pool.change.action,
            timing: pool.change.timing,
            fields: causes.map(|cause| cause.field.clone()).collect(),
        }
    }
}
