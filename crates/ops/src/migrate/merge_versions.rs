//! Merges variant versions, such as `1.0.0-gen2`, into flavors of one version. Runs after flavors
//! have been added and labelled.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{NodeId, Tree};
use cpcap_edit::{Fragment, FragmentItem, ObjectEditor};
use serde_json::{Value as Json, json};

use super::documents::EditedProfile;
use super::selection::SelectedCapabilities;
use super::steps::describe_lost_comments;
use super::suggest::{CapabilitySuggestion, LIFECYCLE_FIELDS, VersionMerge};
use super::{MigrationChanges, MigrationFailure};

/// Applies the version merges of the selected suggestions.
pub(super) fn merge_variant_versions(
    mut changes: MigrationChanges,
    selected: &SelectedCapabilities,
    profile: EditedProfile<'_>,
) -> Result<MigrationChanges, MigrationFailure> {
    for suggestion in selected.applied().filter(|suggestion| !suggestion.united.is_empty()) {
        if profile.edit(&mut changes, &|item| apply_suggestion(item, suggestion)).is_none() {
            return Err(format!(
                "cannot merge the versions that differ by `{}`, probably because of a YAML \
                 anchor; expand the anchor first",
                suggestion.axis.name
            )
            .into());
        }
    }
    Ok(changes)
}

/// Returns the file with one suggestion's versions merged, and descriptions of what is dropped.
fn apply_suggestion(
    item: &DecodedObject<'_>,
    suggestion: &CapabilitySuggestion,
) -> Option<(String, Vec<String>)> {
    let mut editor = ObjectEditor::new(item)?;
    let mut lost = Vec::new();
    let sections = [ImageSection::Core, ImageSection::Provider];
    for merge in &suggestion.united {
        for section in sections {
            let images = item.find_node(&section.path())?;
            lost.extend(merge_in_section(&mut editor, images, merge, section)?);
        }
    }
    for section in sections {
        remove_merged_versions(editor.expected_at(&section.path())?, &suggestion.united);
    }
    let text = editor.finish()?;
    lost.extend(describe_lost_comments(item.text, &text));
    Some((text, lost))
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ImageSection {
    Core,
    Provider,
}

impl ImageSection {
    pub(super) fn path(self) -> FieldPath {
        match self {
            Self::Core => "spec.machineImages".into(),
            Self::Provider => "spec.providerConfig.machineImages".into(),
        }
    }
}

/// Merges versions in either `spec` or `providerConfig`. Describes the lifecycle fields that it drops.
fn merge_in_section(
    editor: &mut ObjectEditor<'_>,
    images: NodeId,
    merge: &VersionMerge,
    section: ImageSection,
) -> Option<Vec<String>> {
    let mut lost = Vec::new();
    let tree = editor.layout.tree;
    let scalar = |map: NodeId, name: &str| match tree.to_json(tree.get(map, name)?.value) {
        Json::String(text) => Some(text),
        _ => None,
    };
    for (i, image) in tree.items(images).iter().enumerate() {
        if scalar(*image, "name").as_deref() != Some(&merge.image) {
            continue;
        }
        let Some(versions) = tree.get(*image, "versions").map(|entry| entry.value) else {
            continue;
        };
        let items = tree.items(versions);
        let is_member = |index: &usize| {
            scalar(items[*index], "version")
                .is_some_and(|version| merge.contains(&merge.image, &version))
        };
        let variants: Vec<usize> = (0..items.len()).filter(is_member).collect();
        let is_base =
            |index: &usize| scalar(items[*index], "version").as_ref() == Some(&merge.version);
        let positions = || variants.iter().copied();
        let is_supported =
            |index: &usize| scalar(items[*index], "classification").as_deref() == Some("supported");
        let base = positions().find(is_base).or_else(|| positions().find(is_supported));
        let Some(base) = base.or_else(|| positions().next()) else {
            continue;
        };
        let node = items[base];
        let path = section.path().index(i).field("versions").index(base);
        let mut flavors = Vec::new();
        let mut sources = Vec::new();
        let mut flavor_values: Vec<(Json, NodeId)> = Vec::new();
        let mut architectures: Vec<Json> = Vec::new();
        let mut all_list_architectures = true;
        let mut ordered = variants.clone();
        ordered.stable_sort_by_key(|index| *index != base);
        for index in &ordered {
            let list = tree.get(items[*index], "capabilityFlavors")?.value;
            sources.push(list);
            for flavor in tree.items(list) {
                let capabilities = match section {
                    ImageSection::Core => *flavor,
                    ImageSection::Provider => tree.get(*flavor, "capabilities")?.value,
                };
                // An earlier run may have copied the flavors of a version that was in use, and both
                // versions may have an Arm image.
                let json = tree.to_json(capabilities);
                if let Some((_, kept)) = flavor_values.iter().find(|(known, _)| *known == json) {
                    if tree.to_json(*kept) != tree.to_json(*flavor) && !merge.keeps_variants() {
                        lost.push(format!(
                            "a provider image of {} {}, because {} has a flavor with the same capabilities",
                            merge.image, scalar(items[*index], "version")?, merge.version
                        ));
                    }
                } else {
                    flavor_values.push((json, *flavor));
                    let value = if editor.layout.is_flow(node) && !editor.layout.is_flow(*flavor) {
                        Fragment::Flow(tree.to_json(*flavor))
                    } else {
                        Fragment::Node(*flavor)
                    };
                    flavors.push(FragmentItem { comment_source: Some(*flavor), value });
                }
            }
            match tree.get(items[*index], "architectures") {
                Some(entry) => {
                    for value in tree.items(entry.value) {
                        let value = tree.to_json(*value);
                        if !architectures.contains(&value) {
                            architectures.push(value);
                        }
                    }
                }
                None => all_list_architectures = false,
            }
        }
        let mut flavors = Fragment::List(flavors);
        editor.adopt_comments(&mut flavors, &sources);
        let mut set = |name, value: Fragment| {
            let current = tree.get(node, name).map(|entry| tree.to_json(entry.value));
            if current == Some(editor.layout.evaluate_fragment(&value)) {
                Some(())
            } else {
                editor
                    .keep_comments(node, |editor| editor.set(&path, node, name, value, ("", false)))
            }
        };
        set("capabilityFlavors", flavors)?;
        if !is_base(&base) {
            set("version", Fragment::Flow(json!(merge.version)))?;
        }
        if section == ImageSection::Core && tree.get(node, "architectures").is_some() {
            if all_list_architectures {
                set("architectures", Fragment::Flow(Json::Array(architectures)))?;
            } else {
                editor.remove_keeping_comments(&path, node, "architectures")?;
            }
        }
        for index in positions().filter(|index| *index != base && !merge.keeps_variants()) {
            lost.extend(describe_lost_lifecycle(tree, items[index], node, merge));
            editor.remove_item(versions, items[index])?;
        }
    }
    Some(lost)
}

/// Describes the lifecycle fields in which a removed version differs from the merged one.
fn describe_lost_lifecycle(
    tree: &Tree<'_>,
    removed: NodeId,
    merged: NodeId,
    merge: &VersionMerge,
) -> Option<String> {
    let field = |node, name| tree.get(node, name).map(|entry| tree.to_json(entry.value));
    let mut names = LIFECYCLE_FIELDS.to_vec();
    names.retain(|name| {
        field(removed, name).is_some_and(|original| field(merged, name) != Some(original))
    });
    let version = tree.key(tree.get(removed, "version")?.value);
    (!names.is_empty()).then(|| {
        format!(
            "{} of {} {version}; the lifecycle of {} applies",
            messages::quoted_list(names.into_iter()),
            merge.image,
            merge.version
        )
    })
}

/// Removes the merged versions from the expected value.
fn remove_merged_versions(images: &mut Json, merges: &[VersionMerge]) {
    for image in images.as_array_mut().into_iter().flatten() {
        let name = image.get("name").cloned().unwrap_or_default();
        let Some(versions) = image.get_mut("versions").and_then(Json::as_array_mut) else {
            continue;
        };
        versions.retain(|version| {
            let version = version.get("version").and_then(Json::as_str);
            let (Some(image), Some(version)) = (name.as_str(), version) else {
                return true;
            };
            !merges.iter().any(|merge| {
                !merge.keeps_variants()
                    && version != merge.version
                    && merge.contains(image, version)
            })
        });
    }
}
