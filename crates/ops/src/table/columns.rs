//! Merges the columns of a compatibility table that read the same.

use std::cmp::Reverse;
use std::collections::HashMap;

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::matching::{DefaultImageVersion, ImageRequest, Matcher, default_image};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use crate::table::cells::CellBuilder;
use crate::table::ranks::{find_range, rank_versions};
use crate::table::summary::number_cells;
use crate::table::{ProfileTable, TableColumn, TableKind, TableStyle, VersionHeading};

/// With more columns than this, versions of different classifications share one.
const MAX_DETAILED_COLUMNS: usize = 5;

/// So they do with more machine types than this, whose labels need the room.
const MAX_DETAILED_TYPES: usize = 40;

/// A column for one version, or for one flavor of it.
#[derive(Clone)]
struct SingleColumn<'t> {
    column: TableColumn<'t>,
    /// The version's index in the matcher.
    position: usize,
    /// Equal for the columns that have the same cells.
    content: usize,
}

struct ColumnMerger<'m, 't> {
    matcher: &'m Matcher<'m, 't>,
    ranks: Vec<Option<usize>>,
    /// The number of versions in the table, by image index.
    totals: HashMap<usize, usize>,
}

/// `table` has a column for each of the versions at `positions`, or for each of their flavors.
pub(super) fn merge_columns<'t>(
    table: &mut ProfileTable<'t>,
    builder: &CellBuilder<'_, 't>,
    positions: &[usize],
) {
    let matcher = builder.matcher;
    let mut merger =
        ColumnMerger { matcher, ranks: rank_versions(matcher), totals: HashMap::new() };
    for position in positions {
        *merger.totals.entry(matcher.versions()[*position].image_index).or_default() += 1;
    }
    let columns = list_single_columns(table, matcher, positions);
    let is_by_flavor = table.kind == TableKind::Flavors;
    let detailed = group_by_key(columns.iter().enumerate().map(|(index, single)| {
        let classification = single.column.classification.map(CurrentClassification::as_str);
        let flavor_index = single.column.flavor.map(|(index, _)| index);
        let position = table.is_expanded.then_some(index);
        // A page has one total for all versions of a column.
        let lacks_kubernetes = builder.style == TableStyle::Page
            && table.lacks_kubernetes(single.column.group, single.column.names[0]);
        let key = (merger.identify(single), classification, flavor_index, position);
        ((key, lacks_kubernetes), single.clone())
    }));
    let machine_types: usize = table.rows.iter().map(|row| row.names.len()).sum();
    let is_detailed = table.is_expanded
        || builder.style == TableStyle::Page
        || detailed.len() <= MAX_DETAILED_COLUMNS
            && (is_by_flavor || machine_types <= MAX_DETAILED_TYPES);
    table.columns = if is_detailed {
        detailed.into_iter().map(|(_, members)| merger.merge(members)).collect()
    } else if is_by_flavor && columns.iter().any(|single| single.column.flavor.is_some()) {
        merger.merge_by_flavor(columns)
    } else {
        let defaults = find_default_versions(table, builder);
        merger.merge_by_content(columns, &defaults)
    };
}

fn list_single_columns<'t>(
    table: &ProfileTable<'t>,
    matcher: &Matcher<'_, 't>,
    positions: &[usize],
) -> Vec<SingleColumn<'t>> {
    let numbers = number_cells(table);
    let mut classes: Vec<usize> = table.rows.iter().map(|row| row.key).collect();
    classes.sort_unstable();
    classes.dedup();
    let mut known = HashMap::new();
    let contents: Vec<usize> = (0..table.column_keys)
        .map(|key| {
            let cells = classes.iter().map(|class| numbers[class * table.column_keys + key]);
            let next = known.len();
            *known.entry(cells.collect::<Vec<_>>()).or_insert(next)
        })
        .collect();
    let repeated = positions.iter().flat_map(|position| {
        let flavors = matcher.versions()[*position].version.capability_flavors.len();
        let count = if table.kind == TableKind::Flavors { flavors.max(1) } else { 1 };
        std::iter::repeat_n(*position, count)
    });
    let columns = table.columns.iter().zip(repeated).map(|(column, position)| SingleColumn {
        column: column.clone(),
        position,
        content: contents[column.key],
    });
    columns.collect()
}

impl<'m, 't> ColumnMerger<'m, 't> {
    /// Returns the image, the content and the flavor of a column.
    fn identify(&self, single: &SingleColumn<'t>) -> (usize, usize, Option<&'m str>) {
        let version = &self.matcher.versions()[single.position];
        let flavor =
            single.column.flavor.map(|(index, _)| self.matcher.flavor_name(version, index));
        (version.image_index, single.content, flavor)
    }

    /// `members` is not empty.
    fn merge(&self, members: Vec<SingleColumn<'t>>) -> TableColumn<'t> {
        let (image, _, flavor) = self.identify(&members[0]);
        let positions: Vec<usize> = members.iter().map(|single| single.position).collect();
        let mut merged = members[0].column.clone();
        members.into_iter().skip(1).for_each(|single| merged.append(single.column));
        merged.range = find_range(&positions, &self.ranks);
        if let Some(name) = flavor {
            merged.heading =
                VersionHeading::Flavor { name: name.to_owned(), total: self.totals[&image] };
        }
        merged
    }

    fn merge_by_flavor(&self, columns: Vec<SingleColumn<'t>>) -> Vec<TableColumn<'t>> {
        // Flavors that tie have one name, but stay apart.
        let mut occurrences: HashMap<_, usize> = HashMap::new();
        let keyed = columns.into_iter().map(|single| {
            let identity = self.identify(&single);
            let count = occurrences.entry((single.position, identity)).or_default();
            *count += 1;
            ((identity, *count), single)
        });
        let groups = group_by_key(keyed).into_iter();
        groups
            .map(|(_, members)| {
                let mut column = self.merge(members);
                if column.heading == VersionHeading::All {
                    let name = "no flavors".to_owned();
                    column.heading = VersionHeading::Flavor { name, total: usize::MAX };
                }
                TableColumn { classification: None, ..column }
            })
            .collect()
    }

    /// Keeps only the previews apart, and puts the newest versions first.
    fn merge_by_content(
        &self,
        mut columns: Vec<SingleColumn<'t>>,
        defaults: &[usize],
    ) -> Vec<TableColumn<'t>> {
        columns.stable_sort_by_key(|single| {
            (
                self.matcher.versions()[single.position].image_index,
                Reverse(self.ranks[single.position]),
            )
        });
        let keyed = columns.into_iter().map(|single| {
            let classification = single.column.classification.filter(|state| {
                *state == Classification::Preview || *state == Classification::Unavailable
            });
            ((self.identify(&single), classification.map(CurrentClassification::as_str)), single)
        });
        let is_expired = |single: &SingleColumn<'_>| {
            single.column.classification.is_some_and(|state| state == Classification::Expired)
        };
        let merge = |(_, mut members): (_, Vec<SingleColumn<'t>>)| {
            members.stable_sort_by_key(|single| {
                (!defaults.contains(&single.position), is_expired(single))
            });
            let is_default = defaults.contains(&members[0].position);
            let expired = (1..members.len())
                .filter(|index| is_expired(&members[*index]) && !is_expired(&members[0]))
                .collect();
            let column = self.merge(members);
            let precedes_others = column.range.is_some_and(|(_, highest)| highest == 0);
            TableColumn {
                heading: VersionHeading::First { is_default, precedes_others, expired },
                ..column
            }
        };
        group_by_key(keyed).into_iter().map(merge).collect()
    }
}

/// Returns for each image the supported version that most of the table's machine types get by default.
fn find_default_versions<'t>(
    table: &ProfileTable<'t>,
    builder: &CellBuilder<'_, 't>,
) -> Vec<usize> {
    let matcher = builder.matcher;
    let classes = group_by_key(table.rows.iter().map(|row| (row.key, row.names.len())));
    let find_default = |image: &str| {
        let defaults = classes.iter().filter_map(|(class, counts)| {
            let machine = builder.representatives[*class];
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            let request =
                ImageRequest { image: Some(image), architecture, ..ImageRequest::default() };
            match default_image(matcher, Some(machine), request, table.now) {
                Ok(DefaultImageVersion::Chosen { version, .. }) => {
                    Some((matcher.position_of(version), counts.iter().sum::<usize>()))
                }
                Ok(DefaultImageVersion::Kept) | Err(_) => None,
            }
        });
        let groups = group_by_key(defaults).into_iter();
        let (position, _) = groups.max_by_key(|(_, counts)| counts.iter().sum::<usize>())?;
        (matcher.current(position, table.now) == Classification::Supported).then_some(position)
    };
    matcher.profile().machine_images.iter().filter_map(|image| find_default(*image.name)).collect()
}
