//! Anchors identify a finding across runs, independently of line numbers and list order.

use std::collections::HashMap;
use std::ops::Range;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::finding::Finding;
use cpcap_base::secrets::{FileKind, MaskedSource, may_hold_secrets};
use cpcap_base::source::{FileId, Span};
use cpcap_base::yaml::{NodeId, NodeKind, Tree, TreeStep};

/// The keys that identify a list entry, in order of preference.
const NAME_KEYS: [&str; 3] = ["name", "version", "key"];
/// Maximum number of keys of an entry searched for its name.
const MAX_SEARCHED_KEYS: usize = 50;
/// Maximum length of a name or excerpt, in characters.
const MAX_CHARS: usize = 100;

type Quote<'a> = dyn FnMut(Range<usize>) -> String + 'a;

/// Sets each finding's anchor: its key path, with list entries identified by name, and the source
/// text without its secrets. `files` must include every file that the findings point into.
pub fn anchor_findings<'f, 's: 'f>(
    findings: &mut [Finding],
    files: impl Iterator<Item = &'f ParsedFile<'s>>,
) {
    let files: HashMap<FileId, &ParsedFile<'_>> = files.map(|file| (file.file, file)).collect();
    let mut masked_files = HashMap::new();
    for finding in findings {
        let place = finding.identity.unwrap_or(finding.place);
        let Some(file) = files.get(&place.file) else { continue };
        finding.anchor = build_anchor(file, place.span);
        let is_suspect = may_have_secret(&finding.anchor, file);
        // Only the first line of a map has other values than the marked one.
        let is_map = file
            .text
            .get(find_excerpt(file.text, place.span))
            .is_some_and(|excerpt| excerpt.contains(':'));
        if !is_suspect && !is_map {
            continue;
        }
        let source = file.source;
        let masked = masked_files.entry(place.file).or_insert_with(|| {
            let known = file.documents.first().map(|document| document.tree.known_secrets.clone());
            MaskedSource::new(source, FileKind::Manifest, known.unwrap_or_default())
        });
        let line = source.line_span(source.line_index(place.span.start)).range();
        if !is_suspect && masked.list_unknown_values(line).is_empty() {
            continue;
        }
        let anchor = compose_anchor(file, place.span, &mut |range| masked.quote(range, place.span));
        if anchor != finding.anchor {
            finding.unmasked_anchor = Some(std::mem::replace(&mut finding.anchor, anchor));
        }
    }
}

/// A quick test. An anchor has the keys that would make its value secret.
fn may_have_secret(anchor: &str, file: &ParsedFile<'_>) -> bool {
    anchor.contains('@') || !file.source.known_secrets.is_empty() || may_hold_secrets(anchor)
}

/// Returns the anchor with all of its values.
pub(crate) fn build_anchor(file: &ParsedFile<'_>, span: Span) -> String {
    compose_anchor(file, span, &mut |range| file.text.get(range).unwrap_or_default().to_owned())
}

/// `quote` returns a part of the file.
fn compose_anchor(file: &ParsedFile<'_>, span: Span, quote: &mut Quote<'_>) -> String {
    let document = file.document_at(span.start);
    let mut out =
        document.map_or_else(String::new, |document| key_path(&document.tree, span.start, quote));
    let excerpt = quote(find_excerpt(file.text, span));
    if !excerpt.trim().is_empty() {
        if !out.is_empty() {
            out.push_str(": ");
        }
        out.extend(excerpt.trim().chars().take(MAX_CHARS));
    }
    out
}

/// Returns the first line of a span.
fn find_excerpt(text: &str, span: Span) -> Range<usize> {
    let start = span.range().start;
    let line = text.get(span.range()).unwrap_or_default().lines().next().unwrap_or_default();
    start..start + line.len()
}

/// The key path to a byte offset.
fn key_path(tree: &Tree<'_>, offset: u32, quote: &mut Quote<'_>) -> String {
    let mut out = String::new();
    for step in tree.way_to(offset) {
        match step {
            TreeStep::Key(key, _) => {
                if !out.is_empty() {
                    out.push('.');
                }
                out.push_str(tree.key(key));
            }
            TreeStep::Item(_, item) => {
                out.push('[');
                out.extend(entry_name(tree, item, quote).chars().take(MAX_CHARS));
                out.push(']');
            }
        }
    }
    out
}

/// The name of a list entry, or an empty string.
fn entry_name(tree: &Tree<'_>, item: NodeId, quote: &mut Quote<'_>) -> String {
    let scalar = |id: NodeId| matches!(tree.node(tree.target(id)).kind, NodeKind::Scalar { .. });
    if scalar(item) {
        return quote(tree.span(item).range());
    }
    let find = |name: &&str| {
        tree.entries(item)
            .take(MAX_SEARCHED_KEYS)
            .find(|entry| tree.key(entry.key) == *name && scalar(entry.value))
    };
    let name = NAME_KEYS.iter().find_map(find);
    let written = name.map(|entry| quote(tree.span(entry.value).range())).unwrap_or_default();
    written.trim_matches(['"', '\'']).to_owned()
}
