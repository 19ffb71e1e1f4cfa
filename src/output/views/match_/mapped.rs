//! The result of a query, together with the flavor map of its profile.

use std::ops::Deref;

use super::MatchView;
use crate::analysis::profile_errors::{AnswerKind, ProfileErrors, UnknownAnswer};
use crate::base::grouping::group_by_key;
use crate::gardener::flavor_map::{Answer, FlavorMap, MapCell, MapEvidence, Replacement};
use crate::gardener::hardware::BootIndex;
use crate::gardener::matching::{MachineGroup, VersionGroup};

/// A [`MatchView`] and the provider images in its regions.
pub(crate) struct MappedView<'v> {
    pub(super) view: &'v MatchView<'v, 'v, 'v>,
    pub(super) map: FlavorMap<'v, 'v>,
    /// The answers that were removed from `view`.
    pub unknown: &'v [UnknownAnswer],
    errors: Option<&'v ProfileErrors>,
}

impl<'v> Deref for MappedView<'v> {
    type Target = MatchView<'v, 'v, 'v>;

    fn deref(&self) -> &Self::Target {
        self.view
    }
}

impl MatchView<'_, '_, '_> {
    /// Splits the groups of machine types and of versions whose members do not all boot alike.
    pub(crate) fn split_by_hardware(&mut self, boot_index: &BootIndex) {
        let numbers = MappedView::new(self, Some(boot_index)).map.group_by_conflicts();
        let split = |indices: &[usize], numbers: &[usize]| {
            let parts = group_by_key(indices.iter().map(|index| (numbers[*index], *index)));
            parts.into_iter().map(|(_, indices)| indices)
        };
        for mut group in std::mem::take(&mut self.answers.machines) {
            for image in &mut group.images {
                for VersionGroup { versions, verdict } in std::mem::take(&mut image.groups) {
                    let parts = split(&versions, &numbers.versions);
                    image.groups.extend(parts.map(|versions| VersionGroup { versions, verdict }));
                }
            }
            let parts = split(&group.machines, &numbers.machines);
            self.answers
                .machines
                .extend(parts.map(|machines| MachineGroup { machines, ..group.clone() }));
        }
    }
}

impl<'v> MappedView<'v> {
    /// The view must have been split by the same hardware, unless it has only one pair.
    pub(crate) fn new(view: &'v MatchView<'v, 'v, 'v>, boot_index: Option<&'v BootIndex>) -> Self {
        let context = view.decoded_artifacts();
        let regions = context.map_or(view.regions, |context| context.regions);
        let catalog = context.map(|context| context.catalog);
        let decode_error = view.artifacts.and_then(|context| context.undecodable);
        let evidence = MapEvidence { catalog, decode_error, boot_index };
        let map = FlavorMap::new(view.matcher, evidence, regions.to_vec());
        Self { view, map, unknown: &[], errors: None }
    }

    pub(crate) fn with_unknown(
        self,
        unknown: &'v [UnknownAnswer],
        errors: &'v ProfileErrors,
    ) -> Self {
        Self { unknown, errors: Some(errors), ..self }
    }

    /// Whether a new worker pool with a machine type gets working machines from a version.
    pub(super) fn runs(&self, machine: usize, version: usize) -> bool {
        let entry = &self.matcher.versions()[version];
        let error = |errors: &'v ProfileErrors| {
            errors.for_version(*entry.image.name, *entry.version.version())
        };
        self.matcher.current(version, self.answers.now).is_active()
            && self.errors.and_then(error).is_none()
            && self.map.answer_if_compatible(&self.matcher.machines()[machine], version)
                == Some(Answer::Runs)
            && self.can_start(machine, version)
    }

    /// Returns the version of an image that best replaces a version or prefix, which the image need
    /// not have.
    pub(super) fn find_replacement(
        &self,
        machine: usize,
        image: usize,
        requested: &str,
    ) -> Option<Replacement> {
        let versions = self.matcher.range_of(image).collect();
        let own = Some(&self.matcher.machines()[machine]);
        let ranked = self.map.rank_replacements(own, versions, requested, self.answers.now);
        ranked.into_iter().find(|other| self.runs(machine, other.version))
    }

    /// Whether a requested version of the image at an index was left out.
    pub(super) fn has_unknown_version(&self, image: usize) -> bool {
        let name = Some(self.image_name(image));
        self.unknown.iter().any(|answer| {
            answer.is_about(AnswerKind::ImageVersion, name)
                || answer.is_about(AnswerKind::Image, name)
        })
    }

    /// Returns the answer for a machine type index and a version index.
    pub(super) fn answer(&self, machine: usize, version: usize) -> Answer<'v> {
        self.map.answer(&self.matcher.machines()[machine], version)
    }

    /// Returns the name of the flavor that a machine type gets, if the version has flavors.
    pub(super) fn name_flavor(&self, machine: usize, version: usize) -> Option<&'v str> {
        let matcher = self.view.matcher;
        let flavor = self.map.find_flavor(&matcher.machines()[machine], version)?;
        Some(matcher.flavor_name(&matcher.versions()[version], flavor))
    }

    /// Returns the provider images for a machine type index and a version index, if they are known.
    pub(crate) fn cell(&self, machine: usize, version: usize) -> Option<MapCell<'_, 'v, 'v>> {
        self.map.cell(self.matcher.machines()[machine].class, version)
    }
}
