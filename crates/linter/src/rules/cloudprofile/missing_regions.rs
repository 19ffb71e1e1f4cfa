use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/missing-regions",
    summary: "`spec.regions` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let regions = &view.profile.regions;
    if regions.is_empty() {
        reporter.report(
            FindingBuilder::new(
                regions.span,
                paths::REGIONS,
                "the CloudProfile must list at least one region",
            )
            .error(ErrorType::Required)
            .help("list at least one region under `spec.regions`, with its zones if it has any"),
        );
    }
}
