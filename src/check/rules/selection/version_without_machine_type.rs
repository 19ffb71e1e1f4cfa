use std::collections::BTreeMap;

use crate::base::finding::Severity;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
use crate::gardener::matching::IndexedImageVersion;

use super::classes::{EquivalenceClass, ProfileClasses};
use super::names;
use super::nearest::{self, ClosestMismatch, MismatchKey};

rule!(
    "selection/version-without-machine-type",
    Selection,
    Warning,
    Effective(check),
    "An image version is incompatible with all usable machine types."
);

/// The closest mismatch, and the versions that share it.
type UnusableVersions<'a> = (ClosestMismatch<'a>, Vec<&'a IndexedImageVersion<'a, 'a>>);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    if kinds.machines().is_empty() {
        return;
    }
    // Versions that are compatible only with unusable machine types are grouped separately.
    let mut found: BTreeMap<(Option<&str>, MismatchKey<'_>), UnusableVersions<'_>> =
        BTreeMap::new();
    for kind in kinds
        .versions()
        .iter()
        .filter(|kind| !has_compatible_machine(&kinds, kind))
    {
        let sound =
            (0..kind.first.flavors.len()).any(|flavor| kinds.is_valid_flavor(kind.first, flavor));
        let may_be_compatible = |flavor| {
            kinds
                .machines()
                .iter()
                .any(|machine| kinds.may_be_compatible(machine.first, kind.first, flavor))
        };
        let sound = sound && !(0..kind.first.flavors.len()).any(may_be_compatible);
        let machines = kinds.machines().iter().map(|machine| machine.first);
        let nearest = ClosestMismatch::find(
            &kinds,
            machines,
            &nearest::flavors(std::iter::once(kind.first)),
        );
        if let Some(nearest) = nearest.filter(|_| sound) {
            let compatible = |row| {
                kinds
                    .unusable()
                    .iter()
                    .find(|machine| kinds.is_compatible(machine, row))
            };
            let unusable = kind
                .first
                .flavors
                .iter()
                .find_map(compatible)
                .map(|machine| *machine.machine_type.name);
            found
                .entry((unusable, nearest.cause()))
                .or_insert_with(|| (nearest, Vec::new()))
                .1
                .extend(&kind.all);
        }
    }
    for ((unusable, _), (nearest, mut versions)) in found {
        versions.sort_by_key(|version| version.version.at());
        reporter.report(report(&kinds, &nearest, &versions, unusable));
    }
}

/// Whether any usable machine type is compatible.
fn has_compatible_machine(
    kinds: &ProfileClasses<'_>,
    version: &EquivalenceClass<&IndexedImageVersion<'_, '_>>,
) -> bool {
    kinds.machines().iter().any(|machine| {
        kinds
            .matcher
            .answer_of_classes(machine.class, version.class)
            .compatible
    })
}

fn report(
    kinds: &ProfileClasses<'_>,
    nearest: &ClosestMismatch<'_>,
    versions: &[&IndexedImageVersion<'_, '_>],
    unusable: Option<&str>,
) -> FindingBuilder {
    let version = versions.first().copied().unwrap_or(nearest.version);
    let subject = format!(
        "{} support{}",
        names::versions(versions),
        names::verb(versions)
    );
    let name = messages::quoted(*nearest.machine.machine_type.name);
    let nearest_text = format!(
        "The closest match is machine type {name}: {}",
        names::clashes(&nearest.clashes)
    );
    let (message, help) = match unusable {
        None => (
            format!(
                "{subject} none of the machine types, so no worker pool can use {}. \
                 {nearest_text}",
                if versions.len() == 1 { "it" } else { "them" }
            ),
            "add the intended machine types, correct the version's flavors, or remove the version \
             and its entry in `providerConfig`",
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
    let mut report = FindingBuilder::new(
        version.version.version().span,
        names::version_path(version),
        message,
    )
    .help(help);
    if let Some(clash) = nearest.clashes.first() {
        report = report
            .also(
                clash.flavor.span,
                format!("the flavor requires {}", names::list(&clash.flavor)),
            )
            .also(
                clash.machine.span,
                format!(
                    "the closest machine type has {}",
                    names::list(&clash.machine)
                ),
            );
        if let Some(definition) = kinds.matcher.vocabulary().get(clash.capability) {
            report = report.also(definition.name.span, "the capability is defined here");
        }
    }
    if unusable.is_some() {
        report.severity(Severity::Note)
    } else {
        report
    }
}
