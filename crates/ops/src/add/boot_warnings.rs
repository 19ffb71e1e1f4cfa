//! Finds the machine types that a published image does not boot on. Without a capability for the
//! publisher's facts, the profile cannot record them, so no later command can.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_analysis::uses::EntryKey;
use cpcap_base::grouping::group_by_key;
use cpcap_base::hardware_words::{BOOT_MODE, GENERATION};
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::flavor_map::comparison::MappedPair;
use cpcap_gardener::hardware::{BootIndex, HardwareIndex, ImageConflict, Property};
use cpcap_gardener::matching::IndexedMachineType;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use super::release_manifest::BuildFacts;

/// Machine types that Gardener admits on an image, although they may not boot it.
#[derive(Debug)]
pub struct BootWarning {
    /// `None` if the image requires UEFI, and nothing says whether they support it.
    pub conflict: Option<ImageConflict>,
    pub machine_types: Vec<String>,
    /// The Shoots that run some version of the image on these machine types.
    pub shoots: Vec<String>,
}

/// Examines the new version `entry` in the edited `profile` and its projects. `published` has the facts
/// about each provider image, by its reference.
pub(super) fn list_boot_warnings(
    profile: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    published: &HashMap<String, BuildFacts>,
    snapshot: &Snapshot<'_>,
) -> Vec<BootWarning> {
    let family = snapshot.objects().iter().copied().filter(|item| {
        !published.is_empty()
            && snapshot
                .locate_profile(item)
                .is_ok_and(|objects| objects.iter().any(|object| object.is_same_object(profile)))
    });
    let mut found = Vec::new();
    for item in family.clone() {
        let is_edited = item.is_same_object(profile);
        if (is_edited || item.body.profile().is_some_and(|spec| !spec.machine_types.is_empty()))
            && let Some(Ok(effective)) =
                EffectiveProfile::new(item, snapshot.parents(), snapshot.sources)
        {
            found.extend(examine_machine_types(&effective, entry, published, is_edited));
        }
    }
    let warnings = group_by_key(found).into_iter().map(|(conflict, mut machine_types)| {
        let mut names = HashSet::new();
        machine_types.retain(|name| names.insert(name.clone()));
        let shoots = family.clone().filter(|item| {
            item.shoot().is_some_and(|shoot| {
                shoot.workers.iter().any(|pool| {
                    names.contains(*pool.machine_type)
                        && pool.image.is_none_or(|image| *image.name == entry.image)
                })
            })
        });
        BootWarning {
            conflict,
            machine_types,
            shoots: shoots.map(|item| item.object.qualified()).collect(),
        }
    });
    warnings.collect()
}

fn examine_machine_types(
    profile: &EffectiveProfile<'_>,
    entry: EntryKey<'_>,
    published: &HashMap<String, BuildFacts>,
    includes_inherited: bool,
) -> Vec<(Option<ImageConflict>, String)> {
    let indexed = IndexedProfile::new(profile);
    let map = indexed.build_map(profile.regions());
    let hardware = profile.item.hardware(&profile.profile);
    let version = map.matcher.versions().iter().position(|indexed| {
        *indexed.image.name == entry.image && *indexed.version.version() == entry.name
    });
    let machines = map.matcher.machines().iter().enumerate().filter(|(_, machine)| {
        machine.is_usable() && (includes_inherited || !machine.is_inherited())
    });
    let found = machines.filter_map(|(index, machine)| {
        let images = map.list_node_images(MappedPair { machine: index, version: version? });
        let mut references = images.iter().flatten().flat_map(|image| image.artifact.names());
        let facts = references.find_map(|(_, name)| published.get(name))?;
        let conflict = indexed.boot_index.find_conflict(machine, &facts.list());
        let is_unknown = facts.requires_uefi
            && facts.architecture == DEFAULT_ARCHITECTURE
            && !knows_firmware(machine, &hardware, &indexed.boot_index);
        (conflict.is_some() || is_unknown)
            .then(|| (conflict, (*machine.machine_type.name).to_owned()))
    });
    found.collect()
}

fn knows_firmware(
    machine: &IndexedMachineType<'_, '_>,
    hardware: &HardwareIndex<'_>,
    boot_index: &BootIndex,
) -> bool {
    let hardware = hardware.look_up(*machine.machine_type.name);
    [(Property::BootMode, BOOT_MODE.name), (Property::Generation, GENERATION.name)].iter().any(
        |(property, feature)| {
            let meaning = boot_index.images.find_meaning(property);
            hardware.listed_values(feature).is_some()
                || boot_index.limits(machine).facts.iter().any(|fact| fact.property == *property)
                || meaning.is_some_and(|meaning| {
                    !declared_values(&machine.machine_type.capabilities, &meaning.capability)
                        .is_empty()
                })
        },
    )
}
