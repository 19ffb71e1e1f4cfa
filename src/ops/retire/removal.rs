//! The last edits of the way out: NamespacedCloudProfiles, and then the profile, list an entry no
//! longer.

use std::collections::BTreeMap;

use super::announce::{Located, locate};
use crate::analysis::landscape::{Input, Item, ReadFile, read};
use crate::analysis::resolution::written::lists;
use crate::analysis::uses::{Key, What};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Sources};
use crate::base::yaml::NodeId;
use crate::check::lint::{brought, judged_as_update};
use crate::edit::{ObjectEditor, finish};
use crate::gardener::provider::Provider;

/// The removal of an entry from objects.
#[derive(Debug)]
pub struct Removal {
    /// The texts without the entry; none where one cannot be edited.
    pub texts: Option<BTreeMap<FileId, String>>,
    /// What the server refuses of it, beside the errors that the objects have already.
    pub refused: Vec<String>,
    /// How many of these errors stay.
    pub remaining: usize,
}

/// Removes an entry from profiles, with what `providerConfig` says of it.
pub(super) fn remove(
    items: &[&Item<'_>],
    entry: Key<'_>,
    (sources, files): (&Sources, &[ReadFile<'_>]),
    provider: Option<&'static Provider>,
    settings: &Settings,
) -> Removal {
    let (mut refused, mut remaining) = (Vec::new(), 0);
    let Some(texts) = texts(items, entry, provider) else {
        return Removal {
            texts: None,
            refused,
            remaining,
        };
    };
    let mut after = sources.clone();
    let inputs: BTreeMap<FileId, Input> = texts
        .iter()
        .map(|(old, text)| {
            let file = after.add(sources.get(*old).with_text(text.as_str()));
            (*old, Input { file, fault: None })
        })
        .collect();
    let new: Vec<Input> = inputs.values().copied().collect();
    let new = read(&after, &new);
    // Once for all objects: a text may hold a hundred of them.
    let is_replaced = |file| texts.contains_key(&file);
    let judged = |sources: &Sources, new: &[&ReadFile<'_>]| {
        judged_as_update(sources, files, new, is_replaced, settings)
    };
    let old: Vec<_> = files.iter().filter(|of| is_replaced(of.file)).collect();
    let before = judged(sources, &old);
    let judged = judged(&after, &new.iter().collect::<Vec<_>>());
    let documents: BTreeMap<(FileId, usize), FileId> = items
        .iter()
        .filter_map(|item| {
            let new = inputs.get(&item.file)?.file;
            Some(((item.file, item.document.index), new))
        })
        .collect();
    for ((file, document), new) in documents {
        let errors = judged.errors_of(new, document);
        let all = errors.len();
        let brings = brought(&before.errors_of(file, document), errors);
        remaining += all - brings.len();
        refused.extend(brings.iter().map(Finding::told));
    }
    Removal {
        texts: Some(texts),
        refused,
        remaining,
    }
}

/// The texts without the entry.
fn texts(
    items: &[&Item<'_>],
    entry: Key<'_>,
    provider: Option<&'static Provider>,
) -> Option<BTreeMap<FileId, String>> {
    let mut editors: BTreeMap<FileId, Vec<ObjectEditor<'_>>> = BTreeMap::new();
    for item in items {
        let editor = without(item, entry, provider)?;
        editors.entry(item.file).or_default().push(editor);
    }
    editors
        .into_iter()
        .map(|(file, editors)| Some((file, finish(&editors)?)))
        .collect()
}

/// A editor of an object without the entry.
fn without<'i>(
    item: &'i Item<'_>,
    entry: Key<'_>,
    provider: Option<&Provider>,
) -> Option<ObjectEditor<'i>> {
    let Located { path, .. } = locate(item, item.body.profile()?, entry)?;
    let mut editor = ObjectEditor::new(item)?;
    take(&mut editor, item, &path.parent()?, &[position(&path)?])?;
    let in_part = provider.filter(|_| entry.what == What::ImageVersion);
    let lists = in_part.map_or_else(Vec::new, |provider| {
        lists(item, &provider.fields, entry.image)
    });
    for list in lists {
        let versions = list.versions.iter().enumerate();
        let all: Vec<usize> = versions
            .filter(|(_, listed)| listed.version == entry.name)
            .map(|(at, _)| at)
            .collect();
        take(&mut editor, item, &list.path, &all)?;
    }
    Some(editor)
}

/// Takes elements out of a list. A list without elements goes itself, with the map that has nothing
/// else to say: an image without versions, and `kubernetes`.
fn take(
    editor: &mut ObjectEditor<'_>,
    item: &Item<'_>,
    list: &FieldPath,
    all: &[usize],
) -> Option<()> {
    let tree = &item.document.tree;
    let node = node_at(item, list)?;
    let items = tree.items(node);
    if all.is_empty() || items.len() > all.len() {
        for at in all.iter().rev() {
            editor.remove_element(node, *items.get(*at)?)?;
            let says = editor.expected_at(list)?.as_array_mut()?;
            (*at < says.len()).then(|| says.remove(*at))?;
        }
        return Some(());
    }
    let map = list.parent()?;
    if let Some(at) = position(&map) {
        return take(editor, item, &map.parent()?, &[at]);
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
fn node_at(item: &Item<'_>, path: &FieldPath) -> Option<NodeId> {
    let (tree, mut steps) = (&item.document.tree, path.steps().iter());
    steps.try_fold(item.object.node, |node, step| step.node(tree, node))
}
