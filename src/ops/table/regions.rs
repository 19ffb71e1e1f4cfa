//! Builds the table of provider images by version, flavor and region.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::messages::codes::codes;
use crate::base::model::lifecycle::CurrentClassification;
use crate::gardener::matching::{IndexedImageVersion, Matcher};
use crate::gardener::provider::listing::FlavorListing;
use crate::gardener::provider::lookup::{Artifact, Catalog};
use crate::ops::table::compatibility::{range, ranks};
use crate::ops::table::{
    CellValue, EmptyTable, FlavorText, ProfileTable, TableColumn, TableFilters, TableOptions,
    TableRow, TableSubject, empty_table,
};

/// The image, flavor and artifacts of a row in a region table.
#[derive(Clone, Debug)]
pub struct RegionRowDetails<'t> {
    pub image: &'t str,
    /// The indexes of the lowest and highest version, if the versions are consecutive.
    pub range: Option<(usize, usize)>,
    /// The classification of all these versions.
    pub classification: CurrentClassification<'t>,
    /// The index in `capabilityFlavors` of `providerConfig`. `None` in the legacy format.
    pub flavor: Option<usize>,
    /// The capabilities as written, or as implied by the legacy format. Absent if the image applies
    /// to all machine types.
    pub says: Option<FlavorText<'t>>,
    pub artifacts: Vec<RegionalArtifact<'t>>,
}

/// The provider image of a version in a group of regions.
#[derive(Clone, Debug)]
pub struct RegionalArtifact<'t> {
    pub version: &'t str,
    /// The regions. Empty for providers with global images.
    pub regions: Vec<&'t str>,
    /// The content of the cell.
    pub found: ArtifactAvailability,
    /// The `providerConfig` fields that identify the image.
    pub names: ArtifactFields<'t>,
}

/// The field names and values that identify an artifact.
pub(crate) type ArtifactFields<'t> = Vec<(&'static str, &'t str)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ArtifactAvailability {
    None,
    /// The region has its own image, or the provider's images are global.
    Artifact,
    /// The region falls back to the global image.
    Global,
    /// The entry has an empty image reference.
    Nameless,
}

codes!(ArtifactAvailability { Self::None => "none", Self::Artifact => "artifact", Self::Global => "global", Self::Nameless => "nameless" });

/// The non-empty cells of a row, by region index.
type RegionPattern = Vec<(usize, ArtifactAvailability)>;

/// The key that merges versions: image, classification, and the flavor and pattern of every row.
type VersionGroupKey<'t> = (
    usize,
    &'t str,
    Vec<(Option<usize>, Option<FlavorText<'t>>, usize)>,
);

/// Builds the table.
///
/// # Errors
/// Fails if the table would be empty.
pub fn sheet<'t>(
    catalog: &Catalog<'_, 't>,
    subject: TableSubject<'t>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let matcher = Matcher::new(catalog.core());
    let positions = filters.versions(&matcher, options.now)?;
    let regions = regions(catalog);
    if regions.is_empty() && catalog.is_regional() {
        return Err(EmptyTable {
            what: "region",
            flags: Vec::new(),
        });
    }
    let mut patterns: BTreeMap<RegionPattern, usize> = BTreeMap::new();
    let mut groups: Vec<Vec<(TableRow<'t>, RegionRowDetails<'t>)>> = Vec::new();
    let mut members: Vec<Vec<usize>> = Vec::new();
    let mut known: BTreeMap<VersionGroupKey<'t>, usize> = BTreeMap::new();
    for position in positions {
        let version = &matcher.versions()[position];
        let mut rows = Vec::new();
        for line in catalog.listing(
            *version.image.name,
            *version.version.version(),
            &version.architectures,
            &regions,
        ) {
            if filters
                .architecture
                .as_deref()
                .is_none_or(|name| catalog.is_for(&line, name))
            {
                rows.push(row(
                    catalog,
                    version,
                    &line,
                    &regions,
                    &mut patterns,
                    options,
                ));
            }
        }
        let appearances = rows
            .iter()
            .map(|(row, listed)| (listed.flavor, listed.says.clone(), row.key))
            .collect();
        let classification = version
            .version
            .expirable
            .classification_at(options.now)
            .as_str();
        let kind = (version.image_index, classification, appearances);
        match known.get(&kind).filter(|_| !options.expand) {
            Some(group) => {
                members[*group].push(position);
                for ((row, listed), (more, added)) in groups[*group].iter_mut().zip(rows) {
                    row.names.extend(more.names);
                    row.nth.extend(more.nth);
                    listed.artifacts.extend(added.artifacts);
                }
            }
            None => {
                known.insert(kind, groups.len());
                members.push(vec![position]);
                groups.push(rows);
            }
        }
    }
    let ranks = ranks(&matcher);
    let mut rows = Vec::new();
    for (group, members) in groups.into_iter().zip(members) {
        let range = range(&members, &ranks);
        rows.extend(group.into_iter().map(|(row, listed)| TableRow {
            listed: Some(Box::new(RegionRowDetails { range, ..listed })),
            ..row
        }));
    }
    if rows.is_empty() {
        let flags = filters
            .architecture
            .iter()
            .map(|name| format!("--architecture {name}"))
            .collect();
        return Err(EmptyTable {
            what: "provider image",
            flags,
        });
    }
    let mut table = empty_table(&matcher, options, rows, Vec::new());
    table.subject = subject;
    fill_cells(
        &mut table,
        if catalog.is_regional() { &regions } else { &[] },
        patterns,
        options.expand,
    );
    Ok(table)
}

/// Creates the columns, and one row of cells for each distinct pattern.
fn fill_cells<'t>(
    table: &mut ProfileTable<'t>,
    regions: &[&'t str],
    patterns: BTreeMap<RegionPattern, usize>,
    expand: bool,
) {
    let mut by_key = vec![Vec::new(); patterns.len()];
    for (pattern, key) in patterns {
        by_key[key] = pattern;
    }
    table.columns = columns(regions, &by_key, expand);
    let first_of: Vec<usize> = table.columns.iter().map(|column| column.key).collect();
    table.keys = first_of.len();
    for (key, column) in table.columns.iter_mut().enumerate() {
        column.key = key;
    }
    table.marks = by_key
        .iter()
        .flat_map(|pattern| {
            first_of
                .iter()
                .map(|region| CellValue::Listed(found_at(pattern, *region)))
        })
        .collect();
}

/// Returns the profile's distinct region names.
fn regions<'t>(catalog: &Catalog<'_, 't>) -> Vec<&'t str> {
    let mut known = BTreeSet::new();
    catalog
        .core()
        .regions
        .iter()
        .map(|region| *region.name)
        .filter(|region| known.insert(*region))
        .collect()
}

fn row<'t>(
    catalog: &Catalog<'_, 't>,
    version: &IndexedImageVersion<'_, 't>,
    line: &FlavorListing<'t>,
    regions: &[&'t str],
    patterns: &mut BTreeMap<RegionPattern, usize>,
    options: TableOptions,
) -> (TableRow<'t>, RegionRowDetails<'t>) {
    let name = *version.version.version();
    let mut pattern = RegionPattern::new();
    let mut artifacts: Vec<RegionalArtifact<'t>> = Vec::new();
    let mut known: BTreeMap<(ArtifactAvailability, ArtifactFields<'t>), usize> = BTreeMap::new();
    for (region, artifact) in &line.artifacts {
        let found = found(catalog, artifact);
        let names: ArtifactFields<'t> = artifact.names().collect();
        pattern.push((*region, found));
        let next = artifacts.len();
        let at = *known.entry((found, names.clone())).or_insert(next);
        if at == next {
            artifacts.push(RegionalArtifact {
                version: name,
                regions: Vec::new(),
                found,
                names,
            });
        }
        if catalog.is_regional() {
            artifacts[at].regions.push(regions[*region]);
        }
    }
    let next = patterns.len();
    let key = *patterns.entry(pattern).or_insert(next);
    let flavor_values = line.capabilities.as_ref().map(|capabilities| {
        capabilities
            .iter()
            .map(|capability| {
                (
                    *capability.name,
                    capability.values.iter().map(|value| value.value).collect(),
                )
            })
            .collect::<FlavorText<'t>>()
    });
    let listed = RegionRowDetails {
        image: *version.image.name,
        range: None,
        classification: version.version.expirable.classification_at(options.now),
        flavor: line.flavor,
        says: flavor_values,
        artifacts,
    };
    (
        TableRow {
            names: vec![name],
            nth: vec![version.nth],
            usable: true,
            architecture: None,
            key,
            listed: None,
        },
        listed,
    )
}

fn found(catalog: &Catalog<'_, '_>, artifact: &Artifact<'_>) -> ArtifactAvailability {
    if artifact.names().all(|(_, name)| name.is_empty()) {
        ArtifactAvailability::Nameless
    } else if catalog.is_fallback(artifact) {
        ArtifactAvailability::Global
    } else {
        ArtifactAvailability::Artifact
    }
}

fn found_at(pattern: &RegionPattern, region: usize) -> ArtifactAvailability {
    pattern
        .binary_search_by_key(&region, |(at, _)| *at)
        .map_or(ArtifactAvailability::None, |at| pattern[at].1)
}

/// Creates one column per group of regions with identical cells. Its key is the first region's
/// index.
fn columns<'t>(
    regions: &[&'t str],
    by_key: &[RegionPattern],
    expand: bool,
) -> Vec<TableColumn<'t>> {
    let column = |names: Vec<&'t str>, key| TableColumn {
        group: "",
        nth: vec![1; names.len()],
        group_nth: 1,
        names,
        range: None,
        classification: None,
        flavor: None,
        key,
    };
    if regions.is_empty() {
        return vec![column(Vec::new(), 0)];
    }
    let mut by_region: Vec<Vec<(usize, ArtifactAvailability)>> = vec![Vec::new(); regions.len()];
    for (key, pattern) in by_key.iter().enumerate() {
        for (region, found) in pattern {
            by_region[*region].push((key, *found));
        }
    }
    let mut columns: Vec<TableColumn<'t>> = Vec::new();
    let mut known: BTreeMap<Vec<(usize, ArtifactAvailability)>, usize> = BTreeMap::new();
    for (key, (name, appearances)) in regions.iter().zip(by_region).enumerate() {
        match known.get(&appearances).filter(|_| !expand) {
            Some(at) => {
                columns[*at].names.push(*name);
                columns[*at].nth.push(1);
            }
            None => {
                known.insert(appearances, columns.len());
                columns.push(column(vec![*name], key));
            }
        }
    }
    columns
}
