use std::collections::BTreeMap;

use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::CapabilityRow;
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher};

use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter};

use super::classes::ProfileClasses;
use super::{names, ties};

rule! {
    name: "selection/ambiguous-flavors",
    summary: "Several flavors of an image version match a machine type equally well.",
    since: "0.1.0",
    origin: Selection,
    severity: Error,
    check: Effective(check),
}

/// The versions that have these flavors, each with their positions.
type AmbiguousVersions<'a> = Vec<(&'a IndexedImageVersion<'a, 'a>, &'a [usize])>;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(classes) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    let mut ambiguities: BTreeMap<
        (Vec<&CapabilityRow<'_>>, Vec<MachineClassId>),
        AmbiguousVersions<'_>,
    > = BTreeMap::new();
    for class in classes.versions() {
        for (group, machines) in ties::selected_ties(&classes, class) {
            if !group.iter().all(|flavor| classes.is_valid_flavor(class.first, *flavor)) {
                continue;
            }
            let rows = group.iter().filter_map(|index| class.first.flavors.get(*index)).collect();
            ambiguities
                .entry((rows, machines))
                .or_default()
                .extend(class.members().map(|version| (version, group)));
        }
    }
    for ((_, machine_classes), mut ties) in ambiguities {
        ties.stable_sort_by_key(|(version, _)| version.version.at());
        let Some((version, group)) = ties.first() else {
            continue;
        };
        let machines = classes.machines_of(&machine_classes);
        let versions: Vec<_> = ties.iter().map(|(version, _)| *version).collect();
        reporter.report(report(view, classes.matcher, version, group, &versions, &machines));
    }
}

fn report(
    view: &ProfileView<'_>,
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    group: &[usize],
    versions: &[&IndexedImageVersion<'_, '_>],
    machines: &[&IndexedMachineType<'_, '_>],
) -> FindingBuilder {
    let message = format!(
        "{} of {} have the same values and are equally compatible with {}. The API server \
         accepts this, but Gardener cannot choose between the flavors, so machine creation fails",
        names::format_tied_flavors(matcher, version, group),
        names::format_versions(versions),
        names::format_machine_types(machines),
    );
    let machine = machines.first().map(|machine| machine.machine_type.name.span);
    let summary = format!(
        "{} of {} are ambiguous",
        names::format_tied_flavors(matcher, version, group),
        names::format_versions(versions),
    );
    ties::report_tie(view, version, group, machine, message).summary(summary).help(
        "set the capability that distinguishes the provider images on these flavors and on the \
         machine types that need one of them (define it in `spec.machineCapabilities` if needed), \
         or keep only one flavor. Reordering the flavors does not help",
    )
}
