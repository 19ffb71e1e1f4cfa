//! The headings of a table's columns, and the footnotes that spell them out.

use cpcap_analysis::messages::{pluralize, truncate_list};
use cpcap_base::grouping::group_by_key;
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_ops::table::{ProfileTable, TableColumn, TableKind, VersionHeading};

use crate::DefinitionEntry;
use crate::views::table::names::{column_group, column_names, lists_all};
use crate::views::table::notation::TableNotation;

/// The lines of a column's heading, without the image or region that spans several columns.
#[derive(Default)]
pub(crate) struct ColumnHeading {
    pub names: Vec<String>,
    /// The classification, or which versions have the flavor.
    pub state: Option<String>,
    /// The flavor, or how many further versions there are.
    pub detail: Option<String>,
}

impl ColumnHeading {
    pub(crate) fn new(
        table: &ProfileTable<'_>,
        notation: &TableNotation,
        column: &TableColumn<'_>,
    ) -> Self {
        let names = match table.kind {
            TableKind::Images => vec![column_group(column)],
            TableKind::Regions => notation.regions(table, column),
            _ if column.names.is_empty() => vec!["(no zones)".to_owned()],
            _ => notation.names(column),
        };
        let state = TableNotation::classification(column);
        let count = column.names.len();
        match &column.heading {
            VersionHeading::All | VersionHeading::Unknown => Self { names, state, detail: None },
            VersionHeading::Flavor { name, .. } if state.is_some() => {
                Self { names, state, detail: Some(escape_line(name).into_owned()) }
            }
            VersionHeading::Flavor { name, total } => {
                let versions =
                    if count == *total { format!("in all {total}") } else { format!("in {count}") };
                Self {
                    names: vec![escape_line(name).into_owned()],
                    state: Some(versions),
                    detail: number_version_set(table, column),
                }
            }
            VersionHeading::First { is_default, precedes_others, .. } => {
                let classification = column.classification.map(|state| escape_name(state.as_str()));
                let others = if *precedes_others { "older" } else { "more" };
                Self {
                    names: column_names(column).into_iter().take(1).collect(),
                    state: is_default
                        .then(|| "default".to_owned())
                        .or(classification.map(String::from)),
                    detail: (count > 1).then(|| format!("+{} {others}", count - 1)),
                }
            }
        }
    }
}

/// Returns `set 1` or `set 2`, if a flavor has further columns for other versions.
fn number_version_set(table: &ProfileTable<'_>, column: &TableColumn<'_>) -> Option<String> {
    if !matches!(column.heading, VersionHeading::Flavor { .. }) || column.classification.is_some() {
        return None;
    }
    let same_flavor = table
        .columns
        .iter()
        .filter(|other| other.group == column.group && other.heading == column.heading);
    let sets = group_by_key(same_flavor.map(|other| (&other.names, ())));
    let position = sets.iter().position(|(names, _)| **names == column.names)?;
    (sets.len() > 1).then(|| format!("set {}", position + 1))
}

/// Explains the headings of flavors that stand for several versions.
pub(super) fn list_heading_legend(table: &ProfileTable<'_>) -> Vec<DefinitionEntry> {
    let mut legend = Vec::new();
    let mut columns = table.columns.iter();
    if columns.clone().any(|column| {
        matches!(column.heading, VersionHeading::Flavor { .. }) && column.classification.is_none()
    }) {
        legend.push(DefinitionEntry::symbol(
            "in N",
            "the number of versions that the column stands for",
        ));
    }
    if columns.any(|column| number_version_set(table, column).is_some()) {
        legend.push(DefinitionEntry::symbol(
            "set N",
            "the flavor has several columns, because its results differ between versions",
        ));
    }
    legend
}

/// Returns footnotes that spell out the abbreviated headings.
pub(super) fn list_footnotes(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
) -> Vec<DefinitionEntry> {
    if table.kind == TableKind::Regions && table.columns.len() == 1 {
        return Vec::new();
    }
    let mut notes = Vec::new();
    let mut last: Option<(&str, &[&str])> = None;
    for column in &table.columns {
        let names = column_names(column);
        let group = if table.kind == TableKind::Regions {
            String::new()
        } else {
            format!("{} ", column_group(column))
        };
        match &column.heading {
            VersionHeading::Flavor { name, total } if column.classification.is_none() => {
                if names.len() < *total {
                    let versions = match column.range {
                        Some(_) => notation.names(column).join(" "),
                        None => names.join(", "),
                    };
                    let count = pluralize(names.len(), "version");
                    let suffix = number_version_set(table, column).map(|set| format!(", {set}"));
                    let term =
                        format!("{group}{}{}", escape_line(name), suffix.unwrap_or_default());
                    notes.push(DefinitionEntry::name(term, format!("in {count}: {versions}")));
                }
            }
            VersionHeading::First { precedes_others, .. } => {
                if names.len() > 1 && !precedes_others {
                    let term = format!("{group}{} +{} more", names[0], names.len() - 1);
                    notes.push(DefinitionEntry::name(term, names[1..].join(", ")));
                }
            }
            // Adjacent flavor columns of the same versions share one footnote.
            _ if last == Some((column.group, &column.names)) => {}
            _ if names.len() <= 2 || column.range.is_some() || lists_all(column) => {}
            VersionHeading::All | VersionHeading::Unknown | VersionHeading::Flavor { .. } => {
                last = Some((column.group, &column.names));
                let term = format!("{group}{}", truncate_list(&names, 1, "+ ").join(" "));
                notes.push(DefinitionEntry::name(term, names.join(", ")));
            }
        }
    }
    notes
}
