//! Takes what the controller of a ManagedCloudProfile synchronizes from the stored CloudProfile.

use std::collections::HashSet;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{Embedding, Place, Source, Sources};
use serde_json::Value as Json;

use super::paused::keep_paused_images;
use super::profiles::{read_profiles, replace_profile};
use super::{SYNCHRONIZED_IMAGES, SYNCHRONIZED_VERSIONS};
use crate::landscape::{InputFile, Landscape, parse_files};

const IMAGE_LISTS: [&str; 2] = ["/spec/machineImages", "/spec/providerConfig/machineImages"];

/// Returns whether `place` is in a profile that lacks synchronized entries, or in its wrapper.
pub fn is_in_incomplete_profile(place: Place, sources: &Sources) -> bool {
    let mut incomplete = sources.iter().filter(|(_, source)| source.lacks_synchronized_entries);
    incomplete.any(|(file, source)| match source.embedding {
        Some(Embedding::Inline(wrapper)) if wrapper.file == place.file => {
            wrapper.span.range().contains(&place.span.range().start)
        }
        _ => file == place.file,
    })
}

/// Completes the profiles in both revisions. `current` includes the exports.
pub fn add_synchronized_entries(old: &[InputFile], current: &[InputFile], sources: &mut Sources) {
    let is_controlled = |input: &InputFile| {
        let source = sources.get(input.file);
        source.lacks_synchronized_entries || source.pause.is_some()
    };
    if !old.iter().chain(current).any(is_controlled) {
        return;
    }
    let stored = read_stored_profiles(current, sources);
    keep_paused_images(old, current, &stored, sources);
    let is_incomplete = |source: &Source| source.lacks_synchronized_entries;
    let [before, after] =
        [old, current].map(|inputs| read_profiles(inputs, sources, is_incomplete));
    for (file, profile) in before.iter().chain(&after) {
        let is_namesake = |other: &&Json| other["metadata"]["name"] == profile["metadata"]["name"];
        let Some(export) = stored.iter().find(is_namesake) else { continue };
        let [old, new] = [&before, &after].map(|profiles| {
            let namesakes = profiles.iter().map(|(_, other)| other).filter(is_namesake);
            namesakes.flat_map(list_image_versions).collect::<HashSet<_>>()
        });
        let mut profile = profile.clone();
        add_kubernetes_versions(&mut profile, export);
        // The export does not show whether the controller adds a version that the change removes.
        let is_synchronized = after.iter().any(|(_, other)| is_namesake(&other));
        if (!is_synchronized || old.is_subset(&new)) && export["spec"]["machineImages"].is_array() {
            add_images(&mut profile, export);
        }
        replace_profile(*file, &profile, sources);
    }
}

fn read_stored_profiles(inputs: &[InputFile], sources: &Sources) -> Vec<Json> {
    let mut inputs = inputs.to_vec();
    inputs.retain(|input| sources.deployment().stored_files.contains(&input.file.0));
    let files = parse_files(sources, &inputs);
    let landscape = Landscape::new(&files);
    let profiles =
        landscape.other_forms().iter().filter(|item| item.object.kind == ObjectKind::CloudProfile);
    profiles.map(|item| item.document.tree.to_json(item.object.node)).collect()
}

fn list_items(list: Option<&Json>) -> &[Json] {
    list.and_then(Json::as_array).map_or(&[], Vec::as_slice)
}

/// Identifies each written version by its list, its image and its number.
fn list_image_versions(profile: &Json) -> Vec<String> {
    let mut versions = Vec::new();
    for list in IMAGE_LISTS {
        for image in list_items(profile.pointer(list)) {
            let numbers =
                list_items(image.get("versions")).iter().filter_map(|entry| entry.get("version"));
            versions.extend(numbers.map(|number| format!("{list} {} {number}", image["name"])));
        }
    }
    versions
}

fn add_kubernetes_versions(profile: &mut Json, export: &Json) {
    const VERSIONS: &str = "/spec/kubernetes/versions";
    if let Some((versions, stored)) = profile.pointer_mut(VERSIONS).zip(export.pointer(VERSIONS))
        && versions[0] == SYNCHRONIZED_VERSIONS
    {
        *versions = stored.clone();
    }
}

fn add_images(profile: &mut Json, export: &Json) {
    if let Some(config) = profile.pointer_mut("/spec/providerConfig")
        && *config == SYNCHRONIZED_IMAGES
    {
        *config = export["spec"]["providerConfig"].clone();
    }
    for list in IMAGE_LISTS {
        let Some(Json::Array(images)) = profile.pointer_mut(list) else { continue };
        let stored = list_items(export.pointer(list));
        for image in images.iter_mut() {
            let namesake = stored.iter().find(|other| other["name"] == image["name"]);
            if let Some(Json::Array(versions)) = image.get_mut("versions") {
                let stored = list_items(namesake.and_then(|image| image.get("versions")));
                complete_list(versions, stored, "version");
            }
        }
        complete_list(images, stored, "name");
    }
}

/// Replaces the marker at the end of `items` with the `stored` items that have another `key`.
fn complete_list(items: &mut Vec<Json>, stored: &[Json], key: &str) {
    if items.pop_if(|last| *last == SYNCHRONIZED_IMAGES).is_some() {
        let written: HashSet<String> = items.iter().map(|item| item[key].to_string()).collect();
        items.extend(
            stored.iter().filter(|item| !written.contains(&item[key].to_string())).cloned(),
        );
    }
}
