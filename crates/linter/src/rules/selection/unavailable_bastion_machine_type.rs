use cpcap_analysis::messages::bastion as bastion_messages;
use cpcap_base::finding::Severity;
use cpcap_base::model::cloudprofile::Region;
use cpcap_gardener::matching::{regions_without_machine_type, select_bastion};

use crate::rules::cloudprofile::bastion::requested_machine_type;
use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::bastion_fails::is_readable;
use super::names::noun_suffix;

rule! {
    name: "selection/unavailable-bastion-machine-type",
    summary: "The bastion's machine type is unusable, or unavailable in all zones of a region.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Effective(check),
    sizes: [Cpu],
}

/// Maximum number of regions listed.
const NAMED: usize = 3;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(matcher) = view.matcher else {
        return;
    };
    if !is_readable(view) {
        return;
    }
    // A profile without an explicit machine type may not use bastions at all.
    let Some(name) = requested_machine_type(matcher.profile()) else {
        return;
    };
    let Some(chosen) = select_bastion(matcher, view.settings.now).machine else {
        return;
    };
    let machine = &matcher.machines()[chosen.index];
    let description = format!(
        "{}, {}",
        bastion_messages::describe_machine_type(machine),
        bastion_messages::describe_criterion(chosen.by)
    );
    let path = "spec.bastion.machineType.name";

    let regions: Vec<&Region<'_>> =
        regions_without_machine_type(matcher.profile(), *machine.machine_type.name).collect();
    if let Some(first) = regions.first() {
        let names = messages::quoted_short_list(regions.iter().map(|region| *region.name), NAMED);
        let suffix = noun_suffix(&regions);
        let message = format!(
            "{description}, is not available in any zone of region{suffix} {names}: no bastion can \
             start there"
        );
        let report = FindingBuilder::new(name.span, path, message)
            .also(first.name.span, "the machine type is unavailable in this region");
        reporter.report(
            report
                .help("use a machine type that is available in at least one zone of every region"),
        );
    }
    if machine.machine_type.usable.value == Some(false) {
        let message = format!(
            "{description}, is marked as unusable. Gardener still uses this type for bastions, \
             which fail if the provider no longer offers it"
        );
        let report = FindingBuilder::new(name.span, path, message).severity(Severity::Note);
        let help = "use a usable machine type, unless this one is reserved for bastions";
        reporter
            .report(report.also(machine.machine_type.usable.span, "marked as unusable").help(help));
    }
}
