//! Finds the changed objects of Gardener's API group whose kind cpcap does not validate.

use std::collections::HashMap;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_analysis::neighbors::object::{InputObject, list_objects};
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::object::{ObjectKind, is_of_group};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::FileId;

use crate::plan::results::diagnostics::Diagnostic;

/// The kinds whose edits are checked for their effect on Shoots.
const TRACED_KINDS: [&str; 3] = ["ControllerRegistration", "Project", "SecretBinding"];

/// Returns a gap for each such object that is added, edited or removed.
pub(in crate::plan) fn find_unchecked_objects<'a>(
    files: Revisions<&'a [ParsedFile<'a>]>,
    is_selected: impl Fn(FileId) -> bool,
) -> Vec<Diagnostic> {
    let old = list_unknown(files.old);
    let new = list_unknown(files.new);
    let identify = |object: &InputObject<'a>| (object.kind, object.namespace, object.name);
    let mut previous: HashMap<_, Vec<_>> = HashMap::new();
    for object in &old {
        previous.entry(identify(object)).or_default().push(*object);
    }
    let mut findings = Vec::new();
    for object in &new {
        let forms = previous.get(&identify(object));
        if !forms.into_iter().flatten().any(|form| form.has_same_content(*object)) {
            findings.push(report(*object, if forms.is_some() { "edit" } else { "addition" }));
        }
    }
    for object in &new {
        previous.remove(&identify(object));
    }
    let removed = old.iter().filter(|object| previous.contains_key(&identify(object)));
    findings.extend(removed.map(|object| report(*object, "removal")));
    findings.retain(|finding| is_selected(finding.place.file));
    findings.into_iter().map(|finding| Diagnostic::gap(CoverageGap::UnknownKind, finding)).collect()
}

fn list_unknown<'a>(files: &'a [ParsedFile<'a>]) -> Vec<InputObject<'a>> {
    let is_unknown = |object: &InputObject<'_>| {
        ObjectKind::from_name(object.kind).is_none()
            && !TRACED_KINDS.contains(&object.kind)
            && is_of_group(*object.get("apiVersion").string())
    };
    files.iter().flat_map(list_objects).filter(is_unknown).collect()
}

fn report(object: InputObject<'_>, edit: &str) -> Finding {
    let message = format!("cpcap does not validate this kind, so the {edit} was not checked");
    Finding {
        subject: object.subject(),
        help: Some("review it by hand".to_owned()),
        ..Finding::without_rule(
            "check/unknown",
            Severity::Warning,
            Origin::Change,
            object.name_place(),
            message,
        )
    }
}
