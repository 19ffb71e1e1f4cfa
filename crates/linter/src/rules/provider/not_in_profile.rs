//! Decided by:
//!
//! - [`cpcap_gardener::provider::legacy_only::KnownVersions::validate_image`]
//! - [`cpcap_gardener::provider::vsphere::validate_machine_types`]

use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::FindingBuilder;

use super::error_context::ErrorContext;
use super::unlisted::{self, UnlistedEntry};

rule! {
    name: "provider/not-in-profile",
    summary: "A kubevirt or vsphere `providerConfig` refers to an image, version or machine type that the \
     CloudProfile does not offer.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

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
