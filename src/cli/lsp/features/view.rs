//! The analysis of an open document and its workspace folder, built for each request.

use super::{Encoding, Positions};
use crate::analysis::landscape::{Body, Input, Item, Landscape, ReadFile, read};
use crate::analysis::resolution::usable::Usable;
use crate::analysis::uses::Uses;
use crate::analysis::{Manifests, Snapshot};
use crate::base::config::Settings;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::source::{FileId, Sources};

/// An open document with its references resolved.
pub struct View<'v> {
    /// The open document.
    pub file: &'v ReadFile<'v>,
    /// The folder's files, followed by the context files.
    pub(super) files: &'v [ReadFile<'v>],
    /// The number of files that belong to the folder.
    pub(super) own: usize,
    /// Converts positions in the document.
    pub positions: Positions<'v>,
    /// The objects in the document.
    pub items: Vec<&'v Item<'v>>,
    /// All source files.
    pub sources: &'v Sources,
    /// The settings of the folder.
    pub settings: &'v Settings,
    /// The unit of columns.
    pub encoding: Encoding,
    pub(super) snapshot: &'v Snapshot<'v>,
}

/// Analyses a document and passes the result to a callback. `inputs` is `[folder, context]`.
pub fn view<T>(
    sources: &Sources,
    inputs: [&[Input]; 2],
    file: FileId,
    encoding: Encoding,
    settings: &Settings,
    answer: impl FnOnce(&View<'_>) -> T,
) -> Option<T> {
    let files = read(sources, &inputs.concat());
    let (own, context) = files.split_at(inputs[0].len());
    let manifests = Manifests::with_preview(own, context, settings.preview);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let view = View {
        file: files.iter().find(|read| read.file == file)?,
        files: &files,
        own: inputs[0].len(),
        positions: Positions::new(sources.get(file), encoding),
        items: snapshot
            .input
            .all()
            .into_iter()
            .filter(|item| item.file == file)
            .collect(),
        sources,
        settings,
        encoding,
        snapshot: &snapshot,
    };
    Some(answer(&view))
}

/// Whether the document contains a Shoot.
#[must_use]
pub fn has_shoots(view: &View<'_>) -> bool {
    let mut all = view.items.iter();
    all.any(|item| matches!(item.body, Body::Shoot(_)))
}

impl<'v> View<'v> {
    /// Calls a function with an object's effective profile, unless that is missing or ambiguous.
    pub(super) fn with_profile<T>(
        &self,
        item: &'v Item<'v>,
        query: impl FnOnce(&Usable<'v>) -> T,
    ) -> Option<T> {
        if matches!(item.body, Body::Shoot(_)) {
            return self.snapshot.profile_for(item).ok().map(query);
        }
        self.snapshot.require_unambiguous(item).ok()?;
        // The snapshot's copy has preview capabilities, which must not be suggested in a profile.
        let usable = Usable::new(item, self.snapshot.parents(), self.sources)?.ok()?;
        Some(query(&usable))
    }

    /// The users of all profile entries, as in `cpcap uses`.
    pub(super) fn uses(&self) -> Uses<'v> {
        self.snapshot.uses(self.settings.now)
    }

    /// A profile's merged spec before defaulting.
    pub(super) fn written<'p>(&'p self, profile: &Usable<'p>) -> CloudProfile<'p> {
        profile.written(self.snapshot.parents(), self.sources)
    }

    /// All objects of the folder and its context.
    pub(super) fn all(&self) -> impl Iterator<Item = &'v Item<'v>> {
        [self.snapshot.input, self.snapshot.context]
            .into_iter()
            .flat_map(Landscape::all)
    }
}
