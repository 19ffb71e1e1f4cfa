//! Finds the unknown key or the missing file because of which a kustomization cannot be built.

use cpcap_analysis::landscape::kustomize::{find_directory, join_paths};
use cpcap_base::finding::Finding;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{Place, Sources};
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use cpcap_host::process::ProcessError;

use crate::landscapes::error::RenderError;

/// The keys that are suggested for an unknown one.
const COMMON_KEYS: [&str; 11] = [
    "components",
    "configMapGenerator",
    "labels",
    "namePrefix",
    "nameSuffix",
    "namespace",
    "patches",
    "path",
    "resources",
    "secretGenerator",
    "target",
];

pub(super) fn report_kustomization_line(
    error: &RenderError,
    rendering: &Rendering,
    sources: &Sources,
) -> Option<Finding> {
    let (place, message, help) = match error {
        RenderError::Missing(path) => {
            let suffix = format!("/{path}");
            let place = find_node(rendering, sources, |directory, tree, node| {
                let NodeValue::String(text) = tree.value(node) else { return None };
                join_paths(directory, text).ends_with(&suffix).then_some(node)
            })?;
            let help = "correct the path, which is relative to this file, or add the file to git";
            (place, "this path does not exist, or git ignores it", help.to_owned())
        }
        RenderError::Renderer(_, ProcessError::Failed(output)) => {
            let (_, quoted) = output.rsplit_once("Kustomization: json: unknown field \"")?;
            let (key, _) = quoted.split_once('"')?;
            let place =
                find_node(rendering, sources, |_, tree, node| Some(tree.get(node, key)?.key))?;
            let help = match near_miss(key, COMMON_KEYS) {
                Some(intended) => format!("did you mean `{intended}`?"),
                None => "check its spelling and its indentation".to_owned(),
            };
            (place, "Kustomize does not know this key here", help)
        }
        _ => return None,
    };
    Some(Finding::for_failed_render(place, message, help))
}

/// Returns the only node of all kustomizations that `select` returns. It gets the file's directory.
fn find_node(
    rendering: &Rendering,
    sources: &Sources,
    select: impl Fn(&str, &Tree<'_>, NodeId) -> Option<NodeId>,
) -> Option<Place> {
    let mut places = Vec::new();
    for &file in rendering.inputs.iter() {
        let Some(directory) = find_directory(sources.get(file).path()) else { continue };
        for document in sources.get(file).read_documents() {
            let tree = &document.tree;
            let nodes = tree.ids().filter_map(|node| select(directory, tree, node));
            places.extend(nodes.map(|node| Place { file, span: tree.span(node) }));
        }
    }
    if places.len() == 1 { places.pop() } else { None }
}
