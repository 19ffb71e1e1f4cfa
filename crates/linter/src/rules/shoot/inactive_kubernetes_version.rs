//! Decided by [`cpcap_gardener::shoot::admission::validate_kubernetes_version`].

use cpcap_base::message::Message;
use cpcap_base::model::lifecycle::CurrentClassification;

use crate::rules::FindingBuilder;
use crate::rules::shoot::versions;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/inactive-kubernetes-version",
    summary: "A Shoot uses a Kubernetes version that is expired or not yet available.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    state: CurrentClassification<'_>,
    supported: &[&str],
) -> Option<FindingBuilder> {
    let version = view.catalog().and_then(|catalog| catalog.kubernetes(view.value()))?;
    let new = if view.old.is_some() { "worker pool" } else { "Shoot" };
    let message = Message::new(format!(
        "Kubernetes version {} of {} {}",
        view.quoted_value(),
        view.profile_name(),
        versions::describe_state(state, Some(version), view.settings.now)
    ))
    .append(format!(", so a new {new} cannot use it"));
    let mut help = versions::describe_choices(view, supported);
    if view.old.is_none() {
        help.push_str(
            ". If the Shoot already exists, it can keep its version. To validate an update, pass \
             the previous Shoot with `--old`",
        );
    }
    let report = view.report(message).help(help);
    Some(view.label_in_profile(
        report,
        version.because(),
        format!("the version is {state} because of this"),
    ))
}
