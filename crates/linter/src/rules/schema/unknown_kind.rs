use cpcap_analysis::landscape::{OtherDocument, OtherKind};
use cpcap_base::finding::Severity;
use cpcap_base::model::object::{API_VERSION, ObjectKind, skipped_kinds};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::{differs_by_one_typo, near};
use cpcap_base::yaml;
use cpcap_edit::{rename_key, replace_scalar};

use crate::rules::{FindingBuilder, Reporter, messages};

rule! {
    name: "schema/unknown-kind",
    summary: "A `core.gardener.cloud/v1beta1` object has a missing or unknown kind.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    verdict: Remark,
    implication: GapIfWarning,
    check: Other(check),
    scope: Part,
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    let OtherKind::Unknown(unknown) = &other.what else {
        return;
    };
    if !unknown.known_version {
        return;
    }
    let kind = *unknown.kind;
    let supported = || ObjectKind::ALL.into_iter().map(ObjectKind::as_str);
    let known = || supported().chain(skipped_kinds());
    let names = messages::quoted_list(supported());
    // `yaml/unrendered-template` reports this.
    let is_marker = yaml::template(kind).is_some();
    if is_marker || kind.is_empty() && !other.document.readable() {
        return;
    }
    if kind.is_empty() {
        if let Some(report) = report_misspelled_key(other, &unknown.prefix) {
            return reporter.report(report);
        }
        reporter.report(
            FindingBuilder::new(
                unknown.kind.span,
                "kind",
                format!("this {API_VERSION} object has no kind"),
            )
            .help(format!("add `kind`; cpcap checks {names}")),
        );
        return;
    }
    // Such a document is unrelated only if the release is newer than cpcap, or if it is a patch.
    if other.is_stranger && near(kind, supported()).is_none() {
        let message =
            format!("cpcap does not know the kind `{kind}`; a newer Gardener may have it");
        let report = FindingBuilder::new(unknown.kind.span, "kind", message).value(kind);
        return reporter
            .report(report.severity(Severity::Warning).help(format!("cpcap checks {names}")));
    }
    let message = format!(
        "{API_VERSION} has no kind `{kind}`: the API server rejects the object, and cpcap did \
         not check it"
    );
    let report = FindingBuilder::new(unknown.kind.span, "kind", message).value(kind);
    reporter.report(match near(kind, known()) {
        Some(intended) => {
            let report = report.help(format!("did you mean `{intended}`? cpcap checks {names}"));
            let edit = replace_scalar(other.text, unknown.kind, intended);
            report.maybe_unsafe_fix(format!("write `{intended}`"), edit)
        }
        None => report.help(format!("cpcap checks {names}")),
    });
}

/// Points at the key that was meant to be `kind`, if the object at `prefix` has one.
fn report_misspelled_key(other: &OtherDocument<'_>, prefix: &FieldPath) -> Option<FindingBuilder> {
    let tree = &other.document.tree;
    let object = prefix.find_node(tree, tree.root()?)?;
    let key = tree
        .entries(object)
        .map(|entry| entry.key)
        .find(|key| differs_by_one_typo(tree.key(*key), "kind") && tree.key(*key) != "kind")?;
    let message = format!("this {API_VERSION} object has no kind");
    let report = FindingBuilder::new(tree.span(key), "kind", message).help("did you mean `kind`?");
    let title = format!("rename `{}` to `kind`", tree.key(key));
    Some(report.maybe_unsafe_fix(title, rename_key(tree, other.text, key, "kind")))
}
