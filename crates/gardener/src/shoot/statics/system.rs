//! Checks that the worker pools can host the system components.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::ErrorType::Forbidden;
use cpcap_base::model::shoot::{Shoot, Worker};

use crate::shoot::error::{ShootErrorReason, ShootErrors};
use crate::shoot::fields::WORKERS;

/// Whether a pool may run system components.
pub(super) fn may_run_system_components(worker: &Worker<'_>) -> bool {
    worker.system_components.is_none_or(|allow| *allow)
}

pub(super) fn validate<'a>(shoot: &Shoot<'a>, errors: &mut ShootErrors<'a>) {
    if shoot.workers.is_empty() {
        return;
    }
    let mut groups: BTreeMap<BTreeSet<&str>, Vec<usize>> = BTreeMap::new();
    for (index, worker) in shoot.workers.iter().enumerate() {
        if may_run_system_components(worker) && worker.maximum.unwrap_or(0) != 0 {
            let zones = worker.zones.iter().map(|zone| zone.value).collect();
            groups.entry(zones).or_default().push(index);
        }
    }
    if groups.is_empty() {
        return errors.add_at(
            Forbidden,
            &WORKERS,
            shoot.workers.span,
            ShootErrorReason::NoSystemComponents,
        );
    }
    let enough = |worker: &Worker<'_>| {
        i64::try_from(worker.zones.len()).is_ok_and(|zones| worker.maximum.unwrap_or(0) >= zones)
    };
    for pools in groups.values() {
        if let Some(last) = pools.last()
            && !pools.iter().any(|pool| enough(&shoot.workers[*pool]))
        {
            let worker = &shoot.workers[*last];
            let reason = ShootErrorReason::TooFewNodes {
                zones: worker.zones.len(),
                pools: pools.iter().map(|pool| *shoot.workers[*pool].name).collect(),
            };
            errors.worker = Some(*last);
            errors.add_at(
                Forbidden,
                &WORKERS.index(*last).field("maximum"),
                worker.maximum.span,
                reason,
            );
            errors.worker = None;
        }
    }
}
