use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "namespaced/missing-architectures",
    summary: "An added image version has no `architectures`, and the parent does not define capabilities.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.vocabulary.is_empty() {
        return;
    }
    walk::additional_image_versions(view, |path, image, version| {
        // Never empty in a CloudProfile or a merged profile, where the field is defaulted.
        if version.architectures.is_empty() {
            reporter.report(
                FindingBuilder::new(
                    version.version().span,
                    path.field("architectures"),
                    format!(
                        "version {} of image {} must set `architectures`",
                        messages::quoted(*version.version()),
                        messages::quoted(image)
                    ),
                )
                .error(ErrorType::Required)
                .help(
                    "list the architectures that the version supports, such as `architectures: \
                     [amd64]`",
                ),
            );
        }
    });
}
