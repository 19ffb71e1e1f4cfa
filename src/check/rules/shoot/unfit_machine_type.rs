use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::{MachineTypeCause, ShootError};

rule!(
    "shoot/unfit-machine-type",
    Admission,
    Error,
    Fault,
    "A worker pool's machine type is unusable, is unavailable in a zone, or has the wrong \
     architecture.",
    reads: Lookup { spec: &["spec.region"], pool: &["machine", "volume", "zones"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    causes: &[MachineTypeCause<'_>],
) -> FindingBuilder {
    let mut clauses = Vec::new();
    let mut advice = Vec::new();
    let mut places = Vec::new();
    for cause in causes {
        match cause {
            MachineTypeCause::Architecture {
                pool,
                machine_type,
                at,
            } => {
                let pool = messages::quoted(pool);
                clauses.push(match machine_type {
                    Some(other) => format!(
                        "its architecture is {}, but the pool requires {pool}",
                        messages::quoted(other)
                    ),
                    None => {
                        format!("its architecture is unknown, but the pool requires {pool}")
                    }
                });
                advice.push(match machine_type {
                    Some(other) => format!(
                        "write `architecture: {other}`, or choose a machine type for {pool}"
                    ),
                    None => "choose another machine type".to_owned(),
                });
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
                places.extend(zones.iter().map(|(zone, at)| {
                    (
                        *at,
                        format!(
                            "the machine type is unavailable in {}",
                            messages::quoted(zone)
                        ),
                    )
                }));
            }
        }
    }
    let message = format!(
        "{} cannot use machine type {}: {}",
        view.describe_pool(fault),
        messages::quoted(fault.value),
        clauses.join("; ")
    );
    let mut report = ShootView::report(fault, message).help(advice.join("; "));
    for (at, text) in places {
        report = view.label_in_profile(report, at, text);
    }
    if let Some(worker) = view.worker(fault).filter(|worker| worker.zones.len() > 1) {
        for zone in worker.zones.iter().filter(|zone| lacks(causes, zone.value)) {
            report = report.also(zone.span, "the pool uses this zone");
        }
    }
    report
}

fn lacks(causes: &[MachineTypeCause<'_>], zone: &str) -> bool {
    causes.iter().any(|cause| matches!(cause, MachineTypeCause::Zones(zones) if zones.iter().any(|(name, _)| *name == zone)))
}
