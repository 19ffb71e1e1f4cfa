//! Describes the next edit and its effect on other Shoots.

use cpcap_analysis::messages;
use cpcap_analysis::uses::entry_title;
use cpcap_base::model::time::Time;
use cpcap_base::source::FileId;
use cpcap_ops::retire::{Retirement, RetirementState};

use super::{MAX_NAMES, RetireReport, list_names};

impl RetireReport<'_> {
    /// Describes the next edit in the past tense, for `--write`.
    pub fn describe_edit(&self, retirement: &Retirement<'_>, file: FileId) -> String {
        let title = entry_title(retirement.entry);
        let profile = messages::describe_object(retirement.profile);
        match (self.state, self.date) {
            (RetirementState::Announce, Some(date)) => {
                let expiration = self.describe_new_expiration(date);
                format!("marked {title} in {profile} as deprecated (expires {expiration})")
            }
            (RetirementState::Announce, None) => {
                format!("marked {title} in {profile} as unusable (`usable: false`)")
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
                    messages::join_truncated(&children, MAX_NAMES, MAX_NAMES)
                )
            }
        }
    }

    /// Formats the new expiration date, together with the one that it replaces.
    pub(super) fn describe_new_expiration(&self, date: Time) -> String {
        let date = messages::format_date(date);
        match self.expires {
            Some(current) => format!("{date} instead of {}", messages::format_date(current)),
            None => date,
        }
    }

    /// Warns about failing maintenance that is not due to the next edit, or that the policy accepts.
    pub fn failing_maintenance_warning(&self) -> Option<String> {
        let mut names = self.failing_users();
        names.retain(|name| !self.failing_shoots.contains(name));
        (!names.is_empty()).then(|| {
            let version = self.name;
            let shoots = list_names(&names);
            format!("warning: maintenance fails to update {shoots} from {version}")
        })
    }

    /// Explains the exit code for a version that has no upgrade path, and no users in the input.
    pub fn unknown_users_warning(&self, plan: &Retirement<'_>) -> Option<String> {
        self.fails_for_unknown_shoots(plan).then(|| {
            format!(
                "warning: in {}, {} has no upgrade path for some Shoots. No Shoot in the input uses it, \
                 but maintenance would fail for such a Shoot once it expires", messages::describe_object(plan.profile), self.name
            )
        })
    }

    /// States the evidence for removing a version that Shoot owners may still rely on.
    pub fn unannounced_removal_warning(&self) -> Option<String> {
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

    pub fn upgrade_path_warning(&self) -> Option<String> {
        (!self.lost_upgrade_paths.is_empty()
            && self.removal.is_some()
            && self.removal_blocker().is_none())
        .then(|| {
            format!(
                "warning: removing {} leaves {} without an upgrade path: {}",
                self.name,
                messages::pluralize(self.lost_upgrade_paths.len(), "Shoot"),
                list_names(&self.lost_upgrade_paths)
            )
        })
    }

    /// Describes an unused entry.
    pub(super) fn describe_unused(&self, plan: &Retirement<'_>) -> String {
        let highest = if plan.is_highest { " It is the highest supported version." } else { "" };
        if let Some(blocker) = self.removal_blocker() {
            return format!("No Shoot in the input uses it, but {blocker}.{highest}");
        }
        let consequence = match &self.removal {
            Some(removal) if removal.accepted => "it can be removed now",
            _ => "it needs no notice period",
        };
        format!("No Shoot in the input uses it, so {consequence}.{highest}")
    }

    /// Returns the reason for withholding a removal that the API server would accept.
    pub(super) fn removal_blocker(&self) -> Option<String> {
        let is_due = self.removal.is_some() || self.children_removal.is_some();
        (is_due && !self.failing_shoots.is_empty()).then(|| {
            format!(
                "removing it would make maintenance fail for {}",
                list_names(&self.failing_shoots)
            )
        })
    }
}
