//! Recognizes the annotations and switches whose effect is harmless, or is shown in the node plan.

use cpcap_base::revisions::Revisions;
use serde_json::Value;

use crate::plan::FieldEdit;

/// The domains of the annotations that Gardener, its extensions or a deployer act on.
const INTERPRETED_DOMAINS: [&str; 6] =
    ["gardener.cloud", "sapcloud.io", "metal-stack.io", "fluxcd.io", "argoproj.io", "helm.sh"];

/// The operations that reach no node, or whose effect the node plan shows. Completing a rotation is
/// not among them, because it invalidates credentials that clients may still use.
const KNOWN_OPERATIONS: [&str; 16] = [
    "reconcile",
    "renew-garden-access-secrets",
    "renew-workload-identity-tokens",
    "retry",
    "rotate-ssh-keypair",
    "rotate-observability-credentials",
    "rotate-etcd-encryption-key",
    "rotate-etcd-encryption-key-start",
    "rotate-credentials-start",
    "rotate-credentials-start-without-workers-rollout",
    "rotate-ca-start",
    "rotate-ca-start-without-workers-rollout",
    "rotate-serviceaccount-key-start",
    "rotate-serviceaccount-key-start-without-workers-rollout",
    "rotate-rollout-workers",
    "rollout-workers",
];

/// Whether the effect of an edit is known. `has_profile` says whether maintenance can be forecast.
pub(crate) fn has_known_effect(edit: &FieldEdit, has_profile: bool) -> bool {
    let Revisions { old, new } = &edit.values;
    match edit.path.list_fields()[..] {
        [
            "metadata",
            "annotations",
            "gardener.cloud/operation" | "maintenance.gardener.cloud/operation",
        ] => {
            let mut requested = list_operations(new.as_ref());
            requested.all(|operation| {
                let name = operation.split_once('=').map_or(operation, |(name, _)| name);
                KNOWN_OPERATIONS.contains(&name)
                    || name == "maintain" && has_profile
                    || list_operations(old.as_ref()).any(|known| known == operation)
            })
        }
        ["metadata", "annotations", key, ..] => !is_interpreted(key),
        // An empty map is added or removed.
        ["metadata", "annotations"] => edit.values.iter().flatten().all(Value::is_object),
        ["spec", "hibernation", "enabled"] => new.as_ref().is_none_or(Value::is_boolean),
        // Turning it off releases the edits that are waiting, which are unknown.
        ["spec", "maintenance", "confineSpecUpdateRollout"] => *old != Some(Value::Bool(true)),
        _ => false,
    }
}

fn list_operations(annotation: Option<&Value>) -> impl Iterator<Item = &str> {
    let operations = annotation.and_then(Value::as_str).unwrap_or("").split(';');
    operations.map(str::trim).filter(|name| !name.is_empty())
}

fn is_interpreted(key: &str) -> bool {
    let domain = key.split_once('/').map_or("", |(domain, _)| domain);
    let is_below = |parent: &str| {
        let prefix = domain.strip_suffix(parent);
        prefix.is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
    };
    INTERPRETED_DOMAINS.into_iter().any(is_below)
        && domain != "dashboard.gardener.cloud"
        && key != "confirmation.gardener.cloud/deletion"
}
