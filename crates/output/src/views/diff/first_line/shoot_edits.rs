//! The clauses of the first line that have Shoots as their subject and an edit as their predicate.

use std::cmp::{Reverse, min_by_key};
use std::collections::BTreeMap;

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ManifestValue;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::impact::{ImpactEntryKind, VersionStep};
use cpcap_compare::plan::NodeTotals;
use cpcap_compare::verdict::{EditedNeighbor, EditedShoot, ShootEdit};
use serde_json::Value;

use super::wording::Wordings;
use crate::views::diff::{collect_distinct, describe_node_counts, list_shoot_names};

/// Further edits of a Shoot are only counted.
const MAX_EDITS: usize = 2;
/// A longer value is left to the entry below the first line.
const MAX_VALUE_CHARS: usize = 30;

/// Whether a resize names the size that the pool had.
#[derive(Clone, Copy)]
enum OldSizes {
    Shown,
    Omitted,
}

/// How a field is named.
#[derive(Clone, Copy)]
enum FieldNames {
    /// By its path.
    Full,
    /// By its role, or by the end of its path.
    Short,
}

/// What one or more Shoots do.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Predicate {
    /// In the plural.
    verb: &'static str,
    complement: String,
}

impl Predicate {
    fn new(verb: &'static str, complement: impl Into<String>) -> Self {
        Self { verb, complement: complement.into() }
    }

    fn conjugate(&self, subjects: usize) -> String {
        let Self { verb, complement } = self;
        match (*verb, subjects) {
            ("are", 1) => format!("is {complement}"),
            (_, 1) => format!("{verb}s {complement}"),
            _ => format!("{verb} {complement}"),
        }
    }
}

/// Shoots that have the same edits.
struct ShootGroup<'s> {
    shoots: Vec<&'s EditedShoot>,
    old_sizes: OldSizes,
}

/// Returns the largest group first.
fn group_shoots(shoots: &[EditedShoot]) -> Vec<ShootGroup<'_>> {
    let group = |old_sizes| -> Vec<ShootGroup<'_>> {
        let list = |shoot| list_predicates(shoot, old_sizes, FieldNames::Full, MAX_EDITS);
        let groups = group_by_key(shoots.iter().map(|shoot| (list(shoot), shoot)));
        groups.into_iter().map(|(_, shoots)| ShootGroup { shoots, old_sizes }).collect()
    };
    // Pools that get the same size share a clause, whichever size they had.
    let mut groups = min_by_key(group(OldSizes::Shown), group(OldSizes::Omitted), Vec::len);
    groups.stable_sort_by_key(|group| Reverse(group.shoots.len()));
    groups
}

impl ShootGroup<'_> {
    /// Returns `garden-shop/web upgrades to Kubernetes 1.34.4`, followed by `effect`.
    fn describe(&self, effect: &str) -> Vec<String> {
        let mut texts = Vec::new();
        for subject in name_shoots(&self.shoots) {
            for limit in [MAX_EDITS, 1] {
                for names in [FieldNames::Full, FieldNames::Short] {
                    let predicates = list_predicates(self.shoots[0], self.old_sizes, names, limit);
                    let predicates = conjugate(&predicates, self.shoots.len());
                    texts.push(format!("{subject} {predicates}{effect}"));
                }
            }
        }
        texts
    }

    /// Drops `effect` if there is no room for it, and then the edit.
    fn describe_or_count(&self, effect: &str) -> Wordings {
        let verb = if self.shoots.len() == 1 { "is" } else { "are" };
        let subjects = name_shoots(&self.shoots).into_iter();
        let counted = subjects.map(|subject| format!("{subject} {verb} edited")).collect();
        Wordings::from([self.describe(effect), self.describe("")].concat()).with_fallbacks(counted)
    }
}

/// Returns their names, and their number if there are several.
fn name_shoots(shoots: &[&EditedShoot]) -> Vec<String> {
    let names: Vec<_> = shoots.iter().map(|shoot| shoot.id.name.clone()).collect();
    let count = (names.len() > 1).then(|| pluralize(names.len(), "Shoot"));
    [list_shoot_names(&names)].into_iter().chain(count).collect()
}

/// Returns a clause for each group of Shoots with the same edits.
pub(super) fn describe_shoots(
    shoots: &[EditedShoot],
    restarts_kubelet: &dyn Fn(&EditedShoot) -> bool,
) -> Vec<Wordings> {
    let describe = |group: &ShootGroup<'_>| {
        let restarts = group.shoots.iter().all(|shoot| restarts_kubelet(shoot));
        group.describe_or_count(if restarts { ", which restarts kubelet" } else { "" })
    };
    group_shoots(shoots).iter().map(describe).collect()
}

/// Returns the nodes that the edits of `shoots` drain, and one clause about all of them.
pub(super) fn describe_draining(shoots: &[EditedShoot]) -> Option<(NodeTotals, Wordings)> {
    let mut nodes = NodeTotals::default();
    for shoot in shoots {
        nodes.merge(&shoot.nodes);
    }
    let counts = describe_node_counts(&nodes);
    let main_count = counts.first()?;
    let all_counts = join_with_and(&counts);
    let groups = group_shoots(shoots);
    let mut texts = Vec::new();
    for counts in [&all_counts, main_count] {
        if let [group] = &groups[..] {
            texts.extend(group.describe(&format!(", which {counts}")));
        }
        let subjects = name_shoots(&Vec::from_iter(shoots)).into_iter();
        texts.extend(subjects.map(|subject| format!("editing {subject} {counts}")));
    }
    Some((nodes, texts.into()))
}

/// Describes the edits to review, except where the clause about `draining` asks for that already.
pub(super) fn describe_reviews(shoots: &[EditedShoot], draining: &[EditedShoot]) -> Vec<Wordings> {
    let is_reviewed = !draining.iter().any(|shoot| shoot.nodes.drains());
    let draining: BTreeMap<_, _> = if is_reviewed {
        draining.iter().map(|shoot| (&shoot.id, &shoot.edits)).collect()
    } else {
        BTreeMap::new()
    };
    let is_named = |shoot: &EditedShoot| {
        let named = draining.get(&shoot.id);
        named.is_some_and(|named| shoot.edits.iter().all(|edit| named.contains(edit)))
    };
    let shoots = Vec::from_iter(shoots.iter().filter(|shoot| !is_named(shoot)).cloned());
    describe_shoots(&shoots, &|_| false)
}

/// Returns clauses such as `garden-shop/web changes its audit policy`.
pub(super) fn describe_neighbors(neighbors: &[EditedNeighbor]) -> Vec<Vec<String>> {
    group_by_key(neighbors.iter().map(|neighbor| (neighbor.role, &neighbor.shoots)))
        .into_iter()
        .map(|(role, lists)| {
            let names = collect_distinct(lists.into_iter().flatten().cloned());
            let verb = if names.len() == 1 { "changes its" } else { "change their" };
            let subjects = [list_shoot_names(&names), pluralize(names.len(), "Shoot")];
            subjects.map(|subject| format!("{subject} {verb} {role}")).to_vec()
        })
        .collect()
}

fn conjugate(predicates: &[Predicate], subjects: usize) -> String {
    let mut parts = Vec::new();
    for same_verb in predicates.chunk_by(|first, second| first.verb == second.verb) {
        parts.push(same_verb[0].conjugate(subjects));
        parts.extend(same_verb[1..].iter().map(|predicate| predicate.complement.clone()));
    }
    join_with_and(&parts)
}

/// Names all edits if there are at most `limit`, and otherwise the first one.
fn list_predicates(
    shoot: &EditedShoot,
    old_sizes: OldSizes,
    names: FieldNames,
    limit: usize,
) -> Vec<Predicate> {
    let edits = shoot.edits.iter().map(|edit| describe_edit(edit, old_sizes, names));
    let mut predicates = collect_distinct(edits);
    if predicates.is_empty() {
        predicates.push(Predicate::new("are", "edited"));
    } else if predicates.len() > limit {
        let others = predicates.split_off(1);
        predicates.push(Predicate::new("change", pluralize(others.len(), "other field")));
    }
    predicates
}

fn describe_edit(edit: &ShootEdit, old_sizes: OldSizes, names: FieldNames) -> Predicate {
    match edit {
        ShootEdit::Added => Predicate::new("are", "added"),
        ShootEdit::Kubernetes { pool, version, step } if pool.is_empty() => {
            describe_step("upgrade", format!("to Kubernetes {version}"), *step)
        }
        ShootEdit::Kubernetes { pool, version, step } => {
            describe_step("move", format!("pool {pool} to Kubernetes {version}"), *step)
        }
        ShootEdit::Entry { kind, value, step } => {
            let noun = match kind {
                ImpactEntryKind::MachineType => "machine type ",
                ImpactEntryKind::VolumeType => "volume type ",
                ImpactEntryKind::Region => "region ",
                ImpactEntryKind::Zone => "zones ",
                _ => "",
            };
            describe_step("move", format!("to {noun}{value}"), *step)
        }
        ShootEdit::AddedPool(pool) => Predicate::new("add", format!("pool {pool}")),
        ShootEdit::Resize { pool, sizes: Revisions { old, new } } => {
            let origin = match old_sizes {
                OldSizes::Shown if old != new => format!(" from {old}"),
                _ => String::new(),
            };
            let noun = if new.maximum == 1 { "node" } else { "nodes" };
            Predicate::new("resize", format!("pool {pool}{origin} to {new} {noun}"))
        }
        ShootEdit::Operation(name) => Predicate::new("request", format!("the operation {name}")),
        ShootEdit::Wake => Predicate::new("wake", "up"),
        ShootEdit::Field { path, values } => match (names, name_setting(path)) {
            (FieldNames::Short, Some(setting)) => Predicate::new("change", setting),
            _ => describe_field(path, values, names),
        },
    }
}

fn describe_step(verb: &'static str, mut target: String, step: VersionStep) -> Predicate {
    target.extend(step.classification.map(|classification| format!(" ({classification})")));
    Predicate::new(if step.is_downgrade { "downgrade" } else { verb }, target)
}

fn describe_field(
    path: &EditPath,
    values: &Revisions<Option<ManifestValue>>,
    names: FieldNames,
) -> Predicate {
    let field = name_field(path, names);
    let Revisions { old, new } = values.mask();
    if let Some(value) = new.as_ref().and_then(format_short_value)
        && values.new.as_ref().is_some_and(ManifestValue::is_public)
    {
        return Predicate::new("set", format!("{field} to {value}"));
    }
    match (old, new) {
        (None, Some(_)) => Predicate::new("add", field),
        (Some(_), None) => Predicate::new("remove", field),
        (Some(Value::Array(old)), Some(Value::Array(new))) => {
            if let Some(items) = describe_extra_items(&new, &old) {
                Predicate::new("add", format!("{items} to {field}"))
            } else if let Some(items) = describe_extra_items(&old, &new) {
                Predicate::new("remove", format!("{items} from {field}"))
            } else {
                Predicate::new("change", field)
            }
        }
        _ => Predicate::new("change", field),
    }
}

/// Names what `longer` has in addition, if it has all of `shorter` in the same order.
fn describe_extra_items(longer: &[Value], shorter: &[Value]) -> Option<String> {
    let mut remaining = shorter.iter().peekable();
    let extra: Vec<_> = longer.iter().filter(|item| remaining.next_if_eq(item).is_none()).collect();
    if extra.is_empty() || remaining.peek().is_some() {
        return None;
    }
    let only = if extra.len() == 1 { format_short_value(extra[0]) } else { None };
    Some(only.unwrap_or_else(|| pluralize(extra.len(), "item")))
}

/// Returns a single word. Free text from a manifest could be mistaken for a part of the verdict.
fn format_short_value(value: &Value) -> Option<String> {
    let text = match value {
        Value::String(text) => text.clone(),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
        Value::Null | Value::Array(_) | Value::Object(_) => return None,
    };
    let is_short = (1..=MAX_VALUE_CHARS).contains(&text.chars().count());
    (is_short && !text.contains(char::is_whitespace)).then_some(text)
}

/// Names the reference or the extension that a field belongs to.
fn name_setting(path: &EditPath) -> Option<String> {
    if let Some((name, field)) = path.split_entry("spec.extensions")
        && !field.is_empty()
    {
        return Some(format!("the extension {name}"));
    }
    let fields = path.list_fields();
    let reference =
        ShootReference::ALL.iter().find(|reference| reference.list_fields() == fields)?;
    Some(format!("the {}", reference.role))
}

/// Returns `maxSurge of pool main` or `label team`.
fn name_field(path: &EditPath, names: FieldNames) -> String {
    if let Some((pool, field)) = path.split_entry("spec.provider.workers")
        && !field.is_empty()
    {
        return format!("{field} of pool {pool}");
    }
    for (map, noun) in [("metadata.labels", "label"), ("metadata.annotations", "annotation")] {
        if let Some(key) = path.below(map).filter(|key| !key.is_empty()) {
            return format!("{noun} {key}");
        }
    }
    match (&path.list_fields()[..], names) {
        (["spec", .., section, field], FieldNames::Short) if !path.has_entries() => {
            format!("{section}.{field}")
        }
        _ => path.below("spec").as_ref().unwrap_or(path).to_string(),
    }
}
