//! Suspects the keys and the paths in the operations of JSON patches.

use cpcap_base::finding::Edit;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::source::rendering::InputMistakeKind;
use cpcap_base::source::{Place, Sources, Span};

use super::keys::{list_maps_above, suspect_move};
use super::maps::Map;
use super::spellings::suspect_spelling;
use super::suspicions::Suspicion;
use super::vocabulary::{is_gardener_field, list_gardener_fields};

const OPERATION_KEYS: [&str; 4] = ["op", "path", "value", "from"];

/// Suspects the unknown keys in the operations of JSON patches, which Kustomize ignores.
pub(super) fn suspect_operations(
    maps: &[Map<'_>],
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    for (position, map) in
        maps.iter().enumerate().filter(|(_, map)| map.parent.is_none() && map.is_list_item)
    {
        for (index, (key, _)) in map.pairs().iter().enumerate() {
            if !OPERATION_KEYS.contains(&map.tree.key(*key)) {
                let misplaced = || {
                    Some(suspect_move(
                        map,
                        index,
                        list_maps_above(maps, position, index).first()?,
                        sources,
                    ))
                };
                suspicions.extend(suspect_spelling(map, index, &OPERATION_KEYS).or_else(misplaced));
            }
        }
    }
}

/// Suspects the parts of a `path` that resemble a field. Kustomize does not say which patch fails.
pub(super) fn suspect_paths(maps: &[Map<'_>], sources: &Sources, suspicions: &mut Vec<Suspicion>) {
    for map in maps.iter().filter(|map| map.parent.is_none() && map.is_list_item) {
        let Some(path) = map.tree.get(map.node, "path") else { continue };
        let written = map.tree.span(path.value);
        let mut start = written.range().start;
        let mut owner = "";
        for part in sources.get(map.file).slice(written).trim_end_matches(['"', '\'']).split('/') {
            let span = Span::new(start, start + part.len());
            start += part.len() + 1;
            if !part.starts_with(char::is_alphabetic) {
                continue;
            }
            if !is_gardener_field(owner, part)
                && let Some(intended) =
                    near_miss(part, list_gardener_fields(owner).map(|field| field.name))
            {
                let kind = InputMistakeKind::MisspelledPath { intended: intended.to_owned() };
                let suspicion =
                    Suspicion::for_node(map, path.value, kind, vec![Edit::new(span, intended)]);
                suspicions.push(Suspicion { place: Place { file: map.file, span }, ..suspicion });
            }
            owner = part;
        }
    }
}
