//! The compatibility matrix: machine types by image versions, or by the flavors of image versions.

use cpcap_gardener::flavor_map::kubelets::list_kubelet_restrictions;
use cpcap_gardener::matching::{IndexedMachineType, Matcher, VersionClass};

use crate::table::cells::CellBuilder;
use crate::table::grouping::{Interner, merge_equal};
use crate::table::ranks::{find_range, rank_versions};
use crate::table::{
    EmptyTable, ProfileTable, TableColumn, TableFilters, TableKind, TableOptions, TableRow,
    TableStyle, columns, empty_table, list_capabilities,
};

/// Builds the table of machine types by image versions, or by their flavors.
pub(super) fn build_compatibility_table<'t>(
    builder: &CellBuilder<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let matcher = builder.matcher;
    let rows = machine_rows(builder, &filters.select_machines(matcher)?, options.expand);
    let positions = filters.select_versions(matcher, options.now)?;
    let machines = &builder.representatives;
    let answered = if builder.style == TableStyle::Data { &[] } else { &machines[..] };
    let classes = builder.map.classify_versions(positions.iter().copied(), answered);
    let mut keys = vec![0; matcher.versions().len()];
    for (key, class) in classes.iter().enumerate() {
        class.indices.iter().for_each(|position| keys[*position] = key);
    }
    let is_by_flavor = options.kind == TableKind::Flavors;
    // A summary merges its columns once their cells are known.
    let expand = options.expand || builder.style != TableStyle::Data;
    let columns = version_columns(matcher, &positions, &keys, TableOptions { expand, ..options });
    let mut table = empty_table(matcher, options, rows, columns);
    table.column_keys = classes.len();
    table.version_count = positions.len();
    table.kubelet_restrictions =
        list_kubelet_restrictions(matcher, positions.iter().copied(), options.now);
    if is_by_flavor {
        split_by_flavor(&mut table, &classes);
    }
    let mut cells = Vec::new();
    for machine in machines {
        for class in &classes {
            if is_by_flavor {
                cells.extend(builder.build_by_flavor(machine, class.first));
            } else {
                cells.push(builder.build(machine, class.first));
            }
        }
    }
    (table.cells, table.details) = cells.into_iter().unzip();
    if builder.style != TableStyle::Data {
        columns::merge_columns(&mut table, builder, &positions);
    }
    Ok(table)
}

/// Replaces each column with one per flavor. A version without flavors keeps its column.
fn split_by_flavor<'t>(table: &mut ProfileTable<'t>, classes: &[VersionClass<'_, 't>]) {
    let mut first_keys = Vec::new();
    table.column_keys = 0;
    for class in classes {
        first_keys.push(table.column_keys);
        table.column_keys += class.first.flavors.len().max(1);
    }
    let mut known = Interner::new();
    for column in std::mem::take(&mut table.columns) {
        let first_key = first_keys[column.key];
        let flavors = &classes[column.key].first.version.capability_flavors;
        for (index, flavor) in flavors.iter().enumerate() {
            table.columns.push(TableColumn {
                flavor: Some((index, known.intern(list_capabilities(&flavor.capabilities)))),
                key: first_key + index,
                ..column.clone()
            });
        }
        if flavors.is_empty() {
            table.columns.push(TableColumn { key: first_key, ..column });
        }
    }
    table.flavors = known.into_values();
}

/// Creates one row for the machine types of each key.
pub(super) fn machine_rows<'t>(
    builder: &CellBuilder<'_, 't>,
    machines: &[&IndexedMachineType<'_, 't>],
    expand: bool,
) -> Vec<TableRow<'t>> {
    let mut rows: Vec<TableRow<'t>> = Vec::new();
    let mut positions = Interner::new();
    for &machine in machines {
        let key = builder.row_key(machine);
        let position = positions.intern((key, machine.is_usable()));
        match rows.get_mut(position).filter(|_| !expand) {
            Some(row) => {
                row.names.push(*machine.machine_type.name);
                row.nth.push(machine.nth);
            }
            None => rows.push(TableRow {
                usable: machine.is_usable(),
                architecture: machine.architecture,
                ..TableRow::new(*machine.machine_type.name, machine.nth, key)
            }),
        }
    }
    rows
}

/// Creates one column per image, key and classification, so that merging never hides a
/// different classification.
fn version_columns<'t>(
    matcher: &Matcher<'_, 't>,
    positions: &[usize],
    keys: &[usize],
    options: TableOptions,
) -> Vec<TableColumn<'t>> {
    let columns = positions.iter().map(|position| {
        let key = keys[*position];
        let version = &matcher.versions()[*position];
        let classification = version.version.expirable.classification_at(options.now);
        let name = (*version.version.version(), version.nth);
        let column = TableColumn {
            classification: Some(classification),
            ..TableColumn::new(*version.image.name, Some(name), key)
        };
        let key = (version.image_index, key, classification.as_str());
        (key, (column, vec![*position]))
    });
    let columns = merge_equal(columns, options.expand, |(column, members), other| {
        column.append(other.0);
        members.extend(other.1);
    });
    let ranks = rank_versions(matcher);
    columns
        .into_iter()
        .map(|(column, members)| TableColumn { range: find_range(&members, &ranks), ..column })
        .collect()
}
