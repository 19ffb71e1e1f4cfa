//! Decided by:
//!
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::entries`]
//! - [`cpcap_gardener::provider::azure::validate_machine_types`]

use cpcap_base::message::Message;
use cpcap_base::model::version::Version;
use cpcap_gardener::provider::fault::{ImageVersionName, WebhookErrorKind};

use crate::rules::{FindingBuilder, ProviderConfigView};

use super::error_context::ErrorContext;
use super::unlisted::{self, UnlistedEntry};

rule! {
    name: "provider/not-in-child",
    summary: "A NamespacedCloudProfile has a `providerConfig` entry for an image, version or machine type \
     that is not in its own spec.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: UnusedName,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let entry = match context.error.what {
        WebhookErrorKind::ImageNotInChild(key) => UnlistedEntry::Image(key),
        WebhookErrorKind::VersionNotInChild(key) => UnlistedEntry::Version(key),
        WebhookErrorKind::MachineTypeNotInChild(name) => UnlistedEntry::MachineType(name),
        _ => return None,
    };
    let near = match entry {
        UnlistedEntry::Version(key) => find_other_spelling(context.view, key),
        UnlistedEntry::Image(_) | UnlistedEntry::MachineType(_) => entry.suggestion(context.view),
    };
    let message = Message::new(format!(
        "`providerConfig` has {}, which is not in this NamespacedCloudProfile's `{}`",
        entry.describe(),
        entry.list()
    ))
    .append(format!(": {} rejects unused entries", context.extension()));
    Some(unlisted::report(context, entry, near, message))
}

/// Finds a different spelling of the same version.
fn find_other_spelling<'a>(
    view: &ProviderConfigView<'a>,
    key: ImageVersionName<'_>,
) -> Option<&'a str> {
    let parsed = Version::parse(key.version.trim_prefix('v'))?;
    let versions =
        &view.core.machine_images.iter().find(|image| *image.name == key.image)?.versions;
    let mut versions = versions.iter().map(|version| *version.version());
    versions.find(|other| Version::parse(other).is_some_and(|other| other == parsed))
}
