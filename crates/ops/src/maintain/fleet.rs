//! Forecasts all Shoots or all profiles in the input.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::Snapshot;
use cpcap_analysis::binding_successors::link_binding_successors;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::profile_errors::{AnswerKind, ProfileErrors, ShootQuestion, UnknownAnswer};
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, ProfileObjects, SHOOT_RELEVANT_FIELDS,
};
use cpcap_analysis::resolution::prepared::{PreparedProfile, UnresolvedShoot};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::pool::Detach as _;
use cpcap_base::source::Span;
use cpcap_gardener::maintenance::Maintenance;
use cpcap_linter::lint::ValidatedProfiles;

use super::{
    DocumentLocation, Expiration, FlavorNames, FleetSimulator, ForecastOptions, MaintainReport,
    ShootForecast, VariantChange, VersionCalendar, build_calendar, profile,
};

/// The forecast for the Shoots in the input, or for its profiles.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct MaintenanceForecast<'v> {
    /// What `cpcap maintain --format json` prints.
    pub report: MaintainReport<'v>,
    /// One entry for each Shoot in `report`.
    #[doc(hidden)]
    pub shoots: Vec<SimulatedShoot<'v>>,
    /// The profiles of the Shoots, or those in `report`.
    #[doc(hidden)]
    pub profiles: HashSet<ObjectId<'v>>,
    /// The objects that could not be simulated.
    pub unanswered: Vec<UnresolvedShoot<'v>>,
    /// The answers that depend on an error in a profile.
    #[doc(hidden)]
    pub unknown: Vec<UnknownAnswer>,
}

/// What a report needs to know about a Shoot besides its [`ShootForecast`].
#[derive(Debug)]
pub struct SimulatedShoot<'v> {
    pub item: &'v DecodedObject<'v>,
    /// The fields that the API server cannot default.
    pub undefaulted: Vec<(Span, FieldPath)>,
    pub flavor_names: Arc<FlavorNames<'v>>,
    pub variant_changes: Vec<VariantChange>,
    /// The first expiration of one of its resulting versions. A timeline has none.
    pub next_expiration: Option<Expiration>,
}

enum ShootResult<'v> {
    Simulated(Box<ShootForecast<'v>>, SimulatedShoot<'v>),
    Unanswered(UnresolvedShoot<'v>),
    Unknown(UnknownAnswer),
}

/// A Shoot, and its profile.
type LocatedShoot<'a, 'v> =
    (&'a DecodedObject<'a>, Result<ProfileObjects<'a>, UnresolvedShoot<'v>>);

/// Simulates the maintenance of all Shoots in the input.
pub fn simulate_shoots<'v, 'a>(
    snapshot: &'v Snapshot<'a>,
    validated: &ValidatedProfiles<'a>,
    options: ForecastOptions,
) -> MaintenanceForecast<'v> {
    link_binding_successors(snapshot);
    let shoots = snapshot.input.items.iter().filter(|item| item.is_shoot());
    let shoots: Vec<_> = shoots.map(|item| (item, snapshot.locate_shoot_profile(item))).collect();
    let results = visit_merged(
        [snapshot],
        &shoots,
        |(_, profile)| [profile.as_ref().ok().map(|profile| profile.item)],
        |[profile], group| simulate_group(group, profile, snapshot, validated, options),
    );
    let profiles = snapshot.list_shoot_profiles().map(DecodedObject::object_id).collect();
    let mut forecast = MaintenanceForecast { profiles, ..MaintenanceForecast::default() };
    for result in results {
        match result {
            ShootResult::Simulated(report, shoot) => {
                forecast.report.shoots.push(*report);
                forecast.shoots.push(shoot);
            }
            ShootResult::Unanswered(reason) => forecast.unanswered.push(reason),
            ShootResult::Unknown(answer) => forecast.unknown.push(answer),
        }
    }
    forecast
}

impl MaintenanceForecast<'_> {
    /// Returns [`Self::profiles`] in the order of the objects, without those that lack their parent.
    pub(crate) fn list_profiles<'a>(&self, snapshot: &Snapshot<'a>) -> Vec<ProfileObjects<'a>> {
        let objects = snapshot.objects().iter();
        let profiles = objects.filter(|item| self.profiles.contains(&item.object_id()));
        profiles.filter_map(|item| snapshot.nearest_profile(item)?.ok()).collect()
    }
}

/// Simulates Shoots whose profiles are equal to `profile`.
fn simulate_group<'v, 'a>(
    group: &[&LocatedShoot<'a, 'v>],
    profile: Option<&EffectiveProfile<'a>>,
    snapshot: &'v Snapshot<'a>,
    validated: &ValidatedProfiles<'a>,
    options: ForecastOptions,
) -> Vec<ShootResult<'v>> {
    let matcher = profile.map(|profile| profile.matcher(snapshot.preview));
    let prepared = profile
        .zip(matcher.as_ref())
        .map(|(profile, matcher)| PreparedProfile::new(profile, matcher, options.start));
    let mut simulator = FleetSimulator::new(options, snapshot.sources);
    let mut names = FlavorNames::default();
    let mut simulate = |(item, objects): &LocatedShoot<'a, 'v>| {
        let objects = match objects {
            Ok(objects) => *objects,
            Err(reason) => return ShootResult::Unanswered(reason.clone()),
        };
        let Some((profile, written)) = prepared.as_ref().zip(item.shoot()) else {
            return ShootResult::Unanswered(UnresolvedShoot::NoProfile(item));
        };
        let errors = validated.errors_of(objects.item);
        if let Some(answer) = errors.for_shoot(item, profile, ShootQuestion::Maintenance) {
            return ShootResult::Unknown(answer);
        }
        if let Some((object, path)) = objects.find_unreadable(SHOOT_RELEVANT_FIELDS) {
            return ShootResult::Unanswered(UnresolvedShoot::Unread(object, path));
        }
        let admitted = profile.stored(&written);
        let (forecast, unsuitable, next_expiration) =
            simulator.forecast_with_remarks(item, &admitted.shoot, profile);
        let forecast = ShootForecast {
            profile: objects.name(),
            profile_place: DocumentLocation::of(objects.item, snapshot.sources),
            ..forecast.detach(&snapshot.text)
        };
        names.add(&forecast, profile.offer.matcher);
        let undefaulted = admitted.mutation.into_iter().map(|error| (error.span, error.path));
        let shoot = SimulatedShoot {
            item,
            undefaulted: undefaulted.collect(),
            flavor_names: Arc::default(),
            variant_changes: unsuitable.variants,
            next_expiration,
        };
        ShootResult::Simulated(Box::new(forecast), shoot)
    };
    let mut results: Vec<_> = group.iter().map(|shoot| simulate(shoot)).collect();
    let names = Arc::new(names);
    for result in &mut results {
        if let ShootResult::Simulated(_, shoot) = result {
            shoot.flavor_names = Arc::clone(&names);
        }
    }
    results
}

/// Lists the classification changes of each profile within the inclusive `range`, and the versions that
/// lack an upgrade path from `now` onwards.
pub fn simulate_profiles<'v, 'a>(
    snapshot: &'v Snapshot<'a>,
    validated: &ValidatedProfiles<'a>,
    now: Time,
    range: (Time, Time),
) -> MaintenanceForecast<'v> {
    let mut profiles = Vec::new();
    let mut unanswered = Vec::new();
    let items = snapshot.input.items.iter().filter(|item| !item.is_shoot());
    for located in items.filter_map(|item| snapshot.nearest_profile(item)) {
        match located {
            Ok(profile) => {
                if let Some((item, path)) = profile.find_unreadable(SHOOT_RELEVANT_FIELDS) {
                    unanswered.push(UnresolvedShoot::Unread(item, path));
                } else if let Some(tie) = snapshot.ties().for_user(profile.item) {
                    unanswered.push(UnresolvedShoot::Tied(tie));
                } else {
                    profiles.push(profile);
                }
            }
            Err(orphan) => unanswered.push(UnresolvedShoot::NoParent(orphan)),
        }
    }
    let results = snapshot.visit_profiles(&profiles, |effective| {
        let errors = validated.errors_of(effective.item);
        if let Some(error) = errors.for_whole_matrix() {
            let name = effective.name().qualified();
            return (None, vec![UnknownAnswer::new(AnswerKind::Profile, Some(&name), error)]);
        }
        let (valid, unknown) = remove_invalid_upgrades(effective, &errors);
        let matcher = valid.matcher(snapshot.preview);
        let maintenance = Maintenance::new(&matcher);
        let report = profile::forecast_profile(&valid, &maintenance, now, range, snapshot.sources);
        (Some(report), unknown)
    });
    let mut forecast = MaintenanceForecast { unanswered, ..MaintenanceForecast::default() };
    for (profile, result) in profiles.into_iter().zip(results) {
        let (report, unknown) = result.unwrap_or_default();
        forecast.profiles.extend(report.is_some().then(|| profile.item.object_id()));
        forecast.report.profiles.extend(report);
        forecast.unknown.extend(unknown);
    }
    forecast
}

/// Returns a copy without the entries whose upgrade paths depend on an error, and those entries.
fn remove_invalid_upgrades<'a>(
    effective: &EffectiveProfile<'a>,
    errors: &ProfileErrors,
) -> (EffectiveProfile<'a>, Vec<UnknownAnswer>) {
    let mut profile = effective.profile.clone();
    let unknown = errors.remove_invalid_upgrades(&mut profile);
    (effective.with_spec(profile), unknown)
}

/// Builds the calendar of each profile, or says which error it depends on.
pub fn build_calendars<'a>(
    snapshot: &Snapshot<'a>,
    forecast: &MaintenanceForecast<'_>,
    validated: &ValidatedProfiles<'a>,
    now: Time,
    range: (Time, Time),
) -> Vec<Result<VersionCalendar<'a>, Box<UnknownAnswer>>> {
    let is_about_profiles = !forecast.report.profiles.is_empty();
    let calendars = snapshot.visit_profiles(&forecast.list_profiles(snapshot), |effective| {
        let errors = validated.errors_of(effective.item);
        if is_about_profiles {
            let (valid, _) = remove_invalid_upgrades(effective, &errors);
            return Ok(build_calendar(&valid, now, range, snapshot.sources));
        }
        match errors.for_calendar(&effective.profile) {
            Some(error) => {
                let name = effective.name().qualified();
                Err(Box::new(UnknownAnswer::new(AnswerKind::Profile, Some(&name), &error)))
            }
            None => Ok(build_calendar(effective, now, range, snapshot.sources)),
        }
    });
    calendars.into_iter().flatten().collect()
}
