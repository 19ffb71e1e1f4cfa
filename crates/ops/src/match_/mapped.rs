//! The result of a query, together with the flavor map of its profile.

use std::ops::Deref;
use std::sync::OnceLock;

use cpcap_analysis::profile_errors::{AnswerKind, ProfileErrors, UnknownAnswer};
use cpcap_gardener::flavor_map::kubelets::{KubeletRestriction, list_kubelet_restrictions};
use cpcap_gardener::flavor_map::{Answer, FlavorMap, MapCell, MapEvidence, Replacement};
use cpcap_gardener::hardware::BootIndex;

use super::query::QueryResult;

/// A [`QueryResult`] and the provider images in its regions.
pub struct MappedResult<'v> {
    pub result: &'v QueryResult<'v, 'v, 'v>,
    pub map: FlavorMap<'v, 'v>,
    /// The answers that were removed from `result`.
    pub unknown: &'v [UnknownAnswer],
    errors: Option<&'v ProfileErrors>,
    restrictions: OnceLock<Vec<KubeletRestriction<'v>>>,
}

impl<'v> Deref for MappedResult<'v> {
    type Target = QueryResult<'v, 'v, 'v>;

    fn deref(&self) -> &Self::Target {
        self.result
    }
}

impl<'v> MappedResult<'v> {
    /// The result must have been split by the same hardware, unless it has only one pair.
    pub fn new(result: &'v QueryResult<'v, 'v, 'v>, boot_index: Option<&'v BootIndex>) -> Self {
        let context = result.decoded_artifacts();
        let regions = context.map_or(result.regions, |context| context.regions);
        let catalog = context.map(|context| context.catalog);
        let decode_error = result.artifacts.and_then(|context| context.undecodable);
        let evidence = MapEvidence { catalog, decode_error, boot_index };
        let map = FlavorMap::new(result.matcher, evidence, regions.to_vec());
        Self { result, map, unknown: &[], errors: None, restrictions: OnceLock::new() }
    }

    pub(super) fn with_unknown(
        self,
        unknown: &'v [UnknownAnswer],
        errors: &'v ProfileErrors,
    ) -> Self {
        Self { unknown, errors: Some(errors), ..self }
    }

    /// Whether a new worker pool with a machine type gets working machines from a version.
    pub fn runs(&self, machine: usize, version: usize) -> bool {
        let entry = &self.matcher.versions()[version];
        let image = *entry.image.name;
        let name = *entry.version.version();
        self.matcher.current(version, self.answers.now).is_active()
            && self.errors.is_none_or(|errors| errors.for_version(image, name).is_none())
            && self.map.answer_if_compatible(&self.matcher.machines()[machine], version)
                == Some(Answer::Runs)
            && self.can_start(machine, version)
            && !self.lacks_kubernetes(version)
    }

    /// Returns the constraint of a version, if it excludes an offered Kubernetes version.
    pub fn find_restriction(&self, version: usize) -> Option<&KubeletRestriction<'v>> {
        let versions = self.matcher.versions();
        let entry = &versions[version];
        let constraint = entry.version.kubelet_version_constraint.value?;
        let restrictions = self.restrictions.get_or_init(|| {
            list_kubelet_restrictions(self.matcher, 0..versions.len(), self.answers.now)
        });
        restrictions.iter().find(|restriction| {
            restriction.constraint == constraint && restriction.image == *entry.image.name
        })
    }

    /// Whether the constraint of a version excludes every offered Kubernetes version.
    pub fn lacks_kubernetes(&self, version: usize) -> bool {
        self.find_restriction(version).is_some_and(|restriction| restriction.allowed.is_empty())
    }

    /// Lists the constraints of the requested versions that are compatible with a machine type.
    pub fn list_restrictions(&self) -> Vec<KubeletRestriction<'v>> {
        let images = self.answers.machines.iter().flat_map(|group| &group.images);
        let versions = images.flat_map(|image| image.fitting.iter().copied());
        list_kubelet_restrictions(self.matcher, versions, self.answers.now)
    }

    /// Returns the version of an image that best replaces a version or prefix, which the image need
    /// not have.
    pub fn find_replacement(
        &self,
        machine: usize,
        image: usize,
        requested: &str,
    ) -> Option<Replacement> {
        let versions = self.matcher.range_of(image).collect();
        let machine_type = Some(&self.matcher.machines()[machine]);
        let ranked =
            self.map.rank_replacements(machine_type, versions, requested, self.answers.now);
        ranked.into_iter().find(|replacement| self.runs(machine, replacement.version))
    }

    /// Whether a requested version of the image at an index was left out.
    pub fn has_unknown_version(&self, image: usize) -> bool {
        let name = Some(self.image_name(image));
        self.unknown.iter().any(|answer| {
            answer.is_about(AnswerKind::ImageVersion, name)
                || answer.is_about(AnswerKind::Image, name)
        })
    }

    /// Returns the answer for a machine type index and a version index.
    pub fn answer(&self, machine: usize, version: usize) -> Answer<'v> {
        self.map.answer(&self.matcher.machines()[machine], version)
    }

    /// Returns the name of the flavor that a machine type gets, if the version has flavors.
    pub fn name_flavor(&self, machine: usize, version: usize) -> Option<&'v str> {
        let matcher = self.result.matcher;
        let flavor = self.map.find_flavor(&matcher.machines()[machine], version)?;
        Some(matcher.flavor_name(&matcher.versions()[version], flavor))
    }

    /// Returns the provider images for a machine type index and a version index, if they are known.
    pub fn cell(&self, machine: usize, version: usize) -> Option<MapCell<'_, 'v, 'v>> {
        self.map.cell(self.matcher.machines()[machine].class, version)
    }
}
