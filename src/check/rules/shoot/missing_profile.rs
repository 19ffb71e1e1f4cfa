use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/missing-profile",
    Static,
    Error,
    Fault,
    "A Shoot does not reference a profile."
);

pub(in crate::check::rules) fn report(fault: &ShootError<'_>, retired: bool) -> FindingBuilder {
    if retired {
        let message = "the Shoot references no profile: in Kubernetes 1.34 and later, \
             `cloudProfile` is no longer defaulted from `cloudProfileName`";
        return ShootView::report(fault, message)
            .follows()
            .help("move the name to `cloudProfile.name`");
    }
    let message = "the Shoot references no profile, but the API server needs one to validate \
                   versions, machine types and zones";
    ShootView::report(fault, message).help("add `cloudProfile: {kind: CloudProfile, name: ...}`")
}
