//! Decided by [`cpcap_gardener::shoot::admission::validate`].

use cpcap_base::message::Message;
use cpcap_base::source::Span;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/other-provider-type",
    summary: "A Shoot's provider type differs from that of its profile or binding.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, profile: &str, span: Span) -> FindingBuilder {
    let message = Message::new(format!(
        "the Shoot has provider type {}, but {} has type {}",
        view.quoted_value(),
        view.profile_name(),
        messages::quoted(profile)
    ))
    .append("; cpcap did not check the worker pools against the profile");
    let report = view.report(message).help(format!(
        "write `type: {profile}`, or refer to a profile with the Shoot's provider type"
    ));
    let report = view.propose_reference(report, Some(profile));
    view.label_in_profile(report, span, "the profile's provider type")
}
