//! Decided by:
//!
//! - the callers of [`crate::gardener::shoot::error::ShootErrors::require_one_of`]
//! - [`crate::gardener::shoot::validation::extensions::calico::validate_resource_names`]
//! - the callers of [`crate::gardener::shoot::validation::field::ShootField::unsupported`]

use crate::base::hardware_words::PROCESSOR;
use crate::gardener::shoot::EnumeratedField;
use crate::linter::rules::shoot::view::ErrorView;
use crate::linter::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unsupported-value",
    summary: "A Shoot field has a value outside its allowed set.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    field: EnumeratedField,
    supported: &[&str],
) -> FindingBuilder {
    let field = match field {
        EnumeratedField::Architecture => "an architecture",
        EnumeratedField::UpdateStrategy => "an update strategy",
        EnumeratedField::TaintEffect => "a taint effect",
        EnumeratedField::Cri => "a container runtime interface",
    };
    let message = format!("{} is not {field} that worker pools support", view.quoted_value());
    let intended = PROCESSOR
        .suggest_value(view.value())
        .or_else(|| messages::unique_closest_match(view.value(), supported.iter().copied()));
    let intended = intended.filter(|intended| supported.contains(intended));
    let near = messages::did_you_mean(intended);
    let values = messages::quoted_list(supported.iter().copied());
    let (help, only) = match supported {
        [only] => (format!("{near}the only supported value is {values}"), Some(*only)),
        _ => (format!("{near}supported values: {values}"), None),
    };
    view.suggest_value(view.report(message).help(help), intended.or(only))
}
