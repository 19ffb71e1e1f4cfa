//! Overrides the expiration date or the lifecycle of a parent's version.

use cpcap_base::model::cloudprofile::{ExpirableVersion, LifecycleStage};
use cpcap_base::model::cursor::{Spanned, TimestampField};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::release::{Behavior, GardenerRelease};

const EXPIRED: &str = Classification::Expired.as_str();

pub(super) fn override_version<'t>(
    merged: &mut ExpirableVersion<'t>,
    child: &ExpirableVersion<'t>,
    release: GardenerRelease,
) {
    let date = child.expiration_date;
    if !release.has(Behavior::LifecycleOverrides) || date.is_set() && merged.stages().is_empty() {
        merged.expiration_date = date;
    } else if date.is_set() {
        end_lifecycle(merged, date);
    } else if !child.stages().is_empty() {
        merged.lifecycle = child.lifecycle.clone();
        merged.classification.value = None;
        merged.expiration_date = date;
    }
}

/// Keeps the stages that start before `date`, and lets the version expire then.
fn end_lifecycle(version: &mut ExpirableVersion<'_>, date: Spanned<TimestampField>) {
    let stages = version.lifecycle.value.get_or_insert_default();
    stages
        .retain(|stage| *stage.classification != EXPIRED && stage.start_time.time() < date.time());
    stages.push(LifecycleStage {
        at: date.span,
        classification: Spanned::new(EXPIRED, date.span),
        start_time: date,
    });
    version.lifecycle.span = date.span;
}

/// Whether an override has the date or the lifecycle that it needs.
pub fn is_complete_override(version: &ExpirableVersion<'_>, release: GardenerRelease) -> bool {
    version.expiration_date.is_set()
        || !version.stages().is_empty() && release.has(Behavior::LifecycleOverrides)
}

/// The expiration that admission compares, or `None` if the version never expires.
pub fn find_expiration(
    version: &ExpirableVersion<'_>,
    release: GardenerRelease,
) -> Option<Spanned<TimestampField>> {
    if version.stages().is_empty() || !release.has(Behavior::LifecycleOverrides) {
        return Some(version.expiration_date).filter(|date| date.is_set());
    }
    version
        .stages()
        .iter()
        .find(|stage| *stage.classification == EXPIRED)
        .map(|stage| stage.start_time)
}

/// Returns the expiration of the `stored` version if that of `new` differs.
pub fn find_replaced_expiration(
    stored: &ExpirableVersion<'_>,
    new: &ExpirableVersion<'_>,
    release: GardenerRelease,
) -> Option<Spanned<TimestampField>> {
    let previous = find_expiration(stored, release);
    (previous.as_deref() != find_expiration(new, release).as_deref())
        .then(|| previous.unwrap_or(stored.expiration_date))
}
