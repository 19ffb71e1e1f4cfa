//! Anchors identify a finding across runs, independently of line numbers and list order.

use std::collections::HashMap;

use crate::analysis::landscape::ParsedFile;
use crate::base::finding::Finding;
use crate::base::reported::Reported;
use crate::base::reported::edit_released;
use crate::base::source::{FileId, Span};
use crate::base::yaml::{NodeId, NodeKind, Tree, TreeStep};

/// The keys that identify a list entry, in order of preference.
const NAME_KEYS: [&str; 3] = ["name", "version", "key"];
/// Maximum number of keys of an entry searched for its name.
const MAX_SEARCHED_KEYS: usize = 50;
/// Maximum length of a name or excerpt, in characters.
const MAX_CHARS: usize = 100;

/// Sets each finding's anchor: its key path, with list entries identified by name, and the source
/// text. `files` must include every file that the findings point into.
pub fn set_anchors<'f, 's: 'f>(
    findings: &mut [Finding],
    files: impl Iterator<Item = &'f ParsedFile<'s>>,
) {
    edit_released(findings, |findings| anchor_findings(findings, files));
}

/// Like [`set_anchors`], with the summaries.
pub(crate) fn anchor_findings<'f, 's: 'f>(
    findings: &mut [Reported],
    files: impl Iterator<Item = &'f ParsedFile<'s>>,
) {
    let files: HashMap<FileId, &ParsedFile<'_>> = files.map(|file| (file.file, file)).collect();
    for finding in findings {
        let place = finding.identity.unwrap_or(finding.place);
        if let Some(file) = files.get(&place.file) {
            finding.anchor = build_anchor(file, place.span);
        }
    }
}

pub(crate) fn build_anchor(file: &ParsedFile<'_>, span: Span) -> String {
    let document = file.document_at(span.start);
    let mut out = document
        .map_or_else(String::new, |document| key_path(&document.tree, file.text, span.start));
    let excerpt =
        file.text.get(span.range()).unwrap_or_default().lines().next().unwrap_or_default().trim();
    if !excerpt.is_empty() {
        if !out.is_empty() {
            out.push_str(": ");
        }
        out.extend(excerpt.chars().take(MAX_CHARS));
    }
    out
}

/// The key path to a byte offset.
fn key_path(tree: &Tree<'_>, text: &str, offset: u32) -> String {
    let mut out = String::new();
    for step in tree.way_to(offset) {
        match step {
            TreeStep::Key(key) => {
                if !out.is_empty() {
                    out.push('.');
                }
                out.push_str(tree.key(key));
            }
            TreeStep::Item(_, item) => {
                out.push('[');
                out.extend(entry_name(tree, item, text).chars().take(MAX_CHARS));
                out.push(']');
            }
        }
    }
    out
}

/// The name of a list entry, or an empty string.
fn entry_name<'t>(tree: &'t Tree<'_>, item: NodeId, text: &'t str) -> &'t str {
    let scalar = |id: NodeId| matches!(tree.node(tree.target(id)).kind, NodeKind::Scalar { .. });
    if scalar(item) {
        return tree.raw(item, text);
    }
    let find = |name: &&str| {
        tree.entries(item)
            .take(MAX_SEARCHED_KEYS)
            .find(|entry| tree.key(entry.key) == *name && scalar(entry.value))
    };
    let name = NAME_KEYS.iter().find_map(find);
    name.map_or("", |entry| tree.raw(entry.value, text)).trim_matches(['"', '\''])
}
