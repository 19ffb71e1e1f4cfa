//! Checks that an image list has the needed columns, and that its cells can be images.

use std::collections::{BTreeSet, HashSet};

use super::artifact_table::ArtifactRow;
use crate::analysis::messages;
use crate::analysis::resolution::image_locations::ImageReferenceField;
use crate::base::model::version::Version;
use crate::gardener::provider::lookup::references::are_different_releases;
use crate::gardener::provider::lookup::syntax::{ReferenceSyntax, find_defect, find_mismatch};

const MAX_LISTED: usize = 8;
/// The columns that say which version a row is for.
pub(super) const VERSION_COLUMNS: [&str; 3] = ["version", "imageVersion", "image_version"];

/// Names a column without which every row would be unknown or incomplete.
pub(super) fn describe_missing_column(
    rows: &[&ArtifactRow],
    slots: &[ImageReferenceField<'_>],
) -> Option<String> {
    let has = |column: &str| rows.iter().any(|row| row.get(column).is_some());
    let missing = if rows.is_empty() {
        return None;
    } else if !slots.iter().any(|slot| has(slot.field)) {
        slots.first()?.field
    } else if slots.iter().all(|slot| slot.region.is_some()) && !has("region") {
        "region"
    } else {
        return None;
    };
    let found: BTreeSet<&str> =
        rows.iter().flat_map(|row| &row.cells).map(|(name, _)| name.as_str()).collect();
    Some(format!(
        "the column `{missing}` is missing or empty; the header has {}",
        messages::quoted_short_list(found, MAX_LISTED)
    ))
}

/// Returns the version that a row names, unless it is `version`. A row may omit the suffix.
pub(super) fn find_other_version<'r>(row: &'r ArtifactRow, version: &str) -> Option<&'r str> {
    let suffix = |text| Version::parse(text).map_or("", |number| number.pre);
    VERSION_COLUMNS.iter().filter_map(|column| row.get(column)).find(|named| {
        are_different_releases(named, version) || !["", suffix(version)].contains(&suffix(named))
    })
}

pub(super) fn find_duplicate_column(
    row: &ArtifactRow,
    is_known: impl Fn(&str) -> bool,
) -> Option<&str> {
    let mut seen = HashSet::new();
    let mut names = row.cells.iter().map(|(name, _)| name.as_str());
    names.find(|name| is_known(name) && !seen.insert(name.to_lowercase()))
}

/// `slots` are the references of the copied version.
pub(super) fn describe_invalid_reference(
    row: &ArtifactRow,
    slots: &[ImageReferenceField<'_>],
    provider: &str,
) -> Option<String> {
    row.cells.iter().find_map(|(column, value)| {
        let slot = slots.iter().find(|slot| slot.field.eq_ignore_ascii_case(column))?;
        let syntax = ReferenceSyntax::new(provider, slot.field);
        let defect =
            find_defect(value, syntax).or_else(|| find_mismatch(value, slot.value, syntax))?;
        Some(format!(
            "{} in column `{}` cannot be an image: it {defect}",
            messages::quoted(value),
            slot.field
        ))
    })
}
