//! The settings that maintenance removes or rewrites, in JSON and in the summary.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::grouping::group_by_key;
use cpcap_base::limit::Limit;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_ops::maintain::SimulatedShoot;
use cpcap_ops::maintain::{
    MaintenanceForecast, SettingChange, ShootForecast, WindowCleanup, list_cleanups,
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::maintain::updates::{describe_date, write_omitted};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// A setting of a Shoot that a window removes or rewrites.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct ChangedSetting {
    /// The Shoot, as `NAMESPACE/NAME`.
    shoot: String,
    /// The `date` of the window. Null for the first windows.
    #[schemars(with = "Option<String>")]
    date: Option<Time>,
    /// Whether the API server rejects the window, so that the setting stays until that is resolved.
    blocked: bool,
    #[serde(flatten)]
    change: SettingChange,
}

/// Lists the changed settings of all Shoots by date.
pub(super) fn list_changed_settings(forecast: &MaintenanceForecast<'_>) -> Vec<ChangedSetting> {
    let mut settings = Vec::new();
    for (shoot, SimulatedShoot { item, .. }) in forecast.report.shoots.iter().zip(&forecast.shoots)
    {
        for cleanup in list_cleanups(shoot, item) {
            settings.extend(cleanup.changes.into_iter().map(|change| ChangedSetting {
                shoot: shoot.qualified_name(),
                date: shoot.windows[cleanup.window].date,
                blocked: cleanup.is_blocked,
                change,
            }));
        }
    }
    settings.stable_sort_by_key(|setting| setting.date);
    settings
}

/// Describes each admitted window of a Shoot that changes settings.
pub(super) fn describe_changed_settings(
    shoot: &ShootForecast<'_>,
    item: &DecodedObject<'_>,
) -> Vec<String> {
    let admitted = list_cleanups(shoot, item).into_iter().filter(|cleanup| !cleanup.is_blocked);
    let describe = |cleanup: WindowCleanup| {
        format!("{}: {cleanup}", describe_date(shoot.windows[cleanup.window].date))
    };
    admitted.map(describe).collect()
}

/// Writes the first `limit` groups of equal changes as a section of the summary.
pub(super) fn write_settings(settings: &[ChangedSetting], limit: Limit, out: &mut Document) {
    // The reason for a failure has the changes of a rejected window.
    let admitted = settings.iter().filter(|setting| !setting.blocked);
    let groups = group_by_key(admitted.map(|setting| {
        let key = (describe_date(setting.date), setting.change.to_string());
        (key, setting.shoot.as_str())
    }));
    if groups.is_empty() {
        return;
    }
    out.blank();
    out.heading("Changed settings");
    let headings = ["Date", "Change", "Shoots", "Example Shoot"];
    let mut table = DocumentTable::new(headings, ColumnWidths::Within);
    for ((date, change), shoots) in groups.iter().take(limit.apply(groups.len())) {
        table.row([date.as_str(), change, &shoots.len().to_string(), shoots[0]]);
    }
    out.push(DocumentBlock::Table(table));
    write_omitted(groups.len() - limit.apply(groups.len()), out);
}
