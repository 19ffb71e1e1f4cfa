use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/conflicting-settings",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` has mutually exclusive settings.",
    Part
);

pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    fields: &[&str],
) -> FindingBuilder {
    let message = format!(
        "{} are mutually exclusive: {} accepts only one of them",
        messages::quoted_list(fields.iter().copied()),
        names::extension(view)
    );
    names::report(view, fault, message).help("keep one, and remove the rest")
}
