//! Runs the maintenance simulation for all Shoots or profiles in the input.

use std::collections::BTreeMap;

use super::DocumentLocation;
use crate::analysis::Snapshot;
use crate::analysis::landscape::{DecodedObject, Landscape};
use crate::analysis::profile_errors::{AnswerKind, ShootQuestion, UnknownAnswer};
use crate::analysis::resolution::effective_profile::{EffectiveProfile, SHOOT_RELEVANT_FIELDS};
use crate::analysis::resolution::prepared::{PreparedProfile, UnresolvedShoot};
use crate::analysis::resolution::shoot_profiles::ShootProfiles;
use crate::analysis::reused_bindings::link_reused_bindings;
use crate::base::config::{Preview, ProviderRules};
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::gardener::shoot::ShootError;
use crate::linter::lint::ValidatedProfiles;
use crate::ops::maintain::{
    FleetSimulator, ForecastOptions, MaintainReport, ShootForecast, profile,
};

/// The result of [`forecast_shoots`] and [`forecast_profiles`].
#[derive(Debug)]
pub struct MaintenanceForecast<'v> {
    /// The report.
    pub report: MaintainReport<'v>,
    /// The profiles involved.
    pub profiles: Vec<&'v EffectiveProfile<'v>>,
    /// The simulated Shoots, each with its defaulting errors.
    pub shoots: Vec<(&'v DecodedObject<'v>, Vec<ShootError<'v>>)>,
    /// The objects that could not be simulated.
    pub unanswered: Vec<UnresolvedShoot<'v>>,
}

/// Simulates the maintenance of a Shoot. `stored` is the Shoot after defaulting.
#[must_use]
pub fn forecast_shoot<'v>(
    item: &'v DecodedObject<'v>,
    stored: &Shoot<'v>,
    profile: &'v PreparedProfile<'v>,
    options: ForecastOptions,
    sources: &'v Sources,
) -> ShootForecast<'v> {
    FleetSimulator::new(options, sources).forecast(item, stored, profile)
}

/// Simulates the maintenance of all Shoots in `landscape`, resolving references in `context` too.
/// The result borrows temporary data, so it is passed to `consume`.
///
/// ```
/// use cpcap::config::ProviderRules;
/// use cpcap::landscape::{InputFile, Landscape, parse_files};
/// use cpcap::maintain::{ForecastOptions, forecast_shoots};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec:
///   cloudProfile: {name: gcp}
///   kubernetes: {version: 1.34.0}
///   maintenance: {autoUpdate: {kubernetesVersion: true}}
///   provider: {type: gcp}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let landscape = Landscape::new(&files);
/// let context = Landscape::default();
/// let start = Time::parse("2027-01-31T00:00:00Z").unwrap();
/// let options = ForecastOptions { start, until: None, settle: false, explain: false };
///
/// forecast_shoots(&landscape, &context, &sources, &ProviderRules::default(), options, |forecast| {
///     let window = &forecast.report.shoots[0].windows[0];
///     assert_eq!(window.versions[0].after.as_ref().unwrap().version, "1.34.2");
/// });
/// ```
pub fn forecast_shoots<T>(
    landscape: &Landscape<'_>,
    context: &Landscape<'_>,
    sources: &Sources,
    rules: &ProviderRules,
    options: ForecastOptions,
    consume: impl FnOnce(&MaintenanceForecast<'_>) -> T,
) -> T {
    let snapshot = Snapshot::new(landscape, context, sources, rules);
    let matchers = snapshot.referred().matchers(snapshot.preview);
    let prepared = PreparedProfile::all(&matchers, options.start);
    let (forecast, _) = simulate_shoots(
        &snapshot,
        snapshot.referred(),
        &prepared,
        &ValidatedProfiles::default(),
        options,
    );
    consume(&forecast)
}

/// Simulates the maintenance of all Shoots in the input. The result borrows from `prepared`, which
/// has each of the `referred` profiles once, however many Shoots use it.
/// The Shoots that depend on an error in `validated` are returned separately.
pub(crate) fn simulate_shoots<'v>(
    snapshot: &'v Snapshot<'_>,
    referred: &'v ShootProfiles<'v>,
    prepared: &'v BTreeMap<usize, PreparedProfile<'v>>,
    validated: &ValidatedProfiles<'v>,
    options: ForecastOptions,
) -> (MaintenanceForecast<'v>, Vec<UnknownAnswer>) {
    link_reused_bindings(snapshot);
    let ties = snapshot.ties();
    let mut shoot_entries = Vec::new();
    let mut shoots = Vec::new();
    let mut unanswered = Vec::new();
    let mut unknown = Vec::new();
    let mut simulator = FleetSimulator::new(options, snapshot.sources);
    for (item, written) in snapshot.input.shoots() {
        if let Ok(profile) = PreparedProfile::of(item, (referred, ties), prepared)
            && let Some(own) = referred.find_object(item)
            && let Some(answer) =
                validated.errors_of(own).for_shoot(item, profile, ShootQuestion::Maintenance)
        {
            unknown.push(answer);
            continue;
        }
        match PreparedProfile::whole_of(item, (referred, ties), prepared) {
            Ok(profile) => {
                let admitted = profile.stored(&written);
                let mut forecast = simulator.forecast(item, &admitted.shoot, profile);
                if let Some(own) = referred.find_object(item) {
                    forecast.profile.namespace = own.object.namespace();
                    forecast.profile.name = *own.object.meta.name;
                    forecast.profile_place = DocumentLocation::of(own, snapshot.sources);
                }
                shoot_entries.push(forecast);
                shoots.push((item, admitted.mutation));
            }
            Err(reason) => unanswered.push(reason),
        }
    }
    let forecast = MaintenanceForecast {
        report: MaintainReport { shoots: shoot_entries, ..MaintainReport::default() },
        profiles: referred.profiles().map(|(_, effective)| effective).collect(),
        shoots,
        unanswered,
    };
    (forecast, unknown)
}

/// Lists each profile's classification changes within the inclusive `range`, and the versions that
/// lack an upgrade path from `now` onwards.
pub fn forecast_profiles<T>(
    landscape: &Landscape<'_>,
    context: &Landscape<'_>,
    sources: &Sources,
    rules: &ProviderRules,
    (now, range): (Time, (Time, Time)),
    consume: impl FnOnce(&MaintenanceForecast<'_>) -> T,
) -> T {
    let snapshot = Snapshot::new(landscape, context, sources, rules);
    let profiles = resolve_profiles(&snapshot);
    let matchers = profiles.matchers(snapshot.preview);
    consume(&profiles.forecast(&matchers, now, range, sources))
}

/// The profiles in the input.
pub(crate) struct InputProfiles<'v> {
    effective: Vec<EffectiveProfile<'v>>,
    unresolved: Vec<UnresolvedShoot<'v>>,
}

/// Merges each profile in the input with its parent, and sets aside those that are not fully known.
pub(crate) fn resolve_profiles<'v>(snapshot: &'v Snapshot<'_>) -> InputProfiles<'v> {
    let sources = snapshot.sources;
    let preview = snapshot.preview;
    let parents = snapshot.parents();
    let ties = snapshot.ties();
    let mut effective = Vec::new();
    let mut unresolved = Vec::new();
    for resolved in
        snapshot.input.items.iter().filter_map(|item| EffectiveProfile::new(item, parents, sources))
    {
        match resolved {
            Ok(mut profile) => {
                profile.add(preview);
                if let Some((item, path)) = profile.unread(SHOOT_RELEVANT_FIELDS) {
                    unresolved.push(UnresolvedShoot::Unread(item, path));
                } else if let Some(tie) = ties.for_user(profile.item) {
                    unresolved.push(UnresolvedShoot::Tied(tie));
                } else {
                    effective.push(profile);
                }
            }
            Err(orphan) => unresolved.push(UnresolvedShoot::NoParent(orphan)),
        }
    }
    InputProfiles { effective, unresolved }
}

impl<'v> InputProfiles<'v> {
    /// Removes the entries and profiles whose upgrade paths depend on an error, and returns them.
    pub(crate) fn remove_invalid(
        &mut self,
        validated: &ValidatedProfiles<'v>,
    ) -> Vec<UnknownAnswer> {
        let mut unknown = Vec::new();
        self.effective.retain_mut(|effective| {
            let errors = validated.errors_of(effective.item);
            if let Some(error) = errors.for_whole_matrix() {
                unknown.push(UnknownAnswer::new(
                    AnswerKind::Profile,
                    Some(&effective.name().qualified()),
                    error,
                ));
                return false;
            }
            unknown.extend(errors.remove_invalid_upgrades(&mut effective.profile));
            true
        });
        unknown
    }

    /// Builds the matchers that a forecast borrows from.
    pub(crate) fn matchers(&self, preview: Preview) -> Vec<Matcher<'_, 'v>> {
        self.effective.iter().map(|profile| profile.matcher(preview)).collect()
    }

    /// See [`forecast_profiles`].
    pub(crate) fn forecast(
        &'v self,
        matchers: &'v [Matcher<'v, 'v>],
        now: Time,
        range: (Time, Time),
        sources: &'v Sources,
    ) -> MaintenanceForecast<'v> {
        let forecasts = self.effective.iter().zip(matchers).map(|(effective, matcher)| {
            profile::forecast_profile(effective, &Maintenance::new(matcher), now, range, sources)
        });
        MaintenanceForecast {
            report: MaintainReport { profiles: forecasts.collect(), ..MaintainReport::default() },
            profiles: self.effective.iter().collect(),
            shoots: Vec::new(),
            unanswered: self.unresolved.clone(),
        }
    }
}
