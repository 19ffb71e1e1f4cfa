//! The nodes that maintenance replaces, per pool in JSON and per date in the summary.

use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_base::limit::Limit;
use cpcap_base::model::time::Time;
use cpcap_gardener::nodes::{NodeAction, NodeRange};
use cpcap_ops::maintain::{MaintainReport, MaintenanceForecast, NodesOnDate};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::maintain::settings::{ChangedSetting, list_changed_settings};
use crate::views::maintain::updates::{describe_date, write_omitted};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// The output of `cpcap maintain --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MaintainReport")]
pub struct MaintainJson<'a> {
    #[serde(flatten)]
    pub report: &'a MaintainReport<'a>,
    /// What each window does to the nodes of each pool. Hibernated Shoots have none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    nodes: Vec<JsonPoolUpdate<'a>>,
    /// The settings that maintenance removes or rewrites, by date.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    settings: Vec<ChangedSetting>,
    /// The answers that are left out, because they depend on an entry that Gardener rejects.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub unknown: &'a [UnknownAnswer],
}

/// What a window does to the nodes of a pool.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "PoolUpdate")]
struct JsonPoolUpdate<'a> {
    /// The Shoot, as `NAMESPACE/NAME`.
    shoot: String,
    /// The name of the pool.
    pool: &'a str,
    /// The `date` of the window. Null for the first windows.
    #[schemars(with = "Option<String>")]
    date: Option<Time>,
    /// `roll` replaces every node, and `inPlace` drains and updates it.
    #[schemars(with = "String", extend("enum" = ["roll", "inPlace", "none"]))]
    action: NodeAction,
    /// Whether kubelet restarts on nodes that are not drained.
    kubelet_restart: bool,
    /// The bounds of the pool.
    size: NodeRange,
}

impl<'a> MaintainJson<'a> {
    pub fn new(forecast: &'a MaintenanceForecast<'a>, withheld: &'a [UnknownAnswer]) -> Self {
        let nodes = forecast.pool_updates().into_iter().map(|update| JsonPoolUpdate {
            shoot: update.shoot.qualified_name(),
            pool: update.pool,
            date: update.window.date,
            action: update.action,
            kubelet_restart: update.action == NodeAction::None,
            size: update.nodes,
        });
        Self {
            report: &forecast.report,
            nodes: nodes.collect(),
            settings: list_changed_settings(forecast),
            unknown: withheld,
        }
    }
}

/// Writes the first `limit` dates as a section of the summary.
pub(super) fn write_nodes(dates: &[NodesOnDate], limit: Limit, out: &mut Document) {
    if dates.is_empty() {
        return;
    }
    out.blank();
    out.heading("Nodes");
    let headings = ["Date", "Replaced", "Updated in place", "Pools", "Shoots"];
    let mut table = DocumentTable::new(headings, ColumnWidths::Within);
    for row in dates.iter().take(limit.apply(dates.len())) {
        table.row([
            describe_date(row.date),
            row.replaced.to_string(),
            row.updated_in_place.to_string(),
            row.worker_pools.to_string(),
            row.shoots.to_string(),
        ]);
    }
    out.push(DocumentBlock::Table(table));
    write_omitted(dates.len() - limit.apply(dates.len()), out);
}
