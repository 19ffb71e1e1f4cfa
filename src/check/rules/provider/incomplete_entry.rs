use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::provider::fault::{Fault, Of};

use super::names;

rule!(
    "provider/incomplete-entry",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` entry lacks a required value."
);

pub(super) fn images(view: &ProvidedView<'_>, fault: &Fault<'_>) -> Report {
    let message = format!(
        "`providerConfig` maps no machine image: {} needs at least one so that worker pools find \
         a provider image",
        names::extension(view)
    );
    names::report(view, fault, message).help(
        "list every image of `spec.machineImages` here, each version with its provider images",
    )
}

/// `what` is the kind of entry that lacks a name.
pub(super) fn name(view: &ProvidedView<'_>, fault: &Fault<'_>, what: &str) -> Report {
    let at = names::at(view, &fault.field);
    // An unnamed image cannot be mentioned by name.
    let within = if at.version.is_some() {
        at.of()
    } else {
        " of `providerConfig`".to_owned()
    };
    let message = format!("a {what}{within} has no name: `name` is missing or empty");
    names::report(view, fault, message).help("add `name`; it must match exactly")
}

pub(super) fn versions(view: &ProvidedView<'_>, fault: &Fault<'_>, image: &str) -> Report {
    let message = format!(
        "image {} has no versions in `providerConfig`, so it maps to nothing",
        messages::quoted(image)
    );
    names::report(view, fault, message).help("list its versions in `versions`, or remove the image")
}

pub(super) fn version(view: &ProvidedView<'_>, fault: &Fault<'_>) -> Report {
    let image = match names::at(view, &fault.field).image {
        Some(image) => format!("image {}", messages::quoted(*image.name)),
        None => "an image".to_owned(),
    };
    let message = format!("an entry of {image} has no `version`");
    names::report(view, fault, message)
        .help("add `version`, spelled exactly as in `spec.machineImages`")
}

pub(super) fn regions(view: &ProvidedView<'_>, fault: &Fault<'_>, key: Of<'_>) -> Report {
    let holder = match names::at(view, &fault.field).flavor {
        Some(_) => "a flavor of ",
        None => "",
    };
    let message = format!(
        "{holder}{} has no provider image in any region: `regions` is missing or empty",
        names::version(key)
    );
    let report = names::report(view, fault, message)
        .help("list each region with its provider image in `regions`");
    // With capability definitions, the regions of the flavors would be used.
    if names::has_flavors(view, fault) && view.parent.is_none() {
        report.needs("spec.machineCapabilities")
    } else {
        report
    }
}

pub(super) fn one_of(view: &ProvidedView<'_>, fault: &Fault<'_>, fields: &[&str]) -> Report {
    let message = format!(
        "none of {} is set{}: {} needs one",
        messages::all(fields.iter().copied()),
        names::at(view, &fault.field).of(),
        names::extension(view)
    );
    names::report(view, fault, message).help("set one of them")
}

/// Reports an optional field that is set but empty.
pub(super) fn filled(view: &ProvidedView<'_>, fault: &Fault<'_>, name: &str) -> Report {
    let message = format!(
        "`{name}` is empty{}: {} requires a value if the field is set{}",
        names::at(view, &fault.field).of(),
        names::extension(view),
        names::misnomer(&fault.field, &[name])
    );
    names::report(view, fault, message).help(format!("set `{name}`, or remove it"))
}

pub(super) fn value(view: &ProvidedView<'_>, fault: &Fault<'_>, name: &str) -> Report {
    // Some errors carry a description instead of a field name.
    let name = if name.contains(' ') {
        fault.field.last_name()
    } else {
        name
    };
    let message = format!(
        "`{name}` is missing or empty{}: {} requires it{}",
        names::at(view, &fault.field).of(),
        names::extension(view),
        names::misnomer(&fault.field, &[name])
    );
    names::report(view, fault, message).help(format!("set `{name}`"))
}

/// Reports a field that its enclosing setting requires.
pub(super) fn empty(view: &ProvidedView<'_>, fault: &Fault<'_>, name: &str) -> Report {
    let message = format!(
        "`{name}`{} is missing or empty: {} requires a value",
        names::at(view, &fault.field).of(),
        names::extension(view)
    );
    names::report(view, fault, message)
        .help(format!("set `{name}`, or remove the enclosing setting"))
}
