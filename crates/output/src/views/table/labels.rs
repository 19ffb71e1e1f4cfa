//! The texts of a table's cells, and the notes that they refer to.

use std::collections::BTreeMap;
use std::mem::discriminant;

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::kubelets::{describe_restriction, name_restricted_versions};
use cpcap_analysis::messages::{join_truncated, numbered_name};
use cpcap_base::grouping::group_by_key;
use cpcap_base::limit::Limit;
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_gardener::flavor_map::{Answer, Mismatch};
use cpcap_gardener::matching::{Incompatibility, count_occurrence};
use cpcap_ops::table::{
    CellLabel, CellValue, ProfileTable, RegionalException, TableKind, TableRow, VersionHeading,
};

use crate::DefinitionEntry;
use crate::views::table::headings::{list_footnotes, list_heading_legend};
use crate::views::table::names::{column_group, column_names};
use crate::views::table::notation::{DOUBTFUL, INVALID, TableNotation, is_other_flavor};

/// With more names than this, a row cannot show them all.
const LARGE_ROW: usize = 40;
/// Longer lists of names are abbreviated, unless the table is expanded.
const MAX_NAMES: usize = 6;

/// The texts of a table, apart from the names of its rows and columns.
pub(crate) struct TableTexts {
    /// The lines of each visible cell, by cell index.
    pub cells: Vec<Vec<String>>,
    /// The heading and the cells of the second label column, if there is one.
    pub row_labels: Option<(&'static str, Vec<String>)>,
    /// The reasons and regional exceptions. They are results, so `--quiet` keeps them.
    pub exceptions: Vec<DefinitionEntry>,
    /// The machine types of the rows that are labelled by their hardware.
    pub members: Vec<DefinitionEntry>,
    pub legend: Vec<DefinitionEntry>,
    /// The names that the headings abbreviate.
    pub footnotes: Vec<DefinitionEntry>,
}

/// How much of the flavors' names moves below the table, to make it narrower.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Density {
    #[default]
    Full,
    /// A cell refers to another flavor by a letter.
    ShortCells,
    /// In addition, the flavor of each row is listed with its machine types.
    NoFlavorColumn,
}

/// The notes below a table, in the order of their first use.
#[derive(Default)]
struct Notes<'p, 't> {
    /// The distinct reasons of the table, each with its label once a cell has used it.
    reasons: Vec<(&'p Answer<'t>, Option<String>)>,
    regions: BTreeMap<&'p RegionalException<'t>, String>,
    flavors: BTreeMap<&'p str, String>,
    density: Density,
    /// The number of letters in use.
    letters: usize,
    reason_entries: Vec<DefinitionEntry>,
    region_entries: Vec<DefinitionEntry>,
}

impl TableTexts {
    pub(crate) fn new(table: &ProfileTable<'_>, notation: &TableNotation) -> Self {
        Self::with_density(table, notation, Density::Full)
    }

    pub(super) fn with_density(
        table: &ProfileTable<'_>,
        notation: &TableNotation,
        density: Density,
    ) -> Self {
        let mut cells = vec![Vec::new(); table.cells.len()];
        let reasons = table
            .visible_cells()
            .filter_map(|index| Some((table.details.get(index)?.reason.as_ref()?, ())));
        let reasons = group_by_key(reasons).into_iter().map(|(reason, _)| (reason, None));
        let mut notes = Notes { density, reasons: reasons.collect(), ..Notes::default() };
        for row in &table.rows {
            for index in table.columns.iter().map(|column| table.cell_index(row, column)) {
                if cells[index].is_empty() {
                    cells[index] = notes.format_cell(table, notation, row, index);
                }
            }
        }
        let mut exceptions = notes.reason_entries;
        exceptions.extend(notes.region_entries);
        if let Some(region) = &table.region
            && !region.unavailable_types.is_empty()
        {
            let term = format!("Not offered in {}", escape_name(region.name));
            exceptions
                .push(DefinitionEntry::name(term, join_names(table, &region.unavailable_types)));
        }
        for restriction in &table.kubelet_restrictions {
            exceptions.push(DefinitionEntry::name(
                name_restricted_versions(restriction, table.is_expanded),
                describe_restriction(restriction, table.is_expanded),
            ));
        }
        let mut footnotes = list_footnotes(table, notation);
        footnotes.extend(list_expired(table));
        let members = list_members(table, notation, density);
        let shows_row_labels =
            density != Density::NoFlavorColumn || table.rows.iter().all(|row| row.flavor.is_none());
        Self {
            cells,
            row_labels: if shows_row_labels { list_row_labels(table) } else { None },
            members,
            exceptions,
            legend: notation.legend(table).into_iter().chain(list_heading_legend(table)).collect(),
            footnotes,
        }
    }

    /// Says how to find a name in a row that cannot show them all.
    pub(super) fn explain_large_rows(mut self, table: &ProfileTable<'_>) -> Self {
        if self.members.is_empty() && table.rows.iter().any(|row| row.names.len() > LARGE_ROW) {
            let text = "the number of entries; to find one, use --expand or a filter such as --machine-type";
            self.legend.push(DefinitionEntry::symbol("(N)", text));
        }
        self
    }
}

impl<'p, 't> Notes<'p, 't> {
    fn format_cell(
        &mut self,
        table: &'p ProfileTable<'t>,
        notation: &TableNotation,
        row: &TableRow<'_>,
        index: usize,
    ) -> Vec<String> {
        let cell = &table.cells[index];
        let Some(details) = table.details.get(index) else {
            return notation.cell(cell, None);
        };
        let flavor = match &details.label {
            CellLabel::None => None,
            CellLabel::Flavor(_) if *cell == CellValue::Taken => None,
            CellLabel::Flavor(name)
                if self.density != Density::Full
                    && details.reason.is_none()
                    && is_other_flavor(row, details)
                    && matches!(cell, CellValue::Flavor { .. }) =>
            {
                Some(self.refer_to_flavor(name, notation))
            }
            CellLabel::Flavor(name) => {
                is_other_flavor(row, details).then(|| escape_line(name).into_owned())
            }
            CellLabel::Unknown => return vec![INVALID.to_owned()],
        };
        let reason = details.reason.as_ref().map(|reason| self.refer_to_reason(reason, notation));
        let parts = reason.into_iter().chain(flavor).filter(|part| !part.is_empty());
        let label = parts.reduce(|reason, flavor| format!("{reason} {flavor}"));
        let mut lines = notation.for_reason(details.reason.as_ref()).cell(cell, label.as_deref());
        for exception in &details.exceptions {
            let marker = self.regions.entry(exception).or_insert_with(|| {
                let marker = format!("[{}]", self.region_entries.len() + 1);
                let text = describe_exception(table, exception);
                self.region_entries.push(DefinitionEntry::symbol(&marker, text));
                marker
            });
            lines[0] += &format!(" {marker}");
        }
        lines
    }

    fn refer_to_flavor(&mut self, name: &'p str, notation: &TableNotation) -> String {
        let letter = self.flavors.entry(name).or_insert_with(|| {
            let letter = format_letter(self.letters);
            self.letters += 1;
            let text = format!("gets the flavor {}", escape_line(name));
            self.reason_entries
                .push(DefinitionEntry::symbol(format!("{} {letter}", notation.yes), text));
            letter
        });
        letter.clone()
    }

    /// Returns what follows the symbol of a cell. A reason needs a letter only if others of its kind
    /// can occur.
    fn refer_to_reason(&mut self, reason: &'p Answer<'t>, notation: &TableNotation) -> String {
        let (symbol, words) = match reason {
            Answer::Incompatible(Mismatch::Capabilities {
                reason: Incompatibility::Architecture(name),
                ..
            }) => return name.map_or_else(String::new, |name| format!("no {}", escape_name(name))),
            Answer::Runs => return String::new(),
            Answer::Incompatible(_) => (notation.no, ""),
            Answer::NoImage(_) => (notation.no, "no image"),
            Answer::Ambiguous(_) => ("?", ""),
            Answer::Doubtful(_) => (DOUBTFUL, ""),
        };
        let is_alike = |other: &Answer<'t>| discriminant(other) == discriminant(reason);
        let needs_letter = matches!(reason, Answer::Incompatible(_))
            || self.reasons.iter().any(|(other, _)| is_alike(other) && *other != reason);
        let Some((_, label)) = self.reasons.iter_mut().find(|(other, _)| *other == reason) else {
            return words.to_owned();
        };
        let label = label.get_or_insert_with(|| {
            let mut label = words.to_owned();
            if needs_letter {
                label = format!("{words} {}", format_letter(self.letters)).trim_start().to_owned();
                self.letters += 1;
            }
            let term = format!("{symbol} {label}");
            let text = escape_line(&describe_answer(reason)).into_owned();
            self.reason_entries.push(DefinitionEntry::symbol(term.trim_end(), text));
            label
        });
        label.clone()
    }
}

fn list_members(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
    density: Density,
) -> Vec<DefinitionEntry> {
    let describe = |row: &TableRow<'_>| {
        let flavor = if density == Density::NoFlavorColumn { row.flavor.as_ref() } else { None };
        let flavor = flavor.map(|name| format!("flavor {}", escape_line(name)));
        let Some(hardware) = &row.hardware else {
            return Some(DefinitionEntry::name(notation.short_row(row), flavor?));
        };
        let label = TableNotation::add_note(row, &escape_line(&hardware.label));
        // One family leaves room for the flavor.
        let text = match flavor {
            Some(flavor) => format!("{flavor}, for {}", notation.list_families(row, hardware, 1)),
            None => notation.row_names(row),
        };
        Some(DefinitionEntry::name(label, text))
    };
    table.rows.iter().filter_map(describe).collect()
}

fn describe_exception(table: &ProfileTable<'_>, exception: &RegionalException<'_>) -> String {
    let regions = join_names(table, &exception.regions);
    match &exception.fallback {
        Some(flavor) => format!(
            "{} in {regions}, where the preferred flavor has no provider image",
            escape_line(flavor)
        ),
        None => format!("no provider image in {regions}"),
    }
}

fn join_names(table: &ProfileTable<'_>, names: &[&str]) -> String {
    let limit = Limit::unless(table.is_expanded, MAX_NAMES);
    join_truncated(names.iter().map(|name| escape_name(name)), MAX_NAMES - 1, limit)
}

/// Names the expired versions that share a column with others.
fn list_expired(table: &ProfileTable<'_>) -> Option<DefinitionEntry> {
    let mut versions = Vec::new();
    for column in &table.columns {
        if let VersionHeading::First { expired, .. } = &column.heading {
            let names = column_names(column);
            let group = column_group(column);
            versions.extend(expired.iter().map(|index| format!("{group} {}", names[*index])));
        }
    }
    let list = join_truncated(&versions, MAX_NAMES / 2, MAX_NAMES / 2 + 1);
    (!versions.is_empty()).then(|| DefinitionEntry::name("Expired", list))
}

fn list_row_labels(table: &ProfileTable<'_>) -> Option<(&'static str, Vec<String>)> {
    let heading = if table.legacy { "Arch" } else { "Flavor" };
    if table.kind == TableKind::Regions {
        let mut labels = Vec::new();
        for rows in table.rows.chunk_by(|before, row| row.continues(before)) {
            let mut occurrences = BTreeMap::new();
            for name in rows.iter().map(|row| row.flavor.as_deref().unwrap_or_default()) {
                let nth = count_occurrence(&mut occurrences, name);
                labels.push(escape_line(&numbered_name(name, nth)).into_owned());
            }
        }
        return Some((heading, labels));
    }
    let has_flavors = table.rows.iter().any(|row| row.flavor.is_some());
    // By flavor, the columns already name them.
    if has_flavors && table.kind != TableKind::Flavors {
        let label = |row: &TableRow<'_>| {
            escape_line(row.flavor.as_deref().unwrap_or(if row.is_unknown {
                "unknown"
            } else {
                "(none)"
            }))
            .into_owned()
        };
        return Some((heading, table.rows.iter().map(label).collect()));
    }
    let differ =
        table.rows.array_windows().any(|[first, second]| first.architecture != second.architecture);
    let label =
        |row: &TableRow<'_>| escape_name(row.architecture.unwrap_or("unknown")).into_owned();
    let has_hardware = table.rows.iter().all(|row| row.hardware.is_some());
    (differ && !has_flavors && !has_hardware)
        .then(|| ("Arch", table.rows.iter().map(label).collect()))
}

/// Returns a spreadsheet-style label: `a` to `z`, then `aa`.
fn format_letter(mut index: usize) -> String {
    let mut letters = Vec::new();
    loop {
        letters.push(char::from(b'a' + u8::try_from(index % 26).unwrap_or(0)));
        if index < 26 {
            return letters.iter().rev().collect();
        }
        index = index / 26 - 1;
    }
}

#[cfg(test)]
mod tests {
    use super::format_letter;

    #[test]
    fn letters_go_on() {
        assert_eq!(
            [0, 25, 26, 27, 701, 702].map(format_letter),
            ["a", "z", "aa", "ab", "zz", "aaa"]
        );
    }
}
