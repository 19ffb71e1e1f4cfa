//! Selects the windows of a forecast that `maintain` and `retire` show.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::analysis::forecast::{
    ForecastSubject, ForecastWindow, Forecaster, UpdateSimulator, equivalence_key,
};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::memo::Memo;
use crate::base::model::shoot::Shoot;
use crate::base::source::Sources;
use crate::gardener::maintenance::{Cluster, SimulatedWindow};
use crate::ops::maintain::nodes::explain_node_effects;
use crate::ops::maintain::shoot::report_shoot;
use crate::ops::maintain::{ForecastOptions, ShootForecast, SimulationMode};

/// The forecasts of one profile, by the equivalence key of their Shoots.
struct ProfileForecasts<'v> {
    forecaster: Forecaster<'v, 'v>,
    windows: Memo<Vec<u8>, Arc<[ForecastWindow<'v>]>>,
}

/// Simulates the maintenance of many Shoots. Equivalent ones share their windows.
pub(crate) struct FleetSimulator<'v> {
    options: ForecastOptions,
    sources: &'v Sources,
    profiles: BTreeMap<ObjectId<'v>, ProfileForecasts<'v>>,
}

impl<'v> FleetSimulator<'v> {
    pub(crate) fn new(options: ForecastOptions, sources: &'v Sources) -> Self {
        Self {
            options,
            sources,
            profiles: BTreeMap::new(),
        }
    }

    /// `shoot` is the Shoot of `item` after defaulting.
    pub(crate) fn forecast(
        &mut self,
        item: &'v DecodedObject<'v>,
        shoot: &Shoot<'v>,
        profile: &'v PreparedProfile<'v>,
    ) -> ShootForecast<'v> {
        let options = self.options;
        let range = (options.start, options.until.unwrap_or(options.start));
        let prepare = || ProfileForecasts {
            forecaster: Forecaster::new(
                profile.usable,
                &profile.maintenance,
                &profile.offer,
                range,
            ),
            windows: Memo::new(),
        };
        let forecasts =
            (self.profiles.entry(profile.usable.item.object_id())).or_insert_with(prepare);
        let subject = ForecastSubject { item, shoot };
        let windows = forecasts.windows.get_or_compute(equivalence_key(item), || {
            select_windows(&forecasts.forecaster, subject, profile, options)
        });
        let mut forecast = report_shoot(subject, &windows, profile, options, self.sources);
        explain_node_effects(&mut forecast, item, shoot);
        forecast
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
    profile: &PreparedProfile<'v>,
    options: ForecastOptions,
) -> Arc<[ForecastWindow<'v>]> {
    let (maintenance, start) = (&profile.maintenance, options.start);
    if !options.settle {
        let simulator = UpdateSimulator::new(forecaster, subject);
        let until = options.until.unwrap_or(start);
        let timeline = maintenance.timeline(&Cluster::new(subject.shoot), start, until);
        let admit = |simulated| ForecastWindow {
            rejections: simulator.check_window(&simulated),
            simulated,
        };
        return timeline.into_iter().map(admit).collect();
    }
    let windows = forecaster.forecast_windows(subject);
    // Without an end date, the last window shows why the final versions stay.
    let Some(last) =
        (windows.last()).filter(|last| options.until.is_none() && last.updates_shoot())
    else {
        return windows;
    };
    let cluster = last.resulting_cluster();
    let settled = ForecastWindow {
        simulated: SimulatedWindow {
            date: None,
            at: start,
            plan: maintenance.plan(&cluster, start),
            cluster,
        },
        rejections: Vec::new(),
    };
    windows.iter().cloned().chain([settled]).collect()
}
