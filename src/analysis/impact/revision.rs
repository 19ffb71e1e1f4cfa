//! One revision of a profile, prepared for comparison.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::ChangeValue;
use crate::analysis::impact::ImpactCause;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cloudprofile::{
    Capabilities, ExpirableVersion, MachineImageVersion, MachineType,
};
use crate::base::model::cursor::Spanned;
use crate::base::model::time::Time;
use crate::base::source::{Place, Span};
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::maintenance::MaintainedPool;
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::lookup::MissingArtifact;
use crate::gardener::provider::lookup::{Artifact, Catalog};
use crate::gardener::shoot::ProfileCatalog;

/// One revision of a profile, with indexes for lookups by name.
#[derive(Debug)]
pub struct ProfileRevision<'a> {
    pub usable: &'a EffectiveProfile<'a>,
    pub matcher: &'a Matcher<'a, 'a>,
    /// The provider images, if the provider is known and `providerConfig` is readable.
    pub catalog: Option<Catalog<'a, 'a>>,
    pub maintenance: Maintenance<'a, 'a, 'a>,
    /// Used to default and admit Shoots.
    pub offer: ProfileCatalog<'a>,
    /// Kubernetes versions by name. These indexes keep the first of any duplicates.
    pub(super) kubernetes: BTreeMap<&'a str, &'a ExpirableVersion<'a>>,
    /// Indexes into the matcher's machine types, by name.
    pub(super) machines: BTreeMap<&'a str, usize>,
    /// Indexes into the matcher's image versions, by image and version.
    pub(super) versions: BTreeMap<(&'a str, &'a str), usize>,
}

impl<'a> ProfileRevision<'a> {
    /// Prepares a profile for comparison as of `now`.
    #[must_use]
    pub fn new(usable: &'a EffectiveProfile<'a>, matcher: &'a Matcher<'a, 'a>, now: Time) -> Self {
        let (mut machines, mut versions) = (BTreeMap::new(), BTreeMap::new());
        for (at, machine) in matcher.machines().iter().enumerate() {
            machines.entry(*machine.machine_type.name).or_insert(at);
        }
        for (at, version) in matcher.versions().iter().enumerate() {
            versions
                .entry((*version.image.name, *version.version.version()))
                .or_insert(at);
        }
        let mut kubernetes = BTreeMap::new();
        for version in usable.profile.kubernetes_versions.iter() {
            kubernetes.entry(*version.version).or_insert(version);
        }
        let catalog = usable.decoded_catalog();
        let profile_catalog =
            ProfileCatalog::for_release(usable.item.release(), matcher, usable.identity(), now);
        Self {
            usable,
            matcher,
            catalog,
            maintenance: Maintenance::new(matcher),
            offer: profile_catalog,
            kubernetes,
            machines,
            versions,
        }
    }

    /// The fields that identify a provider image, plus accelerated networking if the machine type
    /// gets it.
    pub(super) fn artifact_fields(
        &self,
        machine_type: &MachineType<'a>,
        artifact: &Artifact<'a>,
    ) -> Vec<(&'static str, Spanned<&'a str>)> {
        let mut fields = artifact.fields.clone();
        let accelerated = self.usable.artifacts.as_ref().is_some_and(|artifacts| {
            artifacts.accelerates(&self.usable.profile, machine_type, artifact)
        });
        if accelerated {
            fields.push(("accelerated networking", Spanned::new("on", artifact.at)));
        }
        fields
    }

    /// Attributes an added or removed image version to the profile or to its parent.
    pub(super) fn listed_by(&self, version: usize) -> ImpactCause {
        listed_by(&self.matcher.versions()[version].version.expirable)
    }

    /// If a webhook derives flavors from `providerConfig`, locates the first flavor that `other`
    /// lacks.
    pub(super) fn provided_at(
        &self,
        version: &MachineImageVersion<'_>,
        other: &MachineImageVersion<'_>,
    ) -> Option<Span> {
        self.usable.artifacts.as_ref()?.provider.derive?;
        let (_, others) = version_key(other);
        let mut flavors = version.capability_flavors.iter();
        let differs = flavors.find(|flavor| !others.contains(&flavor_key(&flavor.capabilities)));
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
            ImpactCause::ChangedFlavors if self.provided_at(version, version).is_some() => {
                ImpactCause::ChangedProviderPart
            }
            other => other,
        }
    }

    /// Resolves a span to the file of the profile or of its parent.
    pub(super) fn place(&self, span: Span) -> Option<Place> {
        let file = if span.is_elsewhere() {
            self.usable.parent?.file
        } else {
            self.usable.item.file
        };
        Some(Place {
            file,
            span: span.unmarked(),
        })
    }
}

/// Attributes an added or removed version to the profile or to its parent.
pub(super) fn listed_by(version: &ExpirableVersion<'_>) -> ImpactCause {
    if version.version.span.is_elsewhere() {
        ImpactCause::ChangedParent
    } else {
        ImpactCause::ChangedLists
    }
}

/// Capabilities and their values in sorted order.
pub(super) type FlavorKey<'a> = Vec<(&'a str, Vec<&'a str>)>;

pub(super) fn flavor_key<'a>(capabilities: &Capabilities<'a>) -> FlavorKey<'a> {
    let mut entries: FlavorKey<'a> = capabilities
        .iter()
        .map(|entry| {
            let mut values: Vec<&str> = entry.values.iter().map(|value| value.value).collect();
            values.sort_unstable();
            (*entry.name, values)
        })
        .collect();
    entries.sort_unstable();
    entries
}

/// Formats capabilities for display.
fn describe_flavor(capabilities: &Capabilities<'_>) -> Vec<String> {
    flavor_key(capabilities)
        .into_iter()
        .map(|(name, values)| format!("{name}={}", values.join("|")))
        .collect()
}

/// The properties of a machine type that determine compatibility.
pub(super) fn machine_key<'a>(machine_type: &MachineType<'a>) -> (Option<&'a str>, FlavorKey<'a>) {
    (
        *machine_type.architecture,
        flavor_key(&machine_type.capabilities),
    )
}

/// The properties of an image version that determine compatibility: architectures and flavors.
pub(super) fn version_key<'a>(
    version: &MachineImageVersion<'a>,
) -> (BTreeSet<&'a str>, Vec<FlavorKey<'a>>) {
    let flavors = version.capability_flavors.iter();
    (
        version
            .architectures
            .iter()
            .map(|name| name.value)
            .collect(),
        flavors
            .map(|flavor| flavor_key(&flavor.capabilities))
            .collect(),
    )
}

/// Classifies the changes to `machineCapabilities`.
pub(super) fn vocabulary_causes(
    old: &ProfileRevision<'_>,
    new: &ProfileRevision<'_>,
) -> Vec<ImpactCause> {
    let [before, after] = [old, new].map(|side| &side.usable.profile.machine_capabilities);
    match (before.is_empty(), after.is_empty()) {
        (true, true) => return Vec::new(),
        (true, false) => return vec![ImpactCause::FirstMigration],
        (false, true) => return vec![ImpactCause::BackToLegacy],
        (false, false) => {}
    }
    let [before, after] = [before, after].map(|definitions| -> Vec<(&str, &str)> {
        let pairs = definitions.iter().flat_map(|definition| {
            let values = definition.values.iter();
            values.map(|value| (*definition.name, value.value))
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

/// Whether a machine type and an image version are compatible, and which flavor is selected.
pub(super) fn select_flavor(
    side: &ProfileRevision<'_>,
    machine: usize,
    version: usize,
) -> (bool, Option<ChangeValue>) {
    let (machine, version) = (
        &side.matcher.machines()[machine],
        &side.matcher.versions()[version],
    );
    let answer = side.matcher.answer(machine, version);
    let text = |at: &usize| {
        version
            .version
            .capability_flavors
            .get(*at)
            .map(|flavor| describe_flavor(&flavor.capabilities))
    };
    let flavor = match &answer.selected {
        SelectionOutcome::Nothing => None,
        SelectionOutcome::One(at) => text(at).map(|flavor| vec![flavor]),
        SelectionOutcome::Ambiguous(several) => Some(several.iter().filter_map(text).collect()),
    };
    (answer.compatible, flavor.map(ChangeValue::Flavors))
}

/// Why there is no provider image for the `target` version of a pool, if that is certain.
pub(super) fn missing_artifact<'a>(
    side: &ProfileRevision<'a>,
    pool: &MaintainedPool<'a>,
    target: Option<&str>,
    region: &'a str,
) -> Option<MissingArtifact> {
    let image = (pool.image?.name, target?);
    let artifact = side.catalog.as_ref()?.find_for(
        image,
        region,
        pool.machine_type,
        pool.architecture,
        pool.demand,
    );
    artifact.err().filter(MissingArtifact::is_certain)
}
