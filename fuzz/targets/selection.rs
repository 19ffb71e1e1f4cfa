//! Compares bitset-based compatibility and selection with a naive list-based implementation.

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::yaml;
use cpcap_gardener::capability::{
    BitLayout, CapabilityRow, SelectionOutcome, Vocabulary, choose_flavor, select,
};
use serde_json::{Map, Value, json};

use super::tape::Tape;

const NAMES: [&str; 5] = ["architecture", "storage", "network", "boot", ""];
const KEYS: [&str; 6] = ["architecture", "storage", "network", "boot", "", "stranger"];
const VALUES: [&str; 6] = ["a", "b", "c", "d", "e", ""];

/// Parses capability definitions, machine type capabilities and flavors as part of a profile.
pub fn with_profile<T>(
    vocabulary: &Value,
    machine: &Value,
    flavors: &Value,
    run: impl FnOnce(&CloudProfile<'_>) -> T,
) -> T {
    let version = json!({"version": "1.0.0", "capabilityFlavors": flavors});
    let text = json!({"spec": {
        "machineCapabilities": vocabulary,
        "machineTypes": [{"name": "m", "capabilities": machine}],
        "machineImages": [{"name": "i", "versions": [version]}],
    }})
    .to_string();
    let documents = yaml::read(&text);
    let tree = &documents[0].tree;
    run(&CloudProfile::read(Cursor::new(tree, &text, tree.root().unwrap())))
}

pub type Naive = Vec<(String, Vec<String>)>;

fn list(value: &Value) -> Vec<String> {
    value.as_array().into_iter().flatten().map(|value| value.as_str().unwrap().to_owned()).collect()
}

/// Resolves duplicate capability definitions: later values win, at the earlier position.
pub fn naive_vocabulary(vocabulary: &Value) -> Naive {
    let mut all: Naive = Vec::new();
    for definition in vocabulary.as_array().unwrap() {
        let name = definition["name"].as_str().unwrap().to_owned();
        let values = list(&definition["values"]);
        match all.iter_mut().find(|(known, _)| *known == name) {
            Some(known) => known.1 = values,
            None => all.push((name, values)),
        }
    }
    all
}

pub fn naive_defaulted(vocabulary: &Naive, capabilities: &Value) -> Naive {
    vocabulary
        .iter()
        .map(|(name, all)| (name.clone(), capabilities.get(name).map_or_else(|| all.clone(), list)))
        .collect()
}

pub fn naive_compatible(a: &Naive, b: &Naive) -> bool {
    a.iter().zip(b).all(|((_, a), (_, b))| a.iter().any(|value| b.contains(value)))
}

pub fn naive_select(vocabulary: &Naive, machine: &Naive, flavors: &[Naive]) -> Option<usize> {
    let mut left: Vec<usize> =
        (0..flavors.len()).filter(|index| naive_compatible(machine, &flavors[*index])).collect();
    for (at, (_, values)) in vocabulary.iter().enumerate() {
        for value in values {
            if left.len() > 1 && left.iter().any(|index| flavors[*index][at].1.contains(value)) {
                left.retain(|index| flavors[*index][at].1.contains(value));
            }
        }
    }
    if let [one] = left[..] { Some(one) } else { None }
}

/// The bitsets of the machine type and the flavors.
pub fn rows<'t>(
    profile: &CloudProfile<'t>,
    layout: &BitLayout<'t>,
) -> (CapabilityRow<'t>, Vec<CapabilityRow<'t>>) {
    let flavors = &profile.machine_images[0].versions[0].capability_flavors;
    (
        layout.row(&profile.machine_types[0].capabilities),
        flavors.iter().map(|flavor| layout.row(&flavor.capabilities)).collect(),
    )
}

/// Generates a value list that may be null or empty, or contain unknown or duplicate values.
fn values(tape: &mut Tape<'_>) -> Value {
    let byte = tape.byte();
    match byte % 12 {
        11 => Value::Null,
        _ => (0..1 + byte / 12 % 4).map(|_| tape.pick(&VALUES)).collect(),
    }
}

fn capabilities(tape: &mut Tape<'_>) -> Value {
    let mut map = Map::new();
    for _ in 0..tape.below(4) {
        map.insert(tape.pick(&KEYS).to_owned(), values(tape));
    }
    Value::Object(map)
}

/// Adds a value to an explicitly set capability.
fn widened(machine: &Value, tape: &mut Tape<'_>) -> Value {
    let mut wider = machine.clone();
    if let Some(map) = wider.as_object_mut()
        && !map.is_empty()
        && let Some(all) = map.values_mut().nth(tape.below(machine.as_object().map_or(0, Map::len)))
        && let Some(values) = all.as_array_mut()
        && !values.is_empty()
    {
        values.insert(tape.below(values.len() + 1), json!(tape.pick(&VALUES)));
    }
    wider
}

/// Bitsets agree with lists, compatibility is symmetric, and flavor order is irrelevant. Widening a
/// machine type or adding a flavor never breaks compatibility.
pub fn selection(bytes: &[u8]) -> Result<(), String> {
    let mut tape = Tape::new(bytes);
    let vocabulary: Value = (0..1 + tape.below(4))
        .map(|_| json!({"name": tape.pick(&NAMES), "values": values(&mut tape)}))
        .collect();
    let machine = capabilities(&mut tape);
    let count = tape.below(5);
    let flavors: Vec<Value> = (0..count).map(|_| capabilities(&mut tape)).collect();
    let wider = widened(&machine, &mut tape);
    let mut more = flavors.clone();
    more.insert(tape.below(count + 1), capabilities(&mut tape));
    let context = format!("{vocabulary} {machine} {flavors:?}");

    let naive = naive_vocabulary(&vocabulary);
    let naive_machine = naive_defaulted(&naive, &machine);
    let naive_flavors: Vec<Naive> =
        flavors.iter().map(|flavor| naive_defaulted(&naive, flavor)).collect();
    let is_compatible = |machine: &Value, flavors: &[Value]| {
        with_profile(&vocabulary, machine, &json!(flavors), |profile| {
            let parsed_vocabulary = Vocabulary::new(&profile.machine_capabilities);
            let layout = BitLayout::new(&parsed_vocabulary);
            let (machine, rows) = rows(profile, &layout);
            choose_flavor(&layout, &machine, &rows) != SelectionOutcome::Nothing
        })
    };
    let compatibility = with_profile(&vocabulary, &machine, &json!(flavors), |profile| {
        let parsed_vocabulary = Vocabulary::new(&profile.machine_capabilities);
        let layout = BitLayout::new(&parsed_vocabulary);
        let (machine, rows) = rows(profile, &layout);
        for (row, naive) in rows.iter().zip(&naive_flavors) {
            let compatible = layout.compatible(&machine, row);
            ensure!(
                compatible == naive_compatible(&naive_machine, naive),
                "compatible: {compatible}, not by the lists: {context}"
            );
            ensure!(compatible == layout.compatible(row, &machine), "only one way: {context}");
            ensure!(
                compatible == layout.clashes(&[&machine, row]).is_empty(),
                "clashes although compatible, or none: {context}"
            );
        }
        let selected = choose_flavor(&layout, &machine, &rows);
        let long = select(&layout, &machine, &rows).selected;
        ensure!(selected == long, "{selected:?}, and {long:?} step by step: {context}");
        let index = if let SelectionOutcome::One(index) = selected { Some(index) } else { None };
        let by_lists = naive_select(&naive, &naive_machine, &naive_flavors);
        ensure!(index == by_lists, "{index:?}, and {by_lists:?} by the lists: {context}");
        let reversed: Vec<CapabilityRow<'_>> = rows.iter().rev().cloned().collect();
        let backwards = match choose_flavor(&layout, &machine, &reversed) {
            SelectionOutcome::One(index) => SelectionOutcome::One(rows.len() - 1 - index),
            SelectionOutcome::Ambiguous(mut ties) => {
                ties.iter_mut().for_each(|tie| *tie = rows.len() - 1 - *tie);
                ties.sort_unstable();
                SelectionOutcome::Ambiguous(ties)
            }
            none @ SelectionOutcome::Nothing => none,
        };
        ensure!(selected == backwards, "{selected:?}, and {backwards:?} backwards: {context}");
        Ok(selected != SelectionOutcome::Nothing)
    })?;
    ensure!(
        !compatibility || is_compatible(&wider, &flavors),
        "lost by the wider {wider}: {context}"
    );
    ensure!(
        !compatibility || is_compatible(&machine, &more),
        "lost by a flavor more, {more:?}: {context}"
    );
    Ok(())
}
