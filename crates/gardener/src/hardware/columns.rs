//! Finds the columns of a catalog that say nothing about a profile, because most of their cells are
//! implausible, are not understood or contradict it.

use cpcap_base::hardware_words::PROCESSOR;
use cpcap_base::machine_catalog::{CapabilityMapping, MachineCatalog, MachineFacts};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};

use super::evidence::{SizeEvidence, weigh_size};
use super::mapping::is_understood;
use super::plausibility::MachineSizes;
use super::{Hardware, HardwareIndex, Size};
use crate::capability::{ARCHITECTURES, declared_values};
use crate::merge::DEFAULT_ARCHITECTURE;

/// With fewer machine types, the profile is as likely to be wrong as the spreadsheet.
const MIN_COMPARED_TYPES: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ColumnSubject {
    Size(Size),
    /// The architecture or a capability, by its key in [`MachineFacts::features`].
    Feature(String),
}

/// A column that is wrong for most machine types of a profile.
pub struct IgnoredColumn<'c> {
    pub catalog: &'c MachineCatalog,
    pub subject: ColumnSubject,
    /// Whether its values are implausible, rather than only different.
    pub has_wrong_unit: bool,
    /// An example.
    pub machine_type: String,
    pub value: String,
}

/// How a cell compares with the profile.
enum CellVerdict {
    /// It agrees, or the profile is the more likely one to be wrong.
    Credible,
    /// It has this value, which contradicts a plausible machine type.
    Disputed(String),
}

impl ColumnSubject {
    pub fn name(&self) -> &str {
        match self {
            Self::Size(size) => size.field(),
            Self::Feature(name) => name,
        }
    }

    pub(super) fn remove(&self, facts: &mut MachineFacts) {
        match self {
            Self::Size(size) => size.remove(facts),
            Self::Feature(name) => {
                facts.features.remove(name);
            }
        }
    }
}

/// Whether most cells of a column are not understood. The others then match only by chance, like
/// the `v2` among the versions of Azure's series. `meanings` are the values that profiles define.
pub fn has_mostly_unknown_cells(
    catalog: &MachineCatalog,
    feature: &str,
    meanings: &[&str],
) -> bool {
    let cells = catalog.types.values().filter_map(|facts| facts.features.get(feature));
    let unknown = cells.clone().filter(|cell| !is_understood(cell, feature, meanings));
    2 * unknown.count() > cells.count()
}

impl<'c> HardwareIndex<'c> {
    /// `types` are those of `profile` and of the child in question.
    pub(super) fn find_ignored_columns(
        &self,
        catalog: &'c MachineCatalog,
        profile: &CloudProfile<'_>,
        types: &[&MachineType<'_>],
    ) -> Vec<IgnoredColumn<'c>> {
        let mut listed = types.to_vec();
        listed.retain(|machine_type| catalog.types.contains_key(*machine_type.name));
        let sizes = Size::ALL.into_iter().filter_map(|size| {
            find_wrong_unit(catalog, size, &listed).or_else(|| {
                // Only for GPUs does a missing row say something.
                let types = if size == Size::Gpu { types } else { &listed };
                let compare =
                    |machine_type: &MachineType<'_>| self.compare_size(catalog, size, machine_type);
                find_disputed_column(catalog, ColumnSubject::Size(size), types, compare)
            })
        });
        let subject = ColumnSubject::Feature(PROCESSOR.name.to_owned());
        let architecture = find_disputed_column(catalog, subject, &listed, |machine_type| {
            self.compare_architecture(catalog, profile, machine_type)
        });
        let capabilities = self.mappings.iter().filter_map(|mapping| {
            let subject = ColumnSubject::Feature(mapping.feature.clone());
            let compare = |machine_type: &MachineType<'_>| {
                self.compare_capability(catalog, mapping, machine_type)
            };
            find_disputed_column(catalog, subject, &listed, compare)
        });
        sizes.chain(architecture).chain(capabilities).collect()
    }

    fn compare_size(
        &self,
        catalog: &MachineCatalog,
        size: Size,
        machine_type: &MachineType<'_>,
    ) -> Option<CellVerdict> {
        let evidence = catalog
            .types
            .get(*machine_type.name)
            .and_then(|facts| weigh_size(size, facts, machine_type));
        let is_plausible = || {
            let by_name =
                self.build_hardware(*machine_type.name, None).verify_size(size, machine_type);
            MachineSizes::read(machine_type).is_some_and(|sizes| sizes.find_implausible().is_none())
                && by_name.is_none_or(|verdict| verdict.is_right)
        };
        match evidence {
            Some(SizeEvidence::Implausible(value) | SizeEvidence::Contradicts(value))
                if is_plausible() =>
            {
                Some(CellVerdict::Disputed(size.format(value)))
            }
            // A sheet may list GPUs only where there are some, and a profile can omit all of those.
            None if size != Size::Gpu => None,
            _ => Some(CellVerdict::Credible),
        }
    }

    fn compare_architecture(
        &self,
        catalog: &MachineCatalog,
        profile: &CloudProfile<'_>,
        machine_type: &MachineType<'_>,
    ) -> Option<CellVerdict> {
        let listed = catalog.types.get(*machine_type.name)?.features.get(PROCESSOR.name)?;
        let mut definitions = profile.machine_capabilities.iter();
        let defined = definitions.find(|definition| *definition.name == PROCESSOR.name);
        let defined = defined.map_or(&[][..], |definition| definition.values.as_slice());
        let claimed = match (declared_values(&machine_type.capabilities, PROCESSOR.name), defined) {
            ([only], _) | ([], [only]) => only.value,
            _ => machine_type.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
        };
        let is_disputed = listed.iter().all(|value| value != claimed)
            && ARCHITECTURES.contains(&claimed)
            && self.build_hardware(*machine_type.name, None).may_have_architecture(claimed);
        Some(match listed.first() {
            Some(value) if is_disputed => CellVerdict::Disputed(value.clone()),
            _ => CellVerdict::Credible,
        })
    }

    fn compare_capability(
        &self,
        catalog: &MachineCatalog,
        mapping: &CapabilityMapping,
        machine_type: &MachineType<'_>,
    ) -> Option<CellVerdict> {
        let listed = self
            .build_hardware(*machine_type.name, Some(self.read_row(catalog, *machine_type.name)?));
        let cell = listed.listed_values(&mapping.feature)?;
        let claimed = declared_values(&machine_type.capabilities, &mapping.capability);
        let is_contradicted_by = |hardware: &Hardware<'_>| {
            let actual = hardware.capability(&mapping.capability);
            actual.is_some_and(|actual| {
                claimed.iter().any(|value| actual.lacking.contains(&value.value))
            })
        };
        // Claiming every value is the default, which a catalog is there to narrow.
        let is_restricted = mapping
            .values
            .iter()
            .any(|(value, _)| claimed.iter().all(|claim| value != claim.value));
        let is_disputed = is_restricted
            && is_contradicted_by(&listed)
            && !is_contradicted_by(&self.build_hardware(*machine_type.name, None));
        Some(if is_disputed {
            CellVerdict::Disputed(format!("[{}]", cell.join(", ")))
        } else {
            CellVerdict::Credible
        })
    }
}

fn find_wrong_unit<'c>(
    catalog: &'c MachineCatalog,
    size: Size,
    types: &[&MachineType<'_>],
) -> Option<IgnoredColumn<'c>> {
    let cells = types.iter().filter_map(|machine_type| {
        let verdict = match weigh_size(size, catalog.types.get(*machine_type.name)?, machine_type)?
        {
            SizeEvidence::Implausible(value) | SizeEvidence::SharesImplausible(value) => {
                CellVerdict::Disputed(size.format(value))
            }
            _ => CellVerdict::Credible,
        };
        Some((*machine_type.name, verdict))
    });
    let (machine_type, value) = find_disputed_majority(cells, 1)?;
    let subject = ColumnSubject::Size(size);
    Some(IgnoredColumn { catalog, subject, has_wrong_unit: true, machine_type, value })
}

/// Such a column has something else than its heading says, such as cores under `CPUs`. The fields
/// of a cloud's JSON have a fixed meaning. `compare` returns `None` for a type that does not count.
/// A type disputes no cell if it is implausible, contradicts its own name or claims every value.
fn find_disputed_column<'c>(
    catalog: &'c MachineCatalog,
    subject: ColumnSubject,
    types: &[&MachineType<'_>],
    compare: impl Fn(&MachineType<'_>) -> Option<CellVerdict>,
) -> Option<IgnoredColumn<'c>> {
    if !catalog.is_spreadsheet {
        return None;
    }
    let cells =
        types.iter().filter_map(|machine_type| Some((*machine_type.name, compare(machine_type)?)));
    let (machine_type, value) = find_disputed_majority(cells, MIN_COMPARED_TYPES)?;
    Some(IgnoredColumn { catalog, subject, has_wrong_unit: false, machine_type, value })
}

/// Returns the first disputed machine type and its value, if most of `cells` are disputed.
fn find_disputed_majority<'n>(
    cells: impl Iterator<Item = (&'n str, CellVerdict)>,
    min_cells: usize,
) -> Option<(String, String)> {
    let mut compared = 0;
    let mut disputed = 0;
    let mut example = None;
    for (name, verdict) in cells {
        compared += 1;
        if let CellVerdict::Disputed(value) = verdict {
            disputed += 1;
            example.get_or_insert_with(|| (name.to_owned(), value));
        }
    }
    if compared >= min_cells && 2 * disputed > compared { example } else { None }
}
