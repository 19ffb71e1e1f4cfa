//! The compatibility table of each region, which a page shows when its filter selects that region.

use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::matching::Matcher;
use cpcap_ops::table::{ProfileTable, TableRequest};
use maud::Markup;
use serde::Serialize;

use super::data::{TableAxes, TableLabels, display_name};
use super::matrix::render_matrix;
use crate::views::table::TableNotation;

/// The table that some regions have in common.
#[derive(Serialize)]
pub(super) struct RegionalTable {
    regions: Vec<String>,
    /// The table and its legend.
    #[serde(skip)]
    pub markup: Markup,
    shown: TableLabels,
    axes: TableAxes,
}

/// Returns no tables if every region has the answers of `overall`.
pub(super) fn list_regional_tables<'t>(
    overall: &ProfileTable<'t>,
    request: TableRequest<'_, 't>,
    (profile, matcher): (&EffectiveProfile<'t>, &Matcher<'_, '_>),
    quiet: bool,
) -> Vec<RegionalTable> {
    if overall.region.is_some() || overall.details.iter().all(|cell| cell.exceptions.is_empty()) {
        return Vec::new();
    }
    let notation = TableNotation::new(false);
    let mut core = profile.profile.clone();
    let mut tables = Vec::new();
    for mut region in std::mem::take(core.regions.value.to_mut()) {
        // The table of zones tells the page which machine types a region lacks.
        region.zones.value.clear();
        let name = display_name(*region.name, 1);
        core.regions.value = vec![region].into();
        if let Ok(table) = request.build_one(profile, &core) {
            let markup = render_matrix(&table, 0, &notation, quiet);
            let axes = TableAxes::new(&table, matcher);
            let key = (markup.0.clone(), axes.clone());
            let shown = TableLabels::new(&table);
            tables.push((key, RegionalTable { regions: vec![name], markup, shown, axes }));
        }
    }
    let merge = |(_, mut equal): (_, Vec<RegionalTable>)| {
        let regions = equal.iter().flat_map(|table| table.regions.clone()).collect();
        RegionalTable { regions, ..equal.swap_remove(0) }
    };
    group_by_key(tables).into_iter().map(merge).collect()
}
