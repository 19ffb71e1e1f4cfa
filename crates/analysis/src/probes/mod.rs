//! Asks Helm and Kustomize what becomes of the YAML that they parse.
//!
//! A chart may call its keys anything, so reading the `texts` only selects what to ask. Each
//! suspicion has a correction, `question` renders it, and `confirmation` decides by the `outcome`
//! alone. `markers` shows where a rendered value comes from.

mod confirmation;
mod edits;
mod insertions;
mod keys;
mod maps;
pub mod markers;
mod operations;
pub mod outcome;
mod parameters;
mod printed;
mod problems;
pub(crate) mod question;
mod reading;
mod scalars;
mod spellings;
mod substitutes;
mod suspicions;
mod targets;
pub mod texts;
mod value_paths;
mod vocabulary;
pub mod volatility;

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use cpcap_base::source::rendering::{MarkedRenders, Probes};
use cpcap_base::source::{FileId, Sources};

use crate::landscape::InputFile;

pub use confirmation::explain_failure;
pub use insertions::{InsertionMistake, find_broken_insertion};
pub use question::MAX_RENDERS;
pub(crate) use vocabulary::is_list_field;

/// Finds the mistakes that the renderers lose, and lets findings ask for their origin. Call it
/// again after an input is edited.
pub fn probe_inputs(sources: &mut Sources) {
    if sources.renderings.is_empty() {
        return;
    }
    let mut probes = Probes::default();
    for (position, rendering) in sources.renderings.iter().enumerate() {
        probes.marked.push(MarkedRenders::default());
        if let Some(entry) = rendering.inputs.first() {
            probes.by_entry.entry(*entry).or_default().push(position);
        }
    }
    probes.mistakes = confirmation::find_mistakes(sources, &probes.marked);
    sources.probes = Some(Arc::new(probes));
}

/// Lists the values, patches and bases of all renderings.
pub fn list_data_files(sources: &Sources) -> Vec<InputFile> {
    let mut seen = HashSet::new();
    let files = sources.renderings.iter().flat_map(|rendering| &rendering.data);
    files
        .filter(|data| seen.insert(data.file))
        .map(|data| InputFile { file: data.file, fault: None })
        .collect()
}

/// Lists all files of the user that the renderings read, including templates and deployer objects.
pub fn list_renderer_inputs(sources: &Sources) -> Vec<InputFile> {
    let mut files: BTreeSet<FileId> = BTreeSet::new();
    for rendering in sources.renderings.iter() {
        files.extend(rendering.inputs.iter());
        files.extend(rendering.data.iter().map(|data| data.file));
    }
    files.into_iter().map(|file| InputFile { file, fault: None }).collect()
}
