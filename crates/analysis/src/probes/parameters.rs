//! Suspects the names in the Helm `parameters` of an Argo CD Application, which are paths of values.

use std::collections::HashSet;

use cpcap_base::finding::Edit;
use cpcap_base::model::spelling::{differs_by_one_typo, near_miss};
use cpcap_base::source::Place;
use cpcap_base::source::rendering::{DataExtent, InputMistakeKind};
use cpcap_base::yaml::{NodeId, Tree};
use serde_json::Value;

use super::suspicions::Suspicion;
use super::texts::ParsedData;

pub(super) fn suspect_parameters(
    parsed: &ParsedData<'_>,
    template_words: &HashSet<&str>,
    suspicions: &mut Vec<Suspicion>,
) {
    if parsed.data.extent != DataExtent::Parts {
        return;
    }
    for object in parsed.list_documents().filter(|object| object.document.readable()) {
        let tree = &object.document.tree;
        for name in list_names(tree) {
            let written = tree.key(name);
            let parts = written.split('.').map(|part| correct_part(part, template_words));
            let intended = Vec::from_iter(parts).join(".");
            if intended == written {
                continue;
            }
            let span = tree.span(name);
            suspicions.push(Suspicion {
                place: Place { file: parsed.data.file, span },
                correction: vec![Edit::new(span, Value::from(intended.as_str()).to_string())],
                kind: InputMistakeKind::MisspelledKey { intended, is_gardener_name: false },
                extent: span,
                identity: format!("parameter {written}"),
                data: String::new(),
                scalar: None,
            });
        }
    }
}

/// Lists the values of `helm.parameters[].name`, wherever a source is in the document.
fn list_names(tree: &Tree<'_>) -> Vec<NodeId> {
    let lists = tree.ids().filter_map(|map| tree.get(tree.get(map, "helm")?.value, "parameters"));
    let parameters = lists.flat_map(|list| tree.items(list.value));
    let mut names: Vec<NodeId> =
        parameters.filter_map(|parameter| Some(tree.get(*parameter, "name")?.value)).collect();
    names.retain(|name| tree.target(*name) == *name);
    names
}

fn correct_part<'w>(part: &'w str, template_words: &HashSet<&'w str>) -> &'w str {
    if template_words.contains(part) {
        return part;
    }
    let mut similar: Vec<&str> =
        template_words.iter().copied().filter(|word| differs_by_one_typo(part, word)).collect();
    similar.sort_unstable();
    near_miss(part, similar).unwrap_or(part)
}
