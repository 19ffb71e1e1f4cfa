use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/other-provider-type",
    Admission,
    Error,
    Fault,
    "A Shoot's provider type differs from that of its profile."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    profile: &str,
    at: Span,
) -> FindingBuilder {
    let message = format!(
        "the Shoot has provider type {}, but {} has type {}; cpcap did not check the worker pools \
         against the profile",
        messages::quoted(fault.value),
        view.profile_name(),
        messages::quoted(profile)
    );
    let report = ShootView::report(fault, message).help(format!(
        "write `type: {profile}`, or refer to a profile with the Shoot's provider type"
    ));
    let report = view.suggest_value(report, fault, Some(profile));
    view.label_in_profile(report, at, "the profile's provider type")
}
