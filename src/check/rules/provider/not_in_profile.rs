use crate::check::rules::{FindingBuilder, ProviderConfigView};
use crate::gardener::provider::fault::WebhookError;

use super::unlisted::{self, UnlistedEntry};

rule!(
    "provider/not-in-profile",
    Provider,
    Error,
    ProviderFault,
    "A kubevirt or vsphere `providerConfig` refers to an image, version or machine type that the \
     CloudProfile does not offer."
);

pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    entry: UnlistedEntry<'_>,
) -> FindingBuilder {
    let message = format!(
        "`providerConfig` has {}, which `{}` does not have",
        entry.describe(),
        entry.list()
    );
    unlisted::report(view, fault, entry, entry.suggestion(view), message)
}
