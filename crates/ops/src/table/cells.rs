//! Computes the cell for a machine type and an image version, in the regions of a table.

use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::flavor_map::{Answer, FlavorMap, MissingImage, RegionalResult};
use cpcap_gardener::matching::{
    IndexedImageVersion, IndexedMachineType, Matcher, PairCompatibility,
};

use crate::table::{CellValue, TableStyle};

/// Explains a [`CellValue`] in the terms of the profile.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CellDetails<'t> {
    pub label: CellLabel,
    /// The answer, unless the pair simply runs.
    pub reason: Option<Answer<'t>>,
    /// The regions in which the result is different.
    pub exceptions: Vec<RegionalException<'t>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CellLabel {
    #[default]
    None,
    /// The name of the selected flavor, or of those that tie.
    Flavor(String),
    /// The machine type or the version is invalid.
    Unknown,
}

/// Regions that have no provider image for the selected flavor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RegionalException<'t> {
    pub regions: Vec<&'t str>,
    /// The flavor that is used instead, if there is one.
    pub fallback: Option<String>,
}

pub(super) type Cell<'t> = (CellValue<'t>, CellDetails<'t>);

pub(super) struct CellBuilder<'m, 't> {
    pub matcher: &'m Matcher<'m, 't>,
    pub map: FlavorMap<'m, 't>,
    pub style: TableStyle,
    /// A machine type for each key of a row.
    pub representatives: Vec<&'m IndexedMachineType<'m, 't>>,
    /// The key of each machine type's row, by its position.
    row_keys: Vec<usize>,
}

impl<'m, 't> CellBuilder<'m, 't> {
    pub(super) fn new(map: FlavorMap<'m, 't>, style: TableStyle) -> Self {
        let matcher = map.matcher;
        let indices = Vec::from_iter(0..matcher.machines().len());
        let conflicts = map.group_machines_by_conflicts(&indices);
        let classes = matcher.classify_machine_types(indices, |index| conflicts[index]);
        let mut row_keys = vec![0; matcher.machines().len()];
        for (key, class) in classes.iter().enumerate() {
            class.indices.iter().for_each(|index| row_keys[*index] = key);
        }
        let representatives = classes.iter().map(|class| class.first).collect();
        Self { matcher, map, style, representatives, row_keys }
    }

    /// Machine types with the same key have the same cells.
    pub(super) fn row_key(&self, machine: &IndexedMachineType<'_, 't>) -> usize {
        self.row_keys[self.matcher.machines().element_offset(machine).unwrap_or_default()]
    }

    /// Builds the cell of a version. An outcome that all regions share replaces the preferred one.
    pub(super) fn build(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Cell<'t> {
        let matcher = self.matcher;
        let position = matcher.position_of(version);
        let outcomes = self.map.list_regional_results(machine.class, position);
        let value = match outcomes.as_slice() {
            [(RegionalResult::NoImage, _)] => CellValue::Unfit,
            [(RegionalResult::Fallback(fallback), _)] => {
                CellValue::Flavor { taken: fallback.used, documented: Vec::new() }
            }
            _ => convert_to_cell(matcher.answer_of_classes(machine.class, version.class)),
        };
        if self.style == TableStyle::Data {
            return (value, CellDetails::default());
        }
        let answer = self.map.answer(machine, position);
        let value = match (&answer, value) {
            (Answer::Incompatible(_) | Answer::NoImage(_), _) => return build_failure(answer),
            (Answer::Ambiguous(_), value @ CellValue::Ambiguous(_)) => value,
            (Answer::Ambiguous(_), _) => {
                let preferred = matcher.preferred_flavor(machine, version).parts().0;
                CellValue::Ambiguous(Vec::from_iter(preferred))
            }
            (_, CellValue::Ambiguous(tied)) => {
                let taken = self.map.find_flavor(machine, position).unwrap_or(tied[0]);
                CellValue::Flavor { taken, documented: Vec::new() }
            }
            (_, value) => value,
        };
        let name = |flavor: usize| matcher.flavor_name(version, flavor).to_owned();
        let flavor = match &value {
            CellValue::Flavor { taken, .. } => Some(*taken),
            CellValue::Ambiguous(tied) => tied.first().copied(),
            _ => None,
        };
        let mut exceptions = Vec::new();
        if outcomes.len() > 1 {
            for (outcome, regions) in &outcomes {
                let fallback = match outcome {
                    RegionalResult::Preferred => continue,
                    RegionalResult::Fallback(fallback) => Some(name(fallback.used)),
                    RegionalResult::NoImage => None,
                };
                exceptions.push(RegionalException { regions: regions.clone(), fallback });
            }
        }
        let label = flavor.map_or(CellLabel::None, |flavor| CellLabel::Flavor(name(flavor)));
        let reason = Some(answer).filter(|answer| *answer != Answer::Runs);
        (value, CellDetails { label, reason, exceptions })
    }

    /// Builds one cell for each flavor of a version, or a single one if it has no flavors.
    pub(super) fn build_by_flavor(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Vec<Cell<'t>> {
        let (value, details) = self.build(machine, version);
        if version.flavors.is_empty() {
            return vec![(value, details)];
        }
        let plain = |value| (value, CellDetails::default());
        let cells = version.flavors.iter().enumerate().map(|(index, row)| match &value {
            _ if !self.matcher.layout().compatible(&machine.row, row) => plain(CellValue::Unfit),
            CellValue::Unfit if self.matcher.is_compatible(machine, version) => {
                (CellValue::Unfit, details.clone())
            }
            CellValue::Flavor { taken, .. } if *taken == index => {
                (CellValue::Taken, details.clone())
            }
            // A more preferred flavor loses only if it has no provider image.
            CellValue::Flavor { taken, .. }
                if row.preference() > version.flavors[*taken].preference() =>
            {
                build_failure(Answer::NoImage(MissingImage::PreferredFlavor))
            }
            CellValue::Ambiguous(tied) if tied.contains(&index) => (
                CellValue::Tied,
                CellDetails { reason: details.reason.clone(), ..CellDetails::default() },
            ),
            _ => plain(CellValue::Passed),
        });
        cells.collect()
    }
}

fn build_failure(answer: Answer<'_>) -> Cell<'_> {
    (CellValue::Unfit, CellDetails { reason: Some(answer), ..CellDetails::default() })
}

/// Converts a matching result to a cell.
fn convert_to_cell<'t>(compatibility: &PairCompatibility) -> CellValue<'t> {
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
