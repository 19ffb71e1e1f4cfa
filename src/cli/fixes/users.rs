//! Decides what a fix may change for each user of the edited files.
//!
//! Every overlay and release that reads an edited file is rendered, in all landscapes. The file is
//! left alone if something that cannot be rendered, or that is in no landscape, may read it.

use std::collections::{HashMap, HashSet};

use cpcap_base::source::{FileId, Sources};
use cpcap_edit::FileTexts;
use cpcap_host::{CliResult, Io};
use cpcap_input::landscapes::{FileUsers, LandscapePreview, UnrenderedUser};
use cpcap_input::runner::LoadedInputs;

use super::unfixed::SideEffect;
use crate::cli::edits::verifier::{EditVerifier, EditedLandscape, Expectation, ManifestDifference};

/// What may change in the landscape that is being fixed, by the keys of its manifests.
#[derive(Default)]
pub(super) struct AllowedChanges<'a> {
    /// The manifests whose fields may take the values in these texts.
    pub intended: Option<&'a HashMap<String, &'a str>>,
    /// The manifests that the caller verifies.
    pub exempt: HashSet<&'a str>,
}

/// The fixed texts of the manifests, by the name of their landscape and by their path. A shared
/// value may change only as all landscapes intend.
pub(super) type Intentions<'a> = HashMap<Option<&'a str>, HashMap<String, &'a str>>;

/// Opens the repository of `manifest`, and renders the users of `files`, which must include all that
/// are edited later. `landscapes` is not empty.
pub(super) fn open_preview<'a>(
    landscapes: &[&'a LoadedInputs<'a>],
    manifest: FileId,
    files: impl IntoIterator<Item = FileId>,
    io: &Io<'_>,
) -> CliResult<LandscapePreview<'a>> {
    let LoadedInputs { reader, sources, .. } = landscapes[0];
    let mut preview = LandscapePreview::new(reader, sources.get(manifest), io)?;
    let files: Vec<_> = files.into_iter().map(|file| sources.get(file)).collect();
    let inputs = landscapes.iter().flat_map(|loaded| loaded.all());
    let inputs: Vec<_> = inputs.map(|input| sources.get(input.file)).collect();
    preview.find_users(&files, &inputs)?;
    Ok(preview)
}

/// The users of the edited files, as the fixes of one landscape see them.
pub(super) struct FixUsers<'a> {
    intentions: &'a Intentions<'a>,
    pub sources: &'a Sources,
    pub verifier: EditVerifier<'a>,
    users: &'a FileUsers,
    /// The name of the landscape that the command has loaded.
    selected: Option<&'a str>,
}

impl<'a> FixUsers<'a> {
    pub(super) fn new(
        loaded: &'a LoadedInputs<'a>,
        intentions: &'a Intentions<'a>,
        preview: &'a LandscapePreview<'a>,
    ) -> Self {
        let sources = &loaded.sources;
        let verifier = EditVerifier { preview, sources };
        Self { intentions, sources, verifier, users: preview.users(), selected: loaded.landscape() }
    }

    /// Returns what the fixes of another landscape make of its manifests, if that is being fixed too.
    pub(super) fn find_intended(&self, name: Option<&str>) -> Option<&'a HashMap<String, &'a str>> {
        let mut others = self.intentions.iter().filter(|(other, _)| **other != self.selected);
        others.find(|(other, _)| **other == name).map(|(_, texts)| texts)
    }

    /// Lists the names of the landscapes that have a manifest.
    pub(super) fn list_landscapes(&self, manifest: FileId) -> impl Iterator<Item = Option<&str>> {
        let path = self.sources.get(manifest).path();
        self.users
            .landscapes
            .iter()
            .filter(move |(_, landscape)| landscape.manifests.contains_key(path))
            .map(|(name, _)| name.as_deref())
    }

    /// Returns the name of the landscape in which a manifest is being fixed.
    pub(super) fn find_owner(&self, manifest: FileId) -> Option<&str> {
        self.selected.or_else(|| self.list_landscapes(manifest).next()?)
    }

    pub(super) fn find_unrendered_user(&self, file: FileId) -> Option<SideEffect> {
        let user = self.verifier.preview.find_unrendered_user(self.sources.get(file))?;
        Some(SideEffect::Unknown(user.clone()))
    }

    /// Renders `texts` in the landscapes that read one of the `edited` files. `list_exempt` returns
    /// [`AllowedChanges::exempt`] for a landscape, or `None` if the caller has compared it.
    pub(super) fn check_users<'c>(
        &self,
        texts: &FileTexts,
        edited: &[FileId],
        list_exempt: &dyn Fn(Option<&str>) -> Option<HashSet<&'c str>>,
    ) -> Result<(), SideEffect> {
        for (name, before) in &self.users.landscapes {
            let name = name.as_deref();
            let is_input =
                |file: &FileId| self.verifier.preview.is_input(before, self.sources.get(*file));
            if edited.iter().any(is_input)
                && let Some(exempt) = list_exempt(name)
            {
                let allowed = AllowedChanges { intended: self.find_intended(name), exempt };
                let after = self.verifier.render(name, texts).map_err(|error| {
                    SideEffect::Unknown(UnrenderedUser::Failed(error.to_string()))
                })?;
                self.compare(EditedLandscape { name, before, after: &after, texts }, &allowed)?;
            }
        }
        edited.iter().find_map(|file| self.find_unrendered_user(*file)).map_or(Ok(()), Err)
    }

    /// Fails on the first difference between two renderings that is not `allowed`.
    pub(super) fn compare(
        &self,
        landscape: EditedLandscape<'_>,
        allowed: &AllowedChanges<'_>,
    ) -> Result<(), SideEffect> {
        let EditedLandscape { name, before, after, .. } = landscape;
        if let Some(destination) = self.users.find_changed_destination(before, after) {
            return Err(SideEffect::Destination(destination.to_owned()));
        }
        let expect = |key: &str| match allowed.intended.and_then(|texts| texts.get(key)) {
            _ if allowed.exempt.contains(key) => Expectation::Exempt,
            Some(text) => Expectation::Towards(text),
            None => Expectation::Unchanged,
        };
        let Err(ManifestDifference { manifest, field, .. }) =
            self.verifier.verify(landscape, &expect)
        else {
            return Ok(());
        };
        let landscape = name.filter(|_| name != self.selected).map(str::to_owned);
        Err(SideEffect::Field { manifest, field, landscape })
    }
}
