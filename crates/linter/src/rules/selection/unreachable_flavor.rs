use std::collections::BTreeMap;

use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{Bit, CapabilityRow, SelectionOutcome};
use cpcap_gardener::matching::{IndexedMachineType, ValuesOrigin};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::ProfileClasses;
use super::names;
use super::nearest::ClosestMismatch;
use super::unreached::{UnselectedFlavor, UnselectedReason, unselected_flavors};

rule! {
    name: "selection/unreachable-flavor",
    summary: "A flavor is never selected for any machine type.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Unused,
    check: Effective(check),
}

/// Comes last in the help, because worker pools may depend on the flavor.
const REMOVE: &str = "Remove the flavor and its `providerConfig` entry only if no machine type \
    should get it";

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(classes) = ProfileClasses::without_workers(view) else {
        return;
    };
    let mut by_cause: BTreeMap<UnselectedReason<'_>, Vec<UnselectedFlavor<'_>>> = BTreeMap::new();
    for class in classes.versions() {
        for (cause, flavor, winner) in unselected_flavors(&classes, class) {
            // Inherited flavors are reported on the parent, since a child cannot change them.
            let own = class
                .members()
                .filter(|version| !names::flavor_span(version, flavor).is_elsewhere());
            by_cause.entry(cause).or_default().extend(own.map(|version| UnselectedFlavor {
                version,
                flavor,
                winner,
            }));
        }
    }
    for (cause, mut unselected) in by_cause {
        unselected.stable_sort_by_key(|entry| (entry.version.version.at(), entry.flavor));
        if let Some(first) = unselected.first().copied() {
            reporter.report(match cause {
                UnselectedReason::Outranked(..) => {
                    report_never_preferred(&classes, first, &unselected)
                }
                UnselectedReason::Value(capability, values) => {
                    report_incompatible(&classes, first, &unselected, Some((capability, &values)))
                }
                UnselectedReason::OnlyUnusable(machine) => {
                    report_only_unusable(&classes, first, &unselected, machine)
                }
                UnselectedReason::Combination(_) => {
                    report_incompatible(&classes, first, &unselected, None)
                }
            });
        }
    }
}

fn describe_flavors(classes: &ProfileClasses<'_>, unselected: &[UnselectedFlavor<'_>]) -> String {
    let Some((first, rest)) = unselected.split_first() else {
        return String::new();
    };
    let name = format!(
        "{} of {}",
        names::format_flavor(classes.matcher, first.version, first.flavor),
        names::format_versions(&[first.version])
    );
    if rest.is_empty() {
        name
    } else {
        format!("{name} and {}", messages::pluralize(rest.len(), "further flavor"))
    }
}

fn report_only_unusable(
    classes: &ProfileClasses<'_>,
    first: UnselectedFlavor<'_>,
    unselected: &[UnselectedFlavor<'_>],
    machine: &str,
) -> FindingBuilder {
    let message = format!(
        "{} {} selected only for unusable machine types such as {}",
        describe_flavors(classes, unselected),
        if unselected.len() == 1 { "is" } else { "are" },
        messages::quoted(machine)
    );
    names::report_flavor(first.version, first.flavor, message)
        .severity(Severity::Note)
        .help("remove the flavor together with these machine types, once no worker pool uses them")
}

fn report_incompatible(
    classes: &ProfileClasses<'_>,
    first: UnselectedFlavor<'_>,
    unselected: &[UnselectedFlavor<'_>],
    value: Option<(&str, &[&str])>,
) -> FindingBuilder {
    let UnselectedFlavor { version, flavor, .. } = first;
    let compatible = |machine: &&IndexedMachineType<'_, '_>| {
        version.flavors.get(flavor).is_some_and(|row| classes.is_compatible(machine, row))
    };
    let unusable = classes.unusable().iter().copied().find(compatible);
    let usable = if classes.unusable().is_empty() { "" } else { "usable " };
    let nearest = ClosestMismatch::find(
        classes,
        classes.machines().iter().map(|class| class.first),
        &std::iter::once((version, flavor)),
    );
    let subject = describe_flavors(classes, unselected);
    let verb = if unselected.len() == 1 { "is" } else { "are" };
    let mut message = match value {
        Some((capability, values)) => {
            format!(
                "{subject} {verb} never selected: no {usable}machine type has {} for {}",
                messages::quoted_list(values.iter().copied()),
                messages::quoted(capability)
            )
        }
        None => {
            let closest = nearest.as_ref().map_or_else(String::new, |nearest| {
                let name = messages::quoted(*nearest.machine.machine_type.name);
                format!(
                    ". The closest match is {name}: {}",
                    names::describe_conflicts(&nearest.conflicts)
                )
            });
            format!(
                "{subject} {verb} never selected: no {usable}machine type is compatible{closest}"
            )
        }
    };
    let mut help = "add the intended machine types, or remove the flavor and its entry in \
        `providerConfig`";
    if let Some(unusable) = unusable {
        message.push_str(&format!(
            ". Only unusable machine types such as {} are compatible",
            messages::quoted(*unusable.machine_type.name)
        ));
        help = "remove the flavor together with these machine types, once no worker pool uses them";
    }
    // Images come with flavors for machine types that not every landscape offers.
    let report = names::report_flavor(version, flavor, message).severity(Severity::Note).help(help);
    let Some(clash) = nearest.as_ref().and_then(|nearest| nearest.conflicts.first()) else {
        return report;
    };
    let label = format!("the closest machine type has {}", names::format_values(&clash.machine));
    classes.label_definition(report.also(clash.machine.span, label), clash.capability)
}

fn report_never_preferred<'a>(
    classes: &ProfileClasses<'a>,
    first: UnselectedFlavor<'a>,
    unselected: &[UnselectedFlavor<'_>],
) -> FindingBuilder {
    let UnselectedFlavor { version, flavor, winner } = first;
    let winner = winner.unwrap_or_default();
    let deciding = version.flavors.get(winner).zip(version.flavors.get(flavor));
    let deciding =
        deciding.and_then(|(winner, loser)| classes.matcher.layout().deciding(winner, loser));
    let explanation = deciding.map_or_else(String::new, |bit| {
        format!(
            " because its {} capability includes {}",
            messages::quoted(bit.capability),
            messages::quoted(bit.value),
        )
    });
    let message = Message::new(format!(
        "{} {} never selected",
        describe_flavors(classes, unselected),
        if unselected.len() == 1 { "is" } else { "are" },
    ))
    .summarize(format!(
        "{} of {} is never selected",
        names::format_flavor(classes.matcher, version, flavor),
        messages::image_version(*version.image.name, *version.version.version()),
    ))
    .append(format!(
        ": {}. For example, {} ranks higher{explanation}",
        messages::flavors::NEVER_PREFERRED,
        names::format_flavor(classes.matcher, version, winner),
    ));
    let help = suggest_omitted_value(classes, first, deciding.map(|bit| bit.capability))
        .unwrap_or_else(|| format!("{}. {REMOVE}", suggest_selection(classes, first, deciding)));
    let mut report = names::report_flavor(version, flavor, message)
        .also(names::flavor_span(version, winner), "this flavor is preferred")
        .help(help);
    let compatible = version.flavors.get(flavor).and_then(|row| {
        classes.machines().iter().find(|machine| classes.is_compatible(machine.first, row))
    });
    if let Some(machine) = compatible {
        report = report
            .also(machine.first.machine_type.name.span, "this machine type matches both flavors");
    }
    if let Some(definition) =
        deciding.and_then(|bit| classes.matcher.vocabulary().get(bit.capability))
    {
        report = report.also(definition.values_at, "the order of preference is defined here");
    }
    report
}

/// Returns the advice that makes some machine type select the unused flavor. `deciding` is the value
/// by which the preferred flavor wins.
fn suggest_selection<'a>(
    classes: &ProfileClasses<'a>,
    unused: UnselectedFlavor<'a>,
    deciding: Option<Bit<'a>>,
) -> String {
    let layout = classes.matcher.layout();
    let flavors = &unused.version.flavors;
    let unselected = &flavors[unused.flavor];
    let preferred = &flavors[unused.winner.unwrap_or_default()];
    let Some(exclusive) = layout.deciding(unselected, preferred) else {
        return "restrict the preferred flavor, and the machine types if necessary, so that some \
                machine type matches only this flavor"
            .to_owned();
    };
    let capability = messages::quoted(exclusive.capability);
    let value = messages::quoted(exclusive.value);
    let restriction =
        format!("set {capability} to {value} on the machine types that need this flavor");
    // A NamespacedCloudProfile cannot change its parent's order.
    let definition = classes.matcher.vocabulary().get(exclusive.capability);
    let is_editable = definition.is_some_and(|definition| !definition.values_at.is_elsewhere());
    match deciding.filter(|deciding| deciding.capability == exclusive.capability) {
        Some(deciding)
            if is_editable && is_fixed_by_order(classes, unused, exclusive, deciding) =>
        {
            format!(
                "list {value} before {} in `spec.machineCapabilities`, or {restriction}",
                messages::quoted(deciding.value)
            )
        }
        _ => restriction,
    }
}

/// Whether moving the value `promoted` before `demoted` gets the unused flavor selected, without
/// leaving another flavor of the version unused instead.
fn is_fixed_by_order<'a>(
    classes: &ProfileClasses<'a>,
    unused: UnselectedFlavor<'a>,
    promoted: Bit<'a>,
    demoted: Bit<'a>,
) -> bool {
    let layout = classes.matcher.layout();
    let mut order: Vec<_> = layout.bits().collect();
    let find = |wanted| order.iter().position(|(_, bit)| *bit == wanted);
    let Some((start, end)) = find(demoted).zip(find(promoted)).filter(|(start, end)| start < end)
    else {
        return false;
    };
    order[start..=end].rotate_right(1);
    let flavors = &unused.version.flavors;
    let rank = |row: &CapabilityRow<'_>| -> Vec<bool> {
        order.iter().map(|(position, _)| row.has(*position)).collect()
    };
    let ranks: Vec<_> = flavors.iter().map(rank).collect();
    let mut required = vec![unused.flavor];
    let mut selected = Vec::new();
    for machine in classes.machines() {
        let answer = classes.matcher.answer_of_classes(machine.id, unused.version.class);
        if let SelectionOutcome::One(flavor) = answer.selected {
            required.push(flavor);
        }
        let compatible = (0..flavors.len())
            .filter(|index| classes.is_compatible(machine.first, &flavors[*index]));
        selected.extend(compatible.max_by_key(|index| &ranks[*index]));
    }
    required.iter().all(|flavor| selected.contains(flavor))
}

/// Returns the advice for a preferred flavor that omits a capability that the unused one restricts.
fn suggest_omitted_value(
    classes: &ProfileClasses<'_>,
    unused: UnselectedFlavor<'_>,
    deciding: Option<&str>,
) -> Option<String> {
    let winner = unused.winner?;
    let flavors = &unused.version.version.capability_flavors;
    let preferred = &flavors.get(winner)?.capabilities;
    let unselected = &flavors.get(unused.flavor)?.capabilities;
    let declared = unselected.iter().map(|capability| *capability.name);
    deciding.into_iter().chain(declared).find_map(|name| {
        let mut claimed = classes.matcher.flavor_values(preferred, name);
        let stated = classes.matcher.flavor_values(unselected, name).values;
        claimed.values.retain(|value| !stated.contains(value));
        (claimed.origin == ValuesOrigin::Defaulted && !claimed.values.is_empty()).then(|| {
            format!(
                "set {} in {} to what its image supports, such as {}. That flavor omits the \
                 capability, so it claims every value. Remove the unused flavor only if the \
                 preferred image supports all of them",
                messages::quoted(name),
                names::format_flavor(classes.matcher, unused.version, winner),
                messages::quoted(claimed.values[0])
            )
        })
    })
}
