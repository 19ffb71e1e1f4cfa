//! Renders a source with edits, and compares the result with the original.

use std::collections::BTreeMap;

use crate::analysis::embedded::{extract_texts, string_field};
use crate::analysis::messages::group_by_key;
use crate::base::finding::Edit;
use crate::base::model::object::{GROUP, ObjectKind};
use crate::base::sort::StableSort as _;
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileId, Sources};
use crate::base::yaml::{self, NodeId, NodeValue, Tree};

/// The result of one render.
#[derive(Default)]
pub(super) struct Output {
    /// The profiles and Shoots, including those that other objects wrap.
    pub objects: Vec<String>,
    pub others: Vec<String>,
}

impl Output {
    pub(super) fn original(rendering: &Rendering, sources: &Sources) -> Self {
        Self::new(
            rendering.output.iter().map(|file| sources.get(*file).text().to_owned()).collect(),
        )
    }

    /// Of two edits that overlap, only the first is made.
    pub(super) fn render(
        rendering: &Rendering,
        sources: &Sources,
        edits: Vec<(FileId, Edit)>,
    ) -> Option<Self> {
        let mut texts = BTreeMap::new();
        for (file, mut edits) in group_by_key(edits) {
            edits.stable_sort_by_key(|edit| edit.span);
            let original = sources.get(file).text();
            let mut text = String::new();
            let mut copied = 0;
            for edit in edits {
                if let Some(kept) = original.get(copied..edit.span.range().start) {
                    text.extend([kept, &edit.text]);
                    copied = edit.span.range().end;
                }
            }
            texts.insert(file, text + original.get(copied..)?);
        }
        // The values schema would reject a marker, but it may be why a source has no output.
        rendering.renderer.render(sources, &texts, rendering.output.is_empty()).map(Self::new)
    }

    fn new(documents: Vec<String>) -> Self {
        let mut output = Self::default();
        for text in documents {
            let embedded = extract_texts(&text);
            if !embedded.is_empty() {
                output.objects.extend(embedded);
            } else if text.contains(GROUP)
                && yaml::read(&text).iter().any(|document| is_object(&document.tree))
            {
                output.objects.push(text);
            } else {
                output.others.push(text);
            }
        }
        output
    }
}

/// Whether a document is a profile or a Shoot, a patch of one, or a `List`.
pub(super) fn is_object(tree: &Tree<'_>) -> bool {
    let has_kind =
        |node| string_field(tree, node, "kind").and_then(ObjectKind::from_name).is_some();
    tree.root().is_some_and(|root| match tree.get(root, "items") {
        Some(items) => tree.items(items.value).iter().copied().all(has_kind),
        None => has_kind(root),
    })
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Scalar {
    /// The nearest key.
    pub key: String,
    pub text: String,
    pub is_string: bool,
}

/// The values that only one of two renders has, wherever they are.
#[derive(Default)]
pub(super) struct Difference {
    pub removed: Vec<Scalar>,
    pub added: Vec<Scalar>,
}

impl Difference {
    pub(super) fn between(before: &[String], after: &[String]) -> Self {
        let mut counts = BTreeMap::new();
        for (texts, others, sign) in [(before, after, -1), (after, before, 1)] {
            let changed =
                texts.iter().enumerate().filter(|(index, text)| others.get(*index) != Some(text));
            for document in changed.flat_map(|(_, text)| yaml::read(text)) {
                if let Some(root) = document.tree.root()
                    && document.readable()
                {
                    for scalar in list_scalars(&document.tree, "", root) {
                        *counts.entry(scalar).or_insert(0) += sign;
                    }
                }
            }
        }
        let mut difference = Self::default();
        for (scalar, count) in counts {
            match count {
                ..0 => difference.removed.push(scalar),
                0 => {}
                1.. => difference.added.push(scalar),
            }
        }
        difference
    }

    pub(super) fn is_empty(&self) -> bool {
        self.removed.is_empty() && self.added.is_empty()
    }
}

pub(super) fn list_scalars(tree: &Tree<'_>, key: &str, node: NodeId) -> Vec<Scalar> {
    match tree.value(node) {
        NodeValue::Mapping => tree
            .entries(node)
            .flat_map(|entry| list_scalars(tree, tree.key(entry.key), entry.value))
            .collect(),
        NodeValue::Sequence => {
            tree.items(node).iter().flat_map(|item| list_scalars(tree, key, *item)).collect()
        }
        value => {
            let is_string = matches!(value, NodeValue::String(_));
            vec![Scalar { key: key.to_owned(), text: tree.key(node).to_owned(), is_string }]
        }
    }
}

/// Whether `word` occurs in `text`, and not as a part of a longer word or number.
pub(super) fn has_word(text: &str, word: &str) -> bool {
    !word.is_empty()
        && memchr::memmem::find_iter(text.as_bytes(), word).any(|start| {
            !text[..start].ends_with(char::is_alphanumeric)
                && !text[start + word.len()..].starts_with(char::is_alphanumeric)
        })
}
