//! Describes how an extension decodes and validates `providerConfig`. Some extensions have no
//! webhook, and some webhooks decode leniently (`docs/gardener/providers/README.md#webhooks` and
//! `docs/gardener/providers/README.md#decoding`).

use cpcap_base::model::cursor::Cursor;

use crate::provider::fault::WebhookErrors;
use crate::provider::mapping::ImageMapping;

#[derive(Debug)]
pub struct ProviderChecks {
    /// The component that reports the errors from `validate`.
    pub judge: ValidatingComponent,
    /// How the extension decodes `providerConfig`.
    pub decoding: Decoding,
    /// Whether `providerConfig` is required.
    pub needs_config: bool,
    /// Whether error paths are relative to `providerConfig` rather than the object root.
    pub relative: bool,
    /// Additional update validation, given the old and new `providerConfig`.
    pub update: Option<for<'t> fn(Cursor<'t>, Cursor<'t>, &mut WebhookErrors<'t>)>,
    /// CloudProfile checks that the webhook skips for a NamespacedCloudProfile. They use the
    /// parent's capability definitions.
    pub unchecked_in_child: Option<for<'t> fn(&ImageMapping<'_, 't>, &mut WebhookErrors<'t>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValidatingComponent {
    /// The validating webhook rejects the profile with field errors.
    Webhook,
    /// The validating webhook rejects the profile with a plain message and no field path.
    WebhookInWords,
    /// The controllers fail when they read the profile. It is admitted, but its Shoots are not
    /// reconciled.
    Controller,
    /// The extension has validation code but never calls it.
    Nobody,
}

/// How a `providerConfig` is decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decoding {
    /// Unknown fields are rejected.
    Strict,
    /// Type mismatches are rejected, and unknown fields are ignored.
    Lenient,
    /// Not decoded during admission.
    Nobody,
}

impl ProviderChecks {
    /// The usual setup: a webhook that requires `providerConfig`, decodes it strictly and reports
    /// absolute field paths.
    pub(crate) const WEBHOOK: Self = Self {
        judge: ValidatingComponent::Webhook,
        decoding: Decoding::Strict,
        needs_config: true,
        relative: false,
        update: None,
        unchecked_in_child: None,
    };
}
