use crate::check::rules::{Report, ShootView};
use crate::gardener::shoot::{Fault, ReferenceFault};

rule!(
    "shoot/bad-profile-reference",
    Admission,
    Error,
    Fault,
    "A Shoot's profile reference is invalid."
);

pub(in crate::check::rules) fn report(fault: &Fault<'_>, why: ReferenceFault) -> Report {
    let (message, help) = match why {
        ReferenceFault::Both => (
            "the Shoot has both `cloudProfile` and `cloudProfileName`, but a new Shoot may have \
             only one of them",
            "remove `cloudProfileName`, which is forbidden in Kubernetes 1.34 and later",
        ),
        ReferenceFault::Kind => (
            "a Shoot can only refer to a CloudProfile or a NamespacedCloudProfile",
            "write `kind: CloudProfile` or `kind: NamespacedCloudProfile`; the default is \
             CloudProfile",
        ),
        ReferenceFault::NoName => (
            "the profile reference has no name",
            "set `cloudProfile.name`",
        ),
    };
    ShootView::report(fault, message).help(help)
}
