use std::collections::BTreeMap;

use cpcap_base::finding::Severity;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::matching::IndexedImageVersion;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::{ProfileClasses, VersionClass};
use super::names;
use super::nearest::{self, ClosestMismatch, MismatchKey};

rule! {
    name: "selection/version-without-machine-type",
    summary: "An image version is incompatible with all usable machine types.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Effective(check),
}

/// The closest mismatch, and the versions that share it.
type UnusableVersions<'a> = (ClosestMismatch<'a>, Vec<&'a IndexedImageVersion<'a, 'a>>);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(classes) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    if classes.machines().is_empty() {
        return;
    }
    // Versions that are compatible only with unusable machine types are grouped separately.
    let mut groups: BTreeMap<(Option<&str>, MismatchKey<'_>), UnusableVersions<'_>> =
        BTreeMap::new();
    for class in classes.versions().iter().filter(|class| !has_compatible_machine(&classes, class))
    {
        // Inherited versions are reported on the parent, which also sees the other projects.
        let own: Vec<_> = class
            .members()
            .filter(|version| !names::flavor_span(version, 0).is_elsewhere())
            .collect();
        let Some(&first) = own.first() else { continue };
        let is_valid = (0..class.first.flavors.len())
            .any(|flavor| classes.is_valid_flavor(class.first, flavor));
        let may_be_compatible = |flavor| {
            classes
                .machines()
                .iter()
                .any(|machine| classes.may_be_compatible(machine.first, class.first, flavor))
        };
        let is_valid = is_valid && !(0..class.first.flavors.len()).any(may_be_compatible);
        let machines = classes.machines().iter().map(|machine| machine.first);
        let nearest = ClosestMismatch::find(
            &classes,
            machines,
            &nearest::list_flavors(std::iter::once(first)),
        );
        if is_valid && let Some(nearest) = nearest {
            let compatible =
                |row| classes.unusable().iter().find(|machine| classes.is_compatible(machine, row));
            let unusable = class
                .first
                .flavors
                .iter()
                .find_map(compatible)
                .map(|machine| *machine.machine_type.name);
            groups
                .entry((unusable, nearest.cause()))
                .or_insert_with(|| (nearest, Vec::new()))
                .1
                .extend(own);
        }
    }
    for ((unusable, _), (nearest, mut versions)) in groups {
        versions.stable_sort_by_key(|version| version.version.at());
        reporter.report(report(&classes, &nearest, &versions, unusable));
    }
}

/// Whether any usable machine type is compatible.
fn has_compatible_machine(classes: &ProfileClasses<'_>, version: &VersionClass<'_>) -> bool {
    classes.machines().iter().any(|machine| classes.are_compatible(machine, version))
}

fn report(
    classes: &ProfileClasses<'_>,
    nearest: &ClosestMismatch<'_>,
    versions: &[&IndexedImageVersion<'_, '_>],
    unusable: Option<&str>,
) -> FindingBuilder {
    let version = versions.first().copied().unwrap_or(nearest.version);
    let subject =
        format!("{} support{}", names::format_versions(versions), names::verb_suffix(versions));
    let name = messages::quoted(*nearest.machine.machine_type.name);
    let nearest_text = format!(
        "The closest match is machine type {name}: {}",
        names::describe_conflicts(&nearest.conflicts)
    );
    let (message, help) = match unusable {
        None => (
            format!(
                "{subject} none of the machine types, so no worker pool can use {}. \
                 {nearest_text}",
                if versions.len() == 1 { "it" } else { "them" }
            ),
            "add the intended machine types, correct the version's flavors, or remove the version \
             and its entry in `providerConfig`. Remove an image together with its last version",
        ),
        Some(machine) => (
            format!(
                "{subject} only machine types that are not usable, such as {}, so no new worker \
                 pool can use it",
                messages::quoted(machine)
            ),
            "remove the version together with these machine types, once no worker pool uses them",
        ),
    };
    let mut report =
        FindingBuilder::new(version.version.version().span, names::version_path(version), message)
            .help(help);
    if let Some(clash) = nearest.conflicts.first() {
        report = report
            .also(
                clash.flavor.span,
                format!("the flavor requires {}", names::format_values(&clash.flavor)),
            )
            .also(
                clash.machine.span,
                format!("the closest machine type has {}", names::format_values(&clash.machine)),
            );
        report = classes.label_definition(report, clash.capability);
    }
    if unusable.is_some() { report.severity(Severity::Note) } else { report }
}
