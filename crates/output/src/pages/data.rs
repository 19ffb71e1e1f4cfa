//! The JSON embedded in a profile page: table data, display names and deduplicated cell
//! explanations.

use std::collections::HashMap;

use cpcap_analysis::messages::numbered_name;
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::flavor_map::MapCell;
use cpcap_gardener::matching::Matcher;
use cpcap_ops::match_::MappedResult;
use cpcap_ops::table::{ProfileTable, TableColumn, TableKind, TableRow};
use serde::Serialize;

use crate::StyledText;
use crate::html::{DocumentInterner, InternedDocuments, ValueInterner};
use crate::views::match_::MatchStatus;
use crate::views::match_::explanations::{artifacts_by_region, list_pairs};
use crate::views::table::column_names;

/// Above this number of distinct combinations, explanations are omitted so that the page opens
/// quickly.
const MAX_EXPLAINED_PAIRS: usize = 10_000;

/// The displayed row and column labels of a table.
#[derive(Serialize)]
pub(super) struct TableLabels {
    rows: Vec<AxisLabels>,
    columns: Vec<AxisLabels>,
}

/// The sanitized, filterable values of a row or column.
#[derive(Default, Serialize)]
struct AxisLabels {
    names: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    architecture: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    classification: Option<String>,
    /// The architectures of the row's flavor, in a region table.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    architectures: Vec<String>,
}

impl TableLabels {
    pub(crate) fn new(table: &ProfileTable<'_>) -> Self {
        Self {
            rows: table.rows.iter().map(AxisLabels::for_row).collect(),
            columns: table
                .columns
                .iter()
                .map(|column| AxisLabels::for_column(table.kind, column))
                .collect(),
        }
    }
}

impl AxisLabels {
    fn for_row(row: &TableRow<'_>) -> Self {
        let listed = row.listed.as_ref();
        let flavor_values = listed.and_then(|listed| listed.says.as_ref());
        let architectures = flavor_values.into_iter().flatten();
        let architectures = architectures.filter(|(name, _)| *name == ARCHITECTURE);
        Self {
            names: row
                .names
                .iter()
                .zip(&row.nth)
                .map(|(name, number)| display_name(name, *number))
                .collect(),
            image: listed.map(|listed| display_name(listed.image, 1)),
            region: None,
            architecture: row.architecture.map(|name| display_name(name, 1)),
            classification: listed.map(|listed| display_name(listed.classification.as_str(), 1)),
            architectures: architectures
                .flat_map(|(_, values)| values)
                .map(|value| display_name(value, 1))
                .collect(),
        }
    }

    fn for_column(kind: TableKind, column: &TableColumn<'_>) -> Self {
        let group = || Some(display_name(column.group, 1));
        let (image, region) = match kind {
            TableKind::Versions | TableKind::Flavors | TableKind::Images => (group(), None),
            TableKind::MachineTypes | TableKind::VolumeTypes => (None, group()),
            TableKind::Regions => (None, None),
        };
        Self {
            names: column_names(column),
            image,
            region,
            classification: column.classification.map(|state| display_name(state.as_str(), 1)),
            ..Self::default()
        }
    }
}

pub(super) fn display_name(name: &str, number: usize) -> String {
    escape_name(&numbered_name(name, number)).into_owned()
}

/// The machine types of each row and the versions of each column, as indexes in profile order.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub(super) struct TableAxes {
    rows: Vec<Vec<usize>>,
    columns: Vec<Vec<usize>>,
}

impl TableAxes {
    pub(super) fn new(table: &ProfileTable<'_>, matcher: &Matcher<'_, '_>) -> Self {
        let mut axes = Self::default();
        let machines: HashMap<(&str, usize), usize> = matcher
            .machines()
            .iter()
            .enumerate()
            .map(|(index, machine)| ((*machine.machine_type.name, machine.nth), index))
            .collect();
        let versions: HashMap<(&str, &str, usize), usize> = matcher
            .versions()
            .iter()
            .enumerate()
            .map(|(index, version)| {
                ((*version.image.name, *version.version.version(), version.nth), index)
            })
            .collect();
        for row in &table.rows {
            let names = row.names.iter().zip(&row.nth);
            let indexes = names.filter_map(|(name, nth)| machines.get(&(*name, *nth)).copied());
            axes.rows.push(indexes.collect());
        }
        for column in &table.columns {
            let names = column.names.iter().zip(&column.nth);
            let indexes =
                names.filter_map(|(name, nth)| versions.get(&(column.group, *name, *nth)).copied());
            axes.columns.push(indexes.collect());
        }
        axes
    }
}

/// The explanations for a table's cells. Machine types and versions are indexes in profile order.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct CellExplanations {
    #[serde(flatten)]
    axes: TableAxes,
    /// The equivalence group of each machine type.
    machine_groups: Vec<usize>,
    /// The equivalence group of each version.
    version_groups: Vec<usize>,
    /// The architectures of each group of versions.
    architectures: Vec<Vec<String>>,
    /// The explanation's document index, by machine type group and version group.
    pairs: Vec<Vec<usize>>,
    /// The reason why explanations were omitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    unexplained: Option<String>,
    #[serde(flatten)]
    shared: InternedDocuments,
    /// The display name of each set of regions that share an artifact.
    region_names: Vec<String>,
    /// The column headings of the artifact table.
    headings: [&'static str; 2],
    /// The symbol for an available artifact.
    sign: &'static str,
    /// The distinct lookup outcomes of each version, as alternating results and region sets.
    artifacts: Vec<Vec<Vec<OutcomeElement>>>,
    /// The index into `artifacts`, by machine type group and version.
    outcomes: Vec<Vec<usize>>,
    /// The reason why artifacts cannot be determined.
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<String>,
}

fn describe_too_many_pairs(pairs: usize) -> String {
    format!(
        "The profile has {pairs} distinct combinations of machine type and version, too many to \
         explain on this page. Use `cpcap match --explain` instead."
    )
}

/// An element of a lookup outcome.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub(super) enum OutcomeElement {
    /// An artifact.
    Artifact(String),
    /// The index of a message or a region set.
    At(usize),
}

impl CellExplanations {
    /// Explains every cell of a compatibility table. `unknown` is the reason why artifacts cannot be
    /// determined.
    pub(crate) fn new(
        table: &ProfileTable<'_>,
        view: &MappedResult<'_>,
        unknown: Option<String>,
    ) -> Self {
        let matcher = view.matcher;
        let mut shared = DocumentInterner::default();
        let mut machine_groups = vec![0; matcher.machines().len()];
        let mut version_groups = vec![0; matcher.versions().len()];
        let mut documents: Vec<Vec<usize>> = Vec::new();
        let mut architectures = Vec::new();
        let mut examples: Vec<usize> = Vec::new();
        let mut known = HashMap::new();
        let count = list_pairs(view).count();
        let unexplained = (count > MAX_EXPLAINED_PAIRS).then(|| describe_too_many_pairs(count));
        for pair in list_pairs(view) {
            let machine = pair.machines()[0];
            if examples.last() != Some(&machine) {
                examples.push(machine);
                documents.push(Vec::new());
            }
            let group = documents.len() - 1;
            for index in pair.machines() {
                machine_groups[*index] = group;
            }
            let next = known.len();
            let column = *known.entry(pair.versions()[0]).or_insert(next);
            if column == next {
                let supported = &matcher.versions()[pair.versions()[0]].architectures;
                architectures.push(supported.iter().map(|name| display_name(name, 1)).collect());
            }
            for index in pair.versions() {
                version_groups[*index] = column;
            }
            if unexplained.is_none() {
                documents[group].push(shared.add(&pair.explain(view)));
            }
        }
        let mut reasons = Self {
            axes: TableAxes::new(table, matcher),
            machine_groups,
            version_groups,
            architectures,
            pairs: documents,
            unexplained,
            shared: InternedDocuments::default(),
            region_names: Vec::new(),
            headings: ["Region", "Provider image"],
            sign: MatchStatus::Yes.symbol(),
            artifacts: Vec::new(),
            outcomes: Vec::new(),
            unknown,
        };
        reasons.look_up_artifacts(view, &examples, &mut shared);
        reasons.shared = shared.into_documents();
        reasons
    }

    /// Looks up artifacts for one representative of each machine type group.
    fn look_up_artifacts(
        &mut self,
        view: &MappedResult<'_>,
        examples: &[usize],
        shared: &mut DocumentInterner,
    ) {
        if view.decoded_artifacts().is_none() {
            return;
        }
        let places: HashMap<&str, usize> =
            view.regions.iter().enumerate().map(|(index, region)| (*region, index)).collect();
        let mut sets = ValueInterner::<Vec<usize>>::default();
        self.outcomes = vec![Vec::new(); examples.len()];
        for version in 0..view.matcher.versions().len() {
            let mut per_version: Vec<Vec<OutcomeElement>> = Vec::new();
            let mut by_cell = HashMap::new();
            for (group, machine) in examples.iter().enumerate() {
                let cell = view.cell(*machine, version).map(MapCell::id);
                if let Some(known) = by_cell.get(&cell) {
                    self.outcomes[group].push(*known);
                    continue;
                }
                let mut pieces = Vec::new();
                for (regions, status, text) in artifacts_by_region(view, *machine, version) {
                    pieces.push(if status == MatchStatus::Yes {
                        OutcomeElement::Artifact(escape_line(&text).into_owned())
                    } else {
                        let text = format!("{} {text}", status.symbol());
                        OutcomeElement::At(
                            shared.intern_span(&StyledText::new(text, status.style())),
                        )
                    });
                    let set = regions.iter().filter_map(|name| places.get(name).copied());
                    pieces.push(OutcomeElement::At(sets.add(set.collect())));
                }
                let same = per_version.iter().position(|known| *known == pieces);
                let index = same.unwrap_or(per_version.len());
                by_cell.insert(cell, index);
                self.outcomes[group].push(index);
                if same.is_none() {
                    per_version.push(pieces);
                }
            }
            self.artifacts.push(per_version);
        }
        let text = |set: &Vec<usize>| {
            if set.len() == view.regions.len() {
                return "all regions".to_owned();
            }
            let names = set.iter().map(|index| display_name(view.regions[*index], 1));
            names.collect::<Vec<_>>().join(", ")
        };
        self.region_names = sets.values.iter().map(text).collect();
    }
}

/// Returns whether this kind of table has cell explanations.
pub(super) fn has_explanations(kind: TableKind) -> bool {
    matches!(kind, TableKind::Versions | TableKind::Flavors)
}
