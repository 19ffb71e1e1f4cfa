//! Lists the Applications that an Application or ApplicationSet object stands for.

use std::collections::HashMap;

use serde_json::{Value, json};

use crate::landscapes::deployers::argo::budget::digest;
use crate::landscapes::deployers::argo::generators::{GeneratorRunner, ParameterSet};
use crate::landscapes::deployers::argo::schema::{API_VERSION, SCHEMAS};
use crate::landscapes::deployers::argo::template::{TemplateFiller, TemplateSyntax};
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::decoding::{FieldProblem, decode};
use crate::landscapes::deployers::fields::{remove_field, select_fields};
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::files::content::{list_at, string_at};

pub(super) const RESOURCES_FINALIZER: &str = "resources-finalizer.argocd.argoproj.io";
const IN_CLUSTER: &str = "in-cluster";

pub(super) struct Application {
    pub object: Value,
    /// The files that a git generator read its parameters from.
    pub parameter_files: Vec<String>,
    /// Why it was not generated exactly. Its strings may still have expressions.
    pub unknown: Option<Unknown>,
    /// How many earlier Applications of its set have the same name.
    pub repetition: usize,
    /// A digest of what the parts that were not evaluated depend on.
    unevaluated: u64,
}

impl Application {
    pub(crate) fn list(object: &Value, context: &SourceContext<'_>) -> Vec<Self> {
        if object["kind"] == "ApplicationSet" {
            return generate(object, context).unwrap_or_else(|unknown| {
                vec![Self {
                    object: complete(&object["spec"]["template"], object),
                    parameter_files: Vec::new(),
                    unknown: Some(unknown),
                    repetition: 0,
                    unevaluated: digest(&object["spec"]),
                }]
            });
        }
        vec![Self {
            object: object.clone(),
            parameter_files: Vec::new(),
            unknown: None,
            repetition: 0,
            unevaluated: 0,
        }]
    }

    pub(crate) fn name(&self) -> &str {
        string_at(&self.object, "/metadata/name")
    }

    /// The namespace for objects that have none.
    pub(crate) fn namespace(&self) -> Option<&str> {
        Some(string_at(&self.object, "/spec/destination/namespace")).filter(|name| !name.is_empty())
    }

    /// Returns the name or address of the cluster, unless it was not evaluated.
    pub(crate) fn destination(&self) -> Option<&str> {
        let name = ["/spec/destination/name", "/spec/destination/server"]
            .into_iter()
            .map(|pointer| string_at(&self.object, pointer))
            .find(|name| !name.is_empty());
        name.filter(|name| !name.contains("{{")).map(normalize_destination)
    }

    pub(crate) fn sources(&self) -> &[Value] {
        list_sources(&self.object["spec"])
    }

    /// Returns a value that differs if the Application deploys something else.
    pub(crate) fn settings(&self) -> Value {
        let destination = &self.object["spec"]["destination"];
        digest(&(self.name(), self.sources(), destination, self.unevaluated)).into()
    }
}

pub(super) fn list_sources(spec: &Value) -> &[Value] {
    match list_at(spec, "/sources") {
        [] => spec.get("source").map_or(&[], std::slice::from_ref),
        sources => sources,
    }
}

/// Returns the name of a cluster, or its address without the scheme.
pub(crate) fn normalize_destination(name: &str) -> &str {
    match name.trim_start_matches("https://").trim_end_matches('/') {
        "kubernetes.default.svc" | "kubernetes.default.svc:443" => IN_CLUSTER,
        name => name,
    }
}

/// The generators and the template report their own fields.
fn find_unsupported_setting(set: &Value) -> Option<String> {
    let is_unsupported = |problem: &FieldProblem<'_>| {
        problem.is_unsupported()
            && !problem.is_within("spec.generators")
            && !problem.is_within("spec.template")
    };
    let problem = decode(set, SCHEMAS).into_iter().rfind(is_unsupported)?;
    Some(problem.join_keys().strip_prefix("spec.")?.to_owned())
}

/// Fails only if there is no list of generators, or the result is too large.
fn generate(set: &Value, context: &SourceContext<'_>) -> Result<Vec<Application>, Unknown> {
    let spec = &set["spec"];
    if !spec["generators"].is_array() {
        return Err(Unknown::Invalid("has no list of generators"));
    }
    let mut template = select_fields(&spec["template"], &["metadata", "spec"]);
    // An expression in these matters only if it lacks a parameter.
    for pointer in ["/metadata/labels", "/metadata/annotations", "/spec/info"] {
        remove_field(&mut template, pointer);
    }
    let template = json!([template, spec["templatePatch"]]);
    let syntax = TemplateSyntax::from_spec(spec);
    let mut applications = Vec::new();
    let unknown_field = find_unsupported_setting(set);
    let mut runner = GeneratorRunner::new(context, syntax);
    for generator in list_at(spec, "/generators") {
        let sets = runner.run(generator)?;
        runner.unknown = runner.unknown.or_else(|| unknown_field.clone().map(Unknown::Field));
        let copies = runner.fill(&template, &sets)?;
        let unknown = runner.unknown.take();
        let unevaluated =
            unknown.as_ref().map(|_| digest(&(generator, unknown_field.as_ref().map(|_| spec))));
        // A selector or a merge can read any parameter.
        let is_filtered =
            matches!(&unknown, Some(Unknown::Generator(field)) if field != "clusters");
        for (ParameterSet { parameters, files }, copy) in sets.into_iter().zip(copies) {
            let mut filler = TemplateFiller::new(syntax, &parameters);
            filler.fill(&spec["template"]["metadata"]);
            let missing =
                filler.unknown.filter(|unknown| matches!(unknown, Unknown::MissingParameter(_)));
            let patch = &copy.value[1];
            applications.push(Application {
                object: complete(&copy.value[0], set),
                parameter_files: files,
                unknown: unknown.clone().or(copy.unknown).or(missing),
                repetition: 0,
                unevaluated: digest(&(
                    unevaluated,
                    patch,
                    copy.unevaluated_inputs,
                    is_filtered.then_some(&parameters),
                )),
            });
        }
    }
    let mut counts: HashMap<String, usize> = HashMap::new();
    for application in &mut applications {
        let name = application.name().to_owned();
        let count = counts.entry(name.clone()).or_default();
        application.repetition = *count;
        *count += 1;
    }
    for application in &mut applications {
        let name = application.name().to_owned();
        if counts[&name] > 1 {
            application.unknown.get_or_insert(Unknown::DuplicateName(name));
        }
    }
    Ok(applications)
}

/// Adds what the ApplicationSet controller adds to a filled template.
fn complete(filled: &Value, set: &Value) -> Value {
    let mut finalizers = list_at(filled, "/metadata/finalizers").to_vec();
    if finalizers.is_empty() && set["spec"]["syncPolicy"]["preserveResourcesOnDeletion"] != true {
        finalizers.push(RESOURCES_FINALIZER.into());
    }
    json!({
        "apiVersion": API_VERSION,
        "kind": "Application",
        "metadata": {
            "name": filled["metadata"]["name"],
            "namespace": set["metadata"]["namespace"],
            "finalizers": finalizers,
        },
        "spec": filled["spec"],
    })
}
