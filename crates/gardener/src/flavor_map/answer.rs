//! The map's whole answer for a machine type and an image version. Commands only display it, in the
//! words of `analysis::messages::answers`.

use cpcap_base::model::shoot::{Shoot, Worker};

use super::FlavorMap;
use super::conflicts::{HardwareConflict, SelectedImage};
use crate::capability::SelectionOutcome;
use crate::capability::worker::Requirement;
use crate::image_selection::{ImageSelector, PoolPlacement};
use crate::matching::{Incompatibility, IndexedMachineType, MachineClassId, PairVerdict};
use crate::provider::lookup::{AbsentEntry, Artifact, Catalog, NoArtifact};
use crate::provider::part::Undecodable;

/// Whether a machine type runs a version, whatever its classification. Equal answers read the same,
/// and a better one sorts first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer<'t> {
    /// It runs [`FlavorMap::find_flavor`], in at least one region.
    Runs,
    /// Gardener accepts the pair, but the hardware cannot boot it.
    Doubtful(HardwareConflict),
    /// No region that offers the machine type has a provider image for it.
    NoImage(MissingImage),
    Ambiguous(Tie),
    Incompatible(Mismatch<'t>),
}

/// Why the API server rejects a pair.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mismatch<'t> {
    /// The machine type does not have exactly one architecture.
    UnknownArchitecture,
    /// The capabilities match, but no flavor lists this architecture.
    UnlistedArchitecture(&'t str),
    /// The default worker capabilities, which a version without flavors has, do not match.
    NoFlavors,
    /// The machine type has a flavor, but none that meets the requirements of its pool.
    PoolRequirements(Vec<Requirement>),
    /// The pool is updated in place, and the version lacks `inPlaceUpdates`.
    NoInPlaceUpdates,
    Capabilities {
        reason: Incompatibility<'t>,
        /// The value of the deciding capability that the query requires.
        required: Option<&'static str>,
    },
}

/// Flavors that are equally preferred.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tie {
    pub count: usize,
    /// Their distinct names. Empty if only the flavors in `providerConfig` tie.
    pub names: Vec<String>,
    /// The provider whose webhook rejects such Shoots, if any.
    pub webhook: Option<&'static str>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MissingImage {
    /// It has no positions.
    Lookup(NoArtifact),
    Undecodable(Undecodable),
    /// Only this flavor has none, so the machine type gets a less preferred one.
    PreferredFlavor,
}

impl Answer<'_> {
    /// Whether Gardener asks the cloud for a machine.
    pub fn creates_machine(&self) -> bool {
        matches!(self, Self::Runs | Self::Doubtful(_))
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Answers for the map's regions. `version` is an index into the matcher's list.
    pub fn answer(&self, machine: &IndexedMachineType<'_, 't>, version: usize) -> Answer<'t> {
        match self.find_mismatch(machine, version) {
            Some(mismatch) => Answer::Incompatible(mismatch),
            None => self.answer_compatible(machine, version),
        }
    }

    /// Answers for a pool of a defaulted Shoot, in the Shoot's region.
    pub fn answer_for_pool(
        &self,
        (shoot, worker): (&Shoot<'t>, &Worker<'t>),
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Answer<'t> {
        match self.answer_for_placement(PoolPlacement::for_worker(shoot, worker), machine, version)
        {
            Answer::Runs => {
                self.find_disk_conflict(machine, worker).map_or(Answer::Runs, Answer::Doubtful)
            }
            answer => answer,
        }
    }

    /// Like [`Self::answer_for_pool`], whatever the pool's root disk.
    pub fn answer_for_placement(
        &self,
        pool: PoolPlacement<'_, 't>,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Answer<'t> {
        let matcher = self.matcher;
        let entry = &matcher.versions()[version];
        if matcher.verdict_for(machine, entry, pool.requirements) != PairVerdict::Fits {
            return Answer::Incompatible(self.explain_pool_mismatch(pool, machine, version));
        }
        let image = ImageSelector { matcher, catalog: self.catalog }.select(machine, entry, pool);
        let failures: Vec<_> =
            image.artifact.iter().map(|lookup| Some(&lookup.as_ref().err()?.why)).collect();
        if let Some(failure) = self.find_failure(version, &image.flavor, &failures) {
            return failure;
        }
        let artifact = image.artifact.as_ref().and_then(|lookup| lookup.as_ref().ok());
        let selected = SelectedImage { version, flavor: image.flavor.parts().0, artifact };
        self.find_image_conflict(machine, selected)
            .or_else(|| self.find_controller_conflict(pool, selected))
            .map_or(Answer::Runs, Answer::Doubtful)
    }

    /// Says why the API server rejects a version for a pool.
    fn explain_pool_mismatch(
        &self,
        pool: PoolPlacement<'_, 't>,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Mismatch<'t> {
        if let Some(mismatch) = self.find_mismatch(machine, version) {
            return mismatch;
        }
        let entry = &self.matcher.versions()[version];
        let unmet = self.matcher.list_unmet_requirements(machine, entry, pool.requirements);
        if unmet.is_empty() {
            Mismatch::NoInPlaceUpdates
        } else {
            Mismatch::PoolRequirements(unmet)
        }
    }

    /// Returns the flavor that a machine type gets. If flavors tie, that is the one which has a
    /// provider image, unless several have.
    pub fn find_flavor(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<usize> {
        if let Some(flavor) = self.used_flavor(machine.class, version) {
            return Some(flavor);
        }
        let entry = &self.matcher.versions()[version];
        let (_, tied) = self.matcher.preferred_flavor(machine, entry).parts();
        let first = *tied.first()?;
        let artifact = self.find_artifact(machine.class, version)?;
        let row = self.matcher.encode_flavor(entry, &artifact.capabilities);
        Some(entry.flavors.iter().position(|flavor| *flavor == row).unwrap_or(first))
    }

    /// Like [`Self::answer`], without the cost of explaining an incompatible pair.
    pub fn answer_if_compatible(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<Answer<'t>> {
        self.is_admitted(machine, version).then(|| self.answer_compatible(machine, version))
    }

    pub fn is_admitted(&self, machine: &IndexedMachineType<'_, 't>, version: usize) -> bool {
        self.matcher.verdict(machine, &self.matcher.versions()[version]) == PairVerdict::Fits
    }

    fn answer_compatible(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Answer<'t> {
        let preferred = self.matcher.preferred_flavor(machine, &self.matcher.versions()[version]);
        let failures = self.list_lookup_failures(machine.class, version);
        if let Some(failure) = self.find_failure(version, preferred, &failures) {
            return failure;
        }
        if self.boot_index.is_none() {
            return Answer::Runs;
        }
        let flavor = self.find_flavor(machine, version);
        let artifact = self.find_artifact(machine.class, version);
        let conflict =
            self.find_image_conflict(machine, SelectedImage { version, flavor, artifact });
        conflict.map_or(Answer::Runs, Answer::Doubtful)
    }

    /// Returns the provider image in the first region that has one.
    fn find_artifact(&self, class: MachineClassId, version: usize) -> Option<&Artifact<'t>> {
        self.cell(class, version)?.first_image()
    }

    fn find_mismatch(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<Mismatch<'t>> {
        let matcher = self.matcher;
        let version = &matcher.versions()[version];
        Some(match matcher.verdict(machine, version) {
            PairVerdict::Fits => return None,
            PairVerdict::UnknownArchitecture => Mismatch::UnknownArchitecture,
            PairVerdict::OtherArchitecture => {
                Mismatch::UnlistedArchitecture(machine.architecture.unwrap_or_default())
            }
            PairVerdict::Incompatible if matcher.is_compatible(machine, version) => {
                Mismatch::NoInPlaceUpdates
            }
            PairVerdict::Incompatible
                if version.flavors.is_empty() && !matcher.vocabulary().is_empty() =>
            {
                Mismatch::NoFlavors
            }
            PairVerdict::Incompatible => {
                let reason = matcher.explain_incompatibility(machine, version);
                let required = match (&reason, matcher.demand()) {
                    (Incompatibility::Value { capability, .. }, Some(demand)) => {
                        demand.value(capability)
                    }
                    _ => None,
                };
                Mismatch::Capabilities { reason, required }
            }
        })
    }

    /// Returns the failure, if any, in each class of regions that offers the machine class. If no
    /// region offers it, all of them count.
    fn list_lookup_failures(
        &self,
        class: MachineClassId,
        version: usize,
    ) -> Vec<Option<&NoArtifact>> {
        let Some(cell) = self.cell(class, version) else {
            return Vec::new();
        };
        if cell.outcomes().count() == 1 {
            return cell.outcomes().map(|(_, outcome)| outcome.missing()).collect();
        }
        let mut failures = Vec::new();
        for (regions, outcome) in cell.outcomes() {
            if regions.iter().any(|region| self.is_offered(class, region)) {
                failures.push(outcome.missing());
            }
        }
        if failures.is_empty() {
            failures.extend(cell.outcomes().map(|(_, outcome)| outcome.missing()));
        }
        failures
    }

    /// Decides for a compatible pair. `failures` has an entry for each lookup of a provider image.
    fn find_failure(
        &self,
        version: usize,
        preferred: &SelectionOutcome,
        failures: &[Option<&NoArtifact>],
    ) -> Option<Answer<'t>> {
        if let Some(error) = self.decode_error {
            return Some(Answer::NoImage(MissingImage::Undecodable(error.clone())));
        }
        let (_, tied) = preferred.parts();
        let reasons = failures.iter().flatten().copied();
        let provider_tie = reasons.clone().find_map(|reason| match reason {
            NoArtifact::Ambiguous(flavors) => Some(flavors.len()),
            _ => None,
        });
        // An extension selects among its own flavors, so its result overrules a tie in the profile.
        let is_selected = !failures.is_empty()
            && self.catalog.is_some_and(|catalog| catalog.is_by_flavor() && !catalog.is_direct());
        if provider_tie.is_some() || !tied.is_empty() && !is_selected {
            let tie = self.build_tie(version, tied);
            return Some(Answer::Ambiguous(Tie {
                count: provider_tie.unwrap_or(tie.count),
                ..tie
            }));
        }
        if failures.iter().any(|failure| failure.is_none_or(|why| *why == NoArtifact::Elsewhere)) {
            return None;
        }
        // A region that has some provider images says more than one that has none.
        let reason = reasons.min_by_key(|reason| is_empty_region(reason))?;
        Some(Answer::NoImage(MissingImage::Lookup(reason.without_positions())))
    }

    /// `tied` are indices into the version's flavors.
    pub fn build_tie(&self, version: usize, tied: &[usize]) -> Tie {
        let version = &self.matcher.versions()[version];
        let mut names = Vec::new();
        for name in tied.iter().map(|index| self.matcher.flavor_name(version, *index).to_owned()) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let provider = self.catalog.map(Catalog::provider);
        let webhook = provider.filter(|provider| provider.lookup.judges_shoots);
        Tie { count: tied.len(), names, webhook: webhook.map(|provider| provider.name) }
    }
}

/// Whether a lookup failed because the region has no provider image for any flavor of the version.
fn is_empty_region(reason: &NoArtifact) -> bool {
    match reason {
        NoArtifact::Absent(AbsentEntry::Region { .. }) => true,
        NoArtifact::Incompatible { flavors } => flavors.is_empty(),
        _ => false,
    }
}
