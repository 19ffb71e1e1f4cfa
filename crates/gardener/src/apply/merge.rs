//! The three-way merge of `kubectl apply`.
//!
//! A field of the new manifest wins, a field that only the previous manifest set is deleted, and a
//! field that neither sets keeps its stored value, unless `managedFields` attribute it to an earlier
//! manifest.

use std::collections::HashMap;

use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

use crate::apply::overlay::FieldOverlay;
use crate::apply::ownership::{FieldOwners, LAST_APPLIED};

/// The field that identifies an entry of the list named `list`. Other lists are replaced whole, and
/// so are the zones of a worker pool, which are strings.
#[must_use]
pub fn merge_key(list: &str) -> Option<&'static str> {
    match list {
        "machineImages" | "machineTypes" | "volumeTypes" | "regions" | "zones" | "workers" => {
            Some("name")
        }
        "versions" => Some("version"),
        _ => None,
    }
}

/// Whether a field holds provider configuration, which the API server does not interpret.
pub(super) fn is_opaque(field: &str) -> bool {
    matches!(field, "providerConfig" | "infrastructureConfig" | "controlPlaneConfig")
}

/// Returns the fields of the stored `spec` and the annotations that survive when `manifest` is
/// applied.
#[must_use]
pub fn retained_fields<'t>(
    stored: Cursor<'t>,
    last_applied: Option<Cursor<'t>>,
    manifest: Cursor<'t>,
    mode: ApplyMode,
) -> FieldOverlay {
    let is_client = mode == ApplyMode::Client;
    let needs_merge_patch = || {
        let mut previous = last_applied.into_iter().chain([stored]);
        previous.any(|object| lacks_patch_strategy(object.field("spec"), manifest.field("spec")))
    };
    let mut merge = ThreeWayMerge { merges_opaque: is_client, retained: FieldOverlay::default() };
    if mode != ApplyMode::Replace {
        merge.merge_annotations(stored, last_applied, manifest);
        // Client-side apply goes by its annotation, and removes nothing when it adopts an object.
        let annotations = stored.field("metadata").field("annotations");
        let is_recorded = last_applied.is_none() || annotations.field(LAST_APPLIED).is_set();
        let owners = if is_client && is_recorded {
            FieldOwners::default()
        } else {
            FieldOwners::for_spec(stored)
        };
        let last_applied = last_applied.map(|object| object.field("spec"));
        merge.merge_fields(
            stored.field("spec"),
            &owners,
            last_applied,
            manifest.field("spec"),
            &Path::new("spec"),
            !is_client || !needs_merge_patch(),
        );
    }
    merge.retained
}

/// Whether kubectl fails to compute a strategic merge patch between two objects.
///
/// It needs a schema for each list or map that differs, and has none inside a provider config or a
/// machine type's `capabilities`. It then sends a JSON merge patch, which replaces all lists whole.
fn lacks_patch_strategy<'t>(previous: Cursor<'t>, manifest: Cursor<'t>) -> bool {
    let any_field = |parent: Cursor<'t>, test: &dyn Fn(&str, Cursor<'t>) -> bool| {
        let fields = parent.map(|name, value| (*name, value)).value;
        fields.into_iter().any(|(name, value)| {
            matches!(value.value(), NodeValue::Mapping | NodeValue::Sequence) && test(name, value)
        })
    };
    any_field(manifest, &|name, value| {
        let previous = previous.field(name);
        if previous.has_same_text(value) {
            false
        } else if is_opaque(name) || name == "capabilities" {
            any_field(value, &|name, value| {
                let previous = previous.field(name);
                previous.value() == value.value() && !previous.same_as(value)
            })
        } else if let Some(key) = merge_key(name) {
            let previous = entries_by_key(previous, key);
            keyed_entries(value, key).any(|(_, name, entry)| {
                previous
                    .get(*name)
                    .is_some_and(|(_, previous)| lacks_patch_strategy(*previous, entry))
            })
        } else {
            previous.is_set() && lacks_patch_strategy(previous, value)
        }
    })
}

struct ThreeWayMerge {
    /// Client-side apply merges the maps of a provider config. Server-side apply replaces it.
    merges_opaque: bool,
    retained: FieldOverlay,
}

impl ThreeWayMerge {
    /// Annotations are merged by key, even if the manifest has none.
    fn merge_annotations<'t>(
        &mut self,
        stored: Cursor<'t>,
        last_applied: Option<Cursor<'t>>,
        manifest: Cursor<'t>,
    ) {
        let annotations = |object: Cursor<'t>| {
            object.field("metadata").field("annotations").map(|name, value| (*name, value)).value
        };
        let managed: HashMap<_, _> =
            last_applied.into_iter().chain([manifest]).flat_map(annotations).collect();
        for (name, value) in annotations(stored) {
            if name != LAST_APPLIED && !managed.contains_key(name) {
                self.retain(value, &Path::new("metadata").field("annotations").field(name));
            }
        }
    }

    fn merge_fields<'t>(
        &mut self,
        stored: Cursor<'t>,
        owners: &FieldOwners<'t>,
        last_applied: Option<Cursor<'t>>,
        manifest: Cursor<'t>,
        path: &Path<'_>,
        merges_lists: bool,
    ) {
        if manifest.value() != NodeValue::Mapping || stored.has_same_text(manifest) {
            return;
        }
        let fields = |object: Cursor<'t>| object.map(|name, value| (*name, value)).value;
        let wanted: HashMap<_, _> = fields(manifest).into_iter().collect();
        let previous: HashMap<_, _> = last_applied.map(fields).into_iter().flatten().collect();
        for (name, stored) in fields(stored) {
            let path = path.field(name);
            let previous = previous.get(name).copied();
            let owners = owners.field(name);
            match (wanted.get(name), merge_key(name)) {
                (None, _) if owners.is_deployed_field() => {}
                (None, _) if previous.is_none_or(|value| !value.is_set()) => {
                    self.retain(stored, &path);
                }
                (Some(&list), Some(key)) if merges_lists => {
                    self.merge_entries(stored, &owners, previous, list, key, &path);
                }
                (Some(&value), None) if self.merges_opaque || !is_opaque(name) => {
                    let merges_lists = merges_lists && !is_opaque(name);
                    self.merge_fields(stored, &owners, previous, value, &path, merges_lists);
                }
                _ => {}
            }
        }
    }

    fn merge_entries<'t>(
        &mut self,
        stored: Cursor<'t>,
        owners: &FieldOwners<'t>,
        last_applied: Option<Cursor<'t>>,
        manifest: Cursor<'t>,
        key: &'static str,
        path: &Path<'_>,
    ) {
        if manifest.value() != NodeValue::Sequence || stored.has_same_text(manifest) {
            return;
        }
        let wanted = entries_by_key(manifest, key);
        let previous = last_applied.map(|list| entries_by_key(list, key)).unwrap_or_default();
        let mut length = manifest.list(|_| ()).len();
        for (_, name, stored) in keyed_entries(stored, key) {
            let previous = previous.get(*name).map(|(_, entry)| *entry);
            let owners = owners.entry(key, *name);
            if let Some(&(index, entry)) = wanted.get(*name) {
                self.merge_fields(stored, &owners, previous, entry, &path.index(index), true);
            } else if previous.is_none() && !owners.is_deployed_entry() {
                self.retain(stored, &path.index(length));
                length += 1;
            }
        }
    }

    fn retain(&mut self, stored: Cursor<'_>, path: &Path<'_>) {
        if let Some(node) = stored.node()
            && stored.is_set()
        {
            self.retained.set(path.into(), stored.tree().to_json(node));
        }
    }
}

/// The index, key and value of each list entry that has a key.
pub(super) fn keyed_entries<'t>(
    list: Cursor<'t>,
    key: &'static str,
) -> impl Iterator<Item = (usize, Spanned<&'t str>, Cursor<'t>)> {
    let entries = list.list(|entry| entry).value.into_iter().enumerate();
    entries
        .map(move |(index, entry)| (index, entry.field(key).string(), entry))
        .filter(|(_, name, _)| !name.is_empty())
}

pub(super) fn entries_by_key<'t>(
    list: Cursor<'t>,
    key: &'static str,
) -> HashMap<&'t str, (usize, Cursor<'t>)> {
    let mut entries = HashMap::new();
    for (index, name, entry) in keyed_entries(list, key) {
        entries.entry(*name).or_insert((index, entry));
    }
    entries
}

/// A list entry with the same merge key as an earlier one.
#[derive(Debug)]
pub struct RepeatedKey<'t> {
    /// The path of the later entry.
    pub entry: FieldPath,
    /// The repeated name or version.
    pub key: Spanned<&'t str>,
    /// The location of the earlier key.
    pub first: Span,
}

/// Finds the repeated keys in the merged lists of a manifest.
#[must_use]
pub fn repeated_keys(manifest: Cursor<'_>) -> Vec<RepeatedKey<'_>> {
    let mut repeated = Vec::new();
    find_repeated_keys(manifest.field("spec"), &Path::new("spec"), &mut repeated);
    repeated
}

fn find_repeated_keys<'t>(
    object: Cursor<'t>,
    path: &Path<'_>,
    repeated: &mut Vec<RepeatedKey<'t>>,
) {
    for (name, value) in object.map(|name, value| (name, value)).value {
        let path = path.field(*name);
        if let Some(key) = merge_key(*name) {
            let mut seen = HashMap::new();
            for (index, key, entry) in keyed_entries(value, key) {
                let path = path.index(index);
                if let Some(first) = seen.insert(*key, key.span) {
                    repeated.push(RepeatedKey { entry: path.into(), key, first });
                }
                find_repeated_keys(entry, &path, repeated);
            }
        } else if matches!(*name, "kubernetes" | "provider") {
            find_repeated_keys(value, &path, repeated);
        }
    }
}
