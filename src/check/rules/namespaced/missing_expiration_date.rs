use super::kubernetes;
use super::overrides;
use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::path::Path;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter};

rule!(
    "namespaced/missing-expiration-date",
    Admission,
    Error,
    Admission(check),
    "An override of a parent version has no `expirationDate`."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let spec = Path::new("spec");
    let (kubernetes, images) = (spec.field("kubernetes"), spec.field("machineImages"));
    let versions = &family.new.uniform.kubernetes_versions;
    if let Some(fault) = view
        .kubernetes
        .filter(|fault| fault.kind == kubernetes::KubernetesOverrideErrorKind::NoExpirationDate)
        && let Some(version) = versions.get(fault.index)
    {
        reporter.report(report(
            VersionOwner::Kubernetes,
            version,
            &kubernetes.field("versions").index(fault.index),
        ));
    }
    for fault in view
        .overrides
        .iter()
        .filter(|fault| fault.kind == overrides::ImageOverrideErrorKind::NoExpirationDate)
    {
        let Some(image) = family.new.uniform.machine_images.get(fault.image) else {
            continue;
        };
        let Some(version) = image.versions.get(fault.version) else {
            continue;
        };
        let path = images.index(fault.image);
        let path = path.field("versions");
        let report = report(
            VersionOwner::Image(*image.name),
            &version.expirable,
            &path.index(fault.version),
        );
        reporter.report(report.error(ErrorType::Invalid));
    }
}

fn report(
    owner: VersionOwner<'_>,
    version: &ExpirableVersion<'_>,
    path: &Path<'_>,
) -> FindingBuilder {
    let lifecycle = if version.stages().is_empty() {
        ""
    } else {
        " (`lifecycle` cannot be used instead)"
    };
    FindingBuilder::new(
        version.version.span,
        path.field("expirationDate"),
        format!(
            "{} overrides a parent version, so it must set `expirationDate`{lifecycle}",
            owner.version(*version.version)
        ),
    )
    .help("set `expirationDate`, or remove the entry")
}
