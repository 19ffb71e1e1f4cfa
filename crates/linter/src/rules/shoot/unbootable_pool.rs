use cpcap_analysis::messages::answers::{describe_answer, describe_limit, describe_values};
use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Worker;
use cpcap_gardener::flavor_map::{Answer, HardwareConflict};
use cpcap_gardener::hardware::{BootLimits, Property};
use cpcap_gardener::image_selection::PoolPlacement;

use crate::rules::shoot::{encrypted_images, images};
use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/unbootable-pool",
    summary: "Gardener accepts a worker pool whose machine type cannot boot its image or disks.",
    since: "1.3.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Harm,
    check: Shoot(check),
    reads: Lookup { spec: &["spec.region"], pool: &["machine", "volume"] },
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for (index, (_, worker)) in view.pools().enumerate() {
        if let Some(report) = check_pool(view, index, worker) {
            reporter.report(report);
        }
    }
    encrypted_images::report_shared_images(view, reporter);
}

fn check_pool<'a>(
    view: &ShootView<'a>,
    index: usize,
    worker: &Worker<'a>,
) -> Option<FindingBuilder> {
    let catalog = view.catalog_if_defaulted()?;
    let machine = catalog.find_machine(*worker.machine_type)?;
    let boot_index = view.boot_index()?;
    let sets_controller =
        PoolPlacement::for_worker(&view.judged.shoot, worker).sets_disk_controller;
    if !sets_controller && *boot_index.limits(machine) == BootLimits::default() {
        return None;
    }
    let image = worker.image?;
    let name = (*image.name, image.version.unwrap_or_default());
    let version = catalog.version(name.0, name.1)?;
    let may_conflict =
        || view.with_flavor_map(|map| map.may_conflict(machine, version)) == Some(true);
    if !sets_controller && !catalog.may_be_unbootable(boot_index, machine, version, &may_conflict) {
        return None;
    }
    let pool = (&view.judged.shoot, worker);
    let answer = view.with_flavor_map(|map| map.answer_for_pool(pool, machine, version))?;
    let Answer::Doubtful(conflict) = &answer else {
        return None;
    };
    if conflict.is_misnamed_image() {
        return None;
    }
    let machine_type = *worker.machine_type;
    let message = Message::new(format!(
        "pool {} (machine type {}, image {}) {}",
        messages::quoted(*worker.name),
        messages::quoted(machine_type),
        messages::quoted(&format!("{}:{}", name.0, name.1)),
        describe_answer(&answer)
    ))
    .summarize(format!(
        "pool {} does not boot: {machine_type} {}",
        *worker.name,
        describe_limit(conflict)
    ))
    .explain("The API server accepts the Shoot");
    let path = FieldPath::from("spec.provider.workers").index(index).field("machine").field("type");
    let report = FindingBuilder::new(worker.machine_type.span, path, message).value(machine_type);
    Some(report.help(suggest_remedy(view, worker, conflict)))
}

fn suggest_remedy<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
    conflict: &HardwareConflict,
) -> String {
    match conflict {
        HardwareConflict::Image(conflict)
            if conflict.machine.property == Property::Architecture =>
        {
            let real = conflict.machine.supported.concat();
            format!("set the machine type's architecture to `{real}` in the profile")
        }
        HardwareConflict::Image(conflict) => images::describe_nearest_running(view, worker)
            .unwrap_or_else(|| {
                format!(
                    "choose an image for {}, or another machine type",
                    describe_values(&conflict.machine.property, &conflict.machine.supported)
                )
            }),
        HardwareConflict::PremiumDisk { .. } => {
            "choose a standard volume type, or a machine type with premium storage".to_owned()
        }
        HardwareConflict::AcceleratedNetworking => {
            "turn off accelerated networking for the machine type in the profile".to_owned()
        }
        HardwareConflict::DiskControllerSetting(_) => {
            images::describe_nearest_running(view, worker).unwrap_or_else(|| {
                "remove `diskControllerType`, or have the profile select a generation 2 image"
                    .to_owned()
            })
        }
        HardwareConflict::NoRootDisk => {
            "add a `volume`, or choose a machine type with a disk".to_owned()
        }
    }
}
