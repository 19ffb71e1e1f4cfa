//! Translates Argo CD Applications and ApplicationSets into the work of Argo CD's controllers.

mod application;
mod budget;
mod defects;
mod definition;
mod directory;
mod generators;
mod go_template;
mod helm;
mod ignored_fields;
mod kustomize;
mod patterns;
mod repository;
mod schema;
mod set_policy;
mod source;
mod sync;
mod template;
mod translate;
mod unknown;

use cpcap_base::config::file::ManifestSource;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::rendering::TextSelector;
use serde_json::Value;

use crate::landscapes::deployers::decoding::{ProblemKind, decode};
use crate::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::landscapes::deployers::field_gaps::describe_problems;
use crate::landscapes::deployers::fields::remove_field;
use crate::landscapes::deployers::interface::{Deployer, SourceContext, UnitContext};
use crate::landscapes::deployers::objects::ObjectStore;
use crate::landscapes::deployers::schema::ObjectSchema;
use crate::landscapes::deployers::unit::DeploymentUnit;
use crate::landscapes::files::content::kinds_in;
use crate::landscapes::files::content::string_at;
use crate::landscapes::rendering::render::RenderJob;

use application::Application;
pub(crate) use application::normalize_destination;

const APPLICATION: DeployerKind =
    DeployerKind { group: Some("argoproj.io"), name: "Application", label: "Argo CD Application" };
const APPLICATION_SET: DeployerKind =
    DeployerKind { name: "ApplicationSet", label: "Argo CD ApplicationSet", ..APPLICATION };

const RENDER_INPUTS: [&str; 7] = [
    "/helm/fileParameters",
    "/helm/parameters",
    "/helm/valueFiles",
    "/helm/values",
    "/helm/valuesObject",
    "/kustomize/components",
    "/kustomize/patches",
];

pub(super) struct ArgoCd;

impl Deployer for ArgoCd {
    fn name(&self) -> &'static str {
        "Argo CD"
    }

    fn kinds(&self) -> &'static [DeployerKind] {
        &[APPLICATION, APPLICATION_SET]
    }

    fn schemas(&self) -> &'static [ObjectSchema] {
        schema::SCHEMAS
    }

    fn markers(&self) -> &'static [&'static str] {
        &["argoproj.io"]
    }

    fn read_object(&self, object: &Value, definition: &mut Definition) {
        definition::read(object, definition);
    }

    fn find_missing_field(&self, kind: DeployerKind, object: &Value) -> Option<&'static str> {
        let spec = &object["spec"];
        if kind == APPLICATION {
            definition::find_missing_source(spec)
        } else if spec["generators"].is_array() {
            definition::find_missing_source(&spec["template"]["spec"])
        } else {
            Some("a list of `generators`")
        }
    }

    fn classify_template(&self, _file: &str, text: &str) -> Option<DeployerKind> {
        let find = |name| self.kinds().iter().find(|kind| kind.name == name).copied();
        let kind = kinds_in(text).find_map(find)?;
        text.contains("argoproj.io/").then_some(kind)
    }

    fn resolve(&self, definition: &mut Definition, context: &SourceContext<'_>) {
        definition::resolve(definition, context);
    }

    fn list_chart_jobs(
        &self,
        definition: &Definition,
        chart: &str,
        _values: &ObjectStore,
        context: &SourceContext<'_>,
    ) -> Option<Vec<RenderJob>> {
        definition::list_chart_jobs(&definition.object, chart, context)
    }

    fn to_source(&self, path: String) -> Option<ManifestSource> {
        Some(ManifestSource::ArgoCd { path, destination: None })
    }

    fn is_configured_by(&self, source: &ManifestSource) -> bool {
        matches!(source, ManifestSource::ArgoCd { .. })
    }

    fn has_destinations(&self) -> bool {
        true
    }

    fn apply_mode(&self) -> Option<ApplyMode> {
        Some(ApplyMode::Client)
    }

    fn translate(
        &self,
        object: &Value,
        definition: &Definition,
        context: &UnitContext<'_>,
    ) -> Vec<DeploymentUnit> {
        let applications = Application::list(object, &context.source);
        // What is valid but not modeled matters only for some Applications, which report it.
        let mut problems = decode(object, schema::SCHEMAS);
        problems.retain(|problem| !matches!(problem.kind, ProblemKind::Unmodeled));
        let mistakes = describe_problems(&problems, object, &definition.file, context.source.tree);
        let translate = |application| {
            let mut unit = translate::translate(application, definition, context)?;
            unit.gaps.splice(0..0, mistakes.iter().cloned());
            set_policy::apply(&object["spec"], application, definition, &mut unit);
            Some(unit)
        };
        applications.iter().filter_map(translate).collect()
    }

    fn list_texts(&self, object: &Value) -> Vec<TextSelector> {
        let kind = string_at(object, "/kind");
        let name = string_at(object, "/metadata/name");
        let spec = if kind == APPLICATION_SET.name { "spec.template.spec" } else { "spec" };
        let mut texts = Vec::new();
        for source in ["source", "sources.*"] {
            for field in ["values", "valuesObject"] {
                texts.push(TextSelector::for_values(
                    kind,
                    name,
                    &format!("{spec}.{source}.helm.{field}"),
                ));
            }
            texts.push(TextSelector::for_patch(
                kind,
                name,
                &format!("{spec}.{source}.kustomize.patches.*.patch"),
            ));
        }
        texts
    }

    fn remove_render_inputs(&self, object: &mut Value) {
        let spec =
            if object["kind"] == APPLICATION_SET.name { "/spec/template/spec" } else { "/spec" };
        let Some(Value::Object(spec)) = object.pointer_mut(spec) else {
            return;
        };
        for (key, value) in spec {
            let sources = match (key.as_str(), value) {
                ("source", source) => std::slice::from_mut(source),
                ("sources", Value::Array(sources)) => sources,
                _ => continue,
            };
            for source in sources.iter_mut().filter(|source| source["chart"].is_null()) {
                for pointer in RENDER_INPUTS {
                    remove_field(source, pointer);
                }
            }
        }
    }
}
