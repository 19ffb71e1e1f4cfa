//! Checks that an image list has the needed columns, and that its cells can be images.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::messages;
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::limit::Limit;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::version::Version;
use cpcap_base::secrets::mask_cell;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::provider::lookup::references::are_different_releases;
use cpcap_gardener::provider::lookup::syntax::{ReferenceSyntax, find_defect, find_mismatch};

use super::artifact_table::ArtifactRow;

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

/// Says why each of `columns` has no effect. Those that resemble no capability share one message.
pub(super) fn describe_ignored_columns(
    columns: BTreeSet<&str>,
    profile: Option<&CloudProfile<'_>>,
    has_flavors: bool,
) -> Vec<String> {
    let definitions = profile.iter().flat_map(|profile| profile.machine_capabilities.iter());
    let capabilities: Vec<&str> =
        definitions.map(|definition| *definition.name).chain([ARCHITECTURE]).collect();
    let mut warnings = Vec::new();
    let mut unknown = Vec::new();
    for column in columns {
        let reason = if !has_flavors
            && capabilities.iter().any(|name| name.eq_ignore_ascii_case(column))
        {
            "the copied version has no `capabilityFlavors` in `providerConfig` (see `cpcap migrate`)"
                .to_owned()
        } else if let Some(name) = messages::closest_match(column, capabilities.iter().copied()) {
            format!("rename it to `{name}` if it states that capability")
        } else {
            unknown.push(column);
            continue;
        };
        warnings.push(format!("the column {} has no effect: {reason}", messages::quoted(column)));
    }
    if !unknown.is_empty() {
        let names = messages::quoted_short_list(unknown, Limit::Unlimited);
        warnings.push(format!(
            "ignored the columns that are neither an image reference nor in `machineCapabilities`: \
             {names}"
        ));
    }
    warnings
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
            messages::quoted(&mask_cell(value)),
            slot.field
        ))
    })
}
