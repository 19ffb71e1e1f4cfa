//! Converts the examples of GEP-33 and the operator guide to today's CloudProfiles.

use cpcap_base::finding::Edit;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{GROUP, ObjectKind};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Source, Span};
use cpcap_base::yaml::{self, NodeValue, Tree};

use super::{map_to_definitions, rename_key};

const DEFINITIONS: &str = "machineCapabilities";
const FLAVORS: &str = "capabilityFlavors";
const DRAFT_DEFINITIONS: &str = "capabilities";
const DRAFT_FLAVORS: [&str; 2] = ["capabilitySets", "capabilityCombinations"];

/// The edits that turn the examples in a file into CloudProfiles.
#[derive(Default)]
pub struct ExampleEdits {
    /// One for each fragment.
    pub headers: Vec<Edit>,
    /// Those that replace the draft names.
    pub renames: Vec<Edit>,
}

impl ExampleEdits {
    pub fn find(source: &Source) -> Self {
        let text = source.text();
        let mut edits = Self::default();
        // In a directory, a fragment is more likely a patch or a values file.
        let reads_fragments =
            !source.was_searched() && source.is_patch_of().is_none() && may_be_fragment(text);
        if !reads_fragments && !may_have_draft_fields(text) {
            return edits;
        }
        for document in yaml::read(text).iter().filter(|document| document.readable()) {
            let tree = &document.tree;
            let Some(root) = tree.root() else { continue };
            let object = Cursor::new(tree, text, root);
            let header = if reads_fragments { complete_fragment(tree, text) } else { None };
            let kind = ObjectKind::from_name(*object.field("kind").string());
            if header.is_some() || kind.is_some_and(|kind| kind != ObjectKind::Shoot) {
                edits.renames.extend(rename_draft_fields(object.field("spec"), text));
            }
            edits.headers.extend(header);
        }
        edits
    }

    /// Returns all edits in the order of the text.
    pub fn combine(&self) -> Vec<Edit> {
        let mut edits = [&self.headers[..], &self.renames].concat();
        // Entries that share an anchor have the same edit.
        edits.stable_sort_by_key(|edit| edit.span);
        edits.dedup();
        edits
    }
}

/// Whether a text is worth parsing for [`complete_fragment`].
fn may_be_fragment(text: &str) -> bool {
    !has_outside_comments(text, GROUP)
}

/// Whether a text is worth parsing for [`rename_draft_fields`].
fn may_have_draft_fields(text: &str) -> bool {
    DRAFT_FLAVORS.iter().any(|name| text.contains(name))
        || text.contains(DRAFT_DEFINITIONS) && !has_outside_comments(text, DEFINITIONS)
}

/// Takes every `#` for the start of a comment, which at worst has a file parsed in vain.
fn has_outside_comments(text: &str, word: &str) -> bool {
    text.lines().filter_map(|line| line.split('#').next()).any(|content| content.contains(word))
}

pub fn is_draft_field(name: &str) -> bool {
    name == DRAFT_DEFINITIONS || DRAFT_FLAVORS.contains(&name)
}

/// Returns the edit that makes a CloudProfile of a `spec` with machine types and images.
fn complete_fragment(tree: &Tree<'_>, text: &str) -> Option<Edit> {
    let root = tree.root()?;
    let object = Cursor::new(tree, text, root);
    let spec = object.field("spec");
    if object.has_others(&["spec"])
        || spec.field("parent").is_set()
        || !spec.field("machineTypes").is_set()
        || !spec.field("machineImages").is_set()
    {
        return None;
    }
    let start = tree.span(tree.get(root, "spec")?.key).start as usize;
    let separator = if text[tree.span(root).range()].starts_with('{') {
        ", ".to_owned()
    } else {
        format!("\n{}", &text[text[..start].trim_end_matches(' ').len()..start])
    };
    let header = [
        format!(r#""apiVersion": "{GROUP}/v1beta1""#),
        format!(r#""kind": "{}""#, ObjectKind::CloudProfile.as_str()),
        r#""metadata": {"name": "fragment"}"#.to_owned(),
    ];
    Some(Edit::new(Span::at(start), header.join(&separator) + &separator))
}

/// Returns the edits that give the fields of a profile's `spec` their current names.
pub(crate) fn rename_draft_fields(spec: Cursor<'_>, text: &str) -> Vec<Edit> {
    let tree = spec.tree();
    let find = |map: Cursor<'_>, old: &str, new: &str| {
        let node = map.node().filter(|node| tree.get(*node, new).is_none())?;
        tree.get(node, old)
    };
    let definitions = find(spec, DRAFT_DEFINITIONS, DEFINITIONS).and_then(|entry| {
        let mut edits = vec![rename_key(tree, text, entry.key, DEFINITIONS)?];
        if tree.value(entry.value) != NodeValue::Sequence {
            edits.extend(map_to_definitions(tree, text, entry.value)?);
        }
        Some(edits)
    });
    let mut edits = definitions.unwrap_or_default();
    for owner in [spec, spec.field("providerConfig")] {
        let images = owner
            .field("machineImages")
            .list(|image| image.field("versions").list(|version| version).value);
        for version in images.value.into_iter().flatten() {
            let entry = DRAFT_FLAVORS.iter().find_map(|old| find(version, old, FLAVORS));
            edits.extend(entry.and_then(|entry| rename_key(tree, text, entry.key, FLAVORS)));
        }
    }
    edits
}
