//! Describes the remaining steps of a retirement.

use cpcap_analysis::messages::{self, pluralize};
use cpcap_analysis::uses::{self, EntryKind};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_ops::retire::{Retirement, RetirementState, ShootOutlook};

use super::{ADD_VERSION, RetireReport, RetirementAction, RetirementStep, list_names};
use crate::views::maintain::describe_missing_scope;

/// How the steps refer to the entry and its profile.
pub(super) struct StepSubject {
    title: String,
    profile: String,
}

impl StepSubject {
    pub(super) fn new(plan: &Retirement<'_>) -> Self {
        Self {
            title: uses::entry_title(plan.entry),
            profile: messages::describe_object(plan.profile),
        }
    }

    /// The subject of steps that several plans share.
    pub(super) fn shared(kind: EntryKind) -> Self {
        let title =
            if kind == EntryKind::MachineType { "each machine type" } else { "each version" };
        Self { title: title.to_owned(), profile: "its profile".to_owned() }
    }
}

impl RetireReport<'_> {
    /// Returns the remaining steps.
    pub(super) fn list_steps(
        &self,
        plan: &Retirement<'_>,
        subject: &StepSubject,
    ) -> Vec<RetirementStep> {
        let mut steps = Vec::new();
        let mut add = |code, date, text| steps.push(RetirementStep { code, date, text });
        if self.state == RetirementState::Announce {
            add(RetirementAction::Announce, None, self.describe_deprecation(plan, subject));
        }
        let has_users = self.user_count() > 0;
        if self.is_version() && plan.is_before_expiration() {
            let mut text = self.describe_notice_period(plan);
            if let Some(until) = self.until.filter(|until| Some(*until) > self.date) {
                text = format!("{text} {}", describe_extension(until));
            }
            add(RetirementAction::Wait, self.date, text);
        } else if has_users && self.state != RetirementState::Removable {
            let (date, text) = self.describe_remaining_updates();
            add(RetirementAction::Move, date, text);
        }
        let end = plan.notice_end();
        let after =
            end.map_or_else(String::new, |end| format!("after {}, ", messages::format_date(end)));
        let now = match self.removal_blocker() {
            Some(_) => format!("First {ADD_VERSION}. Then"),
            None => "Now".to_owned(),
        };
        if !plan.children.is_empty() && self.is_version() {
            let when = match &self.children_removal {
                Some(_) => now.clone(),
                None => format!("Then, {after}when none of their Shoots uses it"),
            };
            add(RetirementAction::Children, end, self.describe_children_removal(plan, &when));
        }
        let when = match self.state {
            RetirementState::Removable => now,
            _ if steps.is_empty() => match end {
                Some(end) => format!("After {}, once it is unused", messages::format_date(end)),
                None => "Once it is unused".to_owned(),
            },
            _ => format!("Finally, {after}once it is unused"),
        };
        steps.push(RetirementStep {
            code: RetirementAction::Remove,
            date: end,
            text: self.describe_removal(plan, subject, &when),
        });
        steps
    }

    /// Continues the name of the entry, for the first line.
    pub(super) fn describe_next_step(&self) -> String {
        match (self.state, self.date) {
            (RetirementState::Announce, Some(date)) => {
                format!("would be set to expire on {}", date.date())
            }
            (RetirementState::Announce, None) => "would become unusable for new pools".to_owned(),
            (RetirementState::Wait(date), _) => {
                format!("is kept until it expires on {}", date.date())
            }
            (RetirementState::Removable, _) if self.removal_blocker().is_none() => {
                "would be removed".to_owned()
            }
            (RetirementState::InUse | RetirementState::Removable, _) => {
                "cannot be removed yet".to_owned()
            }
        }
    }

    fn describe_deprecation(&self, plan: &Retirement<'_>, subject: &StepSubject) -> String {
        let StepSubject { title, profile } = subject;
        let write = self.mention_write(RetirementAction::Announce);
        let Some(date) = self.date else {
            return format!(
                "Now: set `usable: false` for {title} in {profile}, so that new worker pools \
                 cannot use it.{write}"
            );
        };
        let action = match plan.classification {
            _ if self.is_override => format!("set {title} in {profile} to"),
            Some(CurrentClassification::Known(Classification::Deprecated)) => {
                format!("set {title} in {profile} to")
            }
            _ => format!("deprecate {title} in {profile} and set it to"),
        };
        let expiration = self.describe_new_expiration(date);
        format!("Now: {action} expire on {expiration}.{write}")
    }

    fn describe_children_removal(&self, plan: &Retirement<'_>, when: &str) -> String {
        let children = plan.children.iter().copied();
        let names: Vec<String> = children.map(messages::describe_object).collect();
        let write = if plan.children.iter().any(|child| child.source.is_stored()) {
            " Those without a manifest must be edited in the cluster."
        } else {
            self.mention_write(RetirementAction::Children)
        };
        format!(
            "{when}: remove it from {}. Otherwise the API server rejects the next step.{write}",
            messages::join_with_and(&names)
        )
    }

    fn describe_removal(&self, plan: &Retirement<'_>, subject: &StepSubject, when: &str) -> String {
        let StepSubject { title, profile } = subject;
        let write = self.mention_write(RetirementAction::Remove);
        let scope = match plan.entry.what {
            EntryKind::ImageVersion => ", including any `providerConfig` entry",
            _ => "",
        };
        let rejection = match plan.entry.what {
            _ if self.is_override => "The entry of the parent then applies.",
            EntryKind::MachineType => {
                "The API server does not check whether a worker pool still uses it (`cpcap \
                 explain change/machine-type-in-use`)."
            }
            _ => "The API server rejects this while a Shoot uses it.",
        };
        format!("{when}: remove {title} from {profile}{scope}. {rejection}{write}")
    }

    /// Mentions `--write` if it would apply this step.
    fn mention_write(&self, step: RetirementAction) -> &'static str {
        match self.next_edit(step) {
            Some(edit) if edit.possible && !self.needs_force => " `--write` makes this edit.",
            _ => "",
        }
    }

    /// Describes what happens before and after the expiration date.
    fn describe_notice_period(&self, plan: &Retirement<'_>) -> String {
        let day = self.date.map(messages::format_date).unwrap_or_default();
        let manual = "Shoots are upgraded manually";
        if self.fails_for_unknown_shoots(plan) {
            let failures: Vec<String> = self
                .stuck
                .iter()
                .map(|missing| {
                    format!(
                        "maintenance fails for {} because {}",
                        describe_missing_scope(missing, false),
                        missing.reason
                    )
                })
                .collect();
            return format!(
                "Until {day}: {manual}. After {day}, {}. First {ADD_VERSION}.",
                failures.join("; ")
            );
        }
        let failing = self.failing_users();
        if failing.is_empty() {
            return format!(
                "Until {day}: {manual} or by automatic updates. After {day}, maintenance \
                 force-updates the remaining Shoots."
            );
        }
        let names = list_names(&failing);
        let automatic =
            if self.user_count() > failing.len() { " or by automatic updates" } else { "" };
        format!(
            "Until {day}: {manual}{automatic}. After {day}, maintenance fails for {names}: first \
             {ADD_VERSION}."
        )
    }

    /// Describes how Shoots leave an expired version or an unusable machine type, with a date if
    /// that happens later.
    fn describe_remaining_updates(&self) -> (Option<Time>, String) {
        if !self.is_version() {
            let text = "Then: Shoot owners switch their worker pools to a different machine \
                        type. Maintenance does not change machine types.";
            return (None, text.to_owned());
        }
        let mut next = Vec::new();
        let mut later = false;
        let mut manual = Vec::new();
        for user in &self.shoots {
            let name = user.maintenance.qualified_name();
            match self.outlook(user) {
                ShootOutlook::Updated(window, ..) if window.date.is_none() => next.push(name),
                ShootOutlook::Updated(..) => later = true,
                ShootOutlook::Fails(..) | ShootOutlook::Unchanged => manual.push(name),
            }
        }

        let mut parts = Vec::new();
        if !next.is_empty() {
            parts.push(format!("Now: the next maintenance window upgrades {}.", list_names(&next)));
        }
        if !manual.is_empty() {
            parts.push(format!(
                "{} {} manually, because maintenance will not upgrade {}.",
                if parts.is_empty() { "Now: upgrade" } else { "Upgrade" },
                list_names(&manual),
                if manual.len() == 1 { "it" } else { "them" },
            ));
        }
        let mut date = None;
        if later && let Some(until) = self.until {
            if parts.is_empty() {
                date = Some(until);
                parts.push(format!("Then: {}", describe_extension(until)));
            } else {
                parts.push(describe_extension(until));
            }
        }
        if parts.is_empty() {
            parts.push("Now: review the Shoots whose maintenance cannot be simulated.".to_owned());
        }
        (date, parts.join(" "))
    }

    /// Names the affected Shoots for a run that prints no plan.
    pub fn describe_users(&self, plan: &Retirement<'_>) -> Option<String> {
        let names: Vec<_> =
            self.shoots.iter().map(|user| user.maintenance.qualified_name()).collect();
        if names.is_empty() {
            return None;
        }
        let mut text = format!("{} is used by {}.", plan.entry.name, list_names(&names));
        if let Some(until) = self.until.filter(|until| Some(*until) > self.date) {
            text = format!("{text} {}", describe_extension(until));
        }
        Some(text)
    }

    /// Explains why there is nothing to edit.
    pub fn explain_no_edit(&self, plan: &Retirement<'_>) -> String {
        match (self.state, plan.notice_end()) {
            (RetirementState::InUse, _) if self.user_count() > 0 => {
                let verb = if self.user_count() == 1 { "uses" } else { "use" };
                format!("{} still {verb} it", pluralize(self.user_count(), "Shoot"))
            }
            (RetirementState::Removable, _) => "it is already unavailable to new Shoots".to_owned(),
            (_, Some(end)) if !self.knows_shoots => format!(
                "the input contains no Shoots, so usage is unknown, and {}. Pass the Shoots with --with or --stored",
                self.describe_notice_end(end)
            ),
            (_, Some(end)) => self.describe_notice_end(end),
            _ if !self.knows_shoots => {
                "the input contains no Shoots, so usage is unknown. Pass the Shoots with --with or --stored; if there are none, remove the entry by hand".to_owned()
            }
            _ => "cannot determine whether a Shoot uses it".to_owned(),
        }
    }

    fn describe_notice_end(&self, end: Time) -> String {
        let date = messages::format_date(end);
        if self.date == Some(end) {
            format!("the notice period runs until {date}")
        } else {
            format!("a NamespacedCloudProfile extends the notice period until {date}")
        }
    }
}

fn describe_extension(until: Time) -> String {
    format!(
        "Shoots whose NamespacedCloudProfile extends the version are upgraded by {}.",
        messages::format_date(until)
    )
}
