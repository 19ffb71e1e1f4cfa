//! Reads from a kustomization whether it is worth building for a named file.

use cpcap_base::model::time::Time;
use cpcap_base::source::Source;
use cpcap_base::yaml::{self, NodeKind, NodeValue, Style};

use crate::landscapes::files::content::{list_at, parse_documents};

/// Whether Kustomize reads a value of a manifest differently from kubectl. It completes an unquoted
/// date to a timestamp, and takes `yes` and `off` for strings.
pub(crate) fn is_rewritten(manifest: &str) -> bool {
    yaml::read(manifest).iter().any(|document| {
        let tree = &document.tree;
        tree.ids().any(|node| match (tree.node(node).kind, tree.value(node)) {
            (NodeKind::Scalar { text, .. }, NodeValue::Bool(_)) => {
                !text.eq_ignore_ascii_case("true") && !text.eq_ignore_ascii_case("false")
            }
            (NodeKind::Scalar { text, style: Style::Plain }, NodeValue::String(_)) => {
                starts_with_date(text) && Time::parse(text).is_err()
            }
            _ => false,
        })
    })
}

fn starts_with_date(text: &str) -> bool {
    let year = text.split('-').next().unwrap_or_default();
    year.len() == 4 && year.parse::<u16>().is_ok() && text.matches('-').count() >= 2
}

/// Whether the `replacements` of a kustomization may copy a value from an object in `input`.
pub(crate) fn is_replacement_source(input: &Source, kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    documents.iter().flat_map(|document| list_at(document, "/replacements")).any(|replacement| {
        // A replacement in a file of its own is not read. It usually copies from a ConfigMap.
        let kind = replacement["source"]["kind"].as_str().unwrap_or("ConfigMap");
        let name = replacement["source"]["name"].as_str();
        parse_documents(input.text()).iter().any(|object| {
            let written = object["metadata"]["name"].as_str().unwrap_or_default();
            object["kind"] == kind && name.is_none_or(|name| name.contains(written))
        })
    })
}
