use cpcap_analysis::machine_catalog::coverage::VERIFIED_FIELDS;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::extensions::aws;
use cpcap_gardener::hardware::HardwareIndex;

use super::implausible_machine_type::is_checked;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "design/not-in-catalog",
    summary: "The cloud's catalog lacks a machine type, so it was not verified.",
    since: "1.2.0",
    origin: Design,
    severity: Note,
    check: Effective(check),
    reads: Section(VERIFIED_FIELDS),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let index = view.item.hardware(view.profile);
    for (position, machine_type) in view.profile.machine_types.list_defined() {
        if let Some(report) = check_machine_type(&index, position, machine_type, "machine type") {
            reporter.report(report);
        }
    }
}

/// `noun` starts the message.
pub fn check_machine_type(
    index: &HardwareIndex<'_>,
    position: usize,
    machine_type: &MachineType<'_>,
    noun: &str,
) -> Option<FindingBuilder> {
    let name = machine_type.name;
    (is_checked(machine_type) && index.is_unlisted(*name)).then(|| {
        let message = format!(
            "{noun} {} is not in {}, so it was not verified",
            messages::quoted(*name),
            index.name_catalogs()
        );
        let path = FieldPath::from("spec.machineTypes").index(position).field("name");
        let help = if index.catalogs.iter().any(|catalog| catalog.provider == Some(aws::NAME)) {
            "check its spelling, or save a newer catalog with `--include-unsupported-in-region`"
        } else {
            "check its spelling, or use a newer catalog of a region that sells it"
        };
        FindingBuilder::new(name.span, path, message).value(*name).help(help)
    })
}
