//! The clauses of the first line that have Shoots as their subject and an edit as their predicate.

use std::cmp::{Reverse, min_by_key};
use std::collections::BTreeMap;

use serde_json::Value;

use crate::analysis::messages::{group_by_key, join_with_and, pluralize};
use crate::base::revisions::Revisions;
use crate::base::sort::StableSort as _;
use crate::compare::impact::{ImpactEntryKind, VersionStep};
use crate::compare::plan::NodeTotals;
use crate::compare::verdict::{EditedNeighbor, EditedShoot, ShootEdit};
use crate::output::views::diff::{
    collect_distinct, describe_node_counts, list_shoot_names, redact_values,
};

/// Different edits get a clause each if there are at most this many Shoots.
const MAX_SEPARATE_SHOOTS: usize = 3;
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

/// Returns clauses such as `garden-shop/web upgrades to Kubernetes 1.34.4, which replaces 3 nodes`.
pub(super) fn describe_shoots(shoots: &[EditedShoot]) -> Vec<String> {
    let group = |old_sizes| {
        group_by_key(shoots.iter().map(|shoot| (list_predicates(shoot, old_sizes), shoot)))
    };
    // Pools that get the same size share a clause, whichever size they had.
    let mut groups = min_by_key(group(OldSizes::Shown), group(OldSizes::Omitted), Vec::len);
    groups.stable_sort_by_key(|(_, shoots)| Reverse(shoots.len()));
    let named = if shoots.len() <= MAX_SEPARATE_SHOOTS { groups.len() } else { 1 };
    let (named, others) = groups.split_at(named);
    let mut clauses = Vec::new();
    for (predicates, shoots) in named {
        let names: Vec<_> = shoots.iter().map(|shoot| shoot.id.name.clone()).collect();
        clauses.push(build_clause(&list_shoot_names(&names), predicates, shoots));
    }
    let rest: Vec<_> = others.iter().flat_map(|(_, shoots)| shoots).copied().collect();
    let subject = pluralize(rest.len(), "other Shoot");
    match others {
        [] => {}
        [(predicates, _)] => clauses.push(build_clause(&subject, predicates, &rest)),
        _ => clauses.push(build_clause(&subject, &[Predicate::new("change", "too")], &rest)),
    }
    clauses
}

/// Like [`describe_shoots`], without the Shoots that `draining` names with the same edits.
pub(super) fn describe_reviews(shoots: &[EditedShoot], draining: &[EditedShoot]) -> Vec<String> {
    let draining: BTreeMap<_, _> = draining.iter().map(|shoot| (&shoot.id, &shoot.edits)).collect();
    let is_named = |shoot: &EditedShoot| {
        draining.get(&shoot.id).is_some_and(|named| {
            shoot.edits.iter().all(|edit| named.contains(edit))
                && named.iter().all(|edit| shoot.edits.contains(edit))
        })
    };
    describe_shoots(&Vec::from_iter(shoots.iter().filter(|shoot| !is_named(shoot)).cloned()))
}

/// Returns clauses such as `garden-shop/web changes its audit policy`.
pub(super) fn describe_neighbors(neighbors: &[EditedNeighbor]) -> Vec<String> {
    group_by_key(neighbors.iter().map(|neighbor| (neighbor.role, &neighbor.shoots)))
        .into_iter()
        .map(|(role, lists)| {
            let names = collect_distinct(lists.into_iter().flatten().cloned());
            let verb = if names.len() == 1 { "changes its" } else { "change their" };
            format!("{} {verb} {role}", list_shoot_names(&names))
        })
        .collect()
}

fn build_clause(subject: &str, predicates: &[Predicate], shoots: &[&EditedShoot]) -> String {
    let mut parts = Vec::new();
    for alike in predicates.chunk_by(|first, second| first.verb == second.verb) {
        parts.push(alike[0].conjugate(shoots.len()));
        parts.extend(alike[1..].iter().map(|predicate| predicate.complement.clone()));
    }
    let clause = format!("{subject} {}", join_with_and(&parts));
    let mut nodes = NodeTotals::default();
    for shoot in shoots {
        nodes.merge(&shoot.nodes);
    }
    match describe_node_counts(&nodes).as_slice() {
        [] => clause,
        counts => format!("{clause}, which {}", join_with_and(counts)),
    }
}

fn list_predicates(shoot: &EditedShoot, old_sizes: OldSizes) -> Vec<Predicate> {
    let mut predicates =
        collect_distinct(shoot.edits.iter().map(|edit| describe_edit(edit, old_sizes)));
    if predicates.is_empty() {
        predicates.push(Predicate::new("are", "edited"));
    } else if predicates.len() > MAX_EDITS {
        let others = predicates.split_off(MAX_EDITS - 1);
        predicates.push(Predicate::new("change", pluralize(others.len(), "other field")));
    }
    predicates
}

fn describe_edit(edit: &ShootEdit, old_sizes: OldSizes) -> Predicate {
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
        ShootEdit::Field { path, values } => describe_field(path, values),
    }
}

fn describe_step(verb: &'static str, mut target: String, step: VersionStep) -> Predicate {
    target.extend(step.classification.map(|classification| format!(" ({classification})")));
    Predicate::new(if step.is_downgrade { "downgrade" } else { verb }, target)
}

fn describe_field(path: &str, values: &Revisions<Option<Value>>) -> Predicate {
    let field = name_field(path);
    let Revisions { old, new } = redact_values(path, values);
    if let Some(value) = new.as_ref().and_then(format_short_value)
        && new == values.new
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
    let only = format_short_value(extra[0]).filter(|_| extra.len() == 1);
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

/// Returns `maxSurge of pool main` or `label team`.
fn name_field(path: &str) -> String {
    let in_pool =
        path.strip_prefix("spec.provider.workers[").and_then(|rest| rest.split_once("]."));
    if let Some((pool, field)) = in_pool {
        format!("{field} of pool {pool}")
    } else if let Some(key) = path.strip_prefix("metadata.labels.") {
        format!("label {key}")
    } else if let Some(key) = path.strip_prefix("metadata.annotations.") {
        format!("annotation {key}")
    } else {
        path.strip_prefix("spec.").unwrap_or(path).to_owned()
    }
}
