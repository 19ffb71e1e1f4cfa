//! Image and machine type compatibility and flavor selection, shared by `lint`, `match` and
//! `table`. Legacy profiles use the same types but follow the legacy rules.

mod answers;
mod bastion;
mod classes;
mod comparison;
mod default_image;
mod flavor_names;
mod flavors;
mod incompatibility;
mod index;
mod names;
mod projects;
mod query;
mod regions;
mod selector;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use cpcap_base::config::Preview;
use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::{
    Capabilities, CloudProfile, MachineImage, MachineImageVersion, MachineType,
};
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;

use crate::capability::worker::complete_flavor;
use crate::capability::{
    ARCHITECTURE, BitLayout, CapabilityRow, FlavorSelection, SelectionOutcome, Vocabulary,
    WorkerRequirements, choose_flavor, select, select_as_documented,
};

pub use answers::{
    ImageAnswer, MachineGroup, MatchRequest, MatchResults, PairVerdict, QueriedSide, VersionGroup,
    ask,
};
pub use bastion::{
    BastionChoice, BastionChoiceReason, BastionSelection, MachineExclusion, NoBastion,
    VersionExclusion, find_bastion_version, machine_exclusions, select_bastion, version_exclusion,
};
pub(crate) use classes::VersionClassId;
pub use classes::{MachineClass, MachineClassId, VersionClass};
pub use comparison::{CapabilityComparison, ComparedValues, FlavorSide, TieBreak, ValueOrigins};
pub(crate) use default_image::default_image_in;
pub use default_image::{
    DefaultFault, DefaultImageVersion, ImageRequest, VersionPrefix, default_image,
};
pub use flavor_names::NameFormatter;
pub use incompatibility::Incompatibility;
pub use names::{NamePattern, VersionPattern};
pub use projects::{ProjectEntries, Projects};
pub use query::{QueriedKind, Query, ResolvedQuery, UnmatchedName};
pub use regions::regions_without_machine_type;
pub use selector::{CapabilityRequirement, CapabilitySelector};

/// A profile indexed for matching, with per-machine-type and per-version data precomputed.
#[derive(Debug)]
pub struct Matcher<'a, 't> {
    profile: &'a CloudProfile<'t>,
    vocabulary: Vocabulary<'t>,
    layout: BitLayout<'t>,
    machines: Vec<IndexedMachineType<'a, 't>>,
    versions: Vec<IndexedImageVersion<'a, 't>>,
    /// One representative of each machine type class, as an index into `machines`.
    machine_classes: Vec<usize>,
    /// Many rules ask for these.
    usable_members: OnceLock<classes::ClassMembers>,
    unusable_members: OnceLock<classes::ClassMembers>,
    /// The unexpired versions of each class, by the time that was asked for.
    unexpired_members: Memo<Time, classes::ClassMembers>,
    /// One representative of each version class, as an index into `versions`.
    version_classes: Vec<usize>,
    /// Match results by version class, then machine type class. Computed lazily, because a run may
    /// need only a few versions.
    results: Vec<OnceLock<Vec<PairCompatibility>>>,
    /// Match results by worker requirement index, then version class. Empty unless the preview is
    /// enabled.
    worker_results: Vec<Vec<OnceLock<Vec<PairCompatibility>>>>,
    /// The worker pool requirements applied to all queries, if any.
    demand: Option<WorkerRequirements>,
    flavor_names: OnceLock<flavor_names::FlavorNames>,
    projects: Option<Projects<'a, 't>>,
}

/// A machine type of a profile, prepared for comparison.
#[derive(Clone, Debug)]
pub struct IndexedMachineType<'a, 't> {
    /// The profile entry.
    pub machine_type: &'a MachineType<'t>,
    /// The 1-based occurrence number among machine types with this name.
    pub nth: usize,
    /// Its capabilities after defaulting.
    pub row: Arc<CapabilityRow<'t>>,
    /// The architecture, if it can be determined.
    pub architecture: Option<&'t str>,
    /// The equivalence class. Machine types in one class have identical match results.
    pub class: MachineClassId,
    /// The flags are copied, so that a scan of the list need not load every entry.
    is_usable: bool,
    is_inherited: bool,
}

impl IndexedMachineType<'_, '_> {
    /// Whether Shoots may use the machine type.
    pub fn is_usable(&self) -> bool {
        self.is_usable
    }

    /// Whether a NamespacedCloudProfile has it from its parent.
    pub fn is_inherited(&self) -> bool {
        self.is_inherited
    }
}

/// A version of an image.
#[derive(Clone, Debug)]
pub struct IndexedImageVersion<'a, 't> {
    /// The image that the version belongs to.
    pub image: &'a MachineImage<'t>,
    /// The image's index in the profile.
    pub image_index: usize,
    /// The profile entry.
    pub version: &'a MachineImageVersion<'t>,
    /// The version's index in the image.
    pub version_index: usize,
    /// The 1-based occurrence number among entries with this image name and version.
    pub nth: usize,
    /// Its flavors after defaulting.
    pub flavors: Arc<[CapabilityRow<'t>]>,
    /// The architectures that the version supports.
    pub architectures: Arc<[&'t str]>,
    /// The equivalence class. Versions in one class have the same flavors in the same order, or the
    /// same architectures in the legacy format.
    pub class: VersionClassId,
}

impl IndexedImageVersion<'_, '_> {
    pub(crate) fn supports_in_place_updates(&self) -> bool {
        let updates = self.version.in_place_updates.as_ref();
        updates.is_some_and(|updates| updates.supported.value == Some(true))
    }

    /// Whether a pool needs `inPlaceUpdates`, which the version lacks. No flavor makes up for that.
    pub(crate) fn refuses_update_strategy(&self, demand: Option<WorkerRequirements>) -> bool {
        demand.is_some_and(|demand| demand.in_place) && !self.supports_in_place_updates()
    }
}

/// The match result for a machine type and an image version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairCompatibility {
    /// Whether the version has a compatible flavor or no flavors at all.
    pub compatible: bool,
    /// The selected flavor, or `Nothing` if there is no compatible flavor.
    pub selected: SelectionOutcome,
    /// The flavor that the operator guide's algorithm would select.
    pub documented: SelectionOutcome,
}

/// The detailed explanation of a match result.
#[derive(Clone, Debug)]
pub struct MatchExplanation<'t> {
    /// The conflicts of each flavor, empty if it is compatible. A legacy version or a version
    /// without flavors has a single entry.
    pub flavors: Vec<Vec<CapabilityConflict<'t>>>,
    /// The flavor selection steps.
    pub selection: FlavorSelection<'t>,
}

/// A capability in which a machine type and a flavor have no value in common.
#[derive(Clone, Debug, PartialEq)]
pub struct CapabilityConflict<'t> {
    /// The name of the capability.
    pub capability: &'t str,
    /// The values of the machine type.
    pub machine: CapabilityValues<'t>,
    /// The values of the flavor.
    pub flavor: CapabilityValues<'t>,
    /// The value required by the worker pool, if any.
    pub worker: Option<&'static str>,
}

/// The values that one side has for a capability.
#[derive(Clone, Debug, PartialEq)]
pub struct CapabilityValues<'t> {
    /// The values in source order.
    pub values: Vec<&'t str>,
    /// Whether the values are explicit, defaulted or converted.
    pub origin: ValuesOrigin,
    /// The span of the list, or of the definition that supplied the default.
    pub span: Span,
}

/// Where the values of a capability come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ValuesOrigin {
    /// Set explicitly in the profile.
    Written,
    /// Defaulted to all defined values, or to the default architecture in the legacy format.
    Defaulted,
    /// Converted from legacy architectures during the migration to capabilities.
    Converted,
}

/// Records an occurrence of `name` and returns the updated count.
pub fn count_occurrence<K: Ord>(counts: &mut BTreeMap<K, usize>, name: K) -> usize {
    let number = counts.entry(name).or_default();
    *number += 1;
    *number
}

impl<'a, 't> Matcher<'a, 't> {
    /// Indexes a profile for worker pool queries. Its definitions must include the worker
    /// capabilities.
    #[must_use]
    #[doc(hidden)]
    pub fn with_workers(profile: &'a CloudProfile<'t>) -> Self {
        let mut matcher = Self::new(profile);
        matcher.worker_results = (0..WorkerRequirements::COUNT)
            .map(|_| empty_cache(matcher.version_classes.len()))
            .collect();
        matcher
    }

    /// Applies a worker pool's requirements to all subsequent queries.
    #[must_use]
    #[doc(hidden)]
    pub fn with_requirements(mut self, demand: Option<WorkerRequirements>) -> Self {
        if let Some(demand) = demand {
            let required = self.layout.machine_row(&demand.capabilities());
            for machine in &mut self.machines {
                machine.row = machine.row.common(&required).into();
            }
            self.results = empty_cache(self.version_classes.len());
            self.demand = Some(demand);
        }
        self
    }

    /// Returns the underlying profile.
    #[must_use]
    pub fn profile(&self) -> &'a CloudProfile<'t> {
        self.profile
    }

    /// Returns the capability definitions, which are empty for a legacy profile.
    #[must_use]
    #[doc(hidden)]
    pub fn vocabulary(&self) -> &Vocabulary<'t> {
        &self.vocabulary
    }

    /// The worker pool requirements applied to all queries, if any.
    #[must_use]
    #[doc(hidden)]
    pub fn demand(&self) -> Option<WorkerRequirements> {
        self.demand
    }

    /// The previews that the profile was indexed for.
    #[doc(hidden)]
    pub fn preview(&self) -> Preview {
        Preview { worker_capabilities: !self.worker_results.is_empty() }
    }

    /// The layout of the rows.
    #[must_use]
    #[doc(hidden)]
    pub fn layout(&self) -> &BitLayout<'t> {
        &self.layout
    }

    /// Encodes a flavor of `version`.
    #[doc(hidden)]
    pub fn encode_flavor(
        &self,
        version: &IndexedImageVersion<'_, '_>,
        flavor: &Capabilities<'t>,
    ) -> CapabilityRow<'t> {
        self.layout.row(&complete_flavor(&self.vocabulary, version.version, flavor))
    }

    /// Returns the machine types in profile order.
    #[must_use]
    pub fn machines(&self) -> &[IndexedMachineType<'a, 't>] {
        &self.machines
    }

    /// Returns the position of the first machine type with a name.
    #[doc(hidden)]
    pub fn find_machine(&self, name: &str) -> Option<usize> {
        self.profile.machine_types.position(name)
    }

    /// Like [`Self::find_machine`], but faster if the machine type is at `position`, as most are in
    /// another revision.
    #[doc(hidden)]
    pub fn find_machine_near(&self, position: usize, name: &str) -> Option<usize> {
        match self.machines.get(position) {
            Some(machine) if machine.nth == 1 && *machine.machine_type.name == name => {
                Some(position)
            }
            _ => self.find_machine(name),
        }
    }

    /// Returns the image versions in profile order.
    #[must_use]
    pub fn versions(&self) -> &[IndexedImageVersion<'a, 't>] {
        &self.versions
    }

    /// Returns the index range of an image's versions in `versions`.
    #[must_use]
    pub fn range_of(&self, image: usize) -> Range<usize> {
        let start = self.versions.partition_point(|version| version.image_index < image);
        let end = self.versions.partition_point(|version| version.image_index <= image);
        start..end
    }

    /// Returns the number of machine type classes.
    #[must_use]
    #[doc(hidden)]
    pub fn machine_classes(&self) -> usize {
        self.machine_classes.len()
    }

    /// Returns the number of version classes.
    #[must_use]
    #[doc(hidden)]
    pub fn version_classes(&self) -> usize {
        self.version_classes.len()
    }

    /// Matches a machine type against an image version.
    #[must_use]
    pub fn answer(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
    ) -> &PairCompatibility {
        self.answer_of_classes(machine.class, version.class)
    }

    /// Whether a machine type has a flavor in a version, in whichever region.
    #[doc(hidden)]
    pub fn is_compatible(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
    ) -> bool {
        self.answer_of_classes(machine.class, version.class).compatible
    }

    /// The flavor that a machine type gets if every flavor has a provider image. What it gets in a
    /// region is `FlavorMap::used_flavor`.
    #[doc(hidden)]
    pub fn preferred_flavor(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
    ) -> &SelectionOutcome {
        &self.answer_of_classes(machine.class, version.class).selected
    }

    /// Matches a machine type class against a version class.
    #[must_use]
    #[doc(hidden)]
    pub fn answer_of_classes(
        &self,
        machine: MachineClassId,
        version: VersionClassId,
    ) -> &PairCompatibility {
        &self.results[version.0].get_or_init(|| self.compute_results(version))[machine.0]
    }

    /// Matches every machine type class against a version class.
    fn compute_results(&self, version_class: VersionClassId) -> Vec<PairCompatibility> {
        let version = &self.versions[self.version_classes[version_class.0]];
        let mut results = Vec::with_capacity(self.machine_classes.len());
        for &index in &self.machine_classes {
            let machine = &self.machines[index];
            results.push(self.compute_compatibility(&machine.row, machine, version, self.demand));
        }
        results
    }

    /// Matches a pair for a worker pool. Pool requirements apply only in the worker capabilities
    /// preview.
    #[must_use]
    #[doc(hidden)]
    pub fn answer_for(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
        demand: WorkerRequirements,
    ) -> &PairCompatibility {
        let Some(cached) = self.worker_results.get(demand.number()) else {
            return self.answer_of_classes(machine.class, version.class);
        };
        let results = cached[version.class.0]
            .get_or_init(|| self.compute_pool_results(version.class, demand));
        &results[machine.class.0]
    }

    /// Like [`Self::compute_results`], with each machine type narrowed to a pool's requirements.
    fn compute_pool_results(
        &self,
        version_class: VersionClassId,
        demand: WorkerRequirements,
    ) -> Vec<PairCompatibility> {
        let required = self.layout.machine_row(&demand.capabilities());
        let version = &self.versions[self.version_classes[version_class.0]];
        let mut results = Vec::with_capacity(self.machine_classes.len());
        for &index in &self.machine_classes {
            let machine = &self.machines[index];
            let row = machine.row.common(&required);
            results.push(self.compute_compatibility(&row, machine, version, Some(demand)));
        }
        results
    }

    /// Explains a match result.
    #[must_use]
    #[doc(hidden)]
    pub fn reasons(
        &self,
        machine: &IndexedMachineType<'a, 't>,
        version: &IndexedImageVersion<'a, 't>,
    ) -> MatchExplanation<'t> {
        self.explain_row(&machine.row, machine, version, self.demand)
    }

    /// Explains a match result for a worker pool.
    #[must_use]
    #[doc(hidden)]
    pub fn reasons_for(
        &self,
        machine: &IndexedMachineType<'a, 't>,
        version: &IndexedImageVersion<'a, 't>,
        demand: WorkerRequirements,
    ) -> MatchExplanation<'t> {
        if self.worker_results.is_empty() {
            return self.reasons(machine, version);
        }
        let row = machine.row.common(&self.layout.machine_row(&demand.capabilities()));
        self.explain_row(&row, machine, version, Some(demand))
    }

    fn explain_row(
        &self,
        row: &CapabilityRow<'t>,
        machine: &IndexedMachineType<'a, 't>,
        version: &IndexedImageVersion<'a, 't>,
        demand: Option<WorkerRequirements>,
    ) -> MatchExplanation<'t> {
        let selection = select(&self.layout, row, &version.flavors);
        let mut flavors = Vec::with_capacity(version.flavors.len().max(1));
        if self.vocabulary.is_empty() || version.flavors.is_empty() && demand.is_none() {
            if self.is_compatible(machine, version) {
                flavors.push(Vec::new());
            } else {
                flavors.push(vec![self.legacy_conflict(machine, version)]);
            }
        } else if version.flavors.is_empty() {
            let defaults = Capabilities::new();
            let clashes = self.layout.clashes(&[row, &self.encode_flavor(version, &defaults)]);
            flavors.push(self.describe_clashes(&clashes, machine, &defaults, demand));
        } else {
            let written = &version.version.capability_flavors;
            for (flavor, flavor_row) in written.iter().zip(version.flavors.iter()) {
                let clashes = self.layout.clashes(&[row, flavor_row]);
                flavors.push(self.describe_clashes(
                    &clashes,
                    machine,
                    &flavor.capabilities,
                    demand,
                ));
            }
        }
        MatchExplanation { flavors, selection }
    }

    /// Returns the values that each side has for the capabilities at the indices in `clashes`.
    fn describe_clashes(
        &self,
        clashes: &[usize],
        machine: &IndexedMachineType<'a, 't>,
        flavor: &Capabilities<'t>,
        demand: Option<WorkerRequirements>,
    ) -> Vec<CapabilityConflict<'t>> {
        clashes
            .iter()
            .map(|index| self.layout.name(*index))
            .map(|capability| CapabilityConflict {
                capability,
                machine: self.values(&machine.machine_type.capabilities, capability),
                flavor: self.flavor_values(flavor, capability),
                worker: demand.and_then(|demand| demand.value(capability)),
            })
            .collect()
    }

    /// Returns a capability's defaulted values and their origin.
    #[must_use]
    #[doc(hidden)]
    pub fn values(
        &self,
        capabilities: &Capabilities<'t>,
        capability: &str,
    ) -> CapabilityValues<'t> {
        let written = capabilities.iter().find(|entry| *entry.name == capability);
        let (values, origin, span) = match written {
            Some(written) => {
                let span = match written.values.first().zip(written.values.last()) {
                    Some((first, last)) => first.span.to(last.span),
                    None => written.name.span,
                };
                (written.values.as_slice(), ValuesOrigin::Written, span)
            }
            None => {
                let definition = self.vocabulary.get(capability);
                let values = definition.map_or(&[][..], |definition| &definition.values);
                let span = definition.map_or_else(Span::default, |definition| definition.name.span);
                (values, ValuesOrigin::Defaulted, span)
            }
        };
        CapabilityValues { values: values.iter().map(|value| value.value).collect(), origin, span }
    }

    /// Returns a flavor's values and their origin, applying any flavor-specific default.
    #[must_use]
    #[doc(hidden)]
    pub fn flavor_values(
        &self,
        capabilities: &Capabilities<'t>,
        capability: &str,
    ) -> CapabilityValues<'t> {
        let mut values = self.values(capabilities, capability);
        if let (ValuesOrigin::Defaulted, Some(default)) =
            (values.origin, self.by_default(capability))
        {
            values.values = vec![default];
            // The default is a single value rather than all values, so treat it as explicit.
            values.origin = ValuesOrigin::Written;
        }
        values
    }

    /// Returns the capability's flavor-specific default, if it has one.
    pub(crate) fn by_default(&self, capability: &str) -> Option<&'static str> {
        self.vocabulary.get(capability)?.by_default
    }

    /// Checks for an architecture conflict, the only kind in the legacy format.
    fn legacy_conflict(
        &self,
        machine: &IndexedMachineType<'a, 't>,
        version: &IndexedImageVersion<'a, 't>,
    ) -> CapabilityConflict<'t> {
        let written = machine.machine_type.architecture;
        CapabilityConflict {
            capability: ARCHITECTURE,
            machine: CapabilityValues {
                values: machine.architecture.into_iter().collect(),
                origin: ValuesOrigin::Written,
                span: written.span,
            },
            flavor: CapabilityValues {
                values: version.architectures.to_vec(),
                origin: ValuesOrigin::Written,
                span: version.version.architectures.span,
            },
            worker: None,
        }
    }

    /// `row` is the intersection of the machine type's and the worker pool's capabilities.
    fn compute_compatibility(
        &self,
        row: &CapabilityRow<'t>,
        machine: &IndexedMachineType<'a, 't>,
        version: &IndexedImageVersion<'a, 't>,
        demand: Option<WorkerRequirements>,
    ) -> PairCompatibility {
        let flavors = &version.flavors;
        if self.vocabulary.is_empty() {
            let compatible =
                machine.architecture.is_some_and(|name| version.architectures.contains(&name));
            return PairCompatibility {
                compatible,
                selected: SelectionOutcome::Nothing,
                documented: SelectionOutcome::Nothing,
            };
        }
        let selected = choose_flavor(&self.layout, row, flavors);
        let compatible = if flavors.is_empty() {
            // A version without flavors is compatible with every machine type, but offers only the
            // default worker capabilities.
            demand.is_none()
                || self.layout.compatible(row, &self.encode_flavor(version, &Capabilities::new()))
        } else {
            selected != SelectionOutcome::Nothing
        };
        PairCompatibility {
            compatible,
            selected,
            documented: select_as_documented(&self.layout, row, flavors),
        }
    }
}

fn empty_cache(versions: usize) -> Vec<OnceLock<Vec<PairCompatibility>>> {
    (0..versions).map(|_| OnceLock::new()).collect()
}
