use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_edit::replace_scalar;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/missing-architecture",
    summary: "A machine type's `architecture` is an empty string in a profile without \
     `machineCapabilities`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.vocabulary.is_empty() || !view.part.is_whole() {
        return;
    }
    walk::machine_types(view, |path, machine_type| {
        let architecture = machine_type.architecture;
        if architecture.value.is_some_and(|architecture| !architecture.is_empty()) {
            return;
        }
        let message = format!(
            "the architecture of machine type `{}` is an empty string, so no machine image is \
             compatible",
            *machine_type.name
        );
        let report = FindingBuilder::new(architecture.span, path.field("architecture"), message)
            .error(ErrorType::Required)
            .help("write `amd64` or `arm64`, or omit the field to default to `amd64`");
        let edit = replace_scalar(view.item.text, Spanned::new("", architecture.span), "amd64");
        reporter.report(report.maybe_unsafe_fix("write `amd64`", edit));
    });
}
