//! Settings with which a machine is not created, or its kubelet does not start.

use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::schema::extensions::{aws, gcp};

use crate::provider::machine_names::MachineName;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::kubelet::{DEFAULT_IMAGE_GC_HIGH, DEFAULT_IMAGE_GC_LOW};
use crate::shoot::validation::violation::ViolationKind::{Conflict, OutOfRange};

/// The values that the kubelet demands with `protectKernelDefaults`.
const PROTECTED_SYSCTLS: [(&str, i64); 6] = [
    ("kernel.keys.root_maxbytes", 25_000_000),
    ("kernel.keys.root_maxkeys", 1_000_000),
    ("kernel.panic", 10),
    ("kernel.panic_on_oops", 1),
    ("vm.overcommit_memory", 1),
    ("vm.panic_on_oom", 0),
];

/// Other names may be types that AWS has added since.
const VOLUME_TYPES_WITHOUT_THROUGHPUT: [&str; 6] = ["gp2", "io1", "io2", "sc1", "st1", "standard"];

const DEFAULT_RESERVED_MEMORY: &str = "1Gi";
const DEFAULT_EVICTION_THRESHOLD: &str = "100Mi";

/// One minute, in nanoseconds. Creating a machine, booting it and starting its kubelet takes longer.
const SHORTEST_CREATION: i64 = 60_000_000_000;

type CapacityOf = for<'m> fn(&'m MachineType<'_>) -> Option<&'m Quantity>;

/// Admission compares the cluster's reservations only with pools that have a `kubernetes` section.
pub(super) fn check_reservations(context: &ValidationContext<'_, '_>) {
    let (Some(kubelet), Some(catalog)) = (&context.new.defaulted.kubelet, context.profile) else {
        return;
    };
    let resources: [(_, _, CapacityOf); 2] = [
        ("kubelet.kubeReserved.cpu", &kubelet.reserved_cpu, |machine| machine.cpu.value.as_ref()),
        ("kubelet.kubeReserved.memory", &kubelet.reserved_memory, |machine| {
            machine.memory.value.as_ref()
        }),
    ];
    for (path, reserved, capacity_of) in resources {
        let Some(reserved) = &reserved.value else {
            continue;
        };
        let check_pool = |pool: ShootField<'_>| {
            let machine_type = pool.get("machine.type");
            let machine = catalog.find_machine(machine_type.text())?;
            let capacity = capacity_of(machine.machine_type)?;
            if reserved < capacity || capacity.sign() <= 0 || pool.has("kubernetes.kubelet") {
                return None;
            }
            let predicate = format!(
                "reserves {reserved}, but machine type `{}` has only {capacity}, so the nodes of \
                 pool `{}` cannot run pods once this is applied",
                machine_type.text(),
                pool.get("name").text()
            );
            let field = context.new.kubernetes.find(path)?;
            let violation = field
                .flag(OutOfRange, predicate)
                .related(machine_type, "the pool's machine type")
                .help("lower it, or give the pool its own `kubernetes.kubelet`");
            violation.is_reported().then_some(())
        };
        for pool in context.new.workers.items() {
            if context.collector.isolate(|| check_pool(pool)).is_some() {
                break;
            }
        }
    }
}

/// The kubelet also withholds the hard eviction threshold from pods, which admission ignores.
pub(super) fn check_eviction_threshold(context: &ValidationContext<'_, '_>) {
    let Some(catalog) = context.profile else {
        return;
    };
    let check_pool = |pool: ShootField<'_>, kubelet: ShootField<'_>, default: &str| {
        let eviction = kubelet.find("evictionHard.memoryAvailable");
        let reservation = kubelet.find("kubeReserved.memory");
        let field = reservation.or(eviction)?;
        let threshold = eviction.map_or(DEFAULT_EVICTION_THRESHOLD, |field| field.text());
        let reserved = match reservation {
            Some(written) => written.read().quantity().value?,
            None => Quantity::parse(default).ok()?,
        };
        let machine_type = pool.get("machine.type");
        let machine = catalog.find_machine(machine_type.text())?;
        let capacity = machine.machine_type.memory.value.as_ref()?;
        let total = capacity.whole_units()?;
        let withheld = match threshold.strip_suffix('%') {
            Some(percent) => total.saturating_mul(percent.parse().ok()?) / 100,
            None => Quantity::parse(threshold).ok()?.whole_units()?,
        };
        // A reservation that is too large by itself is reported as such.
        if reserved >= *capacity || reserved.whole_units()?.saturating_add(withheld) < total {
            return None;
        }
        let amounts = if reservation.is_some() {
            format!("reserves {reserved} and `evictionHard.memoryAvailable` another {threshold}")
        } else if reserved.sign() > 0 {
            format!(
                "withholds {threshold} and the default `kubeReserved.memory` another {reserved}"
            )
        } else {
            format!("withholds {threshold}")
        };
        let predicate = format!(
            "{amounts}, but machine type `{}` has only {capacity}, so the nodes of pool `{}` \
             cannot run pods once this is applied",
            machine_type.text(),
            pool.get("name").text()
        );
        let violation = field
            .flag(OutOfRange, predicate)
            .related(machine_type, "the pool's machine type")
            .help("lower one of them; the kubelet subtracts both from the machine's memory");
        violation.is_reported().then_some(())
    };
    let mut checks_shared = true;
    for pool in context.new.workers.items() {
        context.collector.isolate(|| {
            if let Some(kubelet) = pool.find("kubernetes.kubelet") {
                // Only the cluster's reservation is defaulted.
                check_pool(pool, kubelet, "0");
            } else if checks_shared && let Some(shared) = context.new.kubernetes.find("kubelet") {
                checks_shared = check_pool(pool, shared, DEFAULT_RESERVED_MEMORY).is_none();
            }
        });
    }
}

pub(super) fn check_creation_timeout(context: &ValidationContext<'_, '_>) {
    for pool in context.new.workers.items() {
        context.collector.isolate(|| {
            if let Some(field) = pool.find("machineControllerManager.machineCreationTimeout")
                && let Some(timeout) = field.read().duration().value
                && (1..SHORTEST_CREATION).contains(&timeout.nanoseconds())
            {
                let predicate = format!(
                    "is only {}, so each new machine is declared failed before it can join the cluster",
                    field.text()
                );
                field.flag(OutOfRange, predicate).help("allow several minutes, such as `20m`");
            }
        });
    }
}

/// A pool's `sysctls` and `kubelet` each replace the cluster's as a whole.
pub(super) fn check_sysctls(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let mut checks_shared =
        shoot.provider.read().field("workersSettings").field("sysctls").is_set();
    let has_own = |pool: ShootField<'_>| context.collector.isolate(|| pool.has("sysctls"));
    if !checks_shared && !shoot.workers.items().any(has_own) {
        return;
    }
    for pool in shoot.workers.items() {
        context.collector.isolate(|| {
            let kubelet = pool.find("kubernetes.kubelet");
            let kubelet = kubelet.unwrap_or_else(|| shoot.kubernetes.get("kubelet"));
            if kubelet.get("protectKernelDefaults").is_false() {
                return;
            }
            if !pool.get("sysctls").is_empty() {
                flag_protected_sysctls(pool.get("sysctls"));
            } else if checks_shared {
                let count = context.collector.count();
                flag_protected_sysctls(shoot.provider.get("workersSettings.sysctls"));
                checks_shared = context.collector.count() == count;
            }
        });
    }
}

fn flag_protected_sysctls(sysctls: ShootField<'_>) {
    for (key, value) in sysctls.entries() {
        // A slash may take the place of a dot.
        let is_named = |name: &str| key.split(['.', '/']).eq(name.split('.'));
        let Some((_, required)) = PROTECTED_SYSCTLS.iter().find(|(name, _)| is_named(name)) else {
            continue;
        };
        sysctls.collector.isolate(|| {
            if let Ok(number) = value.text().trim().parse::<i64>()
                && number != *required
            {
                let predicate = format!(
                    "is {number}, but the kubelet requires {required}, so it fails on each new \
                     node and at its next restart"
                );
                value
                    .flag(Conflict, predicate)
                    .help(
                        "remove it, or set `protectKernelDefaults: false` in the kubelet settings \
                     that the pool uses",
                    )
                    .removable();
            }
        });
    }
}

/// The API server compares a pool's thresholds before gardenlet defaults the missing one.
pub(super) fn check_image_gc(context: &ValidationContext<'_, '_>) {
    if context.new.defaulted.workers.iter().all(|worker| worker.kubernetes.is_none()) {
        return;
    }
    for kubelet in context.new.pool_fields("kubernetes.kubelet") {
        context.collector.isolate(|| {
            let low = kubelet.get("imageGCLowThresholdPercent");
            let high = kubelet.get("imageGCHighThresholdPercent");
            let (field, relation, other, default) = match (low.integer(), high.integer()) {
                (Some(DEFAULT_IMAGE_GC_HIGH..), None) => {
                    (low, "below", high, DEFAULT_IMAGE_GC_HIGH)
                }
                (None, Some(..=DEFAULT_IMAGE_GC_LOW)) => (high, "above", low, DEFAULT_IMAGE_GC_LOW),
                _ => return,
            };
            let predicate = format!(
                "is not {relation} {}, which defaults to {default}, so the kubelet fails to start \
                 once this is applied",
                other.label()
            );
            field.flag(Conflict, predicate).help(
                "set both thresholds; a pool's `kubelet` inherits nothing from the cluster's",
            );
        });
    }
}

pub(super) fn check_volume_throughput(context: &ValidationContext<'_, '_>) {
    if context.request.provider != Some(aws::NAME)
        || context.new.defaulted.workers.iter().all(|worker| worker.provider_config.is_none())
    {
        return;
    }
    for pool in context.new.workers.items() {
        let config = pool.get("providerConfig");
        context
            .collector
            .isolate(|| flag_throughput(config.get("volume"), || Some(pool.get("volume"))));
        context.collector.isolate(|| {
            for settings in config.get("dataVolumes").items() {
                let is_named = |volume: &ShootField<'_>| {
                    volume.get("name").text() == settings.get("name").text()
                };
                let find_volume = || pool.get("dataVolumes").items().find(is_named);
                context.collector.isolate(|| flag_throughput(settings, find_volume));
            }
        });
    }
}

/// Unless the capacity of a pool has GPUs, the extension asks Google Cloud for live migration.
pub(super) fn check_stated_gpus(context: &ValidationContext<'_, '_>) {
    let Some(catalog) = context.profile.filter(|_| context.request.provider == Some(gcp::NAME))
    else {
        return;
    };
    let check_pool = |pool: ShootField<'_>| {
        if pool.find("providerConfig.gpu").is_some() {
            return None;
        }
        let machine_type = pool.get("machine.type");
        let gpus = catalog.find_machine(machine_type.text())?.machine_type.gpu.value.as_ref()?;
        let Some(stated) = pool.find("providerConfig.nodeTemplate.capacity.gpu") else {
            if gpus.sign() == 0
                && MachineName::parse(gcp::NAME, machine_type.text()).gpus().is_some()
            {
                let predicate = "has GPUs, but the profile gives it none. The extension then asks \
                                 for live migration, so Google Cloud rejects every new machine of \
                                 the pool";
                machine_type.flag(Conflict, predicate).help(
                    "correct `gpu` in the profile, or set `nodeTemplate.capacity.gpu` in the \
                     pool's `providerConfig`",
                );
            }
            return None;
        };
        if stated.read().quantity().value?.sign() == 0 && gpus.sign() > 0 {
            let predicate = format!(
                "is 0, but machine type `{}` has GPUs. The extension then asks for live migration, \
                 so Google Cloud rejects every new machine of the pool",
                machine_type.text()
            );
            stated
                .flag(Conflict, predicate)
                .related(machine_type, "the pool's machine type")
                .help(format!("set it to {gpus}"));
        }
        Some(())
    };
    for pool in context.new.workers.items() {
        context.collector.isolate(|| check_pool(pool));
    }
}

fn flag_throughput<'a>(
    settings: ShootField<'a>,
    find_volume: impl FnOnce() -> Option<ShootField<'a>>,
) {
    if let Some(throughput) = settings.find("throughput")
        && let Some(volume_type) = find_volume().map(|volume| volume.get("type"))
        && VOLUME_TYPES_WITHOUT_THROUGHPUT.contains(&volume_type.text())
    {
        let predicate = format!(
            "is not supported by volume type `{}`, so AWS rejects every new machine of the pool",
            volume_type.text()
        );
        throughput
            .flag(Conflict, predicate)
            .related(volume_type, "the volume type")
            .help("remove it, or use `gp3`")
            .removable();
    }
}
