//! Warns about the requests that follow the one being linted: any update of a stored Shoot, and the
//! next forced maintenance update.

use cpcap_analysis::forecast::{ForecastSubject, Forecaster, UpdateSimulator};
use cpcap_analysis::messages::quoted;
use cpcap_analysis::messages::rejections::describe_rejection;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::maintenance::SimulatedWindow;
use cpcap_gardener::shoot::{ImageLookupCache, Rejection, RejectionCause, TypeName};

use crate::rules::shoot::view::ProfileLookup;
use crate::rules::shoot::{cannot_be_updated, failing_maintenance};
use crate::rules::{FindingBuilder, ShootView};

/// `findings` holds the Shoot's other findings. `is_rejected` is set if validation found a reason
/// to reject a stored Shoot, although the server does not check a request that changes nothing.
pub(super) fn add_forecast_warnings<'a>(
    view: &ShootView<'a>,
    images: Option<&ImageLookupCache<'a, 'a>>,
    is_rejected: bool,
    findings: &mut Vec<Finding>,
) {
    let (ProfileLookup::Known(profile, catalog), Some(maintenance), Some(planned)) =
        (view.profile, view.maintenance, &view.planned)
    else {
        return;
    };
    let is_forced = planned
        .plan
        .outcomes()
        .any(|outcome| outcome.moves().is_some_and(|update| update.cause.forces()));
    let item = view.item;
    let shoot = &view.judged.shoot;
    let now = view.settings.now;
    if !is_rejected && !is_forced {
        return;
    }
    // A manifest's own errors already cover this. Those of a Shoot from `--stored` are not shown.
    let is_reported = |finding: &Finding| {
        finding.severity == Severity::Error
            && matches!(finding.origin, Origin::Admission | Origin::Provider)
    };
    let mut shoot_findings =
        findings.iter().rev().take_while(|finding| finding.subject == *item.subject());
    if !item.source.has_stored_shoots() && shoot_findings.any(is_reported) {
        return;
    }
    let forecaster =
        Forecaster::new(profile, maintenance, catalog, (now, now)).with_image_lookup(images);
    let simulator = UpdateSimulator::new(&forecaster, ForecastSubject { item, shoot });
    let blockers = if is_rejected { simulator.check_unrelated_update() } else { Vec::new() };
    for rejection in &blockers {
        let effect = "every update of this Shoot is rejected";
        let report = report_rejection(shoot, rejection, effect).help(
            "restore the profile entry, or fix the Shoot in its next update. Until then, \
             maintenance fails too",
        );
        cannot_be_updated::RULE.object_reporter(item, findings).report(report);
    }
    if is_forced && blockers.is_empty() {
        let window = SimulatedWindow {
            date: None,
            at: now,
            cluster: planned.cluster.clone(),
            plan: (*planned.plan).clone(),
        };
        for rejection in &simulator.check_window(&window) {
            let effect = "maintenance will fail, because its forced update is rejected";
            let maintain = view.settings.call.advise("maintain");
            let report = report_rejection(shoot, rejection, effect).help(format!(
                "no version changes until this is fixed; {maintain} shows the planned update"
            ));
            failing_maintenance::RULE.object_reporter(item, findings).report(report);
        }
    }
}

fn report_rejection(shoot: &Shoot<'_>, rejection: &Rejection<'_>, effect: &str) -> FindingBuilder {
    let cause = describe_rejection(&rejection.cause);
    let pool = rejection.pool.and_then(|index| Some((index, shoot.workers.get(index)?)));
    let Some((index, worker)) = pool else {
        let path = FieldPath::from("spec.kubernetes.version");
        return FindingBuilder::new(
            shoot.kubernetes_version.span,
            &path,
            format!("{effect}: {cause}"),
        );
    };
    let (span, field) = match rejection.cause {
        RejectionCause::UnknownType(TypeName::Machine(_)) => {
            (worker.machine_type.span, "machine.type")
        }
        _ => (worker.name.span, ""),
    };
    let path = FieldPath::from("spec.provider.workers").index(index).join(&field.into());
    FindingBuilder::new(span, &path, format!("{effect}: in pool {}, {cause}", quoted(*worker.name)))
}
