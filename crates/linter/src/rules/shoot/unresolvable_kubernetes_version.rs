//! Decided by [`cpcap_gardener::shoot::mutate::resolve_version_prefix`].

use cpcap_base::message::Message;
use cpcap_base::model::lifecycle::Classification;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unresolvable-kubernetes-version",
    summary: "A Kubernetes version prefix matches no supported version in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, malformed: bool) -> FindingBuilder {
    let written = view.quoted_value();
    let message = if malformed {
        Message::new(format!("{written} is neither a Kubernetes version nor a version prefix"))
    } else {
        Message::new(format!(
            "no supported version in {} matches the prefix {written}",
            view.profile_name()
        ))
        .append("; a prefix never resolves to a preview, deprecated or expired version")
    };
    let catalog = view.catalog();
    let supported = catalog.into_iter().flat_map(|catalog| {
        let now = catalog.now;
        catalog
            .active_kubernetes()
            .iter()
            .filter(move |version| version.classification_at(now) == Classification::Supported)
            .map(|version| *version.version)
    });
    let supported = messages::quoted_short_list(supported, 5);
    let help = if supported.is_empty() {
        "write a full version, such as `1.33.1`; the profile has no supported one".to_owned()
    } else {
        format!("use a full version, or a prefix of a supported version (supported: {supported})")
    };
    view.report(message).help(help)
}
