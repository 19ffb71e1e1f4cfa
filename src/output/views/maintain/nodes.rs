//! The nodes that maintenance replaces, per pool in JSON and per date in the summary.

use schemars::JsonSchema;
use serde::Serialize;

use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::gardener::nodes::{NodeAction, NodeRange};
use crate::ops::maintain::{MaintainReport, MaintenanceForecast};
use crate::output::views::maintain::updates::describe_date;
use crate::output::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// The output of `cpcap maintain --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MaintainReport")]
pub(crate) struct MaintainJson<'a> {
    #[serde(flatten)]
    pub report: &'a MaintainReport<'a>,
    /// What each window does to the nodes of each pool. Hibernated Shoots have none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    nodes: Vec<JsonPoolUpdate<'a>>,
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
    pub(crate) fn new(forecast: &'a MaintenanceForecast<'a>) -> Self {
        let updates = forecast.pool_updates().into_iter();
        let nodes = updates.map(|update| JsonPoolUpdate {
            shoot: qualified_name(
                update.shoot.namespace.unwrap_or_default(),
                update.shoot.name,
            ),
            pool: update.pool,
            date: update.window.date,
            action: update.action,
            kubelet_restart: update.action == NodeAction::None,
            size: update.nodes,
        });
        Self {
            report: &forecast.report,
            nodes: nodes.collect(),
        }
    }
}

/// The nodes that are drained on one date. They count once for each window that updates them.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct NodesOnDate {
    /// The lifecycle date that triggers the updates. Null for the first windows.
    #[schemars(with = "Option<String>")]
    date: Option<Time>,
    /// The nodes that are replaced.
    replaced: NodeRange,
    /// The nodes that are updated in place.
    updated_in_place: NodeRange,
    /// The number of worker pools.
    worker_pools: usize,
    /// The number of Shoots.
    shoots: usize,
}

pub(super) fn nodes_by_date<'a>(forecast: &'a MaintenanceForecast<'a>) -> Vec<NodesOnDate> {
    let dates = forecast.nodes_by_date().into_iter();
    let rows = dates.map(|(date, totals)| NodesOnDate {
        date,
        replaced: totals.replaced,
        updated_in_place: totals.updated_in_place,
        worker_pools: totals.pools,
        shoots: totals.shoots,
    });
    rows.collect()
}

/// Writes the first `limit` dates as a section of the summary.
pub(super) fn write_nodes(dates: &[NodesOnDate], limit: usize, out: &mut Document) {
    if dates.is_empty() {
        return;
    }
    out.blank();
    out.heading("Nodes");
    let headings = ["Date", "Replaced", "Updated in place", "Pools", "Shoots"];
    let mut table = DocumentTable::new(headings, ColumnWidths::Within);
    for row in dates.iter().take(limit) {
        table.row([
            describe_date(row.date),
            row.replaced.to_string(),
            row.updated_in_place.to_string(),
            row.worker_pools.to_string(),
            row.shoots.to_string(),
        ]);
    }
    out.push(DocumentBlock::Table(table));
    if dates.len() > limit {
        let omitted = dates.len() - limit;
        out.wrapped(1, format!("and {omitted} more (--expand shows all)"));
    }
}
