//! Translates Flux Kustomizations and HelmReleases into the work of Flux's controllers.

mod apply;
mod artifact;
mod instance;
mod kustomization;
mod patches;
mod release;
mod schema;
mod source;
mod target_path;
mod values;

use cpcap_base::config::file::ManifestSource;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::rendering::TextSelector;
use cpcap_base::source::units::ApplyUnit;
use serde_json::Value;

use crate::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::landscapes::deployers::fields::remove_field;
use crate::landscapes::deployers::interface::{Deployer, SourceContext, UnitContext};
use crate::landscapes::deployers::objects::{ObjectReference, ObjectStore};
use crate::landscapes::deployers::schema::ObjectSchema;
use crate::landscapes::deployers::unit::{DeploymentUnit, GapScope, UnitGap};
use crate::landscapes::files::content::{kinds_in, string_at};
use crate::landscapes::rendering::render::RenderJob;

const KUSTOMIZATION: DeployerKind = DeployerKind {
    group: Some("kustomize.toolkit.fluxcd.io"),
    name: "Kustomization",
    label: "Flux Kustomization",
};
const HELM_RELEASE: DeployerKind = DeployerKind {
    group: Some("helm.toolkit.fluxcd.io"),
    name: "HelmRelease",
    label: "HelmRelease",
};

pub(super) struct Flux;

impl Deployer for Flux {
    fn name(&self) -> &'static str {
        "Flux"
    }

    fn kinds(&self) -> &'static [DeployerKind] {
        &[KUSTOMIZATION, HELM_RELEASE]
    }

    fn schemas(&self) -> &'static [ObjectSchema] {
        schema::SCHEMAS
    }

    fn markers(&self) -> &'static [&'static str] {
        &["fluxcd.io", instance::OPERATOR_GROUP]
    }

    fn list_implied_objects(&self, object: &Value) -> Option<Vec<Value>> {
        instance::list_sync_objects(object)
    }

    fn read_object(&self, object: &Value, definition: &mut Definition) {
        match definition.kind {
            KUSTOMIZATION => kustomization::read(object, definition),
            _ => release::read(object, definition),
        }
        let references = values::list_references(object);
        definition.value_objects = references.map(|(reference, _)| reference.name).collect();
    }

    fn find_missing_field(&self, kind: DeployerKind, object: &Value) -> Option<&'static str> {
        let lacks = |pointer| string_at(object, pointer).is_empty();
        if kind == KUSTOMIZATION {
            lacks("/spec/sourceRef/name").then_some("`spec.sourceRef.name`")
        } else {
            (lacks("/spec/chart/spec/chart") && lacks("/spec/chartRef/name"))
                .then_some("`spec.chart.spec.chart` or `spec.chartRef.name`")
        }
    }

    fn classify_template(&self, _file: &str, text: &str) -> Option<DeployerKind> {
        kinds_in(text).any(|kind| kind == HELM_RELEASE.name).then_some(HELM_RELEASE)
    }

    fn is_source_object(&self, object: &Value) -> bool {
        string_at(object, "/apiVersion").starts_with("source.toolkit.fluxcd.io/")
            || ObjectReference::to(object) == values::installation()
    }

    fn resolve(&self, definition: &mut Definition, context: &SourceContext<'_>) {
        release::resolve_chart(definition, context.objects);
        source::resolve(definition, context);
    }

    fn list_chart_jobs(
        &self,
        definition: &Definition,
        chart: &str,
        values: &ObjectStore,
        context: &SourceContext<'_>,
    ) -> Option<Vec<RenderJob>> {
        let job = (definition.kind == HELM_RELEASE)
            .then(|| release::build_written_job(definition, values, context))?;
        (job.target == chart).then(|| vec![job])
    }

    fn to_source(&self, entry: String) -> Option<ManifestSource> {
        Some(ManifestSource::Flux(entry))
    }

    fn is_configured_by(&self, source: &ManifestSource) -> bool {
        matches!(source, ManifestSource::Flux(_))
    }

    fn apply_mode(&self) -> Option<ApplyMode> {
        Some(ApplyMode::Flux)
    }

    fn list_texts(&self, object: &Value) -> Vec<TextSelector> {
        let ObjectReference { kind, name, .. } = ObjectReference::to(object);
        let mut texts = Vec::new();
        for owner in ["spec", "spec.postRenderers.*.kustomize"] {
            for field in ["patches.*.patch", "patchesJson6902.*.patch", "patchesStrategicMerge.*"] {
                texts.push(TextSelector::for_patch(&kind, &name, &format!("{owner}.{field}")));
            }
        }
        if kind != KUSTOMIZATION.name {
            texts.push(TextSelector::for_values(&kind, &name, "spec.values"));
            texts.extend(values::list_texts(object));
        }
        texts
    }

    fn list_references(&self, object: &Value, objects: &ObjectStore) -> Vec<ObjectReference> {
        let mut references = source::list_references(object, objects);
        references.extend(values::list_references(object).map(|(reference, _)| reference));
        references.push(values::installation());
        references
    }

    fn translate(
        &self,
        object: &Value,
        definition: &Definition,
        context: &UnitContext<'_>,
    ) -> Vec<DeploymentUnit> {
        let mut unit = match definition.kind {
            KUSTOMIZATION => kustomization::translate(object, definition, context),
            _ => release::translate(object, definition, context),
        };
        unit.gaps.push(UnitGap {
            file: definition.file.clone(),
            line: None,
            problem: format!(
                "changes `kubeConfig` of {}, which may now deploy to another garden",
                definition.describe()
            ),
            help: "make sure that it is the same garden".to_owned(),
            cause: serde_json::json!(["kubeConfig", object["spec"]["kubeConfig"]]),
            scope: GapScope::Edit,
        });
        vec![unit]
    }

    fn translate_unrelated(&self, object: &Value) -> Option<ApplyUnit> {
        Some(if object["kind"] == KUSTOMIZATION.name {
            apply::describe_kustomization(object)
        } else {
            apply::describe_release(object)
        })
    }

    fn remove_render_inputs(&self, object: &mut Value) {
        for field in ["postBuild", "components", "values", "valuesFrom", "postRenderers"] {
            remove_field(object, &format!("/spec/{field}"));
        }
        for field in patches::PATCH_FIELDS {
            let pointer = format!("/spec/{field}");
            if let Some(Value::Array(patches)) = object.pointer_mut(&pointer) {
                patches.retain(|patch| !patches::may_patch_gardener(patch));
                if patches.is_empty() {
                    remove_field(object, &pointer);
                }
            }
        }
    }
}
