//! Shortens a report by what another part of it already says. `--expand` skips this.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_analysis::messages::pluralize;
use cpcap_base::grouping::group_by_key;
use cpcap_compare::verdict::{Category, EditKey, Timeline};

use super::siblings::{MAX_UNGROUPED, collect_distinct};
use super::{DetailLabel, EntryLocation, EntryMarker, ReportEntry};

pub(super) fn condense_entries(entries: Vec<ReportEntry>, timeline: &Timeline) -> Vec<ReportEntry> {
    let mut entries = fold_mistakes(fold_repeated_errors(condense_existing(entries)));
    drop_named_edits(&mut entries);
    attach_to_failures(&mut entries);
    for entry in entries.iter_mut().filter(|entry| entry.section == Category::Routine) {
        let is_scheduled = |key: &EditKey| {
            let version = key.reclassified_version();
            version.is_some_and(|version| timeline.updates_from(version.of, &version.name))
        };
        if entry.edits.iter().any(is_scheduled) {
            entry.details.retain(|detail| detail.label != Some(DetailLabel::Affects));
        }
    }
    entries
}

/// Lists an error once if several sections of a profile have its value, such as a renamed capability.
fn fold_repeated_errors(entries: Vec<ReportEntry>) -> Vec<ReportEntry> {
    let keyed = entries.into_iter().enumerate().map(|(index, entry)| {
        let error = if entry.is_about_profile() && entry.section == Category::Error {
            entry.edits.first().and_then(EditKey::rejected_value)
        } else {
            None
        };
        ((entry.owners.clone(), error.ok_or(index)), entry)
    });
    group_by_key(keyed)
        .into_iter()
        .map(|(_, mut entries)| {
            let mut first = entries.remove(0);
            for mut other in entries {
                let similar = std::mem::take(&mut other.similar);
                first.add_similar(vec![other]);
                first.similar.extend(similar);
            }
            first
        })
        .collect()
}

/// Lists a mistake once if its message differs between profiles, as when it names their machine types.
fn fold_mistakes(entries: Vec<ReportEntry>) -> Vec<ReportEntry> {
    let keyed = entries.into_iter().enumerate().map(|(index, entry)| {
        let mistake = match &entry.edits[..] {
            [key] if entry.is_about_profile() => key.mistake(),
            _ => None,
        };
        // The findings of one object are about different things.
        ((entry.section, mistake.ok_or(index)), entry)
    });
    group_by_key(keyed)
        .into_iter()
        .flat_map(|(_, mut entries)| {
            let first = entries[0].owners.clone();
            let others = entries.extract_if(.., |entry| entry.owners != first).collect();
            entries[0].add_similar(others);
            entries
        })
        .collect()
}

/// Leaves out the edits that a problem names.
fn drop_named_edits(entries: &mut Vec<ReportEntry>) {
    let problems = entries.iter().filter(|entry| entry.is_problem());
    let named: BTreeSet<EditKey> =
        problems.flat_map(|entry| &entry.edits).filter_map(EditKey::named_edit).collect();
    entries.retain(|entry| {
        let is_named = |key: &EditKey| key.named_edit().is_some_and(|edit| named.contains(&edit));
        entry.section != Category::Routine
            || entry.edits.is_empty()
            || !entry.edits.iter().all(is_named)
    });
}

/// Turns the warnings at the location of a failure into one of its details, and leaves out an edit
/// that an error points to.
fn attach_to_failures(entries: &mut Vec<ReportEntry>) {
    let mut failures = HashMap::new();
    for (index, entry) in entries.iter().enumerate() {
        if entry.marker == EntryMarker::Failure
            && let Some(location) = entry.exact_location()
        {
            failures.entry(location.clone()).or_insert(index);
        }
    }
    let find_failure = |entry: &ReportEntry| {
        let rule = entry.edits.first()?.rule()?;
        if entry.section != Category::Warning || !entry.similar.is_empty() {
            return None;
        }
        Some((*failures.get(entry.exact_location()?)?, rule))
    };
    for (index, rules) in group_by_key(entries.iter().filter_map(find_failure)) {
        let rules = collect_distinct(rules.into_iter()).join(", ");
        entries[index].add_detail(DetailLabel::Warnings, Some(format!("{rules} (use --expand)")));
    }
    let errors = entries.iter().filter(|entry| entry.section == Category::Error);
    let errors: HashSet<EntryLocation> =
        errors.filter_map(ReportEntry::exact_location).cloned().collect();
    entries.retain(|entry| {
        let is_rejected_edit = entry.section == Category::Routine
            && entry.location.as_ref().is_some_and(|location| errors.contains(location));
        find_failure(entry).is_none() && !is_rejected_edit
    });
}

/// Reduces each problem that the change did not cause to one line, and many to one in all.
fn condense_existing(mut entries: Vec<ReportEntry>) -> Vec<ReportEntry> {
    for section in [Category::Blocker, Category::Existing] {
        let problems = entries.extract_if(.., |entry| entry.section == section);
        let problems = problems.flat_map(|mut entry| {
            let similar = std::mem::take(&mut entry.similar);
            std::iter::once(entry).chain(similar)
        });
        let objects = group_by_key(problems.map(|entry| (entry.owners.clone(), entry)));
        if objects.len() > MAX_UNGROUPED {
            let count = objects.iter().map(|(_, problems)| problems.len()).sum();
            let first = &objects[0].1[0].object;
            let others = pluralize(objects.len() - 1, "other object");
            let text =
                format!("{} in {first} and {others} (use --expand)", pluralize(count, "problem"));
            entries.push(ReportEntry::new(section, "", text));
            continue;
        }
        entries.extend(objects.into_iter().map(|(_, problems)| {
            let first = &problems[0];
            let object = &first.object;
            let mut text =
                first.edits.first().and_then(EditKey::message).unwrap_or(&first.text).to_owned();
            if !object.is_empty() {
                text = format!("{object}: {text}");
            }
            if problems.len() > 1 {
                text += &format!(", and {}", pluralize(problems.len() - 1, "other problem"));
            }
            ReportEntry {
                location: problems[0].location.clone(),
                ..ReportEntry::new(section, "", text)
            }
        }));
    }
    entries
}
