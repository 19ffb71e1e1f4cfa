//! Describes the next edit and its effect on other Shoots.

use std::collections::BTreeSet;

use super::{NAMED, RetireReport, ShootOutlook};
use crate::analysis::impact::{Impact, ImpactKind};
use crate::analysis::messages;
use crate::analysis::uses::entry_title;
use crate::base::model::object::qualified_name;
use crate::base::source::FileId;
use crate::ops::retire::{Retirement, RetirementState};

impl RetireReport<'_> {
    /// Describes the next edit in the past tense, for `--write`.
    pub(crate) fn describe_edit(&self, retirement: &Retirement<'_>, file: FileId) -> String {
        let (title, profile) = (
            entry_title(retirement.entry),
            messages::describe_object(retirement.profile),
        );
        match (self.state, self.date) {
            (RetirementState::Announce, Some(date)) => {
                let previous = self
                    .expires
                    .map(|date| format!(" instead of {}", messages::format_date(date)))
                    .unwrap_or_default();
                format!(
                    "deprecated {title} in {profile} (expires {}{previous})",
                    messages::format_date(date)
                )
            }
            (RetirementState::Announce, None) => {
                format!("set `usable: false` for {title} in {profile}")
            }
            (RetirementState::Removable, _) => format!("removed {title} from {profile}"),
            (RetirementState::InUse | RetirementState::Wait(_), _) => {
                let children: Vec<_> = retirement
                    .children
                    .iter()
                    .filter(|child| child.file == file)
                    .map(|child| messages::describe_object(child))
                    .collect();
                format!(
                    "removed {title} from {}",
                    messages::join_truncated(&children, NAMED, NAMED)
                )
            }
        }
    }

    /// Names the Shoots whose maintenance fails at some point of the plan.
    pub(crate) fn failing_shoots(&self) -> String {
        let failing = self
            .shoots
            .iter()
            .filter(|user| matches!(self.outlook(user), ShootOutlook::Fails(..)));
        let names: BTreeSet<String> = failing
            .map(|user| {
                qualified_name(
                    user.maintenance.namespace.unwrap_or_default(),
                    user.maintenance.name,
                )
            })
            .chain(self.lost.iter().cloned())
            .collect();
        if names.is_empty() {
            return "any Shoot that is left without an upgrade path".to_owned();
        }
        messages::quoted_short_list(names.iter().map(String::as_str), NAMED)
    }

    /// States the evidence for removing a version that Shoot owners may still rely on.
    pub(crate) fn unannounced_removal_warning(&self) -> Option<String> {
        let evidence = match self.profile_shoots {
            0 => "no Shoot in the input uses this profile".to_owned(),
            1 => "the profile's only Shoot in the input does not use it".to_owned(),
            count => format!("none of the profile's {count} Shoots in the input uses it"),
        };
        (self.is_unannounced_removal && self.removal_blocker().is_none()).then(|| {
            format!(
                "warning: {} is still {} in `{}`, and the edit removes it without notice because \
                 {evidence}; pass any other Shoots with --stored, or use --notice to deprecate it",
                self.name,
                match self.classification {
                    Some("preview") => "in preview",
                    _ => "supported",
                },
                self.profile.name
            )
        })
    }

    pub(crate) fn upgrade_path_warning(&self) -> Option<String> {
        (!self.lost_upgrade_paths.is_empty()
            && self.removal.is_some()
            && self.removal_blocker().is_none())
        .then(|| {
            format!(
                "warning: removing {} leaves {} without an upgrade path: {}",
                self.name,
                messages::pluralize(self.lost_upgrade_paths.len(), "Shoot"),
                messages::quoted_short_list(
                    self.lost_upgrade_paths.iter().map(String::as_str),
                    NAMED
                )
            )
        })
    }

    /// Describes an unused entry.
    pub(super) fn describe_unused(&self, plan: &Retirement<'_>) -> String {
        let highest = if plan.is_highest {
            " It is the highest supported version."
        } else {
            ""
        };
        if let Some(lost) = self.removal_blocker() {
            return format!("No Shoot in the input uses it, but {lost}.{highest}");
        }
        let so = match &self.removal {
            Some(removal) if removal.accepted => "it can be removed now",
            _ => "it needs no notice period",
        };
        format!("No Shoot in the input uses it, so {so}.{highest}")
    }

    /// Returns the reason for withholding a removal that the API server would accept.
    pub(crate) fn removal_blocker(&self) -> Option<String> {
        let is_due = self.removal.is_some() || self.children_removal.is_some();
        (is_due && !self.lost.is_empty()).then(|| {
            format!(
                "removing it would make maintenance fail for {}",
                messages::quoted_short_list(self.lost.iter().map(String::as_str), NAMED)
            )
        })
    }

    /// Whether the next edit affects more than the entry itself.
    pub(super) fn changes_others(&self, plan: &Retirement<'_>) -> bool {
        let objects = plan.diff.into_iter().flat_map(|diff| &diff.objects);
        let is_own = |impact: &Impact<'_>| {
            let entry = impact.entry.as_ref();
            matches!(
                impact.kind(),
                ImpactKind::Removed | ImpactKind::Classification
            ) && entry.is_some_and(|entry| (entry.of, &*entry.name) == (self.image, self.name))
        };
        objects
            .flat_map(|object| &object.impacts)
            .any(|impact| !is_own(impact))
    }

    /// Whether maintenance fails at any point of the plan.
    pub(super) fn fails(&self, plan: &Retirement<'_>) -> bool {
        self.shoots
            .iter()
            .any(|user| matches!(self.outlook(user), ShootOutlook::Fails(..)))
            || self.strands_all()
            || !self.lost.is_empty()
            || plan.fails().next().is_some()
    }

    /// Whether the version has no upgrade path and no known Shoots.
    pub(super) fn strands_all(&self) -> bool {
        matches!(
            self.state,
            RetirementState::Announce | RetirementState::Wait(_)
        ) && self.users().is_empty()
            && !self.stuck.is_empty()
    }
}
