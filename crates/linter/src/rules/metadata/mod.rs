//! Rules for object metadata.

mod annotations_too_long;
mod malformed_annotation;
mod malformed_finalizer;
mod malformed_label;
mod malformed_name;
mod malformed_namespace;
mod malformed_owner_reference;
mod missing_name;
mod missing_namespace;
mod repeated_object;
mod unexpected_namespace;

use cpcap_base::config::Operation;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::object::ObjectKind;
use cpcap_edit::replace_scalar;

use crate::rules::{FieldDependencies, FindingBuilder, ObjectView, Reporter};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    missing_name,
    malformed_name,
    missing_namespace,
    malformed_namespace,
    unexpected_namespace,
    malformed_label,
    malformed_annotation,
    annotations_too_long,
    malformed_finalizer,
    malformed_owner_reference,
    repeated_object,
}

/// The help for invalid label and annotation keys.
const KEY_HELP: &str = "write `name` or `prefix/name`. The name has at most 63 letters, digits, \
 `-`, `_` and `.`, and starts and ends with a letter or digit. The prefix is a DNS subdomain \
  such as `example.org`";

/// Whether the generic rules for the name and a missing namespace apply. Shoots have their own.
fn uses_generic_validation(view: &ObjectView<'_>) -> bool {
    view.item.object.kind != ObjectKind::Shoot
}

/// Reports an error, twice on update, because the API server validates metadata twice then.
fn report_twice_on_update(
    view: &ObjectView<'_>,
    reporter: &mut Reporter<'_>,
    report: FindingBuilder,
) {
    if uses_generic_validation(view)
        && view.old.is_some()
        && view.settings.operation == Operation::Update
    {
        reporter.report(report.clone());
    }
    reporter.report(report);
}

/// Adds a fix that writes `name` in lower case, if that alone makes it valid.
fn add_lowercase_fix(
    report: FindingBuilder,
    view: &ObjectView<'_>,
    name: Spanned<&str>,
    is_valid: fn(&str) -> bool,
) -> FindingBuilder {
    let intended = name.to_lowercase();
    let edit =
        if is_valid(&intended) { replace_scalar(view.item.text, name, &intended) } else { None };
    report.maybe_unsafe_fix("write it in lower case", edit)
}
