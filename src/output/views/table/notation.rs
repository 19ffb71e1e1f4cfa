//! Symbols, titles and legends for the text, Markdown and HTML tables.

use std::collections::{BTreeSet, HashSet};
use std::fmt::Write as _;

use crate::analysis::messages::{
    format_document, join_with_and, numbered_name, pluralize, truncate_list,
};
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::sanitize::escape_name;
use crate::ops::table::{
    ArtifactAvailability, CellLabel, CellValue, ProfileTable, TableColumn, TableKind, TableRow,
};
use crate::output::DefinitionEntry;
use crate::output::views::table::names::{column_names, flavor_text, format_letter, lists_all};

/// The number of names shown in an abbreviated row label.
pub(super) const NAMES: usize = 3;
/// The maximum number of ambiguous flavors listed in a cell.
const FLAVORS: usize = 4;

/// A Unicode or ASCII symbol set. The symbols are readable without colour.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TableNotation {
    pub(crate) yes: &'static str,
    no: &'static str,
    selected: &'static str,
    instead_of: &'static str,
    /// The separator in a version range.
    pub(crate) to: &'static str,
    ellipsis: &'static str,
    by: &'static str,
    /// The character for horizontal rules.
    pub(crate) rule: &'static str,
    /// The maximum number of ambiguous flavors listed in a cell.
    flavors: usize,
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
    flavors: FLAVORS,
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
    flavors: FLAVORS,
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
    /// A mistake in the profile.
    Wrong,
}

impl TableNotation {
    pub(crate) fn new(ascii: bool) -> Self {
        if ascii { ASCII } else { UNICODE }
    }

    /// Like [`Self::new`], but lists all ambiguous flavors.
    pub(crate) fn unabridged(ascii: bool) -> Self {
        Self { flavors: usize::MAX, ..Self::new(ascii) }
    }

    /// Formats a cell. A `label` names its flavor, or says why it is incompatible.
    pub(crate) fn cell(&self, cell: &CellValue<'_>, label: Option<&str>) -> Vec<String> {
        match (cell, label) {
            (CellValue::Unfit, Some(label)) => return vec![format!("{} {label}", self.no)],
            (CellValue::Flavor { documented, .. }, Some(label)) => {
                let mut text = format!("{} {label}", self.yes);
                if !documented.is_empty() {
                    text += &format!(" {}", self.instead_of);
                }
                return vec![text];
            }
            _ => {}
        }
        match cell {
            CellValue::Fits
            | CellValue::Available
            | CellValue::Listed(ArtifactAvailability::Artifact) => {
                vec![self.yes.to_owned()]
            }
            CellValue::Unfit
            | CellValue::Unavailable
            | CellValue::Listed(ArtifactAvailability::None) => vec![self.no.to_owned()],
            CellValue::Listed(ArtifactAvailability::Global) => vec!["global".to_owned()],
            CellValue::Listed(ArtifactAvailability::Nameless) => vec!["?".to_owned()],
            CellValue::Flavor { taken, documented } => {
                vec![format!("{} {}", self.yes, self.selected_flavor(*taken, documented))]
            }
            CellValue::Ambiguous(flavors) => {
                vec![format!("? flavors {}", self.format_flavors(flavors))]
            }
            CellValue::Taken => vec![self.selected.to_owned()],
            CellValue::Passed | CellValue::NoDefault => vec!["o".to_owned()],
            CellValue::Tied => vec!["?".to_owned()],
            CellValue::Default { version, classification, fit } => {
                let mut lines =
                    vec![format!("{} {}", escape_name(version), self.cell(fit, label).concat())];
                if *classification != Classification::Supported {
                    lines.push(escape_name(classification.as_str()).into_owned());
                }
                lines
            }
        }
    }

    /// Names the selected flavor, and those that the operator guide predicts instead.
    pub(crate) fn selected_flavor(&self, taken: usize, documented: &[usize]) -> String {
        match documented {
            [] => format!("flavor {taken}"),
            others => format!("flavor {taken}{}{}", self.instead_of, self.format_flavors(others)),
        }
    }

    fn format_flavors(&self, flavors: &[usize]) -> String {
        let shown = flavors.iter().take(self.flavors).map(ToString::to_string);
        let mut text = shown.collect::<Vec<_>>().join(",");
        if flavors.len() > self.flavors {
            text.push_str(self.ellipsis);
        }
        text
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

    /// Formats a row label with its note. A long list is cut after `limit` names.
    pub(super) fn short_row(&self, row: &TableRow<'_>, limit: usize) -> String {
        if let Some(listed) = &row.listed {
            let names = self.list_names(row, limit);
            return format!("{} {names} ({})", escape_name(listed.image), Self::note(row));
        }
        let mut text = self.list_names(row, limit);
        if !row.usable {
            let _ = write!(text, " ({})", Self::note(row));
        }
        text
    }

    /// Returns the row's classification, `not usable`, or an empty string.
    pub(crate) fn note(row: &TableRow<'_>) -> String {
        match &row.listed {
            Some(listed) => format_classification(listed.classification, row.names.len()),
            None if row.usable => String::new(),
            None => "not usable".to_owned(),
        }
    }

    /// Formats the names in a row as an abbreviated list or a version range.
    pub(crate) fn row_names(&self, row: &TableRow<'_>) -> String {
        self.list_names(row, NAMES)
    }

    fn list_names(&self, row: &TableRow<'_>, limit: usize) -> String {
        let name = |index: usize| {
            escape_name(&numbered_name(row.names[index], row.nth[index])).into_owned()
        };
        if let Some((lowest, highest)) = row.listed.as_ref().and_then(|listed| listed.range) {
            return format!("{} {} {}", name(lowest), self.to, name(highest));
        }
        // "and 1 more" is not shorter than the name.
        if row.names.len() <= NAMES + 1 {
            return (0..row.names.len()).map(name).collect::<Vec<_>>().join(", ");
        }
        let mut families = HashSet::new();
        let mut names = (0..row.names.len()).filter_map(|index| match row.families.get(index) {
            Some(Some(prefix)) => {
                families.insert(prefix).then(|| format!("{}*", escape_name(prefix)))
            }
            _ => Some(name(index)),
        });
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

    /// Returns the column's flavor index with its legend letter.
    pub(crate) fn flavor(column: &TableColumn<'_>) -> Option<String> {
        column.flavor.map(|(flavor, flavor_values)| {
            format!("flavor {} ({})", flavor, format_letter(flavor_values))
        })
    }

    /// Returns the heading of the row labels.
    pub(crate) fn row_heading(table: &ProfileTable<'_>) -> &'static str {
        match table.kind {
            TableKind::VolumeTypes => "Volume type",
            TableKind::Regions => "Image version",
            _ => "Machine type",
        }
    }

    /// Returns the heading of the second label column in a region table.
    pub(crate) fn second_row_heading(table: &ProfileTable<'_>) -> Option<&'static str> {
        let by_architecture = |row: &TableRow<'_>| {
            row.listed
                .as_ref()
                .and_then(|listed| listed.says.as_ref())
                .is_none_or(|flavor_values| flavor_values.len() == 1)
        };
        let architectures = table.legacy && table.rows.iter().all(by_architecture);
        (table.kind == TableKind::Regions).then_some(if architectures { "Arch" } else { "Flavor" })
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
        let rows = table.rows.chunk_by(|previous, row| row.continues(previous));
        let rows: usize = rows.map(|flavors| flavors[0].names.len()).sum();
        // The flavors of a version repeat its name.
        let columns: usize = table
            .columns
            .iter()
            .filter(|column| column.flavor.is_none_or(|(index, _)| index == 0))
            .map(|column| column.names.len())
            .sum();
        let rows = match table.kind {
            TableKind::Regions => {
                format!("Provider images of {}", pluralize(rows, "image version"))
            }
            TableKind::VolumeTypes => pluralize(rows, "volume type"),
            _ => pluralize(rows, "machine type"),
        };
        let by = self.by;
        let columns = match table.kind {
            TableKind::Versions => pluralize(columns, "image version"),
            TableKind::Flavors => format!("the flavors of {}", pluralize(columns, "image version")),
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
        let region = table
            .region
            .as_ref()
            .map_or_else(String::new, |region| format!(" in {}", escape_name(region.name)));
        format!("{rows} {by} {columns}{region}, classifications as of {}", table.now)
    }

    /// Explains the symbols that appear in the table.
    pub(crate) fn legend(&self, table: &ProfileTable<'_>) -> Vec<DefinitionEntry> {
        let mut meanings = BTreeSet::new();
        for index in table.visible_cells() {
            let cell = &table.cells[index];
            let label = table.details.get(index).map(|details| &details.label);
            meanings.extend(LegendItem::for_labelled_cell(cell, label));
            if let CellValue::Default { fit, classification, .. } = cell {
                meanings.extend(LegendItem::for_labelled_cell(fit, label));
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
        let flavor_values = table.flavors.iter().enumerate();
        legend.extend(flavor_values.map(|(index, flavor_values)| {
            DefinitionEntry::symbol(
                format!("({})", format_letter(index)),
                flavor_text(flavor_values),
            )
        }));
        legend
    }

    fn explain(&self, meaning: LegendItem, table: &ProfileTable<'_>) -> DefinitionEntry {
        let yes = self.yes;
        let no = self.no;
        let taken = self.selected;
        let selected = format!("{yes} flavor n");
        let no_image = format!("{no} no image");
        let differs = format!("{selected}{}m", self.instead_of);
        let differs_tied = format!("{differs},k");
        let (symbol, text): (&str, _) = match meaning {
            LegendItem::Default => {
                ("version", "the default for a pool that specifies only the image name")
            }
            LegendItem::NamedFlavor => {
                return DefinitionEntry::symbol(
                    format!("{yes} {}", self.ellipsis),
                    explain_flavor_names(table),
                );
            }
            LegendItem::NamedFlavorDiffers => (
                self.instead_of,
                "the operator guide predicts a different selection; see `cpcap match`",
            ),
            LegendItem::NoImage => {
                (&no_image, "compatible, but `providerConfig` has no image for it")
            }
            LegendItem::Flavor => {
                (&selected, "compatible; Gardener selects `capabilityFlavors[n]`")
            }
            LegendItem::DiffersTied => (
                &differs_tied,
                "compatible; Gardener selects flavor n, but by the operator guide m and k \
                     would be ambiguous",
            ),
            LegendItem::Differs => (
                &differs,
                "compatible; Gardener selects flavor n, but the operator guide predicts m",
            ),
            LegendItem::Compatible if table.legacy => {
                (yes, "compatible architecture (the profile has no machineCapabilities)")
            }
            LegendItem::Compatible => (yes, "compatible (the version has no flavors)"),
            LegendItem::Selected => (taken, "compatible and selected"),
            LegendItem::NotSelected => ("o", "compatible, but Gardener prefers a different flavor"),
            LegendItem::Ambiguous => (
                "? flavors n,m",
                "ambiguous: flavors n and m are equally preferred, so machine creation fails",
            ),
            LegendItem::Tied => {
                ("?", "ambiguous: another flavor is equally preferred, so machine creation fails")
            }
            LegendItem::NoDefault => {
                ("o", "no default; the pool must specify a compatible version")
            }
            LegendItem::Incompatible if table.kind == TableKind::Images => {
                (no, "no compatible version")
            }
            LegendItem::Incompatible => (no, "incompatible"),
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

/// Names the capabilities whose values label the flavors.
fn explain_flavor_names(table: &ProfileTable<'_>) -> String {
    let mut names = BTreeSet::new();
    for index in table.visible_cells() {
        if let CellLabel::Flavor(capabilities) = &table.details[index].label {
            names.extend(capabilities.iter().map(|(name, _)| escape_name(name)));
        }
    }
    format!(
        "compatible; the selected flavor has these values of {}. Of several compatible flavors, the order in machineCapabilities selects one",
        join_with_and(&Vec::from_iter(names))
    )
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
    NamedFlavor,
    NamedFlavorDiffers,
    Flavor,
    Differs,
    DiffersTied,
    Selected,
    Compatible,
    NotSelected,
    Ambiguous,
    Tied,
    NoDefault,
    Incompatible,
    NoImage,
    Available,
    Unavailable,
    Expired,
    Artifact,
    Global,
    Nameless,
    NoArtifact,
}

impl LegendItem {
    fn for_labelled_cell(cell: &CellValue<'_>, label: Option<&CellLabel<'_>>) -> Vec<Self> {
        match (Self::for_cell(cell), label) {
            (Self::Flavor, Some(CellLabel::Flavor(_))) => vec![Self::NamedFlavor],
            (Self::Differs | Self::DiffersTied, Some(CellLabel::Flavor(_))) => {
                vec![Self::NamedFlavor, Self::NamedFlavorDiffers]
            }
            (Self::Incompatible, Some(CellLabel::NoImage)) => vec![Self::NoImage],
            (item, _) => vec![item],
        }
    }

    fn for_cell(cell: &CellValue<'_>) -> Self {
        match cell {
            CellValue::Unfit => Self::Incompatible,
            CellValue::Fits => Self::Compatible,
            CellValue::Flavor { documented, .. } if documented.is_empty() => Self::Flavor,
            CellValue::Flavor { documented, .. } if documented.len() > 1 => Self::DiffersTied,
            CellValue::Flavor { .. } => Self::Differs,
            CellValue::Ambiguous(_) => Self::Ambiguous,
            CellValue::Taken => Self::Selected,
            CellValue::Passed => Self::NotSelected,
            CellValue::Tied => Self::Tied,
            CellValue::Default { .. } => Self::Default,
            CellValue::NoDefault => Self::NoDefault,
            CellValue::Available => Self::Available,
            CellValue::Unavailable => Self::Unavailable,
            CellValue::Listed(ArtifactAvailability::Artifact) => Self::Artifact,
            CellValue::Listed(ArtifactAvailability::Global) => Self::Global,
            CellValue::Listed(ArtifactAvailability::Nameless) => Self::Nameless,
            CellValue::Listed(ArtifactAvailability::None) => Self::NoArtifact,
        }
    }
}

/// Returns the tone of a cell. An expired version may be compatible, but cannot be chosen.
pub(crate) fn cell_tone_at(
    table: &ProfileTable<'_>,
    row: &TableRow<'_>,
    column: &TableColumn<'_>,
) -> CellTone {
    let listed = row.listed.as_ref().map(|listed| listed.classification);
    let expired = Some(CurrentClassification::Known(Classification::Expired));
    match cell_tone(table.mark(row, column)) {
        CellTone::Good if column.classification == expired || listed == expired => {
            CellTone::Expired
        }
        tone => tone,
    }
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
