//! Decided by [`cpcap_gardener::shoot::reference::check_resolvable`].

use cpcap_gardener::shoot::ProfileReferenceError;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/bad-profile-reference",
    summary: "A Shoot's profile reference is invalid.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, reason: ProfileReferenceError) -> FindingBuilder {
    let (message, help) = match reason {
        ProfileReferenceError::Both => (
            "the Shoot has both `cloudProfile` and `cloudProfileName`, but a new Shoot may have \
             only one of them",
            "remove `cloudProfileName`, which is forbidden in Kubernetes 1.34 and later",
        ),
        ProfileReferenceError::Kind => (
            "a Shoot can only refer to a CloudProfile or a NamespacedCloudProfile",
            "write `kind: CloudProfile` or `kind: NamespacedCloudProfile`; the default is \
             CloudProfile",
        ),
        ProfileReferenceError::NoName => {
            ("the profile reference has no name", "set `cloudProfile.name`")
        }
    };
    view.report(message).help(help)
}
