//! Deprecates a version, or marks a machine type as unusable.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::{EntryKey, EntryKind, sibling_versions};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::{Classification, classification_rank};
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_edit::{Fragment, FragmentEntry, ObjectEditor, block_list};
use serde_json::json;

use crate::editing::{find_version, locate_entry};

/// Whether a machine type has `usable: false`.
pub(super) fn is_unusable(spec: &CloudProfile<'_>, name: &str) -> bool {
    spec.machine_types
        .iter()
        .any(|machine| *machine.name == name && machine.usable.value == Some(false))
}

/// Returns the span of an entry's name.
pub(super) fn name_span(spec: &CloudProfile<'_>, entry: EntryKey<'_>) -> Span {
    let mut types = spec.machine_types.iter();
    match find_version(spec, entry) {
        Some(version) => version.version.span,
        None => types
            .find(|machine| *machine.name == entry.name)
            .map_or_else(Span::default, |machine| machine.name.span),
    }
}

/// Lets a version expire on `date`, or marks a machine type as unusable.
pub(super) fn deprecate_entry(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    date: Time,
    now: Time,
) -> Option<()> {
    if entry.what != EntryKind::MachineType {
        return deprecate_version(editor, item, entry, Some(date), now);
    }
    let path = locate_entry(item.body.profile()?, entry)?.path();
    let value = Fragment::Flow(json!(false));
    editor.set(&path, item.find_node(&path)?, "usable", value, ("name", false))
}

/// Sets a new date in an override, which cannot have its own classification.
pub(super) fn set_expiration_date(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    date: Time,
) -> Option<()> {
    let path = locate_entry(item.body.profile()?, entry)?.path();
    let value = Fragment::Flow(json!(date.to_string()));
    editor.set(&path, item.find_node(&path)?, "expirationDate", value, ("version", false))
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
    let path = locate_entry(spec, entry)?.path();
    let map = item.find_node(&path)?;
    let version = find_version(spec, entry)?;
    let mut set = |name, value, after| editor.set(&path, map, name, value, (after, false));
    if uses_lifecycle(spec, entry, version) {
        let stages = retirement_stages(version, date.or(version.expiration()), now);
        return set("lifecycle", stages, "version");
    }
    let classification = version.classification.value;
    if classification.is_none_or(|name| classification_rank(name) < Classification::Deprecated) {
        let value = Fragment::Flow(json!("deprecated"));
        set("classification", value, "version")?;
    }
    if let Some(date) = date {
        let after = classification.map_or("version", |_| "classification");
        set("expirationDate", Fragment::Flow(json!(date.to_string())), after)?;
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
    let mut siblings = sibling_versions(spec, entry);
    !version.stages().is_empty()
        || is_unclassified && siblings.any(|other| !other.stages().is_empty())
}

/// Keeps the stages that have started, and appends deprecation and expiration.
fn retirement_stages(version: &ExpirableVersion<'_>, date: Option<Time>, now: Time) -> Fragment {
    let has_begun = |start: Option<Time>| start.is_none_or(|start| start < now);
    let mut stages: Vec<(&str, Option<Time>)> = version
        .stages()
        .iter()
        .map(|stage| (*stage.classification, stage.start_time.time()))
        .filter(|(classification, start)| {
            has_begun(*start) && classification_rank(classification) < Classification::Expired
        })
        .collect();
    if !stages.iter().any(|(classification, _)| *classification == "deprecated") {
        stages.push(("deprecated", Some(now)));
    }
    stages.extend(date.map(|date| ("expired", Some(date))));
    build_stages(stages)
}

/// Builds a `lifecycle` from classifications and their start times.
pub(crate) fn build_stages(stages: Vec<(&str, Option<Time>)>) -> Fragment {
    let new_entry = |name, text: &str| FragmentEntry::new(name, Fragment::Flow(json!(text)));
    block_list(stages.into_iter().map(|(classification, start)| {
        let mut entries = vec![new_entry("classification", classification)];
        entries.extend(start.map(|start| new_entry("startTime", &start.to_string())));
        Fragment::Map(entries)
    }))
}
