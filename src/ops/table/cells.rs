//! Computes the cell for a machine type and an image version, in the regions of a table.

use crate::analysis::messages::group_by_key;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::image_selection::ImageSelector;
use crate::gardener::matching::{
    IndexedImageVersion, IndexedMachineType, Matcher, PairCompatibility, RegionAvailability,
};
use crate::gardener::provider::lookup::NoArtifact;
use crate::ops::table::flavor_names::{FlavorNames, find_missing_values};
use crate::ops::table::{CellValue, FlavorText, TableStyle};

/// Explains a [`CellValue`] in the terms of the profile.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CellDetails<'t> {
    pub label: CellLabel<'t>,
    /// The regions in which the result is different.
    pub exceptions: Vec<RegionalException<'t>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CellLabel<'t> {
    #[default]
    None,
    /// The values that distinguish the selected flavor.
    Flavor(FlavorText<'t>),
    /// The values of the machine type that no flavor supports.
    Missing(FlavorText<'t>),
    /// The version is compatible, but has no provider image.
    NoImage,
}

/// Regions that have no provider image for the selected flavor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RegionalException<'t> {
    pub regions: Vec<&'t str>,
    /// The flavor that is used instead, if there is one.
    pub fallback: Option<FlavorText<'t>>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RegionalOutcome {
    Preferred,
    Fallback(usize),
    NoImage,
}

/// The regions of each outcome for one machine class. Empty if all have the preferred flavor.
pub(super) type RegionalOutcomes<'t> = Vec<(RegionalOutcome, Vec<&'t str>)>;

pub(super) type Cell<'t> = (CellValue<'t>, CellDetails<'t>);

pub(super) struct CellBuilder<'m, 't> {
    pub matcher: &'m Matcher<'m, 't>,
    /// One machine type of each class, indexed by class.
    pub classes: Vec<&'m IndexedMachineType<'m, 't>>,
    selector: ImageSelector<'m, 't>,
    regions: Vec<&'t str>,
    availability: RegionAvailability<'t>,
    /// `None` if cells need no labels.
    names: Option<FlavorNames<'m, 't>>,
}

impl<'m, 't> CellBuilder<'m, 't> {
    pub(super) fn new(selector: ImageSelector<'m, 't>, style: TableStyle) -> Self {
        let matcher = selector.matcher;
        let mut classes = Vec::new();
        for machine in matcher.machines() {
            if machine.class == classes.len() {
                classes.push(machine);
            }
        }
        Self {
            matcher,
            classes,
            selector,
            regions: matcher.profile().regions.iter().map(|region| *region.name).collect(),
            availability: RegionAvailability::new(matcher),
            names: (style == TableStyle::Summary).then(|| FlavorNames::new(matcher)),
        }
    }

    /// Groups the regions that have the same flavors. Empty if the provider images are ignored.
    pub(super) fn group_regions(&self, version: &IndexedImageVersion<'_, 't>) -> Vec<Vec<&'t str>> {
        match self.selector.catalog {
            Some(_) => self.selector.group_regions(version, &self.regions),
            None => Vec::new(),
        }
    }

    /// Looks up a version in those of the regions that offer the machine class.
    pub(super) fn look_up(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        groups: &[Vec<&'t str>],
    ) -> RegionalOutcomes<'t> {
        if groups.is_empty() || !self.matcher.answer(machine, version).compatible {
            return Vec::new();
        }
        let outcomes: Vec<_> =
            groups.iter().map(|group| self.find_outcome(machine, version, group[0])).collect();
        if outcomes.iter().all(|outcome| *outcome == RegionalOutcome::Preferred) {
            return Vec::new();
        }
        group_by_key(
            outcomes
                .into_iter()
                .zip(groups)
                .flat_map(|(outcome, group)| group.iter().map(move |region| (outcome, *region)))
                .filter(|(_, region)| self.availability.is_available(machine.class, region)),
        )
    }

    fn find_outcome(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        region: &str,
    ) -> RegionalOutcome {
        let image = self.selector.select_in_region(machine, version, region);
        match (image.fallback, image.artifact) {
            (Some(fallback), _) => RegionalOutcome::Fallback(fallback.used),
            // The cell shows a tie as such.
            (None, Some(Err(missing)))
                if missing.is_certain() && !matches!(missing.why, NoArtifact::Ambiguous(_)) =>
            {
                RegionalOutcome::NoImage
            }
            _ => RegionalOutcome::Preferred,
        }
    }

    /// Builds the cell of a version. An outcome that all regions share replaces the preferred one.
    pub(super) fn build(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        outcomes: &[(RegionalOutcome, Vec<&'t str>)],
    ) -> Cell<'t> {
        let value = match outcomes {
            [(RegionalOutcome::NoImage, _)] => return build_missing_image(),
            [(RegionalOutcome::Fallback(used), _)] => {
                CellValue::Flavor { taken: *used, documented: Vec::new() }
            }
            _ => convert_to_cell(self.matcher.answer(machine, version)),
        };
        let Some(names) = &self.names else {
            return (value, CellDetails::default());
        };
        let label = match value {
            CellValue::Flavor { taken, .. } => CellLabel::Flavor(names.name(version, taken)),
            CellValue::Unfit => {
                CellLabel::Missing(find_missing_values(self.matcher, machine, version))
            }
            _ => CellLabel::None,
        };
        let mut exceptions = Vec::new();
        for (outcome, regions) in outcomes.iter().filter(|_| outcomes.len() > 1) {
            let fallback = match outcome {
                RegionalOutcome::Preferred => continue,
                RegionalOutcome::Fallback(used) => Some(names.name(version, *used)),
                RegionalOutcome::NoImage => None,
            };
            exceptions.push(RegionalException { regions: regions.clone(), fallback });
        }
        (value, CellDetails { label, exceptions })
    }

    /// Builds one cell for each flavor of a version, or a single one if it has no flavors.
    pub(super) fn build_by_flavor(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        outcomes: &[(RegionalOutcome, Vec<&'t str>)],
    ) -> Vec<Cell<'t>> {
        let (value, details) = self.build(machine, version, outcomes);
        if version.flavors.is_empty() {
            return vec![(value, details)];
        }
        let plain = |value| (value, CellDetails::default());
        let cells = version.flavors.iter().enumerate().map(|(index, row)| match &value {
            _ if !self.matcher.layout().compatible(&machine.row, row) => plain(CellValue::Unfit),
            _ if details.label == CellLabel::NoImage => build_missing_image(),
            CellValue::Flavor { taken, .. } if *taken == index => {
                (CellValue::Taken, CellDetails { label: CellLabel::None, ..details.clone() })
            }
            // A more preferred flavor loses only if it has no provider image.
            CellValue::Flavor { taken, .. }
                if row.preference() > version.flavors[*taken].preference() =>
            {
                build_missing_image()
            }
            CellValue::Ambiguous(tied) if tied.contains(&index) => plain(CellValue::Tied),
            _ => plain(CellValue::Passed),
        });
        cells.collect()
    }
}

fn build_missing_image<'t>() -> Cell<'t> {
    (CellValue::Unfit, CellDetails { label: CellLabel::NoImage, exceptions: Vec::new() })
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
