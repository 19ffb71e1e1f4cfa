use super::kubernetes;
use super::overrides;
use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::cursor::{Spanned, TimestampField};
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter};

rule!(
    "namespaced/expired-override",
    Admission,
    Error,
    Admission(check),
    "An update changes a version's expiration date to a date in the past."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let spec = Path::new("spec");
    let (kubernetes, images) = (spec.field("kubernetes"), spec.field("machineImages"));
    if let Some(kubernetes::KubernetesOverrideError {
        index,
        kind: kubernetes::KubernetesOverrideErrorKind::Expired { status },
    }) = view.kubernetes
        && let Some(version) = family.new.uniform.kubernetes_versions.get(index)
    {
        let path = kubernetes.field("versions");
        reporter.report(report(
            view,
            VersionOwner::Kubernetes,
            version,
            status,
            &path.index(index),
        ));
    }
    for fault in &view.overrides {
        let overrides::ImageOverrideErrorKind::Expired { status } = fault.kind else {
            continue;
        };
        let Some(image) = family.new.uniform.machine_images.get(fault.image) else {
            continue;
        };
        let Some(version) = image.versions.get(fault.version) else {
            continue;
        };
        let path = images.index(fault.image);
        let path = path.field("versions");
        let report = report(
            view,
            VersionOwner::Image(*image.name),
            &version.expirable,
            status,
            &path.index(fault.version),
        );
        reporter.report(report.error(ErrorType::Invalid));
    }
}

fn report(
    view: &AdmissionView<'_>,
    owner: VersionOwner<'_>,
    version: &ExpirableVersion<'_>,
    status: Spanned<TimestampField>,
    path: &Path<'_>,
) -> FindingBuilder {
    let shown = |moment: TimestampField| {
        moment
            .time()
            .map_or_else(|| "no date".to_owned(), |time| time.to_string())
    };
    let report = FindingBuilder::new(
        version.expiration_date.span,
        path.field("expirationDate"),
        format!(
            "the expiration date of {} changes from {} to {}, but a new date must be in the \
             future (the current time is {})",
            owner.version(*version.version),
            shown(*status),
            shown(*version.expiration_date),
            view.own.settings.now,
        ),
    )
    .value(shown(*version.expiration_date))
    .help("set a future date, or keep the current one");
    let label = "the expiration date before this change";
    match view.own.old {
        _ if !status.is_set() => report,
        // A date that does not come from the parent comes from the stored object.
        Some(stored) if !status.span.is_elsewhere() => report.also_in(
            Place {
                file: stored.item.file,
                span: status.span,
            },
            label,
        ),
        _ => report.also(status.span, label),
    }
}
