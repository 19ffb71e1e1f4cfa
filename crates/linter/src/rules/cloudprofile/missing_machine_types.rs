use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/missing-machine-types",
    summary: "`spec.machineTypes` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let machine_types = &view.profile.machine_types;
    if machine_types.is_empty() {
        reporter.report(
            FindingBuilder::new(
                machine_types.span,
                paths::MACHINE_TYPES,
                "the CloudProfile must list at least one machine type",
            )
            .error(ErrorType::Required)
            .help("add a machine type with `name`, `cpu`, `gpu` and `memory`"),
        );
    }
}
