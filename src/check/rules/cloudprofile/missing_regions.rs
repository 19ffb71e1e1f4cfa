use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/missing-regions",
    Static,
    Error,
    CloudProfile(check),
    "`spec.regions` is missing or empty."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let regions = &view.profile.regions;
    if regions.is_empty() {
        let spec = Path::new("spec");
        reporter.report(
            FindingBuilder::new(
                regions.span,
                spec.field("regions"),
                "the CloudProfile must list at least one region",
            )
            .error(ErrorType::Required)
            .help("list at least one region under `spec.regions`, with its zones if it has any"),
        );
    }
}
