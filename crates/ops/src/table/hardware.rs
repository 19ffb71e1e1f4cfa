//! Describes the rows of a large table by the hardware that their machine types share.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages::answers::describe_limit;
use cpcap_gardener::capability::{ARCHITECTURE, traits};
use cpcap_gardener::flavor_map::{Answer, HardwareConflict};
use cpcap_gardener::hardware::Property;
use cpcap_gardener::matching::{Matcher, NameFormatter};

use super::families::list_families;
use super::{ProfileTable, TableRow};

/// A row is labelled by its names if it has at most this many, or this many patterns.
const MAX_NAMES: usize = 6;
const MAX_PATTERNS: usize = 2;

/// What a row stands for.
#[derive(Clone, Debug, PartialEq)]
pub struct RowHardware {
    /// The capability values that set it apart, such as `amd64 gen2 only`.
    pub label: String,
    /// Its largest families, each with the number of its types in this row.
    pub families: Vec<(String, usize)>,
}

/// The distinct lists of values that the members of a row have for one capability.
type ValueLists<'t> = BTreeSet<Vec<&'t str>>;

/// Sets the hardware of the rows whose names do not fit into a label.
pub(super) fn describe_rows<'t>(table: &mut ProfileTable<'t>, matcher: &Matcher<'_, 't>) {
    let is_large =
        |row: &TableRow<'_>| row.names.len() > MAX_NAMES && row.patterns.len() > MAX_PATTERNS;
    if !table.rows.iter().any(is_large) {
        return;
    }
    let classes: HashMap<_, _> = matcher
        .machines()
        .iter()
        .map(|machine| (*machine.machine_type.name, machine.class))
        .collect();
    let layout = matcher.layout();
    let count = matcher.vocabulary().definitions().len();
    let capabilities: Vec<usize> =
        (0..count).filter(|index| layout.name(*index) != ARCHITECTURE).collect();
    let list_values = |row: &TableRow<'t>| -> Vec<ValueLists<'t>> {
        let members: BTreeSet<_> = row.names.iter().map(|name| classes[name]).collect();
        let rows = members.iter().map(|class| &matcher.representative(*class).row);
        (0..count)
            .map(|index| rows.clone().map(|row| layout.values(row, index)).collect())
            .collect()
    };
    let values: Vec<_> = table.rows.iter().map(list_values).collect();
    let formatter = NameFormatter::new(layout);
    let all: Vec<&str> =
        matcher.machines().iter().map(|machine| *machine.machine_type.name).collect();
    let list_peers = |row: &TableRow<'_>, row_values: &[ValueLists<'t>]| -> Vec<_> {
        let peers = table.rows.iter().zip(&values).filter(|(other, values)| {
            other.architecture == row.architecture
                && other.usable == row.usable
                && *values != row_values
        });
        peers.map(|(_, values)| &values[..]).collect()
    };
    let peers: Vec<_> = table
        .rows
        .iter()
        .zip(&values)
        .map(|(row, row_values)| list_peers(row, row_values))
        .collect();
    // The rows of an architecture name the same capabilities, so that they can be compared.
    let mut selected: HashMap<_, BTreeSet<usize>> = HashMap::new();
    for (index, row) in table.rows.iter().enumerate().filter(|(_, row)| is_large(row)) {
        selected.entry(row.architecture).or_default().extend(select_capabilities(
            &values[index],
            &peers[index],
            &capabilities,
        ));
    }
    for (index, (row_values, peers)) in values.iter().zip(&peers).enumerate() {
        let row = &table.rows[index];
        if !is_large(row) {
            continue;
        }
        let mut words = vec![row.architecture.unwrap_or("unknown").to_owned()];
        for capability in selected[&row.architecture].iter().copied() {
            // The rows that have an optional feature name it.
            if row_values[capability].iter().flatten().all(|value| traits::is_absence(value)) {
                continue;
            }
            let others = peers.iter().flat_map(|peer| &peer[capability]);
            let text = describe_values(&row_values[capability], others);
            let is_clear =
                row_values[capability].iter().flatten().all(|value| formatter.is_clear(value));
            words.push(if is_clear { text } else { format!("{}={text}", layout.name(capability)) });
        }
        match find_conflict(table, row) {
            Some(HardwareConflict::Image(conflict))
                if conflict.machine.property == Property::Architecture =>
            {
                words[0] = format!(
                    "{}, declared as {}",
                    conflict.machine.supported.join(" or "),
                    words[0]
                );
            }
            Some(conflict) => words.push(format!("that {}", describe_limit(conflict))),
            None => {}
        }
        let families = list_families(&row.names, &all);
        table.rows[index].hardware = Some(RowHardware { label: words.join(" "), families });
    }
}

/// Returns how the real hardware sets a row apart from those with the same capabilities.
fn find_conflict<'t>(
    table: &'t ProfileTable<'_>,
    row: &TableRow<'_>,
) -> Option<&'t HardwareConflict> {
    table.columns.iter().find_map(|column| {
        match &table.details[table.cell_index(row, column)].reason {
            Some(Answer::Doubtful(conflict)) => Some(conflict),
            _ => None,
        }
    })
}

/// Returns a few capabilities that tell a row from all of its `peers`.
fn select_capabilities(
    row_values: &[ValueLists<'_>],
    peers: &[&[ValueLists<'_>]],
    capabilities: &[usize],
) -> BTreeSet<usize> {
    let mut selected = BTreeSet::new();
    let mut peers = peers.to_vec();
    let tests: [fn(&ValueLists<'_>, &ValueLists<'_>) -> bool; 2] =
        [|values, other| values.is_disjoint(other), |values, other| values != other];
    for differs in tests {
        loop {
            let counts = capabilities.iter().map(|index| {
                (
                    peers.iter().filter(|peer| differs(&row_values[*index], &peer[*index])).count(),
                    Reverse(*index),
                )
            });
            let Some((1.., Reverse(best))) = counts.max() else {
                break;
            };
            selected.insert(best);
            peers.retain(|peer| !differs(&row_values[best], &peer[best]));
        }
    }
    selected
}

/// Returns `gen2+gen1` for the values that all members have, and `gen2 only` if `others` have more.
fn describe_values<'v>(
    row_values: &ValueLists<'v>,
    mut others: impl Iterator<Item = &'v Vec<&'v str>>,
) -> String {
    let mut shared = row_values.first().cloned().unwrap_or_default();
    shared.retain(|value| row_values.iter().all(|values| values.contains(value)));
    if shared.is_empty() {
        return row_values.iter().map(|values| values.join("+")).collect::<Vec<_>>().join("/");
    }
    let has_more = |values: &Vec<&str>| {
        values.len() > shared.len() && shared.iter().all(|value| values.contains(value))
    };
    let suffix = if row_values.len() == 1 && others.any(has_more) { " only" } else { "" };
    shared.join("+") + suffix
}
