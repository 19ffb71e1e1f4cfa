//! Builds the table of default versions by machine type and image.

use std::collections::BTreeMap;

use cpcap_gardener::flavor_map::kubelets::list_kubelet_restrictions;
use cpcap_gardener::matching::{
    self, ImageRequest, IndexedImageVersion, IndexedMachineType, count_occurrence, default_image,
};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use crate::table::cells::{Cell, CellBuilder, CellDetails};
use crate::table::compatibility::machine_rows;
use crate::table::filter::matches_any;
use crate::table::{
    CellValue, EmptyTable, ProfileTable, TableColumn, TableFilters, TableOptions, empty_table,
};

pub(super) fn build_image_table<'t>(
    builder: &CellBuilder<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let matcher = builder.matcher;
    let machines = filters.select_machines(matcher)?;
    // Version filters do not apply to this table. This only checks that some image matches.
    filters.select_versions(matcher, options.now)?;
    let mut known = BTreeMap::new();
    let images = matcher.profile().machine_images.iter().enumerate();
    let images = images.map(|(key, image)| (key, image, count_occurrence(&mut known, *image.name)));
    let columns = images.filter(|(_, image, _)| matches_any(&filters.images, *image.name)).map(
        |(key, image, group_nth)| TableColumn {
            group_nth,
            ..TableColumn::new(*image.name, None, key)
        },
    );
    let mut table = empty_table(
        matcher,
        options,
        machine_rows(builder, &machines, options.expand),
        columns.collect(),
    );
    table.column_keys = matcher.profile().machine_images.len();
    table.cells = vec![CellValue::Unfit; table.column_keys * builder.representatives.len()];
    table.details = vec![CellDetails::default(); table.cells.len()];
    let mut known = vec![false; builder.representatives.len()];
    for machine in machines {
        let key = builder.row_key(machine);
        if std::mem::replace(&mut known[key], true) {
            continue;
        }
        for column in &table.columns {
            let index = key * table.column_keys + column.key;
            (table.cells[index], table.details[index]) =
                build_cell(builder, machine, column, options);
        }
    }
    let defaults = (0..matcher.versions().len()).filter(|index| {
        let entry = &matcher.versions()[*index];
        entry.version.kubelet_version_constraint.is_some() && is_default(&table, entry)
    });
    table.kubelet_restrictions = list_kubelet_restrictions(matcher, defaults, options.now);
    Ok(table)
}

/// Whether a cell in the column of its image shows a version.
fn is_default(table: &ProfileTable<'_>, entry: &IndexedImageVersion<'_, '_>) -> bool {
    let name = *entry.version.version();
    let mut column = table.cells.iter().skip(entry.image_index).step_by(table.column_keys);
    column.any(|cell| matches!(cell, CellValue::Default { version, .. } if *version == name))
}

fn build_cell<'t>(
    builder: &CellBuilder<'_, 't>,
    machine: &IndexedMachineType<'_, 't>,
    column: &TableColumn<'t>,
    options: TableOptions,
) -> Cell<'t> {
    let matcher = builder.matcher;
    let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
    let request =
        ImageRequest { image: Some(column.group), architecture, ..ImageRequest::default() };
    match default_image(matcher, Some(machine), request, options.now) {
        Ok(matching::DefaultImageVersion::Chosen { version, .. }) => {
            let (fit, details) = builder.build(machine, version);
            let value = CellValue::Default {
                version: version.version.version().value,
                classification: version.version.expirable.classification_at(options.now),
                fit: Box::new(fit),
            };
            (value, details)
        }
        Ok(matching::DefaultImageVersion::Kept) => (CellValue::NoDefault, CellDetails::default()),
        Err(_) => {
            let mut image_versions =
                matcher.versions().iter().filter(|version| version.image_index == column.key);
            let compatible = image_versions.any(|version| {
                version.architectures.contains(&architecture)
                    && matcher.is_compatible(machine, version)
            });
            let value = if compatible { CellValue::NoDefault } else { CellValue::Unfit };
            (value, CellDetails::default())
        }
    }
}
