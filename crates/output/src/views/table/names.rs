//! Display names for the versions, zones and regions of a column.

use cpcap_analysis::messages::numbered_name;
use cpcap_base::sanitize::escape_name;
use cpcap_ops::table::TableColumn;

/// The maximum number of zones listed in a heading.
const ZONES: usize = 4;
/// The same for zones that are shown without their region.
const SHORT_ZONES: usize = 8;

/// Returns the names in a column, with duplicates numbered.
pub(crate) fn column_names(column: &TableColumn<'_>) -> Vec<String> {
    let names = shorten_zones(column).unwrap_or_else(|| column.names.clone());
    names
        .iter()
        .zip(&column.nth)
        .map(|(name, nth)| escape_name(&numbered_name(name, *nth)).into_owned())
        .collect()
}

/// Removes the region from the names of a column's zones, if all of them start with it.
fn shorten_zones<'t>(column: &TableColumn<'t>) -> Option<Vec<&'t str>> {
    if column.has_versions() || column.group.is_empty() {
        return None;
    }
    let shorten = |zone: &&'t str| {
        let suffix = zone.strip_prefix(column.group)?;
        Some(suffix.trim_prefix('-')).filter(|suffix| !suffix.is_empty())
    };
    column.names.iter().map(shorten).collect()
}

/// The image or region of a column.
pub(crate) fn column_group(column: &TableColumn<'_>) -> String {
    escape_name(&numbered_name(column.group, column.group_nth)).into_owned()
}

/// Returns whether the heading lists all its zones. Unlike versions, zones cannot be shown as a
/// range.
pub(crate) fn lists_all(column: &TableColumn<'_>) -> bool {
    let limit = shorten_zones(column).map_or(ZONES, |_| SHORT_ZONES);
    !column.has_versions() && column.names.len() <= limit
}
