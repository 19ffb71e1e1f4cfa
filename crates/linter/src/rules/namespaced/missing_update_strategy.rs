use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, messages, walk};

rule! {
    name: "namespaced/missing-update-strategy",
    summary: "A NamespacedCloudProfile adds an image without `updateStrategy`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    // A CloudProfile has a default, and a NamespacedCloudProfile may inherit the parent's value.
    if !matches!(view.part, ValidatedPart::Merged) {
        return;
    }
    walk::machine_images(view, |path, image| {
        if image.update_strategy.is_none() {
            reporter.report(
                FindingBuilder::new(
                    image.name.span,
                    path.field("updateStrategy"),
                    format!("image {} must set `updateStrategy`", messages::quoted(*image.name)),
                )
                .error(ErrorType::Required)
                .help(
                    "set `updateStrategy` to `patch`, `minor` or `major` (the default in a \
                     CloudProfile)",
                ),
            );
        }
    });
}
