//! Reads what Flux, Argo CD and helmfile definitions deploy, and with which overrides.

use serde_json::{Value, json};

use crate::base::model::object::ObjectKind;
use crate::sources::landscapes::content::{
    has_gardener_name, has_gardener_values, kinds_in, list_at, names_gardener_kind,
    parse_documents, string_at, strings_in,
};
use crate::sources::repository::{is_manifest_name, join_path, split_path};

/// The name that `flux bootstrap` gives to the repository itself.
pub(super) const FLUX_OWN_SOURCE: &str = "flux-system";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum DeployerKind {
    FluxKustomization,
    FluxHelmRelease,
    ArgoApplication,
    HelmfileRelease,
    /// An item of a kustomization's `helmCharts`.
    KustomizeChart,
}

impl DeployerKind {
    pub(crate) fn from_object(object: &Value) -> Option<Self> {
        let group = string_at(object, "/apiVersion").split('/').next()?;
        match (group, string_at(object, "/kind")) {
            ("kustomize.toolkit.fluxcd.io", "Kustomization") => Some(Self::FluxKustomization),
            ("helm.toolkit.fluxcd.io", "HelmRelease") => Some(Self::FluxHelmRelease),
            ("argoproj.io", "Application" | "ApplicationSet") => Some(Self::ArgoApplication),
            _ => None,
        }
    }

    pub(crate) fn is_flux(self) -> bool {
        matches!(self, Self::FluxKustomization | Self::FluxHelmRelease)
    }

    fn label(self) -> &'static str {
        match self {
            Self::FluxKustomization => "Flux Kustomization",
            Self::FluxHelmRelease => "HelmRelease",
            Self::ArgoApplication => "Argo CD Application",
            Self::HelmfileRelease => "helmfile release",
            Self::KustomizeChart => "`helmCharts` entry",
        }
    }
}

/// A definition that deploys a directory or a chart.
#[derive(Clone, Debug)]
pub(super) struct Deployer {
    pub kind: DeployerKind,
    pub file: String,
    pub name: String,
    /// The directories and charts that it deploys, if they are in this repository.
    pub targets: Vec<String>,
    /// The names and addresses of what it deploys, if that is elsewhere.
    pub remotes: Vec<String>,
    /// The kind and name of the Flux source that `targets` are relative to.
    pub flux_source: Option<(String, String)>,
    /// Globs for the values files that it reads.
    pub values_files: Vec<String>,
    /// The ConfigMaps and Secrets that it reads.
    pub value_objects: Vec<String>,
    /// The patches and inline values that can modify Gardener objects. Null if there are none.
    pub overrides: Value,
    /// The other settings that decide what is deployed.
    pub settings: Value,
}

impl Deployer {
    fn new(kind: DeployerKind, file: &str, name: &str) -> Self {
        Self {
            kind,
            file: file.to_owned(),
            name: name.to_owned(),
            targets: Vec::new(),
            remotes: Vec::new(),
            flux_source: None,
            values_files: Vec::new(),
            value_objects: Vec::new(),
            overrides: Value::Null,
            settings: Value::Null,
        }
    }

    /// Returns the deployers in any document of a file.
    pub(crate) fn find_all(file: &str, text: &str, documents: &[Value]) -> Vec<Self> {
        let mut deployers = Vec::new();
        for document in documents {
            deployers.extend(Self::from_object(file, document));
            let patches = ["/patches", "/patchesJson6902"]
                .iter()
                .flat_map(|field| list_at(document, field));
            deployers.extend(patches.filter_map(|patch| Self::from_patch(file, patch)));
            let charts = list_at(document, "/helmCharts").iter();
            deployers.extend(charts.map(|chart| Self::from_kustomize_chart(file, document, chart)));
            let releases = list_at(document, "/releases").iter();
            deployers.extend(
                releases.filter_map(|release| Self::from_helmfile_release(file, document, release)),
            );
        }
        let kind = if file.split('/').any(|part| part.starts_with("helmfile")) {
            Some(DeployerKind::HelmfileRelease)
        } else {
            kinds_in(text).find_map(|kind| match kind {
                "Application" | "ApplicationSet" if text.contains("argoproj.io/") => {
                    Some(DeployerKind::ArgoApplication)
                }
                "HelmRelease" if text.contains("{{") => Some(DeployerKind::FluxHelmRelease),
                _ => None,
            })
        };
        if let Some(kind) = kind.filter(|_| deployers.is_empty() && text.contains("{{")) {
            deployers.push(Self::from_template(kind, file, text));
        }
        deployers
    }

    pub(crate) fn from_object(file: &str, object: &Value) -> Option<Self> {
        let kind = DeployerKind::from_object(object)?;
        let mut deployer = Self::new(kind, file, string_at(object, "/metadata/name"));
        match kind {
            DeployerKind::FluxKustomization => deployer.read_flux_kustomization(&object["spec"]),
            DeployerKind::FluxHelmRelease => deployer.read_helm_release(&object["spec"]),
            _ => deployer.read_application(&object["spec"]),
        }
        Some(deployer)
    }

    /// Reads a kustomization's patch for another deployer. An empty name selects all of a kind.
    fn from_patch(file: &str, patch: &Value) -> Option<Self> {
        let inline = parse_documents(string_at(patch, "/patch"));
        let target = patch.get("target").or(inline.first())?;
        let kind = match string_at(target, "/kind") {
            "Kustomization" => DeployerKind::FluxKustomization,
            "HelmRelease" => DeployerKind::FluxHelmRelease,
            "Application" | "ApplicationSet" => DeployerKind::ArgoApplication,
            _ => return None,
        };
        let name = target["name"]
            .as_str()
            .unwrap_or(string_at(target, "/metadata/name"));
        let mut deployer = Self::new(
            kind,
            file,
            if name.contains(['*', '|']) { "" } else { name },
        );
        deployer.add_values_file(split_path(file).0, string_at(patch, "/path"));
        deployer.overrides = patch.clone();
        Some(deployer)
    }

    fn read_flux_kustomization(&mut self, spec: &Value) {
        self.read_flux_source(&spec["sourceRef"]);
        if self.flux_source.is_some() || spec["path"].is_string() {
            let path = string_at(spec, "/path");
            self.add_target("", path.trim_start_matches('/'));
            for component in strings_in(&spec["components"]) {
                self.add_target(path, component);
            }
        }
        self.add_value_objects(list_at(spec, "/postBuild/substituteFrom"));
        let mut overrides = select_fields(
            spec,
            &["components", "targetNamespace", "namePrefix", "nameSuffix"],
        );
        let patches = ["/patches", "/patchesStrategicMerge", "/patchesJson6902"]
            .iter()
            .flat_map(|field| list_at(spec, field));
        let patches: Vec<&Value> = patches.filter(|patch| may_patch_gardener(patch)).collect();
        if !patches.is_empty() {
            overrides["patches"] = json!(patches);
        }
        self.overrides = overrides;
        self.settings = select_fields(spec, &["path", "sourceRef", "postBuild", "commonMetadata"]);
    }

    fn read_helm_release(&mut self, spec: &Value) {
        let chart = &spec["chart"]["spec"];
        self.read_flux_source(&chart["sourceRef"]);
        let name = string_at(chart, "/chart");
        if chart["sourceRef"]["kind"] != "HelmRepository" && !name.is_empty() {
            self.add_target("", name.trim_start_matches('/'));
        } else {
            let names = [name, string_at(spec, "/chartRef/name")].into_iter();
            self.remotes
                .extend(names.filter(|name| !name.is_empty()).map(str::to_owned));
        }
        for file in strings_in(&chart["valuesFiles"]) {
            self.add_values_file("", file);
        }
        self.add_value_objects(list_at(spec, "/valuesFrom"));
        self.overrides = select_fields(spec, &["values", "valuesFrom", "postRenderers"]);
        self.settings = json!([
            select_fields(spec, &["chartRef", "releaseName", "targetNamespace"]),
            select_fields(chart, &["chart", "version", "sourceRef", "valuesFiles"]),
        ]);
    }

    fn read_application(&mut self, spec: &Value) {
        let application = spec.pointer("/template/spec").unwrap_or(spec);
        let sources = list_at(application, "/sources").iter();
        let (mut overrides, mut settings) = (Vec::new(), Vec::new());
        for source in sources.chain(application.get("source")) {
            let path = string_at(source, "/path");
            let is_pinned = string_at(source, "/targetRevision")
                .trim_start_matches('v')
                .starts_with(|first: char| first.is_ascii_digit());
            // Every repository has the path `.`, but only others are pinned to a version.
            if source["chart"].is_string()
                || is_pinned && join_path("", path) == Some(String::new())
            {
                let names = [string_at(source, "/chart"), string_at(source, "/repoURL")];
                self.remotes.extend(names.map(str::to_owned));
            } else if path.starts_with("{{") {
                for generated in strings_in(&spec["generators"]) {
                    if !generated.trim_matches(['.', '/']).is_empty() {
                        self.add_target("", generated);
                    }
                }
            } else if source["path"].is_string() {
                self.add_target("", path);
            }
            for file in strings_in(&source["helm"]["valueFiles"]) {
                match file.split_once('/') {
                    Some((first, rest)) if first.is_empty() || first.starts_with('$') => {
                        self.add_values_file("", rest);
                    }
                    _ => self.add_values_file(path, file),
                }
            }
            let inline = ["values", "valuesObject", "parameters", "fileParameters"];
            overrides.push(select_fields(&source["helm"], &inline));
            overrides.push(select_fields(source, &["kustomize", "plugin"]));
            settings.push(source);
        }
        for generated in strings_in(&spec["generators"]) {
            self.add_values_file("", generated);
        }
        overrides.retain(|value| !value.is_null());
        if !overrides.is_empty() {
            self.overrides = overrides.into();
        }
        self.settings = json!([settings, application["destination"], spec["generators"]]);
    }

    fn from_helmfile_release(file: &str, helmfile: &Value, release: &Value) -> Option<Self> {
        let chart = release["chart"].as_str()?;
        let name = string_at(release, "/name");
        let mut deployer = Self::new(DeployerKind::HelmfileRelease, file, name);
        let directory = split_path(file).0;
        deployer.add_target(directory, chart);
        let shared = select_fields(helmfile, &["environments", "values", "templates", "bases"]);
        for text in strings_in(release).into_iter().chain(strings_in(&shared)) {
            deployer.add_values_file(directory, text);
        }
        deployer.overrides = select_fields(
            release,
            &[
                "set",
                "jsonPatches",
                "strategicMergePatches",
                "transformers",
            ],
        );
        let inline = list_at(release, "/values").iter();
        let inline: Vec<&Value> = inline.filter(|values| values.is_object()).collect();
        if !inline.is_empty() {
            deployer.overrides["values"] = json!(inline);
        }
        deployer.settings = json!([release, shared]);
        Some(deployer)
    }

    fn from_kustomize_chart(file: &str, kustomization: &Value, chart: &Value) -> Self {
        let (directory, name) = (split_path(file).0, string_at(chart, "/name"));
        let mut deployer = Self::new(DeployerKind::KustomizeChart, file, name);
        let home = kustomization["helmGlobals"]["chartHome"]
            .as_str()
            .unwrap_or("charts");
        deployer.add_target(directory, &format!("{home}/{name}"));
        for text in strings_in(chart) {
            deployer.add_values_file(directory, text);
        }
        deployer.overrides = select_fields(chart, &["valuesInline"]);
        deployer.settings = chart.clone();
        deployer
    }

    /// A template cannot be parsed, so every path in it counts, and so does every change.
    fn from_template(kind: DeployerKind, file: &str, text: &str) -> Self {
        let (directory, name) = split_path(file);
        let mut deployer = Self::new(kind, file, name);
        let base = match kind {
            DeployerKind::HelmfileRelease => directory,
            _ => "",
        };
        for line in text.lines() {
            let line = line.trim_start_matches([' ', '-']);
            let (key, value) = line.split_once(": ").unwrap_or(("", line));
            let value = value.trim().trim_matches(['"', '\'']);
            if matches!(key, "chart" | "path") && !value.starts_with("{{") {
                deployer.add_target(base, value);
            }
            deployer.add_values_file(base, value);
        }
        deployer.overrides = text.into();
        deployer
    }

    fn read_flux_source(&mut self, reference: &Value) {
        let [kind, name] = ["/kind", "/name"].map(|key| string_at(reference, key).to_owned());
        self.flux_source = reference.is_object().then_some((kind, name));
    }

    /// For a path with a placeholder, adds the directory that contains all candidates.
    fn add_target(&mut self, directory: &str, path: &str) {
        let fixed = match path.find(['{', '$', '*']) {
            Some(end) => split_path(&path[..end]).0,
            None => path,
        };
        self.targets.extend(join_path(directory, fixed));
    }

    fn add_values_file(&mut self, directory: &str, path: &str) {
        if !is_manifest_name(path.trim_end_matches(".gotmpl")) || path.contains('\n') {
            return;
        }
        let mut parts = path.split("{{");
        let mut pattern = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.split_once("}}").map_or("", |(_, rest)| rest);
            pattern = format!("{}*{rest}", pattern.trim_end_matches('*'));
        }
        self.values_files.extend(join_path(directory, &pattern));
    }

    fn add_value_objects(&mut self, references: &[Value]) {
        let names = references.iter().map(|item| string_at(item, "/name"));
        self.value_objects.extend(names.map(str::to_owned));
    }

    /// Returns the parameters of an ApplicationSet's generators that decide what it deploys and
    /// where, as JSON pointers into a generator's file.
    pub(crate) fn list_parameters(&self) -> Vec<String> {
        let mut pointers = Vec::new();
        if self.kind != DeployerKind::ArgoApplication {
            return pointers;
        }
        for rest in strings_in(&self.settings)
            .iter()
            .flat_map(|text| text.split("{{").skip(1))
        {
            let expression = rest.split_once("}}").map_or("", |(inside, _)| inside);
            let paths = expression.split(|c: char| !c.is_alphanumeric() && !"_.-".contains(c));
            let paths = paths.map(|path| path.trim_matches(['.', '-']));
            let paths = paths.filter(|path| !path.is_empty());
            pointers.extend(paths.map(|path| format!("/{}", path.replace('.', "/"))));
        }
        pointers
    }

    /// Names the deployer in a message.
    pub(crate) fn describe(&self) -> String {
        format!("the {} `{}`", self.kind.label(), self.name)
    }

    /// Returns whether the definition only patches another one of the same name.
    pub(crate) fn is_partial(&self) -> bool {
        self.targets.is_empty() && self.remotes.is_empty()
    }

    /// Returns whether the overrides contain a Gardener object, or a patch for one.
    pub(crate) fn names_gardener_kind(&self) -> bool {
        names_gardener_kind(&self.overrides.to_string())
    }

    /// Returns whether names or values suggest that something remote has Gardener objects.
    pub(crate) fn suggests_gardener_objects(&self) -> bool {
        let mut names = self.remotes.iter().chain(&self.targets);
        names.any(|name| has_gardener_name(name))
            || has_gardener_values(&self.overrides.to_string())
    }
}

/// Returns the entries of `object` that have one of `keys` and are not empty, or else null.
fn select_fields(object: &Value, keys: &[&str]) -> Value {
    let mut selected = Value::Null;
    for key in keys {
        if ![Value::Null, json!({}), json!([])].contains(&object[key]) {
            selected[*key] = object[key].clone();
        }
    }
    selected
}

/// Returns whether a patch can apply to a Gardener object, or to something that configures one.
pub(super) fn may_patch_gardener(patch: &Value) -> bool {
    let inline = parse_documents(string_at(patch, "/patch"));
    let target = patch.get("target").or(inline.first()).unwrap_or(patch);
    let kind = string_at(target, "/kind");
    // A target's kind is a regular expression.
    !kind.bytes().all(|byte| byte.is_ascii_alphanumeric())
        || matches!(kind, "" | "Kustomization" | "HelmRelease" | "ConfigMap")
        || names_gardener_kind(&format!("kind: {kind}"))
        // A misspelled target matches nothing, which only a build shows.
        || ObjectKind::ALL
            .iter()
            .any(|known| strsim::osa_distance(known.as_str(), kind) <= 1)
}
