//! The edits that the maintenance controller makes to a Shoot after it has chosen the new versions
//! (`docs/gardener/maintenance.md#clean-up-before-an-upgrade`).

use cpcap_base::config::Deployment;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::normalised;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::release::Behavior;
use serde_json::{Value as Json, json};

use super::feature_tables::{
    ADMISSION_PLUGINS, FEATURE_GATES, KubernetesFeature, NEWEST_KUBERNETES_MINOR,
};

/// The fields that are removed from each Kubernetes minor version on.
const REMOVED_FIELDS: &[(u64, &str)] = &[
    (33, "spec.kubernetes.kubeControllerManager.podEvictionTimeout"),
    (33, "spec.kubernetes.clusterAutoscaler.maxEmptyBulkDelete"),
    (35, "spec.addons"),
    (35, "spec.kubernetes.kubeScheduler.kubeMaxPDVols"),
    (35, "spec.kubernetes.kubeAPIServer.enableAnonymousAuthentication"),
    (35, "spec.kubernetes.kubeAPIServer.watchCacheSizes.default"),
];

const COMPONENT_GATES: [&str; 5] = [
    "spec.kubernetes.kubeAPIServer.featureGates",
    "spec.kubernetes.kubeControllerManager.featureGates",
    "spec.kubernetes.kubeScheduler.featureGates",
    "spec.kubernetes.kubeProxy.featureGates",
    "spec.kubernetes.kubelet.featureGates",
];
const POOL_GATES: &str = "kubernetes.kubelet.featureGates";
const PLUGINS: &str = "spec.kubernetes.kubeAPIServer.admissionPlugins";
const DNS_PROVIDERS: &str = "spec.dns.providers";
const NGINX_ENABLED: &str = "spec.addons.nginxIngress.enabled";
const SECRET_BINDING: &str = "spec.secretBindingName";
const CREDENTIALS_BINDING: &str = "spec.credentialsBindingName";

/// A field and its new value, or `None` to remove it.
pub(crate) type CleanupEdit = (FieldPath, Option<Json>);

/// The CredentialsBinding with which maintenance replaces a SecretBinding.
#[derive(Clone, Debug, Default)]
pub enum BindingSuccessor {
    #[default]
    Created,
    Existing(String),
    /// It cannot be created, so the Shoot keeps its SecretBinding.
    Impossible,
}

/// Lists the edits to `manifest` for a window that results in the versions of `updated`. Locked
/// feature gates, `runtimeConfig` and provider configuration are left alone.
pub fn plan_cleanup(
    manifest: Cursor<'_>,
    updated: &Shoot<'_>,
    deployment: &Deployment,
    successor: &BindingSuccessor,
) -> Vec<CleanupEdit> {
    let mut edits = Vec::new();
    let Some(minor) = parse_minor(*updated.kubernetes_version) else {
        return edits;
    };
    let field = |path| follow_path(manifest, path);
    for &(since, path) in REMOVED_FIELDS {
        if minor >= since && field(path).is_set() {
            edits.push((path.into(), None));
        }
    }
    let name = *field(SECRET_BINDING).string();
    if minor >= 34 && !name.is_empty() {
        let binding = match successor {
            BindingSuccessor::Created => Some(name_migrated_binding(name)),
            BindingSuccessor::Existing(name) => Some(name.clone()),
            BindingSuccessor::Impossible => None,
        };
        if let Some(binding) = binding {
            edits.push((SECRET_BINDING.into(), None));
            if !field(CREDENTIALS_BINDING).is_set() {
                edits.push((CREDENTIALS_BINDING.into(), Some(binding.into())));
            }
        }
    }
    if minor >= 35 {
        replace_dns_secrets(field(DNS_PROVIDERS), &mut edits);
    }
    edits.extend(plan_routine_cleanup(manifest, updated, deployment));
    edits
}

/// The part of [`plan_cleanup`] that every window performs, even if it updates no version.
pub fn plan_routine_cleanup(
    manifest: Cursor<'_>,
    updated: &Shoot<'_>,
    deployment: &Deployment,
) -> Vec<CleanupEdit> {
    let mut edits = Vec::new();
    let Some(minor) = parse_minor(*updated.kubernetes_version) else {
        return edits;
    };
    let field = |path| follow_path(manifest, path);
    if minor < 35 && disallows_nginx(deployment) && *field(NGINX_ENABLED).boolean() == Some(true) {
        edits.push((NGINX_ENABLED.into(), Some(false.into())));
    }
    for path in COMPONENT_GATES {
        let gates = list_unavailable_gates(field(path), minor);
        edits.extend(gates.map(|name| (FieldPath::from(path).field(name), None)));
    }
    let pools = field("spec.provider.workers").list(|pool| follow_path(pool, POOL_GATES));
    for (index, (gates, worker)) in pools.iter().zip(updated.workers.iter()).enumerate() {
        let own_minor = worker.kubernetes_version().and_then(|version| parse_minor(*version));
        for name in list_unavailable_gates(*gates, own_minor.unwrap_or(minor)) {
            let pool = FieldPath::from("spec.provider.workers").index(index);
            edits.push((pool.join(&POOL_GATES.into()).field(name), None));
        }
    }
    let plugins = field(PLUGINS).list(|plugin| *plugin.field("name").string());
    for (index, name) in plugins.iter().enumerate() {
        if !is_available(ADMISSION_PLUGINS, name, minor) {
            edits.push((FieldPath::from(PLUGINS).index(index), None));
        }
    }
    edits
}

/// Whether the nginx addon cannot be enabled, and is turned off in the Shoots that have it.
pub(super) fn disallows_nginx(deployment: &Deployment) -> bool {
    deployment.disable_nginx_ingress && deployment.release.has(Behavior::NginxIngressGate)
}

/// The name of the CredentialsBinding that maintenance creates for a SecretBinding.
pub fn name_migrated_binding(secret_binding: &str) -> String {
    format!("force-migrated-{secret_binding}")
}

/// A stored Shoot has a `credentialsRef` for each `secretName`, which a manifest may omit.
fn replace_dns_secrets(providers: Cursor<'_>, edits: &mut Vec<CleanupEdit>) {
    for (index, provider) in providers.list(|provider| provider).iter().enumerate() {
        let Some(name) = *provider.field("secretName").optional_string() else {
            continue;
        };
        let path = FieldPath::from(DNS_PROVIDERS).index(index);
        if !provider.field("credentialsRef").is_set() {
            let reference = json!({"apiVersion": "v1", "kind": "Secret", "name": name});
            edits.push((path.clone().field("credentialsRef"), Some(reference)));
        }
        edits.push((path.field("secretName"), None));
    }
}

fn list_unavailable_gates(gates: Cursor<'_>, minor: u64) -> impl Iterator<Item = &str> {
    gates
        .map(|name, _| *name)
        .value
        .into_iter()
        .filter(move |name| !is_available(FEATURE_GATES, name, minor))
}

fn is_available(table: &[KubernetesFeature], name: &str, minor: u64) -> bool {
    let position = table.binary_search_by_key(&name, |feature| feature.name);
    // A name that the table lacks may be new.
    position.map_or(minor > NEWEST_KUBERNETES_MINOR, |index| {
        let KubernetesFeature { added, removed, .. } = table[index];
        minor >= added.into() && removed.is_none_or(|removed| minor < removed.into())
    })
}

fn follow_path<'t>(from: Cursor<'t>, path: &str) -> Cursor<'t> {
    path.split('.').fold(from, Cursor::field)
}

fn parse_minor(version: &str) -> Option<u64> {
    let number = normalised::number(version)?;
    (number.major == 1).then_some(number.minor)
}
