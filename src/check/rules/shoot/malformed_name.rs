use std::fmt::Display;

use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::{NameKind, ShootError};

rule!(
    "shoot/malformed-name",
    Static,
    Error,
    Fault,
    "A name in a Shoot has an invalid format or is too long.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn too_long(
    fault: &ShootError<'_>,
    kind: NameKind,
    most: usize,
) -> FindingBuilder {
    report(
        fault,
        kind,
        format_args!(
            "is {} bytes long, but the limit is {most}",
            fault.value.len()
        ),
    )
}

pub(in crate::check::rules) fn report(
    fault: &ShootError<'_>,
    kind: NameKind,
    clause: impl Display,
) -> FindingBuilder {
    let (what, why) = match kind {
        NameKind::ProviderType => (
            "the provider type",
            "the type identifies the extension that manages the Shoot",
        ),
        NameKind::Worker => (
            "the name of a worker pool",
            "pool names become part of machine names",
        ),
        NameKind::Volume => (
            "the name of a volume",
            "volume names become part of disk names",
        ),
    };
    let message = format!(
        "{} cannot be {what}: it {clause} ({why})",
        messages::quoted(fault.value)
    );
    let help = if kind == NameKind::ProviderType {
        "write the `type` of the profile: lower-case letters, digits and `-`"
    } else {
        "use at most 15 lower-case letters, digits and `-`, starting and ending with a letter or \
         digit"
    };
    ShootView::report(fault, message).help(help)
}
