//! Finds the dates on which the versions that a Shoot is left with expire, and what happens then.

use std::collections::HashMap;

use cpcap_analysis::messages::format_date;
use cpcap_analysis::messages::maintenance::next_expiration;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_gardener::shoot::ProfileCatalog;

use super::{VersionForecast, WindowForecast};

#[derive(Clone, Copy, Debug)]
pub struct Expiration {
    pub date: Time,
    /// Whether the update that it forces fails.
    pub fails: bool,
    /// Whether the row's reason has the date already, as it does for a deprecated target.
    is_dated: bool,
}

/// Returns the expiration of each row of `window`. `forecast` reports the window after a date.
pub(super) fn list_expirations<'v>(
    window: &WindowForecast<'_>,
    catalog: &ProfileCatalog<'_>,
    forecast: &dyn Fn(Time) -> WindowForecast<'v>,
) -> Vec<Option<Expiration>> {
    let mut later_windows = HashMap::new();
    let mut expirations = Vec::new();
    for (index, row) in window.versions.iter().enumerate() {
        let entry = find_resulting_version(row, catalog);
        let Some((entry, date)) =
            entry.zip(entry.and_then(|entry| next_expiration(entry, window.at)))
        else {
            expirations.push(None);
            continue;
        };
        let later = later_windows.entry(date).or_insert_with(|| forecast(date));
        let update = later.versions.get(index);
        expirations.push(Some(Expiration {
            date,
            fails: update.is_some_and(|update| update.fails() || update.moves_to_nothing),
            is_dated: row.is_updated()
                && entry.classification_at(window.at) == Classification::Deprecated,
        }));
    }
    expirations
}

fn find_resulting_version<'c, 'v>(
    row: &VersionForecast<'_>,
    catalog: &'c ProfileCatalog<'v>,
) -> Option<&'c ExpirableVersion<'v>> {
    if row.fails() {
        return None;
    }
    let version = row.after.as_ref().unwrap_or(&row.before).version;
    match row.image {
        Some(image) => {
            Some(&catalog.matcher.versions()[catalog.version(image, version)?].version.expirable)
        }
        None => catalog.kubernetes(version),
    }
}

/// Adds the expirations to the reasons in a window, and returns the earliest.
pub(super) fn explain_expirations(
    window: &mut WindowForecast<'_>,
    expirations: &[Option<Expiration>],
) -> Option<Expiration> {
    for (row, expiration) in window.versions.iter_mut().zip(expirations) {
        if let Some(text) = expiration.and_then(|expiration| describe_expiration(row, expiration)) {
            if !row.reason.is_empty() {
                row.reason += "; ";
            }
            row.reason += &text;
        }
    }
    expirations.iter().flatten().copied().min_by_key(|first| (first.date, !first.fails))
}

fn describe_expiration(row: &VersionForecast<'_>, expiration: Expiration) -> Option<String> {
    let date = format_date(expiration.date);
    if expiration.is_dated {
        return expiration.fails.then(|| format!("maintenance fails after {date}"));
    }
    let version = row.after.as_ref().unwrap_or(&row.before).version;
    let effect =
        if expiration.fails { "after which maintenance fails" } else { "which forces an update" };
    Some(format!("{version} expires on {date}, {effect}"))
}
