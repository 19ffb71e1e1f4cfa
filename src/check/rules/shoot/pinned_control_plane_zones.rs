use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/pinned-control-plane-zones",
    Admission,
    Error,
    Fault,
    "A Shoot pins its control plane zones, but the profile does not allow it."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    at: Span,
) -> FindingBuilder {
    let message = format!(
        "{} does not allow Shoots to choose the zones of the control plane",
        view.profile_name()
    );
    let help =
        "remove `controlPlane.zones`, or set `controlPlane.allowZonePinning: true` in the profile";
    let report = ShootView::report(fault, message).help(help);
    let at = view
        .catalog()
        .filter(|catalog| catalog.profile().allow_zone_pinning.is_some())
        .map(|_| at);
    match at {
        Some(at) => view.label_in_profile(report, at, "zone pinning is disabled here"),
        None => report,
    }
}
