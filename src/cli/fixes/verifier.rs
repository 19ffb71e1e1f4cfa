//! Compares every user of the edited files before and after an edit.

use std::collections::{HashMap, HashSet};

use super::unfixed::SideEffect;
use crate::analysis::embedded::wrappers::list_wrappers;
use crate::base::model::object::GROUP;
use crate::base::source::{FileId, Source, Sources};
use crate::edit::{FileTexts, changed_paths};
use crate::host::{CliResult, Io};
use crate::input::landscapes::{
    FileUsers, LandscapePreview, RenderedLandscape, UnrenderedUser, name_manifest,
};
use crate::input::runner::LoadedInputs;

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

pub(super) struct EditVerifier<'a, 'io> {
    intentions: &'a Intentions<'a>,
    pub sources: &'a Sources,
    io: &'a Io<'io>,
    preview: LandscapePreview<'a>,
    users: FileUsers,
    /// The name of the landscape that the command has loaded.
    selected: Option<&'a str>,
    /// The manifests that differ in every run, because a chart generates passwords or certificates.
    random: HashSet<String>,
}

impl<'a, 'io> EditVerifier<'a, 'io> {
    /// Prepares to verify edits of `files`.
    pub(super) fn new(
        loaded: &'a LoadedInputs<'a>,
        intentions: &'a Intentions<'a>,
        mut preview: LandscapePreview<'a>,
        files: &[FileId],
        io: &'a Io<'io>,
    ) -> CliResult<Self> {
        let sources = &loaded.sources;
        let files: Vec<_> = files.iter().map(|file| sources.get(*file)).collect();
        let inputs: Vec<_> = loaded.all().iter().map(|input| sources.get(input.file)).collect();
        let users = preview.find_users(&files, &inputs, io)?;
        let is_foreign =
            |source: &Source| source.rendered_from().is_some() && !source.text().contains(GROUP);
        let mut random = HashSet::new();
        for (name, landscape) in &users.landscapes {
            if landscape.manifests.values().any(is_foreign)
                && files.iter().any(|file| preview.is_input(landscape, file))
            {
                let repeated = preview.render_uncached(name.as_deref(), io)?;
                for (key, source) in &landscape.manifests {
                    if is_foreign(source) && repeated.text(key) != source.text() {
                        random.insert(key.clone());
                    }
                }
            }
        }
        Ok(Self { intentions, sources, io, preview, users, selected: loaded.landscape(), random })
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

    pub(super) fn render(
        &self,
        name: Option<&str>,
        texts: &FileTexts,
    ) -> CliResult<RenderedLandscape> {
        let edited = texts.iter().map(|(file, text)| (self.sources.get(*file), text.as_str()));
        self.preview.render(name, edited, self.io)
    }

    pub(super) fn find_unrendered_user(&self, file: FileId) -> Option<SideEffect> {
        let user = self.preview.find_unrendered_user(&self.users, self.sources.get(file))?;
        Some(SideEffect::Unknown(user.clone()))
    }

    /// Renders `texts` in the landscapes that read one of the `edited` files. `allow` returns what
    /// may change in a landscape, or `None` if the caller has compared it.
    pub(super) fn check_users<'c>(
        &self,
        texts: &FileTexts,
        edited: &[FileId],
        allow: &dyn Fn(Option<&str>) -> Option<AllowedChanges<'c>>,
    ) -> Result<(), SideEffect> {
        for (name, before) in &self.users.landscapes {
            let name = name.as_deref();
            let is_input = |file: &FileId| self.preview.is_input(before, self.sources.get(*file));
            if edited.iter().any(is_input)
                && let Some(allowed) = allow(name)
            {
                let after = self.render(name, texts).map_err(|error| {
                    SideEffect::Unknown(UnrenderedUser::Failed(error.to_string()))
                })?;
                self.compare(name, before, &after, &allowed)?;
            }
        }
        edited.iter().find_map(|file| self.find_unrendered_user(*file)).map_or(Ok(()), Err)
    }

    /// Fails on the first difference between two renderings that is not `allowed`.
    pub(super) fn compare(
        &self,
        name: Option<&str>,
        before: &RenderedLandscape,
        after: &RenderedLandscape,
        allowed: &AllowedChanges<'_>,
    ) -> Result<(), SideEffect> {
        let added = after.manifests.iter().filter(|(key, _)| !before.manifests.contains_key(*key));
        for (key, source) in before.manifests.iter().chain(added) {
            if self.random.contains(key) || allowed.exempt.contains(key.as_str()) {
                continue;
            }
            let old = before.text(key);
            let intended = allowed.intended.and_then(|texts| texts.get(key)).unwrap_or(&old);
            if let Some(field) = find_unintended_field(old, after.text(key), intended)
                && !self.users.differs_only_in_inputs(old, after.text(key))
                && !differs_only_in_manifests(old, after.text(key))
            {
                return Err(SideEffect::Field {
                    manifest: name_manifest(source),
                    field,
                    landscape: if name == self.selected { None } else { name.map(str::to_owned) },
                });
            }
        }
        for (destination, texts) in &before.other_destinations {
            if !self.users.has_destination(destination)
                && after.other_destinations.get(destination) != Some(texts)
            {
                return Err(SideEffect::Destination(destination.clone()));
            }
        }
        Ok(())
    }
}

/// Finds a field that changes without getting its value in `intended`.
fn find_unintended_field(old: &str, new: &str, intended: &str) -> Option<String> {
    if old == new {
        return None;
    }
    // A manifest that appears or disappears has no fields to compare.
    if old.is_empty() || new.is_empty() {
        return Some("the document".to_owned());
    }
    let missing = changed_paths(old, intended);
    let wrong = changed_paths(new, intended);
    changed_paths(old, new)
        .into_iter()
        .find(|field| wrong.contains(field) || !missing.contains(field))
}

/// Whether an object wraps manifests, which are compared on their own, and is otherwise unchanged.
fn differs_only_in_manifests(old: &str, new: &str) -> bool {
    let list_fields = |text| {
        let fields = list_wrappers(text).into_iter().flat_map(|wrapper| wrapper.fields);
        Vec::from_iter(fields.map(|(path, (value, _))| (path, value)))
    };
    let before = list_fields(old);
    !before.is_empty() && before == list_fields(new)
}
