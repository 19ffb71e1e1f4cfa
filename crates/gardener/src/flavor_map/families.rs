//! Finds the relatives of a machine type by its name, and compares what they get.
//!
//! A family has the same name apart from numbers. Some numbers are sizes and others generations, which
//! may well need another image, so the closest relatives are those that differ only in size.

use std::collections::{BTreeSet, HashMap};

use crate::capability::{BitLayout, CapabilityRow, SelectionOutcome, choose_flavor, traits};
use crate::matching::{IndexedImageVersion, IndexedMachineType, Matcher, PairVerdict};
use crate::node_setup::{BootDisk, NodeField, NodeSetup};
use crate::provider::azure::{ACCELERATED, NETWORKING};
use crate::provider::machine_names::MachineName;

/// The sizes below `xlarge`, which is the first one that takes a number.
const SMALL_SIZES: [&str; 6] = ["nano", "micro", "tiny", "small", "medium", "large"];

/// How the machine types of a group are related, most closely first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kinship {
    /// One number differs, and so do the CPUs: `Standard_D4s_v5` and `Standard_D8s_v5`.
    Sizes,
    /// The stem is the same, and only numbers or the word for the size differ: `g2-standard-4` and
    /// `g2-standard-8`, or `m5.large` and `m5.xlarge`.
    Generation,
    /// The stem is the same, and so are the words for hardware: `n2-standard-4` and `n2-highmem-4`.
    Series,
    /// Only numbers differ: `m5.large` and `m6.large`.
    Family,
}

/// The groups of related machine types in a profile.
pub struct Families {
    /// Indices into the matcher's machine types.
    groups: Vec<Vec<usize>>,
    /// The groups of each machine type, most closely related first.
    memberships: Vec<Vec<(Kinship, usize)>>,
    /// The defined capability values in lowercase.
    values: BTreeSet<String>,
    provider: String,
}

impl Families {
    pub fn new(matcher: &Matcher<'_, '_>) -> Self {
        let machines = matcher.machines();
        let values =
            matcher.layout().bits().map(|(_, bit)| bit.value.to_ascii_lowercase()).collect();
        let provider = *matcher.profile().provider_type;
        let mut ids = HashMap::new();
        let mut groups: Vec<Vec<usize>> = Vec::new();
        let mut kinships = Vec::new();
        let mut memberships: Vec<Vec<(Kinship, usize)>> = Vec::new();
        for (index, machine) in machines.iter().enumerate() {
            let keys = list_keys(provider, machine, &values);
            let machine_groups = keys.into_iter().map(|key| {
                let kinship = key.0;
                let id = *ids.entry(key).or_insert_with(|| {
                    groups.push(Vec::new());
                    kinships.push(kinship);
                    groups.len() - 1
                });
                groups[id].push(index);
                (kinship, id)
            });
            memberships.push(machine_groups.collect());
        }
        let meaningful: Vec<bool> = groups
            .iter()
            .zip(kinships)
            .map(|(members, kinship)| is_meaningful(provider, machines, members, kinship))
            .collect();
        for machine_groups in &mut memberships {
            machine_groups.retain(|(_, id)| meaningful[*id]);
        }
        Self { groups, memberships, values, provider: provider.to_owned() }
    }

    pub fn list_hardware_words(&self, machine: &IndexedMachineType<'_, '_>) -> BTreeSet<String> {
        list_hardware_words(
            MachineName::parse(&self.provider, *machine.machine_type.name),
            &self.values,
        )
    }

    /// Returns the groups of a machine type, most closely related first. Each has an ID, and its members
    /// include the machine type itself.
    pub fn list_groups(&self, machine: usize) -> impl Iterator<Item = (Kinship, usize, &[usize])> {
        self.memberships[machine].iter().map(|(kinship, id)| (*kinship, *id, &self.groups[*id][..]))
    }
}

/// Whether the machine types at the indices in `members` are really related in this way.
fn is_meaningful(
    provider: &str,
    machines: &[IndexedMachineType<'_, '_>],
    members: &[usize],
    kinship: Kinship,
) -> bool {
    if members.len() < 2 {
        return false;
    }
    let first = &machines[members[0]];
    match kinship {
        Kinship::Sizes => members.iter().any(|index| !have_same_cpus(&machines[*index], first)),
        // A word without a number that most names start with is the vendor's, such as `Standard`.
        Kinship::Series => {
            MachineName::parse(provider, *first.machine_type.name).stem().contains(is_digit)
                || 2 * members.len() <= machines.len()
        }
        Kinship::Generation | Kinship::Family => true,
    }
}

fn is_digit(character: char) -> bool {
    character.is_ascii_digit()
}

fn have_same_cpus(a: &IndexedMachineType<'_, '_>, b: &IndexedMachineType<'_, '_>) -> bool {
    let count =
        |machine: &IndexedMachineType<'_, '_>| machine.machine_type.cpu.as_ref()?.nano_units();
    count(a) == count(b)
}

/// Whether a machine type has at least one GPU.
pub fn has_gpus(machine: &IndexedMachineType<'_, '_>) -> bool {
    machine.machine_type.gpu.as_ref().is_some_and(|count| count.sign() > 0)
}

/// Returns the words of a name that denote hardware, such as `metal`.
fn list_hardware_words(name: MachineName<'_>, values: &BTreeSet<String>) -> BTreeSet<String> {
    traits::words(name.size).filter(|word| traits::is_trait(word, values)).collect()
}

/// Returns the keys of the groups that a machine type belongs to.
fn list_keys(
    provider: &str,
    machine: &IndexedMachineType<'_, '_>,
    values: &BTreeSet<String>,
) -> Vec<(Kinship, String)> {
    let parsed = MachineName::parse(provider, *machine.machine_type.name);
    let stem = parsed.stem();
    let name = format!("{stem} {}", parsed.size);
    let mut keys = Vec::new();
    let mut start = stem.len();
    while let Some(offset) = name[start..].find(is_digit) {
        let (before, after) = name.split_at(start + offset);
        let after = after.trim_start_matches(is_digit);
        keys.push((Kinship::Sizes, format!("{before}{after}")));
        start = name.len() - after.len();
    }
    // `m5.xlarge` is a size of `m5.2xlarge`.
    keys.push((Kinship::Sizes, name.clone()));
    let word = parsed.size.trim_start_matches(|character: char| character.is_ascii_punctuation());
    let size = if SMALL_SIZES.contains(&word) {
        parsed.size.replace(word, "xlarge")
    } else {
        parsed.size.to_owned()
    };
    keys.push((Kinship::Generation, format!("{stem} {}", size.replace(is_digit, ""))));
    let hardware = list_hardware_words(parsed, values);
    keys.push((Kinship::Series, format!("{stem} {hardware:?} {}", has_gpus(machine))));
    keys.push((Kinship::Family, name.replace(is_digit, "")));
    keys
}

fn supports_acceleration<'t>(layout: &BitLayout<'t>, row: &CapabilityRow<'t>) -> bool {
    layout
        .position(NETWORKING)
        .is_some_and(|networking| layout.values(row, networking).contains(&ACCELERATED))
}

/// What a machine type gets in a version.
pub type MachineResult<'t> = NodeSetup<'t, SelectedFlavor<'t>>;

/// Within one version, equal flavors mean the same image.
#[derive(Clone, Debug, PartialEq)]
pub struct SelectedFlavor<'t> {
    /// `None` if the version is incompatible.
    architecture: Option<&'t str>,
    selection: SelectionOutcome,
}

impl<'t> MachineResult<'t> {
    pub fn new(
        matcher: &Matcher<'_, 't>,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Self {
        Self::for_capabilities(matcher, machine, &machine.row, version)
    }

    /// The result that a machine type would have with the capabilities in `row`.
    pub fn for_capabilities(
        matcher: &Matcher<'_, 't>,
        machine: &IndexedMachineType<'_, 't>,
        row: &CapabilityRow<'t>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Self {
        let layout = matcher.layout();
        let image = if *row != *machine.row && !version.flavors.is_empty() {
            let selection = choose_flavor(layout, row, &version.flavors);
            let architecture =
                if selection == SelectionOutcome::Nothing { None } else { machine.architecture };
            SelectedFlavor { architecture, selection }
        } else if matcher.verdict(machine, version) == PairVerdict::Fits {
            SelectedFlavor {
                architecture: machine.architecture,
                selection: matcher.preferred_flavor(machine, version).clone(),
            }
        } else {
            SelectedFlavor { architecture: None, selection: SelectionOutcome::Nothing }
        };
        let flavor = image.selection.parts().0.map(|index| &version.flavors[index]);
        let accelerated_networking = image.architecture.is_some()
            && flavor.is_none_or(|flavor| supports_acceleration(layout, flavor))
            && supports_acceleration(layout, row);
        let boot_disk = BootDisk::new(*matcher.profile().provider_type, machine.machine_type);
        Self { image, accelerated_networking, boot_disk }
    }

    /// Returns the field in which this may fail although a `relative` works. Slower networking and
    /// another size of volume are ordinary differences between sizes.
    pub fn find_deviation(&self, relative: &Self) -> Option<NodeField> {
        self.find_difference(relative).filter(|field| match field {
            NodeField::Image => true,
            NodeField::AcceleratedNetworking => self.accelerated_networking,
            NodeField::BootDisk => self.boot_disk == BootDisk::Local,
        })
    }

    pub fn is_compatible(&self) -> bool {
        self.image.architecture.is_some()
    }

    /// Names the flavor, or the architecture if the version has no flavors. Returns `None` if the
    /// version is incompatible.
    pub fn name<'m>(
        &self,
        matcher: &'m Matcher<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Option<&'m str> {
        let (selected, tied) = self.image.selection.parts();
        match selected.or(tied.first().copied()) {
            Some(index) => Some(matcher.flavor_name(version, index)),
            None => self.image.architecture,
        }
    }
}
