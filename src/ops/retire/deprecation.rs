//! Deprecates a version, or marks a machine type as unusable.

use serde_json::json;

use super::{expiration_date, version_of};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::uses::{EntryKey, EntryKind, sibling_versions};
use crate::base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use crate::base::model::lifecycle::{Classification, classification_rank};
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::base::source::Span;
use crate::base::yaml::NodeId;
use crate::edit::{Fragment, FragmentEntry, ObjectEditor, block_list};

/// Whether a machine type has `usable: false`.
pub(super) fn is_unusable(spec: &CloudProfile<'_>, name: &str) -> bool {
    spec.machine_types
        .iter()
        .any(|machine| *machine.name == name && machine.usable.value == Some(false))
}

/// Returns the index of an entry, or for an image version the indices of image and version.
fn entry_indices(spec: &CloudProfile<'_>, entry: EntryKey<'_>) -> Option<(usize, Option<usize>)> {
    match entry.what {
        EntryKind::KubernetesVersion => {
            let mut all = spec.kubernetes_versions.iter();
            Some((
                all.position(|version| *version.version == entry.name)?,
                None,
            ))
        }
        EntryKind::MachineType => {
            let mut all = spec.machine_types.iter();
            Some((all.position(|machine| *machine.name == entry.name)?, None))
        }
        EntryKind::ImageVersion => {
            spec.machine_images
                .iter()
                .enumerate()
                .find_map(|(at, image)| {
                    let mut all = image.versions.iter();
                    let version = all.position(|version| *version.version() == entry.name)?;
                    (*image.name == entry.image).then_some((at, Some(version)))
                })
        }
        EntryKind::MachineImage | EntryKind::VolumeType => None,
    }
}

/// Returns the span of an entry's name.
pub(super) fn name_span(spec: &CloudProfile<'_>, entry: EntryKey<'_>) -> Span {
    let mut types = spec.machine_types.iter();
    match version_of(spec, entry) {
        Some(version) => version.version.span,
        None => types
            .find(|machine| *machine.name == entry.name)
            .map_or_else(Span::default, |machine| machine.name.span),
    }
}

/// Returns the file with the version expiring on `date`, or the machine type marked as unusable.
pub(super) fn deprecate_entry(
    item: &DecodedObject<'_>,
    spec: &CloudProfile<'_>,
    entry: EntryKey<'_>,
    date: Time,
    now: Time,
) -> Option<String> {
    let mut editor = ObjectEditor::new(item)?;
    if entry.what == EntryKind::MachineType {
        let EntryLocation { map, path } = locate_entry(item, spec, entry)?;
        editor.set(
            &path,
            map,
            "usable",
            Fragment::Flow(json!(false)),
            ("name", false),
        )?;
    } else {
        deprecate_version(&mut editor, item, entry, Some(date), now)?;
    }
    editor.finish()
}

/// Deprecates a version. Without a `date`, its current expiration date is kept.
pub(crate) fn deprecate_version(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    date: Option<Time>,
    now: Time,
) -> Option<()> {
    let spec = item.body.profile()?;
    let EntryLocation { map, path } = locate_entry(item, spec, entry)?;
    let version = version_of(spec, entry)?;
    let mut set = |name, value, after| editor.set(&path, map, name, value, (after, false));
    if uses_lifecycle(spec, entry, version) {
        return set(
            "lifecycle",
            retirement_stages(version, date.or(expiration_date(version)), now),
            "version",
        );
    }
    let classification = version.classification.value;
    if classification.is_none_or(|name| classification_rank(name) < Classification::Deprecated) {
        set(
            "classification",
            Fragment::Flow(json!("deprecated")),
            "version",
        )?;
    }
    if let Some(date) = date {
        set(
            "expirationDate",
            Fragment::Flow(json!(date.to_string())),
            classification.map_or("version", |_| "classification"),
        )?;
    }
    Some(())
}

/// Whether to use `lifecycle`: the version has one, or is unclassified while its siblings have one.
fn uses_lifecycle(
    spec: &CloudProfile<'_>,
    entry: EntryKey<'_>,
    version: &ExpirableVersion<'_>,
) -> bool {
    let is_unclassified =
        version.classification.value.is_none() && !version.expiration_date.is_set();
    let mut others = sibling_versions(spec, entry);
    !version.stages().is_empty()
        || is_unclassified && others.any(|other| !other.stages().is_empty())
}

/// The node and path of an entry.
pub(super) struct EntryLocation {
    map: NodeId,
    /// The path of the entry in the object.
    pub path: FieldPath,
}

pub(super) fn locate_entry(
    item: &DecodedObject<'_>,
    spec: &CloudProfile<'_>,
    entry: EntryKey<'_>,
) -> Option<EntryLocation> {
    let tree = &item.document.tree;
    let node = tree.get(item.object.node, "spec")?.value;
    let (at, within) = entry_indices(spec, entry)?;
    let in_list = |map: NodeId, name: &str, at: usize, path: FieldPath| {
        let list = tree.get(map, name)?.value;
        Some(EntryLocation {
            map: *tree.items(list).get(at)?,
            path: path.field(name).index(at),
        })
    };
    match entry.what {
        EntryKind::KubernetesVersion => {
            let versions = tree.get(node, "kubernetes")?.value;
            in_list(versions, "versions", at, "spec.kubernetes".into())
        }
        EntryKind::MachineType => in_list(node, "machineTypes", at, "spec".into()),
        _ => {
            let image = in_list(node, "machineImages", at, "spec".into())?;
            in_list(image.map, "versions", within?, image.path)
        }
    }
}

/// Keeps the stages that have started, and appends deprecation and expiration.
fn retirement_stages(version: &ExpirableVersion<'_>, date: Option<Time>, now: Time) -> Fragment {
    let has_begun = |start: Option<Time>| start.is_none_or(|start| start < now);
    let mut all: Vec<(&str, Option<Time>)> = version
        .stages()
        .iter()
        .map(|stage| (*stage.classification, stage.start_time.time()))
        .filter(|(word, start)| {
            has_begun(*start) && classification_rank(word) < Classification::Expired
        })
        .collect();
    if !all.iter().any(|(word, _)| *word == "deprecated") {
        all.push(("deprecated", Some(now)));
    }
    all.extend(date.map(|date| ("expired", Some(date))));
    block_list(all.into_iter().map(|(word, start)| {
        let mut pairs = vec![FragmentEntry::New(
            "classification",
            Fragment::Flow(json!(word)),
        )];
        pairs.extend(start.map(|start| {
            FragmentEntry::New("startTime", Fragment::Flow(json!(start.to_string())))
        }));
        Fragment::Map(pairs)
    }))
}
