//! Builds the table of machine type or volume type availability by zone.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::{Region, Zone};
use cpcap_base::model::shared_list::SharedList;
use cpcap_gardener::matching::{Matcher, count_occurrence};

use crate::table::filter::is_usable;
use crate::table::grouping::{Interner, merge_equal};
use crate::table::kubernetes_versions::list_kubernetes_versions;
use crate::table::{
    CellValue, EmptyTable, MachineTypeDetails, ProfileTable, TableColumn, TableFilters, TableKind,
    TableOptions, TableRow, empty_table, merge_rows,
};

/// A zone of a region, or a region without zones.
struct ZoneAvailability<'p, 't> {
    region: &'p Region<'t>,
    region_index: usize,
    zone: Option<&'p Zone<'t>>,
    /// The one-based occurrence of this region and zone name.
    nth: usize,
    unavailable: BTreeSet<&'t str>,
}

pub(super) fn build_machine_type_table<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let machines = filters.select_machines(matcher)?;
    let types = machines.iter().map(|machine| {
        (machine.machine_type.name.value, is_usable(machine.machine_type.usable.value))
    });
    let mut table = build_availability_table(matcher, types.collect(), options)?;
    let regions: Vec<_> = matcher.profile().regions.iter().collect();
    let details = machines.iter().map(|machine| MachineTypeDetails::new(machine, &regions));
    table.machine_types = details.collect();
    table.kubernetes_versions = list_kubernetes_versions(matcher.profile(), options.now);
    Ok(table)
}

pub(super) fn build_volume_type_table<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let types = matcher
        .profile()
        .volume_types
        .iter()
        .map(|volume| (volume.name.value, is_usable(volume.usable.value)));
    let selected: Vec<(&str, bool)> =
        types.filter(|(_, usable)| *usable || !filters.usable).collect();
    if selected.is_empty() {
        let flags = if matcher.profile().volume_types.is_empty() {
            Vec::new()
        } else {
            vec!["--usable".to_owned()]
        };
        return Err(EmptyTable { what: "volume type", flags });
    }
    build_availability_table(matcher, selected, options)
}

fn build_availability_table<'t>(
    matcher: &Matcher<'_, 't>,
    types: Vec<(&'t str, bool)>,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let zones = list_zones(&matcher.profile().regions, options.kind);
    if zones.is_empty() {
        return Err(EmptyTable::new("region"));
    }
    // Types with the same availability share a key, and so a row.
    let mut patterns = Interner::new();
    let mut counts = BTreeMap::new();
    let rows = types.into_iter().map(|(name, usable)| {
        let pattern = zones.iter().map(|location| !location.unavailable.contains(name));
        let key = patterns.intern(pattern.collect::<Vec<bool>>());
        TableRow { usable, ..TableRow::new(name, count_occurrence(&mut counts, name), key) }
    });
    let rows = merge_rows(rows, options.expand);
    let by_key = patterns.into_values();
    let columns = build_columns(&zones, &by_key, options.expand);
    let mut table = empty_table(matcher, options, rows, columns);
    table.column_keys = zones.len();
    let cells = by_key.iter().flatten().map(|is_available| {
        if *is_available { CellValue::Available } else { CellValue::Unavailable }
    });
    table.cells = cells.collect();
    Ok(table)
}

/// Creates one column per group of zones with identical availability in a region.
fn build_columns<'t>(
    zones: &[ZoneAvailability<'_, 't>],
    by_key: &[Vec<bool>],
    expand: bool,
) -> Vec<TableColumn<'t>> {
    let columns = zones.iter().enumerate().map(|(key, location)| {
        let pattern: Vec<bool> = by_key.iter().map(|pattern| pattern[key]).collect();
        let zone = location.zone.map(|zone| (*zone.name, location.nth));
        let column = TableColumn::new(*location.region.name, zone, key);
        ((location.region_index, pattern), column)
    });
    merge_equal(columns, expand, TableColumn::append)
}

fn list_zones<'p, 't>(
    regions: &'p SharedList<Region<'t>>,
    kind: TableKind,
) -> Vec<ZoneAvailability<'p, 't>> {
    let mut zones = Vec::new();
    let mut counts = BTreeMap::new();
    for (region_index, region) in regions.iter().enumerate() {
        let without_zones = region.zones.is_empty().then_some(None);
        for zone in region.zones.iter().map(Some).chain(without_zones) {
            let unavailable = zone.into_iter().flat_map(|zone| match kind {
                TableKind::VolumeTypes => zone.unavailable_volume_types.iter(),
                _ => zone.unavailable_machine_types.iter(),
            });
            zones.push(ZoneAvailability {
                region,
                region_index,
                zone,
                nth: count_occurrence(&mut counts, (*region.name, zone.map(|zone| *zone.name))),
                unavailable: unavailable.map(|name| name.value).collect(),
            });
        }
    }
    zones
}
