//! Finds what an Application or ApplicationSet deploys, without rendering its sources.

use std::collections::HashSet;

use cpcap_base::config::file::HelmRelease;
use serde_json::{Value, json};

use crate::landscapes::deployers::argo::application::{Application, list_sources};
use crate::landscapes::deployers::argo::helm::{build_job, has_only_values_files};
use crate::landscapes::deployers::argo::source::{ApplicationSource, SourceType};
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::fields::select_fields;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::files::content::{string_at, strings_in};
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::{FileTree, join_path, normalize_url, split_path};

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

/// Names the field that the `spec` of an Application lacks in order to deploy anything.
pub(super) fn find_missing_source(spec: &Value) -> Option<&'static str> {
    let sources = list_sources(spec);
    if sources.is_empty() {
        return Some("a `source` or a list of `sources`");
    }
    let has_content = |source: &Value| source["path"].is_string() || source["chart"].is_string();
    let is_complete = sources.iter().any(has_content)
        && sources.iter().all(|source| has_content(source) || source["ref"].is_string());
    (!is_complete).then_some("`path` or `chart` in a source")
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
        if definition.targets.is_empty()
            && applications.iter().any(|app| matches!(app.unknown, Some(Unknown::TooLarge)))
        {
            definition.obstacle = Some(Unknown::TooLarge.to_string());
        }
        // No file shows what a chart renders, so the search of changed files cannot find it.
        if definition.is_from_chart
            && let Some(field) =
                definition.kind.deployer().find_missing_field(definition.kind, &object)
        {
            definition.obstacle = Some(format!("lacks {field}, so what it deploys is unknown"));
        }
        definition.settings = applications.iter().map(Application::settings).collect();
        if !definition.overrides.is_null() {
            definition.releases.clear();
        }
    }
    for paths in
        [&mut definition.targets, &mut definition.values_files, &mut definition.source_files]
    {
        let mut seen = HashSet::new();
        paths.retain(|path| seen.insert(path.clone()));
    }
}

pub(super) fn list_chart_jobs(
    object: &Value,
    chart: &str,
    context: &SourceContext<'_>,
) -> Option<Vec<RenderJob>> {
    let mut jobs = Vec::new();
    for application in Application::list(object, context) {
        for spec in application.sources() {
            let mut source = ApplicationSource::new(&application, spec);
            if source.path.as_deref() == Some(chart) {
                if !source.location().follows_change(context) {
                    return None;
                }
                source.read_overrides(context.tree);
                jobs.push(build_job(&source, context.tree, context).ok()?);
            }
        }
    }
    (!jobs.is_empty()).then_some(jobs)
}

pub(super) fn add_source(
    definition: &mut Definition,
    application: &Application,
    spec: &Value,
    context: &SourceContext<'_>,
) {
    let tree = context.tree;
    let mut source = ApplicationSource::new(application, spec);
    let is_local = source.may_be_local(context);
    if is_local {
        source.read_overrides(tree);
        if source.location().is_own(context) == Some(false) {
            definition.upstream = Some(normalize_url(source.location().url));
        }
    }
    let files = source.list_helm_files();
    let helm = &source.spec["helm"];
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
            if path.is_some()
                && source.location().is_own(context) == Some(true)
                && source.location().follows_change(context)
            {
                definition.obstacle =
                    Some(format!("cannot sync, because `{name}` is not in the repository"));
            }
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

/// Adds each string that is a directory of the repository.
fn add_named_paths(definition: &mut Definition, generators: &Value, tree: &FileTree) {
    for path in strings_in(generators).into_iter().filter_map(|text| join_path("", text)) {
        if !path.is_empty() && tree.has_files_in(&path) && !tree.contains(&path) {
            definition.targets.push(path);
        }
    }
}
