use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/missing-image-versions",
    summary: "A machine image has no versions.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = view.spec();
    let list = spec.field("machineImages");
    for (index, image) in view.profile.machine_images.iter().enumerate() {
        if !image.versions.is_empty() || !view.part.validates_additional(index) {
            continue;
        }
        // Images are never dropped, so the indices match the manifest.
        let dropped =
            view.written.machine_images.get(index).map_or(0, |image| image.versions.len());
        let (message, help) = if dropped > 0 {
            (
                format!(
                    "all {dropped} versions of machine image `{}` are expired as of {}, so \
                     creating the profile drops all of them",
                    *image.name,
                    view.settings.now.date()
                ),
                "add an unexpired version, extend an expiration date, or remove the image",
            )
        } else {
            (
                format!(
                    "machine image `{}` has no version, so no worker pool could use it",
                    *image.name
                ),
                "list at least one version under `versions`, or remove the image",
            )
        };
        reporter.report(
            FindingBuilder::new(image.versions.span, list.index(index).field("versions"), message)
                .error(ErrorType::Required)
                .help(help),
        );
    }
}
