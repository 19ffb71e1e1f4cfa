//! Finds what differs between two revisions of `machineCapabilities`.

use std::fmt;

use cpcap_base::revisions::Revisions;

use super::{ChangeValue, Impact};

/// The name and values of a capability.
type Definition = (String, Vec<String>);

/// One edit to `machineCapabilities`. Displays as a clause.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CapabilityEdit {
    Renamed(Revisions<String>),
    Added(String, Vec<String>),
    Removed(String),
    RenamedValue(String, Revisions<String>),
    AddedValues(String, Vec<String>),
    RemovedValues(String, Vec<String>),
    ReorderedValues(String, Revisions<Vec<String>>),
    /// The capabilities whose positions change.
    Reordered(Revisions<Vec<String>>),
}

/// Returns the edits that a change of `machineCapabilities` stands for.
pub fn list_capability_edits(impact: &Impact<'_>) -> Vec<CapabilityEdit> {
    let (Some(ChangeValue::Capabilities(old)), Some(ChangeValue::Capabilities(new))) =
        (&impact.before, &impact.after)
    else {
        return Vec::new();
    };
    let mut removed: Vec<usize> =
        (0..old.len()).filter(|index| find_definition(new, &old[*index].0).is_none()).collect();
    let mut edits = Vec::new();
    let mut kept = Vec::new();
    for (name, values) in new {
        let index = find_definition(old, name).or_else(|| take_renamed(old, &mut removed, values));
        let Some(index) = index else {
            edits.push(CapabilityEdit::Added(name.clone(), values.clone()));
            continue;
        };
        let (old_name, old_values) = &old[index];
        if old_name != name {
            edits.push(CapabilityEdit::Renamed(Revisions::new(old_name.clone(), name.clone())));
        }
        edits.extend(compare_values(name, Revisions::new(old_values, values)));
        kept.push((index, name.clone()));
    }
    edits.extend(removed.into_iter().map(|index| CapabilityEdit::Removed(old[index].0.clone())));
    let mut before = kept.clone();
    before.sort_unstable();
    let moved = before.into_iter().zip(kept).filter(|(old, new)| old != new);
    let (old, new): (Vec<_>, Vec<_>) = moved.map(|((_, old), (_, new))| (old, new)).unzip();
    if !old.is_empty() {
        edits.push(CapabilityEdit::Reordered(Revisions::new(old, new)));
    }
    edits
}

fn find_definition(definitions: &[Definition], name: &str) -> Option<usize> {
    definitions.iter().position(|(capability, _)| capability == name)
}

/// Takes the index of an old capability out of `removed` if `values` has all or most of its values.
fn take_renamed(old: &[Definition], removed: &mut Vec<usize>, values: &[String]) -> Option<usize> {
    let count_lost = |index: &usize| subtract(&old[*index].1, values).len();
    let keeps_most = |index: &usize| 2 * count_lost(index) < old[*index].1.len();
    let keeps_all = removed.iter().position(|index| count_lost(index) == 0);
    let position = keeps_all.or_else(|| removed.iter().position(keeps_most))?;
    Some(removed.remove(position))
}

fn compare_values(name: &str, values: Revisions<&Vec<String>>) -> Vec<CapabilityEdit> {
    let Revisions { old, new } = values;
    let mut removed = subtract(old, new);
    let mut added = subtract(new, old);
    let is_reordered = subtract(old, &removed) != subtract(new, &added);
    let mut edits = Vec::new();
    if old.len() == new.len() {
        for (old, new) in old.iter().zip(new) {
            if removed.contains(old) && added.contains(new) {
                removed.retain(|value| value != old);
                added.retain(|value| value != new);
                let names = Revisions::new(old.clone(), new.clone());
                edits.push(CapabilityEdit::RenamedValue(name.to_owned(), names));
            }
        }
    }
    if !added.is_empty() {
        edits.push(CapabilityEdit::AddedValues(name.to_owned(), added));
    }
    if !removed.is_empty() {
        edits.push(CapabilityEdit::RemovedValues(name.to_owned(), removed));
    }
    if is_reordered {
        edits.push(CapabilityEdit::ReorderedValues(name.to_owned(), values.map(Vec::clone)));
    }
    edits
}

fn subtract(values: &[String], others: &[String]) -> Vec<String> {
    let others: std::collections::HashSet<&String> = others.iter().collect();
    values.iter().filter(|value| !others.contains(value)).cloned().collect()
}

impl CapabilityEdit {
    pub fn is_reordering(&self) -> bool {
        matches!(self, Self::ReorderedValues(..) | Self::Reordered(_))
    }
}

impl fmt::Display for CapabilityEdit {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |values: &[String]| match values {
            [value] => format!("the value {value}"),
            _ => format!("the values {}", values.join(", ")),
        };
        match self {
            Self::Renamed(Revisions { old, new }) => {
                write!(out, "capability {old} is renamed to {new}")
            }
            Self::Added(name, values) => {
                write!(out, "capability {name} [{}] is added", values.join(", "))
            }
            Self::Removed(name) => write!(out, "capability {name} is removed"),
            Self::RenamedValue(name, Revisions { old, new }) => {
                write!(out, "the value {old} of capability {name} is renamed to {new}")
            }
            Self::AddedValues(name, values) => {
                write!(out, "capability {name} gains {}", list(values))
            }
            Self::RemovedValues(name, values) => {
                write!(out, "capability {name} loses {}", list(values))
            }
            Self::ReorderedValues(name, Revisions { old, new }) => {
                let [old, new] = [old, new].map(|values| values.join(", "));
                write!(out, "the values of capability {name} are reordered ({old} → {new})")
            }
            Self::Reordered(Revisions { old, new }) => {
                let [old, new] = [old, new].map(|names| names.join(", "));
                write!(out, "capabilities are reordered ({old} → {new})")
            }
        }
    }
}
