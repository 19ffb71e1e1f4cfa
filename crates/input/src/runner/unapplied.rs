//! Names the Kustomize patches that a command has read, but not applied. Its result does not hold then.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::{
    KUSTOMIZATION_FILE_NAMES, is_kustomization, listed_patches, normalize_path,
};
use cpcap_analysis::messages::suggestion::suggest_landscapes;
use cpcap_base::config::file::NAME;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml;
use cpcap_host::paths::identify_path;
use cpcap_host::{CliError, Io};
use serde_json::Value;

use super::{InputRequest, LoadedInputs};
use crate::landscapes::{
    contains_gardener_objects, has_unreachable_base, list_missing_profiles, list_possible_users,
    parse_documents,
};

/// Describes a kustomization that has objects only when it is rendered, or that patches them.
pub(super) fn describe_unapplied_patches(
    landscapes: &[LoadedInputs<'_>],
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> Option<String> {
    let loaded = &landscapes[0];
    if loaded.has_render_messages {
        return None;
    }
    let compared = [&loaded.primary[..], &loaded.old].concat();
    find_patch(&compared, &loaded.sources, &|_| true)
        .map(|patch| describe_patch(patch, loaded, io))
        .or_else(|| describe_unbuilt_directory(loaded, request, io))
        .or_else(|| describe_context_patches(landscapes, request, io))
}

/// Describes why the patches that a command has found could not be built.
pub fn describe_failed_build(error: &CliError) -> String {
    format!("the Kustomize patches were not applied: {error}")
}

/// Describes a patch in the context that may change an object on which the answer depends.
pub(super) fn describe_context_patches(
    landscapes: &[LoadedInputs<'_>],
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> Option<String> {
    let loaded = landscapes.first()?;
    let sources = &loaded.sources;
    let mut context = loaded.context.clone();
    find_patch(&context, sources, &|_| true)?;
    // The other overlays of a directory do not count once one of them has been selected.
    let mut is_selected = HashMap::new();
    context.retain(|input| {
        let source = sources.get(input.file);
        let root = source.search_root().unwrap_or(source.path());
        !*is_selected
            .entry(root)
            .or_insert_with(|| landscapes.iter().any(|landscape| is_built_in(root, landscape)))
    });
    let missing = list_missing_profiles(&loaded.primary, &[], sources);
    let needs_users = if request.validates_files {
        !loaded.old.is_empty()
    } else {
        request.needs_shoots && !request.profiles_are_context
    };
    // A CloudProfile can be the parent of a missing profile.
    let is_needed = |kind| {
        missing.iter().any(|(wanted, _)| kind == *wanted || kind == ObjectKind::CloudProfile)
            || needs_users && kind != ObjectKind::CloudProfile
    };
    find_patch(&context, sources, &is_needed).map(|patch| describe_patch(patch, loaded, io))
}

/// Whether a landscape is defined or rendered in a directory.
fn is_built_in(directory: &str, loaded: &LoadedInputs<'_>) -> bool {
    let sources = &loaded.sources;
    let config = loaded.reader.config().filter(|_| loaded.landscape().is_some());
    let manifests = loaded.primary.iter().chain(&loaded.context);
    let entries = manifests.filter_map(|input| sources.get(input.file).rendered_from()?.first());
    let mut paths = entries.map(|file| Path::new(sources.get(*file).path()));
    config.is_some_and(|config| config.dir.starts_with(directory))
        || paths.any(|path| path.starts_with(directory))
}

/// Returns a patch for one of the wanted kinds, or the kustomization that has it.
pub(super) fn find_patch<'s>(
    inputs: &[InputFile],
    sources: &'s Sources,
    is_wanted: &dyn Fn(ObjectKind) -> bool,
) -> Option<&'s Source> {
    let files = || inputs.iter().map(|input| sources.get(input.file));
    let named = files().find(|source| {
        source.is_patch_of().is_some()
            && (has_kind(source.text(), is_wanted)
                || !source.was_searched() && is_json_patch(source))
    });
    named.or_else(|| {
        files().filter(|source| is_kustomization(source.path())).find(|source| {
            let documents = parse_documents(source.text());
            let paths = listed_patches(source.path(), source.text(), &yaml::read(source.text()));
            has_patch(&documents, is_wanted)
                || has_replacement(&documents, is_wanted)
                || !paths.is_empty()
                    && files().any(|file| {
                        paths.contains(&normalize_path(file.path()))
                            && has_kind(file.text(), is_wanted)
                    })
        })
    })
}

/// Whether kustomizations have a patch for one of the wanted kinds, by its target or its inline text.
fn has_patch(documents: &[Value], is_wanted: &dyn Fn(ObjectKind) -> bool) -> bool {
    list_patch_entries(documents).into_iter().any(|patch| {
        let inline = patch["patch"].as_str().or(patch.as_str());
        read_kind(&patch["target"]).is_some_and(is_wanted)
            || inline.is_some_and(|text| has_kind(text, is_wanted))
    })
}

fn has_kind(text: &str, is_wanted: &dyn Fn(ObjectKind) -> bool) -> bool {
    parse_documents(text).iter().filter_map(read_kind).any(is_wanted)
}

/// Whether the `replacements` of a kustomization write to one of the wanted kinds.
fn has_replacement(documents: &[Value], is_wanted: &dyn Fn(ObjectKind) -> bool) -> bool {
    let replacements = documents.iter().filter_map(|document| document["replacements"].as_array());
    let targets = replacements.flatten().filter_map(|entry| entry["targets"].as_array());
    targets.flatten().filter_map(|target| read_kind(&target["select"])).any(is_wanted)
}

fn list_patch_entries(documents: &[Value]) -> Vec<&Value> {
    let mut entries = Vec::new();
    for document in documents {
        for key in ["patches", "patchesJson6902", "patchesStrategicMerge"] {
            entries.extend(document[key].as_array().into_iter().flatten());
        }
    }
    entries
}

fn read_kind(object: &Value) -> Option<ObjectKind> {
    ObjectKind::from_name(object["kind"].as_str()?)
}

fn is_json_patch(patch: &Source) -> bool {
    parse_documents(patch.text()).iter().any(Value::is_array)
}

fn describe_patch(patch: &Source, loaded: &LoadedInputs<'_>, io: &Io<'_>) -> String {
    let help = suggest_rendering(patch.path(), loaded, io);
    if is_kustomization(patch.path()) {
        format!("the patches of {} were not applied; {help}", patch.name())
    } else {
        format!("{} is a Kustomize patch, and was not applied; {help}", patch.name())
    }
}

fn describe_unbuilt_directory(
    loaded: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> Option<String> {
    let current = [PathBuf::new()];
    let directories = if request.paths.is_empty() { &current[..] } else { request.paths };
    let mut files = directories
        .iter()
        .flat_map(|directory| KUSTOMIZATION_FILE_NAMES.iter().map(|name| directory.join(name)));
    let file = files.find(|file| io.cwd.join(file).is_file())?;
    let mut texts = loaded.primary.iter().map(|input| loaded.sources.get(input.file).text());
    if texts.any(contains_gardener_objects) {
        return None;
    }
    let help = if has_unreachable_base(identify_path(&io.cwd, &file).parent()?, &io.cwd) {
        "run cpcap in a directory or git repository that also has its bases".to_owned()
    } else if loaded.reader.renders() {
        return None;
    } else {
        suggest_rendering("", loaded, io)
    };
    Some(format!("{} was not rendered; {help}", file.display()))
}

fn suggest_rendering(path: &str, loaded: &LoadedInputs<'_>, io: &Io<'_>) -> String {
    let reader = &loaded.reader;
    let users = list_possible_users(reader, &[path], io).unwrap_or_default();
    if !users.is_empty() {
        suggest_landscapes(&users)
    } else if !reader.landscapes().is_empty() {
        format!("add its directory to a landscape in {NAME}, as a `kustomize` source")
    } else if reader.renders() || !loaded.old.is_empty() {
        "name the directory of a single overlay, or pass the output of `kustomize build`".to_owned()
    } else if reader.config().is_some() {
        format!("pass --render, or add `landscapes` to {NAME}")
    } else {
        "pass --render, or run `cpcap init` to set up its rendering".to_owned()
    }
}
