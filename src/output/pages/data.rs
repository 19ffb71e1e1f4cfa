//! The JSON embedded in a profile page: table data, display names and deduplicated cell
//! explanations.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::analysis::messages::nth;
use crate::base::ordering::CollectOrdered as _;
use crate::base::sanitize::line;
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::matching::Matcher;
use crate::ops::table::{Column, Kind, Row, Sheet};
use crate::output::Span;
use crate::output::html::{Shared, SharedData};
use crate::output::views::match_::reasons::{pairs, placed};
use crate::output::views::match_::{Mark, ProfileView};
use crate::output::views::table::{Tables, names_of};

/// Above this number of distinct combinations, explanations are omitted so that the page opens
/// quickly.
const MOST_PAIRS: usize = 10_000;

/// The data that `page.js` reads.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Data<'a> {
    /// The page's tables in the `cpcap table` JSON format. Artifacts are in `reasons` instead.
    pub tables: Tables<'a>,
    /// The values that the filters match against, per table.
    pub shown: Vec<Shown>,
    /// The cell explanations, by table index.
    pub reasons: BTreeMap<usize, Reasons>,
}

/// The displayed row and column labels of a table.
#[derive(Serialize)]
pub(super) struct Shown {
    rows: Vec<Side>,
    columns: Vec<Side>,
}

/// The sanitized, filterable values of a row or column.
#[derive(Default, Serialize)]
struct Side {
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

impl Shown {
    pub fn new(sheet: &Sheet<'_>) -> Self {
        Self {
            rows: sheet.rows.iter().map(Side::of_row).collect(),
            columns: sheet
                .columns
                .iter()
                .map(|column| Side::of_column(sheet.kind, column))
                .collect(),
        }
    }
}

impl Side {
    fn of_row(row: &Row<'_>) -> Self {
        let listed = row.listed.as_ref();
        let flavor_values = listed.and_then(|listed| listed.says.as_ref());
        let architectures = flavor_values.into_iter().flatten();
        let architectures = architectures.filter(|(name, _)| *name == ARCHITECTURE);
        Self {
            names: row
                .names
                .iter()
                .zip(&row.nth)
                .map(|(name, number)| shown(name, *number))
                .collect(),
            image: listed.map(|listed| shown(listed.image, 1)),
            region: None,
            architecture: row.architecture.map(|name| shown(name, 1)),
            classification: listed.map(|listed| shown(listed.classification.as_str(), 1)),
            architectures: architectures
                .flat_map(|(_, values)| values)
                .map(|value| shown(value, 1))
                .collect(),
        }
    }

    fn of_column(kind: Kind, column: &Column<'_>) -> Self {
        let group = || Some(shown(column.group, 1));
        let (image, region) = match kind {
            Kind::Versions | Kind::Flavors | Kind::Images => (group(), None),
            Kind::MachineTypes | Kind::VolumeTypes => (None, group()),
            Kind::Regions => (None, None),
        };
        Self {
            names: names_of(column),
            image,
            region,
            classification: column.classification.map(|state| shown(state.as_str(), 1)),
            ..Self::default()
        }
    }
}

fn shown(name: &str, number: usize) -> String {
    crate::base::sanitize::named(&nth(name, number)).into_owned()
}

/// The explanations for a table's cells. Machine types and versions are indexes in profile order.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Reasons {
    /// The machine types of each row.
    rows: Vec<Vec<usize>>,
    /// The versions of each column.
    columns: Vec<Vec<usize>>,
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
    shared: SharedData,
    /// The regions of the profile.
    regions: Vec<String>,
    /// Sets of region indexes that share an artifact.
    region_sets: Vec<Vec<usize>>,
    /// The display name of each region set.
    region_names: Vec<String>,
    /// The column headings of the artifact table.
    headings: [&'static str; 2],
    /// The symbol for an available artifact.
    sign: &'static str,
    /// The indexes of the messages that report a missing artifact.
    lacking: BTreeSet<usize>,
    /// The distinct lookup outcomes of each version, as alternating results and region sets.
    artifacts: Vec<Vec<Vec<Piece>>>,
    /// The index into `artifacts`, by machine type group and version.
    outcomes: Vec<Vec<usize>>,
    /// The reason why artifacts cannot be determined.
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<String>,
}

fn too_many(pairs: usize) -> String {
    format!(
        "The profile has {pairs} distinct combinations of machine type and version, too many to \
         explain on this page. Use `cpcap match --explain` instead."
    )
}

/// An element of a lookup outcome.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub(super) enum Piece {
    /// An artifact.
    Artifact(String),
    /// The index of a message or a region set.
    At(usize),
}

impl Reasons {
    /// Explains every cell of a compatibility table. `unknown` says why artifacts cannot be
    /// determined.
    pub fn new(sheet: &Sheet<'_>, view: &ProfileView<'_, '_, '_>, unknown: Option<String>) -> Self {
        let matcher = view.matcher;
        let mut shared = Shared::default();
        let mut machine_groups = vec![0; matcher.machines().len()];
        let mut version_groups = vec![0; matcher.versions().len()];
        let mut all: Vec<Vec<usize>> = Vec::new();
        let mut architectures = Vec::new();
        let mut examples: Vec<usize> = Vec::new();
        let mut known = BTreeMap::new();
        let count = pairs(view).count();
        let unexplained = (count > MOST_PAIRS).then(|| too_many(count));
        for pair in pairs(view) {
            let machine = pair.machines()[0];
            if examples.last() != Some(&machine) {
                examples.push(machine);
                all.push(Vec::new());
            }
            let group = all.len() - 1;
            for at in pair.machines() {
                machine_groups[*at] = group;
            }
            let next = known.len();
            let column = *known.entry(pair.versions()[0]).or_insert(next);
            if column == next {
                let supported = &matcher.versions()[pair.versions()[0]].architectures;
                architectures.push(supported.iter().map(|name| shown(name, 1)).collect());
            }
            for at in pair.versions() {
                version_groups[*at] = column;
            }
            if unexplained.is_none() {
                all[group].push(shared.add(&pair.reasons(view)));
            }
        }
        let mut reasons = Self {
            rows: Vec::new(),
            columns: Vec::new(),
            machine_groups,
            version_groups,
            architectures,
            pairs: all,
            unexplained,
            shared: SharedData::default(),
            regions: view.regions.iter().map(|name| shown(name, 1)).collect(),
            region_sets: Vec::new(),
            region_names: Vec::new(),
            headings: ["Region", "Provider image"],
            sign: Mark::Yes.symbol(),
            lacking: BTreeSet::new(),
            artifacts: Vec::new(),
            outcomes: Vec::new(),
            unknown,
        };
        reasons.place(sheet, matcher);
        reasons.look_up(view, &examples, &mut shared);
        reasons.shared = shared.data();
        reasons
    }

    /// Finds the machine types of rows and the versions of columns.
    fn place(&mut self, sheet: &Sheet<'_>, matcher: &Matcher<'_, '_>) {
        let machines: BTreeMap<(&str, usize), usize> = matcher
            .machines()
            .iter()
            .enumerate()
            .map(|(at, machine)| ((*machine.machine_type.name, machine.nth), at))
            .collect_ordered();
        let versions: BTreeMap<(&str, &str, usize), usize> = matcher
            .versions()
            .iter()
            .enumerate()
            .map(|(at, version)| {
                (
                    (*version.image.name, *version.version.version(), version.nth),
                    at,
                )
            })
            .collect_ordered();
        for row in &sheet.rows {
            let names = row.names.iter().zip(&row.nth);
            let at = names.filter_map(|(name, nth)| machines.get(&(*name, *nth)).copied());
            self.rows.push(at.collect());
        }
        for column in &sheet.columns {
            let names = column.names.iter().zip(&column.nth);
            let at =
                names.filter_map(|(name, nth)| versions.get(&(column.group, *name, *nth)).copied());
            self.columns.push(at.collect());
        }
    }

    /// Looks up artifacts for one representative of each machine type group.
    fn look_up(&mut self, view: &ProfileView<'_, '_, '_>, examples: &[usize], shared: &mut Shared) {
        if view
            .artifacts
            .is_none_or(|lookup| lookup.undecodable.is_some())
        {
            return;
        }
        let places: BTreeMap<&str, usize> = view
            .regions
            .iter()
            .enumerate()
            .map(|(at, region)| (*region, at))
            .collect_ordered();
        let mut sets: BTreeMap<Vec<usize>, usize> = BTreeMap::new();
        self.outcomes = vec![Vec::new(); examples.len()];
        for version in 0..view.matcher.versions().len() {
            let mut of_version: Vec<Vec<Piece>> = Vec::new();
            for (group, machine) in examples.iter().enumerate() {
                let mut pieces = Vec::new();
                for (regions, mark, text) in placed(view, *machine, version) {
                    pieces.push(if mark == Mark::Yes {
                        Piece::Artifact(line(&text).into_owned())
                    } else {
                        let text = format!("{} {text}", mark.symbol());
                        let at = shared.span(&Span::new(text, mark.style()));
                        if mark == Mark::No {
                            self.lacking.insert(at);
                        }
                        Piece::At(at)
                    });
                    let set = regions.iter().filter_map(|name| places.get(name).copied());
                    let next = sets.len();
                    pieces.push(Piece::At(*sets.entry(set.collect()).or_insert(next)));
                }
                let same = of_version.iter().position(|known| *known == pieces);
                self.outcomes[group].push(same.unwrap_or(of_version.len()));
                if same.is_none() {
                    of_version.push(pieces);
                }
            }
            self.artifacts.push(of_version);
        }
        self.region_sets = vec![Vec::new(); sets.len()];
        for (set, at) in sets {
            self.region_sets[at] = set;
        }
        let all = self.regions.len();
        let text = |set: &Vec<usize>| {
            if set.len() == all {
                return "all regions".to_owned();
            }
            let names = set.iter().filter_map(|at| self.regions.get(*at));
            names.map(String::as_str).collect::<Vec<_>>().join(", ")
        };
        self.region_names = self.region_sets.iter().map(text).collect();
    }
}

/// Returns whether this kind of table has cell explanations.
pub(super) fn explains(kind: Kind) -> bool {
    matches!(kind, Kind::Versions | Kind::Flavors)
}
