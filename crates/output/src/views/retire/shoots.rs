//! Describes what maintenance does to each Shoot that uses the entry.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages;
use cpcap_analysis::uses::{CONTROL_PLANE, EntryKey, EntryKind};
use cpcap_base::model::time::Time;
use cpcap_ops::retire::ShootOutlook;

use super::{RetireReport, RetirementShootJson};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// Longer lists of Shoots are grouped.
const MAX_ROWS: usize = 8;
/// The number of Shoots that a group names.
const EXAMPLES: usize = 2;

/// How a plan lists its Shoots.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShootListing {
    Omitted,
    Grouped,
    Expanded,
}

/// When maintenance updates a Shoot, or fails to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum UpdateWindow {
    Next,
    After(Time),
    Never,
}

/// A Shoot's row in a table.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ShootRow {
    pub pools: String,
    pub window: UpdateWindow,
    pub target: Option<String>,
    pub update: String,
}

impl ShootRow {
    /// The row of a Shoot whose maintenance cannot be simulated.
    pub(crate) fn unknown() -> Self {
        Self {
            pools: String::new(),
            window: UpdateWindow::Never,
            target: None,
            update: "unknown".to_owned(),
        }
    }

    /// Returns the columns Pools, Date, Target and Update.
    pub(crate) fn cells(&self) -> [String; 4] {
        let date = match self.window {
            UpdateWindow::Next => "next window".to_owned(),
            UpdateWindow::After(date) => format!("after {}", messages::format_date(date)),
            UpdateWindow::Never => "—".to_owned(),
        };
        let target = self.target.as_deref().unwrap_or("—").to_owned();
        [self.pools.clone(), date, target, self.update.clone()]
    }
}

impl RetireReport<'_> {
    pub(super) fn shoot_rows(&self) -> Vec<(String, ShootRow)> {
        self.shoots
            .iter()
            .map(|user| (user.maintenance.qualified_name(), self.shoot_row(user)))
            .collect()
    }

    pub(super) fn outlook<'u>(&self, user: &'u RetirementShootJson<'_>) -> ShootOutlook<'u> {
        let entry = EntryKey { what: self.list, image: self.image, name: self.name };
        ShootOutlook::new(entry, user.pools, &user.maintenance)
    }

    /// Names the Shoots that use the entry and whose maintenance fails.
    pub(super) fn failing_users(&self) -> Vec<String> {
        let failing =
            self.shoots.iter().filter(|user| matches!(self.outlook(user), ShootOutlook::Fails(..)));
        failing.map(|user| user.maintenance.qualified_name()).collect()
    }

    pub(super) fn shoot_row(&self, user: &RetirementShootJson<'_>) -> ShootRow {
        let control_plane = (user.control_plane && self.list == EntryKind::KubernetesVersion)
            .then_some(CONTROL_PLANE);
        let pools: Vec<&str> =
            control_plane.into_iter().chain(user.pools.iter().copied()).collect();
        let (window, target, update) = match self.outlook(user) {
            ShootOutlook::Updated(window, targets, outcome) => {
                (Some(window), Some(targets.join(" → ")), outcome.code().to_owned())
            }
            ShootOutlook::Fails(window, reason) => (Some(window), None, format!("fails: {reason}")),
            ShootOutlook::Unchanged if self.is_version() => (None, None, "unchanged".to_owned()),
            ShootOutlook::Unchanged => (None, None, "manual".to_owned()),
        };
        ShootRow {
            pools: pools.join(", "),
            window: window.map_or(UpdateWindow::Never, |window| {
                window.date.map_or(UpdateWindow::Next, UpdateWindow::After)
            }),
            target,
            update,
        }
    }
}

/// Writes one row per Shoot or, for a long list, one per date and target.
pub(super) fn write_shoots(rows: &[(String, ShootRow)], listing: ShootListing, out: &mut Document) {
    if rows.is_empty() || listing == ShootListing::Omitted {
        return;
    }
    if rows.len() <= MAX_ROWS || listing == ShootListing::Expanded {
        let mut table = DocumentTable::new(
            ["Shoot", "Pools", "Date", "Target", "Update"],
            ColumnWidths::Within,
        );
        for (name, row) in rows {
            table.row([name.clone()].into_iter().chain(row.cells()));
        }
        out.push(DocumentBlock::Table(table));
        return;
    }
    let mut groups: BTreeMap<_, BTreeSet<&String>> = BTreeMap::new();
    for (name, row) in rows {
        let [_, cells @ ..] = row.cells();
        groups.entry((row.window, cells)).or_default().insert(name);
    }
    let mut table =
        DocumentTable::new(["Date", "Target", "Update", "Shoots"], ColumnWidths::Within);
    for ((_, cells), names) in groups {
        table.row(cells.into_iter().chain([messages::join_truncated(
            names,
            EXAMPLES,
            EXAMPLES + 1,
        )]));
    }
    out.push(DocumentBlock::Table(table));
    out.remark(|out| out.wrapped(0, "Use --expand to list every Shoot."));
}
