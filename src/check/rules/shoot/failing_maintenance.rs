use crate::analysis::messages::{QuoteStyle, maintenance};
use crate::base::model::path::Path;
use crate::check::rules::shoot::planned_updates::{pending_updates, upgrade_path_help};
use crate::check::rules::{FindingBuilder, Reporter, ShootView};
use crate::gardener::maintenance::{ImagesFault, Outcome};

rule!(
    "shoot/failing-maintenance",
    Time,
    Warning,
    Shoot(check),
    "A version must be updated in the next maintenance window, but has no upgrade path or the \
     update is rejected."
);

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for moving in pending_updates(view) {
        let Outcome::Fails { cause, fault } = moving.outcome else {
            continue;
        };
        let (way, help) = (
            maintenance::describe_missing_upgrade_path(*fault, QuoteStyle::Quoted),
            upgrade_path_help(*fault),
        );
        let message = format!(
            "maintenance will fail for {}, which runs {}. This version must be replaced because \
             {}. However, {way}",
            moving.describe_component(),
            moving.version(),
            moving.describe_cause(cause)
        );
        let candidates = moving.candidates();
        let others = if candidates.is_empty() {
            String::new()
        } else {
            format!(". Excluded versions: {}", candidates.join("; "))
        };
        let mut report = moving.report(message).help(format!("{help}{others}"));
        if let Some(listed) = moving.listed(moving.index) {
            report = moving.in_profile(
                report,
                listed.because(),
                "the profile's entry for the current version",
            );
        }
        reporter.report(report);
    }
    images_blocked(view, reporter);
}

/// Reports a pool whose missing machine type or image blocks the image updates of all pools.
fn images_blocked(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(Err(fault)) = view.planned.as_ref().map(|planned| &planned.plan.images) else {
        return;
    };
    let (ImagesFault::UnknownMachineType(at) | ImagesFault::UnknownImage(at)) = *fault;
    if view.faults().any(|fault| fault.worker == Some(at)) {
        return;
    }
    let Some(worker) = view.judged.shoot.workers.get(at) else {
        return;
    };
    let spec = Path::new("spec");
    let provider = spec.field("provider");
    let list = provider.field("workers");
    let path = list.index(at);
    let machine = path.field("machine");
    let blocked = |symbol, name| {
        maintenance::describe_blocked_updates(
            &view.profile_name(),
            symbol,
            name,
            *worker.name,
            QuoteStyle::Quoted,
        )
    };
    let report = match (fault, worker.image) {
        (ImagesFault::UnknownImage(_), Some(image)) => {
            let message = blocked("image", *image.name);
            FindingBuilder::new(
                image.name.span,
                machine.field("image").field("name"),
                message,
            )
            .value(*image.name)
        }
        _ => {
            let message = blocked("machine type", *worker.machine_type);
            FindingBuilder::new(worker.machine_type.span, machine.field("type"), message)
                .value(*worker.machine_type)
        }
    };
    reporter.report(report.help(
        "replace the pool with one that the profile supports, or add the missing entry to the \
         profile",
    ));
}
