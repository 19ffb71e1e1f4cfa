use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/missing-kubernetes-versions",
    summary: "`spec.kubernetes.versions` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let versions = &view.profile.kubernetes_versions;
    if !versions.is_empty() || !view.part.is_whole() {
        return;
    }
    let dropped = view.written.kubernetes_versions.len();
    let (message, help) = if dropped > 0 {
        (
            format!(
                "all {dropped} Kubernetes versions are expired or not yet available as of {}, so \
                 creating the profile drops all of them",
                view.settings.now.date()
            ),
            "add an unexpired version, or extend an expiration date",
        )
    } else {
        (
            "the CloudProfile must list at least one Kubernetes version".to_owned(),
            "under `spec.kubernetes.versions`, list at least the versions that your Shoots use",
        )
    };
    let spec = view.spec();
    let kubernetes = spec.field("kubernetes");
    reporter.report(
        FindingBuilder::new(versions.span, kubernetes.field("versions"), message)
            .error(ErrorType::Required)
            .help(help),
    );
}
