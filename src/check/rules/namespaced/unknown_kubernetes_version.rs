use super::kubernetes::KubernetesOverrideErrorKind;
use crate::base::model::path::Path;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/unknown-kubernetes-version",
    Admission,
    Error,
    Admission(check),
    "A NamespacedCloudProfile lists a Kubernetes version that its parent does not have."
);

/// Maximum number of parent versions listed.
const NAMED: usize = 10;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(family), Some(fault)) = (
        &view.family,
        view.kubernetes
            .filter(|fault| fault.kind == KubernetesOverrideErrorKind::Unknown),
    ) else {
        return;
    };
    let Some(version) = family.new.uniform.kubernetes_versions.get(fault.index) else {
        return;
    };
    let known = || {
        family
            .parent
            .profile
            .kubernetes_versions
            .iter()
            .map(|version| *version.version)
    };
    let has = |near: &str| {
        family
            .new
            .uniform
            .kubernetes_versions
            .iter()
            .any(|version| *version.version == near)
    };
    let near = messages::closest_unused_match(*version.version, known(), has);
    let spec = Path::new("spec");
    let kubernetes = spec.field("kubernetes");
    let parent = *family.parent.item.object.meta.name;
    reporter.report(
        FindingBuilder::new(
            version.version.span,
            kubernetes
                .field("versions")
                .index(fault.index)
                .field("version"),
            format!(
                "the parent does not have Kubernetes version {}. A NamespacedCloudProfile can \
                 override the expiration dates in its parent {}, but cannot add Kubernetes \
                 versions",
                messages::quoted(*version.version),
                messages::quoted(parent)
            ),
        )
        .value(*version.version)
        .also(
            family.parent.profile.kubernetes_versions.span,
            "the versions of the parent",
        )
        .help(format!(
            "{}the versions of the parent are {}",
            messages::did_you_mean(near),
            messages::quoted_short_list(known(), NAMED)
        )),
    );
}
