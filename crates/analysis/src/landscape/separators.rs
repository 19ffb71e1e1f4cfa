//! Detects a missing `---` between manifests: `apiVersion` and `kind` are repeated, or another
//! manifest follows the point where parsing stopped.

use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeKind, ProblemKind, YamlDocument};

/// A missing separator that makes kubectl read only one of two manifests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MissingSeparator {
    /// The first key of the second manifest.
    pub key: Span,
    /// Whether the second manifest is ignored. Otherwise it overwrites the first.
    pub is_second: bool,
}

/// Finds the first missing separator in a document.
pub(crate) fn find_missing_separator(
    document: &YamlDocument<'_>,
    text: &str,
) -> Option<MissingSeparator> {
    if let Some(manifest) = unseparated_manifests(document, text).into_iter().next() {
        return Some(MissingSeparator { key: manifest.key, is_second: false });
    }
    let trailing = document.problems.iter().find_map(|problem| {
        let from = problem.span.start as usize;
        match problem.kind {
            // A `kind` that is indented further than the ignored content is a nested field.
            ProblemKind::IgnoredContent => {
                find_manifest_key(text, from, problem.span.end as usize, find_column(text, from))
            }
            ref kind if kind.rejects() && document.incomplete => {
                find_manifest_key(text, from, document.span.end as usize, 0)
            }
            _ => None,
        }
    });
    trailing.map(|key| MissingSeparator { key, is_second: true })
}

/// Finds the first `apiVersion` or `kind` key in a range, up to a maximum indentation.
fn find_manifest_key(text: &str, from: usize, to: usize, column_at_most: usize) -> Option<Span> {
    let mut start = from - find_column(text, from);
    for line in text.get(start..to)?.split_inclusive(['\n', '\r']) {
        let indent = line.len() - line.trim_start_matches(' ').len();
        let before =
            line[indent..].len() - line[indent..].trim_start_matches(['{', '"', '\'']).len();
        let key = &line[indent + before..];
        let name_in_line = ["apiVersion", "kind"].into_iter().find(|name| {
            key.strip_prefix(name)
                .is_some_and(|rest| rest.trim_start_matches(['"', '\'', ' ']).starts_with(':'))
        });
        let offset = start + indent + before;
        if let Some(name) = name_in_line
            && indent <= column_at_most
            && offset >= from
        {
            return Some(Span::new(offset, offset + name.len()));
        }
        start += line.len();
    }
    None
}

/// The column of an offset.
fn find_column(text: &str, offset: usize) -> usize {
    let before = text.get(..offset).unwrap_or_default();
    offset - before.rfind(['\n', '\r']).map_or(0, |end| end + 1)
}

/// A manifest that starts in the middle of a document.
#[derive(Debug)]
pub struct UnseparatedManifest {
    /// Where a separator belongs: the start of its first line.
    pub start: usize,
    /// The first key of the manifest.
    pub key: Span,
    /// The first key of the manifest before it.
    pub earlier: Span,
    /// Its top-level keys.
    pub repeats: Vec<Span>,
}

/// The manifests in a document after the first one.
pub fn unseparated_manifests(document: &YamlDocument<'_>, text: &str) -> Vec<UnseparatedManifest> {
    // Repeated keys are always recorded as problems.
    if document.problems.is_empty() {
        return Vec::new();
    }
    let tree = &document.tree;
    let Some(NodeKind::Mapping(pairs)) = tree.root().map(|root| tree.node(root).kind) else {
        return Vec::new();
    };
    let count = |name: &str| pairs.iter().filter(|(key, _)| tree.key(*key) == name).count();
    let identifies = |key: NodeId| matches!(tree.key(key), "apiVersion" | "kind");
    if document.json || count("apiVersion") < 2 || count("kind") < 2 {
        return Vec::new();
    }
    let mut manifests: Vec<UnseparatedManifest> = Vec::new();
    let mut seen: Vec<&str> = Vec::new();
    let mut earlier = pairs.first().map(|(key, _)| tree.span(*key)).unwrap_or_default();
    for key in pairs.iter().map(|(key, _)| *key) {
        let span = tree.span(key);
        if identifies(key) {
            if seen.contains(&tree.key(key)) {
                seen.clear();
                manifests.push(UnseparatedManifest {
                    start: span.start as usize,
                    key: span,
                    earlier,
                    repeats: Vec::new(),
                });
                earlier = span;
            }
            seen.push(tree.key(key));
        }
        if let Some(manifest) = manifests.last_mut() {
            manifest.repeats.push(span);
        }
    }
    // A separator can only be inserted if each manifest starts a line.
    let begins_line = |offset: usize| {
        offset == 0
            || text.as_bytes().get(offset - 1).is_some_and(|byte| matches!(byte, b'\n' | b'\r'))
    };
    if manifests.iter().all(|manifest| begins_line(manifest.start)) {
        manifests
    } else {
        Vec::new()
    }
}
