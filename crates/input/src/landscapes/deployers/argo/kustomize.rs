//! Translates a Kustomize source into the build that Argo CD runs after editing the kustomization.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::landscapes::deployers::argo::source::{ApplicationSource, is_zero};
use crate::landscapes::deployers::fields::{append, insert_entries};
use crate::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::render::{RenderJob, RenderOptions};
use crate::repository::FileTree;

pub(super) fn build_job(
    source: &ApplicationSource<'_>,
    tree: &FileTree,
    options: &RenderOptions,
) -> RenderJob {
    let directory = source.path.as_deref().unwrap_or_default();
    let mut generated = BTreeMap::new();
    if !is_zero(&source.spec["kustomize"])
        && let Some(file) = Kustomization::find(tree, directory)
        && let Some(mut kustomization @ Value::Object(_)) =
            parse_documents(&tree.read_lossy(&file)).pop()
    {
        edit(&mut kustomization, source);
        generated.insert(file, kustomization.to_string());
    }
    let mut job = RenderJob::kustomize_offline(tree, directory, generated, options);
    job.namespace = source.application.namespace().map(str::to_owned);
    job
}

fn edit(kustomization: &mut Value, source: &ApplicationSource<'_>) {
    let settings = &source.spec["kustomize"];
    for key in ["namePrefix", "nameSuffix", "namespace"] {
        if !is_zero(&settings[key]) {
            kustomization[key] = settings[key].clone();
        }
    }
    for key in ["patches", "components"] {
        append(kustomization, key, list_at(&settings[key], "").iter().cloned());
    }
    if let Some(entries) = settings["commonLabels"].as_object() {
        let expand = |(key, value): (&String, &Value)| {
            let value = source.expand_variables(string_at(value, ""));
            (key.clone(), Value::from(value))
        };
        let labels = json!({"pairs": entries.iter().map(expand).collect::<Map<_, _>>()});
        append(kustomization, "labels", std::iter::once(labels));
    }
    if let Some(annotations) = settings["commonAnnotations"].as_object() {
        insert_entries(kustomization, "commonAnnotations", annotations.clone());
    }
}
