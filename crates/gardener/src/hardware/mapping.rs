//! Recognizes the feature that a capability describes. Operators choose the names, so the values decide.

use std::collections::HashSet;

use cpcap_base::hardware_words::{FEATURES, Feature, GENERATION};
use cpcap_base::machine_catalog::{CapabilityMapping, MachineCatalog};
use cpcap_base::model::spelling::near_miss;

pub(super) fn recognize(
    name: &str,
    values: &[&str],
    configured: &[CapabilityMapping],
    catalogs: &[&MachineCatalog],
) -> Option<CapabilityMapping> {
    if let Some(mapping) = configured.iter().find(|mapping| mapping.capability == name) {
        let mut mapping = mapping.clone();
        mapping.values.retain(|(value, _)| values.contains(&value.as_str()));
        return Some(mapping).filter(|mapping| !mapping.values.is_empty());
    }
    let build = |feature: &str, pairs: Vec<(&str, &str)>| CapabilityMapping {
        capability: name.to_owned(),
        feature: feature.to_owned(),
        values: pairs
            .into_iter()
            .map(|(value, meaning)| (value.to_owned(), meaning.to_owned()))
            .collect(),
    };
    let mut columns = catalogs
        .iter()
        .filter(|catalog| catalog.is_spreadsheet)
        .flat_map(|catalog| &catalog.features);
    if let Some(column) = columns.find(|column| column.eq_ignore_ascii_case(name)) {
        return Some(build(column, values.iter().map(|value| (*value, *value)).collect()));
    }
    FEATURES.iter().find_map(|feature| {
        let pairs: Vec<_> =
            values.iter().filter_map(|value| Some((*value, feature.normalize(value)?))).collect();
        is_unmistakable(feature, name, values.len(), &pairs).then(|| build(feature.name, pairs))
    })
}

/// Words such as `standard`, `legacy` and `v2` could be about anything.
fn is_unmistakable(feature: &Feature, name: &str, defined: usize, pairs: &[(&str, &str)]) -> bool {
    let meanings: HashSet<&str> = pairs.iter().map(|(_, meaning)| *meaning).collect();
    let has_usual_spelling =
        pairs.iter().any(|(value, meaning)| value.eq_ignore_ascii_case(meaning));
    let name = name.to_ascii_lowercase();
    match meanings.len() {
        0 => false,
        1 => name.eq_ignore_ascii_case(feature.name) || defined == 1 && has_usual_spelling,
        _ => {
            feature.name != GENERATION.name
                || has_usual_spelling
                || name.contains("gen")
                || name.contains("hyperv")
        }
    }
}

pub(super) fn is_same_value(first: &str, second: &str) -> bool {
    first.eq_ignore_ascii_case(second)
        || FEATURES.iter().any(|feature| {
            feature.normalize(first).is_some_and(|value| feature.normalize(second) == Some(value))
        })
}

/// How a value in a catalog relates to the values that profiles define.
pub enum ListedValue<'m> {
    /// A profile defines it, or it belongs to the feature that the column describes.
    Known,
    /// It is a typo of this value.
    Misspelled(&'m str),
    /// No profile defines it, but it is another model of a defined product.
    OtherModel,
    Undefined,
}

impl ListedValue<'_> {
    pub fn is_understood(&self) -> bool {
        matches!(self, Self::Known | Self::OtherModel)
    }
}

/// `meanings` are the values of `feature` that profiles define.
pub fn read_listed_value<'m>(value: &str, feature: &str, meanings: &[&'m str]) -> ListedValue<'m> {
    let known = list_known_values(feature, meanings);
    if known.iter().any(|known| is_same_value(value, known)) {
        return ListedValue::Known;
    }
    let candidates = known.iter().copied().filter(|known| have_same_initials(value, known));
    match near_miss(value, candidates) {
        Some(intended) => ListedValue::Misspelled(intended),
        None if known.iter().any(|known| is_other_model(value, known)) => ListedValue::OtherModel,
        None => ListedValue::Undefined,
    }
}

/// Whether every value of a cell is understood. The rest of `Gen1 & 2` or `gen1 gne2` is no complete
/// list, and would make the hardware seem to lack a value.
pub(super) fn is_understood(cell: &[String], feature: &str, meanings: &[&str]) -> bool {
    cell.iter().all(|value| read_listed_value(value, feature, meanings).is_understood())
}

/// A profile that defines only `uefi` still knows what `legacy-bios` is.
fn list_known_values<'m>(feature: &str, meanings: &[&'m str]) -> Vec<&'m str> {
    let has_meanings = |known: &Feature| {
        !meanings.is_empty() && meanings.iter().all(|meaning| known.normalize(meaning).is_some())
    };
    let mut values = meanings.to_vec();
    for known in FEATURES.into_iter().filter(|known| known.name == feature || has_meanings(known)) {
        values.extend(known.list_values());
    }
    values
}

/// Whether two values differ only in a final model number, like `nvidia-h100` and `nvidia-a100`.
fn is_other_model(first: &str, second: &str) -> bool {
    fn find_product(text: &str) -> Option<&str> {
        let (product, model) = text.rsplit_once(['-', '_', '.'])?;
        let is_model = model.bytes().all(|byte| byte.is_ascii_alphanumeric())
            && model.bytes().any(|byte| byte.is_ascii_digit());
        is_model.then_some(product)
    }
    find_product(first)
        .zip(find_product(second))
        .is_some_and(|(first, second)| first.eq_ignore_ascii_case(second))
}

/// `nvidia-h100` is other hardware than `nvidia-a100`, not a typo of it.
fn have_same_initials(first: &str, second: &str) -> bool {
    fn list_initials(text: &str) -> impl Iterator<Item = char> {
        text.split(['-', '_', '.']).filter_map(|word| word.chars().next())
    }
    list_initials(first)
        .zip(list_initials(second))
        .all(|(first, second)| first.eq_ignore_ascii_case(&second))
}
