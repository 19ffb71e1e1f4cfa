//! Writes what an object lacks of a larger value, and leaves the rest of its text alone.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, InputFile, parse_files};
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_base::yaml::{NodeId, NodeValue};
use serde_json::{Map, Value as Json};

use super::imitation::{ImitatedItem, build_plain, order_keys};
use super::object::ObjectEditor;

/// New items start a line, and new keys continue one. In one pass, they could swap places.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    Items,
    Keys,
}

/// Returns the file in which `item` has the value `wanted`. That may only add keys to maps, append
/// items to lists, and fill in empty values.
pub fn extend_object(item: &DecodedObject<'_>, wanted: &Json) -> Option<String> {
    let text = extend(item, wanted, Pass::Items)?.finish()?;
    let mut sources = Sources::default();
    let file = sources.add(item.source.with_text(text));
    let files = parse_files(&sources, &[InputFile { file, fault: None }]);
    let manifests = Manifests::new(&files, &[]);
    let edited = manifests.input.items.iter().find(|other| {
        other.document.index == item.document.index && other.object.prefix == item.object.prefix
    })?;
    let editor = extend(edited, wanted, Pass::Keys)?;
    if editor.expected == *wanted { editor.finish() } else { None }
}

fn extend<'a>(item: &'a DecodedObject<'_>, wanted: &Json, pass: Pass) -> Option<ObjectEditor<'a>> {
    let mut editor = ObjectEditor::new(item)?;
    editor.extend_node(&FieldPath::ROOT, item.object.node, wanted, pass)?;
    Some(editor)
}

impl ObjectEditor<'_> {
    fn extend_node(
        &mut self,
        path: &FieldPath,
        node: NodeId,
        wanted: &Json,
        pass: Pass,
    ) -> Option<()> {
        if *self.expected_at(path)? == *wanted {
            return Some(());
        }
        match wanted {
            Json::Object(entries) => self.extend_map(path, node, entries, pass),
            Json::Array(items) => self.extend_list(path, node, items, pass),
            Json::String(text) if self.layout.tree.string(node) == Some("") => {
                self.set_string(path, node, text)
            }
            _ => None,
        }
    }

    fn extend_map(
        &mut self,
        path: &FieldPath,
        map: NodeId,
        wanted: &Map<String, Json>,
        pass: Pass,
    ) -> Option<()> {
        let tree = self.layout.tree;
        let has_content = |node: &NodeId| match tree.value(*node) {
            NodeValue::Null => false,
            NodeValue::Sequence => !tree.items(*node).is_empty(),
            NodeValue::Mapping => tree.entries(*node).next().is_some(),
            _ => true,
        };
        let mut missing = Vec::new();
        for (name, value) in order_keys(wanted) {
            let written = tree.get(map, name).map(|entry| entry.value);
            match written.filter(has_content) {
                Some(node) => self.extend_node(&path.clone().field(name), node, value, pass)?,
                None if written.is_some_and(|node| tree.to_json(node) == *value) => {}
                None => missing.push((name, value)),
            }
        }
        if pass == Pass::Keys {
            // An empty value is replaced, which has to precede an insertion behind it.
            missing.stable_sort_by_key(|(name, _)| tree.get(map, name).is_none());
            for (name, value) in missing {
                self.set(path, map, name, build_plain(value), ("", false))?;
            }
        }
        Some(())
    }

    fn extend_list(
        &mut self,
        path: &FieldPath,
        list: NodeId,
        wanted: &[Json],
        pass: Pass,
    ) -> Option<()> {
        let written = self.layout.tree.items(list);
        for (index, (node, value)) in written.iter().zip(wanted).enumerate() {
            self.extend_node(&path.clone().index(index), *node, value, pass)?;
        }
        let position = written.len();
        let model = position.checked_sub(1)?;
        let added = wanted.get(position..)?.iter().cloned();
        let added: Vec<_> = added.map(|value| ImitatedItem { position, model, value }).collect();
        self.insert_imitations(path, list, &added)
    }
}
