use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/missing-type",
    summary: "`spec.type` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let provider_type = view.profile.provider_type;
    if provider_type.is_empty() {
        reporter.report(
            FindingBuilder::new(
                provider_type.span,
                "spec.type",
                "the provider type is missing, so no provider extension handles this CloudProfile",
            )
            .error(ErrorType::Required)
            .help(
                "set `spec.type` to the type that the provider extension registers, such as \
                 `aws`, `gcp` or `openstack`",
            ),
        );
    }
}
