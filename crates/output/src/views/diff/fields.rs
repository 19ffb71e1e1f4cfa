//! Describes changed fields by their old and new value.

use cpcap_analysis::messages::values::format_flow;
use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ManifestValue;
use cpcap_compare::plan::{ChangeState, ChangedObject, FieldEdit};
use cpcap_compare::verdict::{Category, EditKey, EditedNeighbor, ItemContent};
use serde_json::Value;

use super::context::ReportContext;
use super::entry::EntrySubject;
use super::flavors::describe_flavor_edits;
use super::messages::{MAX_NAMES, object_title};
use super::status::EntryMarker;
use super::value_diff::{ValueDiffLine, diff_values};
use super::{DetailLabel, ReportEntry};

/// Longer values are shown as a diff.
const MAX_VALUE_CHARS: usize = 60;

/// Equal for the edits of an object that share an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey {
    /// A list, the field in its entries, and the fingerprints of the values.
    Field(EditPath, EditPath, Revisions<Option<u64>>),
    Addition(AddedEntry),
    Alone(usize),
}

/// A short entry that a list of an existing profile gains, without its name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct AddedEntry {
    list: String,
    /// Its other fields in flow style, if it has any.
    properties: Option<String>,
}

impl AddedEntry {
    fn find(object: &ChangedObject<'_>, field: &FieldEdit) -> Option<Self> {
        if object.is_shoot() || object.state == ChangeState::Added || !field.path.is_entry() {
            return None;
        }
        let list = field.path.without_entries();
        let (name, _) = field.path.split_entry(&list)?;
        let Revisions { old: None, new: Some(Value::Object(mut others)) } =
            field.report_values().mask()
        else {
            return None;
        };
        if others.remove("name")? != name {
            return None;
        }
        let properties = (!others.is_empty()).then(|| format_flow(&Value::Object(others)));
        let length = properties.as_ref().map_or(0, |text| text.chars().count());
        (length <= MAX_VALUE_CHARS).then_some(Self { list, properties })
    }

    /// Returns `added a, b to spec.providerConfig.machineTypes, with {acceleratedNetworking: true}`.
    fn describe(&self, fields: &[&FieldEdit]) -> String {
        let entries = fields.iter().filter_map(|field| field.path.split_entry(&self.list));
        let names: Vec<&str> = entries.map(|(name, _)| name).collect();
        let names = join_truncated(&names, MAX_NAMES - 1, MAX_NAMES);
        let mut text = format!("added {names} to {}", self.list);
        text.extend(self.properties.iter().map(|properties| format!(", with {properties}")));
        text
    }
}

pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let items = context.items().enumerate();
    let fields = items.filter_map(|(index, item)| {
        let ItemContent::Field(object, field) = item.content else {
            return None;
        };
        if !context.expand
            && item.category == Category::Routine
            && field.find_selection_entry().is_some()
            && !is_new_restriction(object, field)
            && object.redefines_capabilities()
        {
            return None;
        }
        let addition =
            AddedEntry::find(object, field).filter(|_| item.category == Category::Routine);
        let key = match (addition, field.path.split_last_entry()) {
            _ if context.expand => GroupKey::Alone(index),
            (Some(addition), _) => GroupKey::Addition(addition),
            (None, Some((list, _, suffix))) => {
                let values = field.report_values();
                let values = values.map(|value| value.as_ref().map(ManifestValue::fingerprint));
                GroupKey::Field(list, suffix, values)
            }
            (None, None) => GroupKey::Alone(index),
        };
        Some(((item.category, object.item.name_at(), key), (object, field)))
    });
    let neighbors = &context.assessment.summary.shoots.neighbors;
    let entries = group_by_key(fields).into_iter().enumerate().map(
        |(index, ((category, place, key), group))| {
            let (object, first) = group[0];
            let fields: Vec<&FieldEdit> = group.iter().map(|(_, field)| *field).collect();
            let path = combine_paths(&fields);
            let mut diff = Vec::new();
            // The manifest of a new object shows its entries in full.
            let is_new_entry = object.state == ChangeState::Added
                && category == Category::Routine
                && !context.expand
                && first.report_values().old.is_none()
                && first.path.is_entry();
            let text = if let Some(edits) = describe_flavor_edits(object, &fields) {
                edits
            } else if is_new_entry {
                path
            } else if let GroupKey::Addition(addition) = &key {
                addition.describe(&fields)
            } else if let Some(values) = describe_values(first, object.is_shoot()) {
                format!("{path}{values}")
            } else if category == Category::Routine
                && !context.expand
                && let Some(lengths) = count_lines(first)
            {
                format!("{path}: {} → {} (use --expand)", lengths.old, lengths.new)
            } else {
                diff = diff_values(&first.report_values(), context.expand);
                path
            };
            let mut entry = ReportEntry {
                diff,
                location: context.location(Some(first.place)),
                edits: fields.iter().copied().map(EditKey::for_field).collect(),
                subject: Some(EntrySubject::for_object(object)),
                ..ReportEntry::new(category, object_title(object, context.sources), text)
            };
            if is_new_entry || matches!(key, GroupKey::Addition(_)) {
                entry.marker = EntryMarker::Added;
            }
            if category == Category::Unanalyzed && object.is_shoot() {
                entry.add_detail(
                    DetailLabel::NotChecked,
                    first.find_prerequisite().map(str::to_owned),
                );
            }
            // A reviewer has to see every value whose effect is unknown.
            let can_fold = category == Category::Routine && !object.is_shoot();
            let field = match key {
                GroupKey::Field(list, suffix, _) if can_fold => Ok((list, suffix)),
                _ => Err(index),
            };
            ((place, field), entry)
        },
    );
    group_by_key(entries)
        .into_iter()
        .flat_map(|(_, entries)| ReportEntry::fold(entries, context.expand))
        .chain(neighbors.iter().map(|neighbor| describe_neighbor(context, neighbor)))
        .collect()
}

fn describe_neighbor(context: ReportContext<'_>, neighbor: &EditedNeighbor) -> ReportEntry {
    let subject = EntrySubject::new(&neighbor.subject);
    let heading = format!("{} {}", subject.kind, subject.name);
    let shown = if context.expand { neighbor.shoots.len() } else { MAX_NAMES - 1 };
    let shoots = join_truncated(&neighbor.shoots, shown, shown + 1);
    let role = neighbor.role;
    let mut entry = ReportEntry {
        location: context.location(Some(neighbor.place)),
        subject: Some(subject),
        merged_text: Some(format!("the {role} of their Shoots")),
        ..ReportEntry::new(Category::Unanalyzed, heading, format!("the {role} of {shoots}"))
    };
    let Some(content) = &neighbor.content else {
        let note = "the edit is not shown, because it may have values from a Secret";
        entry.add_detail(DetailLabel::Note, Some(note.to_owned()));
        return entry;
    };
    let values = content.clone().map(|root| Some(ManifestValue::from_document(root)));
    if !neighbor.hidden_keys.is_empty() {
        let shown = if context.expand { neighbor.hidden_keys.len() } else { MAX_NAMES };
        let keys = join_truncated(&neighbor.hidden_keys, shown, shown + 1);
        entry.add_detail(DetailLabel::Changed, Some(format!("{keys} (values are not shown)")));
        if content.is_changed() {
            entry.diff = diff_values(&values, context.expand);
        }
        // Without its values, the edit cannot be compared with that of another object.
        return entry;
    }
    let lines = diff_values(&values, true).iter().map(ValueDiffLine::line).map(Some).collect();
    entry.edits.push(EditKey::Field { path: role.to_owned(), values: lines });
    entry.diff = diff_values(&values, context.expand);
    entry
}

/// Returns `workers[a, b].priority` for the same field in several entries of a list.
fn combine_paths(fields: &[&FieldEdit]) -> String {
    let parts: Vec<_> = fields.iter().filter_map(|field| field.path.split_last_entry()).collect();
    let [(list, _, suffix), _, ..] = &parts[..] else {
        return fields[0].path.to_string();
    };
    let names: Vec<&str> = parts.iter().map(|(_, name, _)| *name).collect();
    format!("{list}[{}].{suffix}", join_truncated(&names, MAX_NAMES - 1, MAX_NAMES))
}

/// Returns `: evaluation → production`, or `None` if the values need a diff. The short lists of a
/// profile, such as capabilities, stay on one line.
fn describe_values(field: &FieldEdit, is_shoot: bool) -> Option<String> {
    if field.is_reordering() {
        return Some(": reordered".to_owned());
    }
    let values = field.report_values();
    if values.iter().all(Option::is_none) {
        return Some(String::new());
    }
    let texts = values.mask().map(|value| {
        let text = match value {
            None => "unset".to_owned(),
            Some(Value::Array(_) | Value::Object(_)) if is_shoot => return None,
            Some(Value::String(text)) if !text.is_empty() => text,
            Some(value) => format_flow(&value),
        };
        (text.chars().count() <= MAX_VALUE_CHARS && !text.contains('\n')).then_some(text)
    });
    let Revisions { old, new } = texts.transpose()?;
    Some(format!(": {old} → {new}"))
}

/// Describes texts of several lines, such as certificates, by their length.
fn count_lines(field: &FieldEdit) -> Option<Revisions<String>> {
    let lengths = field.report_values().map(|value| match value {
        None => Some("unset".to_owned()),
        Some(value) => Some(pluralize(value.count_lines()?, "line")),
    });
    lengths.transpose()
}

/// A renamed capability restricts nothing that was not restricted before.
fn is_new_restriction(object: &ChangedObject<'_>, field: &FieldEdit) -> bool {
    let is_removal = |other: &FieldEdit| {
        other.report_values().new.is_none()
            && other.find_selection_entry() == field.find_selection_entry()
    };
    field.restricts_machine_type() && !object.other_edits.iter().any(is_removal)
}
