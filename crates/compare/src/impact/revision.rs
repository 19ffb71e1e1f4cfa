//! One revision of a profile, prepared for comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use cpcap_analysis::forecast::{FlavorValues, sort_capabilities};
use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::flavors::describe_incompatibility;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::{
    CloudProfile, ExpirableVersion, MachineImageVersion, MachineType,
};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Place, Span};
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::flavor_map::{Answer, Mismatch};
use cpcap_gardener::image_selection::ImageSelector;
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::matching::{
    Incompatibility, IndexedImageVersion, MachineClassId, Matcher, PairVerdict,
};
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::shoot::ProfileCatalog;

use crate::impact::{ChangeValue, ImpactCause, ProfileOutline};

/// One revision of a profile, with indexes for lookups by name.
#[derive(Debug)]
pub(crate) struct ProfileRevision<'a> {
    pub usable: &'a EffectiveProfile<'a>,
    pub matcher: &'a Matcher<'a, 'a>,
    /// The provider images, if the provider is known and `providerConfig` is readable.
    pub catalog: Option<Catalog<'a, 'a>>,
    pub maintenance: Maintenance<'a, 'a, 'a>,
    /// Used to default and admit Shoots.
    pub offer: ProfileCatalog<'a>,
    /// Kubernetes versions by name. These indexes keep the first of any duplicates.
    pub(super) kubernetes: BTreeMap<&'a str, &'a ExpirableVersion<'a>>,
    /// Indexes into the matcher's image versions, by image and version.
    pub(super) versions: BTreeMap<(&'a str, &'a str), usize>,
    outline: OnceLock<ProfileOutline>,
}

impl<'a> ProfileRevision<'a> {
    /// Prepares a profile for comparison as of `now`.
    pub(crate) fn new(
        profile: &'a EffectiveProfile<'a>,
        matcher: &'a Matcher<'a, 'a>,
        now: Time,
    ) -> Self {
        let mut versions = BTreeMap::new();
        for (index, version) in matcher.versions().iter().enumerate() {
            versions.entry((*version.image.name, *version.version.version())).or_insert(index);
        }
        let mut kubernetes = BTreeMap::new();
        for version in profile.profile.kubernetes_versions.iter() {
            kubernetes.entry(*version.version).or_insert(version);
        }
        Self {
            usable: profile,
            matcher,
            catalog: profile.decoded_catalog(),
            maintenance: Maintenance::new(matcher),
            offer: profile.admission_catalog(matcher, now),
            kubernetes,
            versions,
            outline: OnceLock::new(),
        }
    }

    pub(super) fn outline(&self) -> ProfileOutline {
        self.outline.get_or_init(|| ProfileOutline::new(self.usable)).clone()
    }

    /// The effective spec.
    pub(super) fn spec(&self) -> &'a CloudProfile<'a> {
        &self.usable.profile
    }

    pub(super) fn has_machine_type(&self, name: &str) -> bool {
        self.matcher.find_machine(name).is_some()
    }

    /// Lists the distinct names in natural order, each with its first position.
    pub(super) fn list_machine_types(&self) -> impl Iterator<Item = (&'a str, usize)> {
        let positions = self.matcher.profile().machine_types.sort_by_name().into_iter();
        positions.map(|index| (*self.machine_type(index).name, index))
    }

    pub(super) fn machine_type(&self, index: usize) -> &'a MachineType<'a> {
        self.matcher.machines()[index].machine_type
    }

    pub(super) fn image_version(&self, index: usize) -> &'a MachineImageVersion<'a> {
        self.matcher.versions()[index].version
    }

    pub(super) fn is_compatible(&self, machine: usize, version: usize) -> bool {
        let matcher = self.matcher;
        matcher.is_compatible(&matcher.machines()[machine], &matcher.versions()[version])
    }

    /// The flavor that a machine type gets in a region.
    pub(super) fn find_regional_flavor(
        &self,
        machine_type: &str,
        version: (&'a str, &'a str),
        region: &str,
    ) -> Option<ChangeValue> {
        let machine = &self.matcher.machines()[self.matcher.find_machine(machine_type)?];
        let version = &self.matcher.versions()[*self.versions.get(&version)?];
        let selector = ImageSelector { matcher: self.matcher, catalog: self.catalog.as_ref() };
        describe_selection(version, &selector.select_in_region(machine, version, region).flavor)
    }

    /// Says why machine types cannot run a version, if the reason is the same for all of them.
    pub(super) fn explain_incompatibility<'n>(
        &self,
        machine_types: impl IntoIterator<Item = &'n str>,
        version: (&'a str, &'a str),
    ) -> Option<String> {
        let matcher = self.matcher;
        let version = &matcher.versions()[*self.versions.get(&version)?];
        let indices = machine_types.into_iter().filter_map(|name| self.matcher.find_machine(name));
        let classes: BTreeSet<_> = indices.map(|index| matcher.machines()[index].class).collect();
        let lacks_architecture =
            |class: &MachineClassId| matcher.representative(*class).architecture.is_none();
        if !classes.is_empty() && classes.iter().all(lacks_architecture) {
            return Some(describe_answer(&Answer::Incompatible(Mismatch::UnknownArchitecture)));
        }
        let explain =
            |class| matcher.explain_incompatibility(matcher.representative(class), version);
        let mut reasons = classes.into_iter().map(explain);
        // A missing architecture needs no explanation.
        let first =
            reasons.next().filter(|reason| !matches!(reason, Incompatibility::Architecture(_)))?;
        reasons.all(|reason| reason == first).then(|| describe_incompatibility(&first))
    }

    /// If a webhook derives flavors from `providerConfig`, locates the first flavor that `other`
    /// lacks.
    pub(super) fn locate_derived_flavor(
        &self,
        version: &MachineImageVersion<'_>,
        other: &MachineImageVersion<'_>,
    ) -> Option<Span> {
        self.usable.artifacts.as_ref()?.provider.derive?;
        let (_, others) = version_key(other);
        let differs = version
            .capability_flavors
            .iter()
            .find(|flavor| !others.contains(&sort_capabilities(&flavor.capabilities)));
        let flavor = differs.or_else(|| version.capability_flavors.first())?;
        Some(flavor.capabilities.first()?.name.span)
    }

    /// Attributes changed flavors to `providerConfig` if a webhook derives them from it.
    pub(super) fn attribute_flavor_change(
        &self,
        version: &MachineImageVersion<'_>,
        cause: ImpactCause,
    ) -> ImpactCause {
        match cause {
            ImpactCause::ChangedFlavors
                if self.locate_derived_flavor(version, version).is_some() =>
            {
                ImpactCause::ChangedProviderPart
            }
            other => other,
        }
    }

    /// Resolves a span to the file of the profile or of its parent.
    pub(super) fn place(&self, span: Span) -> Option<Place> {
        let file =
            if span.is_elsewhere() { self.usable.parent?.file } else { self.usable.item.file };
        Some(Place { file, span: span.unmarked() })
    }
}

/// Attributes an added or removed version to the profile or to its parent.
pub(super) fn attribute_listing(version: &ExpirableVersion<'_>) -> ImpactCause {
    if version.is_inherited() { ImpactCause::ChangedParent } else { ImpactCause::ChangedLists }
}

/// The properties of a machine type that determine compatibility.
pub(super) fn machine_key<'a>(machine: &MachineType<'a>) -> (Option<&'a str>, FlavorValues<'a>) {
    (*machine.architecture, sort_capabilities(&machine.capabilities))
}

/// The properties of an image version that determine compatibility: architectures and flavors.
pub(super) fn version_key<'a>(
    version: &MachineImageVersion<'a>,
) -> (BTreeSet<&'a str>, Vec<FlavorValues<'a>>) {
    let flavors =
        version.capability_flavors.iter().map(|flavor| sort_capabilities(&flavor.capabilities));
    (list_architectures(version), flavors.collect())
}

pub(super) fn list_architectures<'a>(version: &MachineImageVersion<'a>) -> BTreeSet<&'a str> {
    version.architectures.iter().map(|name| name.value).collect()
}

/// Classifies the changes to `machineCapabilities`.
pub(super) fn classify_capability_changes(
    old: &ProfileRevision<'_>,
    new: &ProfileRevision<'_>,
) -> Vec<ImpactCause> {
    let [before, after] = [old, new].map(|revision| &revision.usable.profile.machine_capabilities);
    match (before.is_empty(), after.is_empty()) {
        (true, true) => return Vec::new(),
        (true, false) => return vec![ImpactCause::FirstMigration],
        (false, true) => return vec![ImpactCause::BackToLegacy],
        (false, false) => {}
    }
    let [before, after] = [before, after].map(|definitions| -> Vec<(&str, &str)> {
        let pairs = definitions.iter().flat_map(|definition| {
            definition.values.iter().map(|value| (*definition.name, value.value))
        });
        pairs.collect()
    });
    let [in_before, in_after] = [&before, &after].map(|list| list.iter().collect::<BTreeSet<_>>());
    let mut causes = Vec::new();
    if !before
        .iter()
        .filter(|pair| in_after.contains(pair))
        .eq(after.iter().filter(|pair| in_before.contains(pair)))
    {
        causes.push(ImpactCause::ReorderedVocabulary);
    }
    if !in_before.is_subset(&in_after) {
        causes.push(ImpactCause::RemovedValue);
    }
    if !in_after.is_subset(&in_before) {
        causes.push(ImpactCause::AddedValue);
    }
    causes
}

/// Whether a machine type and an image version are compatible, and which flavor is preferred.
pub(super) fn select_flavor(
    revision: &ProfileRevision<'_>,
    machine: usize,
    version: usize,
) -> (bool, Option<ChangeValue>) {
    let matcher = revision.matcher;
    let version = &revision.matcher.versions()[version];
    let machine = &matcher.machines()[machine];
    (
        matcher.verdict(machine, version) == PairVerdict::Fits,
        describe_selection(version, matcher.preferred_flavor(machine, version)),
    )
}

/// Describes the selected flavor, or those that tie.
pub(super) fn describe_selection(
    version: &IndexedImageVersion<'_, '_>,
    outcome: &SelectionOutcome,
) -> Option<ChangeValue> {
    let (selected, tied) = outcome.parts();
    let flavors: Vec<_> = selected
        .iter()
        .chain(tied)
        .filter_map(|index| version.version.capability_flavors.get(*index))
        .map(|flavor| sort_capabilities(&flavor.capabilities))
        .collect();
    (!flavors.is_empty()).then(|| ChangeValue::from_flavors(&flavors))
}
