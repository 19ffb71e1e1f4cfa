//! Translates a Flux Kustomization into the files and builds of kustomize-controller.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use serde_json::{Value, json};

use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::field_gaps::{list_field_gaps, unsupported_field};
use crate::landscapes::deployers::fields::{append, select_fields};
use crate::landscapes::deployers::flux::apply::{KustomizationPolicy, describe_kustomization};
use crate::landscapes::deployers::flux::artifact::{Artifact, LINK, artifact_path};
use crate::landscapes::deployers::flux::patches::{
    add_common_metadata, inline_patch, list_patches, may_patch_gardener, selects,
};
use crate::landscapes::deployers::flux::schema::SCHEMAS;
use crate::landscapes::deployers::flux::source::{FluxSource, find_unknown_path};
use crate::landscapes::deployers::flux::values::add_variables;
use crate::landscapes::deployers::interface::UnitContext;
use crate::landscapes::deployers::objects::ObjectReference;
use crate::landscapes::deployers::unit::{
    DeploymentUnit, PartContent, SourceRevision, UndeployedFile, UnitPart,
};
use crate::landscapes::files::content::{
    contains_gardener_objects, list_at, parse_documents, string_at, strings_in,
};
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::rendering::kustomize::is_remote_reference;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::repository::{is_manifest_name, join_path, list_parents, split_path};

pub(super) fn read(object: &Value, definition: &mut Definition) {
    let spec = &object["spec"];
    let source = spec.get("sourceRef").filter(|source| source.is_object());
    definition.source = source.map(|source| ObjectReference::read(source, object));
    if source.is_some() || spec["path"].is_string() {
        let path = string_at(spec, "/path");
        definition.add_target("", path.trim_start_matches('/'));
        for component in strings_in(&spec["components"]) {
            definition.add_target(path, component);
        }
    }
    let fields = ["components", "targetNamespace", "namePrefix", "nameSuffix"];
    definition.overrides = select_fields(spec, &fields);
    let patches = list_patches(spec).filter(|patch| may_patch_gardener(patch));
    append(&mut definition.overrides, "patches", patches.cloned());
    definition.settings =
        select_fields(spec, &["path", "sourceRef", "postBuild", "commonMetadata"]);
    definition.has_variables = !definition.settings["postBuild"].is_null();
}

pub(super) fn translate(
    object: &Value,
    definition: &Definition,
    context: &UnitContext<'_>,
) -> DeploymentUnit {
    let spec = &object["spec"];
    let policy = KustomizationPolicy(spec.clone());
    let mut unit = DeploymentUnit::new(describe_kustomization(object), policy);
    unit.gaps = list_field_gaps(object, SCHEMAS, &definition.file, context.source.tree);
    for rule in list_at(spec, "/ignore") {
        if selects(&rule["target"], &Value::Null).is_none() {
            unit.gaps.push(unsupported_field(object, &definition.file, "spec.ignore.target", rule));
        }
    }
    let path = string_at(spec, "/path");
    if let Some(gap) = find_unknown_path(path, definition) {
        unit.gaps.push(gap);
        return unit;
    }
    let reference = ObjectReference::read(&spec["sourceRef"], object);
    let source = FluxSource::new(&reference, definition, context);
    let artifact = source.open(context);
    let Some(directory) = artifact_path(path) else {
        unit.defects.push(format!("its path `{path}` is outside the repository"));
        return unit;
    };
    let build = Build {
        artifact: &artifact,
        context,
        spec,
        resources: Resources::list(&artifact, &directory, context),
        directory: &directory,
    };
    let is_transformed =
        !definition.overrides.is_null() || !definition.settings["commonMetadata"].is_null();
    let contents = if is_transformed { build.transform() } else { build.copy() };
    unit.parts.extend(
        contents.into_iter().map(|content| UnitPart { revision: source.revision.clone(), content }),
    );
    if !matches!(source.revision, SourceRevision::Unavailable) {
        unit.defects = build.find_defects();
    }
    unit.undeployed = build.list_undeployed();
    unit.gaps.extend_from_slice(&source.gaps);
    add_variables(object, definition, context, &mut unit);
    unit
}

/// What Flux applies from a directory.
#[derive(Default)]
struct Resources<'a> {
    files: Vec<&'a str>,
    /// The kustomization file in each directory that has one, by directory.
    kustomizations: BTreeMap<&'a str, &'a str>,
    /// The directories of charts, which Flux takes for manifests.
    charts: BTreeSet<&'a str>,
    json_files: Vec<&'a str>,
}

impl<'a> Resources<'a> {
    fn list(artifact: &'a Artifact<'_>, directory: &str, context: &UnitContext<'_>) -> Self {
        let mut files = artifact.files_in(directory);
        files.retain(|file| !(context.is_excluded)(artifact.origin(file)));
        let mut kustomizations = BTreeMap::new();
        let mut charts = HashSet::new();
        for file in &files {
            match split_path(file) {
                (parent, CHART_FILE) => drop(charts.insert(parent)),
                (parent, name) if KUSTOMIZATION_FILE_NAMES.contains(&name) => {
                    kustomizations.insert(parent, *file);
                }
                _ => {}
            }
        }
        let mut resources = Self::default();
        for file in files {
            let outermost = list_parents(file).find_map(|path| kustomizations.get_key_value(path));
            if let Some((parent, kustomization)) = outermost {
                resources.kustomizations.insert(*parent, *kustomization);
            } else if let Some(chart) = list_parents(file).find(|path| charts.contains(path)) {
                resources.charts.insert(chart);
            } else if file.ends_with(".json") {
                resources.json_files.push(file);
            } else if is_manifest_name(file) {
                resources.files.push(file);
            }
        }
        resources
    }
}

struct Build<'b> {
    artifact: &'b Artifact<'b>,
    context: &'b UnitContext<'b>,
    spec: &'b Value,
    directory: &'b str,
    resources: Resources<'b>,
}

impl Build<'_> {
    /// Loads a directory that Flux does not modify. Plain files keep their locations and comments.
    fn copy(&self) -> Vec<PartContent> {
        let mut contents = vec![self.read_files(&self.resources.files)];
        for (directory, file) in &self.resources.kustomizations {
            let generated = BTreeMap::new();
            contents.push(if (self.context.is_needed)(self.artifact.origin(file)) {
                PartContent::Job(self.kustomize_offline(directory, generated))
            } else {
                PartContent::Trial(self.kustomize(directory, generated))
            });
        }
        if list_patches(self.spec).next().is_some() {
            contents.push(self.try_all_patches(&self.resources.files));
        }
        contents
    }

    /// Builds the directory with the fields that Flux writes into the kustomization file.
    fn transform(&self) -> Vec<PartContent> {
        let has_only_objects = |file: &&str| {
            let text = self.artifact.tree.read_lossy(file);
            let documents = DocumentOutline::read_all(&text, &|_| false);
            !documents.is_empty() && documents.iter().all(|document| document.identity().is_some())
        };
        // The others are read as they are, so that their problems are reported with a position.
        let files = self.resources.files.iter().copied();
        let (files, others): (Vec<&str>, Vec<&str>) = files.partition(has_only_objects);
        let generated = self.generate(&files, may_patch_gardener);
        let mut contents = vec![
            self.read_files(&others),
            PartContent::Job(self.kustomize_offline(self.directory, generated)),
        ];
        if !list_patches(self.spec).all(may_patch_gardener) {
            contents.push(self.try_all_patches(&files));
        }
        contents
    }

    /// A patch for any kind can fail the build.
    fn try_all_patches(&self, files: &[&str]) -> PartContent {
        PartContent::Trial(self.kustomize(self.directory, self.generate(files, |_| true)))
    }

    fn read_files(&self, files: &[&str]) -> PartContent {
        let origins = files.iter().map(|file| self.artifact.origin(file).to_owned());
        PartContent::Files(origins.collect())
    }

    /// Returns the kustomization file that Flux writes, by path.
    fn generate(&self, files: &[&str], is_kept: fn(&Value) -> bool) -> BTreeMap<String, String> {
        let spec = self.spec;
        let directory = self.directory;
        let tree = &*self.artifact.tree;
        let (file, kustomization) = match self.resources.kustomizations.get(directory) {
            Some(file) => ((*file).to_owned(), parse_documents(&tree.read_lossy(file)).pop()),
            None => {
                let relative =
                    |path: &&str| format!("./{}", path[directory.len()..].trim_start_matches('/'));
                let paths = files.iter().chain(self.resources.kustomizations.keys());
                let resources: Vec<String> = paths.map(relative).collect();
                let file = join_path(directory, "kustomization.yaml").unwrap_or_default();
                (file, Some(json!({"resources": resources})))
            }
        };
        let Some(mut kustomization) = kustomization.filter(Value::is_object) else {
            return BTreeMap::new();
        };
        let patches = list_patches(spec).filter(|patch| is_kept(patch));
        append(&mut kustomization, "patches", patches.map(inline_patch));
        let mut components = strings_in(&spec["components"]);
        components.retain(|component| {
            let exists = |path: String| !self.artifact.files_in(&path).is_empty();
            spec["ignoreMissingComponents"] != true
                || is_remote_reference(component)
                || join_path(directory, component).is_some_and(exists)
        });
        append(&mut kustomization, "components", components.into_iter().map(Value::from));
        for (from, to) in [
            ("targetNamespace", "namespace"),
            ("namePrefix", "namePrefix"),
            ("nameSuffix", "nameSuffix"),
        ] {
            if let Some(value) = spec.get(from).filter(|value| !value.is_null()) {
                kustomization[to] = value.clone();
            }
        }
        add_common_metadata(&mut kustomization, &spec["commonMetadata"]);
        BTreeMap::from([(file, kustomization.to_string())])
    }

    fn kustomize(&self, directory: &str, generated: BTreeMap<String, String>) -> Box<RenderJob> {
        let tree = &self.artifact.tree;
        let mut job = RenderJob::kustomize(tree, directory, generated, self.context.options);
        self.artifact.restrict(&mut job);
        Box::new(job)
    }

    fn kustomize_offline(
        &self,
        directory: &str,
        generated: BTreeMap<String, String>,
    ) -> Box<RenderJob> {
        let tree = &self.artifact.tree;
        let options = self.context.options;
        let mut job = RenderJob::kustomize_offline(tree, directory, generated, options);
        self.artifact.restrict(&mut job);
        Box::new(job)
    }

    fn find_defects(&self) -> Vec<String> {
        let mut defects: Vec<String> = self
            .resources
            .charts
            .iter()
            .map(|chart| {
                format!("its path contains the chart `{chart}`, whose files are not manifests")
            })
            .collect();
        if self.artifact.files_in(self.directory).is_empty() {
            defects.push(format!("its source has no files in `{}`", self.directory));
        }
        defects
    }

    /// Lists the files that would otherwise pass for plain manifests which are applied somehow.
    fn list_undeployed(&self) -> Vec<UndeployedFile> {
        let artifact = self.artifact;
        let tree = &*self.artifact.tree;
        let json_files = self
            .resources
            .json_files
            .iter()
            .map(|file| (artifact.origin(file), "Flux applies only YAML files"));
        let mut links = tree.files_in(self.directory);
        links.retain(|file| is_manifest_name(file) && artifact.find_omission(file) == Some(LINK));
        let links = links.into_iter().flat_map(|file| [file, tree.real_path(file)]);
        let ignored = tree
            .files_in(self.directory)
            .into_iter()
            .filter(|file| (self.context.is_needed)(file))
            .filter_map(|file| Some((file, artifact.find_omission(file)?)));
        json_files
            .chain(links.map(|file| (file, LINK)))
            .filter(|(file, _)| contains_gardener_objects(&tree.read_lossy(file)))
            .chain(ignored)
            .map(|(file, reason)| UndeployedFile {
                path: file.to_owned(),
                reason: reason.to_owned(),
            })
            .collect()
    }
}
