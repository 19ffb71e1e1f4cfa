//! What the hardware of each machine type needs in order to boot, whatever the profile claims.

use std::collections::HashMap;

use super::{Authority, Hardware, HardwareIndex};
use crate::base::machine_catalog::{CapabilityMapping, GENERATION, PROCESSOR};
use crate::gardener::capability::ARCHITECTURES;
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::gardener::provider::machine_names::MachineName;

/// The generation of an Azure virtual machine or image. An image has exactly one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Generation {
    First = 1,
    Second = 2,
}

/// The default describes hardware of which nothing is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct BootLimits {
    /// The real architecture, if the profile declares another one.
    pub architecture: Option<(&'static str, Authority)>,
    /// Set if the hardware boots only one generation.
    pub generation: Option<(Generation, Authority)>,
    pub lacks_premium_storage: bool,
    pub lacks_root_disk: bool,
}

/// The limits of a profile's machine types.
#[derive(Debug)]
pub(crate) struct BootIndex {
    limits: HashMap<String, BootLimits>,
    /// The capability that represents the generation.
    generations: Option<CapabilityMapping>,
}

impl Generation {
    fn parse(value: &str) -> Option<Self> {
        Some(if GENERATION.normalize(value)? == "gen1" { Self::First } else { Self::Second })
    }

    /// Returns the generation that all `values` have.
    pub(crate) fn find_only(mut values: impl Iterator<Item = Option<Self>>) -> Option<Self> {
        let first = values.next()??;
        values.all(|other| other == Some(first)).then_some(first)
    }
}

impl BootLimits {
    /// Whether they rule out some images, whatever the pool.
    pub(crate) fn restricts_image(self) -> bool {
        self.architecture.is_some() || self.generation.is_some()
    }
}

impl BootIndex {
    pub(crate) fn new(matcher: &Matcher<'_, '_>, index: &HardwareIndex<'_>) -> Self {
        let mut limits = HashMap::new();
        for machine in matcher.machines().iter().filter(|machine| machine.nth == 1) {
            let name = *machine.machine_type.name;
            let mut hardware = index.look_up(name);
            // A pasted example has no provider type, and only Azure's names can be recognized without one.
            if index.provider.is_empty() {
                hardware.name = MachineName::parse("azure", name);
            }
            let own = hardware.find_boot_limits(machine.architecture);
            if own != BootLimits::default() {
                limits.insert(name.to_owned(), own);
            }
        }
        let generations = index.mappings.iter().find(|mapping| mapping.feature == GENERATION.name);
        Self { limits, generations: generations.cloned() }
    }

    pub(crate) fn limits(&self, machine: &IndexedMachineType<'_, '_>) -> BootLimits {
        self.limits.get(*machine.machine_type.name).copied().unwrap_or_default()
    }

    /// Returns the generation that a flavor declares, if it declares only one.
    pub(crate) fn find_flavor_generation<'t>(
        &self,
        matcher: &Matcher<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        flavor: usize,
    ) -> Option<Generation> {
        let mapping = self.generations.as_ref()?;
        let layout = matcher.layout();
        let values = layout.values(&version.flavors[flavor], layout.position(&mapping.capability)?);
        Generation::find_only(values.into_iter().map(|value| {
            Generation::parse(&mapping.values.iter().find(|(own, _)| own == value)?.1)
        }))
    }
}

impl Hardware<'_> {
    fn find_boot_limits(&self, declared: Option<&str>) -> BootLimits {
        let architecture = match self.listed_values(PROCESSOR.name) {
            Some([only]) => PROCESSOR.normalize(only).map(|only| (only, Authority::Catalog)),
            Some(_) => None,
            None => self.name.processor().map(|named| (named.architecture, Authority::Name)),
        };
        let generation = match self.listed_values(GENERATION.name) {
            Some(values) => {
                Generation::find_only(values.iter().map(|value| Generation::parse(value)))
                    .map(|only| (only, Authority::Catalog))
            }
            None => self.name.is_gen2_only().then_some((Generation::Second, Authority::Name)),
        };
        // Other rules report an invalid architecture.
        let declared = declared.filter(|declared| ARCHITECTURES.contains(declared));
        let listed = self.listed.as_ref();
        BootLimits {
            architecture: architecture.filter(|(real, _)| declared.is_some_and(|own| own != *real)),
            generation,
            lacks_premium_storage: listed.is_some_and(|facts| facts.has_premium_storage == [false]),
            lacks_root_disk: listed.is_some_and(|facts| facts.has_root_disk == [false]),
        }
    }
}
