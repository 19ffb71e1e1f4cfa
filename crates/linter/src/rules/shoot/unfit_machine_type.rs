//! Decided by [`cpcap_gardener::shoot::admission::machine::PoolAdmission::validate_machine_type`].

use cpcap_base::message::Message;
use cpcap_gardener::shoot::MachineTypeCause;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unfit-machine-type",
    summary: "A worker pool's machine type is unusable, is unavailable in a zone, or has the wrong \
     architecture.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.region"], pool: &["machine", "volume", "zones"] },
}

pub(crate) fn report(view: &ErrorView<'_>, causes: &[MachineTypeCause<'_>]) -> FindingBuilder {
    let mut clauses = Vec::new();
    let mut advice = Vec::new();
    let mut places = Vec::new();
    let mut unavailable = Vec::new();
    for cause in causes {
        match cause {
            MachineTypeCause::Architecture { pool, machine_type, at } => {
                let pool = messages::quoted(pool);
                if let Some(other) = machine_type {
                    let architecture = messages::quoted(other);
                    clauses.push(format!(
                        "its architecture is {architecture}, but the pool requires {pool}"
                    ));
                    advice.push(format!(
                        "write `architecture: {other}`, or choose a machine type for {pool}"
                    ));
                } else {
                    clauses
                        .push(format!("its architecture is unknown, but the pool requires {pool}"));
                    advice.push("choose another machine type".to_owned());
                }
                places.push((*at, "the machine type's architecture".to_owned()));
            }
            MachineTypeCause::Unusable(at) => {
                clauses.push("the profile marks it as unusable".to_owned());
                advice.push(
                    "choose a different machine type; only pools that already use this type can \
                     keep it"
                        .to_owned(),
                );
                places.push((*at, "the machine type is marked unusable".to_owned()));
            }
            MachineTypeCause::Zones(zones) => {
                let names = messages::quoted_list(zones.iter().map(|(zone, _)| *zone));
                let plural = if zones.len() == 1 { "zone" } else { "zones" };
                clauses.push(format!("it is unavailable in {plural} {names}"));
                advice.push(format!(
                    "choose another machine type, or use a new pool without {plural} {names}"
                ));
                for (zone, span) in zones {
                    let zone = messages::quoted(zone);
                    places.push((*span, format!("the machine type is unavailable in {zone}")));
                }
                unavailable.extend(zones.iter().map(|(zone, _)| *zone));
            }
        }
    }
    let message = format!(
        "{} cannot use machine type {}: {}",
        view.describe_pool(),
        view.quoted_value(),
        clauses.join("; ")
    );
    let summary = match causes.first() {
        Some(MachineTypeCause::Architecture { pool, machine_type: Some(other), .. }) => format!(
            "{} requires {pool}, but machine type {} is {other}",
            view.describe_pool(),
            view.quoted_value()
        ),
        _ => format!("{} cannot use machine type {}", view.describe_pool(), view.quoted_value()),
    };
    let mut report = view.report(Message::new(message).summarize(summary)).help(advice.join("; "));
    for (span, text) in places {
        report = view.label_in_profile(report, span, text);
    }
    if let Some(worker) = view.pool().filter(|worker| worker.zones.len() > 1) {
        for zone in worker.zones.iter().filter(|zone| unavailable.contains(&zone.value)) {
            report = report.also(zone.span, "the pool uses this zone");
        }
    }
    report
}
