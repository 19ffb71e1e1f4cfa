//! Finds where a name is defined, and whether a mistake there could hide another name.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};

use super::kinds::NameKind;

/// The lists whose entries need a name or a version.
const NAMED_LISTS: [&str; 7] = [
    "machineCapabilities",
    "volumeTypes",
    "machineTypes",
    "machineImages",
    "regions",
    "versions",
    "zones",
];

pub(super) struct Definition<'a> {
    pub object: &'a DecodedObject<'a>,
    /// The CloudProfile whose users can refer to the name, or `None` for the name of a profile.
    pub root: Option<&'a DecodedObject<'a>>,
}

/// What is known about the sections of profiles. Each is read once, however many findings ask.
#[derive(Default)]
pub(super) struct Sections<'a> {
    texts: HashMap<(ObjectId<'a>, &'static str), HashSet<&'a str>>,
    damages: HashMap<(ObjectId<'a>, &'static str), bool>,
}

impl<'a> Sections<'a> {
    fn has_name(
        &mut self,
        object: &'a DecodedObject<'a>,
        section: &'static str,
        name: &str,
    ) -> bool {
        let Some(node) = object.cursor().field("spec").field(section).node() else { return false };
        let texts = self.texts.entry((object.object_id(), section)).or_insert_with(|| {
            let mut texts = HashSet::new();
            collect_texts(&object.document.tree, node, &mut texts);
            texts
        });
        texts.contains(name)
    }

    fn is_damaged(&mut self, profile: &'a DecodedObject<'a>, section: &'static str) -> bool {
        let known = self.damages.entry((profile.object_id(), section));
        *known.or_insert_with(|| is_damaged(profile, section))
    }
}

/// Finds the definition that `item` could refer to. Returns `None` if its list is damaged: next to
/// `nmae: n2-standard`, the name `n2d-standard` only seems to be the nearest one.
pub(super) fn find_definition<'a>(
    name: &str,
    kind: NameKind,
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    sections: &mut Sections<'a>,
) -> Option<Definition<'a>> {
    let lineage = snapshot.list_lineage(item);
    if lineage.iter().any(|object| !object.document.readable()) {
        return None;
    }
    if kind == NameKind::Profile {
        let object = find_profile(name, snapshot)?;
        let is_complete = !may_hide_profile(snapshot.input) && !may_hide_profile(snapshot.context);
        return is_complete.then_some(Definition { object, root: None });
    }
    for section in kind.sections() {
        if let Some(object) = lineage.iter().find(|object| sections.has_name(object, section, name))
        {
            let mut profiles = lineage.iter().filter(|object| !object.is_shoot());
            if profiles.any(|profile| sections.is_damaged(profile, section)) {
                return None;
            }
            return Some(Definition { object, root: Some(lineage[0]) });
        }
    }
    None
}

fn find_profile<'a>(name: &str, snapshot: &Snapshot<'a>) -> Option<&'a DecodedObject<'a>> {
    snapshot
        .objects()
        .iter()
        .copied()
        .find(|item| !item.is_shoot() && *item.object.meta.name == name)
}

fn may_hide_profile(landscape: &Landscape<'_>) -> bool {
    let is_nameless =
        |item: &DecodedObject<'_>| !item.is_shoot() && item.object.meta.name.is_empty();
    landscape.hides_users() || landscape.items.iter().any(is_nameless)
}

fn collect_texts<'t>(tree: &'t Tree<'_>, node: NodeId, texts: &mut HashSet<&'t str>) {
    match tree.value(node) {
        NodeValue::Mapping => {
            tree.entries(node).for_each(|entry| collect_texts(tree, entry.value, texts));
        }
        NodeValue::Sequence => {
            tree.items(node).iter().for_each(|item| collect_texts(tree, *item, texts));
        }
        _ => texts.extend([tree.key(node)]),
    }
}

/// Whether a whole list or map was not read, because its key is misspelled or misplaced.
pub(super) fn hides_section(object: &DecodedObject<'_>) -> bool {
    let mut unknown = object
        .shape
        .iter()
        .filter(|problem| matches!(problem.kind, ShapeKind::UnknownField { .. }));
    !object.document.readable()
        || unknown.any(|problem| object.document.tree.is_collection(problem.node))
}

fn is_damaged(profile: &DecodedObject<'_>, section: &str) -> bool {
    let tree = &profile.document.tree;
    let spec = profile.cursor().field("spec");
    let Some(node) = spec.field(section).node() else {
        return hides_section(profile);
    };
    let is_repeated = spec.node().is_some_and(|spec| tree.replaced(spec).next().is_some());
    let has_stray_entry = profile.shape.iter().any(|problem| {
        problem.field.after(["spec", section]).is_some()
            && matches!(problem.kind, ShapeKind::UnknownField { .. } | ShapeKind::WrongType { .. })
    });
    is_repeated || has_stray_entry || section != "providerConfig" && loses_name(tree, section, node)
}

/// Whether an entry has no name of its own, or a missing dash has merged two entries.
fn loses_name(tree: &Tree<'_>, key: &str, node: NodeId) -> bool {
    if tree.value(node) == NodeValue::Mapping {
        return tree.replaced(node).next().is_some()
            || tree.entries(node).any(|entry| loses_name(tree, tree.key(entry.key), entry.value));
    }
    if !NAMED_LISTS.contains(&key) {
        return false;
    }
    let mut names = HashSet::new();
    for entry in tree.items(node) {
        let name = tree.get(*entry, if key == "versions" { "version" } else { "name" });
        let name = name.map_or("", |name| tree.key(name.value));
        if name.is_empty() || !names.insert(name) || loses_name(tree, key, *entry) {
            return true;
        }
    }
    false
}
