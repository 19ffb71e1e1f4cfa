//! What hardware a machine type really has, and what an image needs. Gardener believes whatever a profile says.
//!
//! The cloud's catalog has the most authority, then its naming scheme. The rules that compare a machine
//! type with its relatives are silent about what either of them gives.

mod boot;
mod columns;
mod contradictions;
mod evidence;
mod images;
mod mapping;
mod new_types;
mod plausibility;
mod properties;
mod published;
mod size_verdicts;
mod sizes;

use cpcap_base::hardware_words::{FEATURES, PROCESSOR};
use cpcap_base::machine_catalog::{
    CapabilityMapping, MachineCatalog, MachineCatalogs, MachineFacts,
};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};

use self::evidence::{Relevance, assess_relevance};
use crate::provider::machine_names::MachineName;

pub use boot::{BootIndex, BootLimits, ImageConflict};
pub use columns::{ColumnSubject, IgnoredColumn, has_mostly_unknown_cells};
pub use contradictions::{Contradiction, WrongValues};
pub use evidence::SizeEvidence;
pub use images::{ImageDescription, ImageEvidence, ImageFact, ImageIndex};
pub use mapping::{ListedValue, read_listed_value};
pub use plausibility::MachineSizes;
pub use properties::{BOOT_PROPERTIES, BootProperty, CapabilityMeaning, Property};
pub use size_verdicts::SizeVerdict;
pub use sizes::Size;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Authority {
    Catalog,
    Name,
}

/// The sources of facts about the machine types of one profile.
pub struct HardwareIndex<'c> {
    provider: &'c str,
    pub catalogs: Vec<&'c MachineCatalog>,
    /// The catalogs that share a few names with the profile, but seem to list another cloud.
    pub coincidences: Vec<&'c MachineCatalog>,
    pub ignored_columns: Vec<IgnoredColumn<'c>>,
    /// The columns most of whose cells are not understood, by catalog and feature.
    unknown_columns: Vec<(&'c MachineCatalog, &'c str)>,
    configured: &'c [CapabilityMapping],
    /// The capabilities whose meaning is known.
    pub mappings: Vec<CapabilityMapping>,
}

/// The facts about one machine type.
pub struct Hardware<'h> {
    name: MachineName<'h>,
    /// `None` if no catalog has the type.
    listed: Option<MachineFacts>,
    mappings: &'h [CapabilityMapping],
}

/// The values of a capability that a machine type has and lacks. Other values are not verified.
pub struct SupportedValues<'h> {
    pub authority: Authority,
    pub supported: Vec<&'h str>,
    pub lacking: Vec<&'h str>,
}

impl<'c> HardwareIndex<'c> {
    pub fn new(profile: &CloudProfile<'c>, catalogs: Option<&'c MachineCatalogs>) -> Self {
        Self::for_child(profile, profile, catalogs)
    }

    /// Also uses the catalogs that describe only the machine types which `child` adds to `profile`.
    pub fn for_child(
        profile: &CloudProfile<'c>,
        child: &CloudProfile<'_>,
        catalogs: Option<&'c MachineCatalogs>,
    ) -> Self {
        Self::build(profile, child, catalogs, false)
    }

    /// Also uses a catalog that names no other cloud, and has only types that the profile lacks so far.
    pub fn for_new_types(
        profile: &CloudProfile<'c>,
        catalogs: Option<&'c MachineCatalogs>,
    ) -> Self {
        Self::build(profile, profile, catalogs, true)
    }

    fn build(
        profile: &CloudProfile<'c>,
        child: &CloudProfile<'_>,
        catalogs: Option<&'c MachineCatalogs>,
        accepts_unrelated: bool,
    ) -> Self {
        let mut index = Self {
            provider: *profile.provider_type,
            catalogs: Vec::new(),
            coincidences: Vec::new(),
            ignored_columns: Vec::new(),
            unknown_columns: Vec::new(),
            configured: catalogs.map_or(&[], |catalogs| &catalogs.mappings),
            mappings: Vec::new(),
        };
        let mut types: Vec<&MachineType<'_>> = Vec::new();
        if let Some(catalogs) = catalogs {
            types.extend(profile.machine_types.iter());
            if !std::ptr::addr_eq(profile, child) {
                types.extend(child.machine_types.iter());
            }
            for catalog in &catalogs.files {
                match assess_relevance(catalog, profile, &types) {
                    Relevance::Describes => index.catalogs.push(catalog),
                    Relevance::Coincidence => index.coincidences.push(catalog),
                    Relevance::Unrelated
                        if accepts_unrelated
                            && catalog.provider.is_none_or(|cloud| cloud == index.provider) =>
                    {
                        index.catalogs.push(catalog);
                    }
                    Relevance::Unrelated => {}
                }
            }
        }
        for definition in profile.machine_capabilities.iter() {
            index.add_mapping(*definition.name, definition.values.iter().map(|value| value.value));
        }
        index.unknown_columns = index.find_unknown_columns();
        let find =
            |catalog: &&'c MachineCatalog| index.find_ignored_columns(catalog, profile, &types);
        index.ignored_columns = index.catalogs.iter().flat_map(find).collect();
        index
    }

    /// Adds a capability that the profile does not define yet.
    pub fn add_capability<'v>(&mut self, name: &str, values: impl IntoIterator<Item = &'v str>) {
        self.add_mapping(name, values);
        self.unknown_columns = self.find_unknown_columns();
    }

    fn add_mapping<'v>(&mut self, name: &str, values: impl IntoIterator<Item = &'v str>) {
        if name != PROCESSOR.name && self.find_mapping(name).is_none() {
            self.mappings.extend(mapping::recognize(
                name,
                &Vec::from_iter(values),
                self.configured,
                &self.catalogs,
            ));
        }
    }

    fn find_unknown_columns(&self) -> Vec<(&'c MachineCatalog, &'c str)> {
        let mut unknown = Vec::new();
        for &catalog in &self.catalogs {
            for column in &catalog.columns {
                let meanings = self.list_meanings(&column.name);
                let is_read =
                    !meanings.is_empty() || FEATURES.iter().any(|known| known.name == column.name);
                if is_read && has_mostly_unknown_cells(catalog, &column.name, &meanings) {
                    unknown.push((catalog, column.name.as_str()));
                }
            }
        }
        unknown
    }

    /// Returns the values of a feature that the capabilities stand for.
    fn list_meanings(&self, feature: &str) -> Vec<&str> {
        let mappings = self.mappings.iter().filter(|mapping| mapping.feature == feature);
        mappings.flat_map(|mapping| &mapping.values).map(|(_, meaning)| meaning.as_str()).collect()
    }

    fn is_unknown_column(&self, catalog: &MachineCatalog, feature: &str) -> bool {
        let mut columns = self.unknown_columns.iter();
        columns.any(|(owner, name)| owner.name == catalog.name && *name == feature)
    }

    fn list_ignored_subjects(
        &self,
        catalog: &MachineCatalog,
    ) -> impl Iterator<Item = &ColumnSubject> {
        let columns = self.ignored_columns.iter();
        columns
            .filter(move |column| column.catalog.name == catalog.name)
            .map(|column| &column.subject)
    }

    pub fn find_mapping(&self, capability: &str) -> Option<&CapabilityMapping> {
        self.mappings.iter().find(|mapping| mapping.capability == capability)
    }

    /// Whether a catalog has the capability for any machine type.
    pub fn lists_capability(&self, capability: &str) -> bool {
        let feature = self.find_mapping(capability).map(|mapping| mapping.feature.as_str());
        let feature = feature.or((capability == PROCESSOR.name).then_some(capability));
        feature.is_some_and(|feature| self.lists_feature(feature))
    }

    /// Whether a catalog has the feature in a column that is not ignored.
    pub fn lists_feature(&self, feature: &str) -> bool {
        self.catalogs.iter().any(|catalog| {
            catalog.features.contains(feature)
                && !self.is_unknown_column(catalog, feature)
                && self.list_ignored_subjects(catalog).all(|subject| subject.name() != feature)
        })
    }

    pub fn look_up<'h>(&'h self, name: &'h str) -> Hardware<'h> {
        let mut listed: Option<MachineFacts> = None;
        for facts in self.catalogs.iter().filter_map(|catalog| self.read_row(catalog, name)) {
            listed.get_or_insert_default().merge(&facts);
        }
        self.build_hardware(name, listed)
    }

    /// Returns what a catalog says about a machine type, without the columns that are ignored and
    /// the cells that are not understood.
    fn read_row(&self, catalog: &MachineCatalog, name: &str) -> Option<MachineFacts> {
        let mut facts = catalog.types.get(name)?.clone();
        for subject in self.list_ignored_subjects(catalog) {
            subject.remove(&mut facts);
        }
        if catalog.is_spreadsheet {
            facts.features.retain(|feature, cell| {
                !self.is_unknown_column(catalog, feature)
                    && mapping::is_understood(cell, feature, &self.list_meanings(feature))
            });
        }
        Some(facts)
    }

    fn build_hardware<'h>(&'h self, name: &'h str, listed: Option<MachineFacts>) -> Hardware<'h> {
        Hardware { name: MachineName::parse(self.provider, name), listed, mappings: &self.mappings }
    }

    /// See [`ImageIndex::new`].
    pub fn index_images(&self, root: &CloudProfile<'_>, profile: &CloudProfile<'_>) -> ImageIndex {
        ImageIndex::new(root, profile, self.configured)
    }

    /// Whether there is a catalog, but it lacks the machine type.
    pub fn is_unlisted(&self, name: &str) -> bool {
        !self.catalogs.is_empty()
            && self.catalogs.iter().all(|catalog| !catalog.types.contains_key(name))
    }

    pub fn name_catalogs(&self) -> String {
        self.catalogs.iter().map(|catalog| catalog.name.as_str()).collect::<Vec<_>>().join(", ")
    }
}

impl<'h> Hardware<'h> {
    /// Returns what the catalog has for a feature.
    pub fn listed_values(&self, feature: &str) -> Option<&[String]> {
        self.listed.as_ref()?.features.get(feature).map(Vec::as_slice)
    }

    /// Returns the architecture that the catalog or the name gives.
    pub fn architecture(&self) -> Option<&'static str> {
        match self.listed_values(PROCESSOR.name) {
            Some([only]) => PROCESSOR.normalize(only),
            _ => self.read_name(&Property::Architecture),
        }
    }

    /// Whether the catalog or the name rules out a value of a property.
    pub fn is_restricted(&self, row: &BootProperty) -> bool {
        match self.listed_values(row.feature.name) {
            Some(values) => values.len() < row.feature.values.len(),
            None => self.read_name(&row.property).is_some(),
        }
    }

    /// Whether the catalog gives a capability, which may be the architecture.
    pub fn is_listed_with(&self, capability: &str) -> bool {
        match self.capability(capability) {
            Some(values) => values.authority == Authority::Catalog,
            None => capability == PROCESSOR.name && self.listed_values(capability).is_some(),
        }
    }

    pub fn capability(&self, name: &str) -> Option<SupportedValues<'h>> {
        let mapping = self.mappings.iter().find(|mapping| mapping.capability == name)?;
        let (authority, actual) = match self.listed_values(&mapping.feature) {
            Some(values) => (Authority::Catalog, values.iter().map(String::as_str).collect()),
            None => {
                let row = BOOT_PROPERTIES.iter().find(|row| row.feature.name == mapping.feature)?;
                // Another capability with the values of `architecture` is a misspelling of it.
                if row.property == Property::Architecture {
                    return None;
                }
                (Authority::Name, vec![self.read_name(&row.property)?])
            }
        };
        let mut values = SupportedValues { authority, supported: Vec::new(), lacking: Vec::new() };
        for (name, meaning) in &mapping.values {
            if actual.iter().any(|value| mapping::is_same_value(value, meaning)) {
                values.supported.push(name);
            } else {
                values.lacking.push(name);
            }
        }
        Some(values)
    }
}
