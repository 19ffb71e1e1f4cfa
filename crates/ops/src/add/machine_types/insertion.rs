//! Writes new machine types next to their relatives, and in their style.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::path::FieldPath;
use cpcap_edit::{Fragment, FragmentEntry, ImitatedItem, ObjectEditor, block_list, build_plain};
use cpcap_gardener::provider::machine_names::MachineName;
use serde_json::{Map, Value as Json, json};

use super::facts::OWN_FIELDS;
use super::{MachineTypeAddition, NewMachineType};

/// An existing item of a list of machine types.
struct Neighbor<'a> {
    name: &'a str,
    /// Its product line.
    line: String,
    fields: Map<String, Json>,
}

/// Also records the fields that the new types lack, unlike their relatives.
pub(super) fn insert_machine_types<'a>(
    profile: &EffectiveProfile<'a>,
    addition: &mut MachineTypeAddition,
) -> Option<ObjectEditor<'a>> {
    let item = profile.item;
    let provider = *profile.profile.provider_type;
    let mut editor = ObjectEditor::new(item)?;
    let path = FieldPath::from("spec.machineTypes");
    let neighbors = list_neighbors(item, &path, provider);
    let mut items = Vec::new();
    for new in &addition.added {
        let (position, model) = find_place(&neighbors, new, provider);
        let fields = neighbors.get(model).map(|neighbor| &neighbor.fields);
        let others = fields
            .into_iter()
            .flat_map(Map::keys)
            .filter(|name| !OWN_FIELDS.contains(&name.as_str()));
        addition
            .omitted_fields
            .extend(others.filter(|name| !new.other_fields.contains_key(*name)).cloned());
        items.push(ImitatedItem { position, model, value: build_entry(new, fields) });
    }
    insert_items(&mut editor, item, &path, &items)?;

    let path = FieldPath::from("spec.providerConfig.machineTypes");
    let neighbors = list_neighbors(item, &path, provider);
    let mut flags = Vec::new();
    for new in &addition.added {
        if let Some(is_accelerated) = new.accelerated_networking
            && neighbors.iter().all(|neighbor| neighbor.name != new.name)
        {
            let (position, model) = find_place(&neighbors, new, provider);
            let value = json!({"name": new.name, "acceleratedNetworking": is_accelerated});
            flags.push(ImitatedItem { position, model, value });
        }
    }
    // A project without a `providerConfig` gets one with the header of its parent's.
    if !flags.is_empty() && item.find_node(&path.parent()?).is_none() {
        let parent = profile.parent?.cursor().field("spec").field("providerConfig");
        let mut entries = Vec::new();
        for name in ["apiVersion", "kind"] {
            entries
                .push(FragmentEntry::new(name, build_plain(&json!(*parent.field(name).string()))));
        }
        entries.push(FragmentEntry::new(
            "machineTypes",
            block_list(flags.iter().map(|flag| build_plain(&flag.value))),
        ));
        let spec = FieldPath::from("spec");
        editor.set(
            &spec,
            item.find_node(&spec)?,
            "providerConfig",
            Fragment::Map(entries),
            ("parent", false),
        )?;
    } else if !flags.is_empty() {
        insert_items(&mut editor, item, &path, &flags)?;
    }
    Some(editor)
}

/// Creates the list if it is absent or empty.
fn insert_items(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    path: &FieldPath,
    items: &[ImitatedItem],
) -> Option<()> {
    let tree = &item.document.tree;
    match item.find_node(path).filter(|list| !tree.items(*list).is_empty()) {
        Some(list) => editor.insert_imitations(path, list, items),
        None => {
            let map = path.parent()?;
            let list = block_list(items.iter().map(|item| build_plain(&item.value)));
            editor.set(&map, item.find_node(&map)?, path.last_name(), list, ("", false))
        }
    }
}

fn list_neighbors<'a>(
    item: &'a DecodedObject<'a>,
    path: &FieldPath,
    provider: &str,
) -> Vec<Neighbor<'a>> {
    let tree = &item.document.tree;
    let nodes = item.find_node(path).map_or(&[][..], |list| tree.items(list));
    let describe = |node| {
        let name = *item.cursor().item(node).field("name").string();
        let fields =
            if let Json::Object(fields) = tree.to_json(node) { fields } else { Map::new() };
        Neighbor {
            name,
            line: MachineName::parse(provider, name).product_line().into_owned(),
            fields,
        }
    };
    nodes.iter().copied().map(describe).collect()
}

/// Returns the position for a new type, and that of its closest relative. Within its product line, it
/// goes by size. A new line goes among the names that start most like its own, in alphabetical order.
fn find_place(neighbors: &[Neighbor<'_>], new: &NewMachineType, provider: &str) -> (usize, usize) {
    let line = MachineName::parse(provider, &new.name).product_line();
    let series = || (0..neighbors.len()).filter(|index| neighbors[*index].line == line);
    let is_smaller = |index: &usize| {
        let neighbor = &neighbors[*index];
        let order = match neighbor.fields.get("cpu") {
            Some(Json::String(cpu)) => compare_naturally(cpu, &new.cpu),
            Some(cpu) => compare_naturally(&cpu.to_string(), &new.cpu),
            None => compare_naturally(neighbor.name, &new.name),
        };
        order.is_le()
    };
    if let Some(first) = series().next() {
        return series().rfind(is_smaller).map_or((first, first), |last| (last + 1, last));
    }
    let count_common = |index: &usize| {
        neighbors[*index].line.bytes().zip(line.bytes()).take_while(|(a, b)| a == b).count()
    };
    let most = (0..neighbors.len()).map(|index| count_common(&index)).max();
    let mut closest = (0..neighbors.len()).filter(|index| Some(count_common(index)) == most);
    let first = closest.clone().next().unwrap_or_default();
    let earlier = closest.rfind(|index| compare_naturally(&neighbors[*index].line, &line).is_lt());
    earlier.map_or((first, first), |last| (last + 1, last))
}

/// `model` has the fields of the closest relative.
fn build_entry(new: &NewMachineType, model: Option<&Map<String, Json>>) -> Json {
    let find = |field: &str| model.and_then(|fields| fields.get(field));
    let mut entry = new.other_fields.clone();
    entry.insert("name".to_owned(), json!(new.name));
    for (field, quantity) in [("cpu", &new.cpu), ("gpu", &new.gpu), ("memory", &new.memory)] {
        let number =
            quantity.parse::<u64>().ok().filter(|_| find(field).is_some_and(Json::is_number));
        entry.insert(field.to_owned(), number.map_or_else(|| json!(quantity), Json::from));
    }
    if find("usable").is_some() {
        entry.insert("usable".to_owned(), json!(true));
    }
    if new.capabilities.is_empty() || find("architecture").is_some() {
        entry.insert("architecture".to_owned(), json!(new.architecture));
    }
    if !new.capabilities.is_empty() {
        entry.insert("capabilities".to_owned(), json!(new.capabilities));
    }
    Json::Object(entry)
}
