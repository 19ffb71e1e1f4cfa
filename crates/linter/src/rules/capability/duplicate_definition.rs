use cpcap_base::finding::ErrorType;

use crate::rules::cloudprofile::duplicates::{self, DuplicateName};
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, paths};

rule! {
    name: "capability/duplicate-definition",
    summary: "A capability has two entries in `spec.machineCapabilities`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for DuplicateName { index, name, first } in duplicates::find_duplicates(
        view.profile.machine_capabilities.iter().map(|definition| definition.name),
    ) {
        let message = format!(
            "capability {} is defined twice: names must be unique",
            messages::quoted(*name)
        );
        let path = paths::MACHINE_CAPABILITIES.index(index);
        reporter.report(
            FindingBuilder::new(name.span, path.field("name"), message)
                .error(ErrorType::Duplicate)
                .value(*name)
                .also(first.span, "first defined here")
                .help("keep one definition that lists all values, most preferred first"),
        );
    }
}
