//! The keys and values in the output of a chart, which show what it copies with `toYaml`.

use std::collections::HashSet;

use cpcap_base::source::Sources;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::yaml::{self, NodeId, Tree};

use super::question::read_output;

#[derive(Default)]
pub(super) struct PrintedEntries {
    /// Each key with its scalar value. That of a map or list is empty.
    entries: HashSet<(String, String)>,
    values: HashSet<String>,
}

impl PrintedEntries {
    pub(super) fn read(rendering: &Rendering, sources: &Sources) -> Self {
        let mut printed = Self::default();
        for text in read_output(rendering, sources) {
            for document in yaml::read(&text).iter().filter(|document| document.readable()) {
                let tree = &document.tree;
                for &(key, value) in tree.ids().flat_map(|node| tree.written_pairs(node)) {
                    let entry = describe_entry(tree, key, value);
                    printed.values.insert(entry.1.clone());
                    printed.entries.insert(entry);
                }
            }
        }
        printed
    }

    /// Whether the output has the same entry, or has its key as the name of something.
    pub(super) fn has(&self, tree: &Tree<'_>, (key, value): (NodeId, NodeId)) -> bool {
        self.values.contains(tree.key(key))
            || self.entries.contains(&describe_entry(tree, key, value))
    }
}

/// Compares values in their JSON form, because `toYaml` chooses its own spelling.
fn describe_entry(tree: &Tree<'_>, key: NodeId, value: NodeId) -> (String, String) {
    let text = match tree.value(value) {
        yaml::NodeValue::String(text) => text.to_owned(),
        yaml::NodeValue::Mapping | yaml::NodeValue::Sequence => String::new(),
        _ => tree.to_json(value).to_string(),
    };
    (tree.key(key).to_owned(), text)
}
