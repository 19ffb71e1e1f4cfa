use crate::base::source::Span;
use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/other-provider-type",
    Admission,
    Error,
    Fault,
    "A Shoot's provider type differs from that of its profile."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    profile: &str,
    at: Span,
) -> Report {
    let message = format!(
        "the Shoot has provider {}, but {} has {}; cpcap did not check the worker pools",
        messages::quoted(fault.value),
        view.profile_name(),
        messages::quoted(profile)
    );
    let report = ShootView::report(fault, message).help(format!(
        "write `type: {profile}`, or refer to a profile for the other provider"
    ));
    let report = view.meant(report, fault, Some(profile));
    view.in_profile(report, at, "the profile's provider type")
}
