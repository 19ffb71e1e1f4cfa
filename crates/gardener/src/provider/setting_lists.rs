//! The lists in a profile's `providerConfig` besides its images, and which of their entries a Shoot
//! reads (`docs/gardener/providers/README.md#lists-besides-images`).

use cpcap_base::model::cursor::Cursor;
use serde_json::Value;

/// One or more fields of `providerConfig` that offer entries to Shoots.
pub struct SettingList {
    /// The dotted paths below `providerConfig`.
    pub paths: &'static [&'static str],
    /// The fields at or below `paths` that hold entries, each with the keys of its list items.
    /// The entries of a map or of a list of strings need no keys, and a string is one entry.
    pub collections: &'static [(&'static str, &'static [&'static str])],
    /// Finds the entries that a Shoot reads.
    pub find_used: fn(SettingQuery<'_>) -> Vec<UsedEntry>,
}

/// A Shoot and the `providerConfig` of its profile.
#[derive(Clone, Copy)]
pub struct SettingQuery<'t> {
    pub config: Cursor<'t>,
    /// The Shoot's `spec`.
    pub spec: Cursor<'t>,
    /// Whether the profile defines `machineCapabilities`.
    pub has_capabilities: bool,
}

/// Identifies what a Shoot gets from a list, whichever entry supplies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryRole {
    /// Continues "the Shoot loses its …", and precedes the name.
    pub noun: &'static str,
    pub name: String,
}

pub struct UsedEntry {
    pub role: EntryRole,
    pub settings: Value,
    /// Whether the Shoot works without it, so that adding it changes a running Shoot.
    pub is_optional: bool,
}

pub(super) const NAME: &[&str] = &["name"];
pub(super) const REGION: &[&str] = &["region"];

/// Several extensions have this list.
pub(super) const MACHINE_TYPE_OPTIONS: SettingList = SettingList {
    paths: &["machineTypeOptions"],
    collections: &[("machineTypeOptions", NAME)],
    find_used: |query| query.find_machine_types("machineTypeOptions", "options for"),
};

pub fn list_settings(provider: &str) -> impl Iterator<Item = &'static SettingList> {
    super::find(provider).into_iter().flat_map(|provider| provider.lists)
}

impl UsedEntry {
    pub(super) fn required(noun: &'static str, name: &str) -> Self {
        let role = EntryRole { noun, name: name.to_owned() };
        Self { role, settings: Value::Null, is_optional: false }
    }

    pub(super) fn optional(noun: &'static str, name: &str) -> Self {
        Self { is_optional: true, ..Self::required(noun, name) }
    }

    /// Sets what must stay the same if another entry takes this one's place.
    pub(super) fn with_settings(self, settings: Value) -> Self {
        Self { settings, ..self }
    }
}

impl<'t> SettingQuery<'t> {
    pub(super) fn region(self) -> &'t str {
        *self.spec.field("region").string()
    }

    pub(super) fn provider_section(self, name: &str) -> Cursor<'t> {
        self.spec.field("provider").field(name)
    }

    pub(super) fn pools(self) -> Vec<Cursor<'t>> {
        list_items(self.provider_section("workers"))
    }

    pub(super) fn find_region(self, list: &str, key: &str) -> Option<Cursor<'t>> {
        find_item(self.config.field(list), key, self.region())
    }

    /// The names and entries of the pools' machine types.
    pub(super) fn list_machine_types(
        self,
        list: &str,
    ) -> impl Iterator<Item = (&'t str, Cursor<'t>)> {
        let list = self.config.field(list);
        self.pools().into_iter().filter_map(move |pool| {
            let name = *pool.field("machine").field("type").string();
            Some((name, find_item(list, "name", name)?))
        })
    }

    pub(super) fn find_machine_types(self, list: &str, noun: &'static str) -> Vec<UsedEntry> {
        self.list_machine_types(list).map(|(name, _)| UsedEntry::optional(noun, name)).collect()
    }
}

pub(super) fn list_items(list: Cursor<'_>) -> Vec<Cursor<'_>> {
    list.list(|item| item).value
}

pub(super) fn find_item<'t>(list: Cursor<'t>, key: &str, name: &str) -> Option<Cursor<'t>> {
    list_items(list).into_iter().find(|item| *item.field(key).string() == name)
}

/// Returns `null` for a value that is not set.
pub fn to_json(value: Cursor<'_>) -> Value {
    match value.node() {
        Some(node) if value.is_set() => value.tree().to_json(node),
        _ => Value::Null,
    }
}

/// Every Shoot gets every class.
pub(super) fn list_storage_classes(list: Cursor<'_>) -> Vec<UsedEntry> {
    let describe = |class: Cursor<'_>| UsedEntry {
        is_optional: *class.field("default").boolean() == Some(true),
        ..UsedEntry::required("storage class", *class.field("name").string())
    };
    list.list(describe).value
}
