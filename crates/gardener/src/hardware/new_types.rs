//! The facts that a new machine type is written with. Unlike a verification, which can skip what it
//! does not know, these are complete or absent: an omitted capability would claim every value.

use cpcap_base::hardware_words::{ACCELERATION, HOST_TYPE, METAL, PROCESSOR};
use cpcap_base::machine_catalog::Availability;

use super::mapping::is_same_value;
use super::{ColumnSubject, Hardware, HardwareIndex, Size};
use crate::provider::azure::ACCELERATED;
use crate::provider::machine_names::NamedGpus;

impl Hardware<'_> {
    /// Returns a size as a quantity, unless the catalog and the name leave it open.
    pub fn determine_size(&self, size: Size) -> Option<String> {
        let facts = self.listed.as_ref()?;
        let listed = match size.list(facts) {
            _ if let (Size::Gpu, [stated]) = (size, &facts.stated_gpus[..])
                && facts.gpus.iter().all(|count| [0, *stated].contains(count) || *stated == 0)
                && facts.gpus.contains(&0) =>
            {
                Some(*stated)
            }
            [only] => Some(*only),
            [] => None,
            // Records of several regions can differ in rounding.
            values => {
                let least = *values.iter().min()?;
                let agree = values.iter().all(|value| size.agrees(size.to_nanos(least), *value));
                Some(agree.then_some(least)?)
            }
        };
        let value = match size {
            Size::Cpu => self.name.constrained_cpus().map(|cpus| cpus * 1000).or(listed)?,
            Size::Memory => listed?,
            Size::Gpu => match (listed, self.name.gpus()) {
                (Some(0) | None, Some(NamedGpus::AtLeastOne)) => return None,
                (Some(0) | None, Some(NamedGpus::Exactly(count))) | (Some(count), _) => count,
                (None, None) => {
                    (self.name.has_scheme() && !self.name.has_other_accelerators()).then_some(0)?
                }
            },
        };
        Some(size.format(value))
    }

    /// Whether the name rules out that the type has no GPU.
    pub fn is_gpu_series(&self) -> bool {
        self.name.gpus().is_some()
    }

    /// The size of OpenStack's root disk, if the flavor has one.
    pub fn determine_root_disk(&self) -> Option<String> {
        match self.listed.as_ref()?.root_disk_gib[..] {
            [size] if size > 0 => Some(format!("{size}Gi")),
            _ => None,
        }
    }

    /// A type is available if it is in any region.
    pub fn determine_availability(&self) -> Availability {
        if self.name.is_mac() {
            return Availability::MacOnly;
        }
        let states = self.listed.iter().flat_map(|facts| &facts.availability);
        states.min().copied().unwrap_or(Availability::Available)
    }

    pub fn determine_architecture(&self) -> Option<&'static str> {
        self.architecture().or_else(|| self.name.default_architecture())
    }

    /// Returns those of the `defined` values of a capability that the type has. A value that neither
    /// the catalog nor the name decides is taken from `similar`, or else makes the result `None`.
    pub fn determine_values<'d>(
        &self,
        capability: &str,
        defined: &[&'d str],
        similar: Option<&[&str]>,
    ) -> Option<Vec<&'d str>> {
        let known = self.list_known_values(capability).unwrap_or_default();
        let mut values = Vec::new();
        for value in defined {
            let is_supported = match known.iter().find(|(name, _)| name == value) {
                Some((_, is_supported)) => *is_supported,
                None => similar?.contains(value),
            };
            values.extend(is_supported.then_some(*value));
        }
        Some(values)
    }

    /// Lists the values that the catalog or the name decides, each with whether the type has it.
    fn list_known_values(&self, capability: &str) -> Option<Vec<(&str, bool)>> {
        let mapping = self.mappings.iter().find(|mapping| mapping.capability == capability)?;
        let supported = match self.capability(capability) {
            Some(values) => values.supported,
            // Each cloud's naming scheme marks its bare metal types.
            None if mapping.feature == HOST_TYPE.name && self.name.has_scheme() => {
                let virtual_hosts = mapping.values.iter().filter(|(_, meaning)| meaning != METAL);
                virtual_hosts.map(|(value, _)| value.as_str()).collect()
            }
            None => return None,
        };
        let names = mapping.values.iter().map(|(name, _)| name.as_str());
        Some(names.map(|name| (name, supported.contains(&name))).collect())
    }

    /// Whether the catalog gives the type Azure's accelerated networking.
    pub fn determine_acceleration(&self) -> Option<bool> {
        let values = self.listed_values(ACCELERATION.name)?;
        Some(values.iter().any(|value| ACCELERATION.normalize(value) == Some(ACCELERATED)))
    }
}

impl HardwareIndex<'_> {
    /// Finds a cell that is not read, but may give a size or a capability of a machine type. Returns
    /// the name of its catalog and its heading. `values` are those that the field can have.
    pub fn find_unread_cell(
        &self,
        name: &str,
        field: &str,
        values: &[&str],
    ) -> Option<(&str, &str)> {
        let feature = self.find_mapping(field).map_or(field, |mapping| &mapping.feature);
        let simplify = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        let may_give = |heading: &str, cell: &[String]| {
            heading == feature
                || simplify(heading).contains(&simplify(field))
                || cell.iter().any(|word| values.iter().any(|value| is_same_value(word, value)))
        };
        self.catalogs.iter().find_map(|catalog| {
            let written = catalog.types.get(name)?;
            let read = self.read_row(catalog, name)?;
            let is_read = |heading: &String| {
                read.features.contains_key(heading)
                    && (heading == PROCESSOR.name
                        || self.mappings.iter().any(|mapping| mapping.feature == *heading))
            };
            let mut cells = written.features.iter().filter(|_| catalog.is_spreadsheet);
            let unread = cells.find(|(heading, cell)| !is_read(heading) && may_give(heading, cell));
            let mut ignored = self.list_ignored_subjects(catalog).map(ColumnSubject::name);
            let heading = unread.map(|(heading, _)| heading.as_str());
            Some((
                catalog.name.as_str(),
                heading.or_else(|| ignored.find(|name| *name == feature))?,
            ))
        })
    }
}
