//! Suspects a key that is meant as another one of the same map.

use cpcap_base::finding::Edit;
use cpcap_base::model::likeness::{are_similar, is_typical_value};
use cpcap_base::model::schema::Field;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::source::rendering::InputMistakeKind;
use cpcap_base::yaml::NodeValue;
use serde_json::Value;

use super::maps::Map;
use super::suspicions::Suspicion;
use super::vocabulary::is_gardener_field;

pub(super) fn suspect_spelling(map: &Map<'_>, index: usize, similar: &[&str]) -> Option<Suspicion> {
    let (key, _) = map.pairs()[index];
    let absent = similar.iter().copied().filter(|other| !map.has(other));
    Some(suspect_renaming(map, index, near_miss(map.tree.key(key), absent)?))
}

/// Suspects another word for one of the `fields`, such as `expiration` with a date. A key that
/// contains the whole field, such as `expirationDateOld`, is set aside on purpose.
pub(super) fn suspect_other_word(
    map: &Map<'_>,
    index: usize,
    fields: &[&Field],
) -> Option<Suspicion> {
    let (key, value) = map.pairs()[index];
    let key = map.tree.key(key);
    let field = fields.iter().find(|field| {
        !map.has(field.name)
            && are_similar(key, field.name)
            && !key.to_lowercase().contains(&field.name.to_lowercase())
            && is_typical_value(map.tree, value, &field.shape)
    })?;
    Some(suspect_renaming(map, index, field.name))
}

/// Suspects `{gpu:1}`, which is the key `gpu:1` without a value.
pub(super) fn suspect_missing_space(map: &Map<'_>, index: usize) -> Option<Suspicion> {
    let (key, value) = map.pairs()[index];
    let (name, text) = map.tree.key(key).split_once(':')?;
    if map.tree.value(value) != NodeValue::Null || !is_gardener_field(map.owner, name) {
        return None;
    }
    let intended = format!("{name}: {text}");
    let correction = vec![Edit::new(map.tree.span(key), &intended)];
    let kind = InputMistakeKind::MisspelledKey { intended, is_gardener_name: false };
    Some(Suspicion::for_entry(map, index, kind, correction))
}

fn suspect_renaming(map: &Map<'_>, index: usize, intended: &str) -> Suspicion {
    let (key, _) = map.pairs()[index];
    let is_gardener_name =
        is_gardener_field(map.owner, map.tree.key(key)) && !is_gardener_field(map.owner, intended);
    let correction = vec![Edit::new(map.tree.span(key), Value::from(intended).to_string())];
    let kind = InputMistakeKind::MisspelledKey { intended: intended.to_owned(), is_gardener_name };
    Suspicion::for_entry(map, index, kind, correction)
}
