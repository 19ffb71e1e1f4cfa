use cpcap_analysis::messages::quoted;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_gardener::matching::IndexedMachineType;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

use super::classes::{MachineClass, ProfileClasses};
use super::names;
use super::nearest::{self, ClosestMismatch};
use super::projects::exclude_projects;

rule! {
    name: "selection/machine-type-without-image",
    summary: "A usable machine type has no compatible image version.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(classes) = ProfileClasses::with_vocabulary(view).filter(ProfileClasses::are_complete)
    else {
        return;
    };
    let mut mismatches = Vec::new();
    for machine in classes
        .machines()
        .iter()
        .filter(|machine| classes.is_valid(&machine.first.machine_type.capabilities))
    {
        if has_compatible_version(&classes, machine) {
            continue;
        }
        let versions = classes.versions().iter().map(|class| class.first);
        if let Some(nearest) = ClosestMismatch::find(
            &classes,
            std::iter::once(machine.first),
            &nearest::list_flavors(versions),
        ) {
            mismatches.push((nearest.cause(), (nearest, machine.id)));
        }
    }
    for (_, group) in group_by_key(mismatches) {
        let machine_classes: Vec<_> = group.iter().map(|(_, id)| *id).collect();
        reporter.report(report(&classes, &group[0].0, &classes.machines_of(&machine_classes)));
    }
}

/// Whether any version is compatible, or might be once validation errors are fixed.
fn has_compatible_version(classes: &ProfileClasses<'_>, machine: &MachineClass<'_>) -> bool {
    classes.versions().iter().any(|version| {
        let may_be_compatible =
            |flavor| classes.may_be_compatible(machine.first, version.first, flavor);
        classes.are_compatible(machine, version)
            || (0..version.first.flavors.len()).any(may_be_compatible)
    })
}

fn report(
    classes: &ProfileClasses<'_>,
    nearest: &ClosestMismatch<'_>,
    machines: &[&IndexedMachineType<'_, '_>],
) -> FindingBuilder {
    let machine = machines.first().copied().unwrap_or(nearest.machine);
    let message = format!(
        "no image version is compatible with {}, so the API server rejects every worker pool that \
         uses {}. The closest match is {} of {}: {}",
        names::format_machine_types(machines),
        if machines.len() == 1 { "it" } else { "them" },
        names::format_flavor(classes.matcher, nearest.version, nearest.flavor),
        names::format_versions(&[nearest.version]),
        names::describe_conflicts(&nearest.conflicts),
    );
    let summary =
        format!("no image version is compatible with {}", names::format_machine_types(machines));
    let mut report = names::report_machine_type(machine, classes.matcher.machines(), message)
        .members(machines.iter().map(|machine| *machine.machine_type.name))
        .summary(summary)
        .help(
            "add a compatible flavor to an image, correct the machine type's capabilities, or set \
         `usable: false` until an image exists. Omitting a capability is the same as listing all \
         of its values",
        );
    if let Some(clash) = nearest.conflicts.first() {
        report = report
            .also(
                clash.machine.span,
                format!("the machine type has {}", names::format_values(&clash.machine)),
            )
            .also(
                clash.flavor.span,
                format!("the flavor requires {}", names::format_values(&clash.flavor)),
            );
        report = classes.label_definition(report, clash.capability);
    }
    report
}

/// Reports a project's machine type from which an edit of the parent takes the last version.
pub fn report_loss(span: Span, path: FieldPath, name: &str) -> FindingBuilder {
    let summary = format!("no image version is compatible with machine type {}", quoted(name));
    let message =
        format!("after the edit of the parent, {summary}, so no new worker pool can use it");
    FindingBuilder::new(span, path, message).summary(summary).help(
        "keep a version with a compatible flavor, or ask the project to retire the machine type",
    )
}
