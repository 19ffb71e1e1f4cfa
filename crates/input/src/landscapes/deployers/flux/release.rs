//! Translates a HelmRelease into the Helm invocation of helm-controller.

use cpcap_base::config::file::HelmRelease;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::field_gaps::{list_field_gaps, unsupported_field};
use crate::landscapes::deployers::fields::{append, select_fields};
use crate::landscapes::deployers::flux::apply::{ReleasePolicy, describe_release};
use crate::landscapes::deployers::flux::artifact::{Artifact, artifact_path};
use crate::landscapes::deployers::flux::patches::{
    add_common_metadata, inline_patch, list_patches,
};
use crate::landscapes::deployers::flux::schema::SCHEMAS;
use crate::landscapes::deployers::flux::source::{FluxSource, find_unknown_path};
use crate::landscapes::deployers::flux::values::{add_values, decode_references};
use crate::landscapes::deployers::interface::{SourceContext, UnitContext};
use crate::landscapes::deployers::objects::{ObjectReference, ObjectStore};
use crate::landscapes::deployers::unit::{
    DeploymentUnit, GapScope, PartContent, SourceRevision, UnitGap, UnitPart,
};
use crate::landscapes::files::content::{list_at, parse_documents, string_at, strings_in};
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::repository::join_path;

const MAX_RELEASE_NAME: usize = 53;

pub(super) fn read(object: &Value, definition: &mut Definition) {
    let spec = &object["spec"];
    let chart = &spec["chart"]["spec"];
    read_chart(chart, object, definition);
    if let Some(name) = spec["chartRef"]["name"].as_str() {
        definition.source = Some(ObjectReference::read(&spec["chartRef"], object));
        definition.remotes.push(name.to_owned());
    }
    definition.overrides = select_fields(spec, &["values", "valuesFrom", "postRenderers"]);
    definition.settings = json!([
        select_fields(spec, &["chartRef", "releaseName", "targetNamespace", "commonMetadata"]),
        select_fields(chart, &["chart", "version", "sourceRef", "valuesFiles"]),
    ]);
}

/// Reads the `spec` of a HelmChart, or of the template for one in `owner`.
fn read_chart(chart: &Value, owner: &Value, definition: &mut Definition) {
    let source = chart.get("sourceRef").filter(|source| source.is_object());
    definition.source = source.map(|source| ObjectReference::read(source, owner));
    match string_at(chart, "/chart") {
        "" => {}
        name if chart["sourceRef"]["kind"] == "HelmRepository" => {
            definition.remotes.push(name.to_owned());
        }
        path => definition.add_target("", path.trim_start_matches('/')),
    }
    for file in strings_in(&chart["valuesFiles"]) {
        definition.add_values_file("", file);
    }
}

/// Follows `chartRef` to a HelmChart.
pub(super) fn resolve_chart(definition: &mut Definition, objects: &ObjectStore) {
    let reference = definition.source.as_ref().filter(|source| source.kind == "HelmChart");
    if let Some(chart) = reference.and_then(|chart| objects.find_near(chart, &definition.file)) {
        definition.remotes.clear();
        read_chart(&chart.object["spec"], &chart.object, definition);
        if !definition.targets.is_empty() {
            definition.source_files.extend_from_slice(&chart.files);
        }
    }
}

pub(super) fn translate(
    object: &Value,
    definition: &Definition,
    context: &UnitContext<'_>,
) -> DeploymentUnit {
    let spec = &object["spec"];
    let file = &definition.file;
    let mut unit = DeploymentUnit::new(describe_release(object), ReleasePolicy);
    unit.gaps = list_field_gaps(object, SCHEMAS, file, context.source.tree);
    for key in ["force", "preserveValues"] {
        if spec["upgrade"][key] == true {
            let path = format!("spec.upgrade.{key}");
            unit.gaps.push(unsupported_field(object, file, &path, &true.into()));
        }
    }
    let mut chart = &spec["chart"]["spec"];
    let mut owner = object;
    let reference = ObjectReference::read(&spec["chartRef"], object);
    if let Some(found) = context.source.objects.find(&reference) {
        chart = &found.object["spec"];
        owner = &found.object;
        let file = found.files.first().unwrap_or(file);
        unit.gaps.extend(list_field_gaps(owner, SCHEMAS, file, context.source.tree));
        if chart["suspend"] == true {
            unit.gaps.push(unsupported_field(owner, file, "spec.suspend", &true.into()));
        }
        unit.definitions.extend_from_slice(&found.files);
    }
    if let Some(gap) = find_unknown_path(string_at(chart, "/chart"), definition) {
        unit.gaps.push(gap);
        return unit;
    }
    let reference = ObjectReference::read(&chart["sourceRef"], owner);
    let source = FluxSource::new(&reference, definition, context);
    let artifact = source.open(context);
    let mut job = render_chart(object, chart, &artifact);
    if chart["reconcileStrategy"] != "Revision"
        && matches!(source.revision, SourceRevision::Current)
    {
        unit.gaps.extend(find_cached_chart(chart, &job, &artifact, definition));
    }
    let storage = spec["storageNamespace"].as_str().unwrap_or(&unit.apply.id.namespace);
    unit.gaps.push(UnitGap {
        file: file.clone(), line: None,
        problem: format!(
            "changes the release name or a namespace of {}, so Flux uninstalls it and deletes its objects",
            definition.describe()
        ),
        help: "keep the previous value".to_owned(),
        cause: json!([name_release(object), job.namespace, storage]),
        scope: GapScope::Edit,
    });
    job.entry_file.clone_from(file);
    job.is_installed = true;
    unit.gaps.extend(decode_references(object, definition, &context.source));
    let is_complete = add_values(object, definition, context.source.objects, &mut job, &mut unit);
    if is_complete && enforces_schema(spec) {
        job.validate_values(context.tree_at(&source.revision));
    }
    unit.gaps.extend_from_slice(&source.gaps);
    unit.parts.push(UnitPart {
        revision: source.revision.clone(),
        content: PartContent::Job(Box::new(job)),
    });
    unit
}

fn enforces_schema(spec: &Value) -> bool {
    ["install", "upgrade"].iter().all(|action| spec[action]["disableSchemaValidation"] != true)
}

/// Returns the job of a HelmRelease as it is written, as if its source had the whole revision.
pub(super) fn build_written_job(
    definition: &Definition,
    values: &ObjectStore,
    context: &SourceContext<'_>,
) -> RenderJob {
    let object = &*definition.object;
    let reference = ObjectReference::read(&object["spec"]["chartRef"], object);
    let found = context.objects.find_near(&reference, &definition.file);
    let chart = found.map_or(&object["spec"]["chart"], |helm_chart| &helm_chart.object);
    let mut job = render_chart(object, &chart["spec"], &Artifact::new(context.tree, &Value::Null));
    let mut unit = DeploymentUnit::new(describe_release(object), ReleasePolicy);
    if add_values(object, definition, values, &mut job, &mut unit)
        && enforces_schema(&object["spec"])
    {
        job.validate_values(context.tree);
    }
    job
}

/// By default, Flux packages a chart again only if its name or version, or its HelmChart, changes.
fn find_cached_chart(
    chart: &Value,
    job: &RenderJob,
    artifact: &Artifact<'_>,
    definition: &Definition,
) -> Option<UnitGap> {
    let file = artifact.origin(&join_path(&job.target, CHART_FILE)?).to_owned();
    let metadata = parse_documents(&artifact.tree.read_lossy(&file)).pop()?;
    let inputs = job.inputs.iter().map(|input| input.path.clone());
    Some(UnitGap {
        file,
        line: None,
        problem: format!(
            "keeps its `version`, so {} does not get the edits to the chart and its values files",
            definition.describe()
        ),
        help: "raise `version`, or set `reconcileStrategy: Revision`".to_owned(),
        cause: json!([metadata["name"], metadata["version"], chart]),
        scope: GapScope::Cached(inputs.collect()),
    })
}

fn name_release(object: &Value) -> String {
    let spec = &object["spec"];
    let name = string_at(object, "/metadata/name");
    let name = match (spec["releaseName"].as_str(), spec["targetNamespace"].as_str()) {
        (Some(name), _) => name.to_owned(),
        (None, Some(namespace)) => format!("{namespace}-{name}"),
        (None, None) => name.to_owned(),
    };
    match name.get(..40) {
        Some(start) if name.len() > MAX_RELEASE_NAME => {
            let hash = Sha256::digest(&name);
            let digits: Vec<String> = hash[..6].iter().map(|byte| format!("{byte:02x}")).collect();
            format!("{start}-{}", digits.concat())
        }
        _ => name,
    }
}

/// Renders the chart of a HelmRelease, without its `values` and `valuesFrom`.
fn render_chart(object: &Value, chart: &Value, artifact: &Artifact<'_>) -> RenderJob {
    let spec = &object["spec"];
    let normalize = |path: &str| artifact_path(path).unwrap_or_else(|| path.to_owned());
    let mut values: Vec<String> =
        strings_in(&chart["valuesFiles"]).into_iter().map(normalize).collect();
    values.retain(|path| chart["ignoreMissingValuesFiles"] != true || artifact.contains(path));
    let namespace = spec["targetNamespace"].as_str();
    let release = HelmRelease {
        chart: normalize(string_at(chart, "/chart")),
        values,
        release: Some(name_release(object)),
        namespace: namespace.or(object["metadata"]["namespace"].as_str()).map(str::to_owned),
        ..HelmRelease::default()
    };
    let mut job = RenderJob::helm(&artifact.tree, "", &release);
    // `valuesFiles` replaces the chart's default values.
    if let Some(defaults) = join_path(&release.chart, "values.yaml")
        && !release.values.is_empty()
        && !release.values.contains(&defaults)
        && artifact.contains(&defaults)
    {
        job.generated.insert(defaults, "{}".to_owned());
    }
    job.skips_build = true;
    artifact.restrict(&mut job);
    for renderer in list_at(spec, "/postRenderers") {
        let mut kustomization = Value::Null;
        append(
            &mut kustomization,
            "patches",
            list_patches(&renderer["kustomize"]).map(inline_patch),
        );
        job.post_renderers.push(kustomization);
    }
    let mut kustomization = Value::Null;
    add_common_metadata(&mut kustomization, &spec["commonMetadata"]);
    job.post_renderers.push(kustomization);
    job.post_renderers.retain(Value::is_object);
    job
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::name_release;

    #[test]
    fn a_long_release_name_ends_with_its_hash() {
        let name = |length| name_release(&json!({"metadata": {"name": "a".repeat(length)}}));
        assert_eq!(name(53), "a".repeat(53));
        assert_eq!(name(54), format!("{}-a3f01b693925", "a".repeat(40)));
    }
}
