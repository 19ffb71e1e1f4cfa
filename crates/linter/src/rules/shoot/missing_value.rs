//! Decided by:
//!
//! - the callers of [`cpcap_gardener::shoot::error::ShootErrors::add_missing`]
//! - each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Missing`]

use cpcap_gardener::shoot::MissingShootField;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/missing-value",
    summary: "A required Shoot field is not set.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, field: MissingShootField) -> FindingBuilder {
    let (field, help) = match field {
        MissingShootField::KubernetesVersion => (
            "the Kubernetes version",
            "use a version listed in the profile, such as `version: 1.33.1`",
        ),
        MissingShootField::Image => ("the machine image", "use an image listed in the profile"),
        MissingShootField::ImageName => (
            "the machine image name",
            "set the image name; it is not defaulted when a full version is given",
        ),
        MissingShootField::ImageVersion => {
            ("the machine image version", "write a version of the image, exactly as in the profile")
        }
    };
    let owner = view.pool_suffix();
    view.report(format!("{field}{owner} is missing")).help(help)
}
