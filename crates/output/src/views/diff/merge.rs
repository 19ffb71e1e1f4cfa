//! Merges the entries that stand for the same edit in several objects or landscapes.

use std::collections::HashMap;

use cpcap_analysis::messages::join_with_and;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::verdict::{Category, EditKey, Timeline};

use super::affected::AffectedShoot;
use super::condense::condense_entries;
use super::entry::{AFFECTS, EntrySubject, REGIONS};
use super::messages::{MAX_NAMES, name_list};
use super::siblings::collect_distinct;
use super::{EntryDetail, ReportEntry};

/// The details that are about the whole entry, and stay at its end.
const CLOSING_LABELS: [&str; 4] = ["help", "rule", "risk", "accepted"];
/// A merged entry takes further lines with one label only up to this number.
const MAX_LINES_PER_LABEL: usize = 2;

/// Lists each edit once, and adds the landscapes to the headings. `landscapes` are all that were
/// checked.
pub(crate) fn merge_entries(
    entries: Vec<ReportEntry>,
    timeline: &Timeline,
    landscapes: &[String],
    expand: bool,
) -> Vec<ReportEntry> {
    let keyed = entries.into_iter().enumerate().map(|(index, entry)| {
        let has_name = entry.subject.is_some() || entry.object.is_empty();
        let position = (expand || entry.edits.is_empty() || !has_name).then_some(index);
        ((entry.section, entry.edits.clone(), position), entry)
    });
    let entries =
        group_by_key(keyed).into_iter().map(|(_, entries)| merge_group(entries, landscapes));
    if expand { entries.collect() } else { condense_entries(entries.collect(), timeline) }
}

/// `entries` is not empty.
fn merge_group(mut entries: Vec<ReportEntry>, landscapes: &[String]) -> ReportEntry {
    let heading = describe_scope(&entries, landscapes);
    let spans_landscapes = entries.iter().any(|entry| entry.landscape != entries[0].landscape);
    let is_shared_step =
        entries.len() > 1 && matches!(entries[0].edits[..], [EditKey::NodeStep(_)]);
    for entry in &mut entries {
        // Unlike a cause, an entry can have several locations.
        if is_shared_step && let Some(cause) = entry.details.first_mut() {
            entry.location = std::mem::take(&mut cause.location);
        }
        if spans_landscapes {
            for shoot in &mut entry.affected {
                shoot.landscape.clone_from(&entry.landscape);
            }
        }
    }
    let similar = merge_similar(&mut entries, landscapes);
    let others = entries.split_off(1);
    let mut merged = entries.swap_remove(0);
    merged.object = heading;
    merged.similar = similar;
    if !others.is_empty() {
        absorb_entries(&mut merged, others);
    }
    merged
}

/// Takes the further occurrences from `entries`. One that several landscapes share counts once.
fn merge_similar(entries: &mut [ReportEntry], landscapes: &[String]) -> Vec<ReportEntry> {
    let similar = entries.iter_mut().flat_map(|entry| std::mem::take(&mut entry.similar));
    let keyed = similar.map(|entry| ((entry.object.clone(), entry.line()), entry));
    let merge = |(_, mut copies): (_, Vec<ReportEntry>)| ReportEntry {
        object: describe_scope(&copies, landscapes),
        ..copies.swap_remove(0)
    };
    group_by_key(keyed).into_iter().map(merge).collect()
}

fn absorb_entries(merged: &mut ReportEntry, others: Vec<ReportEntry>) {
    let has_common_text = merged.merged_text.is_some();
    // The flavors of an addition are worth keeping if all profiles agree on them.
    let keeps_text = matches!(merged.edits.first(), Some(EditKey::Change(_)))
        && others.iter().all(|other| other.text == merged.text);
    if let Some(text) = merged.merged_text.take()
        && !keeps_text
    {
        merged.text = text;
    }
    let mut locations = vec![merged.location.clone()];
    for other in others {
        locations.push(other.location);
        let effect = (!has_common_text
            && other.text != merged.text
            && other.merged_text.as_ref() != Some(&merged.text))
        .then(|| EntryDetail { label: "also", ..EntryDetail::from(other.text) });
        for detail in effect.into_iter().chain(other.details) {
            absorb_detail(&mut merged.details, detail);
        }
        merged.affected.extend(other.affected);
        merged.regions.extend(other.regions);
    }
    locations.retain(|location| !location.is_empty());
    let mut locations = collect_distinct(locations.into_iter()).into_iter();
    merged.location = locations.next().unwrap_or_default();
    merged.other_locations = locations.collect();
    merged.affected = unite_shoots(std::mem::take(&mut merged.affected));
    merged.regions = collect_distinct(std::mem::take(&mut merged.regions).into_iter());
    let regions = Some(name_list(&merged.regions, "region", false));
    for (label, text) in [(AFFECTS, merged.describe_affected(false)), (REGIONS, regions)] {
        let detail = merged.details.iter_mut().find(|detail| detail.label == label);
        if let (Some(detail), Some(text)) = (detail, text) {
            detail.text = text;
        }
    }
}

/// Adds a line that says something new. Related locations stay those of the first object.
fn absorb_detail(details: &mut Vec<EntryDetail>, detail: EntryDetail) {
    let limit = match detail.label {
        "" => 0,
        AFFECTS | REGIONS | "help" => 1,
        _ => MAX_LINES_PER_LABEL,
    };
    let alike = || details.iter().filter(|known| known.label == detail.label);
    if alike().count() >= limit || alike().any(|known| known.text == detail.text) {
        return;
    }
    let last_alike = details.iter().rposition(|known| known.label == detail.label);
    let is_closing =
        |known: &EntryDetail| CLOSING_LABELS.contains(&known.label) || known.label == AFFECTS;
    let position =
        last_alike.map(|position| position + 1).or_else(|| details.iter().position(is_closing));
    details.insert(position.unwrap_or(details.len()), detail);
}

/// Lists each Shoot once, with the landscapes in order of first appearance.
fn unite_shoots(shoots: Vec<AffectedShoot>) -> Vec<AffectedShoot> {
    let mut united = Vec::<AffectedShoot>::new();
    let mut positions = HashMap::new();
    for shoot in shoots {
        let key = (shoot.landscape.clone(), shoot.name.clone());
        let position = *positions.entry(key).or_insert(united.len());
        match united.get_mut(position) {
            Some(known) => {
                known.pools = collect_distinct(
                    std::mem::take(&mut known.pools).into_iter().chain(shoot.pools),
                );
            }
            None => united.push(shoot),
        }
    }
    united
}

/// Returns `CloudProfiles aws and gcp, in live and canary; CloudProfile aws, in dev`.
fn describe_scope(entries: &[ReportEntry], landscapes: &[String]) -> String {
    let by_landscape = entries.iter().map(|entry| {
        let is_named = landscapes.len() > 1 && !entry.is_about_file;
        let landscape = if is_named { entry.landscape.as_deref() } else { None };
        (landscape, entry)
    });
    // The affected Shoots already say in which landscapes it matters.
    let all_objects = (entries[0].is_problem() || entries[0].section == Category::Nodes)
        .then(|| describe_objects(&Vec::from_iter(entries)));
    let by_objects = group_by_key(by_landscape).into_iter().map(|(landscape, entries)| {
        let objects = all_objects.clone();
        (objects.unwrap_or_else(|| describe_objects(&entries)), landscape)
    });
    let scopes = group_by_key(by_objects).into_iter().map(|(objects, names)| {
        let names: Vec<&str> = names.into_iter().flatten().collect();
        let names = match names.len() {
            0 => return objects,
            count if count == landscapes.len() => "all landscapes".to_owned(),
            _ => join_with_and(&names),
        };
        match objects.as_str() {
            "" => format!("In {names}"),
            objects => format!("{objects}, in {names}"),
        }
    });
    scopes.collect::<Vec<_>>().join("; ")
}

fn describe_objects(entries: &[&ReportEntry]) -> String {
    let headings = collect_distinct(entries.iter().map(|entry| &entry.object));
    if let [heading] = headings[..] {
        return heading.clone();
    }
    let mut subjects = collect_distinct(entries.iter().filter_map(|entry| entry.subject.as_ref()));
    subjects.stable_sort_by(|first, second| compare_naturally(&first.name, &second.name));
    let kinds = group_by_key(subjects.into_iter().map(|EntrySubject { kind, name }| (kind, name)));
    let kinds = kinds.iter().map(|(kind, names)| match names.len() {
        1 => format!("{kind} {}", names[0]),
        2..=MAX_NAMES => format!("{kind}s {}", join_with_and(names)),
        _ => name_list(names, kind, false),
    });
    kinds.collect::<Vec<_>>().join(", ")
}
