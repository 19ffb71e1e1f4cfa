//! Plans the retirement of a profile entry: its Shoots, the sequence of edits that the API server
//! accepts, and the resulting maintenance updates.

mod affected_shoots;
pub mod capability;
mod combined_edit;
mod deprecation;
mod expiring;
mod extension;
mod forecast;
mod next_edit;
mod plan;
mod removal;
mod selection;
mod stray_names;
mod upgrade_paths;
mod usage;

pub use affected_shoots::{AffectedShoot, AffectedShoots};
pub(super) use deprecation::{build_stages, deprecate_version};
pub use expiring::{DEFAULT_NOTICE_SECONDS, next_midnight, with_expiration_date};
pub use extension::{VersionExtension, plan_extension};
pub use forecast::{ShootOutlook, UserForecast};
pub use plan::{PlanOutcome, plan_retirements};
pub(crate) use removal::EntryRemoval;

pub use crate::editing::EditInputs;
use crate::maintain::MissingUpgradePath;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_analysis::projects::Projects;
use cpcap_analysis::uses::EntryKey;
use cpcap_base::codes;
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_compare::plan::Comparison;

/// The entry to retire and its notice period.
#[derive(Clone, Copy, Debug)]
pub struct RetireRequest<'r> {
    /// A Kubernetes version, image version or machine type.
    pub entry: EntryKey<'r>,
    /// The profile's name. Required if several list the entry.
    pub profile: Option<&'r str>,
    /// The expiration date of a version that has none.
    pub notice: Time,
    /// Whether `notice` was requested explicitly. It then replaces an existing expiration date, and
    /// the entry is never removed.
    pub replaces: bool,
}

/// The progress of a retirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetirementState {
    /// The entry has to be deprecated.
    Announce,
    /// The version expires on this date.
    Wait(Time),
    /// The entry is expired or unusable, but may still be in use.
    InUse,
    /// The input contains Shoots, and nothing uses the entry.
    Removable,
}

codes!(RetirementState {
    Self::Announce => "announce",
    Self::Wait(_) => "wait",
    Self::InUse => "inUse",
    Self::Removable => "removable",
});

/// A retirement plan.
#[derive(Debug)]
#[non_exhaustive]
pub struct Retirement<'a> {
    /// The original and the edited files.
    pub sources: &'a Sources,
    /// The profile before the edit.
    pub profile: &'a DecodedObject<'a>,
    /// The entry to retire.
    pub entry: EntryKey<'a>,
    /// Where the profile lists it.
    pub place: Place,
    /// The version's current classification.
    pub classification: Option<CurrentClassification<'a>>,
    /// The version's current expiration date.
    pub expires: Option<Time>,
    /// The progress so far.
    pub state: RetirementState,
    /// The expiration date after deprecation.
    pub date: Option<Time>,
    /// The profile's file after deprecation, if that is the next edit.
    pub text: Option<String>,
    /// The errors that the deprecation introduces.
    pub refused: Vec<String>,
    /// The NamespacedCloudProfiles that list the entry too.
    pub children: Vec<&'a DecodedObject<'a>>,
    /// The Shoots that use it.
    pub shoots: Vec<AffectedShoot<'a>>,
    /// The Shoots that use it, but whose maintenance cannot be simulated.
    pub unjudged: Vec<&'a DecodedObject<'a>>,
    /// The Shoots that may use it through a missing NamespacedCloudProfile.
    pub dangling: Vec<&'a DecodedObject<'a>>,
    /// Whether unreadable input may use it.
    pub hides_users: bool,
    /// The unreadable fields that may refer to it.
    pub untold: Vec<(&'a DecodedObject<'a>, FieldPath)>,
    /// Whether a file may contain unrecognised objects.
    pub hides_objects: bool,
    /// Whether the list of Shoots may be incomplete.
    pub is_open: bool,
    /// The version's latest expiration date, including those in NamespacedCloudProfiles, unless it
    /// has passed.
    pub until: Option<Time>,
    /// Whether the next edit can be made without side effects.
    pub is_editable: bool,
    /// The comments that the next edit deletes.
    pub lost: Vec<String>,
    /// The removal, if that is the next edit. It applies to NamespacedCloudProfiles first.
    pub removal: Option<EntryRemoval>,
    /// How many errors the profile has before the edit.
    pub errors: usize,
    /// The number of existing errors that remain, and also get the edit rejected.
    pub remaining: usize,
    /// Whether it is the highest supported version.
    pub is_highest: bool,
    /// Whether the input contains Shoots from the profile's landscape.
    pub knows_shoots: bool,
    /// Whether all Shoots belong to other landscapes.
    pub are_elsewhere: bool,
    /// Whether Shoots with an omitted or partial version may use it.
    pub may_be_used: bool,
    /// Whether maintenance has probably updated a Shoot to it, of which only a manifest is known.
    pub is_maintenance_target: bool,
    /// The other supported versions.
    pub others: Vec<&'a str>,
    /// The configurations without an upgrade path once the version expires, whether or not a Shoot
    /// uses them.
    pub stuck: Vec<MissingUpgradePath<'a>>,
    /// The impact of the next edit, if there is one.
    pub diff: Option<&'a Comparison<'a>>,
    /// The Shoots that lose their upgrade path, whether or not their version expires.
    pub lost_upgrade_paths: Vec<String>,
    /// Whether the entry belongs to a NamespacedCloudProfile whose parent lists it too.
    pub is_override: bool,
    /// The number of Shoots in the input that use the profile.
    pub profile_shoots: usize,
    /// Whether the next edit removes a version that is neither deprecated nor expired.
    pub is_unannounced_removal: bool,
    /// The Shoots whose maintenance fails because of the next edit.
    pub failing_shoots: Vec<String>,
    /// Whether the next edit breaks maintenance, even without known Shoots.
    pub breaks_maintenance: bool,
    /// Whether the next edit is not written by default.
    pub needs_force: bool,
    #[doc(hidden)]
    pub projects: Projects,
    /// What the plan cannot say, because it would read an invalid entry of a profile.
    #[doc(hidden)]
    pub unknown: Vec<UnknownAnswer>,
}

impl RetirementState {
    fn is_before_expiration(self) -> bool {
        matches!(self, Self::Announce | Self::Wait(_))
    }
}

impl Retirement<'_> {
    /// The files that the next edit changes, with their new text.
    #[doc(hidden)]
    pub fn edited_texts(&self) -> impl Iterator<Item = (FileId, &str)> {
        let removed = self.removal.iter().flat_map(|removal| removal.texts.iter().flatten());
        let deprecated = self.text.as_deref().map(|text| (self.profile.file, text));
        deprecated.into_iter().chain(removed.map(|(file, text)| (*file, text.as_str())))
    }

    /// The errors that the next edit introduces.
    #[doc(hidden)]
    pub fn new_errors(&self) -> &[String] {
        self.removal.as_ref().map_or(&self.refused, |removal| &removal.refused)
    }

    /// Whether the notice period has not ended, or not even begun.
    #[doc(hidden)]
    pub fn is_before_expiration(&self) -> bool {
        self.state.is_before_expiration()
    }

    /// The end of the notice period, unless it has passed.
    #[doc(hidden)]
    pub fn notice_end(&self) -> Option<Time> {
        if self.is_before_expiration() { self.until.or(self.date) } else { self.until }
    }
}

/// An error message.
pub type EditErrorMessage = String;

/// Plans the retirement of an entry. The plan borrows temporary data, so it is passed to `report`.
///
/// # Errors
/// Fails unless exactly one profile lists the entry.
pub fn retire<T>(
    inputs: EditInputs<'_>,
    request: RetireRequest<'_>,
    settings: &Settings,
    report: impl FnOnce(&Retirement<'_>) -> T,
) -> Result<T, EditErrorMessage> {
    let mut report = Some(report);
    let mut result = None;
    plan_retirements(inputs, &[request], (!request.replaces, None), settings, &mut |plan, _, _| {
        result = report.take().map(|report| report(&plan));
    })
    .map_err(|error| error.to_string())?;
    Ok(result.expect("one entry is always reported"))
}

/// The spec of a CloudProfile.
fn cloud_profile_spec<'i, 't>(item: &'i DecodedObject<'t>) -> Option<&'i CloudProfile<'t>> {
    match &item.body {
        ObjectSpec::CloudProfile(profile) => Some(profile),
        ObjectSpec::NamespacedCloudProfile(_) | ObjectSpec::Shoot(_) => None,
    }
}
