use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::release::Behavior;

use super::admission::RejectedVersion;
use super::kubernetes::KubernetesOverrideErrorKind;
use super::overrides::ImageOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter};

rule! {
    name: "namespaced/missing-expiration-date",
    summary: "An override of a parent version has no `expirationDate` or `lifecycle`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    if let Some(rejected) = view.rejected_kubernetes_version()
        && *rejected.kind == KubernetesOverrideErrorKind::NoExpirationDate
    {
        reporter.report(report(rejected));
    }
    for rejected in view.rejected_image_versions() {
        if *rejected.kind == ImageOverrideErrorKind::NoExpirationDate {
            reporter.report(report(rejected).error(ErrorType::Invalid));
        }
    }
}

fn report<K>(rejected: RejectedVersion<'_, K>) -> FindingBuilder {
    let version = rejected.version;
    let lifecycle = if version.stages().is_empty() {
        String::new()
    } else {
        format!(" (overriding `lifecycle` {})", Behavior::LifecycleOverrides.requirement())
    };
    FindingBuilder::new(
        version.version.span,
        rejected.path.field("expirationDate"),
        Message::new(format!(
            "{} must set `expirationDate`{lifecycle}",
            rejected.owner.version(*version.version)
        ))
        .append(", because it overrides a parent version"),
    )
    .help("set `expirationDate`, or remove the entry")
}
