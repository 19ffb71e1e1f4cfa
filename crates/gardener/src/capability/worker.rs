//! Worker capabilities (GEP-54, preview): image requirements that come from a worker pool rather
//! than its machine type. They rank below the profile's own capabilities, and each has a default
//! for flavors that omit it (`docs/gardener/shoot.md#worker-capabilities`).

use std::borrow::Cow;

use cpcap_base::model::cloudprofile::{
    Capabilities, Capability, CapabilityDefinition, CloudProfile, MachineImageVersion,
};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::schema::extensions::openstack;
use cpcap_base::model::shoot::{ProviderConfig, Worker};
use cpcap_base::source::Span;

use crate::capability::Vocabulary;

/// A capability that worker pools can require.
#[derive(Debug, PartialEq, Eq)]
pub struct WorkerCapability {
    pub name: &'static str,
    /// The values allowed in a manifest, most preferred first.
    pub values: &'static [&'static str],
    /// The default for flavors that omit the capability.
    pub by_default: &'static str,
    /// The provider type it applies to, or `None` for all providers.
    pub provider: Option<&'static str>,
}

impl WorkerCapability {
    /// Returns the values allowed in a manifest, followed by the default if that is not among them.
    fn list_values(&self) -> impl Iterator<Item = &'static str> {
        let default =
            if self.values.contains(&self.by_default) { None } else { Some(self.by_default) };
        self.values.iter().copied().chain(default)
    }

    fn build_definition<'t>(&self, at: Span) -> CapabilityDefinition<'t> {
        let values = self.list_values().map(|value| Spanned::new(value, at)).collect();
        CapabilityDefinition {
            at,
            name: Spanned::new(self.name, at),
            values: Spanned::new(values, at),
            by_default: Some(self.by_default),
        }
    }

    /// Adds the default and the missing values to a profile's definition of this capability.
    fn complete_definition(&self, definition: &mut CapabilityDefinition<'_>, at: Span) {
        definition.by_default = Some(self.by_default);
        for value in self.list_values() {
            if definition.values.iter().all(|defined| defined.value != value) {
                definition.values.value.push(Spanned::new(value, at));
            }
        }
    }
}

const BOOT_TYPE: &str = "gardener-bootType";
const UPDATE_TYPE: &str = "gardener-updateType";
const GPU_SUPPORT: &str = "gardener-gpuSupport";
const TRUSTED_LAUNCH: &str = "openstack-trustedLaunch";
/// The default flavor value, meaning that the feature is unsupported.
const NONE: &str = "none";

/// All worker capabilities, highest priority first.
pub static WORKER_CAPABILITIES: [WorkerCapability; 4] = [
    WorkerCapability {
        name: BOOT_TYPE,
        values: &["secure", "standard"],
        by_default: "standard",
        provider: None,
    },
    WorkerCapability {
        name: UPDATE_TYPE,
        values: &["inPlace", "rolling"],
        by_default: "rolling",
        provider: None,
    },
    WorkerCapability {
        name: GPU_SUPPORT,
        values: &["nvidia", "amd", "intel", NONE],
        by_default: NONE,
        provider: None,
    },
    WorkerCapability {
        name: TRUSTED_LAUNCH,
        values: &["enabled"],
        by_default: NONE,
        provider: Some(openstack::NAME),
    },
];

/// The recognized values of a machine's `gpu` field.
const GPUS: [&str; 3] = ["nvidia", "amd", "intel"];

/// Looks up a worker capability by name for a provider type.
#[must_use]
pub fn worker_capability(name: &str, profile_type: &str) -> Option<&'static WorkerCapability> {
    list_for_provider(profile_type).find(|capability| capability.name == name)
}

/// Returns the worker capabilities of a provider type, highest priority first.
pub(crate) fn list_for_provider(
    profile_type: &str,
) -> impl Iterator<Item = &'static WorkerCapability> {
    WORKER_CAPABILITIES.iter().filter(move |capability| {
        capability.provider.is_none_or(|provider| provider == profile_type)
    })
}

/// Appends the worker capabilities to a profile's definitions. Legacy profiles are unchanged.
///
/// Each definition includes the flavor default, even if manifests may not use that value. This
/// keeps a flavor without a feature compatible with pools that do not require it.
pub fn add_to(profile: &mut CloudProfile<'_>) {
    if profile.machine_capabilities.is_empty() {
        return;
    }
    let at = profile.machine_capabilities.span;
    let profile_type = *profile.provider_type;
    let definitions = &mut profile.machine_capabilities.value;
    for capability in list_for_provider(profile_type) {
        // A capability defined by the profile keeps its priority and values.
        match definitions.iter_mut().find(|definition| *definition.name == capability.name) {
            Some(definition) => capability.complete_definition(definition, at),
            None => definitions.push(capability.build_definition(at)),
        }
    }
}

/// Whether the preview is on, and only `inPlaceUpdates` says that a version supports such updates.
pub(crate) fn implies_update_type(
    vocabulary: &Vocabulary<'_>,
    version: &MachineImageVersion<'_>,
) -> bool {
    let updates = version.in_place_updates.as_ref();
    updates.is_some_and(|updates| *updates.supported == Some(true))
        && is_enabled(vocabulary)
        && version
            .capability_flavors
            .iter()
            .flat_map(|flavor| &flavor.capabilities)
            .all(|capability| *capability.name != UPDATE_TYPE)
}

/// Whether [`add_to`] has added the worker capabilities.
pub(crate) fn is_enabled(vocabulary: &Vocabulary<'_>) -> bool {
    vocabulary.get(UPDATE_TYPE).is_some_and(|definition| definition.by_default.is_some())
}

/// Adds the capabilities that a version implies to one of its flavors. This keeps existing profiles
/// working, as GEP-54 requires.
pub(crate) fn complete_flavor<'c, 't>(
    vocabulary: &Vocabulary<'t>,
    version: &MachineImageVersion<'_>,
    flavor: &'c Capabilities<'t>,
) -> Cow<'c, Capabilities<'t>> {
    let mut flavor = Cow::Borrowed(flavor);
    if implies_update_type(vocabulary, version)
        && let Some(definition) = vocabulary.get(UPDATE_TYPE)
    {
        let values = Spanned::new(definition.values.clone(), definition.name.span);
        flavor.to_mut().push(Capability { name: definition.name, values });
    }
    flavor
}

/// A capability and the value that a worker pool requires.
pub type Requirement = (&'static str, &'static str);

/// The capabilities that a worker pool requires of its image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct WorkerRequirements {
    /// Whether secure boot is required.
    pub secure_boot: bool,
    /// Whether nodes are updated in place.
    pub in_place: bool,
    /// The required GPU vendor, if any. An unrecognized vendor maps to `"none"`.
    pub gpu: Option<&'static str>,
    /// Whether trusted launch is required (OpenStack only).
    pub trusted_launch: bool,
}

impl WorkerRequirements {
    /// The number of possible combinations.
    pub const COUNT: usize = 2 * 2 * 5 * 2;

    /// Derives the requirements of a worker pool, given its Shoot's provider type.
    #[must_use]
    pub fn of(worker: &Worker<'_>, provider_type: &str) -> Self {
        Self {
            secure_boot: *worker.secure_boot == Some(true),
            in_place: worker.is_in_place(),
            gpu: worker.gpu.map(|kind| Self::gpu(*kind)),
            trusted_launch: provider_type == openstack::NAME
                && worker.provider_config.as_deref().is_some_and(enables_trusted_launch),
        }
    }

    /// Maps a GPU vendor to its capability value.
    #[must_use]
    pub fn gpu(kind: &str) -> &'static str {
        GPUS.into_iter().find(|vendor| *vendor == kind).unwrap_or(NONE)
    }

    /// Returns the required (capability, value) pairs.
    pub fn values(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let boot = (BOOT_TYPE, if self.secure_boot { "secure" } else { "standard" });
        let update = (UPDATE_TYPE, if self.in_place { "inPlace" } else { "rolling" });
        let gpu = self.gpu.map(|kind| (GPU_SUPPORT, kind));
        let trusted = self.trusted_launch.then_some((TRUSTED_LAUNCH, "enabled"));
        [boot, update].into_iter().chain(gpu).chain(trusted)
    }

    /// Returns the value required for a capability, if any.
    pub(crate) fn value(self, capability: &str) -> Option<&'static str> {
        self.values().find(|(name, _)| *name == capability).map(|(_, value)| value)
    }

    /// Converts the requirements to an explicit capability map.
    pub(crate) fn capabilities<'t>(self) -> Capabilities<'t> {
        let span = Span::default();
        self.values()
            .map(|(name, value)| Capability {
                name: Spanned::new(name, span),
                values: Spanned::new(vec![Spanned::new(value, span)], span),
            })
            .collect()
    }

    /// Returns a unique index below `COUNT`.
    #[must_use]
    pub fn number(self) -> usize {
        let gpu = self.gpu.map_or(0, |kind| {
            1 + GPUS.iter().position(|vendor| *vendor == kind).unwrap_or(GPUS.len())
        });
        usize::from(self.secure_boot)
            + 2 * (usize::from(self.in_place) + 2 * (usize::from(self.trusted_launch) + 2 * gpu))
    }
}

fn enables_trusted_launch(config: &ProviderConfig<'_>) -> bool {
    *config.whole.field("trustedLaunch").field("enabled").boolean() == Some(true)
}
