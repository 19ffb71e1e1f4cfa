//! Decides which objects of a release or build one of its inputs feeds.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use serde_json::Value;

use crate::analysis::landscape::kustomize::is_kustomization;
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileId, Source, Sources};
use crate::host::paths::normalize_path;
use crate::input::landscapes::files::content::{list_at, parse_documents};
use crate::input::landscapes::selection::narrow_to_subchart;
use crate::input::repository::split_path;

/// Keeps those of the `manifests` that the input at `path` feeds. If that is unknown, it feeds all.
pub(super) fn narrow_to_fed(manifests: &mut Vec<FileId>, path: &str, sources: &Sources) {
    for directory in Path::new(path).ancestors().skip(1) {
        narrow_to_subchart(manifests, directory, sources);
    }
    for rendering in sources.renderings.iter().filter(|rendering| rendering.output.len() > 1) {
        let is_own =
            |manifest: &FileId| sources.get(*manifest).rendered_from() == Some(&rendering.inputs);
        let input = rendering.inputs.iter().find(|file| sources.get(**file).path() == path);
        let Some(&input) = input.filter(|_| manifests.iter().any(is_own)) else { continue };
        let is_data = rendering.data.iter().any(|data| data.file == input);
        let fed = if rendering.is_helm && is_data {
            list_configured(rendering, input, sources)
        } else if rendering.is_helm {
            list_templated(rendering, path, sources)
        } else if is_data {
            list_targeted(rendering, sources.get(input), sources)
        } else {
            continue;
        };
        if fed.is_empty() {
            continue;
        }
        let others = rendering.output.iter().filter(|file| !fed.contains(file));
        let others: HashSet<&str> = others.map(|file| sources.get(*file).path()).collect();
        manifests.retain(|manifest| {
            !is_own(manifest) || !others.contains(find_output_path(sources.get(*manifest)))
        });
    }
}

/// Returns the path of the rendered document, which for an embedded manifest is its wrapper.
fn find_output_path(manifest: &Source) -> &str {
    match manifest.path().rsplit_once('#') {
        Some((wrapper, _)) if manifest.embedding.is_some() => wrapper,
        _ => manifest.path(),
    }
}

/// Lists the documents that differ without a values file.
fn list_configured(rendering: &Rendering, values: FileId, sources: &Sources) -> HashSet<FileId> {
    let edited = BTreeMap::from([(values, String::new())]);
    let Some(without) = rendering.renderer.render(sources, &edited, false) else {
        return HashSet::new();
    };
    let without: HashSet<String> = without.into_iter().collect();
    rendering
        .output
        .iter()
        .copied()
        .filter(|file| !without.contains(sources.get(*file).text()))
        .collect()
}

/// Lists the documents that Helm attributes to a template.
fn list_templated(rendering: &Rendering, template: &str, sources: &Sources) -> HashSet<FileId> {
    let is_from_template = |file: &FileId| {
        let origin = sources.find_helm_origin(sources.get(*file)).unwrap_or_default();
        origin.find("/templates/").is_some_and(|start| template.ends_with(&origin[start..]))
    };
    rendering.output.iter().copied().filter(is_from_template).collect()
}

/// Lists the documents that a resource becomes, or that a patch applies to.
fn list_targeted(rendering: &Rendering, input: &Source, sources: &Sources) -> HashSet<FileId> {
    let mut kustomizations: Vec<&Source> =
        rendering.inputs.iter().map(|file| sources.get(*file)).collect();
    kustomizations.retain(|source| is_kustomization(source.path()));
    if kustomizations.iter().any(|source| is_replacement_source(input, source.text())) {
        return HashSet::new();
    }
    let mut targets = list_patch_targets(&kustomizations, input);
    if targets.is_empty() {
        targets = parse_documents(input.text()).iter().map(Target::from_object).collect();
    }
    let mut objects = Vec::new();
    for file in &rendering.output {
        objects.extend(
            parse_documents(sources.get(*file).text())
                .first()
                .map(|object| (*file, Target::from_object(object))),
        );
    }
    // Kustomize can add a prefix or a suffix to a name, and the name in a `target` can be a pattern.
    let name_tests: [fn(&str, &str) -> bool; 3] =
        [|name, target| name == target, |name, target| name.contains(target), |_, _| true];
    let mut fed = HashSet::new();
    for target in &targets {
        for has_name in name_tests {
            let fits = |object: &Target| {
                (target.kind.is_empty() || object.kind == target.kind)
                    && has_name(&object.name, &target.name)
            };
            let matches: Vec<FileId> =
                objects.iter().filter(|(_, object)| fits(object)).map(|(file, _)| *file).collect();
            if !matches.is_empty() {
                fed.extend(matches);
                break;
            }
        }
    }
    fed
}

/// Each field is empty if it is not given.
struct Target {
    kind: String,
    name: String,
}

impl Target {
    fn new(kind: &Value, name: &Value) -> Self {
        let [kind, name] = [kind, name].map(|value| value.as_str().unwrap_or_default().to_owned());
        Self { kind, name }
    }

    fn from_object(object: &Value) -> Self {
        Self::new(&object["kind"], &object["metadata"]["name"])
    }
}

/// Whether the `replacements` of a kustomization may copy a value from an object in `input`.
pub(super) fn is_replacement_source(input: &Source, kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    documents.iter().flat_map(|document| list_at(document, "/replacements")).any(|replacement| {
        let source = Target::new(&replacement["source"]["kind"], &replacement["source"]["name"]);
        // A replacement in a file of its own is not read. It usually copies from a ConfigMap.
        let kind = if source.kind.is_empty() { "ConfigMap" } else { &source.kind };
        parse_documents(input.text()).iter().map(Target::from_object).any(|object| {
            object.kind == kind && (source.name.is_empty() || source.name.contains(&object.name))
        })
    })
}

fn list_patch_targets(kustomizations: &[&Source], patch: &Source) -> Vec<Target> {
    let mut targets = Vec::new();
    for source in kustomizations {
        let (directory, _) = split_path(source.path());
        let is_patch = |path: &str| {
            normalize_path(&Path::new(directory).join(path)) == Path::new(patch.path())
        };
        for kustomization in parse_documents(source.text()) {
            for entry in list_at(&kustomization, "/patches")
                .iter()
                .chain(list_at(&kustomization, "/patchesJson6902"))
            {
                if entry["path"].as_str().is_some_and(is_patch)
                    && let Some(target) = entry.get("target")
                {
                    targets.push(Target::new(&target["kind"], &target["name"]));
                }
            }
        }
    }
    targets
}
