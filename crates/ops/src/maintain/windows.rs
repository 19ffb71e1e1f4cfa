//! Selects the windows of a forecast that `maintain` and `retire` show.

use std::collections::BTreeMap;
use std::sync::Arc;

use cpcap_analysis::forecast::{ForecastSubject, ForecastWindow, Forecaster, equivalence_key};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::memo::Memo;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;

use crate::maintain::cleanup::explain_cleanups;
use crate::maintain::expirations::{Expiration, explain_expirations, list_expirations};
use crate::maintain::nodes::explain_node_effects;
use crate::maintain::shoot::{report_shoot, report_window};
use crate::maintain::variants::{UnsuitableUpdates, explain_unsuitable_updates};
use crate::maintain::{ForecastOptions, ShootForecast, SimulationMode};

/// The windows of equivalent Shoots, and the date of the first update or failure after them.
type SharedWindows<'v> = (Arc<[ForecastWindow<'v>]>, Option<Time>);

/// The forecasts of one profile, by the equivalence key of their Shoots.
struct ProfileForecasts<'v> {
    forecaster: Forecaster<'v, 'v>,
    windows: Memo<Vec<u8>, SharedWindows<'v>>,
    /// By row of the last window.
    expirations: Memo<Vec<u8>, Vec<Option<Expiration>>>,
}

/// Simulates the maintenance of many Shoots. Equivalent ones share their windows.
pub(crate) struct FleetSimulator<'v> {
    options: ForecastOptions,
    sources: &'v Sources,
    profiles: BTreeMap<ObjectId<'v>, ProfileForecasts<'v>>,
}

impl<'v> FleetSimulator<'v> {
    pub(crate) fn new(options: ForecastOptions, sources: &'v Sources) -> Self {
        Self { options, sources, profiles: BTreeMap::new() }
    }

    /// Also returns the updates that do not suit the hardware of a pool, and the first expiration
    /// after the windows. A timeline has none.
    pub(crate) fn forecast_with_remarks(
        &mut self,
        item: &'v DecodedObject<'v>,
        shoot: &Shoot<'v>,
        profile: &'v PreparedProfile<'v>,
    ) -> (ShootForecast<'v>, UnsuitableUpdates, Option<Expiration>) {
        let options = self.options;
        let range = (options.start, options.until.unwrap_or(options.start));
        let prepare = || ProfileForecasts {
            forecaster: Forecaster::new(
                profile.usable,
                &profile.maintenance,
                &profile.offer,
                range,
            ),
            windows: Memo::default(),
            expirations: Memo::default(),
        };
        let forecasts =
            self.profiles.entry(profile.usable.item.object_id()).or_insert_with(prepare);
        let subject = ForecastSubject { item, shoot };
        let key = equivalence_key(item);
        let (windows, later) = forecasts.windows.get_or_compute(key.clone(), || {
            let windows = select_windows(&forecasts.forecaster, subject, options);
            let later = windows.last().and_then(|last| last.find_next_event(&profile.maintenance));
            (windows, later)
        });
        let mut forecast = report_shoot(subject, &windows, later, profile, options, self.sources);
        let unsuitable = explain_unsuitable_updates(
            &mut forecast,
            &windows,
            &forecasts.forecaster,
            *shoot.region,
        );
        explain_node_effects(&mut forecast, item, shoot);
        explain_cleanups(&mut forecast, item);
        let mut expiration = None;
        if options.until.is_none()
            && let Some((report, last)) = forecast.windows.last_mut().zip(windows.last())
        {
            let forecast_after = |date| {
                let window = forecasts.forecaster.forecast_later_window(subject, last, date);
                report_window(shoot, &subject.cluster(), &window, profile, false)
            };
            let expirations = forecasts
                .expirations
                .get_or_compute(key, || list_expirations(report, &profile.offer, &forecast_after));
            expiration = explain_expirations(report, &expirations);
        }
        (forecast, unsuitable, expiration)
    }
}

impl ForecastOptions {
    pub(super) fn mode(self) -> SimulationMode {
        match (self.settle, self.until) {
            (true, _) => SimulationMode::Settled,
            (false, Some(_)) => SimulationMode::Timeline,
            (false, None) => SimulationMode::Next,
        }
    }
}

fn select_windows<'v>(
    forecaster: &Forecaster<'v, 'v>,
    subject: ForecastSubject<'_, 'v>,
    options: ForecastOptions,
) -> Arc<[ForecastWindow<'v>]> {
    match (options.settle, options.until) {
        (false, _) => forecaster.forecast_timeline(subject),
        (true, Some(_)) => forecaster.forecast_windows(subject),
        (true, None) => forecaster.forecast_until_settled(subject),
    }
}
