use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::provider::fault::Fault;

use super::names;

rule!(
    "provider/conflicting-settings",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` has mutually exclusive settings.",
    Part
);

pub(super) fn report(view: &ProvidedView<'_>, fault: &Fault<'_>, fields: &[&str]) -> Report {
    let message = format!(
        "{} are mutually exclusive: {} accepts only one of them",
        messages::all(fields.iter().copied()),
        names::extension(view)
    );
    names::report(view, fault, message).help("keep one, and remove the rest")
}
