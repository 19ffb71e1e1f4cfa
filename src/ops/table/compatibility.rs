//! The compatibility matrix: machine types by image versions, or by the flavors of image versions.

use std::collections::BTreeMap;

use crate::base::model::cloudprofile::Flavor;
use crate::base::model::lifecycle::CurrentClassification;
use crate::base::model::version;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{IndexedMachineType, Matcher, PairCompatibility};
use crate::ops::table::filter::is_usable;
use crate::ops::table::{
    CellValue, EmptyTable, FlavorText, ProfileTable, TableColumn, TableFilters, TableOptions,
    TableRow, empty_table, merge_rows,
};

/// Machine types by image versions.
pub(super) fn versions<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let rows = machine_rows(&filters.machines(matcher)?, options.expand);
    let columns = version_columns(matcher, &filters.versions(matcher, options.now)?, options);
    let mut table = empty_table(matcher, options, rows, columns);
    table.keys = matcher.version_classes();
    let classes = (0..matcher.machine_classes())
        .flat_map(|machine| (0..matcher.version_classes()).map(move |version| (machine, version)));
    table.marks = classes
        .map(|(machine, version)| mark(matcher.answer_of_classes(machine, version)))
        .collect();
    Ok(table)
}

pub(super) fn flavors<'t>(
    matcher: &Matcher<'_, 't>,
    filters: &TableFilters,
    options: TableOptions,
) -> Result<ProfileTable<'t>, EmptyTable> {
    let machines = filters.machines(matcher)?;
    let positions = filters.versions(matcher, options.now)?;
    let mut table = empty_table(
        matcher,
        options,
        machine_rows(&machines, options.expand),
        Vec::new(),
    );
    // Each version class has one column key per flavor, or a single key if it has no flavors.
    let mut first_keys = vec![0; matcher.version_classes()];
    let mut examples: Vec<Option<usize>> = vec![None; matcher.version_classes()];
    for (at, version) in matcher.versions().iter().enumerate() {
        examples[version.class].get_or_insert(at);
    }
    for (first, example) in first_keys.iter_mut().zip(&examples) {
        *first = table.keys;
        table.keys += example.map_or(1, |at| matcher.versions()[at].flavors.len().max(1));
    }
    let mut known = BTreeMap::new();
    for column in version_columns(matcher, &positions, options) {
        let class = column.key;
        let Some(version) = examples[class].map(|at| &matcher.versions()[at]) else {
            continue;
        };
        for (flavor, flavor_values) in version.version.capability_flavors.iter().enumerate() {
            let next = known.len();
            let flavor_values = *known.entry(text(flavor_values)).or_insert(next);
            table.columns.push(TableColumn {
                flavor: Some((flavor, flavor_values)),
                key: first_keys[class] + flavor,
                ..column.clone()
            });
        }
        if version.flavors.is_empty() {
            table.columns.push(TableColumn {
                key: first_keys[class],
                ..column
            });
        }
    }
    table.flavors = vec![Vec::new(); known.len()];
    for (flavor_values, at) in known {
        table.flavors[at] = flavor_values;
    }
    table.marks = flavor_marks(matcher, &examples);
    Ok(table)
}

fn text<'t>(flavor: &Flavor<'t>) -> FlavorText<'t> {
    let capabilities = flavor.capabilities.iter();
    capabilities
        .map(|capability| {
            (
                capability.name.value,
                capability.values.iter().map(|value| value.value).collect(),
            )
        })
        .collect()
}

/// Computes the cells for every machine class and every flavor of every version class.
fn flavor_marks<'t>(matcher: &Matcher<'_, 't>, examples: &[Option<usize>]) -> Vec<CellValue<'t>> {
    let mut marks = Vec::new();
    let mut machines: Vec<Option<&IndexedMachineType<'_, 't>>> =
        vec![None; matcher.machine_classes()];
    for machine in matcher.machines() {
        machines[machine.class].get_or_insert(machine);
    }
    for machine in machines.into_iter().flatten() {
        for version in examples
            .iter()
            .filter_map(|at| at.map(|at| &matcher.versions()[at]))
        {
            let answer = matcher.answer(machine, version);
            let flavor = |(at, row)| match &answer.selected {
                _ if !matcher.layout().compatible(&machine.row, row) => CellValue::Unfit,
                SelectionOutcome::One(taken) if *taken == at => CellValue::Taken,
                SelectionOutcome::Ambiguous(tied) if tied.contains(&at) => CellValue::Tied,
                _ => CellValue::Passed,
            };
            marks.extend(version.flavors.iter().enumerate().map(flavor));
            if version.flavors.is_empty() {
                marks.push(mark(answer));
            }
        }
    }
    marks
}

/// Converts a matching result to a cell.
pub(super) fn mark<'t>(answer: &PairCompatibility) -> CellValue<'t> {
    match &answer.selected {
        _ if !answer.compatible => CellValue::Unfit,
        SelectionOutcome::Nothing => CellValue::Fits,
        SelectionOutcome::Ambiguous(flavors) => CellValue::Ambiguous(flavors.clone()),
        SelectionOutcome::One(taken) => {
            let documented = match &answer.documented {
                same if *same == answer.selected => Vec::new(),
                SelectionOutcome::Nothing => Vec::new(),
                SelectionOutcome::One(other) => vec![*other],
                SelectionOutcome::Ambiguous(others) => others.clone(),
            };
            CellValue::Flavor {
                taken: *taken,
                documented,
            }
        }
    }
}

/// Creates one row per machine class.
pub(super) fn machine_rows<'t>(
    machines: &[&IndexedMachineType<'_, 't>],
    expand: bool,
) -> Vec<TableRow<'t>> {
    let row = |machine: &&IndexedMachineType<'_, 't>| TableRow {
        names: vec![machine.machine_type.name.value],
        nth: vec![machine.nth],
        usable: is_usable(machine.machine_type.usable.value),
        architecture: machine.architecture,
        listed: None,
        key: machine.class,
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
    let mut columns: Vec<(TableColumn<'t>, Vec<usize>)> = Vec::new();
    let mut known: BTreeMap<(usize, usize, &str), usize> = BTreeMap::new();
    for at in positions {
        let version = &matcher.versions()[*at];
        let classification = version.version.expirable.classification_at(options.now);
        let name = version.version.version().value;
        let key = (version.image_index, version.class, classification.as_str());
        match known.get(&key).filter(|_| !options.expand) {
            Some(column) => {
                columns[*column].0.names.push(name);
                columns[*column].0.nth.push(version.nth);
                columns[*column].1.push(*at);
            }
            None => {
                known.insert(key, columns.len());
                columns.push((
                    new_column(
                        version.image.name.value,
                        name,
                        version.nth,
                        classification,
                        version.class,
                    ),
                    vec![*at],
                ));
            }
        }
    }
    let ranks = ranks(matcher);
    columns
        .into_iter()
        .map(|(column, members)| TableColumn {
            range: range(&members, &ranks),
            ..column
        })
        .collect()
}

fn new_column<'t>(
    group: &'t str,
    name: &'t str,
    nth: usize,
    classification: CurrentClassification<'t>,
    key: usize,
) -> TableColumn<'t> {
    TableColumn {
        group,
        names: vec![name],
        nth: vec![nth],
        group_nth: 1,
        range: None,
        classification: Some(classification),
        flavor: None,
        key,
    }
}

/// Returns each version's sort position within its image, or `None` if the image has an invalid
/// version.
pub(super) fn ranks(matcher: &Matcher<'_, '_>) -> Vec<Option<usize>> {
    let versions = matcher.versions();
    let mut ranks = vec![None; versions.len()];
    let mut start = 0;
    while start < versions.len() {
        let image = versions[start].image_index;
        let end = start
            + versions[start..]
                .iter()
                .take_while(|version| version.image_index == image)
                .count();
        let numbers: Option<Vec<(version::Version<'_>, usize)>> = (start..end)
            .map(|at| {
                Some((
                    version::Version::parse(versions[at].version.version().value)?,
                    at,
                ))
            })
            .collect();
        if let Some(mut numbers) = numbers {
            numbers.sort();
            for (rank, (_, at)) in numbers.into_iter().enumerate() {
                ranks[at] = Some(rank);
            }
        }
        start = end;
    }
    ranks
}

/// Returns the lowest and highest member, if the members are consecutive versions.
pub(super) fn range(members: &[usize], ranks: &[Option<usize>]) -> Option<(usize, usize)> {
    let rank = |member: usize| ranks[members[member]];
    let lowest = (0..members.len()).min_by_key(|member| rank(*member))?;
    let highest = (0..members.len()).max_by_key(|member| rank(*member))?;
    let span = rank(highest)?.checked_sub(rank(lowest)?)?;
    (members.len() > 1 && span + 1 == members.len()).then_some((lowest, highest))
}
