//! The annotations that request an operation, immediately or during the next maintenance.

use std::collections::{HashMap, HashSet};
use std::fmt::Display;

use super::changes::is_spec_changed;
use super::context::ValidationContext;
use super::field::{ShootField, ViolationHandle};
use super::violation::ViolationKind::{Conflict, Operation};
use OperationAction::{
    Complete, DeferredStart, Exclusive, Renewal, Rollout, RotationRollout, Simple, Start,
};
use cpcap_base::finding::ErrorType::{Duplicate, Invalid, NotSupported, Required};
use cpcap_base::model::shoot::Worker;
use cpcap_base::model::spelling::near;
use cpcap_base::release::Behavior;

pub(super) const OPERATION: &str = "gardener.cloud/operation";
pub(crate) const MAINTENANCE_OPERATION: &str = "maintenance.gardener.cloud/operation";
pub(super) const CA: &str = "certificateAuthorities";
pub(super) const SERVICE_ACCOUNT_KEY: &str = "serviceAccountKey";
pub(super) const ETCD_KEY: &str = "etcdEncryptionKey";
const ALL: &[&str] = &[CA, SERVICE_ACCOUNT_KEY, ETCD_KEY];
pub(super) const TWO_PHASE_ETCD_ROTATION: [&str; 2] =
    ["rotate-etcd-encryption-key-start", "rotate-etcd-encryption-key-complete"];

#[derive(Clone, Copy, PartialEq, Eq)]
enum OperationAction {
    /// Cannot be combined with any other operation.
    Exclusive,
    Simple,
    Renewal,
    Start,
    /// Starts a rotation without rolling the worker nodes.
    DeferredStart,
    Complete,
    Rollout,
    RotationRollout,
}

/// Each operation, what it does, and the entries of `status.credentials.rotation` that it affects.
const OPERATIONS: &[(&str, OperationAction, &[&str])] = &[
    ("maintain", Exclusive, &[]),
    ("retry", Exclusive, &[]),
    ("force-in-place-update", Exclusive, &[]),
    ("reconcile", Simple, &[]),
    ("rotate-ssh-keypair", Simple, &[]),
    ("rotate-observability-credentials", Simple, &[]),
    ("renew-garden-access-secrets", Renewal, &[]),
    ("renew-workload-identity-tokens", Renewal, &[]),
    ("rotate-credentials-start", Start, ALL),
    ("rotate-credentials-start-without-workers-rollout", DeferredStart, ALL),
    ("rotate-credentials-complete", Complete, ALL),
    ("rotate-ca-start", Start, &[CA]),
    ("rotate-ca-start-without-workers-rollout", DeferredStart, &[CA]),
    ("rotate-ca-complete", Complete, &[CA]),
    ("rotate-serviceaccount-key-start", Start, &[SERVICE_ACCOUNT_KEY]),
    (
        "rotate-serviceaccount-key-start-without-workers-rollout",
        DeferredStart,
        &[SERVICE_ACCOUNT_KEY],
    ),
    ("rotate-serviceaccount-key-complete", Complete, &[SERVICE_ACCOUNT_KEY]),
    ("rotate-etcd-encryption-key", Start, &[ETCD_KEY]),
    ("rotate-etcd-encryption-key-start", Start, &[ETCD_KEY]),
    ("rotate-etcd-encryption-key-complete", Complete, &[ETCD_KEY]),
    ("rollout-workers", Rollout, &[]),
    ("rotate-rollout-workers", RotationRollout, &[]),
];

/// One item of an operation annotation.
#[derive(Clone, Copy)]
struct RequestedOperation<'a> {
    annotations: ShootField<'a>,
    key: &'static str,
    text: &'a str,
    /// `None` if the operation is unknown.
    action: Option<OperationAction>,
    credentials: &'static [&'static str],
}

impl<'a> RequestedOperation<'a> {
    fn parse_all(annotations: ShootField<'a>, key: &'static str) -> Vec<Self> {
        let value = annotations.key(key).text();
        if value.is_empty() {
            return Vec::new();
        }
        value.split(';').map(|text| Self::parse_entry(annotations, key, text.trim())).collect()
    }

    fn parse_entry(annotations: ShootField<'a>, key: &'static str, text: &'a str) -> Self {
        let entry = OPERATIONS.iter().find(|(name, action, _)| {
            text == *name || matches!(action, Rollout | RotationRollout) && text.starts_with(name)
        });
        Self {
            annotations,
            key,
            text,
            action: entry.map(|entry| entry.1),
            credentials: entry.map_or(&[], |entry| entry.2),
        }
    }

    fn is_start(&self) -> bool {
        matches!(self.action, Some(Start | DeferredStart))
    }

    fn is_rollout(&self) -> bool {
        matches!(self.action, Some(Rollout | RotationRollout))
    }

    fn rotates_key(&self) -> bool {
        self.credentials.iter().any(|credential| *credential != CA)
    }

    fn is_etcd_start(&self) -> bool {
        self.is_start() && self.credentials == [ETCD_KEY]
    }

    /// Whether this rotation of all credentials makes `other` redundant.
    fn implies(&self, other: &Self) -> bool {
        let is_single_step = other.is_etcd_start() || other.action == Some(Simple);
        other.credentials != ALL
            && (self.action == other.action || self.is_start() && is_single_step)
    }

    fn conflicts_with(&self, other: &Self) -> bool {
        if self.key != other.key {
            let is_same_step = self.is_start() == other.is_start();
            is_same_step && self.credentials == ALL && other.credentials != ALL
        } else if self.is_etcd_start() {
            other.is_etcd_start() && self.text < other.text
        } else {
            (self.action, other.action) == (Some(Start), Some(DeferredStart))
                && self.credentials.iter().any(|credential| other.credentials.contains(credential))
        }
    }

    fn reject(&self, reason: impl Display) -> ViolationHandle<'a> {
        let predicate = format!("requests `{}`, which {reason}", self.text);
        let violation = self.annotations.key(self.key).forbidden(Operation, predicate);
        violation.reported_as(self.annotations.subscript_path(self.key))
    }
}

/// Whether the Shoot asks for an immediate rotation of its certificate authorities.
pub(super) fn starts_ca_rotation(annotations: ShootField<'_>) -> bool {
    RequestedOperation::parse_all(annotations, OPERATION)
        .iter()
        .any(|operation| operation.is_start() && operation.credentials.contains(&CA))
}

fn remove_repeated(operations: &mut Vec<RequestedOperation<'_>>) {
    let mut seen = HashSet::new();
    operations.retain(|operation| seen.insert(operation.text));
}

pub(super) fn validate_operations(context: &ValidationContext<'_, '_>) {
    let annotations = context.new.annotations;
    let mut lists = [OPERATION, MAINTENANCE_OPERATION]
        .map(|key| RequestedOperation::parse_all(annotations, key));
    if lists.iter().all(Vec::is_empty) {
        return;
    }
    if !context.request.is_create {
        lists.iter_mut().for_each(remove_repeated);
        remove_consumed(context, &mut lists[0]);
    }
    if lists[1].iter().any(RequestedOperation::rotates_key)
        && context.new.wants_hibernation()
        && context.new.control_plane_pool().is_none()
    {
        context
            .new
            .spec
            .get("hibernation.enabled")
            .forbidden(Conflict, "must not be true while a key rotation is scheduled");
    }
    if !lists.iter().all(|list| validate_names(context, list)) {
        return;
    }
    lists.iter_mut().for_each(remove_repeated);
    validate_combinations(&lists);
    let pools = context.new.pools_by_name();
    for list in &lists {
        let errors = context.collector.count();
        for operation in list {
            validate_availability(context, operation);
            if operation.key == OPERATION || !context.is_deleting() {
                validate_rotation_state(context, operation);
                validate_rollout(operation, &pools);
            }
            // Each violation quotes the whole annotation, so their number must be bounded.
            if context.collector.count() > errors + 100 {
                break;
            }
        }
    }
}

/// Removes the operations that the server consumes before it validates an update.
fn remove_consumed(
    context: &ValidationContext<'_, '_>,
    operations: &mut Vec<RequestedOperation<'_>>,
) {
    let shoot = &context.new;
    let triggers_reconciliation = if shoot
        .spec
        .get("maintenance.confineSpecUpdateRollout")
        .is_true()
    {
        context.old.as_ref().is_some_and(|old| old.wants_hibernation() != shoot.wants_hibernation())
    } else {
        is_spec_changed(context)
    };
    if triggers_reconciliation || context.status.is_some_and(|status| !status.has("lastOperation"))
    {
        return;
    }
    if context.status_text("lastOperation.state") == "Failed" {
        if matches!(operations[..], [only] if only.text == "retry") {
            operations.clear();
        }
        return;
    }
    let general: Vec<_> =
        operations.iter().filter(|operation| operation.credentials == ALL).copied().collect();
    operations.retain(|operation| match operation.text {
        "reconcile" => false,
        "rotate-ssh-keypair" if !shoot.has_ssh_access() => false,
        _ => !general.iter().any(|general| general.implies(operation)),
    });
}

/// Returns false after the first error, where the server stops.
fn validate_names(
    context: &ValidationContext<'_, '_>,
    operations: &[RequestedOperation<'_>],
) -> bool {
    let is_unmanaged = context.new.is_unmanaged();
    for operation in operations {
        let is_too_new =
            operation.action == Some(Renewal) && !context.has_behavior(Behavior::RenewalOperations);
        if operation.action.is_none() || is_too_new {
            let violation = operation.reject("is not a known operation").error_type(NotSupported);
            if let Some(name) = near(operation.text, OPERATIONS.iter().map(|entry| entry.0)) {
                violation.help(format!("did you mean `{name}`?"));
            }
        } else if operation.action == Some(Exclusive) && operations.len() > 1 {
            operation.reject("cannot be combined with other operations");
        } else if operation.is_rollout() && is_unmanaged {
            operation.reject("requires infrastructure that is managed by Gardener");
        } else {
            continue;
        }
        return false;
    }
    true
}

fn validate_combinations(lists: &[Vec<RequestedOperation<'_>>; 2]) {
    let scheduled: HashSet<_> = lists[1].iter().map(|operation| operation.text).collect();
    if let Some(shared) = lists[0].iter().find(|operation| scheduled.contains(operation.text)) {
        shared.reject("is also scheduled for the next maintenance").reported_as(shared.annotations);
    }
    let rotations = || lists.iter().flatten().filter(|operation| !operation.credentials.is_empty());
    for first in rotations() {
        for second in rotations().filter(|second| first.conflicts_with(second)) {
            let (rejected, other) =
                if second.key == OPERATION { (second, first) } else { (first, second) };
            rejected.reject(format!("conflicts with `{}`", other.text));
        }
    }
}

fn validate_availability(context: &ValidationContext<'_, '_>, operation: &RequestedOperation<'_>) {
    if TWO_PHASE_ETCD_ROTATION.contains(&operation.text) {
        let violation = if context.new.version.is_malformed {
            operation.reject("requires a Kubernetes version before 1.34")
        } else {
            let restriction = format!("cannot request `{}`", operation.text);
            context.new.version.restrict_from(
                34,
                operation.annotations.key(operation.key),
                &restriction,
            )
        };
        violation
            .help("use `rotate-etcd-encryption-key`")
            .reported_as(operation.annotations.subscript_path(OPERATION));
    }
    if (operation.rotates_key() || operation.is_rollout()) && context.is_hibernated() {
        operation.reject("cannot run while the Shoot is hibernated");
    }
    if operation.action == Some(Start)
        && operation.credentials.contains(&ETCD_KEY)
        && context.new.encrypted_resources() != context.applied_encrypted_resources()
    {
        operation.reject("must wait until `encryptionConfig.resources` has been applied");
    }
}

fn validate_rotation_state(
    context: &ValidationContext<'_, '_>,
    operation: &RequestedOperation<'_>,
) {
    if !context.is_status_known() {
        return;
    }
    let mut credentials = operation.credentials.iter().copied();
    // From 1.34, the etcd key rotation completes on its own.
    let ignores_etcd = operation.credentials == ALL && context.new.version.at_least(34);
    let is_prepared = |credential| {
        context.rotation_phase(credential) == "Prepared" || ignores_etcd && credential == ETCD_KEY
    };
    let is_waiting = |credential| context.rotation_phase(credential) == "WaitingForWorkersRollout";
    operation.reject(match operation.action {
        Some(Start | DeferredStart) if !context.is_ready() => {
            "requires a Shoot that has been created successfully"
        }
        Some(Start | DeferredStart) if credentials.any(|name| context.is_rotating(name)) => {
            "must wait until the current rotation has completed"
        }
        Some(Start | DeferredStart)
            if !operation.is_etcd_start() && !context.pending_pools().is_empty() =>
        {
            "must wait until the pending in-place updates have finished"
        }
        Some(Complete) if !credentials.all(is_prepared) => {
            "requires a rotation in the phase `Prepared`"
        }
        Some(RotationRollout) if !is_waiting(CA) && !is_waiting(SERVICE_ACCOUNT_KEY) => {
            "requires a rotation in the phase `WaitingForWorkersRollout`"
        }
        _ => return,
    });
}

fn validate_rollout(
    operation: &RequestedOperation<'_>,
    pools: &HashMap<&str, (ShootField<'_>, &Worker<'_>)>,
) {
    if !operation.is_rollout() {
        return;
    }
    let is_manual = operation.action == Some(Rollout);
    let prefix = if is_manual { "rollout-workers=" } else { "rotate-rollout-workers=" };
    let list = operation.text.trim_prefix(prefix);
    let names: Vec<&str> = if is_manual && list == "*" {
        pools.keys().copied().collect()
    } else {
        list.split(',').collect()
    };
    if names.contains(&"") {
        operation.reject("lacks a worker pool name").error_type(Required);
    }
    if names.iter().copied().collect::<HashSet<_>>().len() < names.len() {
        operation.reject("lists a worker pool twice").error_type(Duplicate);
    }
    if let Some(name) = names.iter().find(|name| !pools.contains_key(**name)) {
        operation
            .reject(format!("refers to the unknown worker pool `{name}`"))
            .error_type(Invalid)
            .help(format!("use `{prefix}POOL[,POOL...]`"));
    }
    if is_manual && names.len() > 1 && names.contains(&"*") {
        operation.reject("combines `*` with worker pool names");
    }
    if is_manual
        && names.iter().filter_map(|name| pools.get(*name)).any(|(_, pool)| pool.is_in_place())
    {
        operation.reject("includes a worker pool that is updated in place").error_type(Invalid);
    }
}
