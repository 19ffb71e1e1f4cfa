//! Builds the compatibility and availability tables of `cpcap table`.
//!
//! A [`ProfileTable`] holds plain values, which `output::views::table` and the HTML pages render.

mod availability;
mod compatibility;
mod distinctions;
mod filter;
mod grouping;
mod images;
mod kubernetes_versions;
mod machine_types;
mod regions;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt;

use crate::analysis::messages::artifacts;
use crate::analysis::resolution::effective_profile::{EffectiveProfile, ProfileName};
use crate::base::model::cloudprofile::{Capability, CloudProfile};
use crate::base::model::lifecycle::CurrentClassification;
use crate::base::model::time::Time;
use crate::gardener::matching::{Matcher, NamePattern};

pub(crate) use distinctions::Distinctions;
pub use filter::{EmptyTable, TableFilters, unmatched_patterns};
pub(crate) use kubernetes_versions::KubernetesVersionDetails;
pub(crate) use machine_types::MachineTypeDetails;
pub use regions::{
    ArtifactAvailability, RegionRowDetails, RegionalArtifact, build_region_table as regions,
};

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
#[derive(Debug)]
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
    pub(crate) distinctions: Distinctions<'t>,
    /// The machine types in profile order. Used only by [`TableKind::MachineTypes`].
    pub(crate) machine_types: Vec<MachineTypeDetails<'t>>,
    /// Used only by [`TableKind::MachineTypes`].
    pub(crate) kubernetes_versions: Vec<KubernetesVersionDetails<'t>>,
    /// The cells, indexed by row key and column key.
    pub(crate) cells: Vec<CellValue<'t>>,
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
    key: usize,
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
    pub(crate) fn cell_index(&self, row: &TableRow<'t>, column: &TableColumn<'t>) -> usize {
        row.key * self.column_keys + column.key
    }

    /// Returns the values of the visible cells, once per index.
    pub(crate) fn visible_cells(&self) -> impl Iterator<Item = &CellValue<'t>> {
        let mut used = vec![false; self.cells.len()];
        for key in BTreeSet::from_iter(self.rows.iter().map(|row| row.key)) {
            for column in &self.columns {
                used[key * self.column_keys + column.key] = true;
            }
        }
        self.cells.iter().zip(used).filter(|(_, used)| *used).map(|(cell, _)| cell)
    }
}

/// Builds the table for a defaulted profile.
///
/// # Errors
/// Fails if the table would be empty.
pub fn build_core_table<'t>(
    profile: &CloudProfile<'t>,
    subject: TableSubject<'t>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let matcher = Matcher::new(profile);
    let mut table = match options.kind {
        TableKind::Versions => compatibility::build_version_table(&matcher, filters, options)?,
        TableKind::Flavors => compatibility::build_flavor_table(&matcher, filters, options)?,
        TableKind::Images => images::build_image_table(&matcher, filters, options)?,
        TableKind::MachineTypes => {
            availability::build_machine_type_table(&matcher, filters, options)?
        }
        TableKind::VolumeTypes => {
            availability::build_volume_type_table(&matcher, filters, options)?
        }
        // This table needs `providerConfig`, so `regions` builds it.
        TableKind::Regions => return Err(EmptyTable::new("provider image")),
    };
    if matches!(options.kind, TableKind::Versions | TableKind::Flavors | TableKind::Images) {
        table.distinctions = Distinctions::new(&matcher, &table);
    }
    table.subject = subject;
    Ok(table)
}

/// Builds any kind of table for a resolved profile.
///
/// # Errors
/// Fails if the table would be empty or the provider images are unknown.
pub fn build_table<'t>(
    profile: &EffectiveProfile<'t>,
    subject: TableSubject<'t>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, TableError> {
    build_regional_table(profile, subject, (filters, &[]), options)
}

/// Like [`build_table`], with only the regions that match a pattern. No patterns match all.
pub(crate) fn build_regional_table<'t>(
    profile: &EffectiveProfile<'t>,
    subject: TableSubject<'t>,
    (filters, patterns): (&TableFilters, &[NamePattern]),
    options: TableOptions,
) -> Result<ProfileTable<'t>, TableError> {
    let mut core = Cow::Borrowed(&profile.profile);
    if !patterns.is_empty() {
        let regions = &mut core.to_mut().regions.value;
        regions.retain(|region| patterns.iter().any(|pattern| pattern.matches(*region.name)));
        if regions.is_empty() {
            let what = "region";
            let flags = filter::format_flags("--region", patterns);
            return Err(TableError::Empty(EmptyTable { what, flags }));
        }
    }
    if options.kind != TableKind::Regions {
        return build_core_table(&core, subject, filters, options).map_err(TableError::Empty);
    }
    if let Some(reason) = artifacts::describe_unavailable_lookup(profile) {
        return Err(TableError::UnknownArtifacts(reason));
    }
    let references = profile.artifacts.as_ref().filter(|references| references.is_there);
    let catalog = profile.catalog().and(references).map(|references| references.catalog(&core));
    let catalog = catalog.ok_or(TableError::NoProviderConfig)?;
    regions(&catalog, subject, filters, options).map_err(TableError::Empty)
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
        distinctions: Distinctions::default(),
        machine_types: Vec::new(),
        kubernetes_versions: Vec::new(),
        cells: Vec::new(),
        column_keys: 0,
    }
}

/// Merges identical rows, in order of first appearance.
fn merge_rows<'t>(unmerged: impl Iterator<Item = TableRow<'t>>, expand: bool) -> Vec<TableRow<'t>> {
    let rows = unmerged.map(|row| ((row.key, row.usable, row.architecture), row));
    grouping::merge_equal(rows, expand, TableRow::append)
}

impl<'t> TableColumn<'t> {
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
            key,
        }
    }

    fn append(&mut self, other: Self) {
        self.names.extend(other.names);
        self.nth.extend(other.nth);
        if let (Some(own), Some(other)) = (&mut self.listed, other.listed) {
            own.artifacts.extend(other.artifacts);
        }
    }

    /// Returns whether this row shows another flavor of the previous row's versions.
    pub(crate) fn continues(&self, before: &Self) -> bool {
        match (&self.listed, &before.listed) {
            (Some(own), Some(other)) => {
                own.image == other.image && self.names == before.names && self.nth == before.nth
            }
            _ => false,
        }
    }
}

fn list_capabilities<'t>(capabilities: &[Capability<'t>]) -> FlavorText<'t> {
    let list = |capability: &Capability<'t>| {
        let values = capability.values.iter().map(|value| value.value);
        (*capability.name, values.collect())
    };
    capabilities.iter().map(list).collect()
}
