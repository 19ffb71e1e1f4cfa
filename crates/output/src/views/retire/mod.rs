//! Renders the plan of `cpcap retire`.

pub mod capability;
mod effects;
pub mod extension;
mod groups;
mod notifications;
mod shoots;
mod steps;
mod unbootable;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::fleet::describe_partial_fleet;
use cpcap_analysis::messages::{self, capitalize, join_truncated, pluralize};
use cpcap_analysis::uses::{self, EntryKey, EntryKind, required_fields};
use cpcap_base::advice::Advice;
use cpcap_base::codes;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Place, Sources};
use cpcap_compare::verdict::Assessment;
use cpcap_ops::maintain::{DocumentLocation, MissingUpgradePath, ShootForecast};
use cpcap_ops::retire::{Retirement, RetirementState, ShootOutlook, UserForecast};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::diff::DiffReport;
use crate::{Document, DocumentBlock, ListMarker, Paragraph};

pub use groups::PlanGroups;
pub use notifications::Notifications;
pub(crate) use shoots::ShootListing;
use steps::StepSubject;
pub use unbootable::describe_unbootable_targets;

/// The version of the JSON format.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The maximum number of versions or Shoots listed in a sentence.
const MAX_NAMES: usize = 8;
const MAX_UNREADABLE_FIELDS: usize = 3;
/// The remedy for a missing upgrade path.
const ADD_VERSION: &str = "add a version to upgrade to";

/// The output of `cpcap retire --format json`. With `--all-profiles` or a version prefix, it is an
/// array of these.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct RetireReport<'a> {
    /// The version of this format.
    pub schema_version: u32,
    /// The kind of entry.
    #[schemars(extend("enum" = ["kubernetes", "image", "machine-type"]))]
    pub what: &'static str,
    #[serde(skip)]
    list: EntryKind,
    /// The image of an image version.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub image: &'a str,
    /// The name or version of the entry.
    pub name: &'a str,
    /// The profile that lists it.
    pub profile: EditedObjectJson<'a>,
    /// The one-based line of the entry.
    pub line: u32,
    /// The version's current classification.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub classification: Option<&'a str>,
    /// The version's current expiration date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub expires: Option<Time>,
    /// `announce`: the entry has to be deprecated. `wait`: it expires later. `inUse`: it is expired
    /// or unusable, but may still be in use. `removable`: the input contains Shoots, and nothing
    /// uses it.
    #[schemars(with = "String", extend("enum" = RetirementState::CODES))]
    pub state: RetirementState,
    /// The expiration date after deprecation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// The end of the maintenance forecast: the latest expiration date, including those in
    /// NamespacedCloudProfiles. Omitted if it has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub until: Option<Time>,
    /// The deprecation, if that is the next edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub edit: Option<RetirementEditJson<'a>>,
    /// The NamespacedCloudProfiles that list the entry too.
    pub namespaced_cloud_profiles: Vec<EditedObjectJson<'a>>,
    /// The Shoots that use it.
    pub shoots: Vec<RetirementShootJson<'a>>,
    /// The Shoots that use it, but whose maintenance cannot be simulated.
    pub unjudged: Vec<EditedObjectJson<'a>>,
    /// The Shoots that may use it through a missing NamespacedCloudProfile.
    pub dangling: Vec<EditedObjectJson<'a>>,
    /// Whether unreadable input may use it.
    pub hides_users: bool,
    /// Whether the input contains Shoots from the profile's landscape.
    pub knows_shoots: bool,
    /// Whether Shoots may use it whose manifests do not show the version that they run.
    pub may_be_used: bool,
    #[serde(skip)]
    pub is_maintenance_target: bool,
    /// The other supported versions, as targets for a manual upgrade.
    pub others: &'a [&'a str],
    /// The removal from NamespacedCloudProfiles, if that is the next edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_removal: Option<RetirementEditJson<'a>>,
    /// The removal from the CloudProfile, if that is the next edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub removal: Option<RetirementEditJson<'a>>,
    /// The remaining steps, in an order that the API server accepts.
    pub steps: Vec<RetirementStep>,
    /// The configurations without an upgrade path once the version expires, whether or not a Shoot
    /// uses them.
    pub stuck: &'a [MissingUpgradePath<'a>],
    /// Whether the plan makes maintenance fail for a Shoot or, if no Shoots are known, for any
    /// configuration. The exit code is then 1.
    pub fails: bool,
    /// The Shoots on lower versions that have no upgrade path once the entry is removed.
    pub lost_upgrade_paths: Vec<String>,
    /// One entry for each of `shoots`.
    #[serde(skip)]
    shoot_objects: Vec<&'a DecodedObject<'a>>,
    /// The Shoots whose maintenance fails because of the next edit.
    #[serde(skip)]
    failing_shoots: Vec<String>,
    /// Whether the next edit is not written by default.
    #[serde(skip)]
    needs_force: bool,
    /// Whether the parent of the profile lists the entry too.
    #[serde(skip)]
    is_override: bool,
    /// The number of Shoots in the input that use the profile.
    #[serde(skip)]
    profile_shoots: usize,
    /// Whether the next edit removes a version that was neither deprecated nor expired.
    #[serde(skip)]
    is_unannounced_removal: bool,
    /// The `cpcap diff` report for the next edit, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub diff: Option<DiffReport<'a>>,
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetirementAction {
    /// Deprecate the entry.
    Announce,
    /// Wait for the expiration date.
    Wait,
    /// Update the remaining Shoots.
    Move,
    /// Remove the entry from NamespacedCloudProfiles.
    Children,
    /// Remove the entry from the CloudProfile.
    Remove,
}

codes!(RetirementAction {
    Self::Announce => "announce",
    Self::Wait => "wait",
    Self::Move => "move",
    Self::Children => "children",
    Self::Remove => "remove",
});

/// A step of the plan.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonStep")]
pub struct RetirementStep {
    /// `announce`: deprecate the entry. `wait`: wait for its expiration. `move`: update the Shoots.
    /// `children`: remove it from NamespacedCloudProfiles. `remove`: remove it from the
    /// CloudProfile.
    #[schemars(with = "String", extend("enum" = RetirementAction::CODES))]
    pub code: RetirementAction,
    /// The earliest date for the step, or the end of the wait. Omitted if immediate or unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// A description of the step.
    pub text: String,
}

/// An object in the input.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonObject")]
pub struct EditedObjectJson<'a> {
    /// Its kind.
    pub kind: &'static str,
    /// Its namespace.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub namespace: &'a str,
    /// Its name.
    pub name: &'a str,
    /// Its location.
    #[serde(flatten)]
    pub place: DocumentLocation<'a>,
}

impl<'a> EditedObjectJson<'a> {
    pub(crate) fn new(item: &'a DecodedObject<'a>, sources: &'a Sources) -> Self {
        let (kind, namespace, name) = item.key();
        Self { kind: kind.as_str(), namespace, name, place: DocumentLocation::of(item, sources) }
    }
}

/// An edit of the profile.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonEdit")]
pub struct RetirementEditJson<'a> {
    /// Whether the file can be edited without side effects.
    pub possible: bool,
    /// Whether the edit is possible and the API server would accept it.
    pub accepted: bool,
    /// The errors that it introduces.
    pub errors: &'a [String],
    /// The number of existing errors that remain, and also get the edit rejected.
    pub remaining: usize,
}

impl RetirementEditJson<'_> {
    /// Explains why the edit cannot be applied.
    fn explain_obstacles(&self, is_last: bool, out: &mut Document) {
        if !self.possible {
            let note = if is_last { "" } else { " The forecast below does not include this edit." };
            out.wrapped(
                3,
                format!(
                    "Make this edit manually. cpcap cannot make it without changing other \
                     values, probably because of a YAML anchor.{note}"
                ),
            );
        }
    }
}

/// A Shoot that uses the entry.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonUser")]
pub struct RetirementShootJson<'a> {
    /// Whether the control plane uses it.
    pub control_plane: bool,
    /// The worker pools that use it.
    pub pools: &'a [&'a str],
    /// The result of `cpcap maintain --settle` from now until the version expires.
    pub maintenance: ShootForecast<'a>,
}

impl<'a> RetireReport<'a> {
    pub fn new(
        plan: &'a Retirement<'a>,
        forecasts: Vec<UserForecast<'a>>,
        assessment: Option<&'a Assessment<'a>>,
    ) -> Self {
        let object = |item: &'a DecodedObject<'a>| EditedObjectJson::new(item, plan.sources);
        let fails = |user: &UserForecast<'_>| {
            let outlook = ShootOutlook::new(plan.entry, user.pools, &user.maintenance);
            matches!(outlook, ShootOutlook::Fails(..))
        };
        let user = |user: UserForecast<'a>| RetirementShootJson {
            control_plane: user.control_plane,
            pools: user.pools,
            maintenance: user.maintenance,
        };
        let edit = |state| {
            let is_next = state == RetirementState::Announce || plan.removal.is_some();
            (plan.state == state && is_next).then(|| RetirementEditJson {
                possible: plan.is_editable,
                accepted: plan.is_editable && plan.new_errors().is_empty() && plan.remaining == 0,
                errors: plan.new_errors(),
                remaining: plan.remaining,
            })
        };
        let mut report = Self {
            schema_version: SCHEMA_VERSION,
            what: format_entry_kind(plan.entry.what),
            list: plan.entry.what,
            image: plan.entry.image,
            name: plan.entry.name,
            profile: object(plan.profile),
            line: find_line(plan.place, plan.sources),
            classification: plan.classification.map(CurrentClassification::as_str),
            expires: plan.expires,
            state: plan.state,
            date: plan.date,
            until: plan.until,
            edit: edit(RetirementState::Announce),
            namespaced_cloud_profiles: plan.children.iter().copied().map(object).collect(),
            fails: plan.breaks_maintenance || forecasts.iter().any(fails),
            shoot_objects: forecasts.iter().map(|user| user.item).collect(),
            shoots: forecasts.into_iter().map(user).collect(),
            unjudged: plan.unjudged.iter().copied().map(object).collect(),
            dangling: plan.dangling.iter().copied().map(object).collect(),
            hides_users: plan.hides_users,
            knows_shoots: plan.knows_shoots,
            may_be_used: plan.may_be_used || plan.is_maintenance_target,
            is_maintenance_target: plan.is_maintenance_target,
            others: &plan.others,
            children_removal: edit(RetirementState::InUse),
            removal: edit(RetirementState::Removable),
            steps: Vec::new(),
            stuck: &plan.stuck,
            lost_upgrade_paths: plan.lost_upgrade_paths.clone(),
            failing_shoots: plan.failing_shoots.clone(),
            is_override: plan.is_override,
            needs_force: plan.needs_force,
            profile_shoots: plan.profile_shoots,
            is_unannounced_removal: plan.is_unannounced_removal,
            diff: assessment.map(|assessment| DiffReport::new(assessment, plan.sources)),
        };
        report.fails |= report.fails_for_unknown_shoots(plan);
        report.steps = report.list_steps(plan, &StepSubject::new(plan));
        report
    }

    /// The number of Shoots that certainly use the entry.
    pub fn user_count(&self) -> usize {
        self.shoots.len() + self.unjudged.len()
    }

    /// Whether the version has no upgrade path and no known Shoots.
    fn fails_for_unknown_shoots(&self, plan: &Retirement<'_>) -> bool {
        plan.is_before_expiration() && self.user_count() == 0 && !self.stuck.is_empty()
    }

    fn is_version(&self) -> bool {
        self.list != EntryKind::MachineType
    }

    /// Renders the report as a document.
    pub(crate) fn document(&self, plan: &Retirement<'_>, listing: ShootListing) -> Document {
        let mut out = Document::default();
        out.heading(format!(
            "{} in {} {} ({}:{})",
            format_entry_heading(plan.entry),
            describe_unquoted(plan.profile),
            self.describe_next_step(),
            self.profile.place.file,
            self.line
        ));
        out.wrapped(0, self.describe_summary(plan));
        if self.fails {
            out.wrapped(0, "✗ Maintenance would fail for some Shoots, as described below.");
        }
        for warning in self.list_warnings() {
            out.wrapped(0, warning);
        }
        for (index, step) in self.steps.iter().enumerate() {
            out.blank();
            out.item(ListMarker::Number(index + 1), |out| {
                write_step(index, &step.text, out);
                if let Some(edit) = self.next_edit(step.code) {
                    let is_last = index + 1 == self.steps.len();
                    edit.explain_obstacles(is_last, out);
                }
            });
        }
        out.blank();
        shoots::write_shoots(&self.shoot_rows(), listing, &mut out);
        for caveat in self.caveats(plan) {
            out.wrapped(0, caveat);
        }
        if !self.others.is_empty() && !self.shoots.is_empty() {
            let names = join_truncated(self.others.iter(), MAX_NAMES, MAX_NAMES);
            out.remark(|out| out.wrapped(0, format!("Other supported versions: {names}.")));
        }
        out
    }

    fn list_warnings(&self) -> Vec<String> {
        [self.unannounced_removal_warning(), self.upgrade_path_warning()]
            .into_iter()
            .flatten()
            .map(|warning| format!("{}.", capitalize(&warning)))
            .collect()
    }

    /// Lists the users, and the possible users, that the plan cannot show.
    pub fn describe_unlisted_users(&self, plan: &Retirement<'_>) -> Vec<String> {
        let mut lines = Vec::new();
        for shoot in &plan.unjudged {
            let shoot = describe_unquoted(shoot);
            lines.push(format!("{shoot} also uses it, but its maintenance cannot be simulated."));
        }
        for object in &plan.dangling {
            let object = describe_unquoted(object);
            lines.push(format!(
                "{object} may use it through a NamespacedCloudProfile that is not in the \
                     input. Pass that profile with --with."
            ));
        }
        if !plan.untold.is_empty() {
            let values = plan.untold.iter().map(|field| describe_unreadable_field(field, plan));
            let values = join_truncated(values, MAX_UNREADABLE_FIELDS, MAX_UNREADABLE_FIELDS);
            lines.push(format!(
                "Cannot determine {values}, so the entry may be in use. Fix or exclude \
                     the file."
            ));
        }
        if plan.hides_objects || self.hides_users && plan.untold.is_empty() {
            lines.push(
                "Unreadable documents may also use it. Fix or exclude those files.".to_owned(),
            );
        }
        lines
    }

    /// Lists what could not be determined from the input.
    pub fn caveats(&self, plan: &Retirement<'_>) -> Vec<String> {
        let mut lines = self.describe_unlisted_users(plan);
        if plan.errors > 0 && plan.remaining == 0 {
            let errors = pluralize(plan.errors, "error");
            let lint = Advice::lint_source(plan.profile.source);
            lines.push(format!("The profile already has {errors}; run {lint} for details."));
        }
        if let Some(namespaces) = describe_partial_fleet(plan.profile, plan.sources) {
            lines.push(format!(
                "Only the Shoots in {namespaces} were read, so other projects may use it. Pass an \
                 export of all namespaces with --stored."
            ));
        } else if plan.are_elsewhere {
            lines.push(messages::describe_shadowed_profile(plan.profile).replace('`', ""));
        } else if !self.knows_shoots {
            lines.push(
                "The input contains no Shoots from this profile's landscape, so usage is \
                 unknown. Pass an export with --stored, or manifests with --with."
                    .to_owned(),
            );
        }
        if self.is_maintenance_target {
            lines.push(
                "Maintenance has probably updated Shoots to it, which their manifests do not show. \
                 Use --live or --stored to see what they run."
                    .to_owned(),
            );
        } else if self.may_be_used {
            lines.push(
                "Shoots with an omitted or partial version may also use it; their manifests \
                 do not show the live version."
                    .to_owned(),
            );
        }
        lines
    }

    fn describe_summary(&self, plan: &Retirement<'_>) -> String {
        let is_expired =
            plan.classification.is_some_and(|current| current == Classification::Expired);
        let now = match (self.classification, self.expires.map(messages::format_date)) {
            (None, _) => String::new(),
            (_, Some(date)) if is_expired => format!("It expired on {date}. "),
            (_, None) if is_expired => "It is expired. ".to_owned(),
            (Some(now), Some(date)) => format!("Currently {now}; expires on {date}. "),
            (Some(now), None) => format!("Currently {now}, with no expiration date. "),
        };
        let shoots = pluralize(self.user_count(), "Shoot");
        let children = pluralize(plan.children.len(), "NamespacedCloudProfile");
        let users = match (self.user_count(), plan.children.len()) {
            (0, 0) if self.state == RetirementState::Removable => self.describe_unused(plan),
            (0, 0) if plan.is_open => "It may be in use.".to_owned(),
            (0, 0) => "No Shoot in the input uses it.".to_owned(),
            (_, 0) => format!("Used by {shoots}."),
            (0, _) => format!("Listed by {children}."),
            _ => format!("Used by {shoots}, listed by {children}."),
        };
        format!("{now}{users}")
    }

    /// Returns a step's edit, if it is the next one.
    fn next_edit(&self, step: RetirementAction) -> Option<&RetirementEditJson<'a>> {
        match step {
            RetirementAction::Announce => self.edit.as_ref(),
            RetirementAction::Children => self.children_removal.as_ref(),
            RetirementAction::Remove => self.removal.as_ref(),
            RetirementAction::Wait | RetirementAction::Move => None,
        }
    }
}

fn write_step(index: usize, text: &str, out: &mut Document) {
    out.push(DocumentBlock::Paragraph(Paragraph {
        lead: vec![format!("{}. ", index + 1).into()],
        text: text.into(),
        rest: 3,
        breaks: true,
        ..Paragraph::default()
    }));
}

/// `Kubernetes version 1.32.4`
pub(super) fn format_entry_heading(entry: EntryKey<'_>) -> String {
    capitalize(&uses::entry_title(entry).replace('`', ""))
}

/// `CloudProfile aws`
pub(super) fn describe_unquoted(item: &DecodedObject<'_>) -> String {
    messages::describe_object(item).replace('`', "")
}

/// The name of a kind of entry in JSON.
pub(super) fn format_entry_kind(kind: EntryKind) -> &'static str {
    match kind {
        EntryKind::KubernetesVersion => "kubernetes",
        EntryKind::MachineType => "machine-type",
        _ => "image",
    }
}

pub(super) fn find_line(place: Place, sources: &Sources) -> u32 {
    sources.get(place.file).position(place.span.start).line
}

fn list_names(names: &[String]) -> String {
    messages::quoted_short_list(names.iter().map(String::as_str), MAX_NAMES)
}

/// Describes an unreadable field that may refer to the entry.
fn describe_unreadable_field(
    (item, path): &(&DecodedObject<'_>, FieldPath),
    plan: &Retirement<'_>,
) -> String {
    let place = required_fields::field_location(item, path);
    let source = plan.sources.get(place.file);
    let line = find_line(place, plan.sources);
    let object = describe_unquoted(item);
    let value = required_fields::field_label(item, path);
    format!("{value} of {object} ({}:{line})", source.name())
}
