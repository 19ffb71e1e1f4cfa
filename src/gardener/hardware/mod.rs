//! What hardware a machine type really has. Gardener believes whatever a profile says.
//!
//! The cloud's catalog has the most authority, then its naming scheme. The rules that compare a machine
//! type with its relatives are silent about what either of them gives.

mod boot;
mod contradictions;
mod evidence;
mod mapping;
mod plausibility;
mod size_verdicts;
mod sizes;

use std::borrow::Cow;

use self::evidence::{Relevance, assess_relevance, find_ignored_column};
use crate::base::machine_catalog::{
    CapabilityMapping, GENERATION, HOST_TYPE, MachineCatalog, MachineCatalogs, MachineFacts,
    PROCESSOR,
};
use crate::base::model::cloudprofile::CloudProfile;
use crate::gardener::provider::machine_names::MachineName;

pub(crate) use boot::{BootIndex, BootLimits, Generation};
pub(crate) use contradictions::{Contradiction, WrongValues};
pub(crate) use evidence::{IgnoredColumn, SizeEvidence};
pub(crate) use mapping::{ListedValue, read_listed_value};
pub(crate) use plausibility::MachineSizes;
pub(crate) use size_verdicts::SizeVerdict;
pub(crate) use sizes::Size;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Authority {
    Catalog,
    Name,
}

/// The sources of facts about the machine types of one profile.
pub(crate) struct HardwareIndex<'c> {
    provider: &'c str,
    pub catalogs: Vec<&'c MachineCatalog>,
    /// The catalogs that share a few names with the profile, but seem to list another cloud.
    pub coincidences: Vec<&'c MachineCatalog>,
    pub ignored_columns: Vec<IgnoredColumn<'c>>,
    configured: &'c [CapabilityMapping],
    /// The capabilities whose meaning is known.
    pub mappings: Vec<CapabilityMapping>,
}

/// The facts about one machine type.
pub(crate) struct Hardware<'h> {
    name: MachineName<'h>,
    /// `None` if no catalog has the type.
    listed: Option<MachineFacts>,
    mappings: &'h [CapabilityMapping],
}

/// The values of a capability that a machine type has and lacks. Other values are not verified.
pub(crate) struct SupportedValues<'h> {
    pub authority: Authority,
    pub supported: Vec<&'h str>,
    pub lacking: Vec<&'h str>,
}

impl<'c> HardwareIndex<'c> {
    pub(crate) fn new(profile: &CloudProfile<'c>, catalogs: Option<&'c MachineCatalogs>) -> Self {
        Self::for_child(profile, profile, catalogs)
    }

    /// Also uses the catalogs that describe only the machine types which `child` adds to `profile`.
    pub(crate) fn for_child(
        profile: &CloudProfile<'c>,
        child: &CloudProfile<'_>,
        catalogs: Option<&'c MachineCatalogs>,
    ) -> Self {
        let mut index = Self {
            provider: *profile.provider_type,
            catalogs: Vec::new(),
            coincidences: Vec::new(),
            ignored_columns: Vec::new(),
            configured: catalogs.map_or(&[], |catalogs| &catalogs.mappings),
            mappings: Vec::new(),
        };
        if let Some(catalogs) = catalogs {
            let added = child.machine_types.iter().filter(|_| !std::ptr::addr_eq(profile, child));
            let types: Vec<_> = profile.machine_types.iter().chain(added).collect();
            for catalog in &catalogs.files {
                match assess_relevance(catalog, profile, &types) {
                    Relevance::Describes => {
                        let columns =
                            Size::ALL.map(|size| find_ignored_column(catalog, size, &types));
                        index.ignored_columns.extend(columns.into_iter().flatten());
                        index.catalogs.push(catalog);
                    }
                    Relevance::Coincidence => index.coincidences.push(catalog),
                    Relevance::Unrelated => {}
                }
            }
        }
        for definition in profile.machine_capabilities.iter() {
            index.add_capability(
                *definition.name,
                definition.values.iter().map(|value| value.value),
            );
        }
        index
    }

    pub(crate) fn add_capability<'v>(
        &mut self,
        name: &str,
        values: impl IntoIterator<Item = &'v str>,
    ) {
        if name != PROCESSOR.name && self.find_mapping(name).is_none() {
            self.mappings.extend(mapping::recognize(
                name,
                &Vec::from_iter(values),
                self.configured,
                &self.catalogs,
            ));
        }
    }

    pub(crate) fn find_mapping(&self, capability: &str) -> Option<&CapabilityMapping> {
        self.mappings.iter().find(|mapping| mapping.capability == capability)
    }

    /// Whether a catalog has the capability for any machine type.
    pub(crate) fn lists_capability(&self, capability: &str) -> bool {
        let feature = self.find_mapping(capability).map(|mapping| mapping.feature.as_str());
        let feature = feature.or((capability == PROCESSOR.name).then_some(capability));
        feature.is_some_and(|feature| {
            self.catalogs.iter().any(|catalog| catalog.features.contains(feature))
        })
    }

    pub(crate) fn look_up<'h>(&'h self, name: &'h str) -> Hardware<'h> {
        let mut listed: Option<MachineFacts> = None;
        for catalog in &self.catalogs {
            let Some(mut facts) = catalog.types.get(name).map(Cow::Borrowed) else { continue };
            for column in &self.ignored_columns {
                if std::ptr::eq(column.catalog, *catalog) {
                    column.size.remove(facts.to_mut());
                }
            }
            listed.get_or_insert_default().merge(&facts);
        }
        Hardware { name: MachineName::parse(self.provider, name), listed, mappings: &self.mappings }
    }

    /// Whether there is a catalog, but it lacks the machine type.
    pub(crate) fn is_unlisted(&self, name: &str) -> bool {
        !self.catalogs.is_empty()
            && self.catalogs.iter().all(|catalog| !catalog.types.contains_key(name))
    }

    pub(crate) fn name_catalogs(&self) -> String {
        self.catalogs.iter().map(|catalog| catalog.name.as_str()).collect::<Vec<_>>().join(", ")
    }
}

impl<'h> Hardware<'h> {
    /// Returns what the catalog has for a feature.
    pub(crate) fn listed_values(&self, feature: &str) -> Option<&[String]> {
        self.listed.as_ref()?.features.get(feature).map(Vec::as_slice)
    }

    /// Whether the catalog gives a capability, which may be the architecture.
    pub(crate) fn is_listed_with(&self, capability: &str) -> bool {
        match self.capability(capability) {
            Some(values) => values.authority == Authority::Catalog,
            None => capability == PROCESSOR.name && self.listed_values(capability).is_some(),
        }
    }

    pub(crate) fn capability(&self, name: &str) -> Option<SupportedValues<'h>> {
        let mapping = self.mappings.iter().find(|mapping| mapping.capability == name)?;
        let meanings: Vec<&str> = mapping.values.iter().map(|(_, meaning)| &**meaning).collect();
        let is_misspelled = |value: &String| {
            let value = read_listed_value(value, &mapping.feature, &meanings);
            matches!(value, ListedValue::Misspelled(_))
        };
        // A typo would make the hardware seem to lack the intended value.
        let listed =
            self.listed_values(&mapping.feature).filter(|values| !values.iter().any(is_misspelled));
        let (authority, actual) = match listed {
            Some(values) => (Authority::Catalog, values.iter().map(String::as_str).collect()),
            None if mapping.feature == HOST_TYPE.name && self.name.is_bare_metal() => {
                (Authority::Name, vec!["metal"])
            }
            None if mapping.feature == GENERATION.name && self.name.is_gen2_only() => {
                (Authority::Name, vec!["gen2"])
            }
            None => return None,
        };
        let mut values = SupportedValues { authority, supported: Vec::new(), lacking: Vec::new() };
        for (own, meaning) in &mapping.values {
            if actual.iter().any(|value| mapping::is_same_value(value, meaning)) {
                values.supported.push(own);
            } else {
                values.lacking.push(own);
            }
        }
        Some(values)
    }
}
