//! Validates a pool's labels, taints, sysctls, autoscaler and machine controller settings.

use std::collections::BTreeMap;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid, TooLong};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::name::{annotation_key_faults, label_value_faults, qualified_name_faults};
use cpcap_base::model::path::Path;
use cpcap_base::model::pem::first_certificate;
use cpcap_base::model::shoot::{ClusterAutoscaler, MachineControllerManager, Worker};
use cpcap_base::source::Span;

use crate::shoot::error::{
    AllowedRange, DuplicateKind, EnumeratedField, MissingShootField, ShootErrorReason, ShootErrors,
    SysctlError,
};
use crate::shoot::statics::system::may_run_system_components;

/// The limit for the total size of annotation keys and values, in bytes.
const MAX_ANNOTATIONS_SIZE: usize = 256 << 10;
/// The taint that Gardener sets while critical components are not ready.
const RESERVED_TAINT: &str = "node.gardener.cloud/critical-components-not-ready";
static EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
/// The longest sysctl key, and the longest part of one between dots, in bytes.
pub(crate) const MAX_SYSCTL_LENGTH: usize = 4086;
pub(crate) const MAX_SYSCTL_SEGMENT: usize = 255;

pub(super) fn validate<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    validate_labels(worker, path, errors);
    validate_taints(worker, path, errors);
    validate_sysctls(worker, path, errors);
    if let Some(bundle) = worker.ca_bundle.value
        && let Err(problem) = first_certificate(bundle)
    {
        errors.add_at(
            Invalid,
            &path.field("caBundle"),
            worker.ca_bundle.span,
            ShootErrorReason::CaBundle(problem),
        );
    }
    if worker.priority.is_some_and(|priority| priority < -1) {
        let span = worker.priority.span;
        add_out_of_range(path, "priority", span, AllowedRange::Priority, errors);
    }
    if let Some(options) = &worker.cluster_autoscaler {
        validate_autoscaler(options, &path.field("autoscaler"), errors);
    }
    if let Some(settings) = &worker.machine_controller_manager {
        validate_machine_controller(
            worker,
            settings,
            &path.field("machineControllerManagerSettings"),
            errors,
        );
    }
}

/// Reports the field `name` below `path`.
fn add_out_of_range(
    path: &Path<'_>,
    name: &'static str,
    span: Span,
    range: AllowedRange,
    errors: &mut ShootErrors<'_>,
) {
    let reason = ShootErrorReason::OutOfRange { name, range };
    errors.add_at(Invalid, &path.field(name), span, reason);
}

fn validate_labels<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let labels = path.field("labels");
    for (key, value) in worker.labels.iter() {
        for problem in qualified_name_faults(**key) {
            errors.add(Invalid, &labels, *key, ShootErrorReason::LabelKey("label", problem));
        }
        for problem in label_value_faults(**value) {
            errors.add(Invalid, &labels, *value, ShootErrorReason::LabelValue(problem));
        }
    }
    let annotations = path.field("annotations");
    for (key, _) in worker.annotations.iter() {
        for problem in annotation_key_faults(**key) {
            errors.add(
                Invalid,
                &annotations,
                *key,
                ShootErrorReason::LabelKey("annotation", problem),
            );
        }
    }
    let bytes: usize = worker.annotations.iter().map(|(key, value)| key.len() + value.len()).sum();
    if bytes > MAX_ANNOTATIONS_SIZE {
        errors.add_at(
            TooLong,
            &annotations,
            worker.annotations.span,
            ShootErrorReason::AnnotationsTooLong(bytes),
        );
    }
}

fn validate_taints<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let list = path.field("taints");
    let mut seen = BTreeMap::new();
    for (index, taint) in worker.taints.iter().enumerate() {
        let path = list.index(index);
        for problem in qualified_name_faults(*taint.key) {
            errors.add(
                Invalid,
                &path.field("key"),
                taint.key,
                ShootErrorReason::LabelKey("taint", problem),
            );
        }
        if *taint.key == RESERVED_TAINT {
            errors.add(Forbidden, &path.field("key"), taint.key, ShootErrorReason::ReservedTaint);
        }
        if let Some(problem) = label_value_faults(*taint.value).into_iter().next() {
            errors.add(
                Invalid,
                &path.field("value"),
                taint.value,
                ShootErrorReason::LabelValue(problem),
            );
        }
        let effect = path.field("effect");
        if taint.effect.is_empty() {
            errors.add_missing(&effect, taint.effect.span, MissingShootField::TaintEffect);
        } else {
            errors.require_one_of(&effect, taint.effect, EnumeratedField::TaintEffect, &EFFECTS);
        }
        let key = (*taint.key, *taint.effect);
        let value = Spanned::new(*taint.key, taint.at);
        errors.require_unique(&mut seen, key, &path, value, DuplicateKind::Taint);
    }
}

fn validate_sysctls<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let path = path.field("sysctls");
    for (key, value) in worker.sysctls.iter() {
        let path = path.field(**key);
        let mut problem =
            |error, problem| errors.add(error, &path, *key, ShootErrorReason::Sysctl(problem));
        if !is_sysctl(**key) {
            problem(Invalid, SysctlError::Malformed);
        }
        if key.len() > MAX_SYSCTL_LENGTH {
            problem(TooLong, SysctlError::TooLong);
        }
        for _ in key.split('.').filter(|part| part.len() > MAX_SYSCTL_SEGMENT) {
            problem(Invalid, SysctlError::PartTooLong);
        }
        errors.require(&path, *value, MissingShootField::SysctlValue);
    }
}

/// `^(?:(?:[a-zA-Z0-9-][a-zA-Z0-9_/-]*|\*)\.)*[a-zA-Z0-9_/-]*[a-zA-Z0-9]$`
pub(crate) fn is_sysctl(key: &str) -> bool {
    let letter = |byte: u8| byte.is_ascii_alphanumeric();
    let inside = |byte: u8| letter(byte) || matches!(byte, b'_' | b'/' | b'-');
    let mut parts = key.split('.').map(str::as_bytes);
    let last = parts.next_back().unwrap_or_default();
    let before = |part: &[u8]| {
        part == b"*"
            || part.first().is_some_and(|first| letter(*first) || *first == b'-')
                && part.iter().all(|byte| inside(*byte))
    };
    last.last().is_some_and(|byte| letter(*byte))
        && last.iter().all(|byte| inside(*byte))
        && parts.all(before)
}

fn validate_autoscaler(options: &ClusterAutoscaler, path: &Path<'_>, errors: &mut ShootErrors<'_>) {
    let thresholds = [
        ("scaleDownUtilizationThreshold", options.utilization_threshold),
        ("scaleDownGpuUtilizationThreshold", options.gpu_utilization_threshold),
    ];
    for (name, threshold) in thresholds {
        if threshold.is_some_and(|share| !(0.0..=1.0).contains(&share)) {
            add_out_of_range(path, name, threshold.span, AllowedRange::Share, errors);
        }
    }
    let times = [
        ("scaleDownUnneededTime", options.unneeded_time),
        ("scaleDownUnreadyTime", options.unready_time),
        ("maxNodeProvisionTime", options.max_node_provision_time),
    ];
    for (name, time) in times {
        if time.is_some_and(|time| time.nanoseconds() < 0) {
            add_out_of_range(path, name, time.span, AllowedRange::NotNegative, errors);
        }
    }
}

fn validate_machine_controller<'a>(
    worker: &Worker<'a>,
    settings: &MachineControllerManager,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let times = [
        ("machineDrainTimeout", settings.drain_timeout),
        ("machineHealthTimeout", settings.health_timeout),
        ("machineCreationTimeout", settings.creation_timeout),
        ("machinePreserveTimeout", settings.preserve_timeout),
        ("inPlaceUpdateTimeout", settings.in_place_update_timeout),
    ];
    let in_place = worker.is_in_place();
    for (name, time) in times {
        if name == "inPlaceUpdateTimeout" && time.is_some() && !in_place {
            errors.add_at(
                Forbidden,
                &path.field(name),
                time.span,
                ShootErrorReason::NeedsInPlace(name),
            );
        } else if time.is_some_and(|time| time.nanoseconds() < 0) {
            add_out_of_range(path, name, time.span, AllowedRange::NotNegative, errors);
        }
    }
    if settings.max_evict_retries.is_some_and(|count| count < 0) {
        let name = "maxEvictRetries";
        let span = settings.max_evict_retries.span;
        add_out_of_range(path, name, span, AllowedRange::NotNegative, errors);
    }
    if settings.disable_health_timeout.value == Some(true) && !in_place {
        let name = "disableHealthTimeout";
        errors.add_at(
            Forbidden,
            &path.field(name),
            settings.disable_health_timeout.span,
            ShootErrorReason::NeedsInPlace(name),
        );
    }
    validate_preserved_machines(worker, settings.auto_preserve_failed_machine_max, path, errors);
}

fn validate_preserved_machines<'a>(
    worker: &Worker<'a>,
    most: Spanned<Option<i64>>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let Some(number) = *most else { return };
    let maximum = worker.maximum.unwrap_or(0);
    let less_one = maximum > 0 && may_run_system_components(worker);
    let limit = if less_one { maximum - 1 } else { maximum };
    let name = "autoPreserveFailedMachineMax";
    let range = if number < 0 {
        AllowedRange::NotNegative
    } else if number > limit {
        AllowedRange::AtMost { most: limit, less_one }
    } else {
        return;
    };
    add_out_of_range(path, name, most.span, range, errors);
}
