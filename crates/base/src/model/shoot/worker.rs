//! The typed worker pool. Undocumented fields correspond to the API field of the same name.

use crate::model::cursor::{Cursor, IntOrString, Spanned};
use crate::model::shoot::{KubeletReservations, ProviderConfig, box_section};
use crate::source::Span;

/// A worker pool. Rare sections are boxed, because a landscape has tens of thousands of pools.
#[derive(Clone, Debug)]
pub struct Worker<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub minimum: Spanned<Option<i64>>,
    pub maximum: Spanned<Option<i64>>,
    pub max_surge: Spanned<Option<IntOrString<'t>>>,
    pub max_unavailable: Spanned<Option<IntOrString<'t>>>,
    pub update_strategy: Spanned<Option<&'t str>>,
    /// `machine.type`
    pub machine_type: Spanned<&'t str>,
    /// `machine.image`
    pub image: Option<WorkerImage<'t>>,
    /// `machine.image.providerConfig`
    pub image_config: Option<Box<ProviderConfig<'t>>>,
    /// `machine.architecture`
    pub architecture: Spanned<Option<&'t str>>,
    /// `machine.secureBoot`, a field of a preview.
    pub secure_boot: Spanned<Option<bool>>,
    /// `machine.gpu.type`, where `gpu` is set: a field of a preview.
    pub gpu: Option<Spanned<&'t str>>,
    pub volume: Option<Volume<'t>>,
    pub data_volumes: Spanned<Vec<Volume<'t>>>,
    pub zones: Spanned<Vec<Spanned<&'t str>>>,
    pub kubernetes: Option<Box<WorkerKubernetes<'t>>>,
    pub cri: Option<WorkerCri<'t>>,
    pub provider_config: Option<Box<ProviderConfig<'t>>>,
}

/// The machine image of a worker pool.
#[derive(Clone, Copy, Debug)]
pub struct WorkerImage<'t> {
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub version: Spanned<Option<&'t str>>,
}

/// `kubernetes` of a worker pool.
#[derive(Clone, Debug)]
pub struct WorkerKubernetes<'t> {
    pub at: Span,
    pub version: Spanned<Option<&'t str>>,
    pub kubelet: Option<KubeletReservations>,
}

/// A root or data volume.
#[derive(Clone, Debug)]
pub struct Volume<'t> {
    /// The key, or the first entry of the list element.
    pub at: Span,
    pub name: Spanned<Option<&'t str>>,
    pub volume_type: Spanned<Option<&'t str>>,
    pub size: Spanned<&'t str>,
    pub encrypted: Spanned<Option<bool>>,
}

/// `cri` of a worker pool.
#[derive(Clone, Debug)]
pub struct WorkerCri<'t> {
    /// The key, or the nearest enclosing one.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub container_runtimes: Spanned<Vec<ContainerRuntime<'t>>>,
}

/// A container runtime of a worker pool.
#[derive(Clone, Copy, Debug)]
pub struct ContainerRuntime<'t> {
    /// The span of the list item's first entry.
    pub at: Span,
    pub runtime_type: Spanned<&'t str>,
    pub provider_config: Option<ProviderConfig<'t>>,
}

/// How nodes get a new version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateStrategy {
    /// `AutoRollingUpdate`, the default: new machines replace old ones.
    AutoRolling,
    /// `AutoInPlaceUpdate`
    AutoInPlace,
    /// `ManualInPlaceUpdate`
    ManualInPlace,
}

impl UpdateStrategy {
    pub(crate) const ALL: [Self; 3] = [Self::AutoRolling, Self::AutoInPlace, Self::ManualInPlace];

    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::AutoRolling => "AutoRollingUpdate",
            Self::AutoInPlace => "AutoInPlaceUpdate",
            Self::ManualInPlace => "ManualInPlaceUpdate",
        }
    }

    /// The strategy that a word names.
    pub(crate) fn parse(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|strategy| strategy.as_str() == word)
    }
}

impl<'t> Worker<'t> {
    pub(super) fn read(worker: Cursor<'t>) -> Self {
        let machine = worker.field("machine");
        Self {
            at: worker.at(),
            name: worker.field("name").string(),
            minimum: worker.field("minimum").integer(),
            maximum: worker.field("maximum").integer(),
            max_surge: worker.field("maxSurge").int_or_string(),
            max_unavailable: worker.field("maxUnavailable").int_or_string(),
            update_strategy: worker.field("updateStrategy").optional_string(),
            machine_type: machine.field("type").string(),
            image: machine.field("image").object(WorkerImage::read),
            image_config: box_section(ProviderConfig::read(machine.field("image"))),
            architecture: machine.field("architecture").optional_string(),
            secure_boot: machine.field("secureBoot").boolean(),
            gpu: machine.field("gpu").object(|gpu| gpu.field("type").string()),
            volume: worker.field("volume").object(Volume::read),
            data_volumes: worker.field("dataVolumes").list(Volume::read),
            zones: worker.field("zones").list(Cursor::string),
            kubernetes: box_section(worker.field("kubernetes").object(WorkerKubernetes::read)),
            cri: worker.field("cri").object(WorkerCri::read),
            provider_config: box_section(ProviderConfig::read(worker)),
        }
    }

    /// `updateStrategy`, where it is a known one; unset is rolling.
    #[must_use]
    pub fn strategy(&self) -> Option<UpdateStrategy> {
        self.update_strategy.map_or(Some(UpdateStrategy::AutoRolling), UpdateStrategy::parse)
    }

    /// Whether nodes are updated in place.
    #[must_use]
    pub fn is_in_place(&self) -> bool {
        matches!(self.strategy(), Some(UpdateStrategy::AutoInPlace | UpdateStrategy::ManualInPlace))
    }

    /// The pool's own Kubernetes version.
    #[must_use]
    pub fn kubernetes_version(&self) -> Option<Spanned<&'t str>> {
        let version = self.kubernetes.as_ref()?.version;
        Some(Spanned::new(version.value?, version.span))
    }

    /// `volume.type`
    #[must_use]
    pub fn volume_type(&self) -> Option<Spanned<&'t str>> {
        let volume_type = self.volume.as_ref()?.volume_type;
        Some(Spanned::new(volume_type.value?, volume_type.span))
    }
}

impl<'t> WorkerImage<'t> {
    fn read(image: Cursor<'t>) -> Self {
        Self {
            at: image.at(),
            name: image.field("name").string(),
            version: image.field("version").optional_string(),
        }
    }
}

impl<'t> WorkerKubernetes<'t> {
    fn read(kubernetes: Cursor<'t>) -> Self {
        Self {
            at: kubernetes.at(),
            version: kubernetes.field("version").optional_string(),
            kubelet: kubernetes.field("kubelet").object(KubeletReservations::read),
        }
    }
}

impl<'t> Volume<'t> {
    fn read(volume: Cursor<'t>) -> Self {
        Self {
            at: volume.at(),
            name: volume.field("name").optional_string(),
            volume_type: volume.field("type").optional_string(),
            size: volume.field("size").string(),
            encrypted: volume.field("encrypted").boolean(),
        }
    }
}

impl<'t> WorkerCri<'t> {
    fn read(cri: Cursor<'t>) -> Self {
        let runtime = |node: Cursor<'t>| ContainerRuntime {
            at: node.at(),
            runtime_type: node.field("type").string(),
            provider_config: ProviderConfig::read(node),
        };
        Self {
            at: cri.at(),
            name: cri.field("name").string(),
            container_runtimes: cri.field("containerRuntimes").list(runtime),
        }
    }
}
