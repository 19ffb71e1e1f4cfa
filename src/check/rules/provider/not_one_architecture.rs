use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::provider::fault::WebhookError;

use super::mapping_index::MappingIndex;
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
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    count: usize,
) -> Option<FindingBuilder> {
    let at = names::enclosing_entries(view, &fault.field);
    if compared.is_copied(at.flavor) {
        return None;
    }
    let problem = match count {
        0 => "has no architecture".to_owned(),
        count => format!("has {count} architectures"),
    };
    let architectures = view.vocabulary.architectures();
    let all = messages::quoted_list(architectures.iter().map(|value| value.value));
    let message = format!(
        "a flavor{} {problem}. Each flavor represents one provider image, so it must have exactly one \
         of {all}",
        at.owner_suffix()
    );
    let help = if count == 0 {
        "add the provider image's `architecture` to the flavor's `capabilities`"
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
