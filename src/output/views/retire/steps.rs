//! Describes the remaining steps of a retirement.

use super::{ADD_VERSION, NAMED, RetireReport, RetirementAction, RetirementStep, ShootOutlook};
use crate::analysis::messages;
use crate::analysis::uses::{self, EntryKind};
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::ops::retire::{Retirement, RetirementState};

const WRITES: &str = " `--write` makes this edit.";

impl RetireReport<'_> {
    /// Returns the remaining steps.
    pub(super) fn steps(&self, plan: &Retirement<'_>) -> Vec<RetirementStep> {
        let title = uses::entry_title(plan.entry);
        let profile = messages::describe_object(plan.profile);
        let day = self.date.map(messages::format_date).unwrap_or_default();
        let mut steps = Vec::new();
        match (self.state, self.is_version()) {
            (RetirementState::Announce, true) => {
                let before = match self.expires {
                    Some(date) => format!(" instead of {}", messages::format_date(date)),
                    None => String::new(),
                };
                let what = match plan.classification {
                    Some(CurrentClassification::Known(Classification::Deprecated)) => {
                        format!("set {title} in {profile} to")
                    }
                    _ => format!("deprecate {title} in {profile} and set it to"),
                };
                step(
                    &mut steps,
                    RetirementAction::Announce,
                    None,
                    format!(
                        "Now: {what} expire on {day}{before}.{}",
                        self.write(RetirementAction::Announce)
                    ),
                );
            }
            (RetirementState::Announce, false) => step(
                &mut steps,
                RetirementAction::Announce,
                None,
                format!(
                    "Now: set `usable: false` for {title} in {profile}, so that new worker \
                     pools cannot use it.{}",
                    self.write(RetirementAction::Announce)
                ),
            ),
            _ => {}
        }
        let has_users = !self.shoots.is_empty() || !self.unjudged.is_empty();
        match (self.state, self.is_version()) {
            (RetirementState::Announce | RetirementState::Wait(_), true) => {
                let own = match self.until.filter(|until| Some(*until) > self.date) {
                    Some(until) => format!(" {}", own_dates(until)),
                    None => String::new(),
                };
                step(
                    &mut steps,
                    RetirementAction::Wait,
                    self.date,
                    format!("{}{own}", self.forced(&day)),
                );
            }
            (RetirementState::InUse, true) if has_users => {
                let (date, text) = self.moves();
                step(&mut steps, RetirementAction::Move, date, text);
            }
            (
                RetirementState::Announce | RetirementState::InUse | RetirementState::Wait(_),
                false,
            ) if has_users => step(
                &mut steps,
                RetirementAction::Move,
                None,
                "Then: Shoot owners switch their worker pools to a different machine type. \
                 Maintenance does not change machine types."
                    .to_owned(),
            ),
            _ => {}
        }
        self.with_removal_steps(plan, steps)
    }

    fn with_removal_steps(
        &self,
        plan: &Retirement<'_>,
        mut steps: Vec<RetirementStep>,
    ) -> Vec<RetirementStep> {
        let (title, profile) = (
            uses::entry_title(plan.entry),
            messages::describe_object(plan.profile),
        );
        let now = match self.removal_blocker() {
            Some(_) => format!("First {ADD_VERSION}. Then"),
            None => "Now".to_owned(),
        };
        let end = self.end();
        let after = end.map_or_else(String::new, |end| {
            format!("after {}, ", messages::format_date(end))
        });
        if !self.namespaced_cloud_profiles.is_empty() && self.is_version() {
            let names: Vec<String> = plan
                .children
                .iter()
                .map(|item| messages::describe_object(item))
                .collect();
            let when = match &self.children_removal {
                Some(_) => now.clone(),
                None => format!("Then, {after}when none of their Shoots uses it"),
            };
            let write = match plan.children.iter().any(|child| child.source.is_stored()) {
                true => " Those without a manifest must be edited in the cluster.",
                false => self.write(RetirementAction::Children),
            };
            step(
                &mut steps,
                RetirementAction::Children,
                end,
                format!(
                    "{when}: remove it from {}. Otherwise the API server rejects the next \
                     step.{write}",
                    messages::join_with_and(&names)
                ),
            );
        }
        let is_only = steps.is_empty();
        let last = match self.state {
            RetirementState::Removable => now,
            _ if is_only => format!("Once it is unused{}", after.trim_end_matches(", ")),
            _ => format!("Finally, {after}once it is unused"),
        };
        let write = self.write(RetirementAction::Remove);
        let part = match plan.entry.what {
            EntryKind::ImageVersion => ", including any `providerConfig` entry",
            _ => "",
        };
        let rejection = match plan.entry.what {
            EntryKind::MachineType => {
                "The API server does not check whether a worker pool still uses it (`cpcap \
                 explain change/machine-type-in-use`)."
            }
            _ => "The API server rejects this while a Shoot uses it.",
        };
        step(
            &mut steps,
            RetirementAction::Remove,
            end,
            format!("{last}: remove {title} from {profile}{part}. {rejection}{write}"),
        );
        steps
    }

    /// Mentions `--write` if it would apply this step.
    fn write(&self, step: RetirementAction) -> &'static str {
        match self.edit_of(step) {
            Some(_) if self.removal_blocker().is_some() => "",
            Some(edit) if edit.possible && edit.errors.is_empty() => WRITES,
            _ => "",
        }
    }

    /// Describes what happens before and after the expiration date.
    fn forced(&self, day: &str) -> String {
        let manual = "Shoots are upgraded manually";
        let (mut dead_end, mut others) = (Vec::new(), !self.unjudged.is_empty());
        for user in &self.shoots {
            let shoot = &user.maintenance;
            match self.outlook(user) {
                ShootOutlook::Fails(..) => {
                    dead_end.push(qualified_name(
                        shoot.namespace.unwrap_or_default(),
                        shoot.name,
                    ));
                }
                ShootOutlook::Moves(..) | ShootOutlook::Stays => others = true,
            }
        }
        if self.strands_all() {
            let all: Vec<String> = self
                .stuck
                .iter()
                .map(|dead_end| {
                    format!(
                        "maintenance fails for {} because {}",
                        dead_end.describe_scope(false),
                        dead_end.reason
                    )
                })
                .collect();
            return format!(
                "Until {day}: {manual}. After {day}, {}. First {ADD_VERSION}.",
                all.join("; ")
            );
        }
        if dead_end.is_empty() {
            return format!(
                "Until {day}: {manual} or by automatic updates. After {day}, maintenance \
                 force-updates the remaining Shoots."
            );
        }
        let names = messages::quoted_short_list(dead_end.iter().map(String::as_str), NAMED);
        let rest = if others {
            " or by automatic updates"
        } else {
            ""
        };
        format!(
            "Until {day}: {manual}{rest}. After {day}, maintenance fails for {names}: first \
             {ADD_VERSION}."
        )
    }

    /// Returns the end of the notice period, unless it has passed.
    fn end(&self) -> Option<Time> {
        let announced = matches!(
            self.state,
            RetirementState::Announce | RetirementState::Wait(_)
        );
        self.until.or(self.date.filter(|_| announced))
    }

    /// Describes how Shoots leave an expired version, with a date if that happens later.
    fn moves(&self) -> (Option<Time>, String) {
        let (mut next, mut later, mut manual) = (Vec::new(), false, Vec::new());
        for user in &self.shoots {
            let shoot = &user.maintenance;
            let name = qualified_name(shoot.namespace.unwrap_or_default(), shoot.name);
            match self.outlook(user) {
                ShootOutlook::Moves(window, ..) if window.date.is_none() => next.push(name),
                ShootOutlook::Moves(..) => later = true,
                ShootOutlook::Fails(..) | ShootOutlook::Stays => manual.push(name),
            }
        }
        let names =
            |names: &[String]| messages::quoted_short_list(names.iter().map(String::as_str), NAMED);
        let mut parts = Vec::new();
        if !next.is_empty() {
            parts.push(format!(
                "Now: the next maintenance window upgrades {}.",
                names(&next)
            ));
        }
        if !manual.is_empty() {
            parts.push(format!(
                "{} {} manually, because maintenance will not upgrade {}.",
                if parts.is_empty() {
                    "Now: upgrade"
                } else {
                    "Upgrade"
                },
                names(&manual),
                if manual.len() == 1 { "it" } else { "them" },
            ));
        }
        let date = self.until.filter(|_| later && parts.is_empty());
        if let Some(until) = self.until.filter(|_| later) {
            parts.push(match date {
                Some(_) => format!("Then: {}", own_dates(until)),
                None => own_dates(until),
            });
        }
        if parts.is_empty() {
            parts.push("Now: review the Shoots whose maintenance cannot be simulated.".to_owned());
        }
        (date, parts.join(" "))
    }

    /// Explains why there is nothing to edit.
    pub(crate) fn explain_no_edit(&self) -> String {
        match (self.state, self.end()) {
            (RetirementState::InUse, _) if !self.users().is_empty() => {
                let users = self.shoots.len() + self.unjudged.len();
                let verb = if users == 1 { "uses" } else { "use" };
                format!("{} still {verb} it", self.users())
            }
            (RetirementState::Removable, _) => "it is already unavailable to new Shoots".to_owned(),
            (_, Some(end)) => format!(
                "the notice period runs until {}",
                messages::format_date(end)
            ),
            _ if !self.knows_shoots => {
                "the input contains no Shoots, so usage is unknown".to_owned()
            }
            _ => "cannot determine whether a Shoot uses it".to_owned(),
        }
    }
}

fn step(steps: &mut Vec<RetirementStep>, code: RetirementAction, date: Option<Time>, text: String) {
    steps.push(RetirementStep { code, date, text });
}

fn own_dates(until: Time) -> String {
    format!(
        "Shoots whose NamespacedCloudProfile extends the version are upgraded by {}.",
        messages::format_date(until)
    )
}
