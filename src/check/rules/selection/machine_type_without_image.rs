use std::collections::BTreeMap;

use crate::check::rules::{FindingBuilder, ProfileView, Reporter};
use crate::gardener::matching::IndexedMachineType;

use super::classes::{EquivalenceClass, ProfileClasses};
use super::names;
use super::nearest::{self, ClosestMismatch, MismatchKey};

rule!(
    "selection/machine-type-without-image",
    Selection,
    Warning,
    Effective(check),
    "A usable machine type has no compatible image version."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) = ProfileClasses::with_vocabulary(view).filter(ProfileClasses::are_complete)
    else {
        return;
    };
    let mut found: BTreeMap<MismatchKey<'_>, (ClosestMismatch<'_>, Vec<usize>)> = BTreeMap::new();
    for machine in kinds
        .machines()
        .iter()
        .filter(|machine| kinds.is_valid(&machine.first.machine_type.capabilities))
    {
        if has_compatible_version(&kinds, machine) {
            continue;
        }
        let versions = kinds.versions().iter().map(|kind| kind.first);
        if let Some(nearest) = ClosestMismatch::find(
            &kinds,
            std::iter::once(machine.first),
            &nearest::flavors(versions),
        ) {
            found
                .entry(nearest.cause())
                .or_insert_with(|| (nearest, Vec::new()))
                .1
                .push(machine.class);
        }
    }
    for (nearest, classes) in found.into_values() {
        reporter.report(report(&kinds, &nearest, &kinds.machines_of(&classes)));
    }
}

/// Whether any version is compatible, or might be once validation errors are fixed.
fn has_compatible_version(
    kinds: &ProfileClasses<'_>,
    machine: &EquivalenceClass<&IndexedMachineType<'_, '_>>,
) -> bool {
    kinds.versions().iter().any(|version| {
        let may_be_compatible =
            |flavor| kinds.may_be_compatible(machine.first, version.first, flavor);
        kinds
            .matcher
            .answer_of_classes(machine.class, version.class)
            .compatible
            || (0..version.first.flavors.len()).any(may_be_compatible)
    })
}

fn report(
    kinds: &ProfileClasses<'_>,
    nearest: &ClosestMismatch<'_>,
    machines: &[&IndexedMachineType<'_, '_>],
) -> FindingBuilder {
    let machine = machines.first().copied().unwrap_or(nearest.machine);
    let message = format!(
        "no image version is compatible with {}, so the API server rejects every worker pool that \
         uses {}. The closest match is {} of {}: {}",
        names::machine_types(machines),
        if machines.len() == 1 { "it" } else { "them" },
        names::flavor(nearest.flavor),
        names::versions(&[nearest.version]),
        names::clashes(&nearest.clashes),
    );
    let mut report = FindingBuilder::new(
        machine.machine_type.name.span,
        names::machine_path(machine, kinds.matcher.machines()),
        message,
    )
    .help(
        "add a compatible flavor to an image, correct the machine type's capabilities, or set \
         `usable: false` until an image exists. Omitting a capability is the same as listing all \
          of its values",
    );
    if let Some(clash) = nearest.clashes.first() {
        report = report
            .also(
                clash.machine.span,
                format!("the machine type has {}", names::list(&clash.machine)),
            )
            .also(
                clash.flavor.span,
                format!("the flavor requires {}", names::list(&clash.flavor)),
            );
        if let Some(definition) = kinds.matcher.vocabulary().get(clash.capability) {
            report = report.also(definition.name.span, "the capability is defined here");
        }
    }
    report
}
