//! Builds the input for the manifests that no landscape lists.

use std::collections::HashSet;

use super::LoadedInputs;
use crate::reader::InputReader;

/// Returns the unlisted manifests as an input of their own, so that a draft or a copy is no duplicate
/// in any landscape. The landscapes supply their profiles.
pub(super) fn separate_unlisted<'a>(
    landscapes: &[LoadedInputs<'a>],
    reader: &InputReader<'_>,
) -> Option<LoadedInputs<'a>> {
    let first = landscapes.first()?;
    let mut unlisted = LoadedInputs::clone(first.unlisted.as_ref()?);
    if reader.landscapes().len() > 1 {
        unlisted.sources.add_files_of(&first.sources);
        let mut seen = HashSet::new();
        let files = landscapes.iter().flat_map(LoadedInputs::current_files);
        unlisted.context = files.filter(|input| seen.insert(input.file)).collect();
        return Some(unlisted);
    }
    let mut beside = LoadedInputs {
        primary: unlisted.primary,
        context: first.current_files(),
        coverage: None,
        ..first.clone()
    };
    beside.select_landscape(None);
    Some(beside)
}
