//! Inserts a new version by copying the entries of an existing one.

use std::cmp::Ordering;
use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::image_locations::{ProviderVersionNode, find_version_lists};
use cpcap_analysis::uses::EntryKind;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::yaml::NodeId;
use cpcap_edit::{Fragment, FragmentEntry, ItemCopy, ObjectEditor, block_list};
use serde_json::{Value as Json, json};

use super::deprecation::Deprecations;
use super::flavor_edits::FlavorEdits;
use super::region_edits::RegionEdits;
use super::selection::is_unreleased_line;
use super::{AddRequest, LifecycleChange};
use crate::editing::{find_version, locate_entry};

const CLASSIFICATION: &str = "classification";
const LIFECYCLE: &str = "lifecycle";
const EXPIRATION: &str = "expirationDate";

pub(super) struct VersionCopier<'a> {
    item: &'a DecodedObject<'a>,
    spec: &'a CloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    request: AddRequest<'a>,
    /// How the new version is classified.
    pub classification: Classification,
    pub lifecycle_changes: Vec<LifecycleChange>,
    pub deprecations: Deprecations,
    flavor_edits: Option<&'a FlavorEdits>,
    region_edits: Option<&'a RegionEdits>,
    now: Time,
}

impl<'a> VersionCopier<'a> {
    pub(crate) fn new(
        item: &'a DecodedObject<'a>,
        spec: &'a CloudProfile<'a>,
        extension: Option<&'a ProfileExtension<'a>>,
        request: AddRequest<'a>,
        deprecations: Deprecations,
        now: Time,
    ) -> Self {
        let template = find_version(spec, request.template());
        let copies_preview = template
            .is_some_and(|template| template.classification_at(now) == Classification::Preview);
        // A version that replaces a released one is released too.
        let stays_in_preview = is_unreleased_line(spec, request.entry, now)
            || (copies_preview && deprecations.versions.is_empty());
        let classification = request.classification.unwrap_or(if stays_in_preview {
            Classification::Preview
        } else {
            Classification::Supported
        });
        let mut copier = Self {
            item,
            spec,
            extension,
            request,
            classification,
            lifecycle_changes: Vec::new(),
            deprecations,
            flavor_edits: None,
            region_edits: None,
            now,
        };
        copier.lifecycle_changes =
            template.map_or_else(Vec::new, |template| copier.list_lifecycle_changes(template));
        copier
    }

    pub(crate) fn with_flavors(self, flavors: &'a FlavorEdits) -> Self {
        Self { flavor_edits: (!flavors.is_empty()).then_some(flavors), ..self }
    }

    pub(crate) fn with_regions(self, regions: &'a RegionEdits) -> Self {
        Self { region_edits: Some(regions), ..self }
    }

    /// Whether `providerConfig` may need an entry, but the provider is unsupported.
    pub(crate) fn is_provider_unsupported(&self) -> bool {
        let has_part = self.item.find_node(&"spec.providerConfig".into()).is_some();
        self.request.entry.what == EntryKind::ImageVersion && has_part && self.extension.is_none()
    }

    /// Returns the lifecycle fields that differ from the copied version.
    fn list_lifecycle_changes(&self, template: &ExpirableVersion<'_>) -> Vec<LifecycleChange> {
        let classification_name = self.classification.as_str();
        let mut changes = Vec::new();
        let mut change = |field, before: String, after: Option<&str>| {
            if after != Some(before.as_str()) {
                changes.push(LifecycleChange { field, before, after: after.map(str::to_owned) });
            }
        };
        if let Some(date) = template.expiration_date.time() {
            change(EXPIRATION, date.to_string(), None);
        }
        let has_stages = !template.stages().is_empty();
        if has_stages {
            let stages: Vec<String> = template
                .stages()
                .iter()
                .map(|stage| match stage.start_time.time() {
                    Some(start) => format!("{} from {start}", *stage.classification),
                    None => (*stage.classification).to_owned(),
                })
                .collect();
            let is_default = self.classification == Classification::Supported;
            change(LIFECYCLE, stages.join(", "), (!is_default).then_some(classification_name));
        }
        match template.classification.value {
            Some(before) if has_stages => change(CLASSIFICATION, before.to_owned(), None),
            Some(before) => change(CLASSIFICATION, before.to_owned(), Some(classification_name)),
            None if self.classification != Classification::Supported && !has_stages => {
                change(CLASSIFICATION, String::new(), Some(classification_name));
            }
            None => {}
        }
        changes
    }

    /// Returns the edited file. `references` replaces image references in the copy.
    pub(crate) fn edit_text(&self, references: &HashMap<FieldPath, String>) -> Option<String> {
        let mut editor = ObjectEditor::new(self.item)?;
        // This must come first, because the insertion shifts list indices.
        self.deprecations.apply(&mut editor, self.item, self.request.entry, self.now)?;
        self.add_to_spec(&mut editor)?;
        if self.request.entry.what == EntryKind::ImageVersion {
            self.add_to_provider_config(&mut editor, references)?;
        }
        editor.finish()
    }

    fn add_to_spec(&self, editor: &mut ObjectEditor<'_>) -> Option<()> {
        let template = locate_entry(self.spec, self.request.template())?;
        let list = self.item.find_node(&template.list)?;
        let path = template.path();
        let copy = self.copy_spec_entry(&path, self.item.find_node(&path)?)?;
        let index = insertion_index(&template.names, self.request.entry.name);
        editor.insert_copies(&template.list, list, index, vec![copy])
    }

    fn copy_spec_entry(&self, path: &FieldPath, item: NodeId) -> Option<ItemCopy> {
        let mut scratch = ObjectEditor::new(self.item)?;
        let node = scratch.layout.tree.target(item);
        for change in &self.lifecycle_changes {
            let classification_name = || Fragment::Flow(json!(self.classification.as_str()));
            let value = match (&change.after, change.field) {
                (None, _) => {
                    if scratch.layout.uses_aliases(item) {
                        scratch.expected_at(path)?.as_object_mut()?.remove(change.field);
                    } else {
                        scratch.remove(path, node, change.field)?;
                    }
                    continue;
                }
                (Some(_), LIFECYCLE) => block_list([Fragment::Map(vec![FragmentEntry::new(
                    CLASSIFICATION,
                    classification_name(),
                )])]),
                (Some(_), _) => classification_name(),
            };
            scratch.set(path, node, change.field, value, ("version", false))?;
        }
        self.finish_copy(scratch, path, item, FlavorEdits::apply_to_spec)
    }

    /// Completes a copy by setting its version and flavors. `scratch` holds its other changes.
    fn finish_copy(
        &self,
        mut scratch: ObjectEditor<'_>,
        path: &FieldPath,
        item: NodeId,
        edit_flavors: fn(&FlavorEdits, &mut Json),
    ) -> Option<ItemCopy> {
        let layout = scratch.layout;
        let version = layout.tree.get(item, "version")?.value;
        let name = self.request.entry.name;
        scratch.set_string(&path.clone().field("version"), version, name)?;
        let before = scratch.expected_at(path)?.clone();
        if let Some(regions) = self.region_edits {
            regions.apply(&mut scratch, path)?;
        }
        if let Some(flavors) = self.flavor_edits {
            edit_flavors(flavors, scratch.expected_at(path)?);
        }
        if *scratch.expected_at(path)? != before {
            scratch.rewrite_item(path, item)?;
        }
        let expected = scratch.expected_at(path)?;
        Some(ItemCopy { item, expected: expected.clone(), edits: scratch.edits })
    }

    fn add_to_provider_config(
        &self,
        editor: &mut ObjectEditor<'_>,
        references: &HashMap<FieldPath, String>,
    ) -> Option<()> {
        let Some(extension) = self.extension.filter(|extension| extension.part.is_some()) else {
            return Some(());
        };
        let item = self.item;
        let entry = self.request.entry;
        for list in find_version_lists(item, &extension.provider.fields, entry.image) {
            let mut copies = Vec::new();
            for (index, listed) in list.versions.iter().enumerate() {
                if listed.version == self.request.like && !self.is_omitted(listed) {
                    let path = list.path.clone().index(index);
                    copies.push(self.copy_provider_entry(&path, listed, references)?);
                }
            }
            if copies.is_empty() {
                continue;
            }
            let names: Vec<&str> = list.versions.iter().map(|listed| listed.version).collect();
            let index = insertion_index(&names, entry.name);
            editor.insert_copies(&list.path, list.node, index, copies)?;
        }
        Some(())
    }

    /// Whether an entry has only mappings that are left out.
    fn is_omitted(&self, listed: &ProviderVersionNode<'_>) -> bool {
        let mut mappings = listed.references.iter().filter_map(|slot| slot.path.parent());
        !listed.references.is_empty()
            && self
                .region_edits
                .is_some_and(|regions| mappings.all(|mapping| regions.omitted.contains(&mapping)))
    }

    fn copy_provider_entry(
        &self,
        path: &FieldPath,
        listed: &ProviderVersionNode<'_>,
        references: &HashMap<FieldPath, String>,
    ) -> Option<ItemCopy> {
        let mut scratch = ObjectEditor::new(self.item)?;
        for slot in &listed.references {
            if let Some(value) = references.get(&slot.path) {
                scratch.set_string(&slot.path, slot.node, value)?;
            }
        }
        self.finish_copy(scratch, path, listed.node, FlavorEdits::apply_to_provider_config)
    }
}

/// Returns the index next to the nearest version, following the list's sort order.
fn insertion_index(names: &[&str], new: &str) -> usize {
    let Some(new) = Version::parse(new) else {
        return names.len();
    };
    let known: Vec<(usize, Version<'_>)> = names
        .iter()
        .enumerate()
        .filter_map(|(index, name)| Some((index, Version::parse(name)?)))
        .collect();
    let order = |a: &Version<'_>, b: &Version<'_>| a.cmp_precedence(b);
    let nearest = |side: Ordering| {
        let on_side = known.iter().filter(|(_, version)| order(version, &new) == side);
        if side == Ordering::Greater {
            on_side.min_by(|(_, a), (_, b)| order(a, b))
        } else {
            on_side.max_by(|(_, a), (_, b)| order(a, b))
        }
    };
    let lower = nearest(Ordering::Less);
    let higher = nearest(Ordering::Greater);
    let steps = |direction: Ordering| {
        let pairs = known.windows(2);
        pairs.filter(|pair| order(&pair[0].1, &pair[1].1) == direction).count()
    };
    let ascends = match (lower, higher) {
        (Some(lower), Some(higher)) => lower.0 < higher.0,
        _ => steps(Ordering::Less) >= steps(Ordering::Greater),
    };
    // Keep the entries of one version together.
    let index_range = |version: &Version<'_>| {
        let indices = known
            .iter()
            .filter(|(_, known)| order(known, version).is_eq())
            .map(|(index, _)| *index);
        (indices.clone().min().unwrap_or(0), indices.max().unwrap_or(0))
    };
    match (lower, higher) {
        (Some((_, lower)), _) if ascends => index_range(lower).1 + 1,
        (Some((_, lower)), _) => index_range(lower).0,
        (None, Some((_, higher))) if ascends => index_range(higher).0,
        (None, Some((_, higher))) => index_range(higher).1 + 1,
        (None, None) => names.len(),
    }
}

#[cfg(test)]
mod tests {
    use super::insertion_index;

    #[test]
    fn insertion_follows_the_existing_order() {
        for (names, new, index) in [
            (&["1.0.0", "1.1.0", "1.2.0"][..], "1.1.5", 2),
            (&["1.2.0", "1.1.0", "1.0.0"], "1.1.5", 1),
            (&["1.2.0", "1.1.0"], "2.0.0", 0),
            (&["1.1.0", "1.2.0"], "2.0.0", 2),
            (&["1.1.0", "1.2.0"], "1.0.0", 0),
            (&["1.2.0", "1.1.0"], "1.0.0", 2),
            (&["1.0.0"], "1.1.0", 1),
            // The newest minor comes first, and in a minor the oldest patch.
            (&["1.33.0", "1.33.1", "1.32.0", "1.32.4"], "1.32.2", 3),
            (&["2.0.0", "2.0.0", "1.0.0", "1.0.0"], "1.5.0", 2),
            (&["1.0.0", "1.0.0", "2.0.0"], "1.5.0", 2),
            (&["one", "1.0.0"], "x", 2),
        ] {
            assert_eq!(insertion_index(names, new), index, "{names:?} {new}");
        }
    }
}
