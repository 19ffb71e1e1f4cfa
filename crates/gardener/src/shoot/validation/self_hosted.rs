//! Shoots whose control plane runs on one of their own worker pools.

use std::collections::HashSet;

use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::model::cursor::IntOrString;
use cpcap_base::model::name::annotation_key_faults;
use cpcap_base::model::shoot::{UpdateStrategy, Worker};
use cpcap_base::release::Behavior;

use super::context::{ShootSections, ValidationContext};
use super::field::ShootField;
use super::formats::{DNS_LABEL, DNS_SUBDOMAIN, QUALIFIED_NAME};
use super::pools::allows_system_components;
use super::references::{WORKLOAD_IDENTITY, credentials_kinds, reference_kind, validate_reference};
use super::table::FieldRequirement::{Custom, Format, NoneOf, NotEmpty, OneOf};
use super::table::{CheckRow, check_rows, check_section, row};
use super::violation::ViolationKind::{Conflict, Disallowed, Immutable, Malformed, OutOfRange};

const BACKUP: &[CheckRow] = &[
    row(&["provider", "credentialsRef.namespace"], NotEmpty),
    row(&["credentialsRef.name", "credentialsRef.namespace"], Format(DNS_SUBDOMAIN))
        .even_if_unset(),
];

const BUCKET_NAME: &[CheckRow] =
    &[row(&["backup.bucketName"], NoneOf(&[""], "omit it to get the default bucket"))
        .error_type(Invalid)
        .reported_as("bucketName")];

const BACKUP_CONFIRMATION: &str = "confirmation.gardener.cloud/change-backup";

const LOAD_BALANCER_SERVICES: &[CheckRow] = &[
    row(&["annotations"], Custom(validate_annotation_keys)),
    row(&["class"], Format(QUALIFIED_NAME)),
    row(&["externalTrafficPolicy"], OneOf(&["Cluster", "Local"])),
];

pub(super) fn validate_self_hosted(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    if shoot.control_plane_pool().is_none() {
        return;
    }
    if let Some(hibernation) = shoot.spec.find("hibernation") {
        hibernation.forbidden(Conflict, "must not be set on a self-hosted Shoot");
    }
    if context.is_scheduled() {
        shoot.spec.get("seedName").invalid(Conflict, "must not be set on a self-hosted Shoot");
    }
    let namespace = shoot.metadata.get("namespace");
    if !super::twins::may_be_garden(namespace.text()) {
        namespace.invalid(Conflict, "must be `garden` for a self-hosted Shoot");
    }
    context.run(&[validate_update_strategies, validate_total_minimum]);
    let mut zones = HashSet::new();
    for (index, (pool, defaulted)) in
        shoot.pools().filter(|(pool, _)| pool.has("controlPlane")).enumerate()
    {
        let control_plane = pool.get("controlPlane");
        if index == 0 {
            validate_pool_size(context, pool);
            context.collector.isolate(|| validate_pool_budgets(context, pool, defaulted));
        } else {
            control_plane.invalid(Conflict, "can be set on only one worker pool");
        }
        if let Some(backup) = control_plane.find("backup") {
            validate_backup(shoot, backup);
            check_rows(control_plane, BUCKET_NAME);
        }
        check_section(control_plane.get("loadBalancerServices"), LOAD_BALANCER_SERVICES);
        let exposure = control_plane.get("exposure");
        if let Some(extension) = exposure.find("extension") {
            DNS_LABEL
                .require(extension.find("type").unwrap_or(shoot.provider.get("type")))
                .reported_as(exposure.get("type"));
            if exposure.has("dns") {
                exposure.invalid(Conflict, "must not set both `dns` and `extension`");
            }
        }
        zones.extend(pool.get("zones").texts());
    }
    for pool in shoot.workers.items() {
        let components = pool.get("systemComponents");
        let is_allowed = allows_system_components(pool);
        if !is_allowed
            && pool.has("controlPlane")
            && context.has_behavior(Behavior::ControlPlaneSystemComponents)
        {
            components.get("allow").forbidden(Conflict, "must be true in the control plane pool");
        }
        if is_allowed && pool.get("zones").texts().any(|zone| !zones.contains(zone)) {
            components
                .invalid(Conflict, "can run only in the zones of the control plane pool")
                .help("set `systemComponents.allow: false` on this pool");
        }
    }
}

fn validate_update_strategies(context: &ValidationContext<'_, '_>) {
    if !context.has_behavior(Behavior::UnmanagedUpdateStrategy) || !context.new.is_unmanaged() {
        return;
    }
    for strategy in context.new.pool_fields("updateStrategy") {
        if strategy.is_set() && strategy.text() != "AutoInPlaceUpdate" {
            strategy.invalid(
                Conflict,
                "must be `AutoInPlaceUpdate` in a self-hosted Shoot without a binding",
            );
        }
    }
}

fn validate_total_minimum(context: &ValidationContext<'_, '_>) {
    let minimums = context.new.pool_fields("minimum").filter_map(|minimum| minimum.integer());
    let total = minimums.fold(0, i64::saturating_add);
    if total < 2 && context.has_behavior(Behavior::SelfHostedMinimum) {
        let predicate = format!(
            "must have at least 2 nodes in a self-hosted Shoot, but the minimums add up to {total}"
        );
        context
            .new
            .workers
            .invalid(OutOfRange, predicate)
            .help("add a second pool with a `minimum` of at least 1");
    }
}

fn validate_annotation_keys(annotations: ShootField<'_>) {
    for (key, value) in annotations.entries() {
        if !annotation_key_faults(key).is_empty() {
            annotations
                .invalid(Malformed, format!("has the key `{key}`, which is not a qualified name"))
                .at_key(value);
        }
    }
}

fn validate_pool_size(context: &ValidationContext<'_, '_>, pool: ShootField<'_>) {
    let availability = context.new.spec.get("controlPlane.highAvailability");
    let minimum = pool.get("minimum");
    let maximum = pool.get("maximum");
    let [least, most] = [minimum, maximum].map(|count| count.integer().unwrap_or_default());
    let behavior = Behavior::AvailableControlPlanePool;
    if context.has_behavior(behavior) {
        if least != most {
            minimum.invalid(OutOfRange, "must equal `maximum` in the control plane pool");
        }
    } else if [least, most] != [1, 1] {
        minimum
            .invalid(OutOfRange, "and `maximum` must both be 1 in the control plane pool")
            .help(format!("a highly available control plane {}", behavior.requirement()));
    }
    let (nodes, condition) = if availability.is_set() { (3, "with") } else { (1, "without") };
    if most != nodes {
        maximum.invalid(OutOfRange, format!("must be {nodes} {condition} high availability"));
    }
    let zones = pool.get("zones");
    if availability.get("failureTolerance.type").text() == "zone" && zones.items().len() != 3 {
        zones.invalid(Conflict, "must list three zones for the failure tolerance `zone`");
    }
}

fn validate_pool_budgets(
    context: &ValidationContext<'_, '_>,
    pool: ShootField<'_>,
    defaulted: &Worker<'_>,
) {
    const AVAILABLE: &str = "in a highly available control plane pool";
    pool.get("updateStrategy").read();
    let is_available = context.new.spec.has("controlPlane.highAvailability");
    let (expected, condition) =
        if is_available && !context.has_behavior(Behavior::AvailableControlPlanePool) {
            ([1, 1], AVAILABLE)
        } else if is_available && !defaulted.is_in_place() {
            // Each zone gets its new node before it loses the old one.
            ([pool.get("zones").items().len().max(1), 0], AVAILABLE)
        } else if defaulted.strategy() == Some(UpdateStrategy::AutoInPlace)
            && (is_available || context.has_behavior(Behavior::ControlPlaneInPlaceBudget))
        {
            ([0, 1], "in a control plane pool with `AutoInPlaceUpdate`")
        } else {
            return;
        };
    let budgets =
        [("maxSurge", *defaulted.max_surge), ("maxUnavailable", *defaulted.max_unavailable)];
    for ((name, budget), expected) in budgets.into_iter().zip(expected) {
        // The API server takes a percentage for zero.
        let count = budget.and_then(|budget| match budget {
            IntOrString::Int(count) => usize::try_from(count).ok(),
            IntOrString::String(text) => Some(text.parse().unwrap_or_default()),
        });
        if count != Some(expected) {
            pool.get(name).invalid(OutOfRange, format!("must be {expected} {condition}"));
        }
    }
}

fn validate_backup(shoot: &ShootSections<'_>, backup: ShootField<'_>) {
    check_rows(backup, BACKUP);
    let region = backup.get("region");
    let reference = backup.get("credentialsRef");
    if region.is_empty() && backup.get("provider").text() != shoot.provider.get("type").text() {
        region.required("is required when the backup uses a different provider");
    }
    if !reference.is_set() {
        reference.required("is required");
        return;
    }
    validate_reference(reference, credentials_kinds(reference.collector.release()));
    if reference_kind(reference) == WORKLOAD_IDENTITY {
        reference.forbidden(Disallowed, "must not be a WorkloadIdentity");
    }
    let namespace = reference.get("namespace");
    let expected = shoot.metadata.get("namespace");
    if !expected.is_empty() && namespace.text() != expected.text() {
        namespace.forbidden(Conflict, "must be the namespace of the Shoot");
    }
}

pub(super) fn validate_self_hosted_update(context: &ValidationContext<'_, '_>) {
    let (new, Some(old)) = (&context.new, &context.old) else {
        return;
    };
    let [name, old_name] =
        [new, old].map(|shoot| Some(shoot.control_plane_pool()?.get("name").text()));
    if name != old_name {
        new.workers.forbidden(Immutable, "cannot add, remove or rename the control plane pool");
    }
    if old_name.is_none() {
        return;
    }
    let old_pools = old.pools_by_name();
    for pool in new.workers.items() {
        let backup = pool.get("controlPlane.backup");
        match old_pools
            .get(pool.get("name").text())
            .and_then(|(old, _)| old.find("controlPlane.backup"))
        {
            Some(previous) if backup.is_set() => validate_backup_update(context, backup, previous),
            Some(previous) => {
                backup.immutable(previous);
            }
            None => {}
        }
    }
}

fn validate_backup_update(
    context: &ValidationContext<'_, '_>,
    backup: ShootField<'_>,
    previous: ShootField<'_>,
) {
    const LOCATION: &[&str] = &["provider", "region"];
    let is_changed = |name: &'static str| backup.get(name).differs(previous.get(name));
    if !context.has_behavior(Behavior::MovableBackup) {
        backup.require_unchanged(previous, LOCATION);
    } else if !context.new.is_annotation_true(BACKUP_CONFIRMATION) {
        let help = format!(
            "revert the change. To move the backup, set a new `bucketName` and the annotation \
             `{BACKUP_CONFIRMATION}: \"true\"`"
        );
        context.collector.report_amended(
            || backup.require_unchanged(previous, &["bucketName", "provider", "region"]),
            |violation| violation.help = Some(help.clone()),
        );
    } else if LOCATION.iter().copied().any(is_changed) && !is_changed("bucketName") {
        backup
            .forbidden(
                Immutable,
                "can move to another provider or region only with a new `bucketName`",
            )
            .related(previous, "previous backup");
    }
}
