//! Reads the inputs of each rendering for suspicions.

use std::cell::LazyCell;

use cpcap_base::source::rendering::{DataExtent, DataFile, Rendering};
use cpcap_base::source::{FileChange, Place, Sources};

use super::keys::Keys;
use super::maps::Map;
use super::operations::{suspect_operations, suspect_paths};
use super::parameters::suspect_parameters;
use super::printed::PrintedEntries;
use super::problems::{suspect_problems, suspect_settings, suspect_syntax};
use super::scalars::{ScalarRisks, suspect_scalars};
use super::suspicions::Suspicion;
use super::targets::suspect_targets;
use super::texts::parse_data;
use super::vocabulary::{
    Subcharts, collect_defaulted_words, collect_template_words, list_gardener_fields,
};

/// In a change, leaves out the suspicions that the base has too.
pub(super) fn list_new_suspicions(rendering: &Rendering, sources: &Sources) -> Vec<Suspicion> {
    if !sources.has_revisions() {
        return list_suspicions(rendering, &rendering.data, sources);
    }
    if rendering.data.iter().all(|data| sources.change_of(data.file).is_none()) {
        return Vec::new();
    }
    let mut suspicions = list_suspicions(rendering, &rendering.data, sources);
    suspicions.retain(|suspicion| sources.change_of(suspicion.place.file).is_some());
    if suspicions.is_empty() {
        return suspicions;
    }
    let mut in_base = rendering.data.clone();
    for data in &mut in_base {
        if let Some(FileChange::After { old }) = sources.change_of(data.file) {
            data.file = old;
        }
    }
    for old in list_suspicions(rendering, &in_base, sources) {
        let is_same = |new: &Suspicion| {
            sources.change_of(new.place.file) == Some(FileChange::After { old: old.place.file })
                && new.data == old.data
                && read_unquoted(new.place, sources) == read_unquoted(old.place, sources)
        };
        if let Some(position) = suspicions.iter().position(is_same) {
            suspicions.remove(position);
        }
    }
    suspicions
}

/// `files` has the data of the rendering, in either revision.
fn list_suspicions(rendering: &Rendering, files: &[DataFile], sources: &Sources) -> Vec<Suspicion> {
    let files = parse_data(files, rendering.is_helm, sources);
    let subcharts = Subcharts::read(rendering, sources);
    let mut words = collect_template_words(rendering, sources);
    words.extend(subcharts.switches.iter().map(String::as_str));
    let is_field = |key: &str| words.contains(key) || list_gardener_fields(key).next().is_some();
    let defaulted = collect_defaulted_words(rendering, sources);
    let mut output = rendering.output.iter().map(|file| sources.get(*file).text().as_bytes());
    let has_exponent = output.any(|text| memchr::memmem::find(text, b"e+").is_some());
    let mut values = Vec::new();
    let mut patches = Vec::new();
    let mut suspicions = Vec::new();
    for parsed in &files {
        suspect_targets(parsed, rendering, sources, &mut suspicions);
        suspect_parameters(parsed, &words, &mut suspicions);
        for text in parsed.list_texts() {
            if parsed.data.extent == DataExtent::ChartData {
                suspicions.extend(suspect_syntax(&text));
            }
            if !text.is_editable() {
                continue;
            }
            let maps = if text.is_values { &mut values } else { &mut patches };
            let known = maps.len();
            Map::at_root(&text).collect(&is_field, maps);
            let risks = ScalarRisks {
                defaulted: &defaulted,
                has_exponent,
                reads_boolean_words: text.is_values,
            };
            for map in &maps[known..] {
                suspect_scalars(map, &risks, &mut suspicions);
            }
            suspect_problems(&text, &maps[known..], sources, &mut suspicions);
        }
        for settings in parsed.list_faulty_settings() {
            suspect_settings(&settings, sources, &mut suspicions);
        }
    }
    let printed = LazyCell::new(|| PrintedEntries::read(rendering, sources));
    let keys = Keys::new(&values, &words, &subcharts, rendering, sources);
    keys.suspect_unread(&|map, index| printed.has(map.tree, map.pairs()[index]), &mut suspicions);
    suspect_operations(&patches, sources, &mut suspicions);
    if rendering.output.is_empty() {
        keys.suspect_scalars(&mut suspicions);
        suspect_paths(&patches, sources, &mut suspicions);
    }
    suspicions
}

/// Quotes do not make another key, as when a file is converted to JSON.
fn read_unquoted(place: Place, sources: &Sources) -> &str {
    sources.slice(place).trim_matches(['"', '\''])
}
