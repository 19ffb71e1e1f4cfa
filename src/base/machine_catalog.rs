//! A cloud's own list of machine types (`--machine-catalog`).

use std::collections::{BTreeMap, BTreeSet, HashMap};

/// A property of hardware that the clouds' lists describe.
#[derive(Debug)]
pub(crate) struct Feature {
    pub name: &'static str,
    /// Each value, followed by its other spellings in lowercase.
    pub values: &'static [&'static [&'static str]],
}

pub(crate) const PROCESSOR: Feature = Feature {
    name: "architecture",
    values: &[&["amd64", "x86_64", "x64", "x86_64_mac"], &["arm64", "aarch64", "arm64_mac"]],
};
pub(crate) const GENERATION: Feature =
    Feature { name: "generation", values: &[&["gen2", "v2"], &["gen1", "v1"]] };
pub(crate) const ACCELERATION: Feature =
    Feature { name: "azure-networking", values: &[&["accelerated"], &["basic", "standard"]] };
pub(crate) const BOOT_MODE: Feature =
    Feature { name: "bootMode", values: &[&["uefi", "efi"], &["legacy-bios", "bios", "legacy"]] };
pub(crate) const HOST_TYPE: Feature = Feature {
    name: "hostType",
    values: &[&["virtual", "virtualized", "vm"], &["metal", "baremetal", "bare-metal"]],
};
pub(crate) const STORAGE: Feature =
    Feature { name: "storageAccess", values: &[&["nvme"], &["scsi"]] };
pub(crate) const TPM: Feature = Feature { name: "tpm", values: &[&["tpm"], &["no-tpm"]] };

pub(crate) const FEATURES: [&Feature; 7] =
    [&PROCESSOR, &GENERATION, &ACCELERATION, &BOOT_MODE, &HOST_TYPE, &STORAGE, &TPM];

/// The catalogs of a run.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct MachineCatalogs {
    pub files: Vec<MachineCatalog>,
    pub mappings: Vec<CapabilityMapping>,
}

/// One file.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct MachineCatalog {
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
pub(crate) struct FieldColumn {
    /// The field of a machine type that it gives.
    pub field: &'static str,
    pub heading: String,
    pub line: u64,
}

/// Where a CSV file has a capability and its values.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct CapabilityColumn {
    pub name: String,
    /// The line of the heading.
    pub line: u64,
    /// The distinct values, in file order.
    pub values: Vec<ColumnValue>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ColumnValue {
    pub value: String,
    pub first_line: u64,
    /// How often the column has it.
    pub count: usize,
}

/// What a catalog says about a machine type. Each list has every value that a profile may rightly
/// state, the best one first, and is empty if the catalog has none. A number such as `1.536` is listed
/// with both of its readings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MachineFacts {
    pub millicpus: Vec<u64>,
    pub memory_mib: Vec<u64>,
    pub gpus: Vec<u64>,
    /// OpenStack's `Disk` is not 0.
    pub has_root_disk: Vec<bool>,
    /// Azure's `PremiumIO`.
    pub has_premium_storage: Vec<bool>,
    /// The supported values, by the name of a [`Feature`] or of a CSV column.
    pub features: BTreeMap<String, Vec<String>>,
}

/// Says which feature a capability describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CapabilityMapping {
    pub capability: String,
    pub feature: String,
    /// Each value of the capability with the value of the feature that it stands for.
    pub values: Vec<(String, String)>,
}

impl Feature {
    /// Returns the usual spelling of one of its values.
    pub(crate) fn normalize(&self, value: &str) -> Option<&'static str> {
        let is_spelling =
            |spellings: &&&[&str]| spellings.iter().any(|own| own.eq_ignore_ascii_case(value));
        self.values.iter().find(is_spelling).map(|spellings| spellings[0])
    }

    pub(crate) fn list_values(&self) -> Vec<&'static str> {
        self.values.iter().map(|spellings| spellings[0]).collect()
    }
}

impl MachineFacts {
    /// Adds another record of the same type. Where two records disagree, either may be right.
    pub(crate) fn merge(&mut self, other: &Self) {
        /// Keeps contradictory records from taking unbounded time and memory.
        const MAX_VALUES: usize = 64;
        fn unite<T: Clone + PartialEq>(own: &mut Vec<T>, other: &[T]) {
            for value in other {
                if own.len() < MAX_VALUES && !own.contains(value) {
                    own.push(value.clone());
                }
            }
        }
        unite(&mut self.millicpus, &other.millicpus);
        unite(&mut self.memory_mib, &other.memory_mib);
        unite(&mut self.gpus, &other.gpus);
        unite(&mut self.has_root_disk, &other.has_root_disk);
        unite(&mut self.has_premium_storage, &other.has_premium_storage);
        for (name, values) in &other.features {
            unite(self.features.entry(name.clone()).or_default(), values);
        }
    }

    /// Records the `values` that a feature has, if there are any.
    pub(crate) fn set_feature<'v>(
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
