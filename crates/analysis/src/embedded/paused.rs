//! With `machineImagesPaused`, the controller of a ManagedCloudProfile keeps the stored images.

use cpcap_base::source::{ImagePause, Source, Sources};
use serde_json::Value as Json;

use super::profiles::{read_profiles, replace_profile};
use crate::landscape::InputFile;

const PAUSED_FIELDS: [&str; 2] = ["machineImages", "providerConfig"];

/// Gives each paused profile the `stored` images. Without an export, it gets those of the `old`
/// revision. Without either, it stays as it is written.
pub(super) fn keep_paused_images(
    old: &[InputFile],
    current: &[InputFile],
    stored: &[Json],
    sources: &mut Sources,
) {
    let is_paused = |source: &Source| source.pause.is_some();
    let paused = read_profiles(&[old, current].concat(), sources, is_paused);
    if paused.is_empty() {
        return;
    }
    let base = read_profiles(old, sources, |source| source.embedding.is_some());
    for (file, mut profile) in paused {
        let is_namesake = |other: &&Json| other["metadata"]["name"] == profile["metadata"]["name"];
        let export = stored.iter().find(is_namesake);
        let previous = base.iter().map(|(_, other)| other).find(is_namesake);
        let is_edited = |name: &&str| {
            previous.is_some_and(|previous| previous["spec"][name] != profile["spec"][name])
        };
        let pause = ImagePause {
            is_stored: export.is_some(),
            unapplied_field: PAUSED_FIELDS.into_iter().find(is_edited),
        };
        if let Some(kept) = export.or(previous.filter(|_| pause.unapplied_field.is_some())) {
            copy_images(kept, &mut profile);
            replace_profile(file, &profile, sources);
        }
        sources.set_pause(file, pause);
    }
}

fn copy_images(from: &Json, to: &mut Json) {
    let Some(spec) = to["spec"].as_object_mut() else { return };
    for name in PAUSED_FIELDS {
        match from["spec"].get(name) {
            Some(value) => spec.insert(name.to_owned(), value.clone()),
            None => spec.remove(name),
        };
    }
}
