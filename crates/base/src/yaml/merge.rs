//! Resolves map keys as the API server sees them: converts them to strings, detects duplicates and
//! applies merge keys (`docs/gardener/reading.md#keys`).

use std::borrow::Cow;
use std::collections::HashMap;

use super::resolve::{self, ResolvedScalar};
use super::tree::{MappingEntry, NodeId, NodeKind, NodeValue, Style, Tree};
use super::{ProblemKind, SyntaxProblem, number};
use crate::short_strings::strings_equal;

/// Up to this many keys are compared pair by pair; more are hashed.
const MAX_UNINDEXED_KEYS: usize = 16;

/// The Go type of a key. Keys of different types collide only after conversion to strings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum KeyType {
    Text,
    Bool,
    Int,
    Float,
    /// An invalid key, which has been reported.
    None,
}

/// Checks the keys of a complete map. Returns `false` without doing so if it has a merge key; see
/// [`apply_merge_keys`].
pub(super) fn check_keys(
    tree: &mut Tree<'_>,
    mapping: NodeId,
    problems: &mut Vec<SyntaxProblem>,
) -> bool {
    let pairs = tree.written_pairs(mapping);
    if has_distinct_keys(tree, pairs) {
        return true;
    }
    if !tree.json && pairs.iter().any(|(key, _)| is_merge_key(tree, *key)) {
        return false;
    }
    apply_merge_keys(tree, mapping, problems);
    true
}

/// The allocation-free common case: a few distinct string keys.
fn has_distinct_keys(tree: &Tree<'_>, pairs: &[(NodeId, NodeId)]) -> bool {
    if pairs.len() > MAX_UNINDEXED_KEYS {
        return false;
    }
    let mut seen = [""; MAX_UNINDEXED_KEYS];
    for (index, (key, _)) in pairs.iter().enumerate() {
        let Some(text) = tree.obvious_string(*key).or_else(|| untagged_text(tree, *key)) else {
            return false;
        };
        if text == "<<" || seen[..index].iter().any(|other| strings_equal(other, text)) {
            return false;
        }
        seen[index] = text;
    }
    true
}

/// The value of a string that has no tag and is not an alias.
fn untagged_text<'t>(tree: &'t Tree<'_>, id: NodeId) -> Option<&'t str> {
    match tree.value(id) {
        NodeValue::String(text) if tree.tag(id).is_none() && tree.target(id) == id => Some(text),
        _ => None,
    }
}

/// Whether a key means "merge": `<<`, plain and untagged, or tagged as one.
pub(super) fn is_merge_key(tree: &Tree<'_>, key: NodeId) -> bool {
    let NodeKind::Scalar { text, style } = tree.node(key).kind else {
        return false;
    };
    text == "<<"
        && match tree.side_tables().tags.get(&key) {
            None => style == Style::Plain,
            // `!` alone makes any style count as plain for go-yaml.
            Some(tag) => tag.name == "!" || resolve::core_type(&tag.name) == Some("merge"),
        }
}

/// Converts a key to the string that the API server receives.
fn stringify_key<'t>(
    tree: &'t Tree<'_>,
    id: NodeId,
) -> Result<(KeyType, Cow<'t, str>), &'static str> {
    let target = tree.target(id);
    let (text, style) = match tree.node(target).kind {
        NodeKind::Scalar { text, style } => (text, style),
        NodeKind::Alias(_) => return Ok((KeyType::None, Cow::Borrowed(""))),
        _ => return Err("a list or a map cannot be a key"),
    };
    // JSON keys are strings.
    if tree.json {
        return Ok((KeyType::Text, Cow::Borrowed(text)));
    }
    Ok(match tree.scalar(target, text, style) {
        None => (KeyType::None, Cow::Borrowed("")),
        Some(ResolvedScalar::Null) => return Err("null cannot be a key"),
        Some(ResolvedScalar::Bool(value)) => {
            (KeyType::Bool, Cow::Borrowed(if value { "true" } else { "false" }))
        }
        Some(ResolvedScalar::Int(value)) if value > i128::from(i64::MAX) => {
            return Err("an integer above 9223372036854775807 cannot be a key");
        }
        Some(ResolvedScalar::Int(value)) => (KeyType::Int, Cow::Owned(value.to_string())),
        Some(ResolvedScalar::Float(value)) => {
            (KeyType::Float, Cow::Owned(number::key_float(value)))
        }
        Some(ResolvedScalar::Text) => (
            KeyType::Text,
            Cow::Borrowed(tree.side_tables().decoded.get(&target).map_or(text, String::as_str)),
        ),
    })
}

/// Where a collected entry came from.
struct EntryOrigin {
    key_type: KeyType,
    text: String,
    /// The key that set it first.
    first: NodeId,
    /// Set by a key of the map itself, not by a merge.
    explicit: bool,
}

/// The entries of a map while they are collected.
#[derive(Default)]
struct CollectedEntries {
    entries: Vec<MappingEntry>,
    origins: Vec<EntryOrigin>,
    /// Positions by key, once there are many.
    index: HashMap<String, usize>,
    /// Whether they differ from the written ones.
    changed: bool,
}

impl CollectedEntries {
    fn find(&self, key: &str) -> Option<usize> {
        if self.index.is_empty() {
            self.origins.iter().position(|origin| origin.text == key)
        } else {
            self.index.get(key).copied()
        }
    }

    fn add(&mut self, entry: MappingEntry, key_type: KeyType, text: String, explicit: bool) {
        if self.entries.len() == MAX_UNINDEXED_KEYS {
            self.index = self
                .origins
                .iter()
                .enumerate()
                .map(|(index, origin)| (origin.text.clone(), index))
                .collect();
        }
        if self.entries.len() >= MAX_UNINDEXED_KEYS {
            self.index.insert(text.clone(), self.entries.len());
        }
        self.entries.push(entry);
        self.origins.push(EntryOrigin { key_type, text, first: entry.key, explicit });
    }

    /// Adds an entry of the map itself; returns the one that it repeats.
    fn set(
        &mut self,
        entry: MappingEntry,
        key_type: KeyType,
        text: Cow<'_, str>,
    ) -> Option<(NodeId, bool)> {
        let Some(index) = self.find(&text) else {
            self.add(entry, key_type, text.into_owned(), true);
            return None;
        };
        self.changed = true;
        self.entries[index] = entry;
        let origin = &mut self.origins[index];
        let repeated = origin.explicit.then_some((origin.first, origin.key_type != key_type));
        if repeated.is_none() {
            origin.first = entry.key;
        }
        origin.key_type = key_type;
        origin.explicit = true;
        repeated
    }

    /// Adds an entry of a merge; returns the explicit key that overrides it.
    fn merge(&mut self, entry: MappingEntry, key_type: KeyType, text: &str) -> Option<NodeId> {
        let Some(index) = self.find(text) else {
            self.add(entry, key_type, text.to_owned(), false);
            return None;
        };
        self.entries[index] = entry;
        let origin = &mut self.origins[index];
        let overridden = origin.explicit.then_some(origin.first);
        origin.key_type = key_type;
        origin.explicit = false;
        overridden
    }
}

/// Computes the effective entries of a map and reports invalid keys. The maps that it merges must
/// have been processed first.
pub(super) fn apply_merge_keys(
    tree: &mut Tree<'_>,
    mapping: NodeId,
    problems: &mut Vec<SyntaxProblem>,
) {
    let NodeKind::Mapping(pairs) = tree.node(mapping).kind else {
        return;
    };
    let mut collected = CollectedEntries::default();
    let mut converted_keys = Vec::new();
    for &(key, value) in pairs {
        if !tree.json && is_merge_key(tree, key) {
            collected.changed = true;
            apply_merge_key(tree, key, value, &mut collected, problems);
            continue;
        }
        let (key_type, text) = match stringify_key(tree, key) {
            Ok((KeyType::None, _)) => {
                collected.changed = true;
                continue;
            }
            Ok(converted) => converted,
            Err(reason) => {
                problems.push(SyntaxProblem::new(ProblemKind::Key(reason), tree.span(key)));
                collected.changed = true;
                continue;
            }
        };
        if key_type != KeyType::Text {
            converted_keys.push((key, text.to_string()));
        }
        if let Some((first, random)) =
            collected.set(MappingEntry { key, value }, key_type, text.clone())
        {
            let kind = ProblemKind::DuplicateKey { key: text.into_owned(), random };
            problems.push(SyntaxProblem {
                kind,
                span: tree.span(key),
                related: Some(tree.span(first)),
            });
        }
    }
    if !converted_keys.is_empty() {
        tree.side_tables_mut().key_texts.extend(converted_keys);
    }
    if collected.changed {
        tree.side_tables_mut().effective.insert(mapping, collected.entries);
    }
}

fn apply_merge_key(
    tree: &Tree<'_>,
    key: NodeId,
    value: NodeId,
    collected: &mut CollectedEntries,
    problems: &mut Vec<SyntaxProblem>,
) {
    let mut overridden = Vec::new();
    let mut first = None;
    let sources: Vec<NodeId> = match tree.node(value).kind {
        // The earlier element wins: go-yaml applies them backwards.
        NodeKind::Sequence(items) => items.iter().rev().copied().collect(),
        _ => vec![value],
    };
    for source in sources {
        match tree.node(tree.target(source)).kind {
            NodeKind::Mapping(_) => {}
            // An undefined or disconnected alias, which has been reported.
            NodeKind::Alias(_) => continue,
            _ => {
                problems.push(SyntaxProblem {
                    kind: ProblemKind::MergeValue,
                    span: tree.span(source),
                    related: Some(tree.span(key)),
                });
                continue;
            }
        }
        for entry in tree.entries(source) {
            let Ok((key_type, text)) = stringify_key(tree, entry.key) else {
                continue;
            };
            if key_type == KeyType::None {
                continue;
            }
            if let Some(explicit) = collected.merge(entry, key_type, &text) {
                first.get_or_insert(tree.span(explicit));
                overridden.push(text.into_owned());
            }
        }
    }
    if !overridden.is_empty() {
        problems.push(SyntaxProblem {
            kind: ProblemKind::LateMerge { keys: overridden },
            span: tree.span(key),
            related: first,
        });
    }
}
