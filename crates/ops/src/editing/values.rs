//! Finds or creates the lists in the value of an object, for an edit that only adds to it.

use cpcap_analysis::uses::{EntryKey, EntryKind};
use serde_json::{Value as Json, json};

/// Returns the value of a key, and adds `empty` if there is none. Fails if `map` is no map.
fn enter<'j>(map: &'j mut Json, key: &str, empty: Json) -> Option<&'j mut Json> {
    let value = map.as_object_mut()?.entry(key).or_insert(Json::Null);
    if value.is_null() {
        *value = empty;
    }
    Some(value)
}

pub(crate) fn enter_map<'j>(map: &'j mut Json, key: &str) -> Option<&'j mut Json> {
    enter(map, key, json!({}))
}

pub(crate) fn enter_list<'j>(map: &'j mut Json, key: &str) -> Option<&'j mut Vec<Json>> {
    enter(map, key, json!([]))?.as_array_mut()
}

/// Returns the first item that `is_wanted`, and appends `new` if there is none.
pub(crate) fn find_or_append(
    list: &mut Vec<Json>,
    is_wanted: impl Fn(&Json) -> bool,
    new: Json,
) -> &mut Json {
    match list.iter().position(is_wanted) {
        Some(index) => &mut list[index],
        None => list.push_mut(new),
    }
}

/// Returns an entry of `machineImages`. `section` is the spec or its `providerConfig`.
pub(crate) fn enter_image<'j>(section: &'j mut Json, name: &str) -> Option<&'j mut Json> {
    let images = enter_list(section, "machineImages")?;
    Some(find_or_append(images, |image| image["name"] == name, json!({"name": name})))
}

/// Returns the list to which a version belongs.
pub(crate) fn list_versions_mut<'j>(
    section: &'j mut Json,
    entry: EntryKey<'_>,
) -> Option<&'j mut Vec<Json>> {
    let owner = match entry.what {
        EntryKind::KubernetesVersion => enter_map(section, "kubernetes")?,
        _ => enter_image(section, entry.image)?,
    };
    enter_list(owner, "versions")
}
