//! Decided by [`cpcap_gardener::shoot::statics::settings::validate_sysctls`].

use cpcap_gardener::shoot::SysctlError;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/malformed-sysctl",
    summary: "A worker pool's sysctl key is not a valid kernel parameter name.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report(view: &ErrorView<'_>, reason: SysctlError) -> FindingBuilder {
    let reason = match reason {
        SysctlError::Malformed => "contains an invalid character or an empty segment",
        SysctlError::TooLong => "is longer than 4086 bytes",
        SysctlError::PartTooLong => "has a segment longer than 255 bytes",
    };
    let key: String = view.value().chars().take(100).collect();
    let message =
        format!("{} is not the name of a kernel parameter: it {reason}", messages::quoted(&key));
    view.report(message)
        .help("write the name as `sysctl -a` prints it, such as `net.core.somaxconn`")
}
