//! `providerConfig` entries that have no counterpart in the profile.

use crate::base::model::cursor::Spanned;
use crate::check::rules::{FindingBuilder, ProviderConfigView, edit, messages};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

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
            Self::Image(key) | Self::Version(key) => names::version(key),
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
        let core = view.core;
        match self {
            Self::Image(key) => {
                let known = core.machine_images.iter().map(|image| *image.name);
                messages::closest_unused_match(key.image, known, |near| {
                    names::part_has_image(view, near)
                })
            }
            Self::Version(_) => None,
            Self::MachineType(name) => {
                let known = core
                    .machine_types
                    .iter()
                    .map(|machine_type| *machine_type.name);
                messages::closest_unused_match(name, known, |near| {
                    names::part_has_machine_type(view, near)
                })
            }
        }
    }
}

/// Builds the report, with `near` as the suggested name.
pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    entry: UnlistedEntry<'_>,
    near: Option<&str>,
    message: String,
) -> FindingBuilder {
    let value = entry.value();
    let report = names::report(view, fault, message)
        .value(value)
        .help(format!(
            "{}add a matching entry to `{}`, or remove this entry",
            messages::did_you_mean(near),
            entry.list()
        ));
    let mut images = view.core.machine_images.iter();
    let mut image = |name: &str| images.find(|image| *image.name == name);
    let also = match entry {
        UnlistedEntry::Image(_) => near
            .and_then(image)
            .map(|image| (image, "similarly named image")),
        UnlistedEntry::Version(key) => {
            image(key.image).map(|image| (image, "this image does not list the version"))
        }
        UnlistedEntry::MachineType(_) => None,
    };
    let report = match also {
        Some((image, text)) => report.also(image.name.span, text),
        None => report,
    };
    let old = Spanned::new(value, fault.span);
    edit::write_instead(report, view.item.text, old, near)
}
