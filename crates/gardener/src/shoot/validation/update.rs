//! Immutable fields, and changes that depend on the state of the cluster.

use std::collections::HashSet;

use cpcap_base::release::Behavior;

use super::changes::{completed_fields_differ, is_section_changed, is_spec_changed};
use super::context::{ShootSections, ValidationContext};
use super::dns::validate_dns_update;
use super::networking::{validate_mask_size_update, validate_networking_update};
use super::operations::{ETCD_KEY, OPERATION, SERVICE_ACCOUNT_KEY};
use super::self_hosted::validate_self_hosted_update;
use super::violation::ViolationKind::{BlockedUpdate, Immutable};

const AVAILABILITY: &str = "controlPlane.highAvailability";
const FAILURE_TOLERANCE: &str = "controlPlane.highAvailability.failureTolerance.type";

/// Returns whether the spec of a Shoot in deletion changed, which replaces the immutability checks.
pub(super) fn validate_update(
    context: &ValidationContext<'_, '_>,
    old: &ShootSections<'_>,
) -> bool {
    let new = &context.new;
    for check in [
        validate_availability,
        validate_hibernation,
        validate_node_local_dns,
        validate_pending_pools,
        validate_encryption,
    ] {
        context.collector.isolate(|| check(context, old));
    }
    if context.is_deleting() && is_spec_changed(context) {
        return new
            .spec
            .forbidden(BlockedUpdate, "cannot change while the Shoot is being deleted")
            .is_reported();
    }
    for check in [validate_bindings, validate_control_plane_zones] {
        context.collector.isolate(|| check(new, old));
    }
    for check in
        [validate_exposure_class, validate_encryption_provider, validate_added_seed_selector]
    {
        context.collector.isolate(|| check(context, old));
    }
    context.run(&[validate_dns_update, validate_mask_size_update]);
    if new.is_workerless() == old.is_workerless() {
        context.run(&[validate_networking_update, validate_self_hosted_update]);
        let schedulers = [new, old].map(|shoot| shoot.spec.get("schedulerName"));
        let [name, old_name] =
            schedulers.map(|name| name.optional_text().unwrap_or("default-scheduler"));
        if name != old_name {
            schedulers[0].immutable(schedulers[1]);
        }
    }
    false
}

fn validate_encryption_provider(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    const FIELD: &str = "encryptionConfig.provider.type";
    let behavior = Behavior::MutableEncryptionProvider;
    if !context.has_behavior(behavior)
        && context.new.encryption_provider() != old.encryption_provider()
    {
        let provider = context.new.api_server.get(FIELD);
        provider
            .immutable(old.api_server.get(FIELD))
            .help(format!("changing it {}", behavior.requirement()));
    }
}

fn validate_exposure_class(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let behavior = Behavior::MutableExposureClass;
    let class = context.new.spec.get("exposureClassName");
    let previous = old.spec.get("exposureClassName");
    if !context.has_behavior(behavior) && class.differs(previous) {
        class.immutable(previous).help(format!("changing it {}", behavior.requirement()));
    }
}

/// Only an export can show that a Shoot is not scheduled yet.
fn validate_added_seed_selector(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let behavior = Behavior::AddableSeedSelector;
    let selector = context.new.spec.get("seedSelector");
    if !context.has_behavior(behavior)
        && selector.is_set()
        && !old.spec.has("seedSelector")
        && (context.is_scheduled() || context.status.is_none())
    {
        selector
            .flag(Immutable, "cannot be added once the Shoot is scheduled")
            .at_key(selector)
            .help(format!("adding it {}", behavior.requirement()));
    }
}

fn validate_bindings(new: &ShootSections<'_>, old: &ShootSections<'_>) {
    let credentials = new.spec.get("credentialsBindingName");
    if credentials.is_empty() && old.spec.has("credentialsBindingName") {
        credentials.forbidden(Immutable, "cannot be removed");
    }
    if credentials.is_empty() || new.spec.has("secretBindingName") {
        new.spec.require_unchanged(old.spec, &["secretBindingName"]);
    }
}

fn validate_control_plane_zones(new: &ShootSections<'_>, old: &ShootSections<'_>) {
    let [zones, previous] = [new, old].map(|shoot| shoot.spec.get("controlPlane.zones"));
    if zones.is_empty() || !zones.differs(previous) {
        return;
    }
    let [is_zonal, was_zonal] =
        [new, old].map(|shoot| shoot.spec.get(FAILURE_TOLERANCE).text() == "zone");
    let names: HashSet<_> = zones.texts().collect();
    let is_extended = !previous.is_empty() && previous.texts().all(|zone| names.contains(zone));
    if !is_zonal || was_zonal || !is_extended {
        zones
            .forbidden(Immutable, "can only be cleared, or extended for zone failure tolerance")
            .related(previous, "previous value");
    }
}

fn validate_availability(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let spec = context.new.spec;
    if old.spec.has(AVAILABILITY) {
        if context.is_scheduled() {
            spec.require_unchanged(old.spec, &[FAILURE_TOLERANCE]);
        }
    } else if spec.has(AVAILABILITY) && context.is_hibernated() {
        spec.get(FAILURE_TOLERANCE)
            .forbidden(BlockedUpdate, "cannot be added while the Shoot is hibernated");
    }
}

fn validate_hibernation(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let enabled = context.new.spec.get("hibernation.enabled");
    if !enabled.is_true() || old.wants_hibernation() {
        return;
    }
    if matches!(context.rotation_phase(ETCD_KEY), "Preparing" | "Completing")
        || matches!(
            context.rotation_phase(SERVICE_ACCOUNT_KEY),
            "Preparing" | "Completing" | "PreparingWithoutWorkersRollout"
        )
    {
        enabled.forbidden(BlockedUpdate, "cannot become true during a key rotation");
    } else if old.encrypted_resources() != context.applied_encrypted_resources() {
        enabled.forbidden(
            BlockedUpdate,
            "cannot become true until `encryptionConfig` has been applied",
        );
    }
}

fn validate_node_local_dns(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let [dns, previous] =
        [&context.new, old].map(|shoot| shoot.spec.get("systemComponents.nodeLocalDNS"));
    if dns.get("enabled").is_true() != previous.get("enabled").is_true()
        && old.pools().any(|(pool, defaulted)| {
            defaulted.is_in_place()
                && (old.pool_version(pool, defaulted).before(34) || old.uses_ipvs())
        })
    {
        dns.forbidden(BlockedUpdate, "cannot be toggled because a worker pool is updated in place")
            .help("this requires Kubernetes 1.34 or later, and a kube-proxy mode other than IPVS");
    }
}

fn validate_pending_pools(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let new = &context.new;
    if !context.status.is_some_and(|status| status.has("inPlaceUpdates.pendingWorkerUpdates"))
        || new.annotations.key(OPERATION).text() == "force-in-place-update"
    {
        return;
    }
    if new.version.is_malformed {
        new.kubernetes
            .get("version")
            .forbidden(BlockedUpdate, "must be valid while in-place updates are pending");
        return;
    }
    let pending = context.pending_pools();
    let old_pools = old.pools_by_name();
    let version_changed = *new.defaulted.kubernetes_version != *old.defaulted.kubernetes_version;
    let kubelet_changed =
        is_section_changed(new.kubernetes.get("kubelet"), old.kubernetes.get("kubelet"));
    for (pool, defaulted) in
        new.pools().filter(|(_, pool)| pool.is_in_place() && pending.contains(*pool.name))
    {
        let Some((previous, previous_defaulted)) = old_pools.get(*defaulted.name) else {
            continue;
        };
        if is_section_changed(pool, *previous)
            || completed_fields_differ(defaulted, previous_defaulted)
            || version_changed && !pool.has("kubernetes.version")
            || kubelet_changed && !pool.has("kubernetes.kubelet")
        {
            pool.forbidden(BlockedUpdate, "cannot change while its in-place update is pending")
                .help("wait for it to finish, or request the operation `force-in-place-update`");
        }
    }
}

fn validate_encryption(context: &ValidationContext<'_, '_>, old: &ShootSections<'_>) {
    let new = &context.new;
    let resources_changed = new.encrypted_resources() != old.encrypted_resources();
    let provider_changed = new.encryption_provider() != old.encryption_provider();
    if !resources_changed && !provider_changed {
        return;
    }
    let is_applied = context.status.is_none()
        || context.applied_encrypted_resources() == old.encrypted_resources()
            && context.status_text("credentials.encryptionAtRest.provider.type")
                == old.encryption_provider();
    let obstacles = [
        (new.wants_hibernation(), "while the Shoot is hibernated"),
        (context.is_rotating(ETCD_KEY), "during an etcd key rotation"),
        (!is_applied, "until the previous encryption settings are applied"),
        // The remaining ones apply only to the provider.
        (!context.is_ready(), "until the Shoot has been created"),
        (resources_changed, "together with the encrypted resources"),
    ];
    for (path, changed, obstacles) in [
        ("encryptionConfig.resources", resources_changed, &obstacles[..3]),
        ("encryptionConfig.provider.type", provider_changed, &obstacles[..]),
    ] {
        if let Some((_, condition)) = obstacles.iter().find(|(applies, _)| changed && *applies) {
            new.api_server.get(path).forbidden(BlockedUpdate, format!("cannot change {condition}"));
        }
    }
}
