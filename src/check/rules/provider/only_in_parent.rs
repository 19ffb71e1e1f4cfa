use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/only-in-parent",
    Provider,
    Error,
    ProviderFault,
    "A NamespacedCloudProfile's `providerConfig` has a setting that is allowed only in a \
     CloudProfile.",
    Part
);

pub(super) fn field(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    field: &str,
) -> FindingBuilder {
    report(view, fault, &messages::quoted(field))
        .help("remove the field from the NamespacedCloudProfile")
}

/// Reports fields other than `machineImages` and those in `allowed`.
pub(super) fn fields(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    fields: &[&str],
    allowed: &[&str],
) -> FindingBuilder {
    let allowed = ["machineImages"].iter().chain(allowed).copied();
    report(view, fault, &messages::quoted_list(fields.iter().copied())).help(format!(
        "remove everything but {} here",
        messages::quoted_list(allowed)
    ))
}

fn report(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>, what: &str) -> FindingBuilder {
    let message = format!(
        "{} reads {what} only from the parent {}: a NamespacedCloudProfile must not override the \
         parent's settings",
        names::extension(view),
        names::parent(view)
    );
    names::report(view, fault, message)
}
