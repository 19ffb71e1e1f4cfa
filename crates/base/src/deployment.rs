//! Describes where and how a set of manifests is deployed.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::Serialize;

use crate::field_evidence::FieldEvidence;
use crate::machine_catalog::MachineCatalogs;
use crate::release::{GardenerRelease, SHOOT_FEATURE_GATES};

/// Where and how the manifests in a [`Sources`](crate::source::Sources) are deployed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deployment {
    /// How manifests are sent to the API server.
    pub apply_mode: ApplyMode,
    /// Whether `apply_mode` is only the default, because no flag or setting selects one.
    pub is_apply_mode_assumed: bool,
    /// Whether every manifest describes an object that already exists.
    pub objects_exist: bool,
    /// The Kubernetes minor version (the `x` of `1.x`) that Shoots are to be upgraded to.
    pub target_kubernetes: Option<u64>,
    /// Whether the Gardener feature gate `DisableNginxIngressInShoot` is on.
    pub disable_nginx_ingress: bool,
    /// Whether the Gardener feature gate `LiveControlPlaneMigration` is on.
    pub live_migration: bool,
    /// The other Gardener feature gates for Shoots that are on.
    pub other_gates: BTreeSet<&'static str>,
    /// The numbers of the context files (`FileId.0`) that hold exports of the stored objects.
    pub stored_files: Vec<u32>,
    /// Where the stored objects came from.
    pub exports: Vec<ExportSummary>,
    /// The numbers of the files whose Shoots are created anew, and never updated.
    pub create_only_files: BTreeSet<u32>,
    /// Whether the files are known to form one landscape, in which names are unique.
    pub is_one_landscape: bool,
    /// The names of the configured landscapes that a report about the files covers.
    pub landscapes: Vec<String>,
    /// Set by `Sources::set_release`.
    pub release: GardenerRelease,
    /// Whether `release` comes from the garden's `gardener-info` ConfigMap.
    pub is_release_published: bool,
    /// Set by `Sources::set_field_evidence`.
    pub field_evidence: FieldEvidence,
    pub(crate) machine_catalogs: Option<std::sync::Arc<MachineCatalogs>>,
    /// The release that the landscape moves from, if a Gardener upgrade is being checked.
    pub previous_release: Option<GardenerRelease>,
    /// The gates of the base revision, if they differ.
    pub previous_gates: Option<ShootGates>,
}

/// Whether each of the [`SHOOT_FEATURE_GATES`] is on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShootGates([bool; SHOOT_FEATURE_GATES.len()]);

/// The identity of an object within a landscape.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OwnedObjectKey {
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
}

impl OwnedObjectKey {
    pub fn is_shoot(&self) -> bool {
        self.kind == "Shoot"
    }
}

/// An export or a cluster that stored objects were read from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExportSummary {
    /// The file name, or a description of the cluster.
    pub name: String,
    /// The number of Shoots.
    pub shoots: usize,
    /// The number of Shoots that no manifest and no earlier export has.
    pub shoots_without_manifest: usize,
    /// The number of Shoots that an earlier export has too.
    #[serde(skip)]
    pub repeated_shoots: usize,
    /// The number of CloudProfiles and NamespacedCloudProfiles.
    pub profiles: usize,
    /// The namespaces that were read. Present only if the others were not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespaces: Option<Vec<String>>,
}

impl ExportSummary {
    pub fn new(name: &str, namespaces: Option<Vec<String>>) -> Self {
        Self { name: name.to_owned(), namespaces, ..Self::default() }
    }

    /// Counts an object. `is_new` says whether only this export has it so far.
    pub fn count(&mut self, is_shoot: bool, is_new: bool) {
        self.shoots += usize::from(is_shoot);
        self.shoots_without_manifest += usize::from(is_shoot && is_new);
        self.profiles += usize::from(!is_shoot);
    }
}

/// The Gardener feature gates that are public fields of [`Deployment`].
pub(crate) const SHOOT_GATES: [&str; 2] =
    ["DisableNginxIngressInShoot", "LiveControlPlaneMigration"];

impl Deployment {
    /// Sets a feature gate for Shoots, such as one of the [`SHOOT_GATES`]. Other names are ignored.
    pub fn set_gate(&mut self, name: &str, enabled: bool) {
        let [nginx_ingress, live_migration] = SHOOT_GATES;
        if name == nginx_ingress {
            self.disable_nginx_ingress = enabled;
        } else if name == live_migration {
            self.live_migration = enabled;
        } else if enabled {
            let gate = SHOOT_FEATURE_GATES.iter().find(|gate| gate.name == name);
            self.other_gates.extend(gate.map(|gate| gate.name));
        } else {
            self.other_gates.remove(name);
        }
    }

    fn has_gate(&self, name: &str) -> bool {
        let [nginx_ingress, live_migration] = SHOOT_GATES;
        name == nginx_ingress && self.disable_nginx_ingress
            || name == live_migration && self.live_migration
            || self.other_gates.contains(name)
    }

    pub fn shoot_gates(&self) -> ShootGates {
        ShootGates(std::array::from_fn(|index| self.has_gate(SHOOT_FEATURE_GATES[index].name)))
    }

    pub fn set_shoot_gates(&mut self, gates: ShootGates) {
        for (gate, enabled) in SHOOT_FEATURE_GATES.iter().zip(gates.0) {
            self.set_gate(gate.name, enabled);
        }
    }

    /// Whether the change that is being checked selects another release or other gates for Shoots.
    pub fn changes_server(&self) -> bool {
        self.previous_release.is_some() || self.previous_gates.is_some()
    }
}

/// How manifests are sent to the API server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ApplyMode {
    /// `kubectl apply`.
    #[default]
    Client,
    /// `kubectl apply --server-side`.
    Server,
    /// `kubectl apply --server-side --force-conflicts`.
    ServerForce,
    /// All changed objects are replaced at once, and no stored field is retained.
    Replace,
    /// Like `ServerForce`, but nothing is applied unless a dry run of every object succeeds.
    Flux,
}

impl ApplyMode {
    /// All modes.
    pub const ALL: &[Self] =
        &[Self::Client, Self::Server, Self::ServerForce, Self::Flux, Self::Replace];

    /// The name used in flags, settings and JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Client => "client",
            Self::Server => "server",
            Self::ServerForce => "server-force",
            Self::Replace => "replace",
            Self::Flux => "flux",
        }
    }

    /// Looks up a mode by name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|mode| mode.as_str() == name)
    }

    /// Whether the API server merges the manifest, rather than kubectl.
    #[must_use]
    pub fn is_server_side(self) -> bool {
        matches!(self, Self::Server | Self::ServerForce | Self::Flux)
    }
}
