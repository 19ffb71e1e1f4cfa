//! The loaded manifests of a landscape, in both revisions.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::units::LandscapeUnits;
use cpcap_base::source::{FileId, InputGap, Sources};
use cpcap_compare::changed_files::{Definitions, RepeatedManifest};

use crate::inputs;
use crate::repository::is_within;

/// The manifests of one landscape. A file that did not change has the same ID in both revisions.
#[derive(Clone, Default)]
pub struct LandscapeManifests {
    /// `None` if no landscapes are configured.
    pub name: Option<String>,
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    pub gaps: Vec<InputGap>,
    /// The apply mode that the sources imply.
    pub apply_mode: Option<ApplyMode>,
    pub units: Arc<LandscapeUnits>,
    /// See [`Definitions::deployed_together`].
    pub deployed_together: HashSet<FileId>,
    pub repeated: Vec<RepeatedManifest>,
    /// Whether only the base configures the landscape.
    pub is_removed: bool,
}

impl LandscapeManifests {
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    pub fn definitions(&self) -> Definitions {
        Definitions {
            old: self.old.clone(),
            new: self.new.clone(),
            deployed_together: self.deployed_together.clone(),
            repeated: self.repeated.clone(),
        }
    }

    /// Returns the files of `context` that are neither part of the landscape nor rendered into it.
    pub fn additional_context(&self, context: &[InputFile], sources: &Sources) -> Vec<InputFile> {
        if context.is_empty() {
            return Vec::new();
        }
        // The objects of a job share one list of origins, so its address is a cheap memoisation key.
        let mut paths = HashSet::new();
        let mut jobs = HashSet::new();
        for input in self.old.iter().chain(&self.new) {
            let source = sources.get(input.file);
            let origins = source.rendered_from().filter(|origins| jobs.insert(origins.as_ptr()));
            paths.extend(origins.into_iter().flatten().map(|file| sources.get(*file).path()));
            paths.insert(source.path());
        }
        context
            .iter()
            .copied()
            .filter(|input| paths.insert(sources.get(input.file).path()))
            .collect()
    }

    /// Returns the manifests that are located in the absolute `path` or rendered from a file in it.
    pub fn files_in(&self, path: &Path, sources: &Sources) -> Vec<FileId> {
        let path = inputs::absolute_name(path);
        let is_inside =
            |file: &FileId| is_within(sources.get(*file).path(), path.trim_end_matches('/'));
        // Memoised by address, as in `additional_context`.
        let mut jobs = HashMap::new();
        let files = self.old.iter().chain(&self.new).map(|input| input.file);
        let selected = files.filter(|file| {
            let origins = sources.get(*file).rendered_from();
            is_inside(file)
                || origins.is_some_and(|origins| {
                    *jobs.entry(origins.as_ptr()).or_insert_with(|| origins.iter().any(is_inside))
                })
        });
        selected.collect()
    }
}

/// The first landscape has the gaps for all edits without an effect. Moves those that a mistake in
/// values explains to a landscape that reports the mistake, where they are folded.
pub(crate) fn move_gaps_to_mistakes(landscapes: &mut [LandscapeManifests], sources: &Sources) {
    for mistake in sources.probes.iter().flat_map(|probes| probes.list_confirmed()) {
        let source = sources.get(mistake.place.file);
        let line = source.line_index(mistake.place.span.start) + 1;
        let uses_file = |landscape: &LandscapeManifests| {
            !landscape.files_in(Path::new(source.path()), sources).is_empty()
        };
        if let Some(owner @ 1..) = landscapes.iter().position(uses_file) {
            let is_explained = |gap: &mut InputGap| {
                gap.code.name == UNRENDERED_EDIT.name
                    && gap.line == line
                    && sources.get(gap.file).name() == source.name()
            };
            let gaps: Vec<InputGap> = landscapes[0].gaps.extract_if(.., is_explained).collect();
            landscapes[owner].gaps.extend(gaps);
        }
    }
}
