//! Moves the fixes of rendered manifests to their source files.
//!
//! Each edit is verified by rendering again, and is kept only if every other field that it changes
//! gets the value that its own fix intends. So one manifest that cannot be fixed does not block the
//! others, and a shared value changes only if all of its users need that.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt;

use crate::base::model::object::GROUP;
use crate::base::sort::StableSort as _;
use crate::base::source::{FileId, Source, Sources};
use crate::edit::{
    FileTexts, SourceEdit, Transfer, ValueOrigin, apply_source_edits, changed_paths, input_files,
    replaced_paths,
};
use crate::host::{CliResult, Io};
use crate::sources::landscapes::{LandscapePreview, RenderedLandscape};
use crate::sources::runner::LoadedInputs;

/// The number of origins or overrides that are tried for one value. Each costs a rendering.
const MAX_ATTEMPTS: usize = 16;

/// A rendered manifest with fixes.
pub(super) struct FixedManifest<'a> {
    pub file: FileId,
    pub intended: &'a str,
    /// Whether it gets running versions, each of which is useful without its other fixes.
    pub has_versions: bool,
}

/// The result of [`transfer_fixes`].
pub(super) struct TransferredFixes {
    /// The edited files on disk.
    pub texts: FileTexts,
    /// What the manifests are rendered as afterwards.
    pub rendered: FileTexts,
    pub failures: Vec<UnfixedField>,
}

/// A field that no edit of the source files changes as intended.
pub(super) struct UnfixedField {
    manifest: String,
    field: String,
    /// Its most likely origin.
    location: String,
    pub side_effect: Option<SideEffect>,
    /// Whether it is a running version whose source other Shoots or pools share.
    pub is_shared_version: bool,
}

/// An unwanted change.
#[derive(Clone)]
pub(super) struct SideEffect {
    manifest: String,
    field: String,
    /// Set if the manifest is in another landscape.
    pub landscape: Option<String>,
}

impl fmt::Display for UnfixedField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot fix {} of {}", self.field, self.manifest)?;
        let location = &self.location;
        let Some(effect) = &self.side_effect else {
            return write!(f, " through its source files; edit {location} by hand");
        };
        let (field, manifest) = (&effect.field, &effect.manifest);
        write!(f, ": editing {location} would also change {field} of {manifest}")?;
        let mut landscape = effect.landscape.iter();
        landscape.try_for_each(|name| write!(f, " in landscape `{name}`"))
    }
}

/// Edits the source files of `manifests`, starting from the fixed plain manifests in `texts`.
pub(super) fn transfer_fixes(
    loaded: &LoadedInputs<'_>,
    manifests: &[FixedManifest<'_>],
    texts: FileTexts,
    io: &Io<'_>,
) -> CliResult<TransferredFixes> {
    let sources = &loaded.sources;
    let source = |manifest: &FixedManifest<'_>| sources.get(manifest.file);
    let preview = LandscapePreview::new(&loaded.reader, source(&manifests[0]), &io.cwd)?;
    let mut users = HashMap::new();
    let inputs = sources.iter().filter_map(|(_, source)| source.rendered_from());
    for file in inputs.flatten() {
        *users.entry(sources.get(*file).path()).or_default() += 1;
    }
    let mut editor = SourceEditor {
        loaded,
        io,
        preview,
        intended: manifests
            .iter()
            .map(|manifest| (source(manifest).path(), manifest.intended))
            .collect(),
        users,
        texts,
        current: RenderedLandscape::default(),
        others: Vec::new(),
        random: HashSet::new(),
        applied: Vec::new(),
        overridden: Vec::new(),
    };
    editor.render_baseline()?;
    let mut values = Vec::new();
    for manifest in manifests.iter().filter(|manifest| manifest.has_versions) {
        let paths = replaced_paths(editor.rendered(manifest), manifest.intended);
        values.extend(paths.into_iter().map(|path| PendingValue { manifest, path }));
    }
    let mut failures = editor.replace_all_values(values)?;
    for manifest in manifests {
        // Its other fixes may rely on the version that could not be written.
        if !failures.contains_key(&manifest.file)
            && let Err(failure) = editor.transfer_manifest(manifest)
        {
            failures.insert(manifest.file, vec![*failure]);
        }
    }
    let rendered =
        manifests.iter().map(|manifest| (manifest.file, editor.rendered(manifest).to_owned()));
    Ok(TransferredFixes {
        rendered: rendered.collect(),
        texts: editor.texts,
        failures: failures.into_values().flatten().collect(),
    })
}

/// A string to replace in a rendered manifest.
struct PendingValue<'a> {
    manifest: &'a FixedManifest<'a>,
    path: String,
}

/// A value that got an override, because its origin was shared.
struct OverriddenValue {
    manifest: FileId,
    path: String,
    /// The edit of its origin that was rejected.
    replacement: SourceEdit,
}

/// Why an edit is not kept.
enum RejectedEdit {
    /// It does not have the intended effect, or does not render.
    Ineffective,
    Harmful(SideEffect),
}

struct SourceEditor<'a, 'io> {
    loaded: &'a LoadedInputs<'a>,
    io: &'a Io<'io>,
    preview: LandscapePreview<'a>,
    /// The fixed manifests by path.
    intended: HashMap<&'a str, &'a str>,
    /// How many manifests are rendered from each file.
    users: HashMap<&'a str, usize>,
    /// The edits that were kept.
    texts: FileTexts,
    /// The result of `texts`.
    current: RenderedLandscape,
    /// The landscapes that must not change.
    others: Vec<(Option<String>, RenderedLandscape)>,
    /// The manifests that differ in every run, because a chart generates passwords or certificates.
    random: HashSet<String>,
    /// The edits of single values that were kept.
    applied: Vec<SourceEdit>,
    overridden: Vec<OverriddenValue>,
}

impl<'a> SourceEditor<'a, '_> {
    fn sources(&self) -> &'a Sources {
        &self.loaded.sources
    }

    fn render(&self, name: Option<&str>, texts: &FileTexts) -> CliResult<RenderedLandscape> {
        let edited = texts.iter().map(|(file, text)| (self.sources().get(*file), text.as_str()));
        self.preview.render(name, edited, self.io)
    }

    fn render_baseline(&mut self) -> CliResult<()> {
        for name in self.preview.names(self.io)? {
            let landscape = self.render(name.as_deref(), &self.texts)?;
            let is_foreign = |source: &Source| {
                source.rendered_from().is_some() && !source.text().contains(GROUP)
            };
            if landscape.manifests.values().any(is_foreign) {
                let repeated = self.render(name.as_deref(), &self.texts)?;
                let differing = landscape.manifests.iter().filter(|(path, source)| {
                    is_foreign(source) && repeated.text(path) != source.text()
                });
                self.random.extend(differing.map(|(path, _)| path.clone()));
            }
            if name.as_deref() == self.loaded.landscape() {
                self.current = landscape;
            } else {
                self.others.push((name, landscape));
            }
        }
        Ok(())
    }

    fn rendered(&self, manifest: &FixedManifest<'_>) -> &str {
        self.current.text(self.sources().get(manifest.file).path())
    }

    /// Finds a field that differs between two renderings, outside the manifest `exempt`, without
    /// getting its value in `intended`.
    fn find_side_effect(
        &self,
        before: &RenderedLandscape,
        after: &RenderedLandscape,
        intended: &HashMap<&str, &str>,
        exempt: Option<&str>,
    ) -> Option<SideEffect> {
        let manifests = before.manifests.iter().chain(&after.manifests);
        let mut manifests = manifests
            .filter(|(path, _)| !self.random.contains(*path) && Some(path.as_str()) != exempt);
        manifests.find_map(|(path, source)| {
            let (old, new) = (before.text(path), after.text(path));
            if old == new {
                return None;
            }
            // A manifest that appears or disappears has no fields to compare.
            let field = if old.is_empty() || new.is_empty() {
                "the document".to_owned()
            } else {
                let expected = intended.get(path.as_str()).unwrap_or(&old);
                let (missing, wrong) = (changed_paths(old, expected), changed_paths(new, expected));
                let mut changed = changed_paths(old, new).into_iter();
                changed.find(|field| wrong.contains(field) || !missing.contains(field))?
            };
            Some(SideEffect { manifest: source.name().to_owned(), field, landscape: None })
        })
    }

    /// Finds a manifest in another landscape that `texts` change.
    fn check_other_landscapes(&self, texts: &FileTexts) -> Result<(), RejectedEdit> {
        for (name, before) in &self.others {
            let is_affected = |(file, text): (&FileId, &String)| {
                self.texts.get(file) != Some(text)
                    && self.preview.is_input(before, self.sources().get(*file))
            };
            if !texts.iter().any(is_affected) {
                continue;
            }
            let after =
                self.render(name.as_deref(), texts).map_err(|_| RejectedEdit::Ineffective)?;
            if let Some(effect) = self.find_side_effect(before, &after, &HashMap::new(), None) {
                let landscape = name.clone();
                return Err(RejectedEdit::Harmful(SideEffect { landscape, ..effect }));
            }
        }
        Ok(())
    }

    fn is_pending(&self, value: &PendingValue<'_>, landscape: &RenderedLandscape) -> bool {
        let rendered = landscape.text(self.sources().get(value.manifest.file).path());
        rendered.is_empty()
            || changed_paths(rendered, value.manifest.intended).contains(&value.path)
    }

    /// Keeps `edits` if they replace all `values` and do no harm.
    fn try_edits(
        &mut self,
        edits: &[SourceEdit],
        values: &[&PendingValue<'_>],
    ) -> Result<(), RejectedEdit> {
        let texts = apply_source_edits(self.sources(), &self.texts, edits)
            .ok_or(RejectedEdit::Ineffective)?;
        let after =
            self.render(self.loaded.landscape(), &texts).map_err(|_| RejectedEdit::Ineffective)?;
        if values.iter().any(|value| self.is_pending(value, &after)) {
            return Err(RejectedEdit::Ineffective);
        }
        if let Some(effect) = self.find_side_effect(&self.current, &after, &self.intended, None) {
            return Err(RejectedEdit::Harmful(effect));
        }
        self.check_other_landscapes(&texts)?;
        (self.texts, self.current) = (texts, after);
        self.applied.extend_from_slice(edits);
        Ok(())
    }

    /// A file that fewer manifests use is more specific, and so more likely to take precedence.
    fn count_users(&self, file: FileId) -> usize {
        let users = self.users.get(self.sources().get(file).path());
        users.copied().unwrap_or_default()
    }

    fn find_origins(&self, value: &PendingValue<'_>) -> Vec<ValueOrigin> {
        let (sources, manifest) = (self.sources(), value.manifest);
        let transfer = Transfer {
            sources,
            inputs: &input_files(sources.get(manifest.file), sources),
            intended: manifest.intended,
        };
        let mut origins =
            transfer.find_value_origins(&self.texts, self.rendered(manifest), &value.path);
        origins.stable_sort_by_key(|origin| self.count_users(origin.replacement.file));
        origins.truncate(MAX_ATTEMPTS);
        origins
    }

    /// Replaces `values`, and returns those that remain. If a shared origin ends up with the value
    /// of an earlier override, starts again with that value last, so that it needs no override.
    fn replace_all_values(
        &mut self,
        mut values: Vec<PendingValue<'_>>,
    ) -> CliResult<BTreeMap<FileId, Vec<UnfixedField>>> {
        let (initial, mut failures) = (self.texts.clone(), BTreeMap::new());
        self.replace_values(&values, &mut failures);
        let mut redundant = std::mem::take(&mut self.overridden);
        redundant.retain(|value| self.applied.contains(&value.replacement));
        if redundant.is_empty() {
            return Ok(failures);
        }
        values.stable_sort_by_key(|value| {
            redundant
                .iter()
                .any(|other| other.manifest == value.manifest.file && other.path == value.path)
        });
        self.current = self.render(self.loaded.landscape(), &initial)?;
        self.texts = initial;
        failures.clear();
        self.replace_values(&values, &mut failures);
        Ok(failures)
    }

    /// Tries the most likely origins of all values at once, because every attempt renders the whole
    /// landscape, and bisects if that fails.
    fn replace_values(
        &mut self,
        values: &[PendingValue<'_>],
        failures: &mut BTreeMap<FileId, Vec<UnfixedField>>,
    ) {
        let pending: Vec<_> =
            values.iter().filter(|value| self.is_pending(value, &self.current)).collect();
        match pending[..] {
            [] => {}
            [value] => {
                if let Err(failure) = self.replace_value(value) {
                    failures.entry(value.manifest.file).or_default().push(*failure);
                }
            }
            _ => {
                let best = |value: &&PendingValue<'_>| {
                    Some(self.find_origins(value).into_iter().next()?.replacement)
                };
                let edits: Option<Vec<_>> = pending.iter().map(best).collect();
                if edits.is_none_or(|edits| self.try_edits(&edits, &pending).is_err()) {
                    let (first, second) = values.split_at(values.len() / 2);
                    self.replace_values(first, failures);
                    self.replace_values(second, failures);
                }
            }
        }
    }

    /// Replaces a value at its origin, or overrides it if that is shared.
    fn replace_value(&mut self, value: &PendingValue<'_>) -> Result<(), Box<UnfixedField>> {
        let sources = self.sources();
        let mut failure = self.describe_failure(value.manifest, value.path.clone(), None);
        for mut origin in self.find_origins(value) {
            let file = origin.replacement.file;
            let effect = match self.try_edits(std::slice::from_ref(&origin.replacement), &[value]) {
                Ok(()) => return Ok(()),
                Err(RejectedEdit::Ineffective) => continue,
                Err(RejectedEdit::Harmful(effect)) => effect,
            };
            origin.overrides.stable_sort_by_key(|edit| self.count_users(edit.file));
            let mut overrides = origin.overrides.into_iter().take(MAX_ATTEMPTS);
            if overrides.any(|edit| self.try_edits(&[edit], &[value]).is_ok()) {
                self.overridden.push(OverriddenValue {
                    manifest: value.manifest.file,
                    path: value.path.clone(),
                    replacement: origin.replacement,
                });
                return Ok(());
            }
            failure.location = format!("{}:{}", sources.get(file).name(), origin.line);
            failure.side_effect = Some(effect);
            failure.is_shared_version = true;
            break;
        }
        Err(failure)
    }

    /// Makes all remaining changes of a manifest, or none. A source that only it uses is preferred.
    fn transfer_manifest(&mut self, manifest: &FixedManifest<'_>) -> Result<(), Box<UnfixedField>> {
        let (texts, after) = match self.find_edits(manifest, &HashMap::new()) {
            Err(failure) if failure.side_effect.is_some() && self.intended.len() > 1 => {
                self.find_edits(manifest, &self.intended)?
            }
            result => result?,
        };
        self.texts = texts;
        if let Some(after) = after {
            self.current = after;
        }
        Ok(())
    }

    /// Returns the edited files, and their rendering if they changed. The other manifests may only
    /// change as `allowed` has them.
    fn find_edits(
        &self,
        manifest: &FixedManifest<'_>,
        allowed: &HashMap<&str, &str>,
    ) -> Result<(FileTexts, Option<RenderedLandscape>), Box<UnfixedField>> {
        let (sources, source) = (self.sources(), self.sources().get(manifest.file));
        let transfer = Transfer {
            sources,
            inputs: &input_files(source, sources),
            intended: manifest.intended,
        };
        let (mut texts, mut last, mut side_effect) = (self.texts.clone(), None, None);
        let mut render = |trial: &FileTexts| {
            let after = self.render(self.loaded.landscape(), trial).ok()?;
            let text =
                Some(after.text(source.path()).to_owned()).filter(|text| !text.is_empty())?;
            let checked =
                match self.find_side_effect(&self.current, &after, allowed, Some(source.path())) {
                    Some(effect) => Err(RejectedEdit::Harmful(effect)),
                    None => self.check_other_landscapes(trial),
                };
            if let Err(RejectedEdit::Harmful(effect)) = &checked {
                side_effect.get_or_insert_with(|| effect.clone());
            }
            checked.ok()?;
            last = Some(after);
            Some(text)
        };
        match transfer.run(&mut texts, self.rendered(manifest).to_owned(), &mut render) {
            Ok(()) => Ok((texts, last)),
            Err(change) => {
                let mut failure = self.describe_failure(manifest, change.path, change.origin);
                failure.side_effect = side_effect;
                Err(failure)
            }
        }
    }

    /// Without an `origin`, names the most specific source file.
    fn describe_failure(
        &self,
        manifest: &FixedManifest<'_>,
        field: String,
        origin: Option<(FileId, u32)>,
    ) -> Box<UnfixedField> {
        let (sources, source) = (self.sources(), self.sources().get(manifest.file));
        let inputs = input_files(source, sources).into_iter();
        let location = match (origin, inputs.min_by_key(|file| self.count_users(*file))) {
            (Some((file, line)), _) => format!("{}:{line}", sources.get(file).name()),
            (None, Some(file)) if sources.get(file).path() == source.path() => {
                format!("{} or the `variables` of its landscape", source.name())
            }
            (None, Some(file)) => sources.get(file).name().to_owned(),
            (None, None) => "its source".to_owned(),
        };
        Box::new(UnfixedField {
            manifest: source.name().to_owned(),
            field,
            location,
            side_effect: None,
            is_shared_version: false,
        })
    }
}
