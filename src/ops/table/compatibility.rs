//! The compatibility matrix: machine types by image versions, or by the flavors of image versions.

use crate::base::model::version::Version;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{IndexedMachineType, Matcher, PairCompatibility};
use crate::ops::table::filter::is_usable;
use crate::ops::table::grouping::{Interner, merge_equal};
use crate::ops::table::{
    CellValue, EmptyTable, ProfileTable, TableColumn, TableFilters, TableOptions, TableRow,
    empty_table, list_capabilities, merge_rows,
};

/// Machine types by image versions.
pub(super) fn build_version_table<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let rows = machine_rows(&filters.select_machines(matcher)?, options.expand);
    let columns =
        version_columns(matcher, &filters.select_versions(matcher, options.now)?, options);
    let mut table = empty_table(matcher, options, rows, columns);
    table.column_keys = matcher.version_classes();
    let classes = (0..matcher.machine_classes())
        .flat_map(|machine| (0..matcher.version_classes()).map(move |version| (machine, version)));
    table.cells = classes
        .map(|(machine, version)| convert_to_cell(matcher.answer_of_classes(machine, version)))
        .collect();
    Ok(table)
}

pub(super) fn build_flavor_table<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let machines = filters.select_machines(matcher)?;
    let positions = filters.select_versions(matcher, options.now)?;
    let mut table =
        empty_table(matcher, options, machine_rows(&machines, options.expand), Vec::new());
    // Each version class has one column key per flavor, or a single key if it has no flavors.
    let mut first_keys = vec![0; matcher.version_classes()];
    let mut examples: Vec<Option<usize>> = vec![None; matcher.version_classes()];
    for (index, version) in matcher.versions().iter().enumerate() {
        examples[version.class].get_or_insert(index);
    }
    for (first, example) in first_keys.iter_mut().zip(&examples) {
        *first = table.column_keys;
        table.column_keys +=
            example.map_or(1, |index| matcher.versions()[index].flavors.len().max(1));
    }
    let mut known = Interner::new();
    for column in version_columns(matcher, &positions, options) {
        let class = column.key;
        let Some(version) = examples[class].map(|index| &matcher.versions()[index]) else {
            continue;
        };
        for (flavor, flavor_values) in version.version.capability_flavors.iter().enumerate() {
            let flavor_values = known.intern(list_capabilities(&flavor_values.capabilities));
            table.columns.push(TableColumn {
                flavor: Some((flavor, flavor_values)),
                key: first_keys[class] + flavor,
                ..column.clone()
            });
        }
        if version.flavors.is_empty() {
            table.columns.push(TableColumn { key: first_keys[class], ..column });
        }
    }
    table.flavors = known.into_values();
    table.cells = build_flavor_cells(matcher, &examples);
    Ok(table)
}

/// Computes the cells for every machine class and every flavor of every version class.
fn build_flavor_cells<'t>(
    matcher: &Matcher<'_, 't>,
    examples: &[Option<usize>],
) -> Vec<CellValue<'t>> {
    let mut cells = Vec::new();
    let mut machines: Vec<Option<&IndexedMachineType<'_, 't>>> =
        vec![None; matcher.machine_classes()];
    for machine in matcher.machines() {
        machines[machine.class].get_or_insert(machine);
    }
    for machine in machines.into_iter().flatten() {
        for version in
            examples.iter().filter_map(|index| index.map(|index| &matcher.versions()[index]))
        {
            let compatibility = matcher.answer(machine, version);
            let flavor = |(index, row)| match &compatibility.selected {
                _ if !matcher.layout().compatible(&machine.row, row) => CellValue::Unfit,
                SelectionOutcome::One(taken) if *taken == index => CellValue::Taken,
                SelectionOutcome::Ambiguous(tied) if tied.contains(&index) => CellValue::Tied,
                _ => CellValue::Passed,
            };
            cells.extend(version.flavors.iter().enumerate().map(flavor));
            if version.flavors.is_empty() {
                cells.push(convert_to_cell(compatibility));
            }
        }
    }
    cells
}

/// Converts a matching result to a cell.
pub(super) fn convert_to_cell<'t>(compatibility: &PairCompatibility) -> CellValue<'t> {
    match &compatibility.selected {
        _ if !compatibility.compatible => CellValue::Unfit,
        SelectionOutcome::Nothing => CellValue::Fits,
        SelectionOutcome::Ambiguous(flavors) => CellValue::Ambiguous(flavors.clone()),
        SelectionOutcome::One(taken) => {
            let documented = match &compatibility.documented {
                same if *same == compatibility.selected => Vec::new(),
                SelectionOutcome::Nothing => Vec::new(),
                SelectionOutcome::One(other) => vec![*other],
                SelectionOutcome::Ambiguous(others) => others.clone(),
            };
            CellValue::Flavor { taken: *taken, documented }
        }
    }
}

/// Creates one row per machine class.
pub(super) fn machine_rows<'t>(
    machines: &[&IndexedMachineType<'_, 't>],
    expand: bool,
) -> Vec<TableRow<'t>> {
    let row = |machine: &&IndexedMachineType<'_, 't>| TableRow {
        usable: is_usable(machine.machine_type.usable.value),
        architecture: machine.architecture,
        ..TableRow::new(*machine.machine_type.name, machine.nth, machine.class)
    };
    merge_rows(machines.iter().map(row), expand)
}

/// Creates one column per image, version class and classification, so that merging never hides a
/// different classification.
fn version_columns<'t>(
    matcher: &Matcher<'_, 't>,
    positions: &[usize],
    options: TableOptions,
) -> Vec<TableColumn<'t>> {
    let columns = positions.iter().map(|position| {
        let version = &matcher.versions()[*position];
        let classification = version.version.expirable.classification_at(options.now);
        let name = (*version.version.version(), version.nth);
        let column = TableColumn {
            classification: Some(classification),
            ..TableColumn::new(*version.image.name, Some(name), version.class)
        };
        let key = (version.image_index, version.class, classification.as_str());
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

/// Returns each version's sort position within its image, or `None` if the image has an invalid
/// version.
pub(super) fn rank_versions(matcher: &Matcher<'_, '_>) -> Vec<Option<usize>> {
    let mut ranks = Vec::new();
    let images = matcher.versions().chunk_by(|left, right| left.image_index == right.image_index);
    for versions in images {
        let start = ranks.len();
        ranks.resize(start + versions.len(), None);
        let parsed: Option<Vec<_>> = versions
            .iter()
            .zip(start..)
            .map(|(listed, index)| Some((Version::parse(*listed.version.version())?, index)))
            .collect();
        let mut parsed = parsed.unwrap_or_default();
        parsed.sort();
        for (rank, (_, index)) in parsed.into_iter().enumerate() {
            ranks[index] = Some(rank);
        }
    }
    ranks
}

/// Returns the lowest and highest member, if the members are consecutive versions.
pub(super) fn find_range(members: &[usize], ranks: &[Option<usize>]) -> Option<(usize, usize)> {
    let rank = |member: usize| ranks[members[member]];
    let lowest = (0..members.len()).min_by_key(|member| rank(*member))?;
    let highest = (0..members.len()).max_by_key(|member| rank(*member))?;
    let span = rank(highest)?.checked_sub(rank(lowest)?)?;
    (members.len() > 1 && span + 1 == members.len()).then_some((lowest, highest))
}
