//! The typed CloudProfile, with source spans. Undocumented fields correspond to the API field of
//! the same name. For defaults, see `docs/gardener/cloudprofile.md#defaulting`.

use std::hash::Hash;

use crate::model::cursor::{Cursor, Spanned, TimestampField};
use crate::model::lifecycle::{self, Classification, CurrentClassification, Stage};
use crate::model::quantity::Quantity;
use crate::model::shared_list::{Inheritable, Matchable, Named, SharedList};
use crate::model::time::Time;
use crate::source::Span;
use crate::yaml::NodeId;

#[derive(Clone, Debug)]
pub struct CloudProfile<'t> {
    pub at: Span,
    pub ca_bundle: Spanned<Option<&'t str>>,
    /// Whether `kubernetes` is present and not null.
    pub has_kubernetes: bool,
    /// `kubernetes.versions`
    pub kubernetes_versions: Spanned<Vec<ExpirableVersion<'t>>>,
    pub machine_images: Spanned<Vec<MachineImage<'t>>>,
    pub machine_types: Spanned<SharedList<MachineType<'t>>>,
    pub regions: Spanned<SharedList<Region<'t>>>,
    pub seed_selector: Option<SeedSelector<'t>>,
    pub provider_type: Spanned<&'t str>,
    pub volume_types: Spanned<Vec<VolumeType<'t>>>,
    pub bastion: Option<Bastion<'t>>,
    /// `limits.maxNodesTotal`
    pub max_nodes_total: Spanned<Option<i64>>,
    /// `controlPlane.allowZonePinning`
    pub allow_zone_pinning: Spanned<Option<bool>>,
    /// `machineCapabilities`, as written.
    pub machine_capabilities: Spanned<Vec<CapabilityDefinition<'t>>>,
}

/// The fields shared by Kubernetes and image versions.
#[derive(Clone, Debug)]
pub struct ExpirableVersion<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    /// The list item's YAML node.
    pub node: Option<NodeId>,
    pub version: Spanned<&'t str>,
    pub expiration_date: Spanned<TimestampField>,
    pub classification: Spanned<Option<&'t str>>,
    /// `lifecycle`; absent and empty differ.
    pub lifecycle: Spanned<Option<Vec<LifecycleStage<'t>>>>,
}

/// A stage of a life cycle.
#[derive(Clone, Debug)]
pub struct LifecycleStage<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub classification: Spanned<&'t str>,
    pub start_time: Spanned<TimestampField>,
}

#[derive(Clone, Debug)]
pub struct MachineImage<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub versions: Spanned<SharedList<MachineImageVersion<'t>>>,
    pub update_strategy: Spanned<Option<&'t str>>,
}

/// A version of a machine image.
#[derive(Clone, Debug)]
pub struct MachineImageVersion<'t> {
    pub expirable: ExpirableVersion<'t>,
    pub cri: Spanned<Vec<Cri<'t>>>,
    /// `architectures`, the legacy field.
    pub architectures: Spanned<Vec<Spanned<&'t str>>>,
    pub kubelet_version_constraint: Spanned<Option<&'t str>>,
    pub in_place_updates: Option<InPlaceUpdates<'t>>,
    pub capability_flavors: Spanned<Vec<Flavor<'t>>>,
}

/// How an image version takes part in in-place updates.
#[derive(Clone, Debug)]
pub struct InPlaceUpdates<'t> {
    pub at: Span,
    pub supported: Spanned<Option<bool>>,
    pub min_version_for_update: Spanned<Option<&'t str>>,
}

/// A container runtime interface of an image version.
#[derive(Clone, Debug)]
pub struct Cri<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    /// The whole item; empty if it was added by defaulting.
    pub span: Span,
    pub name: Spanned<&'t str>,
    /// `containerRuntimes[].type`
    pub container_runtimes: Spanned<Vec<Spanned<&'t str>>>,
}

/// A map from capability name to values, on a machine type or as an image flavor, in the order of
/// the text.
pub type Capabilities<'t> = Vec<Capability<'t>>;

/// One capability of a machine type or flavor.
#[derive(Clone, Debug)]
pub struct Capability<'t> {
    pub name: Spanned<&'t str>,
    /// Its values; null and empty are the same.
    pub values: Spanned<Vec<Spanned<&'t str>>>,
}

/// A capability flavor of an image version.
#[derive(Clone, Debug)]
pub struct Flavor<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    /// The whole element; empty where canonicalisation made it.
    pub span: Span,
    pub capabilities: Capabilities<'t>,
}

/// An entry of `machineCapabilities`.
#[derive(Clone, Debug)]
pub struct CapabilityDefinition<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub name: Spanned<&'t str>,
    /// `values`, most preferred first.
    pub values: Spanned<Vec<Spanned<&'t str>>>,
    /// For built-in definitions: the value of a flavor that omits the capability, instead of all
    /// values.
    pub by_default: Option<&'static str>,
}

#[derive(Clone, Debug)]
pub struct MachineType<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    /// The list item's YAML node.
    pub node: Option<NodeId>,
    pub name: Spanned<&'t str>,
    /// `cpu`, in cores.
    pub cpu: Spanned<Option<Quantity>>,
    /// `gpu`, in devices.
    pub gpu: Spanned<Option<Quantity>>,
    /// `memory`, in bytes.
    pub memory: Spanned<Option<Quantity>>,
    pub storage: Option<MachineTypeStorage<'t>>,
    pub usable: Spanned<Option<bool>>,
    /// `architecture`, the legacy field.
    pub architecture: Spanned<Option<&'t str>>,
    pub capabilities: Spanned<Capabilities<'t>>,
}

/// The root disk of a machine type.
#[derive(Clone, Debug)]
pub struct MachineTypeStorage<'t> {
    pub at: Span,
    pub storage_type: Spanned<&'t str>,
    pub class: Spanned<&'t str>,
    /// `size`, in bytes.
    pub size: Spanned<Option<Quantity>>,
    /// `minSize`, in bytes.
    pub min_size: Spanned<Option<Quantity>>,
    /// Whether `size` is present and not null.
    pub has_size: bool,
    /// Whether `minSize` is present and not null.
    pub has_min_size: bool,
}

#[derive(Clone, Debug)]
pub struct VolumeType<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    /// The list item's YAML node.
    pub node: Option<NodeId>,
    pub name: Spanned<&'t str>,
    pub class: Spanned<&'t str>,
    /// `minSize`, in bytes.
    pub min_size: Spanned<Option<Quantity>>,
    pub usable: Spanned<Option<bool>>,
}

#[derive(Clone, Debug)]
pub struct Region<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub zones: Spanned<Vec<Zone<'t>>>,
    pub labels: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>,
    /// `accessRestrictions[].name`
    pub access_restrictions: Spanned<Vec<Spanned<&'t str>>>,
}

#[derive(Clone, Debug)]
pub struct Zone<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub unavailable_machine_types: Spanned<Vec<Spanned<&'t str>>>,
    pub unavailable_volume_types: Spanned<Vec<Spanned<&'t str>>>,
}

#[derive(Clone, Debug)]
pub struct SeedSelector<'t> {
    pub match_labels: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>,
    pub match_expressions: Spanned<Vec<LabelRequirement<'t>>>,
}

/// A requirement of a label selector.
#[derive(Clone, Debug)]
pub struct LabelRequirement<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub key: Spanned<&'t str>,
    pub operator: Spanned<&'t str>,
    pub values: Spanned<Vec<Spanned<&'t str>>>,
}

#[derive(Clone, Debug)]
pub struct Bastion<'t> {
    pub at: Span,
    /// `machineImage`: name and version.
    pub machine_image: Option<(Spanned<&'t str>, Spanned<Option<&'t str>>)>,
    /// `machineType.name`
    pub machine_type: Option<Spanned<&'t str>>,
}

impl<'t> CloudProfile<'t> {
    /// Reads a CloudProfile's `spec`. Values of the wrong type count as absent; `shape` reports
    /// them.
    #[must_use]
    pub fn read(object: Cursor<'t>) -> Self {
        let spec = object.field("spec");
        Self {
            regions: spec.field("regions").list(Region::read).into(),
            seed_selector: spec.field("seedSelector").object(SeedSelector::read),
            provider_type: spec.field("type").string(),
            bastion: spec.field("bastion").object(Bastion::read),
            allow_zone_pinning: spec.field("controlPlane").field("allowZonePinning").boolean(),
            machine_capabilities: spec
                .field("machineCapabilities")
                .list(CapabilityDefinition::read),
            ..Self::read_namespaced(object)
        }
    }

    /// Reads the part of a `spec` that a NamespacedCloudProfile has too; everything else is empty.
    pub(crate) fn read_namespaced(object: Cursor<'t>) -> Self {
        let spec = object.field("spec");
        let at = spec.at();
        Self {
            at,
            ca_bundle: spec.field("caBundle").optional_string(),
            has_kubernetes: spec.field("kubernetes").is_set(),
            kubernetes_versions: spec
                .field("kubernetes")
                .field("versions")
                .list(ExpirableVersion::read),
            machine_images: spec.field("machineImages").list(MachineImage::read),
            machine_types: spec.field("machineTypes").list(MachineType::read).into(),
            regions: Spanned::new(SharedList::default(), at),
            seed_selector: None,
            provider_type: Spanned::new("", at),
            volume_types: spec.field("volumeTypes").list(VolumeType::read),
            bastion: None,
            max_nodes_total: spec.field("limits").field("maxNodesTotal").integer(),
            allow_zone_pinning: Spanned::new(None, at),
            machine_capabilities: Spanned::new(Vec::new(), at),
        }
    }
}

impl<'t> ExpirableVersion<'t> {
    /// Whether a NamespacedCloudProfile has this version from its parent, even if with another date.
    pub fn is_inherited(&self) -> bool {
        self.version.span.is_elsewhere()
    }

    /// Reads a version with its life cycle.
    #[doc(hidden)]
    pub fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            node: node.node(),
            version: node.field("version").string(),
            expiration_date: node.field("expirationDate").moment(),
            classification: node.field("classification").optional_string(),
            lifecycle: node.field("lifecycle").optional_list(LifecycleStage::read),
        }
    }

    /// The classification at a time (`docs/gardener/versions.md#lifecycle`).
    #[must_use]
    pub fn classification_at(&self, now: Time) -> CurrentClassification<'t> {
        lifecycle::classification_at(
            self.classification.value,
            self.expiration_date.time(),
            &self.lifecycle_stages(),
            now,
        )
    }

    /// The span of the field that determines the classification.
    #[must_use]
    pub fn because(&self) -> Span {
        let stages = self.lifecycle.value.as_ref();
        if stages.is_some_and(|stages| !stages.is_empty()) {
            self.lifecycle.span
        } else if self.expiration_date.is_set() {
            self.expiration_date.span
        } else {
            self.classification.span
        }
    }

    /// All times at which the classification changes, in order, with what it changes to.
    #[must_use]
    pub fn transitions(&self) -> Vec<(Time, CurrentClassification<'t>)> {
        lifecycle::transitions(
            self.classification.value,
            self.expiration_date.time(),
            &self.lifecycle_stages(),
        )
    }

    /// The date after which the version is expired, from `expirationDate` or `lifecycle`.
    pub fn expiration(&self) -> Option<Time> {
        let mut transitions = self.transitions().into_iter();
        transitions.find(|(_, stage)| *stage == Classification::Expired).map(|(date, _)| date)
    }

    fn lifecycle_stages(&self) -> Vec<Stage<'t>> {
        let stage = |stage: &LifecycleStage<'t>| Stage {
            classification: *stage.classification,
            start: stage.start_time.time(),
        };
        self.stages().iter().map(stage).collect()
    }

    /// The stages; none when `lifecycle` is absent.
    #[must_use]
    pub fn stages(&self) -> &[LifecycleStage<'t>] {
        self.lifecycle.value.as_deref().unwrap_or_default()
    }
}

impl<'t> LifecycleStage<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            classification: node.field("classification").string(),
            start_time: node.field("startTime").moment(),
        }
    }
}

impl<'t> MachineImage<'t> {
    /// Reads an image with all its versions.
    pub(crate) fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            name: node.field("name").string(),
            versions: node.field("versions").list(MachineImageVersion::read).into(),
            update_strategy: node.field("updateStrategy").optional_string(),
        }
    }
}

impl<'t> MachineImageVersion<'t> {
    /// Whether a NamespacedCloudProfile has this version from its parent, even if with another date.
    pub fn is_inherited(&self) -> bool {
        self.expirable.is_inherited()
    }

    fn read(node: Cursor<'t>) -> Self {
        Self {
            expirable: ExpirableVersion::read(node),
            cri: node.field("cri").list(Cri::read),
            architectures: read_strings(node.field("architectures")),
            kubelet_version_constraint: node.field("kubeletVersionConstraint").optional_string(),
            in_place_updates: node.field("inPlaceUpdates").object(|node| InPlaceUpdates {
                at: node.at(),
                supported: node.field("supported").boolean(),
                min_version_for_update: node.field("minVersionForUpdate").optional_string(),
            }),
            capability_flavors: node.field("capabilityFlavors").list(|node| Flavor {
                at: node.at(),
                span: node.span(),
                capabilities: read_capabilities(node).value,
            }),
        }
    }

    /// The span of the list item's first entry.
    #[must_use]
    pub fn at(&self) -> Span {
        self.expirable.at
    }

    #[must_use]
    pub fn version(&self) -> Spanned<&'t str> {
        self.expirable.version
    }
}

impl<'t> Cri<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            span: node.span(),
            name: node.field("name").string(),
            container_runtimes: node
                .field("containerRuntimes")
                .list(|node| node.field("type").string()),
        }
    }
}

impl<'t> CapabilityDefinition<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            name: node.field("name").string(),
            values: read_strings(node.field("values")),
            by_default: None,
        }
    }
}

impl<'t> MachineType<'t> {
    /// Whether a NamespacedCloudProfile has this machine type only from its parent.
    pub fn is_inherited(&self) -> bool {
        self.name.span.is_elsewhere()
    }

    pub(crate) fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            node: node.node(),
            name: node.field("name").string(),
            cpu: node.field("cpu").quantity(),
            gpu: node.field("gpu").quantity(),
            memory: node.field("memory").quantity(),
            storage: node.field("storage").object(|node| MachineTypeStorage {
                at: node.at(),
                storage_type: node.field("type").string(),
                class: node.field("class").string(),
                size: node.field("size").quantity(),
                min_size: node.field("minSize").quantity(),
                has_size: node.field("size").is_set(),
                has_min_size: node.field("minSize").is_set(),
            }),
            usable: node.field("usable").boolean(),
            architecture: node.field("architecture").optional_string(),
            capabilities: read_capabilities(node.field("capabilities")),
        }
    }
}

impl<'t> VolumeType<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            node: node.node(),
            name: node.field("name").string(),
            class: node.field("class").string(),
            min_size: node.field("minSize").quantity(),
            usable: node.field("usable").boolean(),
        }
    }
}

impl<'t> Region<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            name: node.field("name").string(),
            zones: node.field("zones").list(|node| Zone {
                at: node.at(),
                name: node.field("name").string(),
                unavailable_machine_types: read_strings(node.field("unavailableMachineTypes")),
                unavailable_volume_types: read_strings(node.field("unavailableVolumeTypes")),
            }),
            labels: node.field("labels").string_map(),
            access_restrictions: node
                .field("accessRestrictions")
                .list(|node| node.field("name").string()),
        }
    }
}

impl<'t> SeedSelector<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            match_labels: node.field("matchLabels").string_map(),
            match_expressions: node.field("matchExpressions").list(|node| LabelRequirement {
                at: node.at(),
                key: node.field("key").string(),
                operator: node.field("operator").string(),
                values: read_strings(node.field("values")),
            }),
        }
    }
}

impl<'t> Bastion<'t> {
    fn read(node: Cursor<'t>) -> Self {
        Self {
            at: node.at(),
            machine_image: node.field("machineImage").object(|node| {
                (node.field("name").string(), node.field("version").optional_string())
            }),
            machine_type: node.field("machineType").object(|node| node.field("name").string()),
        }
    }
}

fn read_strings(list: Cursor<'_>) -> Spanned<Vec<Spanned<&str>>> {
    list.list(Cursor::string)
}

/// Reads a map from capability names to values.
pub fn read_capabilities(node: Cursor<'_>) -> Spanned<Capabilities<'_>> {
    node.map(|name, values| Capability { name, values: read_strings(values) })
}

impl Named for ExpirableVersion<'_> {
    fn name(&self) -> &str {
        self.version.value
    }
}

impl Named for MachineImage<'_> {
    fn name(&self) -> &str {
        self.name.value
    }
}

impl Named for MachineImageVersion<'_> {
    fn name(&self) -> &str {
        self.version().value
    }
}

impl Named for MachineType<'_> {
    fn name(&self) -> &str {
        self.name.value
    }
}

impl Named for VolumeType<'_> {
    fn name(&self) -> &str {
        self.name.value
    }
}

impl Named for Region<'_> {
    fn name(&self) -> &str {
        self.name.value
    }
}

impl Inheritable for MachineType<'_> {
    fn is_inherited(&self) -> bool {
        MachineType::is_inherited(self)
    }
}

impl Matchable for MachineType<'_> {
    fn matching_key(&self) -> impl Hash + Eq {
        let flags = (self.usable.value, self.is_inherited());
        (self.architecture.value, flatten_capabilities(&self.capabilities), flags)
    }
}

impl Matchable for MachineImageVersion<'_> {
    fn matching_key(&self) -> impl Hash + Eq {
        let flavors = self.capability_flavors.iter();
        let flavors = flavors.map(|flavor| flatten_capabilities(&flavor.capabilities));
        (
            Vec::from_iter(flavors),
            Vec::from_iter(self.architectures.iter().map(|name| name.value)),
            self.in_place_updates.as_ref().map(|updates| updates.supported.value),
        )
    }
}

/// Lists each name, its values and a separator.
fn flatten_capabilities<'t>(capabilities: &Capabilities<'t>) -> Vec<Option<&'t str>> {
    let mut words = Vec::with_capacity(3 * capabilities.len());
    for capability in capabilities {
        words.push(Some(*capability.name));
        words.extend(capability.values.iter().map(|value| Some(value.value)));
        words.push(None);
    }
    words
}
