use std::collections::HashMap;

use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{ARCHITECTURE, CapabilityRow};
use cpcap_gardener::flavor_map::families::{Families, Kinship, MachineResult, has_gpus};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use cpcap_gardener::node_setup::ACCELERATED_NETWORKING;
use cpcap_gardener::provider::azure::NETWORKING;

use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, paths};

use super::classes::{ProfileClasses, classify_version};
use super::names;

rule! {
    name: "selection/omitted-capability",
    summary: "A machine type omits a capability that comparable types set, and therefore gets a different image or networking.",
    since: "1.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
    sizes: [Cpu, Gpu],
}

/// Without relatives, a machine type is compared with unrelated ones only if so many of them set the
/// capability for each one that omits it.
const SETTERS_PER_OMISSION: usize = 4;

/// Machine types that the omitting one is compared with.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Peers<'a> {
    /// The ID of a group of relatives.
    Relatives(usize),
    /// All with this architecture that do, or do not, have GPUs.
    Hardware(Option<&'a str>, bool),
}

/// What an omission does to a class of machine types.
#[derive(Clone)]
struct Omission<'a> {
    /// The comparable machine types that have the most common values.
    examples: Vec<&'a IndexedMachineType<'a, 'a>>,
    version: &'a IndexedImageVersion<'a, 'a>,
    actual: MachineResult<'a>,
    /// The result with the values of the `examples`.
    expected: MachineResult<'a>,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(matcher) = view.matcher else {
        return;
    };
    let candidates = list_omissions(matcher);
    if candidates.is_empty() {
        return;
    }
    let Some(classes) = ProfileClasses::without_workers(view) else {
        return;
    };
    let families = Families::new(matcher);
    let hardware = view.item.hardware(view.profile);
    let is_supported = |version: &&IndexedImageVersion<'_, '_>| {
        classify_version(view, version) == Classification::Supported
    };
    let examples = classes
        .versions()
        .iter()
        .map(|class| class.members().find(is_supported).unwrap_or(class.first));
    let mut versions: Vec<_> = examples.collect();
    versions.stable_sort_by_key(|version| !is_supported(version));
    let mut omitters: HashMap<usize, usize> = HashMap::new();
    for (_, capability) in &candidates {
        *omitters.entry(*capability).or_default() += 1;
    }
    let mut known = HashMap::new();
    let omissions = candidates.into_iter().filter_map(|(index, capability)| {
        let machine = &matcher.machines()[index];
        if hardware
            .look_up(*machine.machine_type.name)
            .capability(matcher.layout().name(capability))
            .is_some()
        {
            return None;
        }
        // A family that is alone in omitting a capability is compared with the other types.
        let family = families.list_groups(index).next();
        let is_alone = family.is_some_and(|(_, _, members)| {
            let name = matcher.layout().name(capability);
            members.len() >= omitters[&capability]
                && members.iter().all(|member| omits(&matcher.machines()[*member], name))
        });
        let relatives = if is_alone { None } else { family };
        // Newer generations have gained accelerated networking.
        if matcher.layout().name(capability) == NETWORKING
            && relatives.is_some_and(|(kinship, ..)| kinship == Kinship::Family)
        {
            return None;
        }
        // Older generations often restrict a capability that newer ones rightly omit.
        if relatives.is_some_and(|(kinship, ..)| kinship == Kinship::Family)
            && omitters[&capability] * SETTERS_PER_OMISSION > matcher.machines().len()
        {
            return None;
        }
        let peers = match relatives {
            Some((_, id, _)) => Peers::Relatives(id),
            None => Peers::Hardware(machine.architecture, has_gpus(machine)),
        };
        let key = (peers, machine.class, capability);
        let omission = known.entry(key).or_insert_with(|| {
            let members = relatives.map(|(_, _, members)| members);
            find_omission(&classes, &versions, machine, capability, members, is_alone)
        });
        let omission = omission.as_ref()?;
        let first_example = *omission.examples[0].machine_type.name;
        Some(((capability, machine.class, first_example), (index, omission.clone())))
    });
    for ((capability, ..), members) in group_by_key(omissions) {
        let indices: Vec<usize> = members.iter().map(|(index, _)| *index).collect();
        reporter.report(report(matcher, &indices, capability, &members[0].1));
    }
}

/// Returns each of the profile's own machine types with the capabilities that it omits, provided that
/// some other type sets them and some flavor, or the networking, depends on them.
fn list_omissions(matcher: &Matcher<'_, '_>) -> Vec<(usize, usize)> {
    let layout = matcher.layout();
    let unrestricted = layout.machine_row(&Vec::new());
    let mut is_set = vec![false; layout.capabilities()];
    let mut is_used = is_set.clone();
    for class in matcher.machine_class_ids() {
        for capability in layout.differing(&matcher.representative(class).row, &unrestricted) {
            is_set[capability] = layout.name(capability) != ARCHITECTURE;
        }
    }
    for row in matcher.list_distinct_flavors() {
        for capability in layout.differing(row, &unrestricted) {
            is_used[capability] = true;
        }
    }
    let relevant: Vec<usize> = (0..layout.capabilities())
        .filter(|index| is_set[*index] && (is_used[*index] || layout.name(*index) == NETWORKING))
        .collect();
    let mut omissions = Vec::new();
    for (index, machine) in matcher.machines().iter().enumerate() {
        if machine.is_usable() && !machine.is_inherited() {
            let omitted =
                relevant.iter().filter(|capability| omits(machine, layout.name(**capability)));
            omissions.extend(omitted.map(|capability| (index, *capability)));
        }
    }
    omissions
}

fn omits(machine: &IndexedMachineType<'_, '_>, capability: &str) -> bool {
    machine.machine_type.capabilities.iter().all(|written| *written.name != capability)
}

/// Finds a version in which the machine type gets a result that it would not get with the values of any
/// of its `relatives`, or with those of most machine types if it has no relatives.
fn find_omission<'a>(
    classes: &ProfileClasses<'a>,
    versions: &[&'a IndexedImageVersion<'a, 'a>],
    machine: &IndexedMachineType<'a, 'a>,
    capability: usize,
    relatives: Option<&[usize]>,
    is_alone: bool,
) -> Option<Omission<'a>> {
    let matcher = classes.matcher;
    let layout = matcher.layout();
    let machines = matcher.machines();
    let peers: Vec<_> = match relatives {
        Some(indices) => indices.iter().map(|index| &machines[*index]).collect(),
        None => machines
            .iter()
            .filter(|other| {
                other.architecture == machine.architecture && has_gpus(other) == has_gpus(machine)
            })
            .collect(),
    };
    let (omitters, setters): (Vec<_>, Vec<_>) =
        peers.iter().copied().partition(|other| omits(other, layout.name(capability)));
    let needed = match relatives {
        Some(_) => omitters.len(),
        None if is_alone => omitters.len().max(SETTERS_PER_OMISSION),
        None => omitters.len() * SETTERS_PER_OMISSION,
    };
    // A misspelled capability or value is an error of its own.
    let is_valid =
        |other: &IndexedMachineType<'_, '_>| classes.is_valid(&other.machine_type.capabilities);
    if setters.len() < needed || !is_valid(machine) || !setters.iter().all(|other| is_valid(other))
    {
        return None;
    }
    let restrict =
        |other: &IndexedMachineType<'_, 'a>| layout.replace(&machine.row, capability, &other.row);
    let mut alternatives: Vec<(CapabilityRow<'a>, Vec<_>)> =
        group_by_key(setters.into_iter().map(|other| (restrict(other), other)));
    let common = (0..alternatives.len()).rev().max_by_key(|index| alternatives[*index].1.len())?;
    alternatives.swap(0, common);
    if relatives.is_none() {
        alternatives.truncate(usize::from(2 * alternatives[0].1.len() > peers.len()));
    }
    let (first, examples) = alternatives.first()?;
    versions.iter().copied().find_map(|version| {
        let actual = MachineResult::new(matcher, machine, version);
        let result = |row| MachineResult::for_capabilities(matcher, machine, row, version);
        let differs = actual.is_compatible()
            // Unrelated types prove nothing if their values lead to no flavor.
            && (relatives.is_some() || result(first).is_compatible())
            && alternatives.iter().all(|(row, _)| result(row) != actual);
        differs.then(|| Omission {
            examples: examples.clone(),
            version,
            actual,
            expected: result(first),
        })
    })
}

fn report<'a>(
    matcher: &Matcher<'a, 'a>,
    indices: &[usize],
    capability: usize,
    omission: &Omission<'a>,
) -> FindingBuilder {
    let Omission { examples, version, actual, expected } = omission;
    let machines: Vec<_> = indices.iter().map(|index| &matcher.machines()[*index]).collect();
    let name = matcher.layout().name(capability);
    let quoted = messages::quoted(name);
    let values = matcher.values(&examples[0].machine_type.capabilities, name);
    let suffix = names::verb_suffix(&machines);
    let alternative = match expected.name(matcher, version) {
        Some(flavor) => format!("instead of {}", messages::quoted(flavor)),
        None => "although that version has no flavor for such machines".to_owned(),
    };
    let version_name = messages::image_version(*version.image.name, *version.version.version());
    let effect = if actual.image == expected.image {
        format!("{ACCELERATED_NETWORKING} with {version_name}")
    } else {
        format!(
            "the flavor {} of {version_name} {alternative}",
            messages::quoted(actual.name(matcher, version).unwrap_or_default())
        )
    };
    let short_effect = match actual.name(matcher, version) {
        Some(flavor) if actual.image != expected.image => format!("the flavor {flavor}"),
        _ => ACCELERATED_NETWORKING.to_owned(),
    };
    let summary = format!(
        "{} omit{suffix} {quoted}, and so get{suffix} {short_effect}",
        names::format_machine_types(&machines),
    );
    let message = Message::new(format!(
        "{} omit{suffix} {quoted}, and therefore get{suffix} {effect}",
        names::format_machine_types(&machines),
    ))
    .explain(format!(
        "The comparable {} set{} it to {}",
        names::format_machine_types(examples),
        names::verb_suffix(examples),
        names::format_values(&values),
    ))
    .summarize(summary);
    let path = FieldPath::from(paths::MACHINE_TYPES.index(indices[0]));
    FindingBuilder::new(machines[0].machine_type.name.span, path, message)
        .value(*machines[0].machine_type.name)
        .also(values.span, "a comparable machine type sets it here")
        .help(format!(
            "set {quoted} to the values that the machines support. A machine type that omits a \
             capability claims every value"
        ))
}
