//! Decided by [`cpcap_gardener::shoot::versions::update::KubernetesVersionChange::validate`].

use cpcap_base::message::Message;
use cpcap_base::model::version::Version;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/kubernetes-version-step",
    summary: "An update downgrades Kubernetes or skips a minor version.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    role: Update,
    evidence: KubernetesVersions,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["kubernetes"] },
}

pub(crate) fn report(view: &ErrorView<'_>, old: &str, down: bool, follows: bool) -> FindingBuilder {
    let subject = if view.error.worker.is_some() {
        view.describe_pool()
    } else {
        "the control plane".to_owned()
    };
    let new = view.quoted_value();
    let next_minor =
        Version::parse(old).map(|old| format!("{}.{}", old.major, old.minor.saturating_add(1)));
    let old = messages::quoted(old);
    if down {
        let with = if follows { " (the pool inherits the control plane's version)" } else { "" };
        let help = if follows {
            "correct `spec.kubernetes.version`"
        } else {
            "keep the current version: Kubernetes does not support downgrades"
        };
        let message =
            format!("{subject} cannot be downgraded from Kubernetes {old} to {new}{with}");
        let summary = format!("Kubernetes cannot be downgraded from {old} to {new}");
        return view.report(Message::new(message).summarize(summary)).help(help);
    }
    let message = format!(
        "{subject} cannot be upgraded from Kubernetes {old} to {new}: that skips a minor version"
    );
    let summary = format!("Kubernetes {old} to {new} skips a minor version");
    let help = match next_minor {
        Some(minor) => format!("upgrade one minor version at a time, first to {minor}"),
        None => "upgrade one minor version at a time".to_owned(),
    };
    view.report(Message::new(message).summarize(summary)).help(help)
}
