//! Symbols, titles and legends for the text, Markdown and HTML tables.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use cpcap_analysis::messages::machine_types::MAX_UNABBREVIATED;
use cpcap_analysis::messages::{format_document, numbered_name, pluralize, truncate_list};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_gardener::flavor_map::Answer;
use cpcap_ops::table::{
    ArtifactAvailability, CellDetails, CellLabel, CellValue, ProfileTable, RowHardware,
    TableColumn, TableKind, TableRow,
};

use crate::DefinitionEntry;
use crate::views::table::names::{column_names, lists_all};

/// The number of names shown in an abbreviated row label.
const NAMES: usize = 3;

/// The cell of an invalid entry. A bare `?` stands for ambiguous flavors.
pub(super) const INVALID: &str = "? invalid";

/// Replaces the symbol of a pair that Gardener accepts, but that does not boot.
pub(super) const DOUBTFUL: &str = "!";

/// A Unicode or ASCII symbol set. The symbols are readable without colour.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TableNotation {
    pub(crate) yes: &'static str,
    pub(super) no: &'static str,
    selected: &'static str,
    instead_of: &'static str,
    /// The separator in a version range.
    pub(crate) to: &'static str,
    ellipsis: &'static str,
    by: &'static str,
    /// The character for horizontal rules.
    pub(crate) rule: &'static str,
}

const UNICODE: TableNotation = TableNotation {
    yes: "✓",
    no: "✗",
    selected: "★",
    instead_of: "≠",
    to: "…",
    ellipsis: "…",
    by: "×",
    rule: "─",
};
const ASCII: TableNotation = TableNotation {
    yes: "+",
    no: "-",
    selected: "*",
    instead_of: "!",
    to: "..",
    ellipsis: "...",
    by: "x",
    rule: "-",
};

/// The colour category of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CellTone {
    Good,
    /// Would be good, but the version has expired.
    Expired,
    /// Compatible, with a caveat.
    Mixed,
    No,
    /// Machine types cannot run the version.
    Gap,
    /// A mistake in the profile.
    Wrong,
    /// It depends on an invalid entry.
    Unknown,
}

impl TableNotation {
    pub(crate) fn new(ascii: bool) -> Self {
        if ascii { ASCII } else { UNICODE }
    }

    /// Returns the symbols for a cell with this reason.
    pub(super) fn for_reason(self, reason: Option<&Answer<'_>>) -> Self {
        match reason {
            Some(Answer::Doubtful(_)) => Self { yes: DOUBTFUL, selected: DOUBTFUL, ..self },
            _ => self,
        }
    }

    /// Formats a cell. A `label` names another flavor than the row's, or says why there is none.
    pub(crate) fn cell(&self, cell: &CellValue<'_>, label: Option<&str>) -> Vec<String> {
        let symbol = match cell {
            CellValue::Default { version, classification, fit } => {
                let mut lines =
                    vec![format!("{} {}", escape_name(version), self.cell(fit, label).concat())];
                if *classification != Classification::Supported {
                    lines.push(escape_name(classification.as_str()).into_owned());
                }
                return lines;
            }
            CellValue::Fits
            | CellValue::Flavor { .. }
            | CellValue::Available
            | CellValue::Listed(ArtifactAvailability::Artifact) => self.yes,
            CellValue::Unfit
            | CellValue::Unavailable
            | CellValue::Listed(ArtifactAvailability::None) => self.no,
            CellValue::Listed(ArtifactAvailability::Global) => "global",
            CellValue::Taken => self.selected,
            CellValue::Passed | CellValue::NoDefault => "o",
            CellValue::Ambiguous(_)
            | CellValue::Tied
            | CellValue::Listed(ArtifactAvailability::Nameless) => "?",
        };
        let differs_from_guide =
            matches!(cell, CellValue::Flavor { documented, .. } if !documented.is_empty());
        let parts = [Some(symbol), label, differs_from_guide.then_some(self.instead_of)];
        vec![parts.into_iter().flatten().collect::<Vec<_>>().join(" ")]
    }

    /// Formats the heading of a region column.
    pub(crate) fn regions(
        &self,
        table: &ProfileTable<'_>,
        column: &TableColumn<'_>,
    ) -> Vec<String> {
        match column.names.len() {
            0 => vec!["all regions".to_owned()],
            count if count > 1 && table.columns.len() == 1 => vec![format!("all {count} regions")],
            _ => self.names(column),
        }
    }

    /// Returns the labels of a row, from the most detailed to the shortest.
    pub(super) fn list_row_labels(&self, row: &TableRow<'_>) -> impl Iterator<Item = String> {
        let may_abbreviate = row.names.len() > MAX_UNABBREVIATED
            || (1..row.names.len()).contains(&row.patterns.len());
        let complete = Self::describe_hardware(row).or_else(|| self.list_all_names(row));
        let may_abbreviate =
            complete.is_none() || may_abbreviate && row.listed.is_none() && row.hardware.is_none();
        let max_names = if may_abbreviate { 2 * NAMES } else { 0 };
        let abbreviated = (1..=max_names).rev().map(|limit| self.abbreviate_names(row, limit));
        let lists = complete.into_iter().chain(abbreviated);
        lists.map(|names| Self::add_note(row, &names))
    }

    /// Formats a row label with its note.
    pub(super) fn short_row(&self, row: &TableRow<'_>) -> String {
        Self::add_note(row, &Self::describe_hardware(row).unwrap_or_else(|| self.row_names(row)))
    }

    fn describe_hardware(row: &TableRow<'_>) -> Option<String> {
        Some(format!("{} ({})", escape_line(&row.hardware.as_ref()?.label), row.names.len()))
    }

    /// Returns `*metal* (94), m4.* (6), …`.
    pub(super) fn list_families(
        &self,
        row: &TableRow<'_>,
        hardware: &RowHardware,
        limit: usize,
    ) -> String {
        let families = hardware.families.iter().take(limit).map(|(family, count)| match count {
            1 => escape_name(family).into_owned(),
            _ => format!("{} ({count})", escape_name(family)),
        });
        let listed: usize = hardware.families.iter().take(limit).map(|(_, count)| count).sum();
        let rest = (listed < row.names.len()).then(|| self.ellipsis.to_owned());
        families.chain(rest).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn add_note(row: &TableRow<'_>, names: &str) -> String {
        match &row.listed {
            Some(listed) => format!("{} {names} ({})", escape_name(listed.image), Self::note(row)),
            None if row.usable => names.to_owned(),
            None => format!("{names} ({})", Self::note(row)),
        }
    }

    /// Returns the row's classification, `not usable`, or an empty string.
    pub(crate) fn note(row: &TableRow<'_>) -> String {
        match &row.listed {
            Some(_) if row.is_mixed => pluralize(row.names.len(), "version"),
            Some(listed) => format_classification(listed.classification, row.names.len()),
            None if row.usable => String::new(),
            None => "not usable".to_owned(),
        }
    }

    /// Formats the names in a row as an abbreviated list or a version range.
    pub(crate) fn row_names(&self, row: &TableRow<'_>) -> String {
        self.list_all_names(row).unwrap_or_else(|| match &row.hardware {
            Some(hardware) if row.patterns.len() > NAMES => {
                self.list_families(row, hardware, NAMES)
            }
            _ => self.abbreviate_names(row, NAMES),
        })
    }

    /// Returns a range or a short list. "and 1 more" would not be shorter than the name.
    fn list_all_names(&self, row: &TableRow<'_>) -> Option<String> {
        let name = |index: usize| format_row_name(row, index);
        match row.listed.as_ref().and_then(|listed| listed.range) {
            Some((lowest, highest)) => {
                Some(format!("{} {} {}", name(lowest), self.to, name(highest)))
            }
            None if row.names.len() > MAX_UNABBREVIATED => None,
            None => Some((0..row.names.len()).map(name).collect::<Vec<_>>().join(", ")),
        }
    }

    /// Lists up to `limit` names or patterns.
    fn abbreviate_names(&self, row: &TableRow<'_>, limit: usize) -> String {
        let name = |index: usize| format_row_name(row, index);
        let mut names: Box<dyn Iterator<Item = String>> = if row.patterns.is_empty() {
            Box::new((0..row.names.len()).map(name))
        } else {
            Box::new(row.patterns.iter().map(|pattern| escape_name(pattern).into_owned()))
        };
        let mut text = names.by_ref().take(limit).collect::<Vec<_>>().join(", ");
        if names.next().is_some() {
            let _ = write!(text, ", {}", self.ellipsis);
        }
        if row.listed.is_none() {
            let _ = write!(text, " ({})", row.names.len());
        }
        text
    }

    /// Formats the versions or zones of a column in at most two lines.
    pub(crate) fn names(&self, column: &TableColumn<'_>) -> Vec<String> {
        let mut names = column_names(column);
        match (names.len(), column.range) {
            (0 | 1, _) => names,
            (_, Some((lowest, highest))) => {
                let highest = format!("{} {}", self.to, names[highest]);
                vec![names.swap_remove(lowest), highest]
            }
            (_, None) if lists_all(column) => vec![names.join(", ")],
            (2, None) => {
                names[0].push(',');
                names
            }
            (_, None) => truncate_list(names, 1, "+ "),
        }
    }

    /// Returns the column's classification with the number of versions.
    pub(crate) fn classification(column: &TableColumn<'_>) -> Option<String> {
        Some(format_classification(column.classification?, column.names.len()))
    }

    /// Returns the heading of the row labels.
    pub(crate) fn row_heading(table: &ProfileTable<'_>) -> &'static str {
        match table.kind {
            TableKind::VolumeTypes => "Volume type",
            TableKind::Regions => "Image version",
            _ if table.rows.iter().all(|row| row.hardware.is_some()) => "Hardware (types)",
            _ => "Machine type",
        }
    }

    pub(crate) fn title(table: &ProfileTable<'_>) -> String {
        format!(
            "{} ({})",
            escape_name(&table.subject.name.to_string()),
            escape_name(&format_document(table.subject.file, table.subject.document))
        )
    }

    /// Describes the table's dimensions.
    pub(crate) fn subtitle(&self, table: &ProfileTable<'_>) -> String {
        self.subtitle_in(table, table.region.as_ref().map(|region| region.name))
    }

    /// Like [`Self::subtitle`], for a `region` that has the cells of this table.
    pub(crate) fn subtitle_in(&self, table: &ProfileTable<'_>, region: Option<&str>) -> String {
        let rows: usize = table.rows.iter().map(|row| row.names.len()).sum();
        let columns: usize = table.columns.iter().map(|column| column.names.len()).sum();
        let versions = pluralize(table.version_count, "image version");
        let rows = match table.kind {
            TableKind::Regions => format!("Provider images of {versions}"),
            TableKind::VolumeTypes => pluralize(rows, "volume type"),
            _ => pluralize(rows, "machine type"),
        };
        let by = self.by;
        let columns = match table.kind {
            TableKind::Versions => versions,
            TableKind::Flavors => format!("the flavors of {versions}"),
            TableKind::Images => {
                format!("the default version of {}", pluralize(table.columns.len(), "image"))
            }
            TableKind::Regions if columns == 0 => "all regions".to_owned(),
            TableKind::Regions => pluralize(columns, "region"),
            TableKind::MachineTypes | TableKind::VolumeTypes => {
                let regions: BTreeSet<&str> =
                    table.columns.iter().map(|column| column.group).collect();
                let regions = pluralize(regions.len(), "region");
                return format!("{rows} {by} {} in {regions}", pluralize(columns, "zone"));
            }
        };
        let region = region.map_or_else(String::new, |name| format!(" in {}", escape_name(name)));
        format!("{rows} {by} {columns}{region}, classifications as of {}", table.now)
    }

    /// Explains the symbols that appear in the table.
    pub(crate) fn legend(&self, table: &ProfileTable<'_>) -> Vec<DefinitionEntry> {
        let mut meanings = BTreeSet::new();
        for index in table.visible_cells() {
            let cell = &table.cells[index];
            let details = table.details.get(index);
            meanings.extend(LegendItem::for_detailed_cell(cell, details));
            if let CellValue::Default { fit, classification, .. } = cell {
                meanings.extend(LegendItem::for_detailed_cell(fit, details));
                if *classification == Classification::Expired {
                    meanings.insert(LegendItem::Expired);
                }
            }
        }
        let mut legend: Vec<DefinitionEntry> =
            meanings.into_iter().map(|meaning| self.explain(meaning, table)).collect();
        let rows = table.rows.iter().flat_map(|row| &row.nth);
        let columns =
            table.columns.iter().flat_map(|column| column.nth.iter().chain([&column.group_nth]));
        if rows.chain(columns).any(|nth| *nth > 1) {
            let text = "the nth occurrence of a duplicate name";
            legend.push(DefinitionEntry::symbol("#n", text));
        }
        legend
    }

    fn explain(&self, meaning: LegendItem, table: &ProfileTable<'_>) -> DefinitionEntry {
        let yes = self.yes;
        let no = self.no;
        let taken = self.selected;
        let (symbol, text): (&str, _) = match meaning {
            LegendItem::Default => {
                ("version", "the default for a pool that specifies only the image name")
            }
            LegendItem::Flavor => (yes, "gets the row's flavor, unless the cell names another one"),
            LegendItem::Differs => (
                self.instead_of,
                "the operator guide predicts a different selection; see `cpcap match -m TYPE`",
            ),
            LegendItem::Compatible if table.legacy => {
                (yes, "compatible architecture (the profile has no machineCapabilities)")
            }
            LegendItem::Compatible => (yes, "compatible (the version has no flavors)"),
            LegendItem::Selected => (taken, "compatible and selected"),
            LegendItem::NotSelected => ("o", "compatible, but Gardener prefers a different flavor"),
            LegendItem::NoDefault => {
                ("o", "no default; the pool must specify a compatible version")
            }
            LegendItem::Incompatible if table.kind == TableKind::Images => {
                (no, "no compatible version")
            }
            LegendItem::Incompatible => (no, "incompatible"),
            LegendItem::Unknown => {
                (INVALID, "unknown, because Gardener rejects the machine type or a version")
            }
            LegendItem::Available => (yes, "available"),
            LegendItem::Unavailable => (no, "not available"),
            LegendItem::Expired => {
                ("expired", "the default version has expired, so the API server rejects the pool")
            }
            LegendItem::Artifact => (yes, "has a provider image"),
            LegendItem::Global => ("global", "no regional image; workers use the global one"),
            LegendItem::Nameless => {
                ("?", "the image reference is empty, so machine creation fails")
            }
            LegendItem::NoArtifact => (no, "has no provider image"),
        };
        DefinitionEntry::symbol(symbol, text)
    }
}

fn format_row_name(row: &TableRow<'_>, index: usize) -> String {
    escape_name(&numbered_name(row.names[index], row.nth[index])).into_owned()
}

/// `5 deprecated`, `deprecated`
fn format_classification(classification: CurrentClassification<'_>, names: usize) -> String {
    let classification = escape_name(classification.as_str());
    if names > 1 { format!("{names} {classification}") } else { classification.into_owned() }
}

/// A legend entry, in display order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LegendItem {
    Default,
    Flavor,
    Differs,
    Selected,
    Compatible,
    NotSelected,
    NoDefault,
    Incompatible,
    Unknown,
    Available,
    Unavailable,
    Expired,
    Artifact,
    Global,
    Nameless,
    NoArtifact,
}

impl LegendItem {
    /// A note below the table explains a reason that has a symbol of its own.
    fn for_detailed_cell(cell: &CellValue<'_>, details: Option<&CellDetails<'_>>) -> Vec<Self> {
        let reason = details.and_then(|details| details.reason.as_ref());
        match Self::for_cell(cell) {
            _ if details.is_some_and(|details| details.label == CellLabel::Unknown) => {
                vec![Self::Unknown]
            }
            Some(Self::Default) => vec![Self::Default],
            _ if reason.is_some_and(|reason| !matches!(reason, Answer::Incompatible(_))) => {
                Vec::new()
            }
            Some(Self::Differs) => vec![Self::Flavor, Self::Differs],
            item => Vec::from_iter(item),
        }
    }

    fn for_cell(cell: &CellValue<'_>) -> Option<Self> {
        Some(match cell {
            CellValue::Unfit => Self::Incompatible,
            CellValue::Fits => Self::Compatible,
            CellValue::Flavor { documented, .. } if documented.is_empty() => Self::Flavor,
            CellValue::Flavor { .. } => Self::Differs,
            CellValue::Taken => Self::Selected,
            CellValue::Passed => Self::NotSelected,
            CellValue::Ambiguous(_) | CellValue::Tied => return None,
            CellValue::Default { .. } => Self::Default,
            CellValue::NoDefault => Self::NoDefault,
            CellValue::Available => Self::Available,
            CellValue::Unavailable => Self::Unavailable,
            CellValue::Listed(ArtifactAvailability::Artifact) => Self::Artifact,
            CellValue::Listed(ArtifactAvailability::Global) => Self::Global,
            CellValue::Listed(ArtifactAvailability::Nameless) => Self::Nameless,
            CellValue::Listed(ArtifactAvailability::None) => Self::NoArtifact,
        })
    }
}

/// Returns the tone of a cell. An expired version may be compatible, but cannot be chosen.
pub(crate) fn cell_tone_at(
    table: &ProfileTable<'_>,
    row: &TableRow<'_>,
    column: &TableColumn<'_>,
) -> CellTone {
    let listed =
        if row.is_mixed { None } else { row.listed.as_ref().map(|listed| listed.classification) };
    let expired = Some(CurrentClassification::Known(Classification::Expired));
    let details = table.details.get(table.cell_index(row, column));
    let is_exception = |details: &CellDetails<'_>| {
        !details.exceptions.is_empty()
            || table.kind != TableKind::Flavors && is_other_flavor(row, details)
    };
    match cell_tone(table.mark(row, column)) {
        _ if details.is_some_and(|details| details.label == CellLabel::Unknown) => {
            CellTone::Unknown
        }
        CellTone::Good if column.classification == expired || listed == expired => {
            CellTone::Expired
        }
        CellTone::Good if details.is_some_and(|details| details.reason.is_some()) => {
            CellTone::Mixed
        }
        CellTone::Good if details.is_some_and(is_exception) => CellTone::Mixed,
        // By flavor, most cells are incompatible.
        CellTone::No if matches!(table.kind, TableKind::Versions | TableKind::Images) => {
            CellTone::Gap
        }
        tone => tone,
    }
}

/// Whether a cell has another flavor than its row.
pub(super) fn is_other_flavor(row: &TableRow<'_>, details: &CellDetails<'_>) -> bool {
    matches!(&details.label, CellLabel::Flavor(name) if row.flavor.as_ref() != Some(name))
}

/// Returns the colour category of a cell.
fn cell_tone(cell: &CellValue<'_>) -> CellTone {
    match cell {
        CellValue::Default { classification, .. }
            if *classification != Classification::Supported =>
        {
            CellTone::Mixed
        }
        CellValue::Default { fit, .. } => cell_tone(fit),
        CellValue::Flavor { documented, .. } if !documented.is_empty() => CellTone::Mixed,
        CellValue::Fits | CellValue::Flavor { .. } | CellValue::Taken | CellValue::Available => {
            CellTone::Good
        }
        CellValue::Passed | CellValue::NoDefault => CellTone::Mixed,
        CellValue::Ambiguous(_) | CellValue::Tied => CellTone::Wrong,
        CellValue::Unfit | CellValue::Unavailable => CellTone::No,
        CellValue::Listed(ArtifactAvailability::Artifact) => CellTone::Good,
        CellValue::Listed(ArtifactAvailability::Global) => CellTone::Mixed,
        CellValue::Listed(ArtifactAvailability::Nameless | ArtifactAvailability::None) => {
            CellTone::Wrong
        }
    }
}
