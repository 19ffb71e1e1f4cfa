//! Reads and rewrites the profiles that were extracted from ManagedCloudProfiles.

use cpcap_base::source::{FileId, Source, Sources};
use cpcap_base::yaml;
use serde_json::Value as Json;

use super::CONTROLLER_MARKERS;
use crate::landscape::InputFile;

pub(super) fn replace_profile(file: FileId, profile: &Json, sources: &mut Sources) {
    if let Ok(text) = yaml::write(profile) {
        sources.add_synchronized_entries(file, text, !has_marker(profile));
    }
}

/// Returns whether a value still has a placeholder for synchronized entries.
fn has_marker(value: &Json) -> bool {
    match value {
        Json::Array(items) => items.iter().any(has_marker),
        Json::Object(fields) => fields.values().any(has_marker),
        value => CONTROLLER_MARKERS.iter().any(|marker| value == marker),
    }
}

/// Reads the extracted profiles whose source `is_wanted`.
pub(super) fn read_profiles(
    inputs: &[InputFile],
    sources: &Sources,
    is_wanted: impl Fn(&Source) -> bool,
) -> Vec<(FileId, Json)> {
    let read = |input: &InputFile| {
        let source = Some(sources.get(input.file)).filter(|source| is_wanted(source))?;
        let object = yaml::read(source.text()).first()?.to_json()?;
        (object["kind"] == "CloudProfile").then_some((input.file, object))
    };
    inputs.iter().filter_map(read).collect()
}
