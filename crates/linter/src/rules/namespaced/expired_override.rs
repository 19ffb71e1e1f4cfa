use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::{Spanned, TimestampField};
use cpcap_base::release::Behavior;
use cpcap_gardener::merge::find_expiration;

use super::admission::RejectedVersion;
use super::kubernetes::KubernetesOverrideErrorKind;
use super::overrides::ImageOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter};

rule! {
    name: "namespaced/expired-override",
    summary: "An update changes a version's expiration date to a date in the past.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    if let Some(rejected) = view.rejected_kubernetes_version()
        && let KubernetesOverrideErrorKind::Expired { status } = *rejected.kind
    {
        reporter.report(report(view, rejected, status));
    }
    for rejected in view.rejected_image_versions() {
        if let ImageOverrideErrorKind::Expired { status } = *rejected.kind {
            reporter.report(report(view, rejected, status).error(ErrorType::Invalid));
        }
    }
}

fn report<K>(
    view: &AdmissionView<'_>,
    rejected: RejectedVersion<'_, K>,
    status: Spanned<TimestampField>,
) -> FindingBuilder {
    let version = rejected.version;
    let release = view.own.item.release();
    let date = find_expiration(version, release).unwrap_or(version.expiration_date);
    let has_lifecycle = !version.stages().is_empty() && release.has(Behavior::LifecycleOverrides);
    let field = if has_lifecycle { "lifecycle" } else { "expirationDate" };
    let format_date = |date: TimestampField| {
        date.time().map_or_else(|| "no date".to_owned(), |time| time.to_string())
    };
    let report = FindingBuilder::new(
        date.span,
        rejected.path.field(field),
        format!(
            "the expiration date of {} changes from {} to {}, but a new date must be in the \
             future (the current time is {})",
            rejected.owner.version(*version.version),
            format_date(*status),
            format_date(*date),
            view.own.settings.now,
        ),
    )
    .value(format_date(*date))
    .help("set a future date, or keep the current one");
    let label = "the expiration date before this change";
    match view.own.old {
        _ if !status.is_set() => report,
        // A date that does not come from the parent comes from the stored object.
        Some(stored) if !status.span.is_elsewhere() => {
            report.also_in_object(stored.item, status.span, label)
        }
        _ => report.also(status.span, label),
    }
}
