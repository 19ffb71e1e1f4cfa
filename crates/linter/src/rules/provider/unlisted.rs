//! `providerConfig` entries that have no counterpart in the profile.

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::provider::fault::ImageVersionName;

use crate::rules::{FindingBuilder, ProviderConfigView, edit, messages};

use super::error_context::ErrorContext;
use super::names;

/// An entry of `providerConfig`.
#[derive(Clone, Copy, Debug)]
pub(super) enum UnlistedEntry<'a> {
    Image(ImageVersionName<'a>),
    Version(ImageVersionName<'a>),
    MachineType(&'a str),
}

impl<'a> UnlistedEntry<'a> {
    /// Describes the entry for a message.
    pub(super) fn describe(self) -> String {
        match self {
            Self::Image(key) | Self::Version(key) => names::describe_version(key),
            Self::MachineType(name) => format!("machine type {}", messages::quoted(name)),
        }
    }

    /// The profile list that lacks the entry.
    pub(super) fn list(self) -> &'static str {
        match self {
            Self::Image(_) | Self::Version(_) => "spec.machineImages",
            Self::MachineType(_) => "spec.machineTypes",
        }
    }

    fn value(self) -> &'a str {
        match self {
            Self::Image(key) => key.image,
            Self::Version(key) => key.version,
            Self::MachineType(name) => name,
        }
    }

    /// Suggests a name from that list. Versions get no suggestion, because similar ones usually
    /// coexist.
    pub(super) fn suggestion(self, view: &ProviderConfigView<'a>) -> Option<&'a str> {
        let config = view.config().map(|section| &section.config);
        match self {
            Self::Image(key) => {
                let known = view.core.machine_images.iter().map(|image| *image.name);
                messages::closest_unused_match(key.image, known, |near| view.maps_image(near))
            }
            Self::Version(_) => None,
            Self::MachineType(name) => {
                let known = view.core.machine_types.iter().map(|entry| *entry.name);
                let configured = config.map_or(&[][..], |config| &config.machine_types);
                messages::closest_unused_match(name, known, |near| {
                    configured.iter().any(|entry| *entry.name == near)
                })
            }
        }
    }
}

/// Builds the report, with `near` as the suggested name.
pub(super) fn report(
    context: &ErrorContext<'_, '_>,
    entry: UnlistedEntry<'_>,
    near: Option<&str>,
    message: impl Into<Message>,
) -> FindingBuilder {
    let value = entry.value();
    let report = context.report(message).value(value).help(format!(
        "{}add a matching entry to `{}`, or remove this entry",
        messages::did_you_mean(near),
        entry.list()
    ));
    let find_image = |name: &str| {
        Some(context.view.core.machine_images.iter().find(|image| *image.name == name)?.name.span)
    };
    let report = match entry {
        UnlistedEntry::Image(_) => {
            report.maybe_also(near.and_then(find_image), "similarly named image")
        }
        UnlistedEntry::Version(key) => {
            report.maybe_also(find_image(key.image), "this image does not list the version")
        }
        UnlistedEntry::MachineType(_) => report,
    };
    let old = Spanned::new(value, context.error.span);
    edit::propose_reference(report, context.view.item.text, old, near)
}
