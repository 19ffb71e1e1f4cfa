//! Decided by [`cpcap_gardener::provider::mapping::validate_architecture`].

use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::capability::ARCHITECTURES;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::capability::architecture;
use crate::rules::{FindingBuilder, edit, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/unknown-architecture",
    summary: "A provider image has an architecture other than `amd64` or `arm64`.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
    scope: Part,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::UnknownArchitecture(value) = context.error.what else {
        return None;
    };
    // Core validation reports architectures in `spec.machineImages`.
    if context.error.field.after(["spec", "machineImages"]).is_some() {
        return None;
    }
    let near = architecture::suggest_architecture(value);
    let owner = context.owner_suffix();
    let message = format!(
        "Gardener does not support architecture {}{owner}, so this provider image is never used",
        messages::quoted(value)
    );
    let help = format!(
        "{}the architectures are {}",
        messages::did_you_mean(near),
        messages::quoted_list(ARCHITECTURES)
    );
    let report = context.report(message).value(value).help(help);
    let old = Spanned::new(value, context.error.span);
    Some(edit::add_value_fix(report, context.view.item.text, old, near))
}
