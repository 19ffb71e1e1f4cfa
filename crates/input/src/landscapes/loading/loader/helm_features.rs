//! Marks and reports the rendered objects for which `helm upgrade` may send something else.

use std::collections::HashSet;
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::model::object::GROUP;
use cpcap_base::model::path::extend_pointer;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileChange, FileId, HelmFeature, HelmFeatureUse};
use serde_json::Value;

use crate::landscapes::files::content::{
    contains_gardener_objects, parse_documents, top_level_value,
};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::release_state::find_release_state;
use crate::repository::join_path;

const HOOK_ANNOTATION: &str = "helm.sh/hook";

impl ManifestLoader<'_> {
    /// `manifests` are the objects in the `output` of `job`.
    pub(super) fn mark_helm_features(
        &mut self,
        Revision { tree, .. }: Revision<'_>,
        job: &RenderJob,
        output: &str,
        manifests: &[InputFile],
    ) {
        // A probe only compares texts.
        if !job.is_installed || self.cache.probe.is_some() || !output.contains(GROUP) {
            return;
        }
        let chart = self.cache.installed_charts.entry((tree.label.clone(), job.target.clone()));
        let chart = Arc::clone(chart.or_insert_with(|| Chart::read(tree, &job.target, None)));
        let states = self
            .renderer()
            .map(|renderer| find_release_state(job, &chart.files, output, tree, renderer))
            .unwrap_or_default();
        for manifest in manifests {
            let text = self.sources.get(manifest.file).text();
            let state = states.iter().find(|state| state.reaches(text));
            if let Some(found) = find_hook(job, text).or_else(|| Some(state?.found.clone()))
                && contains_gardener_objects(text)
            {
                self.set_helm_feature(manifest.file, found);
            }
        }
    }

    fn set_helm_feature(&mut self, file: FileId, found: HelmFeatureUse) {
        let mut source = self.sources.get(file).clone();
        source.helm_feature = Some(Arc::new(found));
        self.sources.reuse(file, source);
    }

    /// Adds a note for each feature that the change depends on, once the revisions are linked.
    pub(crate) fn report_helm_features(&mut self, manifests: Revisions<&[InputFile]>) {
        let mut seen = HashSet::new();
        let mut noted = HashSet::new();
        for &InputFile { file, .. } in manifests.new.iter().chain(manifests.old) {
            let source = self.sources.get(file);
            let Some(found) = source.helm_feature.clone() else { continue };
            if !seen.insert(file) {
                continue;
            }
            let change = self.sources.change_of(file);
            let (is_affected, problem, help) = match found.feature {
                HelmFeature::Hook => (
                    change.is_some(),
                    "makes a Gardener object a Helm hook, which an upgrade skips, or deletes and creates again".to_owned(),
                    "remove the `helm.sh/hook` annotation; Helm already applies profiles before Shoots",
                ),
                HelmFeature::ReleaseState(name) => {
                    let kept =
                        if self.base.is_some() { "unedited fields" } else { "the versions of Shoots" };
                    let kept_fields = self.list_kept_fields(file);
                    self.set_helm_feature(file, HelmFeatureUse { kept_fields, ..(*found).clone() });
                    (
                        change.is_some() || self.has_changed_origin(file, &found),
                        format!("uses `{name}`, which cpcap cannot evaluate. It assumed that {kept} keep their live values"),
                        "compare the result with `helm upgrade --dry-run=server`",
                    )
                }
            };
            if is_affected && noted.insert((found.feature, found.file.clone())) {
                let message = format!("{} {problem}", self.display_name(&found.file));
                self.add_note_at(&found.file, found.line, found.feature.code(), message, help);
            }
        }
    }

    fn has_changed_origin(&self, file: FileId, feature: &HelmFeatureUse) -> bool {
        let origins = self.sources.get(file).rendered_from().into_iter().flatten();
        let paths = origins.map(|origin| Path::new(self.sources.get(*origin).path()));
        paths.filter_map(|path| self.head.relative_path(path)).any(|path| {
            self.has_changed_data(&path) && !feature.unrelated_templates.contains(&path)
        })
    }

    /// Lists the fields of a Shoot that the template may take from the live object.
    fn list_kept_fields(&self, file: FileId) -> Vec<String> {
        let parse = |file| parse_documents(self.sources.get(file).text()).pop().unwrap_or_default();
        let object = parse(file);
        let previous = match self.sources.change_of(file) {
            Some(FileChange::After { old }) => parse(old),
            Some(FileChange::Added) => Value::Null,
            _ => object.clone(),
        };
        let mut pointers = Vec::new();
        if object["kind"] == "Shoot" {
            list_equal_values(&object["spec"], &previous["spec"], "/spec", &mut pointers);
        }
        // One revision does not show what was edited. Versions are what usually differs.
        pointers.retain(|pointer| self.base.is_some() || pointer.ends_with("/version"));
        pointers
    }
}

fn find_hook(job: &RenderJob, text: &str) -> Option<HelmFeatureUse> {
    let is_hook = |object: &Value| !object["metadata"]["annotations"][HOOK_ANNOTATION].is_null();
    if !text.contains("hook") || !parse_documents(text).iter().any(is_hook) {
        return None;
    }
    let template = top_level_value(text, "# Source")
        .and_then(|source| join_path(&job.target, source.split_once('/')?.1));
    let input = job.inputs.iter().find(|input| Some(&input.destination) == template.as_ref());
    let file = input.map_or(&job.entry_file, |input| &input.path).clone();
    Some(HelmFeatureUse {
        feature: HelmFeature::Hook,
        file,
        line: 1,
        kept_fields: Vec::new(),
        unrelated_templates: Vec::new(),
    })
}

/// Adds the JSON pointers of the scalars in `new` that `old` has too.
fn list_equal_values(new: &Value, old: &Value, pointer: &str, found: &mut Vec<String>) {
    match new {
        Value::Object(entries) => {
            for (key, value) in entries {
                list_equal_values(value, &old[key], &extend_pointer(pointer, key), found);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                let mut others = old.as_array().into_iter().flatten();
                let other = match item.get("name") {
                    Some(name) => others.find(|other| other["name"] == *name),
                    None => others.nth(index),
                };
                if let Some(other) = other {
                    list_equal_values(item, other, &format!("{pointer}/{index}"), found);
                }
            }
        }
        _ if new == old => found.push(pointer.to_owned()),
        _ => {}
    }
}
