//! Suspects the scalars that may not arrive as they are written.
//!
//! Each is replaced with a value that no object has. The field that this reaches shows what the
//! object has today.

use std::collections::HashSet;

use cpcap_base::finding::Edit;
use cpcap_base::source::rendering::InputMistakeKind;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Style};

use super::maps::Map;
use super::substitutes::SubstitutedScalar;
use super::suspicions::Suspicion;

/// Go templates print a number from this size on with an exponent.
const FIRST_WITH_EXPONENT: f64 = 1e6;
/// Starts the digits of a substitute.
const SUBSTITUTE_DIGITS: &str = "9173";

/// What the source can do to a scalar.
pub(super) struct ScalarRisks<'t> {
    /// The names that a template passes to `default`.
    pub defaulted: &'t HashSet<&'t str>,
    /// Whether the output has a number such as `2.023041e+07`.
    pub has_exponent: bool,
    /// Kustomize takes `off` for a string.
    pub reads_boolean_words: bool,
}

pub(super) fn suspect_scalars(
    map: &Map<'_>,
    risks: &ScalarRisks<'_>,
    suspicions: &mut Vec<Suspicion>,
) {
    for &(key, value) in map.pairs() {
        let name = map.tree.key(key);
        // A map from versions to entries has the numbers in its keys.
        if !matches!(map.tree.value(key), NodeValue::Bool(_)) {
            suspect_scalar(map, key, "", risks, suspicions);
        }
        suspect_scalar(map, value, name, risks, suspicions);
    }
}

fn suspect_scalar(
    map: &Map<'_>,
    node: NodeId,
    key: &str,
    risks: &ScalarRisks<'_>,
    suspicions: &mut Vec<Suspicion>,
) {
    let text = match map.tree.node(node).kind {
        NodeKind::Scalar { text, style: Style::Plain } => text,
        NodeKind::Sequence(items) => {
            return items.iter().for_each(|item| suspect_scalar(map, *item, "", risks, suspicions));
        }
        _ => return,
    };
    let (value, is_empty) = match map.tree.value(node) {
        NodeValue::Bool(value) => (value.to_string(), !value),
        NodeValue::Int(number) => (number.to_string(), number == 0),
        NodeValue::Float(number) => (number.to_string(), number == 0.0),
        _ => return,
    };
    let number = value.parse::<f64>().ok();
    let is_changed = match number {
        Some(number) => value != text || risks.has_exponent && number.abs() >= FIRST_WITH_EXPONENT,
        None => risks.reads_boolean_words && !text.eq_ignore_ascii_case(&value),
    };
    let rendered = String::new();
    let kind = if is_empty && risks.defaulted.contains(key) {
        InputMistakeKind::ReplacedScalar { rendered }
    } else if is_changed {
        InputMistakeKind::ChangedScalar { rendered, loses_quotes: false }
    } else {
        return;
    };
    // A template may compute with a number, or compare it as a version.
    let digits = format!("{SUBSTITUTE_DIGITS}{}1", suspicions.len() + 1000);
    let substitute = match text.split_once('.') {
        _ if number.is_none() => format!("cpcap{digits}"),
        Some((whole, _)) => format!("{whole}.{digits}"),
        None => digits,
    };
    let correction = vec![Edit::new(map.tree.span(node), format!("\"{substitute}\""))];
    let suspicion = Suspicion::for_node(map, node, kind, correction);
    suspicions.push(Suspicion {
        identity: format!("{:?} {} {key}", suspicion.kind, map.owner),
        data: key.to_owned(),
        scalar: Some(SubstitutedScalar { written: text.to_owned(), substitute, value }),
        ..suspicion
    });
}
