//! Turns the edits that were planned for each landscape into edits of files on disk.
//!
//! An edit of rendered output is transferred to its source files. Every landscape that uses them is
//! then rendered again, and must differ by exactly the edits that were planned for it.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages;
use cpcap_base::progress::Step;
use cpcap_base::source::{Embedding, FileId, Source, Sources};
use cpcap_base::yaml;
use cpcap_edit::{
    FileTexts, Transfer, TransferObstacle, UnresolvedChange, changed_paths, find_dropped_comments,
    input_files, is_template,
};
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::landscapes::LandscapePreview;
use cpcap_input::runner::LoadedInputs;
use serde_json::Value;

use super::PendingEdits;
use super::verifier::{EditVerifier, EditedLandscape, Expectation, ManifestDifference};

const SEPARATE_SOURCES: &str = "the landscapes do not share the edited source; select one:";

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

/// One reason why the planned edits cannot be written.
pub(in crate::cli) struct SourceEditError {
    pub message: String,
    pub cause: Cause,
}

pub(in crate::cli) enum Cause {
    /// The manifest is part of another object.
    Embedded,
    /// The file has SOPS metadata or a placeholder.
    Protected,
    /// No edit of the source files produces the change. The string is the location to edit by hand.
    Untraceable(TransferObstacle, String),
    /// The edit also changes another manifest, in this landscape.
    SideEffect(Option<String>),
    /// In an edited manifest, the edit also changes a field that no landscape planned to change.
    UnplannedChange,
    /// Another landscape needs a different edit of the same source.
    Conflict,
    /// The landscapes need different edits, and the user has not asked for all of them.
    SeparateSources,
    /// A landscape cannot be rendered, so the edit cannot be verified.
    Render,
}

/// The reasons why an edit is refused. There is at least one.
type Refusal = Vec<SourceEditError>;

fn refuse(cause: Cause, message: impl Into<String>) -> Refusal {
    vec![SourceEditError { message: message.into(), cause }]
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err`")]
fn refuse_unverified(error: CliError) -> Refusal {
    refuse(Cause::Render, format!("cannot verify the edit: {error}"))
}

/// Where a field of `spec` goes that the manifest lacks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NewSections {
    Anywhere,
    /// If possible, in a file that no other landscape reads.
    InOwnFiles,
}

impl FileEdits {
    /// Without `edit_all`, only the first landscape's edits are made, so they must also produce
    /// those of the others.
    pub(crate) fn resolve(
        plans: &[LandscapeEdits<'_>],
        edit_all: bool,
        io: &Io<'_>,
    ) -> Result<Self, Refusal> {
        let changed = plans.iter().filter(|(_, edits)| !edits.descriptions.is_empty());
        let leaders: Vec<_> = changed.take(if edit_all { plans.len() } else { 1 }).collect();
        let plain = Self::for_plain_manifests(&leaders);
        if let Some(file) = plans.iter().find_map(|plan| plain.find_conflict(plan)) {
            let name = plans[0].0.sources.get(file).name();
            let message = format!("the landscapes share {name}, but need different edits of it");
            return Err(refuse(Cause::Conflict, message));
        }
        let mut planned = plans.iter().flat_map(|(_, edits)| edits.files(false));
        if !planned.all(|file| plain.texts.contains_key(&file)) {
            return Err(refuse(Cause::SeparateSources, SEPARATE_SOURCES));
        }
        let mut rendered = plans
            .iter()
            .flat_map(|(loaded, edits)| edits.files(true).map(move |file| (*loaded, file)));
        let Some((loaded, file)) = rendered.next() else {
            return Ok(plain);
        };
        let source = loaded.sources.get(file);
        if source.embedding.is_some() && !loaded.reader.renders() {
            return Err(refuse_embedded(source));
        }
        let preview =
            LandscapePreview::new(&loaded.reader, source, io).map_err(refuse_unverified)?;
        let renderer = EditVerifier { preview: &preview, sources: &loaded.sources };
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

    /// Finds a plain manifest of a landscape that would get another edit than it planned.
    fn find_conflict(&self, (loaded, edits): &LandscapeEdits<'_>) -> Option<FileId> {
        let mut files = loaded.all().into_iter().map(|input| input.file);
        files.find(|file| {
            self.texts.get(file).is_some_and(|text| text != edits.sources.get(*file).text())
        })
    }

    /// Returns these edits of plain manifests, with those that produce the `leaders`' rendered ones.
    fn add_source_edits(
        &self,
        renderer: &EditVerifier<'_>,
        plans: &[LandscapeEdits<'_>],
        leaders: &[&LandscapeEdits<'_>],
    ) -> Result<Self, Refusal> {
        let names = renderer.preview.names().map_err(refuse_unverified)?;
        match self.transfer_and_verify(renderer, plans, leaders, &names, NewSections::Anywhere) {
            // A new section that does not suit all landscapes may fit into their own files.
            Err(error)
                if matches!(error[0].cause, Cause::SideEffect(_) | Cause::Conflict)
                    && names.len() > 1
                    && leaders.iter().copied().any(adds_sections) =>
            {
                self.transfer_and_verify(renderer, plans, leaders, &names, NewSections::InOwnFiles)
                    .or(Err(error))
            }
            result => result,
        }
    }

    /// Makes one attempt at [`Self::add_source_edits`]. `names` are those of all landscapes.
    fn transfer_and_verify(
        &self,
        renderer: &EditVerifier<'_>,
        plans: &[LandscapeEdits<'_>],
        leaders: &[&LandscapeEdits<'_>],
        names: &[Option<String>],
        sections: NewSections,
    ) -> Result<Self, Refusal> {
        let mut edits = self.clone();
        let mut errors = Refusal::new();
        for plan in leaders {
            for file in plan.1.files(true) {
                errors.extend(
                    edits.transfer(renderer, plan, file, sections).err().unwrap_or_default(),
                );
            }
        }
        // One line of a template is one obstacle, however many profiles it renders.
        let mut lines = BTreeSet::new();
        errors.retain(|error| match &error.cause {
            Cause::Untraceable(obstacle, line) => {
                !obstacle.is_in_template() || lines.insert(line.clone())
            }
            _ => true,
        });
        if !errors.is_empty() {
            return Err(errors);
        }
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
        renderer: &EditVerifier<'_>,
        (loaded, edits): &LandscapeEdits<'_>,
        file: FileId,
        sections: NewSections,
    ) -> Result<(), Refusal> {
        let sources = renderer.sources;
        let intended = edits.sources.get(file);
        let inputs = input_files(intended, sources);
        // Unless a chart builds it from values, the manifest is part of a text that may be secret.
        if matches!(intended.embedding, Some(Embedding::Text))
            && !inputs.iter().any(|file| is_template(sources.get(*file)))
        {
            return Err(refuse_embedded(intended));
        }
        let before = self.texts.clone();
        let transfer = Transfer {
            sources,
            inputs: &inputs,
            intended: intended.text(),
            manifest: loaded.sources.get(file),
            kept_comments: edits.kept_comments,
            models: &[],
        };
        let name = loaded.landscape();
        let mut result = self.edit_inputs(renderer, name, transfer, sections);
        if result.is_err() && !edits.models.is_empty() {
            // A promoted entry may have another shape than its neighbors.
            self.texts.clone_from(&before);
            let copying = Transfer { models: &edits.models, ..transfer };
            result = self.edit_inputs(renderer, name, copying, sections);
        }
        result?;
        let changed = self.list_changed_files(&before, &inputs);
        if !changed.is_empty() {
            self.describe(&edits.descriptions[&file]);
        }
        for file in changed {
            let old = before.get(&file).map_or(sources.get(file).text(), String::as_str);
            for comment in find_dropped_comments(old, &self.texts[&file]) {
                self.warnings.push(format!("the edit deletes the comment `{comment}`"));
            }
        }
        Ok(())
    }

    /// Edits `inputs` until a manifest of the landscape `name` is rendered as `intended`.
    fn edit_inputs(
        &mut self,
        renderer: &EditVerifier<'_>,
        name: Option<&str>,
        transfer: Transfer<'_>,
        sections: NewSections,
    ) -> Result<(), Refusal> {
        let render = |texts: &FileTexts| {
            let landscape = renderer.render(name, texts)?;
            let path = transfer.manifest.path();
            let rendered = landscape.text(landscape.find_renamed(path).unwrap_or(path));
            CliResult::Ok(renderer.normalize(name, texts, rendered, transfer.intended))
        };
        let mut try_render = |texts: &FileTexts| render(texts).ok().filter(|text| !text.is_empty());
        let mut current = render(&self.texts).map_err(refuse_unverified)?;
        if sections == NewSections::InOwnFiles
            && let unshared = renderer.list_unshared_inputs(name, transfer.inputs)
            && unshared != transfer.inputs
            && let Some(extended) = add_new_sections(&current, transfer.intended)
        {
            let partial = Transfer { inputs: &unshared, intended: &extended, ..transfer };
            // What does not fit into the landscape's own files is left for the shared ones.
            drop(partial.run(&mut self.texts, current, &mut try_render));
            current = render(&self.texts).map_err(refuse_unverified)?;
        }
        let explain = |change| explain_obstacle(change, transfer);
        let result = transfer.run(&mut self.texts, current, &mut try_render);
        result.map_err(|changes| changes.into_iter().map(explain).collect())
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

    /// Compares a landscape before and after the edit. `plain` holds the edits of plain manifests.
    fn verify(
        &mut self,
        renderer: &EditVerifier<'_>,
        name: Option<&str>,
        plans: &[LandscapeEdits<'_>],
        plain: &FileTexts,
    ) -> Result<(), Refusal> {
        let sources = renderer.sources;
        let plan = plans.iter().find(|(loaded, _)| loaded.landscape() == name);
        let intended = list_intended_texts(plan, plain, sources);
        let before = renderer.render(name, &FileTexts::new()).map_err(refuse_unverified)?;
        let is_input = |file: &FileId| renderer.preview.is_input(&before, sources.get(*file));
        if intended.len() == plain.len() && !self.texts.keys().any(is_input) {
            return Ok(());
        }
        let mut after = renderer.render(name, &self.texts).map_err(refuse_unverified)?;
        after.restore_keys(&before);
        let expect = |key: &str| {
            let [old, new] = [&before, &after].map(|landscape| landscape.text(key));
            let is_wrapped =
                |edited: &&str| edited.strip_prefix(key).is_some_and(|rest| rest.starts_with('#'));
            match intended.get(key) {
                Some(text) => Expectation::Exactly(text),
                None if intended.keys().any(is_wrapped) => Expectation::Exempt,
                // A chart can make an object for each entry, or name one after a checksum.
                None if old.is_empty() || new.is_empty() => Expectation::Exempt,
                None => Expectation::Unchanged,
            }
        };
        let landscape =
            EditedLandscape { name, before: &before, after: &after, texts: &self.texts };
        let with_checksums = renderer.verify(landscape, &expect).map_err(|difference| {
            let expected = intended.get(difference.key.as_str()).copied();
            let location = self.describe_locations(sources);
            explain_difference(difference, expected, landscape, &location, plans)
        })?;
        for manifest in with_checksums {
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

fn refuse_embedded(manifest: &Source) -> Refusal {
    let reason = "it is embedded in another object; make the edit by hand";
    refuse(Cause::Embedded, format!("cannot write {}: {reason}", manifest.name()))
}

fn explain_obstacle(change: UnresolvedChange, transfer: Transfer<'_>) -> SourceEditError {
    let manifest = transfer.manifest.name();
    let UnresolvedChange { path: field, origin, obstacle } = change;
    let location = match (origin, transfer.inputs.first()) {
        (Some((file, line)), _) => format!("{}:{line}", transfer.sources.get(file).name()),
        (None, Some(file)) => transfer.sources.get(*file).name().to_owned(),
        (None, None) => "its source".to_owned(),
    };
    let message = match obstacle {
        TransferObstacle::MissingFromTemplate => {
            format!("the template of {manifest} does not render {field}; add it at {location}")
        }
        TransferObstacle::WrittenByTemplate => format!(
            "the template of {manifest} does not take {field} from a value of that name; see {location}"
        ),
        TransferObstacle::ShiftedPatch => format!(
            "the edit shifts the list index at {location}, which would change {field} of {manifest}"
        ),
        TransferObstacle::Unknown => format!(
            "cannot change {field} of {manifest} through its source files; edit {location} by hand"
        ),
    };
    SourceEditError { message, cause: Cause::Untraceable(obstacle, location) }
}

/// `expected` is `None` if no edit of the manifest is planned. `location` names the edited lines.
fn explain_difference(
    ManifestDifference { key, manifest, field, new }: ManifestDifference,
    expected: Option<&str>,
    EditedLandscape { name, before, .. }: EditedLandscape<'_>,
    location: &str,
    plans: &[LandscapeEdits<'_>],
) -> Refusal {
    let describe = |field| format!("editing {location} would also change {field} of {manifest}");
    let Some(expected) = expected else {
        let landscape = name.map(|name| format!(" in landscape `{name}`")).unwrap_or_default();
        return refuse(Cause::SideEffect(name.map(str::to_owned)), describe(field) + &landscape);
    };
    if before.text(&key) == new {
        return refuse(Cause::SeparateSources, SEPARATE_SOURCES);
    }
    if let Some(field) = find_unplanned_field(&new, expected, plans) {
        return refuse(Cause::UnplannedChange, describe(field));
    }
    let landscape = name.map(|name| format!(" in landscape `{name}`")).unwrap_or_default();
    let need = format!("{manifest}{landscape} needs a different edit of {field}");
    refuse(Cause::Conflict, format!("{need} than that of {location}"))
}

impl EditVerifier<'_> {
    /// Returns the `inputs` of the landscape `name` that no other one reads.
    fn list_unshared_inputs(&self, name: Option<&str>, inputs: &[FileId]) -> Vec<FileId> {
        let mut unshared = inputs.to_vec();
        for (other, landscape) in &self.preview.users().landscapes {
            let is_shared =
                |file: &FileId| self.preview.is_input(landscape, self.sources.get(*file));
            unshared.retain(|file| other.as_deref() == name || !is_shared(file));
        }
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
