//! Reads and renders the parts of one deployment unit.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::FileId;
use serde_json::json;

use crate::landscapes::deployers::{
    Definition, DeploymentUnit, GapScope, PartContent, SourceRevision, UndeployedFile, UnitGap,
    UnitPart, UnitPolicy,
};
use crate::landscapes::error::{RenderError, SourceFailure};
use crate::landscapes::files::content::{contains_gardener_objects, parse_documents};
use crate::landscapes::loading::invalid_units::{reject_mistakes, stop_invalid_unit};
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::loading::placeholders::mark_deployed;
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::landscapes::rendering::secrets::read_secret_files;
use crate::landscapes::rendering::variables::Variables;

#[derive(Default)]
pub(crate) struct UnitOutput {
    pub manifests: Vec<InputFile>,
    /// The files that the parts read.
    pub inputs: Vec<String>,
    /// Whether Helm rendered it, so that the inputs are templates.
    pub is_chart: bool,
    /// The secret variables that were left in each manifest.
    pub withheld: HashMap<FileId, BTreeSet<String>>,
    defects: Vec<String>,
}

/// Returns the manifests that a unit applies, and records why it cannot be deployed.
pub(crate) fn render_unit(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    unit: &mut DeploymentUnit,
    definition: &Definition,
    loaded: &mut LoadedSources,
) -> UnitOutput {
    stop_invalid_unit(loader, unit, definition);
    reject_mistakes(loader, &unit.gaps);
    let definitions = [std::slice::from_ref(&definition.file), &unit.definitions].concat();
    loaded.deployer_paths.extend(definitions.iter().cloned());
    unit.undeployed.extend(list_unfetched(loader, revision, unit, definition));
    for UndeployedFile { path, reason } in unit.undeployed.drain(..) {
        loaded.deployer_paths.insert(path.clone());
        loader.cache.rendered_paths.insert(path.clone());
        loader.cache.undeployed.insert(path, reason);
    }
    let parts = std::mem::take(&mut unit.parts);
    let mut output = load_parts(loader, revision, parts, &definitions, loaded);
    let secrets = read_secret_files(revision.tree, definitions.iter());
    for manifest in &mut output.manifests {
        let mut withheld = BTreeSet::new();
        if let Some(variables) = &unit.variables {
            let problems = variables.find_problems(loader.sources.get(manifest.file).text());
            withheld = problems.withheld;
            unit.defects.extend(problems.defects);
            *manifest = loader.substitute(*manifest, variables);
            loader.record_secrets(manifest.file, &secrets);
        }
        if !withheld.is_empty() {
            output.withheld.insert(manifest.file, withheld);
        }
    }
    // A variable in the definition is one that an outer unit may supply.
    let has_variable = |path: &String| revision.tree.read_lossy(path).contains("${");
    let may_have_variables = unit.variables.is_some() || definitions.iter().any(has_variable);
    mark_deployed(loader, &output.manifests, may_have_variables);
    if unit.policy.keeps_last_duplicate() {
        remove_superseded(loader, &mut output.manifests);
    }
    unit.defects.append(&mut output.defects);
    unit.defects.extend(find_defects(loader, &output.manifests, &*unit.policy));
    let is_changed = !unit.defects.is_empty()
        && output.inputs.iter().chain(&definitions).any(|path| loader.is_changed(path));
    for defect in unit.defects.drain(..) {
        add_defect(loader, revision, definition, &defect, is_changed);
    }
    output
}

/// Lists the files of this revision that a unit reads from another one.
fn list_unfetched(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    unit: &DeploymentUnit,
    definition: &Definition,
) -> Vec<UndeployedFile> {
    let mut revisions = unit.parts.iter().map(|part| &part.revision);
    let other = match revisions.find(|other| !matches!(other, SourceRevision::Current)) {
        Some(SourceRevision::Pinned(tree)) => {
            format!("`{}`", tree.label.as_deref().unwrap_or_default())
        }
        Some(_) => "another revision".to_owned(),
        None => return Vec::new(),
    };
    let tree = revision.tree;
    let inventory = loader.inventory(revision, "");
    let list = |target: &String| {
        if inventory.chart_directories.contains(target) {
            tree.files_in(target)
        } else {
            inventory.list_inputs(tree, target)
        }
    };
    let files = definition.targets.iter().flat_map(list);
    let files = files.chain(definition.values_files.iter().map(String::as_str));
    let describe = |file: &str| UndeployedFile {
        path: file.to_owned(),
        reason: format!("{} reads {other}", definition.describe()),
    };
    let is_read = |file: &&str| unit.definitions.iter().any(|definition| definition == file);
    files.filter(|file| !is_read(file)).map(describe).collect()
}

pub(crate) fn load_parts(
    loader: &mut ManifestLoader<'_>,
    current: Revision<'_>,
    parts: Vec<UnitPart>,
    definitions: &[String],
    loaded: &mut LoadedSources,
) -> UnitOutput {
    let mut output = UnitOutput::default();
    for UnitPart { revision, content } in parts {
        let tree = revision.select(current.tree, loader.base);
        let revision = Revision { tree, ..current };
        match content {
            PartContent::Files(mut files) => {
                files.retain(|file| !loader.is_excluded(file));
                let manifests = files.iter().filter_map(|file| loader.read_or_skip(revision, file));
                output.manifests.extend(manifests);
                output.inputs.append(&mut files);
            }
            PartContent::Job(mut job) => {
                job.definitions.extend_from_slice(definitions);
                loaded.deployer_paths.extend(job.definitions.iter().cloned());
                output.inputs.extend(job.inputs.iter().map(|input| input.path.clone()));
                output.is_chart |= job.renderer == Renderer::Helm;
                let release = job.release_id();
                let mut manifests = loader.render(revision, *job);
                loaded.add_release(release, &manifests);
                output.manifests.append(&mut manifests);
            }
            PartContent::Trial(job) => {
                output.defects.extend(try_build(loader, revision, *job, definitions));
            }
        }
    }
    loaded.deployer_paths.extend(output.inputs.iter().cloned());
    output
}

/// Returns why a build fails, if the change may be the cause and the input is to blame.
fn try_build(
    loader: &ManifestLoader<'_>,
    revision: Revision<'_>,
    mut job: RenderJob,
    definitions: &[String],
) -> Option<String> {
    let inputs = job.inputs.iter().map(|input| &input.path);
    let is_changed = |path: &String| loader.is_changed(path);
    // A file that the change deletes is missing here, and an input in the base.
    let is_affected = job.problem.is_some()
        || inputs.clone().any(is_changed)
        || !job.generated.is_empty() && definitions.iter().any(is_changed);
    if loader.base.is_none() || loader.cache.probe.is_some() || !is_affected {
        return None;
    }
    let answer = loader.renderer()?.run(&mut job, revision.tree);
    answer.err().filter(|error| error.is_defect()).map(|error| error.to_string())
}

fn find_defects(
    loader: &mut ManifestLoader<'_>,
    manifests: &[InputFile],
    policy: &dyn UnitPolicy,
) -> Vec<String> {
    let outlines: Vec<_> = manifests.iter().map(|input| loader.outline(*input)).collect();
    let mut documents = Vec::new();
    let mut definitions = HashMap::new();
    for (manifest, outline) in manifests.iter().zip(&outlines) {
        let source = loader.sources.get(manifest.file);
        // A defect has to read alike in both revisions.
        let name = source.name_without_revision();
        for document in outline.iter() {
            let text = document.span.map_or("", |span| source.slice(span));
            // The rules report these problems of Gardener objects, with a position.
            let is_reported = match document.gardener_key() {
                Some(key) => definitions
                    .insert(key, text)
                    .is_some_and(|other| parse_documents(other) != parse_documents(text)),
                None => document.object.is_null() && contains_gardener_objects(source.text()),
            };
            if !is_reported {
                documents.push((name, document));
            }
        }
    }
    policy.find_defects(&documents)
}

fn add_defect(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    definition: &Definition,
    defect: &str,
    is_changed: bool,
) {
    let message = format!("{} fails, because {defect}", definition.describe());
    loader.cache.failures.push(SourceFailure {
        rendering: None,
        fingerprint: defect.to_owned(),
        file: definition.file.clone(),
        is_head: revision.is_head,
        is_changed,
        changed_inputs: Vec::new(),
        error: RenderError::Undeployable(message),
    });
}

/// Blanks the objects that a later one replaces.
fn remove_superseded(loader: &mut ManifestLoader<'_>, manifests: &mut [InputFile]) {
    let mut seen = HashSet::new();
    for manifest in manifests.iter_mut().rev() {
        let mut text = None;
        for document in loader.outline(*manifest).iter().rev() {
            if let Some(identity) = document.identity()
                && !seen.insert(identity.map(str::to_owned))
                && let Some(span) = document.span
            {
                let source = loader.sources.get(manifest.file);
                let lines = "\n".repeat(source.slice(span).matches('\n').count());
                text.get_or_insert_with(|| source.text().to_owned())
                    .replace_range(span.range(), &lines);
            }
        }
        if let Some(text) = text {
            *manifest = loader.replace_text(*manifest, text);
        }
    }
}

/// Returns the gaps for the secret variables `names`, which Gardener objects depend on.
pub(crate) fn list_secret_gaps(names: &BTreeSet<String>, variables: &Variables) -> Vec<UnitGap> {
    let secrets = names.iter().filter_map(|name| variables.secrets.get_key_value(name));
    let gaps = secrets.map(|(name, secret)| UnitGap {
        file: secret.file.clone(), line: None,
        problem: format!(
            "sets the variable `{name}` of a Gardener object, but values from Secrets are not substituted"
        ),
        help: "move the variable to a ConfigMap, or set it in the landscape's `variables`".to_owned(),
        cause: json!([name, secret.written]),
        scope: GapScope::Addition,
    });
    gaps.collect()
}
