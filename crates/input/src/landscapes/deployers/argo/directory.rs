//! Selects the files of a directory source.

use cpcap_base::model::object::ObjectKind;

use crate::landscapes::deployers::argo::defects::{Defect, check_manifest};
use crate::landscapes::deployers::argo::patterns::PathPattern;
use crate::landscapes::deployers::argo::source::ApplicationSource;
use crate::landscapes::deployers::interface::UnitContext;
use crate::landscapes::deployers::unit::{PartContent, UndeployedFile};
use crate::landscapes::files::content::{contains_gardener_objects, string_at};
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::{FileTree, list_parents};

const SKIP_MARKER: &str = "+argocd:skip-file-rendering";

#[derive(Default)]
pub(super) struct DirectoryFiles {
    pub contents: Vec<PartContent>,
    pub undeployed: Vec<UndeployedFile>,
    pub defects: Vec<Defect>,
    pub jsonnet_file: Option<String>,
}

impl DirectoryFiles {
    pub(crate) fn select(
        source: &ApplicationSource<'_>,
        tree: &FileTree,
        context: &UnitContext<'_>,
    ) -> Self {
        let (directory, settings) =
            (source.path.as_deref().unwrap_or_default(), &source.spec["directory"]);
        let [include, exclude] = ["/include", "/exclude"].map(|key| {
            let pattern = Some(string_at(settings, key)).filter(|text| !text.is_empty());
            pattern.map(PathPattern::filter)
        });
        let mut selected = Self::default();
        for file in tree.files_in(directory) {
            let relative = file[directory.len()..].trim_start_matches('/');
            let extension = relative.rsplit_once('.').unwrap_or_default().1;
            if !["yaml", "yml", "json", "jsonnet"].contains(&extension) {
                continue;
            }
            let matches = |pattern: &PathPattern| pattern.matches(relative);
            let reason = if relative.contains('/') && settings["recurse"] != true {
                if !is_stray_manifest(file, directory, tree) {
                    continue;
                }
                "reads subdirectories only with `recurse`"
            } else if exclude.as_ref().is_some_and(matches) {
                "excludes it"
            } else if !include.as_ref().is_none_or(matches) {
                "does not include it"
            } else if tree.read_lossy(file).contains(SKIP_MARKER) {
                "skips files with `+argocd:skip-file-rendering`"
            } else {
                match extension {
                    _ if (context.is_excluded)(file) => {}
                    "jsonnet" => selected.jsonnet_file = Some(file.to_owned()),
                    _ => selected.add(file, tree, source.application.namespace()),
                }
                continue;
            };
            let name = source.application.name();
            selected.undeployed.extend((context.is_needed)(file).then(|| UndeployedFile {
                path: file.to_owned(),
                reason: format!("the Argo CD Application `{name}` {reason}"),
            }));
        }
        selected
    }

    /// A file is read as it is, unless one of its objects gets the destination's namespace.
    fn add(&mut self, file: &str, tree: &FileTree, namespace: Option<&str>) {
        let text = tree.read_lossy(file);
        self.defects.extend(check_manifest(file, &text));
        let content = match namespace {
            Some(namespace) if lacks_namespace(&text) => {
                PartContent::Job(Box::new(RenderJob::copy(file, namespace)))
            }
            _ => PartContent::Files(vec![file.to_owned()]),
        };
        self.contents.push(content);
    }
}

/// Returns whether a file below `directory` has Gardener objects that nothing else seems to deploy.
fn is_stray_manifest(file: &str, directory: &str, tree: &FileTree) -> bool {
    let is_source = |parent: &str| {
        Kustomization::find(tree, parent).is_some()
            || tree.contains(&format!("{parent}/Chart.yaml"))
    };
    !directory.is_empty()
        && !list_parents(file).any(|parent| parent.len() > directory.len() && is_source(parent))
        && contains_gardener_objects(&tree.read_lossy(file))
}

/// A syntax error has to be reported in the file itself.
fn lacks_namespace(text: &str) -> bool {
    let documents = DocumentOutline::read_all(text, &|_| false);
    let mut keys = documents
        .iter()
        .filter_map(|document| document.gardener_key().or_else(|| document.neighbor_key()));
    keys.any(|key| key.namespace.is_empty() && key.kind != ObjectKind::CloudProfile.as_str())
        && documents.iter().all(|document| !document.object.is_null())
}
