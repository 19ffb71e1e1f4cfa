//! Finds the dates on which the versions that a Shoot is left with expire.

use cpcap_analysis::messages::format_date;
use cpcap_analysis::messages::maintenance::next_expiration;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_gardener::shoot::ProfileCatalog;

use super::{ShootForecast, VersionForecast};

/// Adds the expiration dates to the reasons in the last window, and returns the earliest.
pub(crate) fn explain_expirations(
    forecast: &mut ShootForecast<'_>,
    catalog: &ProfileCatalog<'_>,
) -> Option<Time> {
    let window = forecast.windows.last_mut()?;
    let now = window.at;
    window.versions.iter_mut().filter_map(|row| explain_expiration(row, catalog, now)).min()
}

fn explain_expiration(
    row: &mut VersionForecast<'_>,
    catalog: &ProfileCatalog<'_>,
    now: Time,
) -> Option<Time> {
    if row.fails() {
        return None;
    }
    let version = row.after.as_ref().unwrap_or(&row.before).version;
    let entry: &ExpirableVersion<'_> = match row.image {
        Some(image) => {
            &catalog.matcher.versions()[catalog.version(image, version)?].version.expirable
        }
        None => catalog.kubernetes(version)?,
    };
    let date = next_expiration(entry, now)?;
    // The reason for a deprecated target has the date already.
    if !row.is_updated() || entry.classification_at(now) != Classification::Deprecated {
        if !row.reason.is_empty() {
            row.reason += "; ";
        }
        row.reason.extend([
            version,
            " expires on ",
            &format_date(date),
            ", which forces an update",
        ]);
    }
    Some(date)
}
