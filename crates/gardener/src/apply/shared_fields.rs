//! Finds the fields that a server-side apply cannot remove, because another manager owns them too.

use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::revisions::Revisions;
use serde_json::Value as Json;

use super::conflicts::{FIRST_MANAGER, find_applier, list_managers};
use super::merge::{entries_by_key, is_opaque, keyed_entries, merge_key};
use super::populated::POPULATED_FIELDS;

/// A field or list entry that only the old manifest has, and that stays.
pub struct SharedRemoval<'t> {
    /// Where it is once it is added to the new manifest.
    pub path: FieldPath,
    /// The path, with names in place of indexes.
    pub label: String,
    /// What remains of it.
    pub value: Json,
    /// The labels of the fields in it that only the applier owns. The apply removes those.
    pub lost: Vec<String>,
    pub manager: &'t str,
}

pub fn find_shared_removals<'t>(
    stored: Cursor<'t>,
    manifests: Revisions<Cursor<'t>>,
    mode: ApplyMode,
) -> Vec<SharedRemoval<'t>> {
    let mut removals = Vec::new();
    // A deployer that patches an object, as Helm 3 does, removes a field whoever owns it.
    if !mode.is_server_side() {
        return removals;
    }
    let Some(applier) = find_applier(stored) else {
        return removals;
    };
    let is_taken_over = |manager: &str| {
        [applier, FIRST_MANAGER, "kubectl-client-side-apply"].contains(&manager)
            || mode == ApplyMode::Flux && manager.starts_with("kubectl")
    };
    let managers = list_managers(stored).into_iter();
    let owners =
        managers.map(|entry| (entry.field("manager").string().value, entry.field("fieldsV1")));
    let (appliers, owners) = owners.partition(|(manager, _)| is_taken_over(manager));
    let root = OwnedValue {
        path: FieldPath::default(),
        label: String::new(),
        old: manifests.old,
        stored: Some(stored),
        new: Some(manifests.new),
        ownership: Ownership { appliers, others: owners },
    };
    root.field("spec").collect(&mut removals);
    removals
}

/// The managers of one value, each with the part of its `fieldsV1` for that value.
struct Ownership<'t> {
    /// The applier, and the managers that it takes over.
    appliers: Vec<(&'t str, Cursor<'t>)>,
    others: Vec<(&'t str, Cursor<'t>)>,
}

impl<'t> Ownership<'t> {
    fn descend(&self, step: &str) -> Self {
        let select = |managers: &[(&'t str, Cursor<'t>)]| {
            let managers = managers.iter().map(|(manager, fields)| (*manager, fields.field(step)));
            managers.filter(|(_, fields)| fields.is_set()).collect()
        };
        Self { appliers: select(&self.appliers), others: select(&self.others) }
    }

    fn field(&self, name: &str) -> Self {
        self.descend(&format!("f:{name}"))
    }

    fn entry(&self, key: &str, name: &str) -> Self {
        self.descend(&format!("k:{{\"{key}\":{}}}", Json::from(name)))
    }

    /// Removes what only the applier owns from the `value` of the field `name`, and adds its labels to
    /// `lost`. Returns whether anything remains.
    fn prune(&self, name: &str, label: &str, value: &mut Json, lost: &mut Vec<String>) -> bool {
        if self.appliers.is_empty() {
            return true;
        }
        if self.others.is_empty() {
            lost.push(label.to_owned());
            return false;
        }
        match (value, merge_key(name)) {
            (Json::Object(fields), _) if !fields.is_empty() && !is_opaque(name) => {
                fields.retain(|name, value| {
                    self.field(name).prune(name, &join_label(label, name), value, lost)
                });
                !fields.is_empty()
            }
            (Json::Array(entries), Some(key)) => {
                entries.retain_mut(|entry| {
                    let name = entry[key].as_str().unwrap_or_default().to_owned();
                    self.entry(key, &name).prune("", &format!("{label}[{name}]"), entry, lost)
                });
                true
            }
            _ => true,
        }
    }
}

fn join_label(parent: &str, name: &str) -> String {
    if parent.is_empty() { name.to_owned() } else { format!("{parent}.{name}") }
}

/// One value of the old manifest.
struct OwnedValue<'t> {
    path: FieldPath,
    label: String,
    old: Cursor<'t>,
    stored: Option<Cursor<'t>>,
    new: Option<Cursor<'t>>,
    ownership: Ownership<'t>,
}

impl<'t> OwnedValue<'t> {
    fn field(&self, name: &str) -> Self {
        Self {
            path: self.path.clone().field(name),
            label: join_label(&self.label, name),
            old: self.old.field(name),
            stored: self.stored.map(|stored| stored.field(name)).filter(|stored| stored.is_set()),
            new: self.new.map(|new| new.field(name)).filter(|new| new.is_set()),
            ownership: self.ownership.field(name),
        }
    }

    /// Whether the stored object has every scalar of the old manifest. It may add defaults.
    fn is_unchanged(&self) -> bool {
        let names = self.old.map(|name, _| *name).value;
        if names.is_empty() {
            return self.stored.is_some_and(|stored| stored.same_as(self.old));
        }
        names.iter().all(|name| self.field(name).is_unchanged())
    }

    fn collect(self, out: &mut Vec<SharedRemoval<'t>>) {
        let name = self.path.last_name();
        // These fields are removed from a manifest in order to leave them to Gardener.
        let is_handed_over =
            name == "version" || POPULATED_FIELDS.iter().any(|field| field.path == self.label);
        if self.ownership.others.is_empty() || is_handed_over {
            return;
        }
        let Some(new) = self.new else {
            let owns_value = |(_, fields): &&(&str, Cursor<'_>)| {
                fields.field(".").is_set() || fields.map(|_, _| ()).is_empty()
            };
            if let Some(&(manager, _)) = self.ownership.others.iter().find(owns_value) {
                let value = match self.stored {
                    Some(stored) if !self.is_unchanged() => stored,
                    _ => self.old,
                };
                let mut value = value.node().map_or(Json::Null, |node| value.tree().to_json(node));
                let mut lost = Vec::new();
                if self.ownership.prune(name, "", &mut value, &mut lost) {
                    out.push(SharedRemoval {
                        path: self.path,
                        label: self.label,
                        value,
                        lost,
                        manager,
                    });
                }
            }
            return;
        };
        if let Some(key) = merge_key(name) {
            self.collect_entries(new, key, out);
        }
        if !is_opaque(name) {
            for name in self.old.map(|name, _| *name).value {
                self.field(name).collect(out);
            }
        }
    }

    fn collect_entries(
        &self,
        new: Cursor<'t>,
        key: &'static str,
        out: &mut Vec<SharedRemoval<'t>>,
    ) {
        let wanted = entries_by_key(new, key);
        let stored = self.stored.map(|stored| entries_by_key(stored, key));
        let mut length = new.list(|_| ()).len();
        for (_, name, old) in keyed_entries(self.old, key) {
            let found = wanted.get(*name);
            let count = out.len();
            let entry = Self {
                path: self.path.clone().index(found.map_or(length, |(index, _)| *index)),
                label: format!("{}[{}]", self.label, *name),
                old,
                stored: stored.as_ref().and_then(|entries| Some(entries.get(*name)?.1)),
                new: found.map(|(_, entry)| *entry),
                ownership: self.ownership.entry(key, *name),
            };
            entry.collect(out);
            length += usize::from(found.is_none() && out.len() > count);
        }
    }
}
