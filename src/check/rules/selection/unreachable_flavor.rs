use std::collections::BTreeMap;

use crate::base::finding::Severity;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
use crate::gardener::matching::IndexedMachineType;

use super::classes::ProfileClasses;
use super::names;
use super::nearest::ClosestMismatch;
use super::unreached::{UnselectedFlavor, UnselectedReason, unselected_flavors};

rule!(
    "selection/unreachable-flavor",
    Selection,
    Warning,
    Effective(check),
    "A flavor is never selected for any machine type."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) =
        ProfileClasses::with_vocabulary(view).map(|kinds| kinds.without_workers(view))
    else {
        return;
    };
    let mut found: BTreeMap<UnselectedReason<'_>, Vec<UnselectedFlavor<'_>>> = BTreeMap::new();
    for kind in kinds.versions() {
        for (cause, flavor, winner) in unselected_flavors(&kinds, kind) {
            // Inherited flavors are reported on the parent, since a child cannot change them.
            let own = kind
                .all
                .iter()
                .filter(|version| !names::flavor_span(version, flavor).is_elsewhere());
            found
                .entry(cause)
                .or_default()
                .extend(own.map(|version| UnselectedFlavor {
                    version,
                    flavor,
                    winner,
                }));
        }
    }
    for (cause, mut found) in found {
        found.sort_by_key(|unreached| (unreached.version.version.at(), unreached.flavor));
        if let Some(first) = found.first().copied() {
            reporter.report(match cause {
                UnselectedReason::Beaten(..) => report_never_preferred(&kinds, first, &found),
                UnselectedReason::Value(capability, values) => {
                    report_incompatible(&kinds, first, &found, Some((capability, &values)))
                }
                UnselectedReason::Combination(_) => {
                    report_incompatible(&kinds, first, &found, None)
                }
            });
        }
    }
}

fn describe_flavors(found: &[UnselectedFlavor<'_>]) -> String {
    let Some((first, rest)) = found.split_first() else {
        return String::new();
    };
    let name = format!(
        "{} of {}",
        names::flavor(first.flavor),
        names::versions(&[first.version])
    );
    if rest.is_empty() {
        name
    } else {
        format!(
            "{name} and {}",
            messages::pluralize(rest.len(), "further flavor")
        )
    }
}

fn report_incompatible(
    kinds: &ProfileClasses<'_>,
    first: UnselectedFlavor<'_>,
    found: &[UnselectedFlavor<'_>],
    value: Option<(&str, &[&str])>,
) -> FindingBuilder {
    let UnselectedFlavor {
        version, flavor, ..
    } = first;
    let compatible = |machine: &&IndexedMachineType<'_, '_>| {
        version
            .flavors
            .get(flavor)
            .is_some_and(|row| kinds.is_compatible(machine, row))
    };
    let unusable = kinds.unusable().iter().copied().find(compatible);
    let usable = if kinds.unusable().is_empty() {
        ""
    } else {
        "usable "
    };
    let nearest = ClosestMismatch::find(
        kinds,
        kinds.machines().iter().map(|kind| kind.first),
        &std::iter::once((version, flavor)),
    );
    let (subject, verb) = (
        describe_flavors(found),
        if found.len() == 1 { "is" } else { "are" },
    );
    let mut message = match value {
        Some((capability, values)) => {
            format!(
                "{subject} {verb} never selected: no {usable}machine type has {} for {}",
                messages::quoted_list(values.iter().copied()),
                messages::quoted(capability)
            )
        }
        None => {
            let why = nearest.as_ref().map_or_else(String::new, |nearest| {
                let name = messages::quoted(*nearest.machine.machine_type.name);
                format!(
                    ". The closest match is {name}: {}",
                    names::clashes(&nearest.clashes)
                )
            });
            format!("{subject} {verb} never selected: no {usable}machine type is compatible{why}")
        }
    };
    let mut help = "add the intended machine types, or remove the flavor and its entry in \
        `providerConfig`";
    let span = names::flavor_span(version, flavor);
    let report = |message: String, help: &str| {
        let mut report =
            FindingBuilder::new(span, names::flavor_path(version, flavor), message).help(help);
        // Images come with flavors for machine types that not every landscape offers.
        report = report.severity(Severity::Note);
        for clash in nearest
            .iter()
            .flat_map(|nearest| nearest.clashes.iter().take(1))
        {
            report = report.also(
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
        report
    };
    if let Some(unusable) = unusable {
        message.push_str(&format!(
            ". Only unusable machine types such as {} are compatible",
            messages::quoted(*unusable.machine_type.name)
        ));
        help = "remove the flavor together with these machine types, once no worker pool uses them";
        return report(message, help);
    }
    report(message, help)
}

fn report_never_preferred(
    kinds: &ProfileClasses<'_>,
    first: UnselectedFlavor<'_>,
    found: &[UnselectedFlavor<'_>],
) -> FindingBuilder {
    let UnselectedFlavor {
        version,
        flavor,
        winner,
    } = first;
    let winner = winner.unwrap_or_default();
    let deciding = version.flavors.get(winner).zip(version.flavors.get(flavor));
    let deciding =
        deciding.and_then(|(winner, loser)| kinds.matcher.layout().deciding(winner, loser));
    let because = deciding.map_or_else(String::new, |bit| {
        format!(
            " because its {} capability includes {}",
            messages::quoted(bit.capability),
            messages::quoted(bit.value),
        )
    });
    let message = format!(
        "{} {} never selected: {}. For example, {} ranks higher{because}",
        describe_flavors(found),
        if found.len() == 1 { "is" } else { "are" },
        messages::artifacts::NEVER_PREFERRED,
        names::flavor(winner),
    );
    let mut report = FindingBuilder::new(
        names::flavor_span(version, flavor),
        names::flavor_path(version, flavor),
        message,
    )
    .also(
        names::flavor_span(version, winner),
        "this flavor is preferred",
    )
    .help(
        "remove the unused flavor and its `providerConfig` entry. To use this flavor instead, \
         restrict the preferred flavor so that it matches fewer machine types",
    );
    let compatible = version.flavors.get(flavor).and_then(|row| {
        kinds
            .machines()
            .iter()
            .find(|machine| kinds.is_compatible(machine.first, row))
    });
    if let Some(machine) = compatible {
        report = report.also(
            machine.first.machine_type.name.span,
            "this machine type matches both flavors",
        );
    }
    if let Some(definition) =
        deciding.and_then(|bit| kinds.matcher.vocabulary().get(bit.capability))
    {
        report = report.also(
            definition.values_at,
            "the order of preference is defined here",
        );
    }
    report
}
