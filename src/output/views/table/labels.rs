//! Labels the rows and cells of a text or Markdown table with capability values.

use std::collections::BTreeMap;

use crate::analysis::messages::{join_truncated, join_with_and};
use crate::base::sanitize::escape_name;
use crate::gardener::capability::ARCHITECTURE;
use crate::ops::table::{CellLabel, ProfileTable, RegionalException};
use crate::output::DefinitionEntry;
use crate::output::views::table::names::{list_flavor_labels, list_footnotes};
use crate::output::views::table::notation::TableNotation;

/// With more names than this, a row cannot show them all.
const LARGE_ROW: usize = 40;
/// Longer lists of names are abbreviated, unless the table is expanded.
const MAX_NAMES: usize = 6;

/// The texts of a table, apart from the names of its rows and columns.
pub(super) struct TableTexts {
    /// The lines of each visible cell, by cell index.
    pub cells: Vec<Vec<String>>,
    /// The heading and the cells of the second label column, if there is one.
    pub row_labels: Option<(&'static str, Vec<String>)>,
    /// The regional exceptions. They are results, so `--quiet` keeps them.
    pub exceptions: Vec<DefinitionEntry>,
    pub legend: Vec<DefinitionEntry>,
    /// The names that the headings abbreviate.
    pub footnotes: Vec<DefinitionEntry>,
}

impl TableTexts {
    pub(super) fn new(table: &ProfileTable<'_>, notation: &TableNotation) -> Self {
        let mut cells = vec![Vec::new(); table.cells.len()];
        let mut exceptions = Vec::new();
        let mut markers = BTreeMap::new();
        for index in table.visible_cells() {
            let details = table.details.get(index);
            let label = details.and_then(|details| format_label(table, &details.label));
            let mut lines = notation.cell(&table.cells[index], label.as_deref());
            for exception in details.iter().flat_map(|details| &details.exceptions) {
                let marker = markers.entry(exception).or_insert_with(|| {
                    let marker = format!("[{}]", exceptions.len() + 1);
                    let text = describe_exception(table, exception);
                    exceptions.push(DefinitionEntry::symbol(&marker, text));
                    marker
                });
                lines[0] += &format!(" {marker}");
            }
            cells[index] = lines;
        }
        if let Some(region) = &table.region
            && !region.unavailable_types.is_empty()
        {
            let term = format!("Not offered in {}", escape_name(region.name));
            exceptions
                .push(DefinitionEntry::name(term, join_names(table, &region.unavailable_types)));
        }
        let mut legend = notation.legend(table);
        legend.extend(explain_row_labels(table));
        if table.rows.iter().any(|row| row.names.len() > LARGE_ROW) {
            let text = "the number of entries in a row; to find one, use --expand or a filter such as --machine-type";
            legend.push(DefinitionEntry::symbol("(N)", text));
        }
        Self {
            cells,
            row_labels: list_row_labels(table),
            exceptions,
            legend,
            footnotes: list_footnotes(table),
        }
    }
}

fn format_label(table: &ProfileTable<'_>, label: &CellLabel<'_>) -> Option<String> {
    match label {
        CellLabel::None => None,
        CellLabel::Missing(values) if values.is_empty() => None,
        CellLabel::Missing(values) => {
            Some(format!("no {}", format_values(table, values, " or ").join(" with ")))
        }
        CellLabel::Flavor(values) => Some(format_values(table, values, ", ").join("; ")),
        CellLabel::NoImage => Some("no image".to_owned()),
    }
}

/// Joins the values of each capability. Its name is added if another one has such a value too.
fn format_values(
    table: &ProfileTable<'_>,
    capabilities: &[(&str, Vec<&str>)],
    separator: &str,
) -> Vec<String> {
    let format = |(name, values): &(&str, Vec<&str>)| {
        let text =
            values.iter().map(|value| escape_name(value)).collect::<Vec<_>>().join(separator);
        if values.is_empty() {
            format!("{} []", escape_name(name))
        } else if values.iter().any(|value| table.shared_values.contains(value)) {
            format!("{} {text}", escape_name(name))
        } else {
            text
        }
    };
    capabilities.iter().map(format).collect()
}

fn describe_exception(table: &ProfileTable<'_>, exception: &RegionalException<'_>) -> String {
    let regions = join_names(table, &exception.regions);
    match &exception.fallback {
        Some(flavor) => format!(
            "{} in {regions}, where the preferred flavor has no provider image",
            format_values(table, flavor, ", ").join("; ")
        ),
        None => format!("no provider image in {regions}"),
    }
}

fn join_names(table: &ProfileTable<'_>, names: &[&str]) -> String {
    let limit = if table.is_expanded { usize::MAX } else { MAX_NAMES };
    join_truncated(names.iter().map(|name| escape_name(name)), MAX_NAMES - 1, limit)
}

fn has_several_architectures(table: &ProfileTable<'_>) -> bool {
    table.rows.windows(2).any(|pair| pair[0].architecture != pair[1].architecture)
}

fn list_row_labels(table: &ProfileTable<'_>) -> Option<(&'static str, Vec<String>)> {
    if let Some(heading) = TableNotation::second_row_heading(table) {
        return Some((heading, list_flavor_labels(table)));
    }
    let shows_architecture = has_several_architectures(table);
    let heading = if table.rows.first()?.capabilities.is_empty() {
        shows_architecture.then_some("Arch")?
    } else {
        "Supports"
    };
    let labels = table.rows.iter().map(|row| {
        let mut parts = format_values(table, &row.capabilities, ", ");
        if shows_architecture {
            parts.insert(0, escape_name(row.architecture.unwrap_or("unknown")).into_owned());
        }
        parts.join("; ")
    });
    Some((heading, labels.collect()))
}

fn explain_row_labels(table: &ProfileTable<'_>) -> Option<DefinitionEntry> {
    let row = table.rows.first().filter(|row| !row.capabilities.is_empty())?;
    let names: Vec<_> = has_several_architectures(table)
        .then_some(ARCHITECTURE)
        .into_iter()
        .chain(row.capabilities.iter().map(|(name, _)| *name))
        .map(escape_name)
        .collect();
    let text = format!("the machine types' values of {}", join_with_and(&names));
    Some(DefinitionEntry::symbol("Supports", text))
}
