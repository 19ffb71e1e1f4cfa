//! Display names for columns, flavors and rows.

use crate::analysis::messages::{numbered_name, truncate_list};
use crate::base::sanitize::escape_name;
use crate::gardener::capability::ARCHITECTURE;
use crate::ops::table::{ProfileTable, RegionRowDetails, TableColumn, TableKind};
use crate::output::DefinitionEntry;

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
    if column.classification.is_some() || column.group.is_empty() {
        return None;
    }
    let shorten = |zone: &&'t str| {
        let suffix = zone.strip_prefix(column.group)?;
        Some(suffix.strip_prefix('-').unwrap_or(suffix)).filter(|suffix| !suffix.is_empty())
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
    column.classification.is_none() && column.names.len() <= limit
}

/// Returns footnotes that spell out the abbreviated headings.
pub(crate) fn list_footnotes(table: &ProfileTable<'_>) -> Vec<DefinitionEntry> {
    if table.kind == TableKind::Regions && table.columns.len() == 1 {
        return Vec::new();
    }
    let mut notes = Vec::new();
    let mut last: Option<(&str, &[&str])> = None;
    for column in &table.columns {
        // Adjacent flavor columns of the same versions share one footnote.
        if column.names.len() <= 2
            || column.range.is_some()
            || lists_all(column)
            || last == Some((column.group, &column.names))
        {
            continue;
        }
        last = Some((column.group, &column.names));
        let names = column_names(column);
        let group = if table.kind == TableKind::Regions {
            String::new()
        } else {
            format!("{} ", column_group(column))
        };
        notes.push(DefinitionEntry::name(
            format!("{group}{}", truncate_list(&names, 1, "+ ").join(" ")),
            names.join(", "),
        ));
    }
    notes
}

/// Returns the flavor label of each row in a region table. Labels that would be identical get the
/// flavor index.
pub(crate) fn list_flavor_labels(table: &ProfileTable<'_>) -> Vec<String> {
    let mut names = Vec::new();
    for rows in table.rows.chunk_by(|before, row| row.continues(before)) {
        let listed: Vec<_> = rows.iter().filter_map(|row| row.listed.as_deref()).collect();
        let texts: Vec<String> = listed.iter().map(|listed| format_flavor_label(listed)).collect();
        for (listed, text) in listed.iter().zip(&texts) {
            let several = texts.iter().filter(|other| *other == text).count() > 1;
            names.push(match listed.flavor.filter(|_| several) {
                Some(flavor) => format!("{text} (flavor {flavor})"),
                None => text.clone(),
            });
        }
    }
    names
}

/// Formats a flavor label such as `amd64; storageAccess NVMe, SCSI`.
fn format_flavor_label(listed: &RegionRowDetails<'_>) -> String {
    let Some(flavor_values) = &listed.says else {
        return "any".to_owned();
    };
    let Some(index) =
        flavor_values.iter().position(|(name, values)| *name == ARCHITECTURE && !values.is_empty())
    else {
        return flavor_text(flavor_values);
    };
    let mut rest = flavor_values.clone();
    let (_, architectures) = rest.remove(index);
    let architectures: Vec<_> = architectures.iter().map(|name| escape_name(name)).collect();
    if rest.is_empty() {
        architectures.join(", ")
    } else {
        format!("{}; {}", architectures.join(", "), flavor_text(&rest))
    }
}

/// Formats each capability of a label. An architecture is clear without its name.
pub(crate) fn label_lines(capabilities: &[(&str, Vec<&str>)]) -> Vec<String> {
    let describe = |capability: &(&str, Vec<&str>)| match capability {
        (ARCHITECTURE, values) if !values.is_empty() => {
            escape_name(&values.join(", ")).into_owned()
        }
        other => flavor_text(std::slice::from_ref(other)),
    };
    capabilities.iter().map(describe).collect()
}

/// `architecture amd64; storageAccess NVMe, SCSI`
pub(crate) fn flavor_text(flavor_values: &[(&str, Vec<&str>)]) -> String {
    if flavor_values.is_empty() {
        return "all values of all capabilities".to_owned();
    }
    let describe = |(name, values): &(&str, Vec<&str>)| {
        let values: Vec<_> = values.iter().map(|value| escape_name(value)).collect();
        if values.is_empty() {
            format!("{} nothing", escape_name(name))
        } else {
            format!("{} {}", escape_name(name), values.join(", "))
        }
    };
    let capabilities: Vec<String> = flavor_values.iter().map(describe).collect();
    capabilities.join("; ")
}

/// Returns a spreadsheet-style label: `a` to `z`, then `aa`.
pub(crate) fn format_letter(mut index: usize) -> String {
    let mut letters = Vec::new();
    loop {
        letters.push(char::from(b'a' + u8::try_from(index % 26).unwrap_or(0)));
        if index < 26 {
            return letters.iter().rev().collect();
        }
        index = index / 26 - 1;
    }
}

#[cfg(test)]
mod tests {
    use super::format_letter;

    #[test]
    fn letters_go_on() {
        assert_eq!(
            [0, 25, 26, 27, 701, 702].map(format_letter),
            ["a", "z", "aa", "ab", "zz", "aaa"]
        );
    }
}
