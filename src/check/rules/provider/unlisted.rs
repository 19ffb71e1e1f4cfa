//! `providerConfig` entries that have no counterpart in the profile.

use crate::base::model::cursor::Spanned;
use crate::check::rules::{ProvidedView, Report, edit, messages};
use crate::gardener::provider::fault::{Fault, Of};

use super::names;

/// An entry of `providerConfig`.
#[derive(Clone, Copy, Debug)]
pub(super) enum Entry<'a> {
    Image(Of<'a>),
    Version(Of<'a>),
    MachineType(&'a str),
}

impl<'a> Entry<'a> {
    /// Describes the entry for a message.
    pub(super) fn what(self) -> String {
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
    pub(super) fn near(self, view: &ProvidedView<'a>) -> Option<&'a str> {
        let core = view.core;
        match self {
            Self::Image(key) => {
                let known = core.machine_images.iter().map(|image| *image.name);
                messages::near_beside(key.image, known, |near| names::part_has_image(view, near))
            }
            Self::Version(_) => None,
            Self::MachineType(name) => {
                let known = core
                    .machine_types
                    .iter()
                    .map(|machine_type| *machine_type.name);
                messages::near_beside(name, known, |near| names::part_has_machine_type(view, near))
            }
        }
    }
}

/// Builds the report, with `near` as the suggested name.
pub(super) fn report(
    view: &ProvidedView<'_>,
    fault: &Fault<'_>,
    entry: Entry<'_>,
    near: Option<&str>,
    message: String,
) -> Report {
    let value = entry.value();
    let report = names::report(view, fault, message)
        .value(value)
        .help(format!(
            "{}add it to `{}`, or remove the entry",
            messages::did_you_mean(near),
            entry.list()
        ));
    let mut images = view.core.machine_images.iter();
    let mut image = |name: &str| images.find(|image| *image.name == name);
    let also = match entry {
        Entry::Image(_) => near
            .and_then(image)
            .map(|image| (image, "similarly named image")),
        Entry::Version(key) => {
            image(key.image).map(|image| (image, "the image in `spec.machineImages`"))
        }
        Entry::MachineType(_) => None,
    };
    let report = match also {
        Some((image, text)) => report.also(image.name.span, text),
        None => report,
    };
    let old = Spanned::new(value, fault.span);
    edit::write_instead(report, view.item.text, old, near)
}
