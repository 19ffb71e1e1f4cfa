//! Finds what an Application or ApplicationSet deploys, without running a renderer.

use std::collections::HashSet;

use serde_json::{Value, json};

use crate::base::config::file::HelmRelease;
use crate::sources::landscapes::content::{
    has_gardener_name, kinds_in, parse_documents, string_at, strings_in,
};
use crate::sources::landscapes::deployers::argo::application::{Application, list_sources};
use crate::sources::landscapes::deployers::argo::helm::has_only_values_files;
use crate::sources::landscapes::deployers::argo::source::{ApplicationSource, SourceType};
use crate::sources::landscapes::deployers::definition::Definition;
use crate::sources::landscapes::deployers::fields::select_fields;
use crate::sources::landscapes::deployers::interface::SourceContext;
use crate::sources::landscapes::helm::CHART_FILE;
use crate::sources::repository::{
    FileTree, is_manifest_name, join_path, list_parents, normalize_url, split_path,
};

/// Adds the literal paths. The rest depends on other files, so `settings` keeps the object.
pub(super) fn read(object: &Value, definition: &mut Definition) {
    let spec = &object["spec"];
    for source in list_sources(spec.pointer("/template/spec").unwrap_or(spec)) {
        let path = string_at(source, "/path");
        if !path.is_empty() && !path.contains("{{") {
            definition.add_target("", path);
        }
    }
    definition.settings = object.clone();
}

pub(super) fn resolve(definition: &mut Definition, context: &SourceContext<'_>) {
    let object = definition.settings.take();
    if object.is_object() {
        definition.targets.clear();
        let applications = Application::list(&object, context);
        for application in &applications {
            for spec in application.sources() {
                add_source(definition, application, spec, context);
            }
            definition.source_files.extend_from_slice(&application.parameter_files);
        }
        if applications.iter().any(|app| app.unknown.is_some()) {
            add_generator_paths(definition, &object["spec"], context.tree);
        }
        definition.settings = applications.iter().map(Application::settings).collect();
        if !definition.overrides.is_null() {
            definition.releases.clear();
        }
    }
    let file = definition.file.clone();
    if let Some(chart) = find_template_chart(&file, context.tree) {
        add_chart_values(definition, chart, context.tree);
    }
    for paths in [&mut definition.targets, &mut definition.values_files] {
        let mut seen = HashSet::new();
        paths.retain(|path| seen.insert(path.clone()));
    }
}

pub(super) fn add_source(
    definition: &mut Definition,
    application: &Application,
    spec: &Value,
    context: &SourceContext<'_>,
) {
    let (tree, mut source) = (context.tree, ApplicationSource::new(application, spec));
    let is_local = source.may_be_local(context);
    if is_local {
        source.read_overrides(tree);
        if source.location().is_own(context) == Some(false) {
            definition.upstream = Some(normalize_url(source.location().url));
        }
    }
    let (files, helm) = (source.list_helm_files(), &source.spec["helm"]);
    for file in &files {
        definition.add_values_file("", file);
    }
    let mut overrides = select_fields(&source.spec, &["kustomize", "plugin"]);
    if !has_only_values_files(helm) {
        overrides["helm"] = helm.clone();
    }
    match &source.path {
        Some(path) if is_local => {
            definition.targets.push(path.clone());
            match source.find_type(tree) {
                SourceType::Helm if defines_applications(path, tree) => {
                    let texts = files.iter().map(|file| tree.read_lossy(file));
                    let texts = texts.chain([string_at(helm, "/values").to_owned()]);
                    let mut values: Vec<_> =
                        texts.flat_map(|text| parse_documents(&text)).collect();
                    values.push(select_fields(helm, &["valuesObject", "parameters"]));
                    add_named_paths(definition, &values.into(), tree);
                }
                SourceType::Helm if source.location().follows_change(context) => {
                    definition
                        .releases
                        .push(HelmRelease { values: files.clone(), ..source.describe_release() });
                }
                SourceType::Directory if source.spec["directory"]["recurse"] != true => {
                    definition.shallow_targets.push(path.clone());
                }
                _ => {}
            }
        }
        // All candidates are in the directory before the expression.
        Some(path) if path.contains("{{") && source.location().is_own(context) != Some(false) => {
            let fixed = split_path(path.split("{{").next().unwrap_or_default()).0;
            let fixed = Some(fixed.to_owned()).filter(|path| !path.is_empty());
            definition.targets.extend(fixed);
        }
        None if string_at(spec, "/chart").is_empty() => {}
        path => {
            let name = path.as_deref().unwrap_or(string_at(spec, "/chart"));
            let url = path.as_deref().is_none_or(str::is_empty);
            let url = url.then(|| source.location().url);
            let names = [name].into_iter().chain(url).map(str::to_owned);
            definition.remotes.extend(names);
        }
    }
    definition.source_files.append(&mut source.override_files);
    if !overrides.is_null() {
        match &mut definition.overrides {
            Value::Array(items) => items.push(overrides),
            none => *none = json!([overrides]),
        }
    }
}

/// A generator that was not run may still spell out the path.
fn add_generator_paths(definition: &mut Definition, spec: &Value, tree: &FileTree) {
    let sources = list_sources(&spec["template"]["spec"]);
    let is_generated = |source: &Value| string_at(source, "/path").starts_with("{{");
    if definition.targets.is_empty() && sources.iter().any(is_generated) {
        add_named_paths(definition, &spec["generators"], tree);
    }
    if !spec["templatePatch"].is_null() && definition.overrides.is_null() {
        definition.overrides = spec["templatePatch"].clone();
    }
}

/// Returns the chart of which `file` is a template.
fn find_template_chart<'f>(file: &'f str, tree: &FileTree) -> Option<&'f str> {
    let mut parents = list_parents(file).map(split_path);
    let (chart, _) = parents.find(|(chart, name)| {
        *name == "templates"
            && join_path(chart, CHART_FILE).is_some_and(|file| tree.contains(&file))
    })?;
    Some(chart)
}

fn defines_applications(chart: &str, tree: &FileTree) -> bool {
    let templates = join_path(chart, "templates").unwrap_or_default();
    tree.files_in(&templates).into_iter().any(|file| {
        let text = tree.read_lossy(file);
        text.contains("argoproj.io/") && kinds_in(&text).any(|kind| kind.starts_with("Application"))
    })
}

/// The templates of a chart may take any of its values for a path.
fn add_chart_values(definition: &mut Definition, chart: &str, tree: &FileTree) {
    for file in tree.files_in(chart) {
        let (directory, name) = split_path(file);
        if directory == chart && name != CHART_FILE && is_manifest_name(name) {
            let count = definition.targets.len() + definition.remotes.len();
            let values = parse_documents(&tree.read_lossy(file)).into();
            add_named_paths(definition, &values, tree);
            if definition.targets.len() + definition.remotes.len() > count {
                definition.values_files.push(file.to_owned());
            }
        }
    }
}

/// Adds each key or string that is a directory of the repository, or suggests a Gardener chart.
fn add_named_paths(definition: &mut Definition, values: &Value, tree: &FileTree) {
    let mut texts = strings_in(values);
    let mut pending = vec![values];
    while let Some(value) = pending.pop() {
        pending.extend(value.as_array().into_iter().flatten());
        for (key, value) in value.as_object().into_iter().flatten() {
            texts.push(key);
            pending.push(value);
            let chart = value.as_str().filter(|_| key == "chart");
            let chart = chart.filter(|name| has_gardener_name(name));
            definition.remotes.extend(chart.map(str::to_owned));
        }
    }
    let paths = texts.into_iter().filter_map(|text| join_path("", text));
    let is_directory = |path: &String| tree.has_files_in(path) && !tree.contains(path);
    let directories = paths.filter(|path| !path.is_empty()).filter(is_directory);
    definition.targets.extend(directories);
}
