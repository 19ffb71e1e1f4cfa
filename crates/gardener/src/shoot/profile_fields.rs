//! The fields of a Shoot whose admission or effect depends on its profile.

use std::collections::HashMap;

use cpcap_base::model::cursor::Cursor;

/// The fields below `spec` that admission or maintenance compare with the profile.
const DEPENDENT_FIELDS: [&str; 12] = [
    "cloudProfile",
    "cloudProfileName",
    "region",
    "accessRestrictions",
    "controlPlane",
    "kubernetes.version",
    "kubernetes.kubelet.kubeReserved",
    "kubernetes.kubelet.systemReserved",
    "maintenance.autoUpdate",
    "provider.type",
    "provider.infrastructureConfig",
    "provider.controlPlaneConfig",
];

/// The same for a worker pool. Its size matters only if it grows, because of the profile's limits.
const DEPENDENT_POOL_FIELDS: [&str; 10] = [
    "machine",
    "cri",
    "zones",
    "volume",
    "dataVolumes",
    "updateStrategy",
    "providerConfig",
    "kubernetes.version",
    "kubernetes.kubelet.kubeReserved",
    "kubernetes.kubelet.systemReserved",
];

fn any_differs(old: Cursor<'_>, new: Cursor<'_>, paths: &[&str]) -> bool {
    paths.iter().any(|path| {
        let value = |root: Cursor<'_>| {
            let node = path.split('.').fold(root, Cursor::field).node();
            node.map(|node| root.tree().to_json(node))
        };
        value(old) != value(new)
    })
}

fn pool_depends_on_profile(old: Cursor<'_>, new: Cursor<'_>) -> bool {
    let may_grow = |name: &str| match (*old.field(name).integer(), *new.field(name).integer()) {
        (Some(old), Some(new)) => new > old,
        _ => any_differs(old, new, &[name]),
    };
    any_differs(old, new, &DEPENDENT_POOL_FIELDS) || may_grow("minimum") || may_grow("maximum")
}

/// Whether the profile can decide the result of an update from one manifest to another.
pub fn edit_depends_on_profile(old: Cursor<'_>, new: Cursor<'_>) -> bool {
    let old = old.field("spec");
    let new = new.field("spec");
    let old_pools = old.field("provider").field("workers");
    let new_pools = new.field("provider").field("workers");
    let pools = old_pools.list(|pool| (*pool.field("name").string(), pool));
    let pools: HashMap<&str, Cursor<'_>> = pools.value.into_iter().collect();
    let listed = new_pools.list(|pool| pool).value;
    any_differs(old, new, &DEPENDENT_FIELDS)
        || listed.is_empty() && any_differs(old, new, &["provider.workers"])
        || listed.into_iter().any(|pool| {
            let old = pools.get(*pool.field("name").string());
            old.is_none_or(|old| pool_depends_on_profile(*old, pool))
        })
}
