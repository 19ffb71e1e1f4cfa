//! Keeps a report from describing a new version twice.

use super::{ReleaseEffectKind, ReleaseImpact, ShootRisk};

/// Reconciles the comparisons of new versions with the other `impacts` and the `risks`, so that
/// nothing is said twice.
pub(crate) fn settle_version_comparisons<'a>(
    impacts: &mut Vec<ReleaseImpact<'a>>,
    risks: &[ShootRisk<'a>],
) {
    let comparisons: Vec<_> = impacts.extract_if(.., |impact| impact.baseline.is_some()).collect();
    // A comparison names the flavors, so it says more.
    impacts.retain(|impact| {
        let is_moved = |name: &&str| {
            comparisons.iter().any(|comparison| {
                matches!(comparison.effect.kind, ReleaseEffectKind::MovedFlavor { .. })
                    && comparison.has_same_version(impact)
                    && comparison.machine_types.contains(name)
            })
        };
        !(matches!(impact.effect.kind, ReleaseEffectKind::OtherFlavor(_))
            && impact.machine_types.iter().all(is_moved))
    });
    let count = impacts.len();
    for comparison in comparisons {
        let others = &mut impacts[..count];
        if let Some(same) = others.iter_mut().find(|other| other.effect == comparison.effect) {
            same.reason = comparison
                .reason
                .filter(|_| same.machine_types.is_subset(&comparison.machine_types));
            same.machine_types.extend(comparison.machine_types);
            continue;
        }
        let is_stated = |name: &&str| {
            let mut others = others.iter().chain(risks.iter().flat_map(|risk| &risk.release));
            others.any(|other| {
                other.effect.kind != ReleaseEffectKind::Unavailable
                    && other.has_same_version(&comparison)
                    && other.machine_types.contains(name)
            })
        };
        if comparison.machine_types.is_empty() || !comparison.machine_types.iter().all(is_stated) {
            impacts.push(comparison);
        }
    }
}
