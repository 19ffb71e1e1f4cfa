//! Simulates Shoot maintenance and checks the upgrade paths of profiles. The result types define
//! the versioned JSON format.

mod admission;
mod artifact;
mod calendar;
mod cleanup;
mod expirations;
mod flavor_names;
mod fleet;
mod node_totals;
mod nodes;
mod profile;
mod shoot;
mod simulation;
mod variants;
mod windows;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::ProfileName;
use cpcap_base::codes;
use cpcap_base::impl_detach;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::maintenance::{
    Absence, CandidateSkipReason, ImageFilter, ImagesFault, NoUpdateReason, Outcome, Strategy,
    Transition, UpdateCause, UpdateFailure, UpdateMethod,
};
use schemars::JsonSchema;
use serde::Serialize;

pub use admission::UPDATE_REJECTED;
pub(super) use artifact::{find_pool_artifact, find_pool_reference, select_pool_image};
pub use calendar::{
    TimelineChange, VersionCalendar, VersionTimeline, build_calendar, compare_calendars,
};
pub use cleanup::{SettingChange, WindowCleanup, list_cleanups};
pub(crate) use expirations::Expiration;
pub use flavor_names::FlavorNames;
pub use fleet::{
    MaintenanceForecast, SimulatedShoot, build_calendars, simulate_profiles, simulate_shoots,
};
pub use node_totals::NodesOnDate;
pub(crate) use profile::find_missing_upgrade_paths;
pub use shoot::ForecastOptions;
pub use simulation::{forecast_profiles, forecast_shoots};
pub(crate) use variants::UnbootableTarget;
pub use variants::{VARIANT_REMARK, VariantChange};
pub(crate) use windows::FleetSimulator;

/// The version of the JSON format. Adding fields does not change it.
pub const SCHEMA_VERSION: u32 = 1;

/// The location of an object.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonPlace")]
pub struct DocumentLocation<'v> {
    /// The file.
    pub file: &'v str,
    /// Position of the document in the file, from 0.
    pub document: usize,
}

impl_detach!(DocumentLocation { file; document });

/// The kind of simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SimulationMode {
    /// Only the next window.
    Next,
    /// Independent windows at the start and on each date that changes the result.
    Timeline,
    /// Consecutive windows until no updates remain.
    Settled,
}

codes!(SimulationMode { Self::Next => "next", Self::Timeline => "timeline", Self::Settled => "settled" });

/// The output of `cpcap maintain --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MaintainReport<'a> {
    /// The version of this format.
    pub schema_version: u32,
    /// The simulated Shoots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub shoots: Vec<ShootForecast<'a>>,
    /// The profiles, if the input contains no Shoots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub profiles: Vec<ProfileForecast<'a>>,
}

/// A Shoot.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonShoot")]
pub struct ShootForecast<'a> {
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespace: Option<&'a str>,
    /// Its name.
    pub name: &'a str,
    /// Its location.
    #[serde(flatten)]
    pub place: DocumentLocation<'a>,
    /// Its profile.
    pub profile: ProfileName<'a>,
    /// Its automatic update settings.
    pub auto_update: AutoUpdateReport,
    /// `next`: only the next window. `timeline`: independent windows at the start and on each date
    /// that changes the result. `settled`: consecutive windows until no updates remain.
    #[schemars(with = "String", extend("enum" = SimulationMode::CODES))]
    pub windows_are: SimulationMode,
    /// The windows. Empty if the Shoot is being deleted.
    pub windows: Vec<WindowForecast<'a>>,
    /// The location of its profile.
    #[serde(skip)]
    pub profile_place: DocumentLocation<'a>,
    /// Whether it has worker pools.
    #[serde(skip)]
    pub has_pools: bool,
    /// The date of the first update or failure after these windows.
    #[serde(skip)]
    pub later: Option<Time>,
}

impl_detach!(ShootForecast {
    namespace, name, place, profile, windows, profile_place;
    auto_update, windows_are, has_pools, later
});

/// The automatic update settings of a Shoot.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonAutoUpdate")]
pub struct AutoUpdateReport {
    /// Whether Kubernetes is updated automatically.
    pub kubernetes_version: bool,
    /// Whether machine images are updated automatically.
    pub machine_image_version: bool,
}

/// A maintenance window.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonWindow")]
pub struct WindowForecast<'a> {
    /// The lifecycle date that this window immediately follows. Omitted for the initial windows.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// The time of the window.
    #[schemars(with = "String")]
    pub at: Time,
    /// Whether maintenance fails.
    pub fails: bool,
    /// The result for the control plane, followed by those for the worker pools.
    pub versions: Vec<VersionForecast<'a>>,
}

impl_detach!(WindowForecast { versions; date, at, fails });

/// The component that a version belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionComponent {
    /// The control plane, or the kubelets of a worker pool.
    Kubernetes,
    /// The machine image of a worker pool.
    Image,
}

codes!(VersionComponent { Self::Kubernetes => "kubernetes", Self::Image => "image" });

/// The result of a window for one version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UpdateOutcome {
    /// The version is unchanged.
    Stays,
    /// The version is updated automatically.
    Automatic,
    /// The version is force-updated.
    Forced,
    /// The update fails.
    Fails,
}

codes!(UpdateOutcome { Self::Stays => "stays", Self::Automatic => "automatic", Self::Forced => "forced", Self::Fails => "fails" });

/// A version of a Shoot in a window.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonVersion")]
pub struct VersionForecast<'a> {
    /// The component. `kubernetes` without a `pool` is the control plane.
    #[schemars(with = "String", extend("enum" = VersionComponent::CODES))]
    pub what: VersionComponent,
    /// The worker pool.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pool: Option<&'a str>,
    /// The image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<&'a str>,
    /// The image's update strategy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("enum" = list_strategy_codes()))]
    pub strategy: Option<&'static str>,
    /// Before the window.
    pub before: VersionDetails<'a>,
    /// After the window, if the version is updated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<VersionDetails<'a>>,
    /// The result: unchanged (`stays`), an `automatic` or `forced` update, or a failure (`fails`).
    #[schemars(with = "String", extend("enum" = UpdateOutcome::CODES))]
    pub outcome: UpdateOutcome,
    /// Why it is unchanged.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = list_no_update_codes()))]
    pub stays: Option<NoUpdateReason>,
    /// What triggers the update.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = UpdateCause::CODES))]
    pub cause: Option<UpdateCause<'a>>,
    /// Why it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<MissingVersionReport<'a>>,
    /// How the new version was chosen.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = UpdateMethod::CODES))]
    pub chosen: Option<UpdateMethod>,
    /// Why the update fails. `unknownMachineType` and `unknownImage` in any pool block the image
    /// updates of all pools. `updateRejected` means that the API server rejects the updated Shoot.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("enum" = list_fault_codes()))]
    pub fault: Option<&'static str>,
    /// An explanation of the result.
    pub reason: String,
    /// The image's versions, each with the reason that rules out an automatic update.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub candidates: Vec<UpdateCandidate<'a>>,
    /// The planned outcome. An error means that no pool's image is updated.
    #[serde(skip)]
    pub becomes: Result<Outcome<'a>, ImagesFault>,
    /// Whether the target version has no image reference for the pool.
    #[serde(skip)]
    pub moves_to_nothing: bool,
    /// The number among the pools with this name, from 1.
    #[serde(skip)]
    pub nth: usize,
}

impl_detach!(VersionForecast {
    pool, image, before, after, cause, missing, candidates, becomes;
    what, strategy, outcome, stays, chosen, fault, reason, moves_to_nothing, nth
});

fn list_strategy_codes() -> [&'static str; 3] {
    [Strategy::Patch, Strategy::Minor, Strategy::Major].map(Strategy::as_str)
}

/// Omits `NoUpdateReason::Nothing`, which never appears in output.
fn list_no_update_codes() -> [&'static str; 2] {
    [NoUpdateReason::NotAsked.code(), NoUpdateReason::UpToDate.code()]
}

fn list_fault_codes() -> Vec<&'static str> {
    let mut codes = [UpdateFailure::CODES, ImagesFault::CODES].concat();
    codes.push(UPDATE_REJECTED);
    codes
}

/// A version before or after a window.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonSide")]
pub struct VersionDetails<'a> {
    /// The version.
    pub version: &'a str,
    /// Its classification at that time. Omitted if the profile does not list it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub classification: Option<&'a str>,
    /// The index of the selected flavor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flavor: Option<usize>,
    /// The ambiguous flavors, which make machine creation fail.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tied_flavors: Vec<usize>,
    /// The image reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub artifact: Option<String>,
    /// Why there is no image reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_artifact: Option<String>,
}

impl_detach!(VersionDetails {
    version, classification;
    flavor, tied_flavors, artifact, no_artifact
});

/// Why a version is missing.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonMissing")]
pub struct MissingVersionReport<'a> {
    /// `unlisted`: the profile does not list it. `otherCase`: the image name differs in letter
    /// case. `filtered`: a filter excludes it.
    #[schemars(extend("enum" = Absence::CODES))]
    pub why: &'a str,
    /// The filter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub filter: Option<FilterReport<'a>>,
}

impl_detach!(MissingVersionReport { why, filter });

/// A filter.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonFilter")]
pub struct FilterReport<'a> {
    /// The filter's name.
    #[schemars(extend("enum" = ImageFilter::CODES))]
    pub name: &'a str,
    /// The relevant values: supported architectures, missing container runtimes, the kubelet
    /// constraint, or the minimum version for in-place updates.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<&'a str>,
}

impl_detach!(FilterReport { name, values });

/// A potential target of an automatic image update.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonCandidate")]
pub struct UpdateCandidate<'a> {
    /// The version.
    pub version: &'a str,
    /// Its classification at that time.
    pub classification: &'a str,
    /// The filter or reason that excludes it, or `candidate` if it is eligible.
    #[schemars(extend("enum" = list_candidate_codes()))]
    pub removed_by: &'a str,
    /// The values relevant to the filter.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<&'a str>,
    /// An explanation, to be printed after the version.
    #[serde(skip)]
    pub message: String,
}

impl_detach!(UpdateCandidate { version, classification, removed_by, values; message });

/// The value of [`UpdateCandidate::removed_by`] for a version that nothing excludes.
const CANDIDATE: &str = "candidate";

fn list_candidate_codes() -> Vec<&'static str> {
    let mut codes = vec![CANDIDATE];
    codes.extend_from_slice(ImageFilter::CODES);
    codes.extend_from_slice(CandidateSkipReason::CODES);
    codes
}

/// The version lifecycle of a profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonProfile")]
pub struct ProfileForecast<'a> {
    /// Its kind, namespace and name.
    #[serde(flatten)]
    pub name: ProfileName<'a>,
    /// Its location.
    #[serde(flatten)]
    pub place: DocumentLocation<'a>,
    /// The time from which upgrade paths are checked.
    #[schemars(with = "String")]
    pub now: Time,
    /// The changes of classifications, by date.
    pub transitions: Vec<Transition<'a>>,
    /// The versions that expire without an upgrade path for some configuration.
    pub stuck: Vec<MissingUpgradePath<'a>>,
    /// The inclusive time range, with `Time::MIN` or `Time::MAX` for an open end.
    #[serde(skip)]
    pub range: (Time, Time),
    /// Whether any version is expired by the end of the range.
    #[serde(skip)]
    pub expires: bool,
}

/// A version without an upgrade path.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "JsonStuck")]
pub struct MissingUpgradePath<'a> {
    /// Its expiration date. Omitted if it has already expired.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// The image. Omitted for Kubernetes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<&'a str>,
    /// The version.
    pub version: &'a str,
    /// The affected machine types.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub machine_types: Vec<&'a str>,
    /// The affected Kubernetes versions. Omitted if all are affected.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub kubernetes: Vec<&'a str>,
    /// Whether only pools with in-place updates are affected.
    pub in_place: bool,
    /// Why there is no upgrade path.
    #[schemars(with = "String", extend("enum" = UpdateFailure::CODES))]
    pub fault: UpdateFailure,
    /// An explanation of `fault`.
    pub reason: String,
    /// Whether all usable machine types are affected.
    #[serde(skip)]
    pub of_every_machine_type: bool,
}

impl<'a> DocumentLocation<'a> {
    /// Returns the location of an object.
    #[must_use]
    pub fn of(item: &DecodedObject<'_>, sources: &'a Sources) -> Self {
        Self {
            file: sources.get(item.file).name(),
            // An export is one List, whatever the position of the object in it.
            document: if item.source.is_stored() { 0 } else { item.document.index },
        }
    }
}

impl Default for MaintainReport<'_> {
    fn default() -> Self {
        Self { schema_version: SCHEMA_VERSION, shoots: Vec::new(), profiles: Vec::new() }
    }
}

impl ShootForecast<'_> {
    /// Whether a window fails, or selects a version without an image reference.
    #[must_use]
    pub fn fails(&self) -> bool {
        self.windows.iter().any(|window| {
            window.fails || window.versions.iter().any(|version| version.moves_to_nothing)
        })
    }

    /// `NAMESPACE/NAME`
    pub fn qualified_name(&self) -> String {
        qualified_name(self.namespace.unwrap_or_default(), self.name)
    }

    /// The most severe result in any window.
    pub fn worst_outcome(&self) -> UpdateOutcome {
        let versions = self.windows.iter().flat_map(|window| &window.versions);
        if self.fails() {
            UpdateOutcome::Fails
        } else {
            versions.map(|version| version.outcome).max().unwrap_or(UpdateOutcome::Stays)
        }
    }
}

impl VersionForecast<'_> {
    pub fn is_updated(&self) -> bool {
        self.after.is_some()
    }

    pub fn fails(&self) -> bool {
        self.outcome == UpdateOutcome::Fails
    }
}
