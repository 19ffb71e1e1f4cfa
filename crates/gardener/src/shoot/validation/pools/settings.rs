//! A pool's CA bundle, and its settings for the autoscaler and the machine controller.

use std::collections::HashSet;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::pem::first_certificate;
use cpcap_base::release::Behavior;

use super::{Pool, allows_system_components};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::table::FieldRequirement::{Number, Period};
use crate::shoot::validation::table::ValueBounds::{AtLeast, Between};
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{CaBundle, Conflict, OutOfRange};

const DEFAULT_UNREADY_PERCENTAGE: f64 = 45.0;

const PRIORITY: &[CheckRow] = &[row(&["priority"], Number(AtLeast("-1")))
    .help("the pool with the highest priority is scaled up first")];

const AUTOSCALER: &[CheckRow] = &[
    row(
        &["scaleDownUtilizationThreshold", "scaleDownGpuUtilizationThreshold"],
        Number(Between("0", "1")),
    ),
    row(
        &["scaleDownUnneededTime", "scaleDownUnreadyTime", "maxNodeProvisionTime"],
        Period(AtLeast("0s")),
    ),
];

const MACHINE_CONTROLLER: &[CheckRow] = &[
    row(
        &[
            "machineDrainTimeout",
            "machineHealthTimeout",
            "machineCreationTimeout",
            "machinePreserveTimeout",
        ],
        Period(AtLeast("0s")),
    ),
    row(&["maxEvictRetries", "autoPreserveFailedMachineMax"], Number(AtLeast("0"))),
];

const IN_PLACE: &[CheckRow] = &[row(&["inPlaceUpdateTimeout"], Period(AtLeast("0s")))];

pub(super) fn validate_settings(pool: Pool<'_>) {
    let collector = pool.field.collector;
    check_rows(pool.field, PRIORITY);
    pool.run(&[validate_ca_bundle]);
    // The API server has other names for these two sections.
    let autoscaler = pool.get("clusterAutoscaler");
    collector
        .report_under(autoscaler, pool.get("autoscaler"), || check_section(autoscaler, AUTOSCALER));
    if let Some(controller) = pool.field.find("machineControllerManager") {
        collector.report_under(controller, pool.get("machineControllerManagerSettings"), || {
            check_rows(controller, MACHINE_CONTROLLER);
            pool.run(&[validate_in_place_settings, validate_preserved_machines]);
        });
    }
}

fn validate_ca_bundle(pool: Pool<'_>) {
    let bundle = pool.get("caBundle");
    if let Some(Err(fault)) = bundle.optional_text().map(first_certificate) {
        let message = format!(
            "`caBundle` of {} does not start with a valid certificate: {fault}",
            pool.describe()
        );
        bundle.reject(CaBundle, Invalid, message).value("").help(
            "paste the complete PEM block, including the BEGIN and END lines, below `caBundle: |` \
             with uniform indentation",
        );
    }
}

fn validate_in_place_settings(pool: Pool<'_>) {
    let controller = pool.get("machineControllerManager");
    if pool.is_in_place() {
        return check_rows(controller, IN_PLACE);
    }
    for name in ["inPlaceUpdateTimeout", "disableHealthTimeout"] {
        let setting = controller.get(name);
        if setting.is_set() && !setting.is_false() {
            let message = format!(
                "`{name}` requires in-place updates, which {} does not use",
                pool.describe()
            );
            setting
                .reject(OutOfRange, Forbidden, message)
                .help("remove it, or set `updateStrategy` to `AutoInPlaceUpdate` or `ManualInPlaceUpdate`")
                .removable();
        }
    }
}

fn validate_preserved_machines(pool: Pool<'_>) {
    let preserved = pool.get("machineControllerManager.autoPreserveFailedMachineMax");
    let maximum = pool.get("maximum").integer().unwrap_or(0);
    let (limit, problem) = if maximum > 0 && allows_system_components(pool.field) {
        (maximum - 1, "would reserve all machines, but system components need one")
    } else {
        (maximum, "is above the `maximum` of the pool")
    };
    if preserved.integer().is_some_and(|count| count >= 0 && count > limit) {
        preserved
            .invalid(OutOfRange, format!("of {} {problem}", pool.describe()))
            .help(format!("write at most {limit}, or raise `maximum`"));
    }
}

/// Preserved machines are unready, and the autoscaler stops if too many nodes are.
pub(in crate::shoot::validation) fn validate_preserved_share(context: &ValidationContext<'_, '_>) {
    let Some(autoscaler) = context.new.kubernetes.find("clusterAutoscaler") else { return };
    let setting = autoscaler.get("maxTotalUnreadyPercentage");
    // No earlier release has either field.
    if !context.has_behavior(Behavior::UnreadyShareDefault)
        && !(context.collector.release().is_assumed()
            && (setting.is_set() || autoscaler.has("okTotalUnreadyCount")))
    {
        return;
    }
    let limit = setting.read().number().value.unwrap_or(DEFAULT_UNREADY_PERCENTAGE);
    let default = if setting.is_set() { "" } else { " by default" };
    for (field, defaulted) in context.new.pools() {
        context.collector.isolate(|| {
            let pool = Pool { field, defaulted };
            let preserved = pool.get("machineControllerManager.autoPreserveFailedMachineMax");
            let count = preserved.read().number().value.unwrap_or_default();
            let maximum = pool.get("maximum").read().number().value.unwrap_or_default();
            let share = 100.0 * count / maximum;
            if count <= 0.0 || share <= limit {
                return;
            }
            let predicate = format!(
                "preserves {count} of the {maximum} machines of {}, but `maxTotalUnreadyPercentage` is \
                 {limit}{default}",
                pool.describe()
            );
            let mut help = "preserve fewer machines, or raise the pool's `maximum`".to_owned();
            if share <= 100.0 {
                // The release before the upgrade does not know the field.
                let is_upgrade = context.request.deployment.previous_release.is_some();
                let when = if is_upgrade { "after the upgrade " } else { "" };
                help += &format!(", or {when}set `clusterAutoscaler.maxTotalUnreadyPercentage: {}`", share.ceil());
            }
            preserved.invalid(Conflict, predicate).reported_as(setting).related(setting, "the limit").help(help);
        });
    }
}

pub(in crate::shoot::validation) fn warn_about_preserved_machines(
    context: &ValidationContext<'_, '_>,
) {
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
