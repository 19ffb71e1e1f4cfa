use crate::check::rules::{ProvidedView, Report, messages};
use crate::gardener::provider::fault::Fault;

use super::names;

rule!(
    "provider/only-in-parent",
    Provider,
    Error,
    ProviderFault,
    "A setting in `providerConfig` of a NamespacedCloudProfile that only a CloudProfile \
        may have.",
    Part
);

pub(super) fn field(view: &ProvidedView<'_>, fault: &Fault<'_>, field: &str) -> Report {
    report(view, fault, &messages::quoted(field)).help("remove it here")
}

/// Reports fields other than `machineImages` and those in `allowed`.
pub(super) fn fields(
    view: &ProvidedView<'_>,
    fault: &Fault<'_>,
    fields: &[&str],
    allowed: &[&str],
) -> Report {
    let allowed = ["machineImages"].iter().chain(allowed).copied();
    report(view, fault, &messages::all(fields.iter().copied())).help(format!(
        "remove everything but {} here",
        messages::all(allowed)
    ))
}

fn report(view: &ProvidedView<'_>, fault: &Fault<'_>, what: &str) -> Report {
    let message = format!(
        "{} reads {what} only from the parent {}: a NamespacedCloudProfile must not set it",
        names::extension(view),
        names::parent(view)
    );
    names::report(view, fault, message)
}
