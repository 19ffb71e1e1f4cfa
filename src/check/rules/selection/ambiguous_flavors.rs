use std::collections::BTreeMap;

use crate::check::rules::{FindingBuilder, ProfileView, Reporter};
use crate::gardener::capability::CapabilityRow;
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType};

use super::classes::ProfileClasses;
use super::{names, ties};

rule!(
    "selection/ambiguous-flavors",
    Selection,
    Error,
    Effective(check),
    "Several flavors of an image version match a machine type equally well."
);

/// The versions that have these flavors, each with their positions.
type AmbiguousVersions<'a> = Vec<(&'a IndexedImageVersion<'a, 'a>, &'a [usize])>;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    let mut found: BTreeMap<(Vec<&CapabilityRow<'_>>, Vec<usize>), AmbiguousVersions<'_>> =
        BTreeMap::new();
    for kind in kinds.versions() {
        for (group, machines) in ties::selected_ties(&kinds, kind) {
            if !group
                .iter()
                .all(|flavor| kinds.is_valid_flavor(kind.first, *flavor))
            {
                continue;
            }
            let rows = group
                .iter()
                .filter_map(|index| kind.first.flavors.get(*index))
                .collect();
            found
                .entry((rows, machines))
                .or_default()
                .extend(kind.all.iter().map(|version| (*version, group)));
        }
    }
    for ((_, machines), mut found) in found {
        found.sort_by_key(|(version, _)| version.version.at());
        let (Some((version, group)), machines) = (found.first(), kinds.machines_of(&machines))
        else {
            continue;
        };
        let versions: Vec<_> = found.iter().map(|(version, _)| *version).collect();
        reporter.report(report(view, version, group, &versions, &machines));
    }
}

fn report(
    view: &ProfileView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    group: &[usize],
    versions: &[&IndexedImageVersion<'_, '_>],
    machines: &[&IndexedMachineType<'_, '_>],
) -> FindingBuilder {
    let (first, others) = group
        .split_first()
        .map_or((0, group), |(first, others)| (*first, others));
    let last = others.last().copied().unwrap_or(first);
    let message = format!(
        "{} of {} have the same values and are equally compatible with {}. The API server \
         accepts this, but Gardener cannot choose between the flavors, so machine creation fails",
        names::flavors(group),
        names::versions(versions),
        names::machine_types(machines),
    );
    let mut report = FindingBuilder::new(
        names::flavor_span(version, last),
        names::flavor_path(version, last),
        message,
    )
    .also(
        names::flavor_span(version, first),
        "this flavor has the same values after defaulting",
    )
    .help(
        "add the capability that distinguishes the provider images (define it in \
         `spec.machineCapabilities` if needed), or keep only one flavor. Reordering the flavors \
         does not help",
    );
    if let Some(machine) = machines.first() {
        report = report.also(
            machine.machine_type.name.span,
            "this machine type matches both flavors",
        );
    }
    report.also(
        view.profile.machine_capabilities.span,
        "no defined capability distinguishes the flavors",
    )
}
