//! Turns the edits that were planned for each landscape into edits of files on disk.
//!
//! An edit of rendered output is transferred to its source files. Every landscape that uses them is
//! then rendered again, and must differ by exactly the edits that were planned for it.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde_json::Value;

use super::PendingEdits;
use super::verifier::{EditVerifier, EditedLandscape, Expectation, ManifestDifference};
use crate::analysis::messages;
use crate::base::progress::Step;
use crate::base::source::{Embedding, FileId, Source, Sources};
use crate::base::yaml;
use crate::edit::{
    FileTexts, Transfer, TransferObstacle, changed_paths, find_dropped_comments, first_difference,
    input_files, is_template,
};
use crate::host::{CliError, Io};
use crate::input::landscapes::{LandscapePreview, RenderedLandscape};
use crate::input::runner::LoadedInputs;

/// The edits that a command planned for one landscape.
pub(in crate::cli) type LandscapeEdits<'a> = (&'a LoadedInputs<'a>, PendingEdits);

/// Edits that can be written.
#[derive(Clone, Default)]
pub(in crate::cli) struct FileEdits {
    pub texts: FileTexts,
    /// The lines that describe the edits, in the order in which they were planned.
    pub descriptions: Vec<String>,
    pub warnings: Vec<String>,
    /// The named landscapes that were rendered again.
    pub verified: Vec<String>,
}

/// Why the planned edits cannot be written.
#[derive(Debug)]
pub(in crate::cli) enum SourceEditError {
    /// The manifest is part of another object.
    Embedded { manifest: String },
    /// No edit of the source files produces the change.
    Untraceable { manifest: String, field: String, location: String, obstacle: TransferObstacle },
    /// The edit also changes something else.
    SideEffect {
        location: String,
        manifest: String,
        field: String,
        landscape: Option<String>,
        is_selected: bool,
    },
    /// In an edited manifest, the edit also changes a field that no landscape planned to change.
    UnplannedChange { location: String, manifest: String, field: String },
    /// Another landscape needs a different edit of the same source.
    Conflict { location: String, manifest: String, field: String },
    /// The landscapes need different edits, and the user has not asked for all of them.
    SeparateSources { landscapes: Vec<String> },
    /// A landscape cannot be rendered, so the edit cannot be verified.
    Render(Box<CliError>),
    /// More than one of the others.
    Several(Vec<Self>),
}

impl SourceEditError {
    /// Lists the single errors.
    pub(super) fn list(&self) -> &[Self] {
        match self {
            Self::Several(errors) => errors,
            _ => std::slice::from_ref(self),
        }
    }

    /// Fails with all of `errors`, if there are any.
    fn combine(errors: Vec<Self>) -> Result<(), Self> {
        let mut singles = Vec::new();
        for error in errors {
            match error {
                Self::Several(errors) => singles.extend(errors),
                error => singles.push(error),
            }
        }
        // One line of a template is one obstacle, however many profiles it renders.
        let mut lines = BTreeSet::new();
        singles.retain(|error| match error {
            Self::Untraceable { location, obstacle, .. } if obstacle.is_in_template() => {
                lines.insert(location.clone())
            }
            _ => true,
        });
        match singles.len() {
            0 | 1 => singles.pop().map_or(Ok(()), Err),
            _ => Err(Self::Several(singles)),
        }
    }
}

impl fmt::Display for SourceEditError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Embedded { manifest } => write!(
                f,
                "cannot write {manifest}: it is embedded in another object; make the edit by hand"
            ),
            Self::Untraceable {
                manifest,
                field,
                location,
                obstacle: TransferObstacle::MissingFromTemplate,
            } => {
                write!(
                    f,
                    "the template of {manifest} does not render {field}; add it at {location}"
                )
            }
            Self::Untraceable {
                manifest,
                field,
                location,
                obstacle: TransferObstacle::WrittenByTemplate,
            } => write!(
                f,
                "the template of {manifest} does not take {field} from a value of that name; \
                 see {location}"
            ),
            Self::Untraceable {
                manifest,
                field,
                location,
                obstacle: TransferObstacle::ShiftedPatch,
            } => write!(
                f,
                "the edit shifts the list index at {location}, which would change {field} of \
                 {manifest}"
            ),
            Self::Untraceable { manifest, field, location, .. } => write!(
                f,
                "cannot change {field} of {manifest} through its source files; edit {location} by hand"
            ),
            Self::SideEffect { location, manifest, field, landscape, .. } => {
                write!(f, "editing {location} would also change {field} of {manifest}")?;
                landscape.iter().try_for_each(|name| write!(f, " in landscape `{name}`"))
            }
            Self::UnplannedChange { location, manifest, field } => {
                write!(f, "editing {location} would also change {field} of {manifest}")
            }
            Self::Conflict { location, manifest, field } => write!(
                f,
                "the landscapes share {location}, but {manifest} needs a different edit of {field}"
            ),
            Self::SeparateSources { .. } => {
                f.write_str("the landscapes do not share the edited source; select one:")
            }
            Self::Render(error) => write!(f, "cannot verify the edit: {error}"),
            Self::Several(errors) => {
                f.write_str(&Vec::from_iter(errors.iter().map(Self::to_string)).join("; "))
            }
        }
    }
}

impl std::error::Error for SourceEditError {}

impl From<CliError> for SourceEditError {
    fn from(error: CliError) -> Self {
        Self::Render(Box::new(error))
    }
}

impl FileEdits {
    /// Without `edit_all`, only the first landscape's edits are made, so they must also produce
    /// those of the others.
    pub(crate) fn resolve(
        plans: &[LandscapeEdits<'_>],
        edit_all: bool,
        io: &Io<'_>,
    ) -> Result<Self, SourceEditError> {
        let changed = plans.iter().filter(|(_, edits)| !edits.descriptions.is_empty());
        let leaders: Vec<_> = changed.take(if edit_all { plans.len() } else { 1 }).collect();
        let plain = Self::for_plain_manifests(&leaders);
        if !plans.iter().all(|plan| plain.agrees_with(plan)) {
            return Err(separate_sources(plans));
        }
        let mut rendered = plans
            .iter()
            .flat_map(|(loaded, edits)| edits.files(true).map(move |file| (*loaded, file)));
        let Some((loaded, file)) = rendered.next() else {
            return Ok(plain);
        };
        let source = loaded.sources.get(file);
        if source.embedding.is_some() && !loaded.reader.renders() {
            let manifest = source.name().to_owned();
            return Err(SourceEditError::Embedded { manifest });
        }
        let preview = LandscapePreview::new(&loaded.reader, source, &io.cwd)?;
        let renderer = EditVerifier { preview: &preview, sources: &loaded.sources, io };
        plain.add_source_edits(&renderer, plans, &leaders)
    }

    /// Collects the edits of the manifests that are not rendered.
    fn for_plain_manifests(leaders: &[&LandscapeEdits<'_>]) -> Self {
        let mut plain = Self::default();
        for (_, edits) in leaders {
            for file in edits.files(false) {
                plain.texts.insert(file, edits.sources.get(file).text().to_owned());
                plain.describe(&edits.descriptions[&file]);
            }
        }
        plain
    }

    /// Whether the plain manifests of a landscape get exactly the edits that it planned.
    fn agrees_with(&self, (loaded, edits): &LandscapeEdits<'_>) -> bool {
        let files = loaded.all().into_iter().map(|input| input.file);
        let mut shared = files.filter(|file| self.texts.contains_key(file));
        edits.files(false).all(|file| self.texts.contains_key(&file))
            && shared.all(|file| self.texts[&file] == edits.sources.get(file).text())
    }

    /// Returns these edits of plain manifests, with those that produce the `leaders`' rendered ones.
    fn add_source_edits(
        &self,
        renderer: &EditVerifier<'_, '_>,
        plans: &[LandscapeEdits<'_>],
        leaders: &[&LandscapeEdits<'_>],
    ) -> Result<Self, SourceEditError> {
        let names = renderer.preview.names(renderer.io)?;
        match self.transfer_and_verify(renderer, plans, leaders, &names, &[]) {
            // A new section that does not suit all landscapes may fit into their own files.
            Err(
                error @ (SourceEditError::SideEffect { .. } | SourceEditError::Conflict { .. }),
            ) if names.len() > 1 && leaders.iter().copied().any(adds_sections) => {
                let unedited = renderer.render_unedited(&names)?;
                self.transfer_and_verify(renderer, plans, leaders, &names, &unedited).or(Err(error))
            }
            result => result,
        }
    }

    /// Makes one attempt at [`Self::add_source_edits`]. `names` are those of all landscapes.
    fn transfer_and_verify(
        &self,
        renderer: &EditVerifier<'_, '_>,
        plans: &[LandscapeEdits<'_>],
        leaders: &[&LandscapeEdits<'_>],
        names: &[Option<String>],
        unedited: &[UneditedLandscape<'_>],
    ) -> Result<Self, SourceEditError> {
        let mut edits = self.clone();
        let mut errors = Vec::new();
        for plan in leaders {
            for file in plan.1.files(true) {
                errors.extend(edits.transfer(renderer, plan, file, unedited).err());
            }
        }
        SourceEditError::combine(errors)?;
        for (index, name) in names.iter().enumerate() {
            let _step = Step::start_nth("rendering the edit", index, names.len());
            edits.verify(renderer, name.as_deref(), plans, &self.texts)?;
        }
        Ok(edits)
    }

    fn describe(&mut self, descriptions: &[String]) {
        let known = &mut self.descriptions;
        // Landscapes can plan the same edit. Different edits can have single lines in common.
        if !(0..known.len()).any(|start| known[start..].starts_with(descriptions)) {
            known.extend_from_slice(descriptions);
        }
    }

    /// Edits the source files of the rendered `file`, and records the descriptions and warnings.
    fn transfer(
        &mut self,
        renderer: &EditVerifier<'_, '_>,
        (loaded, edits): &LandscapeEdits<'_>,
        file: FileId,
        unedited: &[UneditedLandscape<'_>],
    ) -> Result<(), SourceEditError> {
        let sources = renderer.sources;
        let intended = edits.sources.get(file);
        let inputs = input_files(intended, sources);
        // Unless a chart builds it from values, the manifest is part of a text that may be secret.
        if matches!(intended.embedding, Some(Embedding::Text))
            && !inputs.iter().any(|file| is_template(sources.get(*file)))
        {
            return Err(SourceEditError::Embedded { manifest: intended.name().to_owned() });
        }
        let before = self.texts.clone();
        let transfer = Transfer {
            sources,
            inputs: &inputs,
            intended: intended.text(),
            template: sources.find_helm_origin(intended),
            kept_comments: edits.kept_comments,
            models: &[],
        };
        let name = loaded.landscape();
        if let Err(error) = self.edit_inputs(renderer, name, intended, transfer, unedited) {
            if edits.models.is_empty() {
                return Err(error);
            }
            // A promoted entry may have another shape than its neighbors.
            self.texts.clone_from(&before);
            let copying = Transfer { models: &edits.models, ..transfer };
            self.edit_inputs(renderer, name, intended, copying, unedited).or(Err(error))?;
        }
        let changed = self.list_changed_files(&before, &inputs);
        if !changed.is_empty() {
            self.describe(&edits.descriptions[&file]);
        }
        for source in changed {
            self.warn_about_dropped_comments(source, &before, sources);
        }
        Ok(())
    }

    /// Edits `inputs` until a manifest of the landscape `name` is rendered as `intended`. A new section
    /// avoids the files that another of the `unedited` landscapes reads.
    fn edit_inputs(
        &mut self,
        renderer: &EditVerifier<'_, '_>,
        name: Option<&str>,
        intended: &Source,
        transfer: Transfer<'_>,
        unedited: &[UneditedLandscape<'_>],
    ) -> Result<(), SourceEditError> {
        let Transfer { sources, inputs, .. } = transfer;
        let mut try_render = |texts: &FileTexts| {
            renderer.render_manifest(name, intended, texts).ok().filter(|text| !text.is_empty())
        };
        let unshared = renderer.list_unshared_inputs(name, inputs, unedited);
        let mut current = renderer.render_manifest(name, intended, &self.texts)?;
        if unshared != inputs
            && let Some(sections) = add_new_sections(&current, intended.text())
        {
            let partial = Transfer { inputs: &unshared, intended: &sections, ..transfer };
            // What does not fit into the landscape's own files is left for the shared ones.
            drop(partial.run(&mut self.texts, current, &mut try_render));
            current = renderer.render_manifest(name, intended, &self.texts)?;
        }
        let result = transfer.run(&mut self.texts, current, &mut try_render);
        let errors =
            result.err().into_iter().flatten().map(|change| SourceEditError::Untraceable {
                location: describe_origin(change.origin, inputs, sources),
                manifest: intended.name().to_owned(),
                field: change.path,
                obstacle: change.obstacle,
            });
        SourceEditError::combine(errors.collect())
    }

    /// Returns the files that hold the latest edit, which started from the texts `before`.
    fn list_changed_files(&self, before: &FileTexts, inputs: &[FileId]) -> Vec<FileId> {
        let files = self.texts.keys().copied();
        // If an earlier edit already produced this one, the two share their source.
        if *before == self.texts {
            files.filter(|file| inputs.contains(file)).collect()
        } else {
            files.filter(|file| before.get(file) != self.texts.get(file)).collect()
        }
    }

    fn warn_about_dropped_comments(&mut self, file: FileId, before: &FileTexts, sources: &Sources) {
        let unedited = sources.get(file).text();
        let old = before.get(&file).map_or(unedited, String::as_str);
        let new = self.texts.get(&file).map_or(unedited, String::as_str);
        for comment in find_dropped_comments(old, new) {
            self.warnings.push(format!("the edit deletes the comment `{comment}`"));
        }
    }

    /// Compares a landscape before and after the edit. `plain` holds the edits of plain manifests.
    fn verify(
        &mut self,
        renderer: &EditVerifier<'_, '_>,
        name: Option<&str>,
        plans: &[LandscapeEdits<'_>],
        plain: &FileTexts,
    ) -> Result<(), SourceEditError> {
        let sources = renderer.sources;
        let plan = plans.iter().find(|(loaded, _)| loaded.landscape() == name);
        let intended = list_intended_texts(plan, plain, sources);
        let before = renderer.render(name, &FileTexts::new())?;
        let is_input = |file: &FileId| renderer.preview.is_input(&before, sources.get(*file));
        if intended.len() == plain.len() && !self.texts.keys().any(is_input) {
            return Ok(());
        }
        let mut after = renderer.render(name, &self.texts)?;
        after.restore_keys(&before);
        let users = LazyCell::new(|| renderer.preview.find_rendered_users(renderer.io));
        let changes_only_inputs = |old: &str, new: &str| {
            users.as_ref().is_ok_and(|users| {
                users.differs_only_in_inputs(old, new)
                    && users.find_changed_destination(&before, &after).is_none()
            })
        };
        let expect = |key: &str, old: &str, new: &str| {
            let is_wrapped =
                |edited: &&str| edited.strip_prefix(key).is_some_and(|rest| rest.starts_with('#'));
            match intended.get(key) {
                Some(text) => Expectation::Exactly(text),
                None if intended.keys().any(is_wrapped) => Expectation::Exempt,
                // A chart can make an object for each entry, or name one after a checksum.
                None if (old.is_empty() || new.is_empty())
                    && first_difference(new, old).is_none() =>
                {
                    Expectation::Exempt
                }
                None if old != new && changes_only_inputs(old, new) => Expectation::Exempt,
                None => Expectation::Unchanged,
            }
        };
        let landscape =
            EditedLandscape { name, before: &before, after: &after, texts: &self.texts };
        let with_checksums = renderer.verify(landscape, &expect).map_err(|difference| {
            let expected = intended.get(difference.key.as_str()).copied();
            explain_difference(
                difference,
                expected,
                landscape,
                self.describe_locations(sources),
                plans,
            )
        })?;
        for key in with_checksums {
            let manifest = name_manifest(&key, &before, &after);
            let warning = format!("the edit also changes a checksum in {manifest}");
            if !self.warnings.contains(&warning) {
                self.warnings.push(warning);
            }
        }
        self.verified.extend(name.map(str::to_owned));
        Ok(())
    }

    /// Returns the first changed line of each file.
    fn describe_locations(&self, sources: &Sources) -> String {
        let location = |(file, text): (&FileId, &String)| {
            let source = sources.get(*file);
            let lines = source.text().lines().zip(text.lines());
            let unchanged = lines.take_while(|(old, new)| old == new).count();
            format!("{}:{}", source.name(), unchanged + 1)
        };
        messages::join_with_and(&self.texts.iter().map(location).collect::<Vec<_>>())
    }
}

fn name_manifest<'l>(
    key: &str,
    before: &'l RenderedLandscape,
    after: &'l RenderedLandscape,
) -> &'l str {
    after.manifests.get(key).or(before.manifests.get(key)).map_or("", Source::name)
}

/// `expected` is `None` if no edit of the manifest is planned. `location` names the edited lines.
fn explain_difference(
    ManifestDifference { key, field, new }: ManifestDifference,
    expected: Option<&str>,
    EditedLandscape { name, before, after, .. }: EditedLandscape<'_>,
    location: String,
    plans: &[LandscapeEdits<'_>],
) -> SourceEditError {
    let manifest = name_manifest(&key, before, after).to_owned();
    let Some(expected) = expected else {
        return SourceEditError::SideEffect {
            location,
            manifest,
            field,
            landscape: name.map(str::to_owned),
            is_selected: plans.iter().any(|(loaded, _)| loaded.landscape() == name),
        };
    };
    if before.text(&key) == new {
        return separate_sources(plans);
    }
    match find_unplanned_field(&new, expected, plans) {
        Some(field) => SourceEditError::UnplannedChange { location, manifest, field },
        None => SourceEditError::Conflict { location, manifest, field },
    }
}

struct UneditedLandscape<'a> {
    name: Option<&'a str>,
    rendered: RenderedLandscape,
}

impl EditVerifier<'_, '_> {
    /// Renders one manifest, with the checksums that the `intended` one has.
    fn render_manifest(
        &self,
        name: Option<&str>,
        intended: &Source,
        texts: &FileTexts,
    ) -> Result<String, CliError> {
        let landscape = self.render(name, texts)?;
        let key = landscape.find_renamed(intended.path()).unwrap_or(intended.path());
        Ok(self.normalize(name, texts, landscape.text(key), intended.text()))
    }

    fn render_unedited<'n>(
        &self,
        names: &'n [Option<String>],
    ) -> Result<Vec<UneditedLandscape<'n>>, CliError> {
        let mut unedited = Vec::new();
        for name in names.iter().map(Option::as_deref) {
            let rendered = self.render(name, &FileTexts::new())?;
            unedited.push(UneditedLandscape { name, rendered });
        }
        Ok(unedited)
    }

    /// Returns the `inputs` of the landscape `name` that no other of the `unedited` ones reads.
    fn list_unshared_inputs(
        &self,
        name: Option<&str>,
        inputs: &[FileId],
        unedited: &[UneditedLandscape<'_>],
    ) -> Vec<FileId> {
        let mut unshared = inputs.to_vec();
        unshared.retain(|input| {
            !unedited.iter().any(|other| {
                other.name != name
                    && self.preview.is_input(&other.rendered, self.sources.get(*input))
            })
        });
        unshared
    }
}

/// Returns the texts that the edited manifests of a landscape should have, by path.
fn list_intended_texts<'a>(
    plan: Option<&'a LandscapeEdits<'_>>,
    plain: &'a FileTexts,
    sources: &'a Sources,
) -> BTreeMap<&'a str, &'a str> {
    let mut intended: BTreeMap<&str, &str> =
        plain.iter().map(|(file, text)| (sources.get(*file).path(), text.as_str())).collect();
    if let Some((_, edits)) = plan {
        let edited = edits.files(true).map(|file| edits.sources.get(file));
        intended.extend(edited.map(|source| (source.path(), source.text())));
    }
    intended
}

/// Names the line that a change most likely comes from, or else the first of the `inputs`.
fn describe_origin(origin: Option<(FileId, u32)>, inputs: &[FileId], sources: &Sources) -> String {
    match (origin, inputs.first()) {
        (Some((file, line)), _) => format!("{}:{line}", sources.get(file).name()),
        (None, Some(file)) => sources.get(*file).name().to_owned(),
        (None, None) => "its source".to_owned(),
    }
}

fn adds_sections((loaded, edits): &LandscapeEdits<'_>) -> bool {
    edits.files(true).any(|file| {
        let old = loaded.sources.get(file);
        let new = edits.sources.get(file);
        add_new_sections(old.text(), new.text()).is_some()
    })
}

/// Returns the `current` manifest with the fields of `spec` that only the `intended` one fills in, or
/// `None` if there are none. Unlike other changes, any values file or patch could supply those.
fn add_new_sections(current: &str, intended: &str) -> Option<String> {
    let parse = |text: &str| match &yaml::read(text)[..] {
        [document] => document.to_json(),
        _ => None,
    };
    let is_empty = |value: &Value| value.is_null() || value.as_array().is_some_and(Vec::is_empty);
    let mut object = parse(current)?;
    let intended = parse(intended)?;
    let spec = object.get_mut("spec")?.as_object_mut()?;
    let mut is_changed = false;
    for (name, value) in intended.get("spec")?.as_object()? {
        if !is_empty(value) && spec.get(name).is_none_or(is_empty) {
            spec.insert(name.clone(), value.clone());
            is_changed = true;
        }
    }
    if is_changed { yaml::write(&object).ok() } else { None }
}

/// Returns a field in which `rendered` differs from `expected`, although no plan changes it.
fn find_unplanned_field(
    rendered: &str,
    expected: &str,
    plans: &[LandscapeEdits<'_>],
) -> Option<String> {
    let mut planned = Vec::new();
    for (loaded, edits) in plans {
        for file in edits.descriptions.keys() {
            let old = loaded.sources.get(*file);
            let new = edits.sources.get(*file);
            planned.extend(changed_paths(old.text(), new.text()));
        }
    }
    changed_paths(rendered, expected).into_iter().find(|field| {
        let overlaps = |path: &String| field.starts_with(path) || path.starts_with(field);
        !planned.iter().any(overlaps)
    })
}

fn separate_sources(plans: &[LandscapeEdits<'_>]) -> SourceEditError {
    let names = plans.iter().filter_map(|(loaded, _)| loaded.landscape());
    SourceEditError::SeparateSources { landscapes: names.map(str::to_owned).collect() }
}
