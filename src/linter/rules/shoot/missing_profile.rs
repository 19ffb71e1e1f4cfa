use crate::linter::rules::FindingBuilder;
use crate::linter::rules::shoot::view::ErrorView;

rule!("shoot/missing-profile", Static, Error, Fault, "A Shoot does not reference a profile.");

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = "the Shoot references no profile, but the API server needs one to validate \
                   versions, machine types and zones";
    view.report(message).help("add `cloudProfile: {kind: CloudProfile, name: ...}`")
}
