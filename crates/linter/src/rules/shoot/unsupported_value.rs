//! Decided by:
//!
//! - the callers of [`cpcap_gardener::shoot::error::ShootErrors::require_one_of`]
//! - [`cpcap_gardener::shoot::validation::extensions::calico::validate_resource_names`]
//! - the callers of [`cpcap_gardener::shoot::validation::field::ShootField::unsupported`]

use cpcap_base::hardware_words::PROCESSOR;
use cpcap_gardener::shoot::EnumeratedField;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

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
