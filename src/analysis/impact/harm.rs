//! Determines whether an impact is harmful, regardless of which Shoots are in the input.

use super::{Impact, ImpactEntryKind, ImpactKind};
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;

/// Whether an impact removes a machine type, forces an upgrade or breaks maintenance for any Shoot
/// that uses its entry.
pub(crate) fn would_harm_shoots(impact: &Impact<'_>) -> bool {
    match impact.kind() {
        ImpactKind::Removed => impact.list() == Some(ImpactEntryKind::MachineType),
        ImpactKind::Classification => earlier_expiration(impact).is_some(),
        ImpactKind::Stuck => upgrade_path_lost_at(impact).is_some(),
        _ => false,
    }
}

/// Returns when a version expires without an upgrade path, unless the change postpones that.
pub(crate) fn upgrade_path_lost_at(impact: &Impact<'_>) -> Option<Time> {
    // The value is a timestamp, or `now` for a version that has already expired.
    let parse = |date: &str| Time::parse(date).unwrap_or(Time::MIN);
    let date = parse(impact.after.as_deref()?);
    let postponed = impact
        .before
        .as_deref()
        .is_some_and(|before| parse(before) < date);
    (!postponed).then_some(date)
}

/// Returns the new expiration date of a version if the change adds it or brings it forward.
pub(crate) fn earlier_expiration(classification: &Impact<'_>) -> Option<Time> {
    let old = classification.before.as_deref().and_then(expiration);
    let new = expiration(classification.after.as_deref()?)?;
    old.is_none_or(|old| new < old).then_some(new)
}

/// Reads the expiration date from the lifecycle notation of impacts, such as
/// `deprecated; expired after 2030-01-01T00:00:00Z`. Returns [`Time::MIN`] if it has passed.
fn expiration(stages: &str) -> Option<Time> {
    stages.split("; ").find_map(|stage| {
        match stage.strip_prefix(Classification::Expired.as_str())? {
            "" => Some(Time::MIN),
            start => Time::parse(start.strip_prefix(" after ")?).ok(),
        }
    })
}
