use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::provider::fault::{Fault, Of};

use super::names;

rule!(
    "provider/missing-artifact",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` version or flavor has no image reference, or more than one."
);

pub(super) fn reference(view: &ProvidedView<'_>, fault: &Fault<'_>, field: &str) -> Report {
    let message = format!(
        "{} has no image reference: `{field}` is missing or empty{}",
        subject(&names::at(view, &fault.field)),
        names::misnomer(&fault.field, &[field])
    );
    report(view, fault, message, &[]).help(format!("set `{field}`"))
}

pub(super) fn no_format(view: &ProvidedView<'_>, fault: &Fault<'_>, key: Of<'_>) -> Report {
    let fields = view.provided.provider.fields.references;
    let message = format!(
        "{} has no image reference in `providerConfig`: it has neither flavors nor {}{}",
        names::version(key),
        if fields.is_empty() {
            messages::all(["regions"])
        } else {
            messages::all(fields.iter().copied())
        },
        names::misnomer(&fault.field, fields)
    );
    report(view, fault, message, fields)
        .help("add `capabilityFlavors`, one entry for each provider image")
}

pub(super) fn not_one(
    view: &ProvidedView<'_>,
    fault: &Fault<'_>,
    fields: &[&str],
    count: usize,
) -> Report {
    let (has, help, missing) = if count == 0 {
        (
            "has no image reference".to_owned(),
            "set one of them",
            fields,
        )
    } else {
        let has = format!("has {count} image references");
        (has, "keep one of them", &[][..])
    };
    let message = format!(
        "{} {has}: exactly one of {} must be set{}",
        subject(&names::at(view, &fault.field)),
        messages::all(fields.iter().copied()),
        names::misnomer(&fault.field, fields)
    );
    report(view, fault, message, missing).help(help)
}

/// Describes the entry that needs an image reference.
fn subject(at: &names::At<'_>) -> String {
    match (&at.flavor, at.name()) {
        (Some(flavor), Some(name)) => format!(
            "flavor {} of {name}",
            names::capabilities(&flavor.capabilities)
        ),
        (_, Some(name)) => name,
        (_, None) => "an entry".to_owned(),
    }
}

/// `missing` lists the fields that might be present under a misspelled key.
fn report(view: &ProvidedView<'_>, fault: &Fault<'_>, message: String, missing: &[&str]) -> Report {
    let report = names::report(view, fault, message);
    // Flavors are used only if capabilities are defined.
    let report = if names::has_flavors(view, fault) && view.parent.is_none() {
        report.needs("spec.machineCapabilities")
    } else {
        report
    };
    let regions = (!missing.is_empty()).then_some("regions");
    missing
        .iter()
        .copied()
        .chain(regions)
        .fold(report, |report, field| {
            report.needs(names::beside(&fault.field, field))
        })
}
