//! Builds the table of provider images by version, flavor and region.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashSet};

use cpcap_base::codes;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::matching::{IndexedImageVersion, Matcher, count_occurrence};
use cpcap_gardener::provider::listing::FlavorListing;
use cpcap_gardener::provider::lookup::{Artifact, Catalog};

use crate::table::grouping::{Interner, merge_equal};
use crate::table::ranks::{find_range, rank_versions};
use crate::table::{
    CellValue, EmptyTable, FlavorText, ProfileTable, TableColumn, TableFilters, TableOptions,
    TableRow, TableStyle, TableSubject, empty_table, list_capabilities,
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

/// With more rows than this, a summary lists each flavor once for all versions that have the same cells.
const MAX_DETAILED_ROWS: usize = 12;

/// The non-empty cells of a row, by region index.
type RegionPattern = Vec<(usize, ArtifactAvailability)>;

pub(super) fn build<'t>(
    catalog: &Catalog<'_, 't>,
    subject: TableSubject<'t>,
    filters: &TableFilters,
    options: TableOptions,
    style: TableStyle,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let matcher = Matcher::new(catalog.core());
    let positions = filters.select_versions(&matcher, options.now)?;
    let regions = list_regions(catalog);
    if regions.is_empty() && catalog.is_regional() {
        return Err(EmptyTable::new("region"));
    }
    let mut patterns = Interner::new();
    let architecture = filters.architecture.as_deref();
    let list_rows = |position: usize| {
        let version = &matcher.versions()[position];
        let image = *version.image.name;
        let name = *version.version.version();
        let rows = catalog
            .list_references(image, name, &version.architectures, &regions)
            .into_iter()
            .filter(|listing| architecture.is_none_or(|name| catalog.is_for(listing, name)))
            .map(|listing| TableRow {
                flavor: Some(name_listing(&matcher, &listing)),
                ..build_row(catalog, version, &listing, &regions, &mut patterns, options, style)
            });
        (position, rows.collect())
    };
    let mut versions: Vec<VersionRows<'t>> = positions.into_iter().map(list_rows).collect();
    versions.retain(|(_, rows)| !rows.is_empty());
    let version_count = versions.len();
    let for_summary = (style == TableStyle::Summary && !options.expand).then(|| versions.clone());
    let mut rows = merge_versions(&matcher, versions, options);
    if let Some(versions) = for_summary
        && rows.len() > MAX_DETAILED_ROWS
    {
        rows = merge_flavors(&matcher, versions);
    }
    if rows.is_empty() {
        return Err(EmptyTable {
            what: "provider image",
            flags: filters.architecture_flag().into_iter().collect(),
        });
    }
    let mut table = empty_table(&matcher, options, rows, Vec::new());
    table.subject = subject;
    table.version_count = version_count;
    let regions: &[&str] = if catalog.is_regional() { &regions } else { &[] };
    fill_cells(&mut table, regions, &patterns.into_values(), options.expand);
    Ok(table)
}

/// The index of a version, and a row for each of its flavors.
type VersionRows<'t> = (usize, Vec<TableRow<'t>>);

/// Merges the versions of one classification whose rows all have the same flavor and pattern.
fn merge_versions<'t>(
    matcher: &Matcher<'_, 't>,
    versions: Vec<VersionRows<'t>>,
    options: TableOptions,
) -> Vec<TableRow<'t>> {
    let keyed = versions.into_iter().map(|(position, rows)| {
        let contents: Vec<_> = rows
            .iter()
            .filter_map(|row| {
                let listed = row.listed.as_ref()?;
                Some((listed.flavor, listed.says.clone(), row.key))
            })
            .collect();
        let classification = matcher.current(position, options.now).as_str();
        let key = (matcher.versions()[position].image_index, classification, contents);
        (key, (rows, vec![position]))
    });
    let groups = merge_equal(keyed, options.expand, |(rows, members), other| {
        for (row, other) in rows.iter_mut().zip(other.0) {
            row.append(other);
        }
        members.extend(other.1);
    });
    let ranks = rank_versions(matcher);
    let mut rows = Vec::new();
    for (mut group, members) in groups {
        let range = find_range(&members, &ranks);
        for listed in group.iter_mut().flat_map(|row| &mut row.listed) {
            listed.range = range;
        }
        rows.extend(group);
    }
    rows
}

/// Merges the rows of an image that have the same flavor and pattern, whatever their classification.
fn merge_flavors<'t>(
    matcher: &Matcher<'_, 't>,
    versions: Vec<VersionRows<'t>>,
) -> Vec<TableRow<'t>> {
    let keyed = versions.into_iter().flat_map(|(position, rows)| {
        let image = matcher.versions()[position].image_index;
        // Flavors that tie have one name, but stay apart.
        let mut occurrences = BTreeMap::new();
        rows.into_iter().map(move |row| {
            let nth = count_occurrence(&mut occurrences, row.flavor.clone());
            ((image, row.flavor.clone(), nth, row.key), (position, row))
        })
    });
    let ranks = rank_versions(matcher);
    let merged = group_by_key(keyed).into_iter().filter_map(|((image, ..), members)| {
        let (positions, rows): (Vec<usize>, Vec<TableRow<'t>>) = members.into_iter().unzip();
        let classify = |row: &TableRow<'t>| row.listed.as_ref().map(|listed| listed.classification);
        let mut merged = rows.into_iter().reduce(|mut merged, row| {
            merged.is_mixed |= classify(&merged) != classify(&row);
            merged.append(row);
            merged
        })?;
        merged.listed.as_mut()?.range = find_range(&positions, &ranks);
        Some(((image, positions), merged))
    });
    let mut groups = group_by_key(merged);
    groups.stable_sort_by_key(|((image, positions), _)| (*image, Reverse(positions.len())));
    groups.into_iter().flat_map(|(_, rows)| rows).collect()
}

/// Names the flavor of a row. An entry in the legacy format is named by the values that it implies.
fn name_listing<'t>(matcher: &Matcher<'_, 't>, listing: &FlavorListing<'t>) -> String {
    match &listing.capabilities {
        Some(capabilities) if listing.flavor.is_some() => matcher.name_capabilities(capabilities),
        implied => Matcher::name_implied(implied.as_deref().unwrap_or_default()),
    }
}

/// Creates the columns, and one row of cells for each distinct pattern.
fn fill_cells<'t>(
    table: &mut ProfileTable<'t>,
    regions: &[&'t str],
    by_key: &[RegionPattern],
    expand: bool,
) {
    table.columns = build_columns(regions, by_key, expand);
    let first_of: Vec<usize> = table.columns.iter().map(|column| column.key).collect();
    table.column_keys = first_of.len();
    for (key, column) in table.columns.iter_mut().enumerate() {
        column.key = key;
    }
    table.cells = by_key
        .iter()
        .flat_map(|pattern| {
            first_of.iter().map(|region| CellValue::Listed(availability_in(pattern, *region)))
        })
        .collect();
}

/// Returns the profile's distinct region names.
fn list_regions<'t>(catalog: &Catalog<'_, 't>) -> Vec<&'t str> {
    let mut known = HashSet::new();
    catalog
        .core()
        .regions
        .iter()
        .map(|region| *region.name)
        .filter(|region| known.insert(*region))
        .collect()
}

fn build_row<'t>(
    catalog: &Catalog<'_, 't>,
    version: &IndexedImageVersion<'_, 't>,
    listing: &FlavorListing<'t>,
    regions: &[&'t str],
    patterns: &mut Interner<RegionPattern>,
    options: TableOptions,
    style: TableStyle,
) -> TableRow<'t> {
    let name = *version.version.version();
    let mut pattern = RegionPattern::new();
    let mut artifacts: Vec<RegionalArtifact<'t>> = Vec::new();
    let mut known = Interner::new();
    for (region, artifact) in &listing.artifacts {
        let availability = classify_artifact(catalog, artifact);
        pattern.push((*region, availability));
        // A page has the references in the explanations of its cells.
        if style == TableStyle::Page {
            continue;
        }
        let names: ArtifactFields<'t> = artifact.names().collect();
        let index = known.intern((availability, names.clone()));
        if index == artifacts.len() {
            artifacts.push(RegionalArtifact {
                version: name,
                regions: Vec::new(),
                found: availability,
                names,
            });
        }
        if catalog.is_regional() {
            artifacts[index].regions.push(regions[*region]);
        }
    }

    let listed = RegionRowDetails {
        image: *version.image.name,
        range: None,
        classification: version.version.expirable.classification_at(options.now),
        flavor: listing.flavor,
        says: listing.capabilities.as_deref().map(list_capabilities),
        artifacts,
    };
    TableRow {
        listed: Some(Box::new(listed)),
        ..TableRow::new(name, version.nth, patterns.intern(pattern))
    }
}

fn classify_artifact(catalog: &Catalog<'_, '_>, artifact: &Artifact<'_>) -> ArtifactAvailability {
    if artifact.names().all(|(_, name)| name.is_empty()) {
        ArtifactAvailability::Nameless
    } else if catalog.is_fallback(artifact) {
        ArtifactAvailability::Global
    } else {
        ArtifactAvailability::Artifact
    }
}

fn availability_in(pattern: &RegionPattern, region: usize) -> ArtifactAvailability {
    pattern
        .binary_search_by_key(&region, |(index, _)| *index)
        .map_or(ArtifactAvailability::None, |index| pattern[index].1)
}

/// Creates one column per group of regions with identical cells. Its key is the first region's
/// index.
fn build_columns<'t>(
    regions: &[&'t str],
    by_key: &[RegionPattern],
    expand: bool,
) -> Vec<TableColumn<'t>> {
    if regions.is_empty() {
        return vec![TableColumn::new("", None, 0)];
    }
    let mut by_region: Vec<Vec<(usize, ArtifactAvailability)>> = vec![Vec::new(); regions.len()];
    for (key, pattern) in by_key.iter().enumerate() {
        for (region, availability) in pattern {
            by_region[*region].push((key, *availability));
        }
    }
    let columns =
        regions.iter().enumerate().map(|(key, name)| TableColumn::new("", Some((*name, 1)), key));
    merge_equal(by_region.into_iter().zip(columns), expand, TableColumn::append)
}
