use crate::gardener::provider::fault::WebhookErrorKind;
use crate::linter::rules::FindingBuilder;

use super::error_context::ErrorContext;
use super::unlisted::{self, UnlistedEntry};

rule!(
    "provider/not-in-profile",
    Provider,
    Error,
    ProviderFault,
    "A kubevirt or vsphere `providerConfig` refers to an image, version or machine type that the \
     CloudProfile does not offer."
);

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let entry = match context.error.what {
        WebhookErrorKind::ImageNotInProfile(key) => UnlistedEntry::Image(key),
        WebhookErrorKind::VersionNotInProfile(key) => UnlistedEntry::Version(key),
        WebhookErrorKind::MachineTypeNotInProfile(name) => UnlistedEntry::MachineType(name),
        _ => return None,
    };
    let message = format!(
        "`providerConfig` has {}, which `{}` does not have",
        entry.describe(),
        entry.list()
    );
    let near = entry.suggestion(context.view);
    Some(unlisted::report(context, entry, near, message))
}
