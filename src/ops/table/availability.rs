//! Builds the table of machine type or volume type availability by zone.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{Region, Zone};
use crate::gardener::matching::{Matcher, nth};
use crate::ops::table::filter::is_usable;
use crate::ops::table::{
    CellValue, EmptyTable, ProfileTable, TableColumn, TableFilters, TableKind, TableOptions,
    TableRow, empty_table, merge_rows,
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

pub(super) fn machine_types<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let machines = filters.machines(matcher)?;
    let types = machines.iter().map(|machine| {
        (
            machine.machine_type.name.value,
            is_usable(machine.machine_type.usable.value),
        )
    });
    sheet(matcher, types.collect(), options)
}

pub(super) fn volume_types<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let volumes = matcher.profile().volume_types.iter();
    let types = volumes.map(|volume| (volume.name.value, is_usable(volume.usable.value)));
    let left: Vec<(&str, bool)> = types
        .filter(|(_, usable)| *usable || !filters.usable)
        .collect();
    if left.is_empty() {
        let flags = if matcher.profile().volume_types.is_empty() {
            Vec::new()
        } else {
            vec!["--usable".to_owned()]
        };
        return Err(EmptyTable {
            what: "volume type",
            flags,
        });
    }
    sheet(matcher, left, options)
}

fn sheet<'t>(
    matcher: &Matcher<'_, 't>,
    types: Vec<(&'t str, bool)>,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let places = places(&matcher.profile().regions, options.kind);
    if places.is_empty() {
        return Err(EmptyTable {
            what: "region",
            flags: Vec::new(),
        });
    }
    // Types with the same availability share a key, and so a row.
    let mut patterns: BTreeMap<Vec<bool>, usize> = BTreeMap::new();
    let mut all = Vec::with_capacity(types.len());
    let mut known = BTreeMap::new();
    for (name, usable) in types {
        let pattern: Vec<bool> = places
            .iter()
            .map(|place| !place.unavailable.contains(name))
            .collect();
        let next = patterns.len();
        let key = *patterns.entry(pattern).or_insert(next);
        all.push(TableRow {
            names: vec![name],
            nth: vec![nth(&mut known, name)],
            usable,
            architecture: None,
            listed: None,
            key,
        });
    }
    let mut by_key = vec![Vec::new(); patterns.len()];
    for (pattern, key) in patterns {
        by_key[key] = pattern;
    }
    let columns = columns(&places, &by_key, options.expand);
    let mut table = empty_table(
        matcher,
        options,
        merge_rows(all.into_iter(), options.expand),
        columns,
    );
    table.keys = places.len();
    let mark = |available: &bool| {
        if *available {
            CellValue::Available
        } else {
            CellValue::Unavailable
        }
    };
    table.marks = by_key
        .iter()
        .flat_map(|pattern| pattern.iter().map(mark))
        .collect();
    Ok(table)
}

/// Creates one column per group of zones with identical availability in a region.
fn columns<'t>(
    places: &[ZoneAvailability<'_, 't>],
    by_key: &[Vec<bool>],
    expand: bool,
) -> Vec<TableColumn<'t>> {
    let mut columns: Vec<TableColumn<'t>> = Vec::new();
    let mut known: BTreeMap<(usize, Vec<bool>), usize> = BTreeMap::new();
    for (key, place) in places.iter().enumerate() {
        let pattern = (
            place.region_index,
            by_key.iter().map(|pattern| pattern[key]).collect(),
        );
        let names: Vec<&str> = place.zone.iter().map(|zone| zone.name.value).collect();
        match known.get(&pattern).filter(|_| !expand) {
            Some(at) => {
                columns[*at].nth.extend(names.iter().map(|_| place.nth));
                columns[*at].names.extend(names);
            }
            None => {
                known.insert(pattern, columns.len());
                columns.push(TableColumn {
                    group: place.region.name.value,
                    nth: names.iter().map(|_| place.nth).collect(),
                    group_nth: 1,
                    names,
                    range: None,
                    classification: None,
                    flavor: None,
                    key,
                });
            }
        }
    }
    columns
}

fn places<'p, 't>(regions: &'p [Region<'t>], kind: TableKind) -> Vec<ZoneAvailability<'p, 't>> {
    let mut places = Vec::new();
    let mut known = BTreeMap::new();
    for (region_index, region) in regions.iter().enumerate() {
        let unavailable = |zone: &'p Zone<'t>| {
            let list = if kind == TableKind::VolumeTypes {
                &zone.unavailable_volume_types
            } else {
                &zone.unavailable_machine_types
            };
            list.iter().map(|name| name.value).collect()
        };
        for zone in region.zones.iter() {
            places.push(ZoneAvailability {
                region,
                region_index,
                zone: Some(zone),
                nth: nth(&mut known, (*region.name, Some(*zone.name))),
                unavailable: unavailable(zone),
            });
        }
        if region.zones.is_empty() {
            places.push(ZoneAvailability {
                region,
                region_index,
                zone: None,
                nth: nth(&mut known, (*region.name, None)),
                unavailable: BTreeSet::new(),
            });
        }
    }
    places
}
