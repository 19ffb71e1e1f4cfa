//! Decided by [`cpcap_gardener::shoot::admission::validate`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/pinned-control-plane-zones",
    summary: "A Shoot pins its control plane zones, but the profile does not allow it.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, span: Span) -> FindingBuilder {
    let message = format!(
        "{} does not allow Shoots to choose the zones of the control plane",
        view.profile_name()
    );
    let help =
        "remove `controlPlane.zones`, or set `controlPlane.allowZonePinning: true` in the profile";
    let report = view.report(message).help(help);
    let is_set =
        view.catalog().is_some_and(|catalog| catalog.profile().allow_zone_pinning.is_some());
    let span = is_set.then_some(span);
    view.label_in_profile(report, span, "zone pinning is disabled here")
}
