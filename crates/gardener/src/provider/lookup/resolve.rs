//! Selects the image reference for a machine type. Provider flavors are selected by the same
//! algorithm as those in `spec.machineImages`.

use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::cursor::Spanned;

use crate::capability::{
    ARCHITECTURE, CapabilityRow, SelectionOutcome, WorkerRequirements, choose_flavor, worker,
};
use crate::merge::architecture_only;
use crate::provider::lookup::{
    Artifact, Catalog, FlavorCandidate, LookupStrategy, MissingArtifact, NoArtifact,
};

impl<'a, 't> Catalog<'a, 't> {
    /// Resolves an image version for a machine type name, region and worker pool architecture.
    ///
    /// # Errors
    /// Fails if no image reference can be resolved.
    pub fn find(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &str,
        architecture: &'t str,
    ) -> Result<Artifact<'t>, NoArtifact> {
        let machine_type = self.core.machine_types.find(machine_type);
        let row = || Some(self.machine_row(machine_type?, architecture));
        self.resolve(image, version, region, architecture, row)
    }

    /// Resolves an image version for a worker pool. Its requirements apply only if worker
    /// capabilities are defined.
    ///
    /// # Errors
    /// Returns the lookup error and its effect on admission.
    pub fn find_for(
        &self,
        (image, version): (&str, &str),
        region: &str,
        machine_type: &str,
        architecture: &'t str,
        demand: WorkerRequirements,
    ) -> Result<Artifact<'t>, MissingArtifact> {
        let machine_type = self.core.machine_types.find(machine_type);
        let row = || Some(self.row_with_requirements(machine_type?, architecture, Some(demand)));
        self.resolve(image, version, region, architecture, row)
            .and_then(Artifact::require_reference)
            .map_err(|error| MissingArtifact::new(error, self.provider))
    }

    /// Resolves an image version for one of the profile's machine types.
    ///
    /// # Errors
    /// Fails if no image reference can be resolved.
    pub(crate) fn for_machine_type(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> Result<Artifact<'t>, NoArtifact> {
        let row = || Some(self.machine_row(machine_type, architecture));
        self.resolve(image, version, region, architecture, row)
            .and_then(Artifact::require_reference)
    }

    /// Implements all lookups. `machine_row` encodes the machine type, or returns `None` if it is
    /// not in the profile.
    fn resolve(
        &self,
        image: &str,
        version: &str,
        region: &str,
        architecture: &str,
        machine_row: impl FnOnce() -> Option<CapabilityRow<'t>>,
    ) -> Result<Artifact<'t>, NoArtifact> {
        if let Some(result) = self.lookup_without_flavors(image, version, region, architecture) {
            return result.map(|candidate| self.artifact_without_flavors(&candidate));
        }
        let machine = machine_row().ok_or(NoArtifact::UnknownMachineType)?;
        let candidates = self.candidates(image, version, region).map_err(NoArtifact::Absent)?;
        let rows = self.encode_candidates(image, version, &candidates);
        let outcome = choose_flavor(&self.layout, &machine, &rows);
        let selected = self.resolve_outcome(&candidates, &rows, &machine, &outcome)?;
        Ok(self.artifact(selected))
    }

    pub(super) fn encode_candidates(
        &self,
        image: &str,
        version: &str,
        candidates: &[FlavorCandidate<'_, 't>],
    ) -> Vec<CapabilityRow<'t>> {
        let entry = if worker::is_enabled(&self.vocabulary)
            && let Some(image) = self.core.machine_images.iter().find(|entry| *entry.name == image)
        {
            image.versions.iter().find(|entry| *entry.version() == version)
        } else {
            None
        };
        let encode = |flavor: &FlavorCandidate<'_, 't>| match entry {
            Some(entry) => self.layout.row(&worker::complete_flavor(
                &self.vocabulary,
                entry,
                &flavor.capabilities,
            )),
            None => self.row(flavor),
        };
        candidates.iter().map(encode).collect()
    }

    /// Performs a lookup that is independent of the machine type, because the provider has no
    /// flavors or uses the first match for this profile. Returns `None` if flavor selection is
    /// required.
    pub(crate) fn lookup_without_flavors(
        &self,
        image: &str,
        version: &str,
        region: &str,
        architecture: &str,
    ) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
        let result = match self.provider.lookup.way {
            LookupStrategy::Elsewhere => Some(Err(NoArtifact::Elsewhere)),
            LookupStrategy::Entries(find) => {
                let entries: Vec<_> = self.entries(image, version).flatten().collect();
                find(&entries, region, architecture)
            }
            LookupStrategy::Flavors => {
                let direct = self.direct_lookup()?;
                let mut entries = self.entries(image, version).flatten();
                entries.find_map(|entry| direct(entry, region)).map(Ok)
            }
        };
        let absent = || Err(NoArtifact::Absent(self.absent(image, version)));
        Some(result.unwrap_or_else(absent))
    }

    /// Like [`Artifact::require_reference`].
    pub(super) fn require_reference<'c>(
        &self,
        candidate: &'c FlavorCandidate<'a, 't>,
    ) -> Result<&'c FlavorCandidate<'a, 't>, NoArtifact> {
        // This case is asked for every region, and needs no list of names.
        if candidate.region.is_none_or(|region| region.reference.is_empty()) {
            self.artifact_without_flavors(candidate).require_reference()?;
        }
        Ok(candidate)
    }

    /// Converts a result of [`Self::lookup_without_flavors`] to an image reference, ignoring its
    /// capabilities.
    pub(crate) fn artifact_without_flavors(
        &self,
        candidate: &FlavorCandidate<'_, 't>,
    ) -> Artifact<'t> {
        Artifact {
            fields: self.names(candidate),
            skip_marketplace_agreement: candidate.skip_marketplace_agreement,
            capabilities: Vec::new(),
            flavor: candidate.flavor,
            at: candidate.at,
        }
    }

    /// Encodes a machine type's capabilities, using the pool's architecture as a fallback.
    pub(crate) fn machine_row(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> CapabilityRow<'t> {
        self.row_with_requirements(machine_type, architecture, self.requirements)
    }

    /// Encodes the capabilities that both a machine type and a worker pool allow.
    fn row_with_requirements(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
        demand: Option<WorkerRequirements>,
    ) -> CapabilityRow<'t> {
        let row = self.completed_row(machine_type, architecture);
        match demand {
            Some(demand) => row.common(&self.layout.machine_row(&demand.capabilities())),
            None => row,
        }
    }

    fn completed_row(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> CapabilityRow<'t> {
        let written = &machine_type.capabilities;
        if !self.provider.lookup.completes_machine_types
            || written.iter().any(|capability| *capability.name == ARCHITECTURE)
        {
            return self.layout.machine_row(written);
        }
        let value = match self.vocabulary.architectures() {
            [single] => *single,
            _ => Spanned::new(architecture, machine_type.at),
        };
        let mut completed = written.value.clone();
        completed.push(architecture_only(value));
        self.layout.machine_row(&completed)
    }

    /// Converts a selection result to the selected candidate or a lookup error.
    pub(super) fn resolve_outcome<'c>(
        &self,
        candidates: &'c [FlavorCandidate<'a, 't>],
        rows: &[CapabilityRow<'t>],
        machine: &CapabilityRow<'t>,
        outcome: &SelectionOutcome,
    ) -> Result<&'c FlavorCandidate<'a, 't>, NoArtifact> {
        let selected = match outcome {
            SelectionOutcome::One(index) => &candidates[*index],
            SelectionOutcome::Ambiguous(indices) => {
                let spans = indices.iter().map(|index| candidates[*index].at);
                return Err(NoArtifact::Ambiguous(spans.collect()));
            }
            SelectionOutcome::Nothing => {
                let conflicts = rows.iter().map(|row| {
                    self.layout
                        .clashes(&[machine, row])
                        .into_iter()
                        .map(|index| self.layout.name(index).to_owned())
                        .collect()
                });
                let spans = candidates.iter().map(|candidate| candidate.at);
                let flavors = spans.zip(conflicts).collect();
                return Err(NoArtifact::Incompatible { flavors });
            }
        };
        let has_architecture = selected
            .capabilities
            .iter()
            .any(|capability| *capability.name == ARCHITECTURE && !capability.values.is_empty());
        if self.provider.lookup.needs_architecture && !self.is_for_bastion && !has_architecture {
            return Err(NoArtifact::NoArchitecture(selected.at));
        }
        let has_no_reference = || self.names(selected).iter().all(|(_, value)| value.is_empty());
        if self.provider.lookup.needs_name && has_no_reference() {
            Err(NoArtifact::Nameless(selected.at))
        } else {
            Ok(selected)
        }
    }

    /// Returns a flavor's reference fields and their values.
    pub(crate) fn names(
        &self,
        candidate: &FlavorCandidate<'_, 't>,
    ) -> Vec<(&'static str, Spanned<&'t str>)> {
        let fields = &self.provider.fields;
        match (candidate.region, fields.in_region, fields.references) {
            // An empty reference is ignored if there is a fallback.
            (Some(region), Some(field), references)
                if references.is_empty() || !region.reference.is_empty() =>
            {
                vec![(field, region.reference)]
            }
            (_, _, [field]) if candidate.references.is_empty() => {
                vec![(*field, Spanned::new("", candidate.at))]
            }
            _ => candidate
                .references
                .iter()
                .map(|reference| (reference.field, reference.value))
                .collect(),
        }
    }

    /// Builds the image reference of a flavor.
    pub(crate) fn artifact(&self, candidate: &FlavorCandidate<'_, 't>) -> Artifact<'t> {
        let capabilities = candidate.capabilities.clone().into_owned();
        Artifact { capabilities, ..self.artifact_without_flavors(candidate) }
    }
}
