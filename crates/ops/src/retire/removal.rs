//! Removes entries from a CloudProfile or its NamespacedCloudProfiles.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::image_locations::find_version_lists;
use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::FileId;
use cpcap_edit::ObjectEditor;
use cpcap_gardener::provider::Provider;

use crate::editing::locate_entry;

/// The removal of an entry from objects.
#[derive(Debug)]
pub struct EntryRemoval {
    /// The edited files, or `None` if one cannot be edited safely.
    pub texts: Option<BTreeMap<FileId, String>>,
    /// The errors that the removal introduces.
    pub refused: Vec<String>,
    /// The number of existing errors that remain.
    pub remaining: usize,
}

/// Removes the `removed` machine types from the zones and the `providerConfig` of a CloudProfile.
pub(super) fn remove_references(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    removed: &HashSet<&str>,
) -> Option<()> {
    let mut remove = |list: FieldPath, names: &[Spanned<&str>]| {
        let indices: Vec<usize> =
            (0..names.len()).filter(|index| removed.contains(*names[*index])).collect();
        if indices.is_empty() {
            Some(())
        } else if indices.len() < names.len() {
            remove_items(editor, item, &list, &indices, false)
        } else {
            let map = list.parent()?;
            editor.remove(&map, item.find_node(&map)?, list.last_name())
        }
    };
    for (position, region) in item.body.profile()?.regions.iter().enumerate() {
        for (index, zone) in region.zones.iter().enumerate() {
            let path = FieldPath::from("spec.regions").index(position).field("zones").index(index);
            remove(path.field("unavailableMachineTypes"), &zone.unavailable_machine_types)?;
        }
    }
    let settings = item.cursor().field("spec").field("providerConfig").field("machineTypes");
    let names = settings.list(|machine| machine.field("name").string());
    remove("spec.providerConfig.machineTypes".into(), &names)
}

/// Removes entries of one list, and their `providerConfig` mappings. `is_inherited` is whether the
/// object's parent keeps their image.
pub(super) fn remove_entries(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    entries: &[EntryKey<'_>],
    provider: Option<&Provider>,
    is_inherited: bool,
) -> Option<()> {
    let Some(entry) = entries.first() else {
        return Some(());
    };
    let spec = item.body.profile()?;
    let list = locate_entry(spec, *entry)?.list;
    let mut indices = Vec::new();
    for entry in entries {
        indices.push(locate_entry(spec, *entry).filter(|location| location.list == list)?.index);
    }
    indices.sort_unstable();
    remove_items(editor, item, &list, &indices, is_inherited)?;
    let lists = match provider {
        Some(provider) if entry.what == EntryKind::ImageVersion => {
            find_version_lists(item, &provider.fields, entry.image)
        }
        _ => Vec::new(),
    };
    for list in lists {
        let versions = list.versions.iter().enumerate();
        let indices: Vec<usize> = versions
            .filter(|(_, listed)| entries.iter().any(|entry| listed.version == entry.name))
            .map(|(position, _)| position)
            .collect();
        remove_items(editor, item, &list.path, &indices, false)?;
    }
    Some(())
}

/// Removes list items. If the list becomes empty, it is removed too, along with an image or a
/// `kubernetes` section that has no other purpose.
pub(super) fn remove_items(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    list: &FieldPath,
    indices: &[usize],
    is_inherited: bool,
) -> Option<()> {
    let tree = &item.document.tree;
    let node = tree.target(item.find_node(list)?);
    let items = tree.items(node);
    if indices.is_empty() || items.len() > indices.len() {
        editor.remove_items(node, indices)?;
        for index in indices.iter().rev() {
            let expected = editor.expected_at(list)?.as_array_mut()?;
            (*index < expected.len()).then(|| expected.remove(*index))?;
        }
        return Some(());
    }
    let map = list.parent()?;
    // A child's entry for an image of its parent can also override the update strategy.
    let keeps_image = list.last_name() == "versions"
        && tree.get(item.find_node(&map)?, "updateStrategy").is_some()
        && is_inherited;
    if let Some(index) = map.steps().last()?.position()
        && !keeps_image
    {
        return remove_items(editor, item, &map.parent()?, &[index], false);
    }
    let is_alone = tree.entries(item.find_node(&map)?).len() == 1;
    let (map, name) = if is_alone && map.last_name() == "kubernetes" {
        (map.parent()?, map.last_name())
    } else {
        (map.clone(), list.last_name())
    };
    editor.remove(&map, item.find_node(&map)?, name)
}
