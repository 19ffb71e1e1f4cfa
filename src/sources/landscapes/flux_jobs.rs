//! Translates Flux objects into the Kustomize and Helm invocations that Flux's controllers make.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::base::config::file::HelmRelease;
use crate::sources::landscapes::content::{
    has_gardener_name, list_at, names_gardener_kind, parse_documents, top_level_value,
};
use crate::sources::landscapes::deployers::Deployer;
use crate::sources::landscapes::error::RenderError;
use crate::sources::landscapes::inventory::SourceInventory;
use crate::sources::landscapes::kustomize::{Kustomization, is_remote_reference};
use crate::sources::landscapes::loader::ManifestLoader;
use crate::sources::landscapes::render::RenderJob;
use crate::sources::repository::{FileTree, join_path, split_path};

/// Builds `directory` with the `transforms` of a Flux Kustomization, which Flux writes into the
/// kustomization file.
pub(super) fn kustomize_job(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    inventory: &SourceInventory,
    directory: &str,
    transforms: &Value,
) -> RenderJob {
    let file = Kustomization::entry_file(tree, directory);
    let mut generated = BTreeMap::new();
    let kustomization = match tree.contains(&file) {
        true => parse_documents(&tree.read_lossy(&file))
            .pop()
            .filter(Value::is_object),
        false => {
            let (mut files, directories) = inventory.generated_resources(tree, directory);
            files.retain(|file| {
                !loader.is_excluded(file)
                    && top_level_value(&tree.read_lossy(file), "kind").is_some()
            });
            let relative =
                |path: &str| format!("./{}", path[directory.len()..].trim_start_matches('/'));
            let resources: Vec<String> =
                files.into_iter().chain(directories).map(relative).collect();
            Some(json!({"resources": resources}))
        }
    };
    if let Some(mut kustomization) = kustomization.filter(|_| !transforms.is_null()) {
        add_transforms(&mut kustomization, transforms);
        generated.insert(file, kustomization.to_string());
    }
    let job = RenderJob::kustomize(tree, directory, generated, &loader.options);
    let texts = || {
        let inputs = job.inputs.iter().map(|input| tree.read_lossy(&input.path));
        inputs.chain(job.generated.values().cloned())
    };
    // A Flux object's patches name Gardener kinds too, but do not apply to this build.
    let is_gardener = |text: String| names_gardener_kind(&text) && !text.contains("fluxcd.io/");
    if !matches!(job.problem, Some(RenderError::Remote(_))) || texts().any(is_gardener) {
        return job;
    }
    RenderJob::kustomize(
        tree,
        directory,
        without_remote_bases(tree, &job),
        &loader.options,
    )
}

fn add_transforms(kustomization: &mut Value, transforms: &Value) {
    let mut append = |field: &str, items: Vec<Value>| {
        if !items.is_empty() {
            kustomization[field] = [list_at(&kustomization[field], ""), &items[..]]
                .concat()
                .into();
        }
    };
    append(
        "patches",
        list_at(transforms, "/patches")
            .iter()
            .map(inline_patch)
            .collect(),
    );
    append("components", list_at(transforms, "/components").to_vec());
    let labels = transforms.pointer("/commonMetadata/labels");
    append(
        "labels",
        labels.iter().map(|pairs| json!({"pairs": pairs})).collect(),
    );
    for (from, to) in [
        ("targetNamespace", "namespace"),
        ("namePrefix", "namePrefix"),
        ("nameSuffix", "nameSuffix"),
    ] {
        if let Some(value) = transforms.get(from) {
            kustomization[to] = value.clone();
        }
    }
    if let Some(annotations) = transforms["commonMetadata"]["annotations"].as_object() {
        let mut merged = kustomization["commonAnnotations"]
            .as_object()
            .cloned()
            .unwrap_or_default();
        merged.extend(annotations.clone());
        kustomization["commonAnnotations"] = merged.into();
    }
}

/// Converts an item of `patches`, or of the older `patchesJson6902` and `patchesStrategicMerge`.
fn inline_patch(patch: &Value) -> Value {
    let mut converted = json!({"patch": match &patch["patch"] {
        Value::String(text) => text.clone(),
        Value::Null => patch.to_string(),
        operations => operations.to_string(),
    }});
    if let Some(target) = patch.get("target") {
        converted["target"] = target.clone();
    }
    converted
}

/// Drops unrelated remote resources from a build that is only needed for its Flux objects.
fn without_remote_bases(tree: &FileTree, job: &RenderJob) -> BTreeMap<String, String> {
    let mut generated = job.generated.clone();
    for input in &job.inputs {
        if !KUSTOMIZATION_FILE_NAMES.contains(&split_path(&input.path).1) {
            continue;
        }
        let text = generated
            .entry(input.path.clone())
            .or_insert_with(|| tree.read_lossy(&input.path));
        if let Some(mut kustomization) = parse_documents(text).pop()
            && let Some(Value::Array(resources)) = kustomization.get_mut("resources")
        {
            resources.retain(|resource| {
                let reference = resource.as_str().unwrap_or_default();
                !is_remote_reference(reference) || has_gardener_name(reference)
            });
            *text = kustomization.to_string();
        }
    }
    generated
}

/// Renders the chart of a HelmRelease, without its `values` and `valuesFrom`.
pub(super) fn helm_job(tree: &FileTree, object: &Value, deployer: &Deployer) -> RenderJob {
    let spec = &object["spec"];
    let target_namespace = spec["targetNamespace"].as_str();
    let default_name = match target_namespace {
        Some(namespace) => format!("{namespace}-{}", deployer.name),
        None => deployer.name.clone(),
    };
    let ignores_missing = spec["chart"]["spec"]["ignoreMissingValuesFiles"] == true;
    let mut values = deployer.values_files.clone();
    values.retain(|path| !ignores_missing || tree.contains(path));
    let release = HelmRelease {
        chart: deployer.targets[0].clone(),
        values,
        release: Some(
            spec["releaseName"]
                .as_str()
                .map_or(default_name, str::to_owned),
        ),
        namespace: target_namespace
            .or(object["metadata"]["namespace"].as_str())
            .map(str::to_owned),
        ..HelmRelease::default()
    };
    let mut job = RenderJob::helm(tree, "", &release);
    // `valuesFiles` replaces the chart's default values.
    if let Some(defaults) = join_path(&release.chart, "values.yaml")
        && !release.values.is_empty()
        && !release.values.contains(&defaults)
        && tree.contains(&defaults)
    {
        job.generated.insert(defaults, "{}".to_owned());
    }
    for renderer in list_at(spec, "/postRenderers") {
        let fields = [
            "/kustomize/patches",
            "/kustomize/patchesStrategicMerge",
            "/kustomize/patchesJson6902",
        ];
        let patches: Vec<Value> = fields
            .iter()
            .flat_map(|field| list_at(renderer, field))
            .map(inline_patch)
            .collect();
        job.post_renderers
            .extend((!patches.is_empty()).then(|| patches.into()));
    }
    job.entry_file.clone_from(&deployer.file);
    job
}
