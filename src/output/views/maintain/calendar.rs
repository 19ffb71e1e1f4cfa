//! Builds the tables below the HTML version calendar.

use std::collections::BTreeMap;

use crate::analysis::impact::format_lifecycle;
use crate::ops::maintain::{TimelineChange, VersionCalendar, VersionTimeline};
use crate::output::views::maintain::document::{describe_scope, version_cells};
use crate::output::{ColumnWidths, Document, DocumentBlock, DocumentTable};

const CHANGES: [&str; 5] = ["Component", "Version", "Change", "Before", "After"];
const MOVES: [&str; 5] = ["Date", "Component", "Version", "Target", "Applies to"];

impl VersionCalendar<'_> {
    /// Lists the classification changes and the missing upgrade paths.
    pub(crate) fn dates(&self, explain: bool) -> Document {
        let mut out = Document::default();
        self.profile.dates(explain, &mut out);
        out
    }

    /// Lists the forced updates that follow each expiration.
    pub(crate) fn moves(&self, explain: bool) -> Document {
        let mut out = Document::default();
        let mut lives: Vec<_> = self
            .lives
            .iter()
            .filter(|life| !life.targets.is_empty())
            .collect();
        if lives.is_empty() {
            return out;
        }
        lives.sort_by_key(|life| life.ends);
        out.wrapped(
            0,
            "When a version expires, maintenance force-updates the Shoots that run it. \
             Worker pools with additional container runtimes or in-place updates may get a \
             different target.",
        );
        let mut table = DocumentTable::new(MOVES, ColumnWidths::Natural);
        for life in lives {
            let [what, version] = version_cells(life.image, life.version);
            let date = life
                .ends
                .map_or_else(|| self.profile.start().to_owned(), |date| date.to_string());
            for target in &life.targets {
                let all = target.machine_types.is_empty();
                table.row([
                    date.clone(),
                    what.clone(),
                    version.clone(),
                    version_cells(None, target.version)[1].clone(),
                    describe_scope(
                        life.image,
                        &target.machine_types,
                        (all, false),
                        &target.kubernetes,
                        explain,
                    ),
                ]);
            }
        }
        out.push(DocumentBlock::Table(table));
        out
    }
}

/// The old and new lifecycle of a version.
type Row<'c, 'v> = (
    Option<&'c VersionTimeline<'v>>,
    Option<&'c VersionTimeline<'v>>,
);

/// The versions that differ between two revisions, list by list.
pub(crate) fn changes([old, new]: &[VersionCalendar<'_>; 2]) -> Document {
    let (before, after) = (old.numbered(), new.numbered());
    let others: BTreeMap<_, _> = before.iter().copied().collect();
    let is_gone =
        |(_, life): &&(_, &VersionTimeline<'_>)| life.fate == Some(TimelineChange::Removed);
    let mut rows: Vec<Row<'_, '_>> = Vec::new();
    for (key, life) in after.iter().filter(|(_, life)| life.fate.is_some()) {
        rows.push((others.get(key).copied(), Some(life)));
    }
    rows.extend(
        before
            .iter()
            .filter(is_gone)
            .map(|(_, life)| (Some(*life), None)),
    );
    let mut lists: BTreeMap<Option<&str>, usize> = BTreeMap::new();
    for life in new.lives.iter().chain(&old.lives) {
        let next = lists.len();
        lists.entry(life.image).or_insert(next);
    }
    rows.sort_by_key(|(before, after)| {
        let life = after.or(*before)?;
        lists.get(&life.image).copied()
    });
    let text = |life: Option<&VersionTimeline<'_>>| {
        life.map_or_else(
            || "not listed".to_owned(),
            |life| format_lifecycle(life.first, life.changes.iter().copied()),
        )
    };
    let mut table = DocumentTable::new(CHANGES, ColumnWidths::Natural);
    for (before, after) in rows {
        let Some(life) = after.or(before) else {
            continue;
        };
        let [what, version] = version_cells(life.image, life.version);
        let fate = life.fate.map_or("", TimelineChange::as_str).to_owned();
        table.row([what, version, fate, text(before), text(after)]);
    }
    let mut out = Document::default();
    out.push(DocumentBlock::Table(table));
    out
}
