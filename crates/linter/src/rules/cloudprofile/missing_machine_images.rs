use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/missing-machine-images",
    summary: "`spec.machineImages` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let images = &view.profile.machine_images;
    if images.is_empty() {
        reporter.report(
            FindingBuilder::new(
                images.span,
                paths::MACHINE_IMAGES,
                "the CloudProfile must list at least one machine image",
            )
            .error(ErrorType::Required)
            .help(
                "list at least one image with a version under `spec.machineImages`, and map that \
                 version to a provider image in `providerConfig`",
            ),
        );
    }
}
