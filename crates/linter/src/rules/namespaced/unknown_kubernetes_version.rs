use cpcap_base::message::Message;

use super::kubernetes::KubernetesOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/unknown-kubernetes-version",
    summary: "A NamespacedCloudProfile lists a Kubernetes version that its parent does not have.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Admission(check),
}

/// Maximum number of parent versions listed.
const NAMED: usize = 10;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(family), Some(rejected)) = (&view.family, view.rejected_kubernetes_version()) else {
        return;
    };
    if *rejected.kind != KubernetesOverrideErrorKind::Unknown {
        return;
    }
    let version = rejected.version;
    let inherited = &family.parent.profile.kubernetes_versions;
    let known = || inherited.iter().map(|version| *version.version);
    let listed = &family.new.uniform.kubernetes_versions;
    let is_listed = |near: &str| listed.iter().any(|version| *version.version == near);
    let near = messages::closest_unused_match(*version.version, known(), is_listed);
    let parent = *family.parent.item.object.meta.name;
    reporter.report(
        FindingBuilder::new(
            version.version.span,
            rejected.path.field("version"),
            Message::new(format!(
                "the parent does not have Kubernetes version {}",
                messages::quoted(*version.version)
            ))
            .explain(format!(
                "A NamespacedCloudProfile can override the expiration dates in its parent {}, but \
                 cannot add Kubernetes versions",
                messages::quoted(parent)
            )),
        )
        .value(*version.version)
        .also(inherited.span, "the versions of the parent")
        .help(format!(
            "{}the versions of the parent are {}",
            messages::did_you_mean(near),
            messages::quoted_short_list(known(), NAMED)
        )),
    );
}
