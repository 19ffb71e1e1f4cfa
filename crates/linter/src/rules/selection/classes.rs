//! The part of the flavor map that the selection rules check: the usable machine types and the
//! versions that have not expired, as far as the profile is valid.

use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::PathStep;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{
    ARCHITECTURE, ARCHITECTURES, CapabilityRow, SelectionOutcome, architecture,
};
use cpcap_gardener::matching::{
    self, IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher,
};

use crate::rules::{FindingBuilder, ProfileView};

/// The budget of capability comparisons, after which the remaining version classes are skipped.
/// Realistic profiles stay far below it.
const MAX_COMPARISONS: usize = 50_000_000;

/// The equivalence classes of a profile's machine types and versions.
pub(super) struct ProfileClasses<'a> {
    pub(super) matcher: &'a Matcher<'a, 'a>,
    machines: Vec<MachineClass<'a>>,
    versions: Vec<VersionClass<'a>>,
    unusable: Vec<&'a IndexedMachineType<'a, 'a>>,
    complete: bool,
}

pub(super) type MachineClass<'a> = matching::MachineClass<'a, 'a>;
pub(super) type VersionClass<'a> = matching::VersionClass<'a, 'a>;

impl<'a> ProfileClasses<'a> {
    /// Builds the classes of a profile with capability definitions. Returns `None` if an
    /// architecture is missing or unknown, or if relevant fields are undecodable, since such a
    /// profile cannot be stored.
    pub(super) fn with_vocabulary(view: &ProfileView<'a>) -> Option<Self> {
        if !view.vocabulary.is_empty() && has_known_architectures(view) && is_readable(view) {
            Self::new(view)
        } else {
            None
        }
    }

    /// Builds the classes of any profile.
    pub(super) fn new(view: &ProfileView<'a>) -> Option<Self> {
        let matcher = view.matcher?;
        let machines = matcher.list_usable_classes();
        let unusable = matcher.list_unusable_classes();
        let mut versions = matcher.list_unexpired_classes(view.settings.now);
        let count = versions.len();
        // The API server rejects such a flavor, so it says nothing about the others.
        versions.retain(|class| !architecture::has_several_in_flavor(class.first.version));
        let mut comparisons = 0usize;
        let per_flavor =
            matcher.machine_classes().saturating_mul(matcher.layout().capabilities().max(1));
        versions.retain(|class| {
            comparisons = comparisons
                .saturating_add(per_flavor.saturating_mul(class.first.flavors.len() + 1));
            comparisons <= MAX_COMPARISONS
        });
        let complete = versions.len() == count;
        Some(Self {
            matcher,
            machines,
            versions,
            unusable: unusable.into_iter().map(|class| class.first).collect(),
            complete,
        })
    }

    /// Like [`Self::with_vocabulary`], without the versions that use worker capabilities. Their
    /// selection does not depend on the machine type alone.
    pub(super) fn without_workers(view: &ProfileView<'a>) -> Option<Self> {
        let mut classes = Self::with_vocabulary(view)?;
        if view.settings.preview.worker_capabilities {
            let vocabulary = classes.matcher.vocabulary();
            let is_worker_capability = |capability: &Capability<'_>| {
                let definition = vocabulary.get(*capability.name);
                definition.is_some_and(|definition| definition.by_default.is_some())
            };
            let count = classes.versions.len();
            classes.versions.retain(|class| {
                !class
                    .first
                    .version
                    .capability_flavors
                    .iter()
                    .any(|flavor| flavor.capabilities.iter().any(is_worker_capability))
            });
            classes.complete &= classes.versions.len() == count;
        }
        Some(classes)
    }

    pub(super) fn machines(&self) -> &[MachineClass<'a>] {
        &self.machines
    }

    /// One representative of each class of unusable machine types.
    pub(super) fn unusable(&self) -> &[&'a IndexedMachineType<'a, 'a>] {
        &self.unusable
    }

    /// The versions that are not expired.
    pub(super) fn versions(&self) -> &[VersionClass<'a>] {
        &self.versions
    }

    /// Whether all versions are covered, as required for claims that no version matches.
    pub(super) fn are_complete(&self) -> bool {
        self.complete
    }

    /// The usable machine types of these classes, in the order of their definitions.
    pub(super) fn machines_of(
        &self,
        classes: &[MachineClassId],
    ) -> Vec<&'a IndexedMachineType<'a, 'a>> {
        let mut machines = self.matcher.list_usable_members(classes);
        machines.stable_sort_by_key(|machine| machine.machine_type.at);
        machines
    }

    /// The selection result for a machine class and a version class.
    pub(super) fn selected(
        &self,
        machine: &MachineClass<'_>,
        version: &VersionClass<'_>,
    ) -> &'a SelectionOutcome {
        &self.matcher.answer_of_classes(machine.id, version.id).selected
    }

    /// Whether a machine class is compatible with any flavor of a version class.
    pub(super) fn are_compatible(
        &self,
        machine: &MachineClass<'_>,
        version: &VersionClass<'_>,
    ) -> bool {
        let matcher = self.matcher;
        matcher.answer_of_classes(machine.id, version.id).compatible
    }

    /// Labels the definition of a capability.
    pub(super) fn label_definition(
        &self,
        report: FindingBuilder,
        capability: &str,
    ) -> FindingBuilder {
        let definition = self.matcher.vocabulary().get(capability);
        let span = definition.map(|definition| definition.name.span);
        report.maybe_also(span, "the capability is defined here")
    }

    /// Whether a machine type is compatible with a flavor.
    pub(super) fn is_compatible(
        &self,
        machine: &IndexedMachineType<'_, 'a>,
        flavor: &CapabilityRow<'a>,
    ) -> bool {
        self.matcher.layout().compatible(&machine.row, flavor)
    }

    /// Whether an incompatibility is caused only by invalid value lists, which are reported
    /// separately.
    pub(super) fn may_be_compatible(
        &self,
        machine: &IndexedMachineType<'_, 'a>,
        version: &IndexedImageVersion<'_, 'a>,
        flavor: usize,
    ) -> bool {
        let Some((row, written)) =
            version.flavors.get(flavor).zip(version.version.capability_flavors.get(flavor))
        else {
            return false;
        };
        let sides = [&machine.machine_type.capabilities.value, &written.capabilities];
        let is_invalid = |name: &str| {
            let mut lists = sides
                .iter()
                .flat_map(|side| side.iter())
                .filter(|capability| *capability.name == name);
            lists.any(|capability| !self.is_valid(std::slice::from_ref(capability)))
        };
        let layout = self.matcher.layout();
        !sides.iter().all(|side| self.is_valid(side))
            && layout
                .clashes(&[&machine.row, row])
                .into_iter()
                .all(|clash| is_invalid(layout.name(clash)))
    }

    /// Whether all capabilities and values are defined and no list is empty. Other rules report
    /// violations, so their consequences are skipped.
    pub(super) fn is_valid(&self, capabilities: &[Capability<'_>]) -> bool {
        capabilities.iter().all(|capability| {
            self.matcher.vocabulary().get(*capability.name).is_some_and(|definition| {
                !capability.values.is_empty()
                    && capability.values.iter().all(|value| definition.has(value.value))
            })
        })
    }

    /// Whether a flavor's capabilities are valid, including an architecture if several are defined.
    pub(super) fn is_valid_flavor(
        &self,
        version: &IndexedImageVersion<'_, '_>,
        flavor: usize,
    ) -> bool {
        version.version.capability_flavors.get(flavor).is_some_and(|flavor| {
            let has_architecture =
                flavor.capabilities.iter().any(|capability| *capability.name == ARCHITECTURE);
            self.is_valid(&flavor.capabilities)
                && (has_architecture || self.matcher.vocabulary().architectures().len() < 2)
        })
    }
}

/// Returns the current classification of a version.
pub(super) fn classify_version<'t>(
    view: &ProfileView<'_>,
    version: &IndexedImageVersion<'_, 't>,
) -> CurrentClassification<'t> {
    let version = &version.version.expirable;
    version.classification_at(view.settings.now)
}

/// Whether all architectures are supported, and the capability definitions, if any, include some.
/// Other rules report violations.
pub(super) fn has_known_architectures(view: &ProfileView<'_>) -> bool {
    let profile = view.profile;
    let vocabulary = view.vocabulary.architectures();
    let machine_architectures = profile
        .machine_types
        .list_distinct()
        .into_iter()
        .filter_map(|machine| *machine.architecture);
    let versions = profile.machine_images.iter().flat_map(|image| image.versions.list_distinct());
    let version_architectures =
        versions.flat_map(|version| version.architectures.iter()).map(|name| name.value);
    (view.vocabulary.is_empty() || !vocabulary.is_empty())
        && vocabulary
            .iter()
            .map(|name| name.value)
            .chain(machine_architectures)
            .chain(version_architectures)
            .all(|name| ARCHITECTURES.contains(&name))
}

/// Whether the capability definitions, flavors and machine type capabilities were decoded.
pub(super) fn is_readable(view: &ProfileView<'_>) -> bool {
    const COMPARED: [&str; 3] = ["machineCapabilities", "capabilityFlavors", "capabilities"];
    !view.item.shape.iter().any(|problem| {
        let names = || problem.field.steps().iter().filter_map(PathStep::name);
        names().any(|name| COMPARED.contains(&name))
            && !names().any(|name| name == "providerConfig")
    })
}
