use crate::base::model::cursor::Spanned;
use crate::check::rules::capability::architecture;
use crate::check::rules::{FindingBuilder, ProviderConfigView, edit, messages};
use crate::gardener::capability::ARCHITECTURES;
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/unknown-architecture",
    Provider,
    Error,
    ProviderFault,
    "A provider image has an architecture other than `amd64` or `arm64`.",
    Part
);

pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    value: &str,
) -> Option<FindingBuilder> {
    // Core validation reports architectures in `spec.machineImages`.
    if fault.field.after(["spec", "machineImages"]).is_some() {
        return None;
    }
    let near = architecture::near(value);
    let owner = names::enclosing_entries(view, &fault.field).owner_suffix();
    let message = format!(
        "Gardener does not support architecture {}{owner}, so this provider image is never used",
        messages::quoted(value)
    );
    let help = format!(
        "{}the architectures are {}",
        messages::did_you_mean(near),
        messages::quoted_list(ARCHITECTURES)
    );
    let report = names::report(view, fault, message).value(value).help(help);
    let old = Spanned::new(value, fault.span);
    Some(edit::replace_by(report, view.item.text, old, near))
}
