//! Decided by [`cpcap_gardener::shoot::reference::validate`].

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/missing-profile",
    summary: "A Shoot does not reference a profile.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = "the Shoot references no profile, but the API server needs one to validate \
                   versions, machine types and zones";
    view.report(message).help("add `cloudProfile: {kind: CloudProfile, name: ...}`")
}
