use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::cloudprofile::duplicates::{self, DuplicateName};
use crate::check::rules::messages;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "capability/duplicate-definition",
    Static,
    Error,
    CloudProfile(check),
    "A capability has two entries in `spec.machineCapabilities`.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    let list = spec.field("machineCapabilities");
    for DuplicateName { index, name, first } in duplicates::find(
        view.profile
            .machine_capabilities
            .iter()
            .map(|definition| definition.name),
    ) {
        reporter.report(
            FindingBuilder::new(
                name.span,
                list.index(index).field("name"),
                format!(
                    "capability {} is defined twice: names must be unique",
                    messages::quoted(*name)
                ),
            )
            .error(ErrorType::Duplicate)
            .value(*name)
            .also(first.span, "first defined here")
            .help("keep one definition that lists all values, most preferred first"),
        );
    }
}
