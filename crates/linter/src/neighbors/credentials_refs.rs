//! A CredentialsBinding can be created only with a complete `credentialsRef`.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_with_and, quoted};
use cpcap_analysis::neighbors::object::{
    CREDENTIALS_BINDING, InputObject, SECRET, WORKLOAD_IDENTITY, has_placeholder, literal,
};
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::source::Span;

use super::{NeighborCheck, report_in};
use crate::rules::FindingBuilder;
use crate::rules::change::invalid_credentials_ref::RULE;

const FIELD: &str = "credentialsRef";

/// The supported kinds of credentials, each with its `apiVersion`.
const KINDS: [(&str, &str); 3] = [
    (SECRET, "v1"),
    ("InternalSecret", "core.gardener.cloud/v1beta1"),
    (WORKLOAD_IDENTITY, "security.gardener.cloud/v1alpha1"),
];

enum Defect {
    Missing,
    /// These fields are missing or empty.
    Incomplete(Vec<&'static str>),
    UnsupportedKind,
}

/// Checks the bindings that a change adds, and those that a Shoot starts to use.
pub(super) fn check_credentials_refs(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let mut reported = HashSet::new();
    let mut has_defects = false;
    for &binding in neighbors.manifests.of_kind(CREDENTIALS_BINDING) {
        let Some(defect) = find_defect(binding) else { continue };
        has_defects = true;
        let is_added = neighbors.base.is_some() && neighbors.previous(binding).is_none();
        if is_added && check.is_editable(binding) {
            let report =
                FindingBuilder::new(locate(binding), FIELD, defect.describe("the binding"));
            report_in(binding, &RULE, report.help(suggest_reference(binding)), out);
            reported.insert(binding.id());
        }
    }
    if !has_defects {
        return;
    }
    let reference = ShootReference::CREDENTIALS_BINDING;
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let is_change = neighbors.base.is_some() || neighbors.in_store(shoot).is_some();
        if is_change
            && !neighbors.keeps(shoot, reference.path)
            && let Some(binding) = neighbors.resolve(shoot, reference)
            && neighbors.in_store(binding).is_none()
            && !reported.contains(&binding.id())
            && let Some(defect) = find_defect(binding)
        {
            let message = defect.describe(&format!("CredentialsBinding {}", quoted(binding.name)));
            let report =
                FindingBuilder::new(shoot.get(reference.path).span(), reference.path, message)
                    .value(binding.name)
                    .also_in(binding.place(locate(binding)), "the API server rejects this binding")
                    .help(suggest_reference(binding));
            RULE.object_reporter(item, out).report(report);
        }
    }
}

pub(super) fn has_invalid_reference(binding: InputObject<'_>) -> bool {
    find_defect(binding).is_some()
}

fn find_defect(binding: InputObject<'_>) -> Option<Defect> {
    let reference = binding.get(FIELD);
    if !binding.is_readable || has_placeholder(reference, *reference.string()) {
        return None;
    }
    if !reference.is_set() {
        return Some(Defect::Missing);
    }
    let required = ["apiVersion", "kind", "name"].into_iter();
    let missing: Vec<_> = required.filter(|name| is_empty(reference.field(name))).collect();
    if !missing.is_empty() {
        return Some(Defect::Incomplete(missing));
    }
    let kind = (literal(reference.field("kind"))?, literal(reference.field("apiVersion"))?);
    (!KINDS.contains(&kind)).then_some(Defect::UnsupportedKind)
}

fn is_empty(field: Cursor<'_>) -> bool {
    !field.is_set() || *field.optional_string() == Some("")
}

impl Defect {
    fn describe(&self, binding: &str) -> String {
        match self {
            Self::Missing => format!("{binding} has no `{FIELD}`"),
            Self::Incomplete(fields) => {
                let fields: Vec<_> = fields.iter().map(|name| quoted(name)).collect();
                format!("the `{FIELD}` of {binding} lacks {}", join_with_and(&fields))
            }
            Self::UnsupportedKind => {
                format!("the `{FIELD}` of {binding} has an unsupported `apiVersion` or `kind`")
            }
        }
    }
}

fn locate(binding: InputObject<'_>) -> Span {
    let mut fields = [FIELD, "secretRef"].into_iter().map(|name| binding.get(name));
    fields.find(|field| field.is_set()).map_or(binding.name_place().span, Cursor::at)
}

fn suggest_reference(binding: InputObject<'_>) -> String {
    let reference = binding.get(FIELD);
    if !reference.is_set() && binding.get("secretRef").is_set() {
        return format!(
            "rename `secretRef` to `{FIELD}`, and add `apiVersion: v1` and `kind: Secret` to it"
        );
    }
    let by_kind = KINDS.iter().find(|(kind, _)| *kind == *reference.field("kind").string());
    let by_version =
        KINDS.iter().find(|(_, version)| *version == *reference.field("apiVersion").string());
    let (kind, version) = by_kind.or(by_version).unwrap_or(&KINDS[0]);
    format!("`{FIELD}` needs `apiVersion: {version}`, `kind: {kind}` and the `name` of the {kind}")
}
