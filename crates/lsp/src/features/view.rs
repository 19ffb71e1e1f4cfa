//! The analysis of an open document and its workspace folder, built for each request.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use cpcap_analysis::landscape::{
    DecodedObject, InputFile, Landscape, ObjectSpec, ParsedFile, parse_files,
};
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::uses::UsageIndex;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_linter::lint::validate_profiles;

use super::{PositionConverter, PositionEncoding};

/// An open document with its references resolved.
pub struct DocumentAnalysis<'v> {
    /// The open document.
    pub file: &'v ParsedFile<'v>,
    /// The folder's files, followed by the context files.
    pub(super) files: &'v [ParsedFile<'v>],
    /// The number of files that belong to the folder.
    pub(super) folder_file_count: usize,
    /// Converts positions in the document.
    pub positions: PositionConverter<'v>,
    /// The objects in the document.
    pub items: Vec<&'v DecodedObject<'v>>,
    /// All source files.
    pub sources: &'v Sources,
    /// The settings of the folder.
    pub settings: &'v Settings,
    /// The unit of columns.
    pub encoding: PositionEncoding,
    pub(super) snapshot: &'v Snapshot<'v>,
    /// The errors of the profiles that were asked about, by the position of their name.
    errors: Mutex<HashMap<Place, ProfileErrors>>,
}

/// Analyses a document and passes the result to a callback. `inputs` is `[folder, context]`.
pub fn analyze_document<T>(
    sources: &Sources,
    inputs: [&[InputFile]; 2],
    file: FileId,
    encoding: PositionEncoding,
    settings: &Settings,
    consume: impl FnOnce(&DocumentAnalysis<'_>) -> T,
) -> Option<T> {
    let files = parse_files(sources, &inputs.concat());
    let (folder_files, context) = files.split_at(inputs[0].len());
    let manifests = Manifests::with_preview(folder_files, context, settings.preview);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let analysis = DocumentAnalysis {
        file: files.iter().find(|parsed| parsed.file == file)?,
        files: &files,
        folder_file_count: inputs[0].len(),
        positions: PositionConverter::new(sources.get(file), encoding),
        items: snapshot.input.all().into_iter().filter(|item| item.file == file).collect(),
        sources,
        settings,
        encoding,
        snapshot: &snapshot,
        errors: Mutex::default(),
    };
    Some(consume(&analysis))
}

/// Whether the document contains a Shoot.
pub(crate) fn has_shoots(analysis: &DocumentAnalysis<'_>) -> bool {
    analysis.items.iter().any(|item| matches!(item.body, ObjectSpec::Shoot(_)))
}

impl<'v> DocumentAnalysis<'v> {
    /// Calls a function with an object's effective profile, unless that is missing or ambiguous.
    pub(super) fn with_profile<T>(
        &self,
        item: &'v DecodedObject<'v>,
        query: impl FnOnce(&EffectiveProfile<'v>) -> T,
    ) -> Option<T> {
        if matches!(item.body, ObjectSpec::Shoot(_)) {
            return self.snapshot.profile_for(item).ok().map(query);
        }
        self.snapshot.require_unambiguous(item).ok()?;
        // The snapshot's copy has preview capabilities, which must not be suggested in a profile.
        let profile = EffectiveProfile::new(item, self.snapshot.parents(), self.sources)?.ok()?;
        Some(query(&profile))
    }

    /// The errors of a profile and its parent.
    pub(super) fn errors(&self, profile: &EffectiveProfile<'v>) -> ProfileErrors {
        let mut known = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
        let validate = || {
            validate_profiles(self.snapshot, [profile.item], self.settings).errors_of(profile.item)
        };
        known.entry(profile.item.name_at()).or_insert_with(validate).clone()
    }

    /// The users of all profile entries, as in `cpcap uses`.
    pub(super) fn uses(&self) -> UsageIndex<'v> {
        self.snapshot.uses(self.settings.now)
    }

    /// A profile's merged spec before defaulting.
    pub(super) fn written<'p>(&'p self, profile: &EffectiveProfile<'p>) -> CloudProfile<'p> {
        profile.written(self.snapshot.parents(), self.sources)
    }

    /// All objects of the folder and its context.
    pub(super) fn objects(&self) -> impl Iterator<Item = &'v DecodedObject<'v>> {
        [self.snapshot.input, self.snapshot.context].into_iter().flat_map(Landscape::all)
    }
}
