//! The worker settings that the typed Shoot does not have.

use std::collections::HashSet;

use cpcap_base::finding::ErrorType::TooLong;
use cpcap_base::release::Behavior;
use cpcap_base::yaml;

use super::context::ValidationContext;
use super::violation::ViolationKind::{Malformed, OutOfRange};
use crate::shoot::statics::{MAX_SYSCTL_LENGTH, MAX_SYSCTL_SEGMENT, is_sysctl};

pub(super) fn validate_shared_sysctls(context: &ValidationContext<'_, '_>) {
    if context.new.is_workerless() {
        return;
    }
    let sysctls = context.new.provider.get("workersSettings.sysctls");
    for (key, value) in sysctls.entries().filter(|(key, _)| yaml::template(key).is_none()) {
        context.collector.isolate(|| {
            if !is_sysctl(key) || key.split('.').any(|part| part.len() > MAX_SYSCTL_SEGMENT) {
                value
                    .invalid(Malformed, "is not a valid sysctl name")
                    .at_key(value)
                    .help("use a name such as `vm.max_map_count`");
            }
            if key.len() > MAX_SYSCTL_LENGTH {
                value
                    .invalid(Malformed, "is too long for a sysctl name")
                    .error_type(TooLong)
                    .at_key(value);
            }
            if value.is_empty() {
                value.required("must not be empty");
            }
        });
    }
}

pub(super) fn warn_about_preserved_machines(context: &ValidationContext<'_, '_>) {
    if !context.has_behavior(Behavior::PreservedMachinesWarning) {
        return;
    }
    for pool in context.new.workers.items() {
        let limit = pool.get("machineControllerManager.autoPreserveFailedMachineMax");
        let Some(count) = limit.integer().and_then(|count| usize::try_from(count).ok()) else {
            continue;
        };
        let zones = pool.get("zones").texts().collect::<HashSet<_>>().len();
        if (1..zones).contains(&count) {
            let predicate = format!(
                "({count}) is divided among {zones} zones, so not every zone preserves a failed machine"
            );
            limit
                .flag(OutOfRange, predicate)
                .reported_as(
                    pool.get("machineControllerManagerSettings.autoPreserveFailedMachineMax"),
                )
                .help(format!("raise it to {zones}"));
        }
    }
}
