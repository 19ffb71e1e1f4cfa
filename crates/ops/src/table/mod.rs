//! Builds the compatibility and availability tables of `cpcap table`.
//!
//! A [`ProfileTable`] holds plain values, which `output::views::table` and the HTML pages render.

mod availability;
mod build;
mod cells;
mod columns;
mod compatibility;
mod families;
mod filter;
mod grouping;
mod hardware;
mod images;
mod invalid_entries;
mod kubernetes_versions;
mod machine_types;
mod projects;
mod ranks;
mod regions;
mod summary;
mod totals;

use std::collections::BTreeSet;
use std::fmt;

use cpcap_analysis::messages::list_capabilities;
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_analysis::resolution::effective_profile::ProfileName;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::kubelets::KubeletRestriction;
use cpcap_gardener::matching::Matcher;

pub use build::TableRequest;
pub use cells::{CellDetails, CellLabel, RegionalException};
pub(crate) use filter::EmptyTable;
pub use filter::{FilterableNames, TableFilters, describe_unmatched_filters};
pub use hardware::RowHardware;
pub use kubernetes_versions::KubernetesVersionDetails;
pub use machine_types::MachineTypeDetails;
pub use regions::{ArtifactAvailability, RegionRowDetails, RegionalArtifact};
pub use totals::Total;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableKind {
    /// Machine types by image versions.
    Versions,
    /// Machine types by flavors of image versions.
    Flavors,
    /// Machine types by images: the version that a Shoot gets by default.
    Images,
    MachineTypes,
    VolumeTypes,
    /// Provider images by version, flavor and region.
    Regions,
}

impl TableKind {
    /// Whether the table compares machine types with images.
    pub fn is_compatibility(self) -> bool {
        matches!(self, Self::Versions | Self::Flavors | Self::Images)
    }
}

/// Whether a table is built for programs or for people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableStyle {
    /// One row per set of capabilities, and flavors by index.
    Data,
    /// Names the flavors, marks regional gaps, and merges whatever has the same cells.
    Summary,
    /// A summary that never merges different classifications, because the HTML page filters by them.
    Page,
}

/// The region that a compatibility table is limited to.
#[derive(Clone, Debug)]
pub struct TableRegion<'t> {
    pub name: &'t str,
    /// The machine types that are left out, because no zone offers them.
    pub unavailable_types: Vec<&'t str>,
    /// Why the provider images were not looked up, if they were not.
    pub unknown_images: Option<String>,
}

/// The options for building a table.
#[derive(Clone, Copy, Debug)]
pub struct TableOptions {
    pub kind: TableKind,
    /// Do not merge identical rows or columns.
    pub expand: bool,
    pub now: Time,
}

/// The reason why a table cannot be built.
#[derive(Debug)]
pub enum TableError {
    Empty(EmptyTable),
    /// The provider is not supported, or its configuration cannot be decoded.
    UnknownArtifacts(String),
    NoProviderConfig,
}

/// Why a command has no table to show.
#[derive(Debug)]
pub enum TableFailure {
    Unavailable(TableError),
    /// Nothing is left without the invalid entries.
    Unknown(Vec<UnknownAnswer>),
}

impl fmt::Display for TableError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty(empty) => write!(out, "{empty}"),
            Self::UnknownArtifacts(reason) => out.write_str(reason),
            Self::NoProviderConfig => {
                out.write_str("it has no spec.providerConfig, which defines the provider images")
            }
        }
    }
}

impl std::error::Error for TableError {}

/// Identifies the profile that a table describes.
#[derive(Clone, Copy, Debug)]
pub struct TableSubject<'t> {
    pub file: &'t str,
    /// The zero-based index of the YAML document in the file.
    pub document: usize,
    pub name: ProfileName<'t>,
}

/// A table, independent of its output format.
#[derive(Clone, Debug)]
pub struct ProfileTable<'t> {
    pub subject: TableSubject<'t>,
    pub kind: TableKind,
    /// The reference time for classifications.
    pub now: Time,
    /// Whether the profile has no `machineCapabilities`, so that only architectures are compared.
    pub legacy: bool,
    pub rows: Vec<TableRow<'t>>,
    pub columns: Vec<TableColumn<'t>>,
    /// The distinct flavors of the columns. Used only by [`TableKind::Flavors`].
    pub flavors: Vec<FlavorText<'t>>,
    /// The machine types in profile order. Used only by [`TableKind::MachineTypes`].
    pub machine_types: Vec<MachineTypeDetails<'t>>,
    /// Used only by [`TableKind::MachineTypes`].
    pub kubernetes_versions: Vec<KubernetesVersionDetails<'t>>,
    /// Used only by compatibility tables.
    pub kubelet_restrictions: Vec<KubeletRestriction<'t>>,
    /// The cells, indexed by row key and column key.
    pub cells: Vec<CellValue<'t>>,
    /// Parallel to `cells` in a compatibility table, and otherwise empty.
    pub details: Vec<CellDetails<'t>>,
    /// The number of image versions, if the rows or columns show any.
    pub version_count: usize,
    pub region: Option<TableRegion<'t>>,
    pub is_expanded: bool,
    /// The invalid entries. Only a compatibility table for people has rows and columns for them.
    pub unknown: Vec<UnknownAnswer>,
    /// For a page, the same table as the JSON output has it.
    pub data: Option<Box<Self>>,
    /// The number of column keys.
    column_keys: usize,
}

/// Machine types with the same capabilities, types with the same availability, or versions of an
/// image with artifacts in the same regions.
#[derive(Clone, Debug)]
pub struct TableRow<'t> {
    /// Their names, in the order of the profile.
    pub names: Vec<&'t str>,
    /// The one-based occurrence of each name, which distinguishes duplicates.
    pub nth: Vec<usize>,
    /// Whether Shoots may use them.
    pub usable: bool,
    /// The architecture, if it is known and relevant.
    pub architecture: Option<&'t str>,
    /// The image and flavor. Used only by [`TableKind::Regions`], where the names are versions.
    pub listed: Option<Box<RegionRowDetails<'t>>>,
    /// In a summary, the flavor that the row gets in most versions, or the one that it lists.
    pub flavor: Option<String>,
    /// In a summary, the names with whole families replaced by a pattern.
    pub patterns: Vec<String>,
    /// Whether the row's versions have different classifications.
    pub is_mixed: bool,
    /// Whether its machine types are invalid.
    pub is_unknown: bool,
    /// Set in a summary whose rows have too many names to be identified by them.
    pub hardware: Option<RowHardware>,
    key: usize,
}

/// Versions of an image with the same flavors and classification, an image, zones of a region with
/// the same types, or regions with the same artifacts.
#[derive(Clone, Debug)]
pub struct TableColumn<'t> {
    /// The image or region name. Empty for [`TableKind::Regions`].
    pub group: &'t str,
    /// The versions, zones or regions in profile order. Empty for an image column, a region without
    /// zones, or global images.
    pub names: Vec<&'t str>,
    /// The one-based occurrence of each name, which distinguishes duplicates.
    pub nth: Vec<usize>,
    /// The one-based occurrence of the group's name. Always 1 if `nth` already counts across
    /// groups.
    pub group_nth: usize,
    /// The indexes of the lowest and highest version, if the versions are consecutive.
    pub range: Option<(usize, usize)>,
    /// The classification of all these versions.
    pub classification: Option<CurrentClassification<'t>>,
    /// The flavor's index in the version, and its index in [`ProfileTable::flavors`].
    pub flavor: Option<(usize, usize)>,
    pub heading: VersionHeading,
    key: usize,
}

/// How a column's heading stands for its versions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VersionHeading {
    /// The heading names all of them. They have the same classification.
    All,
    /// They are invalid.
    Unknown,
    /// The heading names the first one, to which the column's classification belongs.
    First {
        /// Whether most machine types get that version by default.
        is_default: bool,
        /// Whether the others are the versions that directly precede it.
        precedes_others: bool,
        /// The indices of the others that have expired.
        expired: Vec<usize>,
    },
    /// The heading names a flavor that all of them have.
    Flavor {
        name: String,
        /// The number of the image's versions in the table.
        total: usize,
    },
}

/// The flavor's capabilities as written. An omitted capability supports all values.
pub type FlavorText<'t> = Vec<(&'t str, Vec<&'t str>)>;

/// The value of a cell. Flavors are indexes into `capabilityFlavors`.
#[derive(Clone, Debug, PartialEq)]
pub enum CellValue<'t> {
    Unfit,
    /// The version is compatible and has no flavors.
    Fits,
    /// The version is compatible, and one flavor is selected.
    Flavor {
        /// The selected flavor.
        taken: usize,
        /// The result of the operator guide's selection rule, if it differs.
        documented: Vec<usize>,
    },
    /// The version is compatible, but these flavors are equally preferred.
    Ambiguous(Vec<usize>),
    /// The flavor is selected.
    Taken,
    /// The flavor is compatible, but a different one is selected.
    Passed,
    /// The flavor is one of several equally preferred ones.
    Tied,
    /// The version that a Shoot gets by default.
    Default {
        version: &'t str,
        classification: CurrentClassification<'t>,
        fit: Box<CellValue<'t>>,
    },
    /// There are compatible versions, but none can be the default.
    NoDefault,
    Available,
    Unavailable,
    Listed(ArtifactAvailability),
}

impl<'t> ProfileTable<'t> {
    #[must_use]
    pub fn mark(&self, row: &TableRow<'t>, column: &TableColumn<'t>) -> &CellValue<'t> {
        &self.cells[self.cell_index(row, column)]
    }

    /// Returns a cell's index in `cells`. Equivalent cells share an index.
    pub fn cell_index(&self, row: &TableRow<'t>, column: &TableColumn<'t>) -> usize {
        row.key * self.column_keys + column.key
    }

    /// Returns the distinct indices of the visible cells.
    pub fn visible_cells(&self) -> impl Iterator<Item = usize> {
        let mut used = vec![false; self.cells.len()];
        for key in BTreeSet::from_iter(self.rows.iter().map(|row| row.key)) {
            for column in &self.columns {
                used[key * self.column_keys + column.key] = true;
            }
        }
        (0..used.len()).filter(move |index| used[*index])
    }
}

/// Creates a table without cells or a subject.
fn empty_table<'t>(
    matcher: &Matcher<'_, 't>,
    options: TableOptions,
    rows: Vec<TableRow<'t>>,
    columns: Vec<TableColumn<'t>>,
) -> ProfileTable<'t> {
    ProfileTable {
        subject: TableSubject { file: "", document: 0, name: ProfileName::default() },
        kind: options.kind,
        now: options.now,
        legacy: matcher.vocabulary().is_empty(),
        rows,
        columns,
        flavors: Vec::new(),
        machine_types: Vec::new(),
        kubernetes_versions: Vec::new(),
        kubelet_restrictions: Vec::new(),
        cells: Vec::new(),
        details: Vec::new(),
        version_count: 0,
        region: None,
        is_expanded: options.expand,
        unknown: Vec::new(),
        data: None,
        column_keys: 0,
    }
}

/// Merges identical rows, in order of first appearance.
fn merge_rows<'t>(unmerged: impl Iterator<Item = TableRow<'t>>, expand: bool) -> Vec<TableRow<'t>> {
    let rows = unmerged.map(|row| ((row.key, row.usable, row.architecture), row));
    grouping::merge_equal(rows, expand, TableRow::append)
}

impl<'t> TableColumn<'t> {
    /// Whether the names are versions, rather than zones or regions.
    pub fn has_versions(&self) -> bool {
        self.classification.is_some() || self.heading != VersionHeading::All
    }

    /// Creates a column with one name and its occurrence, or with none.
    fn new(group: &'t str, name: Option<(&'t str, usize)>, key: usize) -> Self {
        let (names, nth) = name.into_iter().unzip();
        Self {
            group,
            names,
            nth,
            group_nth: 1,
            range: None,
            classification: None,
            flavor: None,
            heading: VersionHeading::All,
            key,
        }
    }

    fn append(&mut self, other: Self) {
        self.names.extend(other.names);
        self.nth.extend(other.nth);
    }
}

impl<'t> TableRow<'t> {
    fn new(name: &'t str, nth: usize, key: usize) -> Self {
        Self {
            names: vec![name],
            nth: vec![nth],
            usable: true,
            architecture: None,
            listed: None,
            flavor: None,
            patterns: Vec::new(),
            is_mixed: false,
            is_unknown: false,
            hardware: None,
            key,
        }
    }

    fn append(&mut self, other: Self) {
        self.names.extend(other.names);
        self.nth.extend(other.nth);
        if let (Some(listed), Some(other)) = (&mut self.listed, other.listed) {
            listed.artifacts.extend(other.artifacts);
        }
    }

    /// Returns whether this row shows another flavor of the previous row's versions.
    pub fn continues(&self, before: &Self) -> bool {
        match (&self.listed, &before.listed) {
            (Some(listed), Some(other)) => {
                listed.image == other.image && self.names == before.names && self.nth == before.nth
            }
            _ => false,
        }
    }
}
