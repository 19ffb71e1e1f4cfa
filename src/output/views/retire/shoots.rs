//! Describes what maintenance does to each Shoot that uses the entry.

use super::{RetireReport, RetirementShootJson};
use crate::analysis::messages;
use crate::analysis::uses::{CONTROL_PLANE, EntryKind};
use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::ops::maintain::{VersionComponent, VersionForecast, WindowForecast};
use crate::output::{ColumnWidths, DocumentTable};

/// The maintenance forecast for a Shoot.
pub(super) enum ShootOutlook<'u> {
    /// The window, the versions that consecutive windows update to, and the kind of update.
    Moves(&'u WindowForecast<'u>, Vec<&'u str>, &'u str),
    /// The failing window and the reason.
    Fails(&'u WindowForecast<'u>, &'u str),
    Stays,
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
    pub(super) fn shoot_table(&self) -> DocumentTable {
        let mut table = DocumentTable::new(
            ["Shoot", "Pools", "Date", "Target", "Update"],
            ColumnWidths::Within,
        );
        for user in &self.shoots {
            let shoot = &user.maintenance;
            let name = qualified_name(shoot.namespace.unwrap_or_default(), shoot.name);
            table.row([name].into_iter().chain(self.shoot_row(user).cells()));
        }
        table
    }

    pub(super) fn shoot_row(&self, user: &RetirementShootJson<'_>) -> ShootRow {
        let control_plane = (user.control_plane && self.list == EntryKind::KubernetesVersion)
            .then_some(CONTROL_PLANE);
        let pools: Vec<&str> = control_plane
            .into_iter()
            .chain(user.pools.iter().copied())
            .collect();
        let (window, target, update) = match self.outlook(user) {
            ShootOutlook::Moves(window, target, update) => {
                (Some(window), Some(target.join(" → ")), update.to_owned())
            }
            ShootOutlook::Fails(window, reason) => (Some(window), None, format!("fails: {reason}")),
            ShootOutlook::Stays if self.is_version() => (None, None, "unchanged".to_owned()),
            ShootOutlook::Stays => (None, None, "manual".to_owned()),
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

    /// Finds the first maintenance window that updates a Shoot or fails.
    pub(super) fn outlook<'u>(&self, user: &'u RetirementShootJson<'_>) -> ShootOutlook<'u> {
        let is_retired = |version: &VersionForecast<'_>| {
            version.before.version == self.name
                && version.image.unwrap_or_default() == self.image
                && (version.what == VersionComponent::Kubernetes)
                    == (self.list == EntryKind::KubernetesVersion)
                && version
                    .pool
                    .is_none_or(|pool| user.pools.is_empty() || user.pools.contains(&pool))
        };
        let shoot = &user.maintenance;
        for (index, window) in shoot
            .windows
            .iter()
            .enumerate()
            .filter(|_| self.is_version())
        {
            let mut versions = window.versions.iter().filter(|version| is_retired(version));
            let Some(first) = versions.find(|version| version.after.is_some() || version.fails())
            else {
                continue;
            };
            // If the target has expired too, the following windows update the Shoot again.
            let consecutive = shoot.windows[index..]
                .iter()
                .take_while(|next| next.date == window.date);
            let updates = consecutive
                .flat_map(|next| &next.versions)
                .filter(|version| (version.what, version.pool) == (first.what, first.pool));
            let mut targets = Vec::new();
            for version in updates {
                match &version.after {
                    Some(after) => targets.push(after.version),
                    None if version.fails() => return ShootOutlook::Fails(window, &version.reason),
                    None => {}
                }
            }
            return ShootOutlook::Moves(window, targets, first.outcome.code());
        }
        ShootOutlook::Stays
    }
}
