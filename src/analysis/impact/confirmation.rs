//! Matches the changes that look harmful with the risks that the forecasts found. Only a forecast
//! decides that a Shoot is at risk. A change that says exactly the same describes that risk.

use std::collections::{HashMap, HashSet};

use super::{AffectedPool, Change, ImpactEntryKind, ShootRisk};
use crate::base::source::Place;

/// Clears the risk of each change that no forecast confirms, and removes the pools that a change
/// describes from `risks`. A change that is only partly confirmed is superseded by the risks.
pub(crate) fn confirm_changes<'a>(
    changes: Vec<&mut Change<'a>>,
    mut risks: Vec<&mut Vec<ShootRisk<'a>>>,
) {
    // Risks are numbered in the order of `risks`.
    let mut by_shoot: HashMap<Place, Vec<(usize, &ShootRisk<'a>, &'a str)>> = HashMap::new();
    for (number, risk) in risks.iter().flat_map(|risks| risks.iter()).enumerate() {
        for pool in &risk.pools {
            by_shoot
                .entry(pool.at)
                .or_default()
                .push((number, risk, pool.pool));
        }
    }
    let mut described = HashSet::new();
    for change in changes {
        // The removal of a whole profile needs no forecast.
        let Some(label) = change
            .risk
            .filter(|_| change.entry.is_some() || !change.images.is_empty())
        else {
            continue;
        };
        let (mut matches, mut is_confirmed) = (Vec::new(), false);
        let mut is_exact = !change.is_superseded;
        for &AffectedPool { at, pool, .. } in &change.pools {
            let count = matches.len();
            for &(number, risk, name) in by_shoot.get(&at).into_iter().flatten() {
                if risk.kind <= label.kind && is_related(change, risk) {
                    is_confirmed = true;
                    if (risk.kind, risk.date, name) == (label.kind, label.date, pool) {
                        matches.push((number, at, pool));
                    }
                }
            }
            is_exact &= matches.len() > count;
        }
        if is_exact {
            described.extend(matches);
        } else if is_confirmed {
            change.is_superseded = true;
        } else {
            change.risk = None;
        }
    }
    for (number, risk) in risks
        .iter_mut()
        .flat_map(|risks| risks.iter_mut())
        .enumerate()
    {
        risk.pools
            .retain(|pool| !described.contains(&(number, pool.at, pool.pool)));
    }
    for risks in risks {
        risks.retain(|risk| !risk.pools.is_empty());
    }
}

/// Whether a risk involves the entry or one of the image versions of a change.
fn is_related(change: &Change<'_>, risk: &ShootRisk<'_>) -> bool {
    risk.entries.iter().any(|entry| {
        let is_version = entry.list == ImpactEntryKind::ImageVersion;
        change.entry.as_ref() == Some(entry)
            || is_version
                && change
                    .images
                    .iter()
                    .any(|&(image, version)| (image, version) == (entry.of, &*entry.name))
    })
}
