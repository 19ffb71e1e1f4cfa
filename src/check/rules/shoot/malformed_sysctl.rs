use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::{ShootError, SysctlError};

rule!(
    "shoot/malformed-sysctl",
    Static,
    Error,
    Fault,
    "A worker pool's sysctl key is not a valid kernel parameter name.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn report(fault: &ShootError<'_>, why: SysctlError) -> FindingBuilder {
    let why = match why {
        SysctlError::Malformed => "contains an invalid character or an empty segment",
        SysctlError::TooLong => "is longer than 4086 bytes",
        SysctlError::PartTooLong => "has a segment longer than 255 bytes",
    };
    let key: String = fault.value.chars().take(100).collect();
    let message = format!(
        "{} is not the name of a kernel parameter: it {why}",
        messages::quoted(&key)
    );
    ShootView::report(fault, message)
        .help("write the name as `sysctl -a` prints it, such as `net.core.somaxconn`")
}
