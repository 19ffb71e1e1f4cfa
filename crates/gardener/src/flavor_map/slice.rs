//! The part of the flavor map that belongs to one image version.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use foldhash::HashMap;
use smallvec::SmallVec;

use super::RegionalOutcome;
use crate::capability::{CapabilityRow, SelectionOutcome};
use crate::image_selection::Fallback;
use crate::matching::{IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher};
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::lookup::{
    Artifact, Catalog, EquivalentRegions, InRegions, NoArtifact, RegionalArtifacts,
};

/// The provider image in a region, or the reason why there is none.
type Lookup<'t> = Result<Artifact<'t>, NoArtifact>;

/// The flavor that the provider extension selects in each class of regions.
type Selections = SmallVec<SelectionOutcome, 2>;

pub(super) struct VersionSlice<'m, 't> {
    matcher: &'m Matcher<'m, 't>,
    catalog: &'m Catalog<'m, 't>,
    version: &'m IndexedImageVersion<'m, 't>,
    regions: Vec<&'t str>,
    candidates: RegionalArtifacts<'m, 'm, 't, 't>,
    /// Each class holds regions in which the same flavors have a provider image.
    region_classes: Vec<Vec<&'t str>>,
    /// By machine class.
    answers: Vec<OnceCell<Rc<CellContent<'t>>>>,
    shared_answers: RefCell<HashMap<AnswerKey<'t>, Rc<CellContent<'t>>>>,
}

/// Machine classes with equal keys get the same provider images.
#[derive(PartialEq, Eq, Hash)]
enum AnswerKey<'t> {
    /// The preferred flavor, and the selection in each class of regions.
    Selections(Option<usize>, Selections),
    /// The provider has no flavors.
    Architecture(&'t str),
    /// No flavor is compatible in some region, for a reason that depends on the class.
    Class(MachineClassId),
}

struct CellContent<'t> {
    id: usize,
    /// A machine class that has this answer.
    class: MachineClassId,
    /// Empty if the provider has no flavors.
    selections: Selections,
    /// By class of regions.
    outcomes: Vec<RegionalOutcome>,
    /// The provider image in the first region that has one.
    first_image: OnceCell<Option<Artifact<'t>>>,
    images: OnceCell<Vec<InRegions<'t, 't>>>,
}

/// What a class of machine types gets in one image version.
#[derive(Clone, Copy)]
pub struct MapCell<'s, 'm, 't> {
    slice: &'s VersionSlice<'m, 't>,
    answer: &'s CellContent<'t>,
}

impl<'m, 't> VersionSlice<'m, 't> {
    pub(super) fn new(
        matcher: &'m Matcher<'m, 't>,
        catalog: &'m Catalog<'m, 't>,
        version: &'m IndexedImageVersion<'m, 't>,
        regions: &[&'t str],
    ) -> Self {
        let lookup_regions = if catalog.is_regional() { regions } else { &[""] };
        let candidates = catalog.regional_artifacts(
            *version.image.name,
            *version.version.version(),
            lookup_regions,
        );
        let region_classes = if !catalog.is_regional() {
            vec![regions.to_vec()]
        } else if catalog.is_by_flavor() {
            candidates.alike().iter().map(|group| group.regions.clone()).collect()
        } else {
            regions.iter().map(|region| vec![*region]).collect()
        };
        Self {
            matcher,
            catalog,
            version,
            regions: regions.to_vec(),
            candidates,
            region_classes,
            answers: vec![OnceCell::new(); matcher.machine_classes()],
            shared_answers: RefCell::default(),
        }
    }

    /// `row` holds the capabilities of the class as the provider extension reads them.
    pub(super) fn cell(
        &self,
        class: MachineClassId,
        row: &CapabilityRow<'t>,
    ) -> MapCell<'_, 'm, 't> {
        let answer = self.answers[class.index()].get_or_init(|| self.intern_content(class, row));
        MapCell { slice: self, answer }
    }

    /// Builds the content for a class, unless a class with the same key has it already.
    fn intern_content(
        &self,
        class: MachineClassId,
        row: &CapabilityRow<'t>,
    ) -> Rc<CellContent<'t>> {
        let mut shared = self.shared_answers.borrow_mut();
        let id = shared.len();
        let content = shared
            .entry(self.build_key(class, row))
            .or_insert_with(|| Rc::new(self.build_content(id, class, row)));
        Rc::clone(content)
    }

    fn build_content(
        &self,
        id: usize,
        class: MachineClassId,
        row: &CapabilityRow<'t>,
    ) -> CellContent<'t> {
        let groups = self.candidates.alike().iter();
        let selections: Selections =
            groups.map(|group| self.candidates.select_flavor(group, row)).collect();
        CellContent {
            id,
            class,
            outcomes: self.list_outcomes(class, row, &selections),
            selections,
            first_image: OnceCell::new(),
            images: OnceCell::new(),
        }
    }

    fn build_key(&self, class: MachineClassId, row: &CapabilityRow<'t>) -> AnswerKey<'t> {
        let machine = self.matcher.representative(class);
        if !self.catalog.is_by_flavor() {
            return AnswerKey::Architecture(find_architecture(machine));
        }
        let preferred = self.matcher.preferred_flavor(machine, self.version);
        let groups = self.candidates.alike();
        let mut selections = Selections::with_capacity(groups.len());
        let mut is_incompatible = false;
        for group in groups {
            let has_flavors = !group.rows().is_empty();
            let has_all_flavors = has_flavors && *group.rows() == *self.version.flavors;
            let selection =
                if has_all_flavors && *row == *machine.row && !self.matcher.vocabulary().is_empty()
                {
                    preferred.clone()
                } else {
                    self.candidates.select_flavor(group, row)
                };
            is_incompatible |= has_flavors && selection == SelectionOutcome::Nothing;
            selections.push(selection);
        }
        if is_incompatible {
            AnswerKey::Class(class)
        } else {
            AnswerKey::Selections(preferred.parts().0, selections)
        }
    }

    fn list_outcomes(
        &self,
        class: MachineClassId,
        row: &CapabilityRow<'t>,
        selections: &Selections,
    ) -> Vec<RegionalOutcome> {
        if !self.catalog.is_by_flavor() {
            let outcomes = self.look_up(class).into_iter().map(|lookup| match lookup {
                Ok(_) => RegionalOutcome::Preferred,
                Err(reason) => RegionalOutcome::Missing(reason),
            });
            return outcomes.collect();
        }
        let preferred = &self.matcher.answer_of_classes(class, self.version.class).selected;
        let groups = self.candidates.alike().iter().zip(selections);
        groups
            .map(|(group, selection)| self.find_outcome(group, row, selection, preferred))
            .collect()
    }

    /// Compares the extension's `selection` in a class of regions with the `preferred` flavor.
    fn find_outcome(
        &self,
        group: &EquivalentRegions<'m, 't, 't>,
        row: &CapabilityRow<'t>,
        selection: &SelectionOutcome,
        preferred: &SelectionOutcome,
    ) -> RegionalOutcome {
        let candidate = match self.candidates.resolve_first(group, row, selection) {
            Ok(candidate) => candidate,
            Err(reason) => return RegionalOutcome::Missing(reason),
        };
        if candidate.flavor.is_some()
            && let Some(used) = selection.parts().0
            && let Some(fallback) = Fallback::find(self.version, preferred, &group.rows()[used])
        {
            RegionalOutcome::Fallback(fallback)
        } else {
            RegionalOutcome::Preferred
        }
    }

    /// Looks up only the first region that has a provider image, if the provider has flavors.
    fn find_first_image(&self, content: &CellContent<'t>) -> Option<Artifact<'t>> {
        if !self.catalog.is_by_flavor() || self.catalog.is_direct() {
            return self.look_up(content.class).into_iter().find_map(Result::ok);
        }
        let index = content.outcomes.iter().position(|outcome| outcome.missing().is_none())?;
        let flavor = content.selections[index].parts().0?;
        Some(self.catalog.artifact(self.candidates.alike()[index].first_candidate(flavor)?))
    }

    /// Returns one result per region, or a single one if the provider images are global.
    fn look_up(&self, class: MachineClassId) -> Vec<Lookup<'t>> {
        let catalog = self.catalog;
        let machine = self.matcher.representative(class);
        let count = if catalog.is_regional() { self.regions.len() } else { 1 };
        let has_flavors = catalog.is_by_flavor() && !catalog.is_direct();
        let mut lookups = vec![Err(NoArtifact::Elsewhere); count];
        self.candidates.of(machine.machine_type, find_architecture(machine), |index, result| {
            lookups[index] = result.map(|candidate| {
                if has_flavors {
                    catalog.artifact(candidate)
                } else {
                    catalog.artifact_without_flavors(candidate)
                }
            });
        });
        lookups
    }
}

impl<'s, 't> MapCell<'s, '_, 't> {
    /// Cells of one version that have the same ID have the same content.
    pub fn id(self) -> usize {
        self.answer.id
    }

    /// Returns each class of regions with its outcome. A provider with global images has one class,
    /// even if the profile has no regions.
    pub fn outcomes(self) -> impl Iterator<Item = (&'s [&'t str], &'s RegionalOutcome)> {
        self.slice.region_classes.iter().map(Vec::as_slice).zip(&self.answer.outcomes)
    }

    /// Returns the flavor that is used in a region instead of the preferred one, if any. `None` stands
    /// for any region.
    pub fn find_fallback(self, region: Option<&str>) -> Option<Fallback> {
        let mut outcomes = self.outcomes();
        outcomes.find_map(|(regions, outcome)| match outcome {
            RegionalOutcome::Fallback(fallback)
                if region.is_none_or(|region| regions.contains(&region)) =>
            {
                Some(*fallback)
            }
            _ => None,
        })
    }

    /// Returns the provider image in each of the map's regions.
    pub fn list_by_region(self) -> Vec<Lookup<'t>> {
        let mut lookups = self.slice.look_up(self.answer.class);
        if !self.slice.catalog.is_regional() {
            lookups = vec![lookups.swap_remove(0); self.slice.regions.len()];
        }
        lookups
    }

    /// Returns the provider image in the first region that has one.
    pub(super) fn first_image(self) -> Option<&'s Artifact<'t>> {
        self.answer.first_image.get_or_init(|| self.slice.find_first_image(self.answer)).as_ref()
    }

    /// Returns the distinct provider images and failures, each with its regions.
    pub fn images(self) -> &'s [InRegions<'t, 't>] {
        self.answer.images.get_or_init(|| {
            let regions = &self.slice.regions;
            if let [RegionalOutcome::Missing(reason)] = self.answer.outcomes.as_slice() {
                return vec![InRegions { regions: regions.clone(), found: Err(reason.clone()) }];
            }
            let mut lookups = self.slice.look_up(self.answer.class);
            if self.slice.catalog.is_regional() {
                InRegions::group(regions.iter().copied().zip(lookups))
            } else {
                vec![InRegions { regions: regions.clone(), found: lookups.swap_remove(0) }]
            }
        })
    }
}

fn find_architecture<'t>(machine: &IndexedMachineType<'_, 't>) -> &'t str {
    machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE)
}
