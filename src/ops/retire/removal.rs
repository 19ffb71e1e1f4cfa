//! Removes an entry from a CloudProfile or its NamespacedCloudProfiles.

use std::collections::BTreeMap;

use super::deprecation::{EntryLocation, locate_entry};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::image_locations::find_version_lists;
use crate::analysis::uses::{EntryKey, EntryKind};
use crate::base::model::path::FieldPath;
use crate::base::source::FileId;
use crate::base::yaml::NodeId;
use crate::edit::{ObjectEditor, finish_all};
use crate::gardener::provider::Provider;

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

/// Removes an entry and its `providerConfig` mappings from profiles. Returns the edited files.
pub(super) fn remove_entry(
    items: &[&DecodedObject<'_>],
    entry: EntryKey<'_>,
    provider: Option<&'static Provider>,
) -> Option<BTreeMap<FileId, String>> {
    let mut editors: BTreeMap<FileId, Vec<ObjectEditor<'_>>> = BTreeMap::new();
    for item in items {
        let editor = prepare_removal(item, entry, provider)?;
        editors.entry(item.file).or_default().push(editor);
    }
    editors
        .into_iter()
        .map(|(file, editors)| Some((file, finish_all(&editors)?)))
        .collect()
}

/// Prepares the removal from one object.
fn prepare_removal<'i>(
    item: &'i DecodedObject<'_>,
    entry: EntryKey<'_>,
    provider: Option<&Provider>,
) -> Option<ObjectEditor<'i>> {
    let EntryLocation { path, .. } = locate_entry(item, item.body.profile()?, entry)?;
    let mut editor = ObjectEditor::new(item)?;
    remove_items(&mut editor, item, &path.parent()?, &[position(&path)?])?;
    let in_part = provider.filter(|_| entry.what == EntryKind::ImageVersion);
    let lists = in_part.map_or_else(Vec::new, |provider| {
        find_version_lists(item, &provider.fields, entry.image)
    });
    for list in lists {
        let versions = list.versions.iter().enumerate();
        let indices: Vec<usize> = versions
            .filter(|(_, listed)| listed.version == entry.name)
            .map(|(at, _)| at)
            .collect();
        remove_items(&mut editor, item, &list.path, &indices)?;
    }
    Some(editor)
}

/// Removes list items. If the list becomes empty, it is removed too, along with an image or a
/// `kubernetes` section that has no other purpose.
fn remove_items(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    list: &FieldPath,
    indices: &[usize],
) -> Option<()> {
    let tree = &item.document.tree;
    let node = node_at(item, list)?;
    let items = tree.items(node);
    if indices.is_empty() || items.len() > indices.len() {
        for at in indices.iter().rev() {
            editor.remove_item(node, *items.get(*at)?)?;
            let expected = editor.expected_at(list)?.as_array_mut()?;
            (*at < expected.len()).then(|| expected.remove(*at))?;
        }
        return Some(());
    }
    let map = list.parent()?;
    if let Some(at) = position(&map) {
        return remove_items(editor, item, &map.parent()?, &[at]);
    }
    let is_alone = tree.entries(node_at(item, &map)?).len() == 1;
    let (map, name) = if is_alone && map.last_name() == "kubernetes" {
        (map.parent()?, map.last_name())
    } else {
        (map.clone(), list.last_name())
    };
    editor.remove(&map, node_at(item, &map)?, name)
}

/// The position of an element in its list.
fn position(path: &FieldPath) -> Option<usize> {
    path.steps().last()?.position()
}

/// The node that a path of the object leads to.
fn node_at(item: &DecodedObject<'_>, path: &FieldPath) -> Option<NodeId> {
    let (tree, mut steps) = (&item.document.tree, path.steps().iter());
    steps.try_fold(item.object.node, |node, step| step.node(tree, node))
}
