use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::provider::fault::Fault;

use super::compared::Compared;
use super::names;

rule!(
    "provider/not-one-architecture",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` flavor does not have exactly one architecture."
);

/// Returns `None` for a flavor that the webhook copies into `spec.machineImages`.
pub(super) fn report(
    view: &ProvidedView<'_>,
    compared: &Compared<'_>,
    fault: &Fault<'_>,
    count: usize,
) -> Option<Report> {
    let at = names::at(view, &fault.field);
    if compared.is_copied(at.flavor) {
        return None;
    }
    let says = match count {
        0 => "has no architecture".to_owned(),
        count => format!("has {count} architectures"),
    };
    let architectures = view.vocabulary.architectures();
    let all = messages::all(architectures.iter().map(|value| value.value));
    let message = format!(
        "a flavor{} {says}: it represents one provider image, so it must have exactly one of {all}",
        at.of()
    );
    let help = if count == 0 {
        "add the provider image's `architecture` to its `capabilities`"
    } else {
        "write one flavor for each architecture, otherwise identical, each with its own provider \
         image"
    };
    let report = names::report(view, fault, message).help(help);
    Some(match view.vocabulary.get(ARCHITECTURE) {
        Some(definition) => report.also(definition.name.span, "`architecture` is defined here"),
        None => report,
    })
}
