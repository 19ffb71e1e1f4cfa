//! Decided by:
//!
//! - [`cpcap_gardener::shoot::statics::validate_provider`]
//! - [`cpcap_gardener::shoot::statics::pool::validate_name`]
//! - [`cpcap_gardener::shoot::validation::metadata::validate_name`]
//! - [`cpcap_gardener::shoot::validation::metadata::validate_extension_labels`]

use std::fmt::Display;

use cpcap_gardener::shoot::NameKind;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/malformed-name",
    summary: "A name in a Shoot has an invalid format or is too long.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report_too_long(view: &ErrorView<'_>, kind: NameKind, most: usize) -> FindingBuilder {
    report(
        view,
        kind,
        format_args!("is {} bytes long, but the limit is {most}", view.value().len()),
    )
}

pub(crate) fn report(view: &ErrorView<'_>, kind: NameKind, clause: impl Display) -> FindingBuilder {
    let (noun, purpose) = match kind {
        NameKind::ProviderType => {
            ("the provider type", "the type identifies the extension that manages the Shoot")
        }
        NameKind::Worker => {
            ("the name of a worker pool", "pool names become part of machine names")
        }
        NameKind::Volume => ("the name of a volume", "volume names become part of disk names"),
    };
    let message = format!("{} cannot be {noun}: it {clause} ({purpose})", view.quoted_value());
    let help = if kind == NameKind::ProviderType {
        "write the `type` of the profile: lower-case letters, digits and `-`"
    } else {
        "use at most 15 lower-case letters, digits and `-`, starting and ending with a letter or \
         digit"
    };
    view.report(message).help(help)
}
