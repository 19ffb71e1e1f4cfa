//! What the hardware of each machine type needs in order to boot, and its conflicts with an image.
//!
//! A pair does not boot only if there is evidence for both sides of a conflict. A catalog is
//! evidence about every property of a machine type. Its name shows the architecture (`m6g.large`),
//! the host type (`metal`) and, from `_v6` on, Azure's generation. If neither says anything about
//! the architecture, generation, boot mode, disk controller or host type, the type's own
//! `capabilities` count.
//!
//! These conflicts depend on the provider:
//!
//! - Azure: the pool sets `diskControllerType`, to any value, and the image is gen1.
//! - Azure: the profile turns on accelerated networking, but the catalog says that the type has
//!   none.
//! - Azure: a root or data disk is premium, but the type lacks `PremiumIO`.
//! - OpenStack: the type has no `Disk`, and neither the pool's `volume` nor the type's `storage`
//!   gives one.

use std::sync::Arc;

use cpcap_base::hardware_words::ACCELERATION;
use cpcap_base::model::schema::extensions::azure;
use foldhash::HashMap;

use super::images::{ImageDescription, ImageFact, ImageIndex};
use super::properties::{BOOT_PROPERTIES, BootProperty, CapabilityMeaning, Property};
use super::{Authority, Hardware, HardwareIndex};
use crate::capability::{ARCHITECTURES, declared_values};
use crate::matching::{IndexedMachineType, Matcher};
use crate::provider::azure::BASIC;
use crate::provider::machine_names::MachineName;

/// The values of a property that a machine type has and lacks. Nothing is known about other values.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MachineFact {
    pub property: Property,
    pub supported: Vec<String>,
    lacking: Vec<String>,
    /// `None` if only the profile says so.
    pub authority: Option<Authority>,
}

/// A property of which a machine type and an image share no value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ImageConflict {
    pub machine: MachineFact,
    pub image: ImageFact,
}

/// The default describes hardware of which nothing is known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct BootLimits {
    /// Only those that rule out a value. The architecture is here if the profile declares another.
    pub facts: Vec<MachineFact>,
    pub lacks_premium_storage: bool,
    pub lacks_root_disk: bool,
    pub lacks_acceleration: bool,
}

/// The facts about the machine types and images of a profile.
#[derive(Debug)]
pub struct BootIndex {
    /// The distinct limits, starting with the default.
    limits: Vec<BootLimits>,
    /// The position of each machine type's limits, unless it is the default.
    groups: Arc<HashMap<String, usize>>,
    /// The same for all machine types that a project defines.
    own_groups: HashMap<String, usize>,
    /// The names of the catalogs that describe the machine types.
    catalogs: String,
    pub images: ImageIndex,
}

impl BootIndex {
    pub fn new(matcher: &Matcher<'_, '_>, index: &HardwareIndex<'_>) -> Self {
        let images = index.index_images(matcher.profile(), matcher.profile());
        let mut limits = vec![BootLimits::default()];
        let machines = matcher.machines().iter();
        let groups = group_machine_types(machines, index, &images, &mut limits);
        let groups = groups.into_iter().filter(|(_, group)| *group != 0);
        Self {
            limits,
            groups: Arc::new(groups.map(|(name, group)| (name.to_owned(), group)).collect()),
            own_groups: HashMap::default(),
            catalogs: index.name_catalogs(),
            images,
        }
    }

    /// Returns the index of a merged child. Only its own machine types are examined, unless it
    /// changes what is known about the others.
    pub fn extend(&self, child: &Matcher<'_, '_>, index: &HardwareIndex<'_>) -> Self {
        let images = index.index_images(child.profile(), child.profile());
        let catalogs = index.name_catalogs();
        if images.meanings != self.images.meanings || catalogs != self.catalogs {
            return Self::new(child, index);
        }
        let mut limits = self.limits.clone();
        let own = child.machines().iter().filter(|machine| !machine.is_inherited());
        let own_groups = group_machine_types(own, index, &images, &mut limits).into_iter();
        Self {
            limits,
            groups: Arc::clone(&self.groups),
            own_groups: own_groups.map(|(name, group)| (name.to_owned(), group)).collect(),
            catalogs,
            images,
        }
    }

    /// Returns a number that machine types with equal limits share.
    pub fn group(&self, machine: &IndexedMachineType<'_, '_>) -> usize {
        let name = *machine.machine_type.name;
        let own = if machine.is_inherited() { None } else { self.own_groups.get(name) };
        own.or_else(|| self.groups.get(name)).copied().unwrap_or_default()
    }

    pub fn limits(&self, machine: &IndexedMachineType<'_, '_>) -> &BootLimits {
        self.group_limits(self.group(machine))
    }

    pub(crate) fn group_limits(&self, group: usize) -> &BootLimits {
        &self.limits[group]
    }

    /// Reads only those facts of an image that can conflict with a machine type.
    pub(crate) fn list_relevant_facts(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        image: &ImageDescription<'_>,
    ) -> Vec<ImageFact> {
        let facts = &self.limits(machine).facts;
        self.images.select_facts(image, &|property| {
            *property == Property::Architecture
                || facts.iter().any(|fact| fact.property == *property)
        })
    }

    /// Returns the first property of which an image has only values that a machine type lacks.
    pub fn find_conflict(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        image: &[ImageFact],
    ) -> Option<ImageConflict> {
        let compare = |machine_fact: &MachineFact| {
            let image_fact = image.iter().find(|fact| fact.property == machine_fact.property)?;
            let is_conflict =
                image_fact.values.iter().all(|value| machine_fact.lacking.contains(value));
            is_conflict
                .then(|| ImageConflict { machine: machine_fact.clone(), image: image_fact.clone() })
        };
        let facts = &self.limits(machine).facts;
        facts.iter().find_map(compare).or_else(|| {
            // The declared architecture counts only if nothing contradicts it.
            if facts.iter().any(|fact| fact.property == Property::Architecture) {
                return None;
            }
            let declared = machine.architecture?;
            let is_declared = |fact: &ImageFact| {
                fact.property == Property::Architecture && fact.values == [declared]
            };
            if image.iter().any(is_declared) {
                return None;
            }
            compare(&MachineFact::new(&BOOT_PROPERTIES[0], [declared], None)?)
        })
    }
}

/// Returns the position of each machine type's limits in `limits`, and adds those that it lacks.
fn group_machine_types<'m, 't: 'm>(
    machines: impl Iterator<Item = &'m IndexedMachineType<'m, 't>>,
    index: &HardwareIndex<'_>,
    images: &ImageIndex,
    limits: &mut Vec<BootLimits>,
) -> Vec<(&'t str, usize)> {
    let mut positions: HashMap<BootLimits, usize> = limits.iter().cloned().zip(0..).collect();
    let mut groups = Vec::new();
    for machine in machines.filter(|machine| machine.nth == 1) {
        let name = *machine.machine_type.name;
        let mut hardware = index.look_up(name);
        // A pasted example has no provider type, and only Azure's names can be recognized without one.
        if index.provider.is_empty() {
            hardware.name = MachineName::parse(azure::NAME, name);
        }
        let machine_limits = hardware.find_boot_limits(machine, &images.meanings);
        let position = positions.entry(machine_limits).or_insert_with_key(|machine_limits| {
            limits.push(machine_limits.clone());
            limits.len() - 1
        });
        groups.push((name, *position));
    }
    groups
}

impl MachineFact {
    /// Returns `None` unless all of `values` are known.
    fn new<'v>(
        row: &BootProperty,
        values: impl IntoIterator<Item = &'v str>,
        authority: Option<Authority>,
    ) -> Option<Self> {
        let values = values.into_iter().map(|value| row.feature.normalize(value));
        let values = values.collect::<Option<Vec<_>>>()?;
        let all = row.feature.list_values().into_iter().map(str::to_owned);
        let (supported, lacking) = all.partition(|value| values.contains(&value.as_str()));
        Some(Self { property: row.property.clone(), supported, lacking, authority })
    }

    /// `supported` and `lacking` are values of the capability.
    fn for_capability(
        meaning: &CapabilityMeaning,
        supported: &[&str],
        lacking: &[&str],
        authority: Option<Authority>,
    ) -> Self {
        let translate = |values: &[&str]| -> Vec<String> {
            values.iter().filter_map(|value| meaning.translate(value)).collect()
        };
        let supported = translate(supported);
        let mut lacking = translate(lacking);
        lacking.retain(|value| !supported.contains(value));
        Self { property: meaning.property.clone(), supported, lacking, authority }
    }
}

impl ImageConflict {
    /// Whether only the name of the provider image is at odds with the profile. The rules and the
    /// risk for a wrong architecture report that.
    pub fn is_misnamed_image(&self) -> bool {
        self.machine.property == Property::Architecture && self.machine.authority.is_none()
    }
}

impl Hardware<'_> {
    fn find_boot_limits(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        meanings: &[CapabilityMeaning],
    ) -> BootLimits {
        let rows = BOOT_PROPERTIES.iter().filter_map(|row| {
            let meaning = meanings.iter().find(|meaning| meaning.property == row.property);
            let listed = self.listed_values(row.feature.name).and_then(|values| {
                MachineFact::new(row, values.iter().map(String::as_str), Some(Authority::Catalog))
            });
            listed
                .or_else(|| self.read_capability(meaning?))
                .or_else(|| {
                    MachineFact::new(row, [self.read_name(&row.property)?], Some(Authority::Name))
                })
                .or_else(|| read_declaration(machine, meaning?))
        });
        let others = meanings.iter().filter(|meaning| !meaning.decides_boot());
        let others = others.filter_map(|meaning| self.read_capability(meaning));
        // Other rules report an invalid architecture.
        let declared = machine.architecture.filter(|declared| ARCHITECTURES.contains(declared));
        let is_limit = |fact: &MachineFact| match fact.property {
            Property::Architecture => fact.lacking.iter().any(|value| Some(&**value) == declared),
            _ => !fact.supported.is_empty() && !fact.lacking.is_empty(),
        };
        let listed = self.listed.as_ref();
        BootLimits {
            facts: rows.chain(others).filter(is_limit).collect(),
            lacks_premium_storage: listed.is_some_and(|facts| facts.has_premium_storage == [false]),
            lacks_root_disk: listed.is_some_and(|facts| facts.root_disk_gib == [0]),
            lacks_acceleration: self.listed_values(ACCELERATION.name).is_some_and(|values| {
                values.iter().all(|value| ACCELERATION.normalize(value) == Some(BASIC))
            }),
        }
    }

    fn read_capability(&self, meaning: &CapabilityMeaning) -> Option<MachineFact> {
        let actual = self.capability(&meaning.capability)?;
        (actual.authority == Authority::Catalog).then(|| {
            MachineFact::for_capability(
                meaning,
                &actual.supported,
                &actual.lacking,
                Some(actual.authority),
            )
        })
    }

    /// Returns the only value of a property that the name allows.
    pub(super) fn read_name(&self, property: &Property) -> Option<&'static str> {
        match property {
            Property::Architecture => self.name.processor().map(|named| named.architecture),
            Property::Generation => self.name.is_gen2_only().then_some("gen2"),
            Property::HostType => self.name.is_bare_metal().then_some("metal"),
            Property::BootMode | Property::DiskController | Property::Other(_) => None,
        }
    }
}

fn read_declaration(
    machine: &IndexedMachineType<'_, '_>,
    meaning: &CapabilityMeaning,
) -> Option<MachineFact> {
    let declared = declared_values(&machine.machine_type.capabilities, &meaning.capability);
    let defined = meaning.values.iter().map(|(name, _)| name.as_str());
    let (supported, lacking): (Vec<_>, Vec<_>) =
        defined.partition(|name| declared.iter().any(|value| value.value == *name));
    (!supported.is_empty())
        .then(|| MachineFact::for_capability(meaning, &supported, &lacking, None))
}
