//! Suspects the problems that the parser finds in a text, as the rules for plain files report them.

use cpcap_base::finding::Edit;
use cpcap_base::source::rendering::InputMistakeKind;
use cpcap_base::source::{Place, Sources, Span};
use cpcap_base::yaml::ProblemKind;
use serde_json::Value;

use super::edits::{format_entry, insert_entry, span_entry};
use super::maps::Map;
use super::suspicions::Suspicion;
use super::texts::DataText;

#[derive(Clone, Copy, PartialEq, Eq)]
enum TextRole {
    /// Kustomize keeps the first of two values.
    MergePatch,
    Data,
    Settings,
}

/// Suspects the repeated keys and late merge keys in the `maps` of a text.
pub(super) fn suspect_problems(
    text: &DataText<'_>,
    maps: &[Map<'_>],
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let role = if text.is_merge_patch() { TextRole::MergePatch } else { TextRole::Data };
    suspect_keys(text, role, maps, sources, suspicions);
}

/// Suspects those keys in a kustomization or a deployer's object, unless they are in its data texts.
pub(super) fn suspect_settings(
    text: &DataText<'_>,
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let mut maps = Vec::new();
    Map::at_root(text).collect(&|_| true, &mut maps);
    let mut found = Vec::new();
    suspect_keys(text, TextRole::Settings, &maps, sources, &mut found);
    found.retain(|new| suspicions.iter().all(|known| known.place != new.place));
    suspicions.append(&mut found);
}

fn suspect_keys(
    text: &DataText<'_>,
    role: TextRole,
    maps: &[Map<'_>],
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let problems = &text.document.problems;
    if problems.is_empty() {
        return;
    }
    for map in maps {
        let mut duplicates = Vec::new();
        for (index, (key, _)) in map.pairs().iter().enumerate() {
            let span = map.tree.span(*key);
            let Some(problem) = problems.iter().find(|problem| problem.span == span) else {
                continue;
            };
            match &problem.kind {
                ProblemKind::DuplicateKey { .. } => duplicates.push(index),
                ProblemKind::LateMerge { keys } => {
                    let kind =
                        InputMistakeKind::LateMerge { keys: keys.clone(), first: problem.related };
                    suspicions.push(Suspicion::for_entry(
                        map,
                        index,
                        kind,
                        move_to_top(map, index, sources),
                    ));
                }
                _ => {}
            }
        }
        suspect_duplicates(map, &duplicates, text, role, sources, suspicions);
    }
}

fn move_to_top(map: &Map<'_>, index: usize, sources: &Sources) -> Vec<Edit> {
    let span = span_entry(map, index, sources);
    let entry = sources.get(map.file).slice(span);
    let end = map.pairs().get(index + 1).map_or(span.end, |(next, _)| map.tree.span(*next).start);
    vec![insert_entry(map, entry, sources), Edit::deletion(Span { end, ..span })]
}

/// Exchanges the two values, which changes the result whichever of them the renderer keeps.
fn suspect_duplicates(
    map: &Map<'_>,
    duplicates: &[usize],
    text: &DataText<'_>,
    role: TextRole,
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let tree = map.tree;
    let keeps_first = role == TextRole::MergePatch;
    let mut found = Vec::new();
    for &index in duplicates {
        let (key, value) = map.pairs()[index];
        let name = tree.key(key);
        let Some(first) = map.position(name) else { continue };
        let (first_key, first_value) = map.pairs()[first];
        let [old, new] = [first_value, value].map(|node| tree.to_json(node));
        // With another type, Kustomize could take an object for a plugin.
        if old == new || !text.is_values && matches!(name, "apiVersion" | "kind") {
            continue;
        }
        let old = if role == TextRole::Settings { combine(old, &new) } else { old };
        let correction = vec![
            Edit::new(span_entry(map, first, sources), format_entry(name, &new)),
            Edit::new(span_entry(map, index, sources), format_entry(name, &old)),
        ];
        let kind = InputMistakeKind::DuplicateKey {
            first: tree.span(first_key),
            lacks_dash: false,
            keeps_first,
        };
        found.push(Suspicion::for_entry(map, index, kind, correction));
    }
    // Without its dash, an entry repeats the keys of the one above it. That is one mistake.
    if !found.is_empty()
        && let Some(dash) = suspect_dash(map, duplicates[0], keeps_first, sources)
    {
        suspicions.push(dash);
    } else {
        suspicions.append(&mut found);
    }
}

/// Adds what only the `last` value has, since a build may fail without those resources or fields.
fn combine(mut first: Value, last: &Value) -> Value {
    match (&mut first, last) {
        (Value::Array(items), Value::Array(others)) => {
            for other in others {
                if !items.contains(other) {
                    items.push(other.clone());
                }
            }
        }
        (Value::Object(entries), Value::Object(others)) => {
            for (key, other) in others {
                entries.entry(key).or_insert_with(|| other.clone());
            }
        }
        _ => {}
    }
    first
}

fn suspect_dash(
    map: &Map<'_>,
    index: usize,
    keeps_first: bool,
    sources: &Sources,
) -> Option<Suspicion> {
    let source = sources.get(map.file);
    let key = map.pairs()[index].0;
    let span = map.tree.span(key);
    let first = map.tree.span(map.pairs()[map.position(map.tree.key(key))?].0);
    let line = source.line_span(source.line_index(span.start));
    let indentation = source.slice(Span { end: span.start, ..line });
    let is_block_item = map.is_list_item && source.text()[..first.range().start].ends_with("- ");
    if !is_block_item || indentation.len() < 2 || !indentation.trim().is_empty() {
        return None;
    }
    let kind = InputMistakeKind::DuplicateKey { first, lacks_dash: true, keeps_first };
    let dash = Edit::new(Span { start: span.start - 2, end: span.start }, "- ");
    Some(Suspicion::for_entry(map, index, kind, vec![dash]))
}

/// Suspects a text that does not parse. Its correction is what the parser has recovered.
pub(super) fn suspect_syntax(text: &DataText<'_>) -> Option<Suspicion> {
    let problem = text.document.problems.iter().find(|problem| problem.kind.rejects())?;
    let recovered = text.document.tree.to_json(text.root).to_string();
    Some(Suspicion {
        place: Place { file: text.data.file, span: problem.span },
        kind: InputMistakeKind::SyntaxError,
        correction: vec![Edit::new(text.document.span, format!("{recovered}\n"))],
        extent: problem.span,
        identity: format!("syntax {:?}", text.data.file),
        data: String::new(),
        scalar: None,
    })
}
