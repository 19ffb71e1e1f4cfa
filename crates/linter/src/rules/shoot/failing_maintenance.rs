use cpcap_analysis::messages::{QuoteStyle, maintenance};
use cpcap_base::message::Message;
use cpcap_gardener::maintenance::{ImagesFault, Outcome};
use cpcap_gardener::shoot::fields::WORKERS;

use crate::rules::shoot::planned_updates::{pending_updates, upgrade_path_help};
use crate::rules::{FindingBuilder, Reporter, ShootView};

rule! {
    name: "shoot/failing-maintenance",
    summary: "A version must be updated in the next maintenance window, but has no upgrade path or the \
     update is rejected.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for update in pending_updates(view) {
        let Outcome::Fails { cause, fault: failure } = update.outcome else {
            continue;
        };
        let obstacle = update.explain_failure(*failure);
        let help = upgrade_path_help(*failure);
        let message = Message::new(format!(
            "maintenance will fail for {}, which runs {}",
            update.describe_component(),
            update.describe_version()
        ))
        .explain(format!(
            "This version must be replaced because {}. However, {obstacle}",
            update.describe_cause(cause)
        ));
        let mut report = update.report(message).help(help);
        if let Some(listed) = update.find_profile_entry(update.index) {
            report = view.label_in_profile(
                report,
                listed.because(),
                "the profile's entry for the current version",
            );
        }
        reporter.report(report);
    }
    report_blocked_images(view, reporter);
}

/// Reports a pool whose missing machine type or image stops image maintenance.
fn report_blocked_images(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(Err(problem)) = view.planned.as_ref().map(|planned| &planned.plan.images) else {
        return;
    };
    let (ImagesFault::UnknownMachineType(index) | ImagesFault::UnknownImage(index)) = *problem;
    if view.faults().any(|problem| problem.worker == Some(index)) {
        return;
    }
    let Some(worker) = view.judged.shoot.workers.get(index) else {
        return;
    };
    let path = WORKERS.index(index);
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
    let report = match (problem, worker.image) {
        (ImagesFault::UnknownImage(_), Some(image)) => {
            let message = blocked("image", *image.name);
            FindingBuilder::new(image.name.span, machine.field("image").field("name"), message)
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
