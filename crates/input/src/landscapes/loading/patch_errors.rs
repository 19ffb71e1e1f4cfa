//! Finds the patch that an error of Kustomize is about. The error quotes a part of it, but names no file.

use cpcap_analysis::embedded::string_field;
use cpcap_analysis::probes::texts::{DataText, ParsedData, parse_data};
use cpcap_base::finding::Finding;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{Place, Sources};
use cpcap_base::yaml::NodeId;
use cpcap_host::process::ProcessError;

use crate::landscapes::error::RenderError;

const OPERATIONS: [&str; 6] = ["add", "remove", "replace", "move", "copy", "test"];
/// The fields by which a merge patch selects its object.
const IDENTITY: [&[&str]; 4] =
    [&["kind"], &["apiVersion"], &["metadata", "name"], &["metadata", "namespace"]];

/// Returns a finding in the patch that cannot be applied, if only one fits the error.
pub(super) fn report_patch_line(
    error: &RenderError,
    rendering: &Rendering,
    sources: &Sources,
) -> Option<Finding> {
    let RenderError::Renderer(_, ProcessError::Failed(output)) = error else { return None };
    if rendering.is_helm {
        return None;
    }
    let words: Vec<&str> =
        output.split_whitespace().map(|word| word.trim_matches(['"', '\'', ':', ';'])).collect();
    let files = parse_data(&rendering.data, false, sources);
    let texts: Vec<_> = files.iter().flat_map(ParsedData::list_texts).collect();
    let mut findings = Vec::new();
    for text in texts.iter().filter(|text| text.document.readable() && !text.is_values) {
        for operation in text.document.tree.items(text.root) {
            findings.extend(report_operation(text, *operation, &words));
        }
        if format_id(text).is_some_and(|id| words.last() == Some(&id.as_str())) {
            findings.extend(report_identity(text, &texts));
        }
    }
    if findings.len() == 1 { findings.pop() } else { None }
}

fn report_operation(text: &DataText<'_>, operation: NodeId, words: &[&str]) -> Option<Finding> {
    let tree = &text.document.tree;
    let name = string_field(tree, operation, "op").filter(|name| words.contains(name))?;
    if !OPERATIONS.contains(&name) {
        let help = match near_miss(name, OPERATIONS) {
            Some(intended) => format!("did you mean `{intended}`?"),
            None => format!("use one of these: {}", OPERATIONS.join(", ")),
        };
        let message = "JSON patches have no such operation";
        return Some(create_finding(text, tree.get(operation, "op")?.value, message, help));
    }
    let path = tree.get(operation, "path")?.value;
    let help = "see Kustomize's error; if the path is correct, the base or an earlier patch does \
                not provide the entry. An index counts from 0";
    let message = "Kustomize cannot apply this operation";
    words.contains(&tree.key(path)).then(|| create_finding(text, path, message, help.to_owned()))
}

/// Marks the field in which a merge patch differs from the only object that it resembles, or else its name.
fn report_identity(patch: &DataText<'_>, texts: &[DataText<'_>]) -> Option<Finding> {
    let mut corrections = Vec::new();
    for other in texts {
        let mut differing =
            IDENTITY.iter().filter(|path| read_field(patch, path) != read_field(other, path));
        if let Some(path) = differing.next()
            && differing.next().is_none()
            && let Some(node) = find_field(patch, path)
            && let Some(value) = read_field(other, path)
        {
            corrections.push((node, value));
        }
    }
    let is_near = |(node, value): &(NodeId, &str)| {
        near_miss(patch.document.tree.key(*node), [*value]).is_some()
    };
    if corrections.iter().any(is_near) {
        corrections.retain(is_near);
    }
    let message = "this patch selects no object, so Kustomize fails";
    if let Some(&(node, value)) = corrections.first()
        && corrections.iter().all(|other| *other == (node, value))
    {
        return Some(create_finding(patch, node, message, format!("did you mean `{value}`?")));
    }
    let help = "give it the `apiVersion`, `kind`, name and namespace of an object in `resources`";
    Some(create_finding(patch, find_field(patch, &["metadata", "name"])?, message, help.to_owned()))
}

/// Formats an object as Kustomize does: `KIND.VERSION.GROUP/NAME.NAMESPACE`.
fn format_id(text: &DataText<'_>) -> Option<String> {
    let [kind, api_version, name, namespace] = IDENTITY.map(|path| read_field(text, path));
    let api_version = api_version.unwrap_or("[noVer]");
    let (group, version) = api_version.split_once('/').unwrap_or(("[noGrp]", api_version));
    Some(format!("{}.{version}.{group}/{}.{}", kind?, name?, namespace.unwrap_or("[noNs]")))
}

fn find_field(text: &DataText<'_>, path: &[&str]) -> Option<NodeId> {
    text.document.tree.follow(text.root, path)
}

fn read_field<'t>(text: &DataText<'t>, path: &[&str]) -> Option<&'t str> {
    Some(text.document.tree.key(find_field(text, path)?))
}

fn create_finding(text: &DataText<'_>, node: NodeId, message: &str, help: String) -> Finding {
    let place = Place { file: text.data.file, span: text.document.tree.span(node) };
    Finding::for_failed_render(place, message, help)
}
