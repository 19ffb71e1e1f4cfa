//! Translates a Kustomize source into the build that Argo CD runs after editing the kustomization.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::sources::landscapes::content::{list_at, parse_documents, string_at};
use crate::sources::landscapes::deployers::argo::source::{ApplicationSource, is_zero};
use crate::sources::landscapes::kustomize::Kustomization;
use crate::sources::landscapes::render::{RenderJob, RenderOptions};
use crate::sources::repository::FileTree;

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
    let mut labels = Vec::new();
    if let Some(entries) = settings["commonLabels"].as_object() {
        let expand = |(key, value): (&String, &Value)| {
            let value = source.expand_variables(string_at(value, ""));
            (key.clone(), Value::from(value))
        };
        labels.push(json!({"pairs": entries.iter().map(expand).collect::<Map<_, _>>()}));
    }
    for (key, items) in [
        ("patches", list_at(settings, "/patches")),
        ("components", list_at(settings, "/components")),
        ("labels", &labels),
    ] {
        if !items.is_empty() {
            kustomization[key] = [list_at(&kustomization[key], ""), items].concat().into();
        }
    }
    if let Some(annotations) = settings["commonAnnotations"].as_object() {
        let existing = kustomization["commonAnnotations"].as_object();
        let mut merged = existing.cloned().unwrap_or_default();
        merged.extend(annotations.clone());
        kustomization["commonAnnotations"] = merged.into();
    }
}
