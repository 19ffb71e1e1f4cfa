//! Removes a capability or value from the definition, the machine types, the flavors and `providerConfig`.
//!
//! An omitted capability means every value, and an empty list means none. So an entry whose last value
//! is retired goes as a whole, or is left for the user.

use std::collections::BTreeMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_edit::{Fragment, ObjectEditor};
use cpcap_gardener::capability::{ARCHITECTURE, Vocabulary};
use serde_json::json;

use super::{CapabilityRemoval, RetiredCapability};
use crate::retire::removal::remove_items;

/// The edit without the entries that cannot lose the value.
pub(super) struct DraftRemoval<'a> {
    pub editor: ObjectEditor<'a>,
    pub removal: CapabilityRemoval,
    /// The machine types that have no other value.
    pub machine_types: Vec<&'a str>,
    /// The images and versions that would be left without a flavor, or without one for an architecture.
    pub versions: BTreeMap<(&'a str, &'a str), Option<&'a str>>,
}

pub(super) fn draft_removal<'a>(
    item: &'a DecodedObject<'a>,
    retired: RetiredCapability<'_>,
    snapshot: &Snapshot<'a>,
) -> Option<DraftRemoval<'a>> {
    let vocabulary =
        Vocabulary::new(&snapshot.profile_for(item).ok()?.profile.machine_capabilities);
    let mut remover = Remover {
        item,
        retired,
        only_architecture: match vocabulary.architectures() {
            [only] => Some(only.value),
            _ => None,
        },
        draft: DraftRemoval {
            editor: ObjectEditor::new(item)?,
            removal: CapabilityRemoval::default(),
            machine_types: Vec::new(),
            versions: BTreeMap::new(),
        },
    };
    let spec = (FieldPath::from("spec"), item.cursor().field("spec"));
    remover.edit_definitions(&spec)?;
    remover.edit_machine_types(&spec)?;
    remover.edit_images(&spec, None)?;
    remover.edit_images(&enter(&spec, "providerConfig"), Some("capabilities"))?;
    Some(remover.draft)
}

/// Whether a profile lists the capability or value anywhere.
pub(super) fn is_named<'a>(
    item: &'a DecodedObject<'a>,
    retired: RetiredCapability<'_>,
    snapshot: &Snapshot<'a>,
) -> bool {
    // An object that cannot be edited has something to edit.
    draft_removal(item, retired, snapshot).is_none_or(|draft| {
        !(draft.editor.edits.is_empty()
            && draft.machine_types.is_empty()
            && draft.versions.is_empty())
    })
}

type Located<'a> = (FieldPath, Cursor<'a>);

fn enter<'a>((path, cursor): &Located<'a>, field: &'static str) -> Located<'a> {
    (path.clone().field(field), cursor.field(field))
}

fn list_items<'a>((path, cursor): &Located<'a>) -> Vec<Located<'a>> {
    let items = cursor.list(|item| item).value.into_iter().enumerate();
    items.map(|(index, item)| (path.clone().index(index), item)).collect()
}

fn read_strings(list: Cursor<'_>) -> Vec<&str> {
    list.list(|item| *item.string()).value
}

/// Finds an architecture that only the `removed` flavors have.
fn find_lost_architecture<'a>(flavors: &[Located<'a>], removed: &[usize]) -> Option<&'a str> {
    let read = |index: usize| read_strings(flavors[index].1.field(ARCHITECTURE));
    let kept: Vec<_> =
        (0..flavors.len()).filter(|index| !removed.contains(index)).map(read).collect();
    let is_kept = |name: &&str| kept.iter().any(|own| own.is_empty() || own.contains(name));
    removed.iter().flat_map(|index| read(*index)).find(|name| !is_kept(name))
}

struct Remover<'r, 'a> {
    item: &'a DecodedObject<'a>,
    retired: RetiredCapability<'r>,
    /// Set if the profile defines one architecture, which its entries may omit.
    only_architecture: Option<&'a str>,
    draft: DraftRemoval<'a>,
}

impl<'a> Remover<'_, 'a> {
    fn edit_definitions(&mut self, spec: &Located<'a>) -> Option<()> {
        let definitions = enter(spec, "machineCapabilities");
        let mut removed = Vec::new();
        for (index, definition) in list_items(&definitions).iter().enumerate() {
            if *definition.1.field("name").string() != self.retired.capability {
                continue;
            }
            if self.retired.value.is_some() {
                self.remove_value(&enter(definition, "values"))?;
            } else {
                removed.push(index);
            }
        }
        self.remove_items(&definitions, &removed)
    }

    fn edit_machine_types(&mut self, spec: &Located<'a>) -> Option<()> {
        for entry in list_items(&enter(spec, "machineTypes")) {
            let capabilities = enter(&entry, "capabilities");
            let is_legacy_user = self.retired.capability == ARCHITECTURE
                && self.retired.value == Some(*entry.1.field("architecture").string());
            if is_legacy_user || self.has_only_value(capabilities.1) {
                self.draft.machine_types.push(*entry.1.field("name").string());
            } else if self.edit_map(&capabilities)? {
                self.draft.removal.machine_types += 1;
            }
        }
        Some(())
    }

    /// Edits `machineImages` in `section`. A flavor has its capabilities in `field`, or else at its top.
    fn edit_images(&mut self, section: &Located<'a>, field: Option<&'static str>) -> Option<()> {
        for image in list_items(&enter(section, "machineImages")) {
            for version in list_items(&enter(&image, "versions")) {
                let name = (*image.1.field("name").string(), *version.1.field("version").string());
                self.edit_version(&version, name, field)?;
            }
        }
        Some(())
    }

    fn edit_version(
        &mut self,
        version: &Located<'a>,
        name: (&'a str, &'a str),
        field: Option<&'static str>,
    ) -> Option<()> {
        let list = enter(version, "capabilityFlavors");
        let flavors = list_items(&list).into_iter();
        let maps: Vec<_> = flavors
            .map(|flavor| field.map_or_else(|| flavor.clone(), |field| enter(&flavor, field)))
            .collect();
        let removed: Vec<usize> =
            (0..maps.len()).filter(|index| self.has_only_value(maps[*index].1)).collect();
        let architectures = enter(version, "architectures");
        let is_architecture = self.retired.capability == ARCHITECTURE;
        if !removed.is_empty() && removed.len() == maps.len()
            || is_architecture && self.is_only_value(architectures.1)
        {
            self.draft.versions.insert(name, None);
            return Some(());
        }
        if is_architecture {
            self.remove_value(&architectures)?;
        } else if let Some(lost) = find_lost_architecture(&maps, &removed) {
            self.draft.versions.insert(name, Some(lost));
            return Some(());
        }
        // Removing a flavor shifts the others, so it comes last.
        for (_, map) in maps.iter().enumerate().filter(|(index, _)| !removed.contains(index)) {
            let is_edited = self.edit_map(map)?;
            // `providerConfig` repeats the flavors.
            self.draft.removal.edited_flavors += usize::from(is_edited && field.is_none());
        }
        if !removed.is_empty() {
            self.draft
                .removal
                .versions_with_removed_flavors
                .insert(format!("{} {}", name.0, name.1));
        }
        self.remove_items(&list, &removed)
    }

    fn has_only_value(&self, capabilities: Cursor<'a>) -> bool {
        self.is_only_value(capabilities.field(self.retired.capability))
    }

    fn is_only_value(&self, list: Cursor<'a>) -> bool {
        let values = read_strings(list);
        !values.is_empty() && values.iter().all(|value| Some(*value) == self.retired.value)
    }

    /// Edits a map of capabilities. Returns whether it has the capability or value.
    fn edit_map(&mut self, (path, map): &Located<'a>) -> Option<bool> {
        let name = self.retired.capability;
        if self.retired.value.is_some() {
            return self.remove_value(&(path.clone().field(name), map.field(name)));
        }
        let keys = map.map(|key, _| *key).value;
        if !keys.contains(&name) {
            return Some(false);
        }
        let node = self.item.find_node(path)?;
        let editor = &mut self.draft.editor;
        if keys.len() > 1 {
            editor.remove(path, node, name)?;
        } else {
            // The map stays, and says what it has implied so far.
            let value = Fragment::Flow(json!([self.only_architecture?]));
            editor.set(path, node, ARCHITECTURE, value, (name, true))?;
        }
        Some(true)
    }

    /// Returns whether the list has the value.
    fn remove_value(&mut self, list: &Located<'a>) -> Option<bool> {
        let values = read_strings(list.1);
        let indices: Vec<usize> =
            (0..values.len()).filter(|index| Some(values[*index]) == self.retired.value).collect();
        self.remove_items(list, &indices)?;
        Some(!indices.is_empty())
    }

    fn remove_items(&mut self, (path, _): &Located<'a>, indices: &[usize]) -> Option<()> {
        if indices.is_empty() {
            return Some(());
        }
        remove_items(&mut self.draft.editor, self.item, path, indices, false)
    }
}
