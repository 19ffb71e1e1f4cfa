//! Builds the tables below the HTML version calendar.

use std::collections::HashMap;

use cpcap_base::sort::StableSort as _;
use cpcap_compare::impact::format_lifecycle;
use cpcap_ops::maintain::{TimelineChange, VersionCalendar, VersionTimeline};

use crate::views::maintain::document::{describe_scope, start_label, version_cells, write_dates};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

const CHANGES: [&str; 5] = ["Component", "Version", "Change", "Before", "After"];
const FORCED_UPDATES: [&str; 5] = ["Date", "Component", "Version", "Target", "Applies to"];

/// Lists the classification changes and the missing upgrade paths.
pub(crate) fn render_dates(calendar: &VersionCalendar<'_>, explain: bool) -> Document {
    let mut out = Document::default();
    write_dates(&calendar.profile, explain, &mut out);
    out
}

/// Lists the forced updates that follow each expiration.
pub(crate) fn render_forced_updates(calendar: &VersionCalendar<'_>, explain: bool) -> Document {
    let mut out = Document::default();
    let mut timelines: Vec<_> =
        calendar.timelines.iter().filter(|timeline| !timeline.targets.is_empty()).collect();
    if timelines.is_empty() {
        return out;
    }
    timelines.stable_sort_by_key(|timeline| timeline.expiration);
    out.wrapped(
        0,
        "When a version expires, maintenance force-updates the Shoots that run it. \
         Worker pools with additional container runtimes or in-place updates may get a \
         different target.",
    );
    let mut table = DocumentTable::new(FORCED_UPDATES, ColumnWidths::Natural);
    for timeline in timelines {
        let [component, version] = version_cells(timeline.image, timeline.version);
        let date = timeline
            .expiration
            .map_or_else(|| start_label(&calendar.profile).to_owned(), |date| date.to_string());
        for target in &timeline.targets {
            let is_for_all = target.machine_types.is_empty();
            table.row([
                date.clone(),
                component.clone(),
                version.clone(),
                version_cells(None, target.version)[1].clone(),
                describe_scope(
                    timeline.image,
                    &target.machine_types,
                    (is_for_all, false),
                    &target.kubernetes,
                    explain,
                ),
            ]);
        }
    }
    out.push(DocumentBlock::Table(table));
    out
}

/// The old and new lifecycle of a version.
type Row<'c, 'v> = (Option<&'c VersionTimeline<'v>>, Option<&'c VersionTimeline<'v>>);

/// The versions that differ between two revisions, list by list.
pub(crate) fn render_calendar_changes([old, new]: &[VersionCalendar<'_>; 2]) -> Document {
    let before = old.keyed_timelines();
    let after = new.keyed_timelines();
    let others: HashMap<_, _> = before.iter().copied().collect();
    let is_removed = |(_, timeline): &&(_, &VersionTimeline<'_>)| {
        timeline.difference == Some(TimelineChange::Removed)
    };
    let mut rows: Vec<Row<'_, '_>> = Vec::new();
    for (key, timeline) in after.iter().filter(|(_, timeline)| timeline.difference.is_some()) {
        rows.push((others.get(key).copied(), Some(timeline)));
    }
    rows.extend(before.iter().filter(is_removed).map(|(_, timeline)| (Some(*timeline), None)));
    let mut lists: HashMap<Option<&str>, usize> = HashMap::new();
    for timeline in new.timelines.iter().chain(&old.timelines) {
        let next = lists.len();
        lists.entry(timeline.image).or_insert(next);
    }
    rows.stable_sort_by_key(|(before, after)| {
        let timeline = after.or(*before)?;
        lists.get(&timeline.image).copied()
    });
    let text = |timeline: Option<&VersionTimeline<'_>>| {
        timeline.map_or_else(
            || "not listed".to_owned(),
            |timeline| format_lifecycle(timeline.first, timeline.changes.iter().copied()),
        )
    };
    let mut table = DocumentTable::new(CHANGES, ColumnWidths::Natural);
    for (before, after) in rows {
        let Some(timeline) = after.or(before) else {
            continue;
        };
        let [component, version] = version_cells(timeline.image, timeline.version);
        let change = timeline.difference.map_or("", TimelineChange::as_str).to_owned();
        table.row([component, version, change, text(before), text(after)]);
    }
    let mut out = Document::default();
    out.push(DocumentBlock::Table(table));
    out
}
