//! Decides for all commands what to do with a file argument that has no Gardener object of its own.

use std::collections::BTreeSet;
use std::path::Path;

use cpcap_analysis::embedded::MANAGED_PROFILE;
use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::config::file::ManifestSource;
use cpcap_base::model::object::{GROUP, ObjectKind};
use cpcap_base::source::Source;
use cpcap_base::yaml::may_be_template;
use cpcap_host::{CliError, CliResult, Io};
use serde_json::Value;

use super::unread::is_chart_template;
use super::{InputRequest, LoadedInputs};
use crate::inputs::has_manifest_extension;
use crate::landscapes::{
    CHART_FILE, DeployerKind, find_syntax_error, has_only_objects, parse_documents,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileContent {
    Values,
    /// A kustomization, `Chart.yaml` or an object of a deployer.
    RenderDefinition,
    /// Kubernetes objects, which a Shoot may refer to.
    OtherObjects,
    OtherData,
}

/// Warns about the named files that do not count. Fails if no other file is named, because the
/// command would then pass, or answer for the exports.
pub(super) fn review_named_files(
    loaded: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) -> CliResult<()> {
    let contents: Vec<_> = loaded.primary.iter().map(|input| classify(*input, loaded)).collect();
    let old_contents: Vec<_> = loaded.old.iter().map(|input| classify(*input, loaded)).collect();
    let has_manifests = contents.contains(&None) || old_contents.contains(&None);
    let has_exports = !loaded.reader.exports().is_empty();
    let primary = loaded
        .primary
        .iter()
        .zip(contents)
        .map(|(input, content)| (input, content, !has_manifests));
    // An empty file is the usual way to say that nothing exists yet.
    let is_empty = |input: &InputFile| {
        parse_documents(loaded.sources.get(input.file).text()).iter().all(Value::is_null)
    };
    let old = loaded.old.iter().zip(old_contents);
    let old = old.filter(|(input, content)| content.is_some() && !is_empty(input));
    let context = loaded.context.iter().map(|input| (input, classify(*input, loaded)));
    let context = context.chain(old).map(|(input, content)| (input, content, false));
    for (input, content, is_alone) in primary.chain(context) {
        let source = loaded.sources.get(input.file);
        let name = source.name();
        let (message, is_error) = match content {
            Some(FileContent::Values) => {
                let help = match find_landscape(Path::new(source.path()), loaded) {
                    _ if !loaded.old.is_empty() => {
                        "compare the output of `helm template`, or use `cpcap diff --git BASE`"
                            .to_owned()
                    }
                    Some(landscape) => format!("use `--landscape {landscape}` instead of the file"),
                    None => "list it in a `helm` source (`cpcap init` proposes one)".to_owned(),
                };
                (format!("{name} is a Helm values file, and was not rendered; {help}"), is_alone)
            }
            Some(FileContent::RenderDefinition) => (
                format!(
                    "{name} was not rendered; name its directory instead, and use --render or a landscape"
                ),
                is_alone && !request.validates_files,
            ),
            // `lint` counts the documents that it skips.
            Some(content) if !request.validates_files && is_alone && has_exports => (
                format!(
                    "{name} has no CloudProfile, NamespacedCloudProfile or Shoot; the live objects need no file argument"
                ),
                content == FileContent::OtherData,
            ),
            Some(FileContent::OtherData)
                if (!request.validates_files || !loaded.old.is_empty()) && !is_alone =>
            {
                (format!("{name} has no Kubernetes object, and was skipped"), false)
            }
            _ => continue,
        };
        if is_error {
            return Err(CliError::input(message));
        }
        io.complain(&format!("warning: {message}"));
    }
    if has_exports && !request.validates_files {
        review_named_directories(loaded, request, io);
    }
    Ok(())
}

/// A search that finds nothing leaves only the exports, whose result looks like that of the manifests.
fn review_named_directories(
    loaded: &LoadedInputs<'_>,
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) {
    let has_objects = |input: &InputFile| may_have_objects(loaded.sources.get(input.file).text());
    if loaded.primary.iter().any(has_objects) {
        return;
    }
    for path in request.paths {
        if io.cwd.join(path).is_dir() {
            io.complain(&format!(
                "warning: no CloudProfile, NamespacedCloudProfile or Shoot was found in {}, so \
                 the result is for the live objects; values files are rendered only as part of a landscape",
                path.display()
            ));
        }
    }
}

pub(super) fn may_have_objects(text: &str) -> bool {
    text.contains(GROUP) || text.contains(MANAGED_PROFILE)
}

/// Returns `None` if the user did not name the file, or if the command reads it or reports its errors.
fn classify(input: InputFile, loaded: &LoadedInputs<'_>) -> Option<FileContent> {
    let source = loaded.sources.get(input.file);
    let text = source.text();
    let path = Path::new(source.path());
    if source.was_searched() || input.fault.is_some() {
        return None;
    }
    let name = path.file_name()?.to_str()?;
    let is_definition = name == CHART_FILE || KUSTOMIZATION_FILE_NAMES.contains(&name);
    if may_have_objects(text) && !is_definition || find_syntax_error(text).is_some() {
        return None;
    }
    let documents = parse_documents(text);
    let has = |test: fn(&Value) -> bool| documents.iter().any(test);
    if has(|object| object["kind"].as_str().and_then(ObjectKind::from_name).is_some()) {
        None
    } else if is_definition || has(|object| DeployerKind::from_object(object).is_some()) {
        Some(FileContent::RenderDefinition)
    } else if has(|object| object["kind"].is_string() && object["apiVersion"].is_string()) {
        Some(FileContent::OtherObjects)
    } else if is_named_as_values(path) || find_landscape(path, loaded).is_some() {
        Some(FileContent::Values)
    } else {
        Some(FileContent::OtherData)
    }
}

pub(super) fn are_values_files(loaded: &LoadedInputs<'_>) -> bool {
    loaded.primary.iter().all(|input| classify(*input, loaded) == Some(FileContent::Values))
}

/// Removes the templates that were not rendered from the files of a git hook. A YAML file stays
/// unless the landscapes render charts, so that its finding leads to `cpcap init`.
pub(super) fn skip_templates(landscapes: &mut [LoadedInputs<'_>], io: &mut Io<'_>) {
    let mut skipped = BTreeSet::new();
    for loaded in landscapes {
        let mut listed = loaded.reader.landscapes().iter().flat_map(|landscape| &landscape.sources);
        let renders_charts = !listed
            .all(|source| matches!(source, ManifestSource::Path(_) | ManifestSource::Kustomize(_)));
        let sources = &loaded.sources;
        for input in std::mem::take(&mut loaded.primary) {
            let source = sources.get(input.file);
            let path = Path::new(source.path());
            let is_named = source.search_root().is_none() && source.rendered_from().is_none();
            if is_named && renders_charts && is_chart_template(path) {
                skipped
                    .insert(format!("the Helm template {}, which was not rendered", source.name()));
            } else if is_named && is_other_text(source) {
                skipped
                    .insert(format!("{}, which is not YAML and was not rendered", source.name()));
            } else {
                loaded.primary.push(input);
            }
        }
    }
    for description in skipped {
        io.complain(&format!("skipped {description}"));
    }
}

/// Whether a file such as `profile.tpl` mentions Gardener objects, but is no manifest by its name or its text.
fn is_other_text(source: &Source) -> bool {
    let path = Path::new(source.path());
    let text = source.text();
    path.extension().is_some()
        && !has_manifest_extension(path)
        && may_have_objects(text)
        && !has_only_objects(text)
        && (may_be_template(text) || find_syntax_error(text).is_some())
}

/// Returns the first landscape that passes `file` to a chart.
fn find_landscape<'l>(file: &Path, loaded: &'l LoadedInputs<'_>) -> Option<&'l str> {
    let relative = file.strip_prefix(&loaded.reader.config()?.dir).ok()?;
    let is_file = |pattern: &String| {
        glob::Pattern::new(pattern.trim_start_matches("./"))
            .is_ok_and(|pattern| pattern.matches_path(relative))
    };
    let reads_file = |source: &ManifestSource| match source {
        ManifestSource::Helm(release) => {
            release.values.iter().any(is_file) || is_file(&format!("{}/values.yaml", release.chart))
        }
        _ => false,
    };
    let landscape = loaded
        .reader
        .landscapes()
        .iter()
        .find(|landscape| landscape.sources.iter().any(reads_file))?;
    Some(&landscape.name)
}

/// Recognizes `values.yaml`, `live-values.yaml` and `values/live.yaml`.
fn is_named_as_values(file: &Path) -> bool {
    file.is_file()
        && file.iter().rev().take(2).any(|name| name.to_string_lossy().contains("values"))
}
