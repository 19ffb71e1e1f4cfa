use cpcap_analysis::messages::image_version;
use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::flavor_map::kubelets::list_allowed_kubernetes;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "selection/version-without-kubernetes",
    summary: "No Kubernetes version in the profile meets the `kubeletVersionConstraint` of an image version.",
    since: "1.6.0",
    origin: Selection,
    severity: Warning,
    verdict: Remark,
    check: Effective(check),
    reads: Section(&["spec.kubernetes", "spec.machineImages"]),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view, |path, image, version| {
        let constraint = version.kubelet_version_constraint;
        let Some(text) = constraint.value else { return };
        let is_expired =
            version.expirable.classification_at(view.settings.now) == Classification::Expired;
        if constraint.span.is_elsewhere() || is_expired {
            return;
        }
        if list_allowed_kubernetes(view.profile, version).is_none_or(|allowed| !allowed.is_empty())
        {
            return;
        }
        let message = format!(
            "no worker pool can use {}: no Kubernetes version in the profile meets {}",
            image_version(image, *version.version()),
            messages::quoted(text)
        );
        let retire = messages::advise_for_profile(&view.settings.call, "retire", view.item);
        let retire = retire.word("image").word(image).word(*version.version());
        reporter.report(
            FindingBuilder::new(constraint.span, path.field("kubeletVersionConstraint"), message)
                .value(text)
                .help(format!("correct the constraint, or retire the version with {retire}")),
        );
    });
}
