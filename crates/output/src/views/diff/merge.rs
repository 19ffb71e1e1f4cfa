//! Merges the entries that stand for the same edit in several objects or landscapes.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages::join_with_and;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::verdict::{Category, EditKey, Timeline};

use super::affected::AffectedShoot;
use super::condense::condense_entries;
use super::entry::{EntryOwner, EntrySubject};
use super::messages::{MAX_NAMES, name_list};
use super::siblings::collect_distinct;
use super::{DetailLabel, EntryDetail, ReportEntry};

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
        let has_namesake =
            entry.subject.as_ref().is_some_and(|subject| subject.definition.is_some());
        let position = (expand || entry.edits.is_empty() || has_namesake).then_some(index);
        ((entry.section, entry.edits.clone(), position), entry)
    });
    let entries =
        group_by_key(keyed).into_iter().map(|(_, entries)| merge_group(entries, landscapes));
    if expand { entries.collect() } else { condense_entries(entries.collect(), timeline) }
}

/// `entries` is not empty.
fn merge_group(mut entries: Vec<ReportEntry>, landscapes: &[String]) -> ReportEntry {
    let owners = list_owners(&entries, landscapes);
    let heading = describe_owners(&owners, &entries, landscapes);
    let spans_landscapes = entries.iter().any(|entry| entry.landscape != entries[0].landscape);
    let is_shared_step =
        entries.len() > 1 && matches!(entries[0].edits[..], [EditKey::NodeStep(_)]);
    for entry in &mut entries {
        // Unlike a cause, an entry can have several locations.
        if is_shared_step && let Some(cause) = entry.details.first_mut() {
            entry.location = cause.location.take();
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
    merged.owners = owners;
    merged.similar = similar;
    if !others.is_empty() {
        absorb_entries(&mut merged, others);
    }
    merged
}

/// Takes the further occurrences from `entries`. One that several landscapes share counts once.
fn merge_similar(entries: &mut [ReportEntry], landscapes: &[String]) -> Vec<ReportEntry> {
    let similar = entries.iter_mut().flat_map(|entry| std::mem::take(&mut entry.similar));
    let keyed = similar
        .map(|entry| ((entry.subject.clone(), entry.edits.clone(), entry.location.clone()), entry));
    let mut merged = Vec::new();
    for (_, mut copies) in group_by_key(keyed) {
        let owners = list_owners(&copies, landscapes);
        let object = describe_owners(&owners, &copies, landscapes);
        merged.push(ReportEntry { object, owners, ..copies.swap_remove(0) });
    }
    merged
}

fn absorb_entries(merged: &mut ReportEntry, others: Vec<ReportEntry>) {
    let has_common_text = merged.merged_text.is_some();
    // The flavors of an addition are worth keeping if all profiles agree on them.
    let keeps_text = merged.added_flavors.is_some()
        && others.iter().all(|other| other.added_flavors == merged.added_flavors);
    if let Some(text) = merged.merged_text.take()
        && !keeps_text
    {
        merged.text = text;
    }
    let mut locations = Vec::from_iter(merged.location.take());
    for other in others {
        locations.extend(other.location);
        if !has_common_text && other.merged_text.is_none() {
            absorb_detail(merged, EntryDetail::new(DetailLabel::Also, other.text));
        }
        for detail in other.details {
            absorb_detail(merged, detail);
        }
        merged.affected.extend(other.affected);
        merged.regions.extend(other.regions);
    }
    let mut locations = collect_distinct(locations.into_iter()).into_iter();
    merged.location = locations.next();
    merged.other_locations = locations.collect();
    merged.affected = unite_shoots(std::mem::take(&mut merged.affected));
    merged.regions = collect_distinct(std::mem::take(&mut merged.regions).into_iter());
    let regions = Some(name_list(&merged.regions, "region", false));
    let affected = merged.describe_affected(false);
    for (label, text) in [(DetailLabel::Affects, affected), (DetailLabel::Regions, regions)] {
        let detail = merged.details.iter_mut().find(|detail| detail.label == Some(label));
        if let (Some(detail), Some(text)) = (detail, text) {
            detail.text = text;
        }
    }
}

/// Adds a line, unless the entry prints it already. Related locations stay those of the first object.
fn absorb_detail(entry: &mut ReportEntry, detail: EntryDetail) {
    let limit = match detail.label {
        None => 0,
        Some(DetailLabel::Affects | DetailLabel::Regions | DetailLabel::Help) => 1,
        Some(_) => MAX_LINES_PER_LABEL,
    };
    let details = &mut entry.details;
    let alike = || details.iter().filter(|known| known.label == detail.label);
    let is_printed = entry.text == detail.text || alike().any(|known| known.text == detail.text);
    if is_printed || alike().count() >= limit {
        return;
    }
    let last_alike = details.iter().rposition(|known| known.label == detail.label);
    let is_closing = |known: &EntryDetail| known.label.is_some_and(DetailLabel::is_closing);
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

fn list_owners(entries: &[ReportEntry], landscapes: &[String]) -> Vec<EntryOwner> {
    collect_distinct(entries.iter().map(|entry| {
        let is_named = landscapes.len() > 1 && !entry.is_about_file;
        let landscape = if is_named { entry.landscape.clone() } else { None };
        (landscape, entry.subject.clone())
    }))
}

/// Returns `CloudProfiles aws and gcp, in live and canary; CloudProfile aws, in dev`. `owners` are
/// those of `entries`.
fn describe_owners(
    owners: &[EntryOwner],
    entries: &[ReportEntry],
    landscapes: &[String],
) -> String {
    // The affected Shoots already say in which landscapes it matters.
    let is_combined = entries[0].is_problem() || entries[0].section == Category::Nodes;
    let by_landscape = owners.iter().map(|(landscape, subject)| (landscape.as_deref(), subject));
    let by_subjects = group_by_key(by_landscape).into_iter().map(|(landscape, mut subjects)| {
        if is_combined {
            subjects = owners.iter().map(|(_, subject)| subject).collect();
        }
        (subjects.into_iter().flatten().collect::<BTreeSet<_>>(), landscape)
    });
    let scopes = group_by_key(by_subjects).into_iter().map(|(subjects, names)| {
        let objects = describe_subjects(&subjects, entries);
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

/// A single subject keeps the heading of its entry.
fn describe_subjects(subjects: &BTreeSet<&EntrySubject>, entries: &[ReportEntry]) -> String {
    let mut entries = entries.iter();
    if subjects.len() <= 1
        && let Some(entry) =
            entries.find(|entry| entry.subject.as_ref() == subjects.first().copied())
    {
        return entry.object.clone();
    }
    let mut names = collect_distinct(subjects.iter().map(|subject| (&subject.kind, &subject.name)));
    names.stable_sort_by(|(_, first), (_, second)| compare_naturally(first, second));
    let kinds = group_by_key(names);
    let kinds = kinds.iter().map(|(kind, names)| match names.len() {
        1 => format!("{kind} {}", names[0]),
        2..=MAX_NAMES => format!("{kind}s {}", join_with_and(names)),
        _ => name_list(names, kind, false),
    });
    kinds.collect::<Vec<_>>().join(", ")
}
