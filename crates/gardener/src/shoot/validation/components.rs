//! The controller manager, scheduler, kube-proxy, etcd and the autoscalers.

use cpcap_base::model::quantity::Quantity;
use cpcap_base::release::Behavior;

use super::context::ValidationContext;
use super::features::validate_feature_gates;
use super::field::ShootField;
use super::formats::{QUALIFIED_NAME, StringFormat};
use super::table::FieldRequirement::{
    Amount, Custom, Format, NeedsWorkers, NoneOf, NotEmpty, Number, OneOf, Period, Unique,
};
use super::table::ValueBounds::{Above, AtLeast, AtMost, Between, HalfOpen};
use super::table::{CheckRow, check_rows, check_section, row};
use super::version::VersionGuard;
use super::violation::Remedy;
use super::violation::ViolationKind::{Conflict, OutOfRange, UnavailableInVersion, UnknownFeature};

const WORKERLESS: &[CheckRow] = &[
    row(
        &[
            "kubeScheduler",
            "kubeProxy",
            "kubelet",
            "kubeControllerManager.nodeCIDRMaskSize",
            "kubeControllerManager.nodeCIDRMaskSizeIPv6",
            "kubeControllerManager.horizontalPodAutoscaler",
            "kubeControllerManager.podEvictionTimeout",
            "kubeControllerManager.nodeMonitorGracePeriod",
        ],
        NeedsWorkers,
    ),
    row(&["clusterAutoscaler"], NeedsWorkers).reported_as("clusterAutoScaler"),
    row(&["verticalPodAutoscaler"], NeedsWorkers).reported_as("verticalPodAutoScaler"),
];

const CONTROLLER_MANAGER: &[CheckRow] = &[
    row(
        &["nodeMonitorGracePeriod", "horizontalPodAutoscaler.initialReadinessDelay"],
        Period(Above("0s")),
    ),
    row(
        &[
            "horizontalPodAutoscaler.syncPeriod",
            "horizontalPodAutoscaler.downscaleStabilization",
            "horizontalPodAutoscaler.cpuInitializationPeriod",
        ],
        Period(AtLeast("1s")),
    ),
    row(&["horizontalPodAutoscaler.tolerance"], Number(Above("0"))),
];

const SCHEDULER: &[CheckRow] = &[row(&["profile"], OneOf(&["balanced", "bin-packing"]))];
const POSITIVE_INTEGER: StringFormat =
    StringFormat("a positive integer", |text| text.parse::<i64>().is_ok_and(|number| number > 0));
const PROXY: &[CheckRow] = &[row(&["mode"], OneOf(&["IPTables", "NFTables", "IPVS"]))];

const TAINTS: &[&str] = &["ignoreTaints[]", "startupTaints[]", "statusTaints[]"];
const EXPANDERS: &[&str] = &["least-waste", "most-pods", "priority", "random", "least-nodes"];
const CLUSTER_AUTOSCALER: &[CheckRow] = &[
    row(
        &[
            "scaleDownDelayAfterAdd",
            "scaleDownDelayAfterDelete",
            "scaleDownDelayAfterFailure",
            "scaleDownUnneededTime",
            "scanInterval",
            "maxNodeProvisionTime",
            "newPodScaleUpDelay",
            "initialNodeGroupBackoffDuration",
            "maxNodeGroupBackoffDuration",
            "nodeGroupBackoffResetTimeout",
            "maxBinpackingTime",
        ],
        Period(AtLeast("0s")),
    ),
    row(
        &[
            "maxGracefulTerminationSeconds",
            "maxEmptyBulkDelete",
            "maxScaleDownParallelism",
            "maxDrainParallelism",
            "okTotalUnreadyCount",
            "verbosity",
        ],
        Number(AtLeast("0")),
    ),
    row(&["scaleDownUtilizationThreshold"], Number(Between("0", "1"))),
    row(&["maxTotalUnreadyPercentage"], Number(Above("0"))),
    row(&["maxTotalUnreadyPercentage"], Number(AtMost("100"))),
    row(&["expander"], Custom(validate_expander)),
    row(TAINTS, Format(QUALIFIED_NAME)),
    row(
        TAINTS,
        NoneOf(
            &["node.gardener.cloud/critical-components-not-ready"],
            "the taint is reserved by Gardener",
        ),
    ),
    row(TAINTS, Unique),
];

const VPA_FEATURE_GATES: &[&str] = &["CPUStartupBoost", "InPlace", "PerVPAConfig"];
const VERTICAL_POD_AUTOSCALER: &[CheckRow] = &[
    row(
        &[
            "evictAfterOOMThreshold",
            "updaterInterval",
            "recommenderInterval",
            "cpuHistogramDecayHalfLife",
            "memoryHistogramDecayHalfLife",
            "memoryAggregationInterval",
        ],
        Period(AtLeast("0s")),
    ),
    row(&["evictionRateBurst", "memoryAggregationIntervalCount"], Number(AtLeast("0"))),
    row(&["recommenderUpdateWorkerCount"], Number(AtLeast("1"))),
    row(&["evictionTolerance", "recommendationMarginFraction"], Number(HalfOpen("0", "1"))),
    row(
        &[
            "targetCPUPercentile",
            "recommendationLowerBoundCPUPercentile",
            "recommendationUpperBoundCPUPercentile",
            "targetMemoryPercentile",
            "recommendationLowerBoundMemoryPercentile",
            "recommendationUpperBoundMemoryPercentile",
        ],
        Number(Between("0", "1")),
    ),
    row(&["featureGates"], Custom(validate_vpa_feature_gates)),
    row(&["maxAllowed"], Custom(validate_resource_list)),
];

pub(super) const MINIMUM_RESOURCES: &[&str] = &[
    "kubeAPIServer.autoscaling.minAllowed",
    "etcd.main.autoscaling.minAllowed",
    "etcd.events.autoscaling.minAllowed",
    "clusterAutoscaler.autoscaling.minAllowed",
];

const WHOLE_AMOUNTS: &[CheckRow] = &[
    row(MINIMUM_RESOURCES, Custom(reject_fractions)),
    row(&["verticalPodAutoscaler.maxAllowed"], Custom(reject_fractions)),
];

pub(super) fn validate_components(context: &ValidationContext<'_, '_>) {
    let kubernetes = context.new.kubernetes;
    let version = context.new.version;
    if !kubernetes.read().has_others(&["version"]) {
        return;
    }
    validate_autoscaling(context.new.api_server, "20m", "200M");
    validate_autoscaling(kubernetes.get("etcd.main"), "0", "300M");
    validate_autoscaling(kubernetes.get("etcd.events"), "0", "60M");
    if context.has_behavior(Behavior::WholeResourceAmounts) {
        check_rows(kubernetes, WHOLE_AMOUNTS);
    }
    let manager = kubernetes.get("kubeControllerManager");
    validate_feature_gates(manager, version);
    if context.new.is_workerless() {
        return check_rows(kubernetes, WORKERLESS);
    }
    check_section(manager, CONTROLLER_MANAGER);
    if version.before(33) {
        check_section(manager, &[row(&["podEvictionTimeout"], Period(Above("0s")))]);
    }
    let scheduler = kubernetes.get("kubeScheduler");
    check_section(scheduler, SCHEDULER);
    validate_feature_gates(scheduler, version);
    if version.before(35) {
        check_section(scheduler, &[row(&["kubeMaxPDVols"], Format(POSITIVE_INTEGER))]);
    }
    check_section(kubernetes.get("verticalPodAutoscaler"), VERTICAL_POD_AUTOSCALER);
    context.collector.isolate(|| validate_proxy(kubernetes.get("kubeProxy"), version));
    if let Some(autoscaler) = kubernetes.find("clusterAutoscaler") {
        validate_cluster_autoscaler(autoscaler, version);
    }
}

fn validate_autoscaling(component: ShootField<'_>, cpu: &'static str, memory: &'static str) {
    let rows = [
        row(&["minAllowed"], NotEmpty),
        row(&["minAllowed.cpu"], Amount(AtLeast(cpu))),
        row(&["minAllowed.memory"], Amount(AtLeast(memory))),
        row(&["minAllowed"], Custom(validate_resource_list)),
    ];
    check_section(component.get("autoscaling"), &rows);
}

fn validate_resource_list(resources: ShootField<'_>) {
    check_rows(resources, &[row(&["*"], Amount(AtLeast("0")))]);
    for (_, amount) in resources.entries().filter(|(name, _)| !matches!(*name, "cpu" | "memory")) {
        amount
            .unsupported("is not a supported resource")
            .at_key(amount)
            .help("supported resources: cpu, memory");
    }
}

/// Calls `visit` with each amount that is not whole, and with its unit.
pub(super) fn visit_fractions(resources: ShootField<'_>, visit: fn(ShootField<'_>, &str)) {
    for (name, unit, nano_units) in
        [("cpu", "millicores", 1_000_000), ("memory", "bytes", 1_000_000_000)]
    {
        let field = resources.get(name);
        resources.collector.isolate(|| {
            let amount = field.read().quantity().value;
            let amount = amount.as_ref().and_then(Quantity::nano_units);
            if amount.is_some_and(|amount| amount % nano_units != 0) {
                visit(field, unit);
            }
        });
    }
}

fn reject_fractions(resources: ShootField<'_>) {
    visit_fractions(resources, |field, unit| {
        field
            .invalid(
                OutOfRange,
                format!("must be a whole number of {unit}, but is {}", field.text()),
            )
            .help("round it, or write it in a smaller unit without a fraction");
    });
}

fn validate_proxy(proxy: ShootField<'_>, version: VersionGuard) {
    check_section(proxy, PROXY);
    validate_feature_gates(proxy, version);
    let mode = proxy.get("mode");
    if mode.text() == "NFTables" && proxy.get("featureGates.NFTablesProxyMode").is_false() {
        mode.invalid(Conflict, "can be `NFTables` only with the feature gate NFTablesProxyMode");
    }
}

fn validate_cluster_autoscaler(autoscaler: ShootField<'_>, version: VersionGuard) {
    check_rows(autoscaler, CLUSTER_AUTOSCALER);
    validate_autoscaling(autoscaler, "10m", "30M");
    for (name, reported) in [
        ("ignoreTaints", "IgnoreTaints"),
        ("startupTaints", "StartupTaints"),
        ("statusTaints", "StatusTaints"),
    ] {
        let Some(taints) = autoscaler.find(name) else {
            continue;
        };
        let violation = if version.is_malformed {
            taints.invalid(UnavailableInVersion, "requires a valid Kubernetes version")
        } else if name == "ignoreTaints" {
            version
                .restrict_from(32, taints, "is forbidden")
                .help("use `startupTaints`")
                .remedy(Some(Remedy::RenameKey("startupTaints")))
        } else {
            version.require_at_least(29, taints)
        };
        violation.reported_as(taints.get(reported));
    }
    let Some(bulk) = autoscaler.find("maxEmptyBulkDelete") else {
        return;
    };
    match autoscaler.find("maxScaleDownParallelism") {
        Some(parallelism) if parallelism.integer() != bulk.integer() => {
            bulk.invalid(Conflict, "must equal `maxScaleDownParallelism`");
        }
        Some(_) => {}
        // The value is copied to its successor, which is then validated too.
        None => check_rows(
            autoscaler,
            &[row(&["maxEmptyBulkDelete"], Number(AtLeast("0")))
                .reported_as("maxScaleDownParallelism")],
        ),
    }
}

fn validate_expander(expander: ShootField<'_>) {
    if let Some(unknown) = expander.text().split(',').find(|name| !EXPANDERS.contains(name)) {
        expander
            .unsupported(format!("does not support the value `{unknown}`"))
            .help(format!("supported values: {}", EXPANDERS.join(", ")));
    }
}

fn validate_vpa_feature_gates(gates: ShootField<'_>) {
    for (_, gate) in gates.entries().filter(|(name, _)| !VPA_FEATURE_GATES.contains(name)) {
        let predicate = "is not a known vertical pod autoscaler feature gate";
        let violation = if gate.collector.is_newer_release() {
            gate.warn(UnknownFeature, predicate)
        } else {
            gate.invalid(UnknownFeature, predicate)
        };
        violation.at_key(gate).help(format!("known gates: {}", VPA_FEATURE_GATES.join(", ")));
    }
}
