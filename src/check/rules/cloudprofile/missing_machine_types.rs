use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/missing-machine-types",
    Static,
    Error,
    CloudProfile(check),
    "`spec.machineTypes` is missing or empty."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let machine_types = &view.profile.machine_types;
    if machine_types.is_empty() {
        let spec = Path::new("spec");
        reporter.report(
            FindingBuilder::new(
                machine_types.span,
                spec.field("machineTypes"),
                "the CloudProfile must list at least one machine type",
            )
            .error(ErrorType::Required)
            .help("add a machine type with `name`, `cpu`, `gpu` and `memory`"),
        );
    }
}
