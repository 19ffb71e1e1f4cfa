//! Decided by [`crate::gardener::shoot::statics::update::KubernetesVersionChange::validate`].

use crate::linter::rules::shoot::view::ErrorView;
use crate::linter::rules::{FindingBuilder, messages};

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
    let old = messages::quoted(old);
    let (message, help) = if down {
        let with = if follows { " (the pool inherits the control plane's version)" } else { "" };
        (
            format!("{subject} cannot be downgraded from Kubernetes {old} to {new}{with}"),
            if follows {
                "correct `spec.kubernetes.version`"
            } else {
                "keep the current version: Kubernetes does not support downgrades"
            },
        )
    } else {
        (
            format!(
                "{subject} cannot be upgraded from Kubernetes {old} to {new}: that skips a minor \
                 version"
            ),
            "upgrade one minor version at a time",
        )
    };
    view.report(message).help(help)
}
