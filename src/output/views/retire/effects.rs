//! Describes the next edit and its effect on other Shoots.

use std::collections::BTreeSet;

use super::{Fate, NAMED, RetireReport};
use crate::analysis::impact::{Impact, Kind};
use crate::analysis::messages;
use crate::analysis::uses::title;
use crate::base::model::object::qualified;
use crate::base::source::FileId;
use crate::ops::retire::{Retirement, State};

impl RetireReport<'_> {
    /// Describes the next edit in the past tense, for `--write`.
    pub(crate) fn describe_edit(&self, retirement: &Retirement<'_>, file: FileId) -> String {
        let (title, profile) = (
            title(retirement.entry),
            messages::object(retirement.profile),
        );
        match (self.state, self.date) {
            (State::Announce, Some(date)) => {
                let previous = self
                    .expires
                    .map(|date| format!(" instead of {}", messages::day(date)))
                    .unwrap_or_default();
                format!(
                    "deprecated {title} in {profile} (expires {}{previous})",
                    messages::day(date)
                )
            }
            (State::Announce, None) => format!("set `usable: false` for {title} in {profile}"),
            (State::Removable, _) => format!("removed {title} from {profile}"),
            (State::InUse | State::Wait(_), _) => {
                let children: Vec<_> = retirement
                    .children
                    .iter()
                    .filter(|child| child.file == file)
                    .map(|child| messages::object(child))
                    .collect();
                format!(
                    "removed {title} from {}",
                    messages::first(&children, NAMED, NAMED)
                )
            }
        }
    }

    /// Names the Shoots whose maintenance fails at some point of the plan.
    pub(crate) fn failing_shoots(&self) -> String {
        let failing = self
            .shoots
            .iter()
            .filter(|user| matches!(self.fate(user), Fate::Fails(..)));
        let names: BTreeSet<String> = failing
            .map(|user| {
                qualified(
                    user.maintenance.namespace.unwrap_or_default(),
                    user.maintenance.name,
                )
            })
            .chain(self.lost.iter().cloned())
            .collect();
        if names.is_empty() {
            return "any Shoot that is left without an upgrade path".to_owned();
        }
        messages::some(names.iter().map(String::as_str), NAMED)
    }

    pub(crate) fn upgrade_path_warning(&self) -> Option<String> {
        (!self.lost_upgrade_paths.is_empty() && self.removal.is_some() && self.held().is_none())
            .then(|| {
                format!(
                    "warning: removing {} leaves {} without an upgrade path: {}",
                    self.name,
                    messages::count(self.lost_upgrade_paths.len(), "Shoot"),
                    messages::some(self.lost_upgrade_paths.iter().map(String::as_str), NAMED)
                )
            })
    }

    /// Describes an unused entry.
    pub(super) fn free(&self, plan: &Retirement<'_>) -> String {
        let highest = if plan.is_highest {
            " It is the highest supported version."
        } else {
            ""
        };
        if let Some(lost) = self.held() {
            return format!("No Shoot in the input uses it, but {lost}.{highest}");
        }
        let so = match &self.removal {
            Some(removal) if removal.accepted => "it can be removed now",
            _ => "it needs no notice period",
        };
        format!("No Shoot in the input uses it, so {so}.{highest}")
    }

    /// Returns the reason for withholding a removal that the API server would accept.
    pub(crate) fn held(&self) -> Option<String> {
        let is_due = self.removal.is_some() || self.children_removal.is_some();
        (is_due && !self.lost.is_empty()).then(|| {
            format!(
                "removing it would make maintenance fail for {}",
                messages::some(self.lost.iter().map(String::as_str), NAMED)
            )
        })
    }

    /// Whether the next edit affects more than the entry itself.
    pub(super) fn changes_others(&self, plan: &Retirement<'_>) -> bool {
        let objects = plan.diff.into_iter().flat_map(|diff| &diff.objects);
        let is_own = |impact: &Impact<'_>| {
            let entry = impact.entry.as_ref();
            matches!(impact.kind(), Kind::Removed | Kind::Classification)
                && entry.is_some_and(|entry| (entry.of, &*entry.name) == (self.image, self.name))
        };
        objects
            .flat_map(|object| &object.impacts)
            .any(|impact| !is_own(impact))
    }

    /// Whether maintenance fails at any point of the plan.
    pub(super) fn fails(&self, plan: &Retirement<'_>) -> bool {
        self.shoots
            .iter()
            .any(|user| matches!(self.fate(user), Fate::Fails(..)))
            || self.strands_all()
            || plan.fails().next().is_some()
    }

    /// Whether the version has no upgrade path and no known Shoots.
    pub(super) fn strands_all(&self) -> bool {
        matches!(self.state, State::Announce | State::Wait(_))
            && self.users().is_empty()
            && !self.stuck.is_empty()
    }
}

/// Returns the Shoots on other versions whose maintenance fails after the next edit.
pub(super) fn lost(plan: &Retirement<'_>) -> Vec<String> {
    let pools = plan.fails().flat_map(|impact| &impact.pools);
    let names: BTreeSet<String> = pools
        .map(|pool| qualified(pool.namespace, pool.shoot))
        .collect();
    names.into_iter().collect()
}
