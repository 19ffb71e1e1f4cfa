//! A cloud's own list of machine types (`--machine-catalog`).

use std::collections::{BTreeMap, BTreeSet, HashMap};

use schemars::JsonSchema;
use serde::Serialize;

use super::hardware_words::Feature;

/// The catalogs of a run.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct MachineCatalogs {
    pub files: Vec<MachineCatalog>,
    pub mappings: Vec<CapabilityMapping>,
}

/// One file.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct MachineCatalog {
    pub name: String,
    /// The cloud whose CLI made the file, if the file shows that.
    pub provider: Option<&'static str>,
    pub is_spreadsheet: bool,
    pub types: HashMap<String, MachineFacts>,
    /// The keys of [`MachineFacts::features`] that any type has.
    pub features: BTreeSet<String>,
    /// The columns of a CSV file that are neither a name, a size nor the architecture.
    pub columns: Vec<CapabilityColumn>,
    pub field_columns: Vec<FieldColumn>,
    /// The first line of each machine type in a CSV file.
    pub lines: HashMap<String, u64>,
}

/// Where a CSV file has the CPUs, the memory, the GPUs or the architecture.
#[derive(Debug, PartialEq, Eq)]
pub struct FieldColumn {
    /// The field of a machine type that it gives.
    pub field: &'static str,
    pub heading: String,
    pub line: u64,
}

/// Where a CSV file has a capability and its values.
#[derive(Debug, PartialEq, Eq)]
pub struct CapabilityColumn {
    pub name: String,
    /// The line of the heading.
    pub line: u64,
    /// The distinct values, in file order.
    pub values: Vec<ColumnValue>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct ColumnValue {
    pub value: String,
    pub first_line: u64,
    /// How often the column has it.
    pub count: usize,
}

/// What a catalog says about a machine type. Each list has every value that a profile may rightly
/// state, the best one first, and is empty if the catalog has none. A number such as `1.536` is listed
/// with both of its readings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MachineFacts {
    pub millicpus: Vec<u64>,
    pub memory_mib: Vec<u64>,
    pub gpus: Vec<u64>,
    /// The GPUs in a user's own list, which settle what a cloud's list leaves open.
    pub stated_gpus: Vec<u64>,
    /// OpenStack's `Disk`.
    pub root_disk_gib: Vec<u64>,
    /// One value for each state that the regions and zones report.
    pub availability: Vec<Availability>,
    /// Azure's `PremiumIO`.
    pub has_premium_storage: Vec<bool>,
    /// The supported values, by the name of a [`Feature`] or of a CSV column.
    pub features: BTreeMap<String, Vec<String>>,
}

/// Whether a machine type can be a Linux node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Availability {
    /// It can.
    Available,
    /// The cloud does not offer it to the account, or in the listed regions.
    Restricted,
    /// The cloud no longer starts it.
    Obsolete,
    /// It runs only macOS.
    MacOnly,
}

impl Availability {
    /// Reads Google Cloud's state of deprecation.
    pub fn from_deprecation(state: &str) -> Self {
        if matches!(state, "OBSOLETE" | "DELETED") { Self::Obsolete } else { Self::Available }
    }
}

/// Says which feature a capability describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapabilityMapping {
    pub capability: String,
    pub feature: String,
    /// Each value of the capability with the value of the feature that it stands for.
    pub values: Vec<(String, String)>,
}

impl MachineFacts {
    /// Adds another record of the same type. Where two records disagree, either may be right.
    pub fn merge(&mut self, other: &Self) {
        /// Keeps contradictory records from taking unbounded time and memory.
        const MAX_VALUES: usize = 64;
        fn unite<T: Clone + PartialEq>(values: &mut Vec<T>, other: &[T]) {
            for value in other {
                if values.len() < MAX_VALUES && !values.contains(value) {
                    values.push(value.clone());
                }
            }
        }
        unite(&mut self.millicpus, &other.millicpus);
        unite(&mut self.memory_mib, &other.memory_mib);
        unite(&mut self.gpus, &other.gpus);
        unite(&mut self.stated_gpus, &other.stated_gpus);
        unite(&mut self.root_disk_gib, &other.root_disk_gib);
        unite(&mut self.availability, &other.availability);
        unite(&mut self.has_premium_storage, &other.has_premium_storage);
        for (name, values) in &other.features {
            unite(self.features.entry(name.clone()).or_default(), values);
        }
    }

    /// Records the `values` that a feature has, if there are any.
    pub fn set_feature<'v>(
        &mut self,
        feature: &Feature,
        values: impl IntoIterator<Item = &'v str>,
    ) {
        let known = values.into_iter().filter_map(|value| feature.normalize(value.trim()));
        let known: Vec<String> = known.map(str::to_owned).collect();
        if !known.is_empty() {
            self.features.insert(feature.name.to_owned(), known);
        }
    }
}
