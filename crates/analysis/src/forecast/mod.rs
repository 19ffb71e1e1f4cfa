//! Forecasts what happens to a stored Shoot under one revision of its profile: whether it can be
//! updated, which images its pools get, and what each maintenance window does
//! (`docs/gardener/maintenance.md`). No other module plans a window, which `clippy.toml` enforces.

mod admission;
mod comparison;
mod edits;
mod equivalence;
mod flavors;
mod harm;
mod image_regressions;
mod images;
mod new_updates;
mod next_window;
mod regressions;
mod steps;
mod unbootable;
mod variants;
mod windows;

use std::sync::{Arc, OnceLock};

use crate::landscape::DecodedObject;
use crate::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Deployment;
use cpcap_base::memo::Memo;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::maintenance::{Cluster, Maintenance, SimulatedWindow};
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::shoot::unmanaged::ImagePolicy;
use cpcap_gardener::shoot::{
    ImageLookupCache, ProfileCatalog, Rejection, find_disallowed_values, find_unavailable_entries,
};
use images::{SelectedImage, SelectionKey};
use steps::UpdateStep;

pub use admission::{UpdateSimulator, build_image_lookup};
pub use comparison::{compare_forecasts, find_update_changes, is_unaffected};
pub use edits::{ProfileEdits, ProfileEditsCache};
pub use equivalence::equivalence_key;
pub use flavors::{FlavorChange, ValueChange, format_value_changes};
pub use harm::{Harm, ImageArchitecture, Regression, VersionMove};
pub use image_regressions::find_other_architecture;
pub use images::{FlavorValues, PoolSetup, build_pool_setup, list_setup_fields, sort_capabilities};
pub use new_updates::{ForecastDifference, ScheduledUpdate};
pub use next_window::{NextUpdate, NextWindow, UpdateChange};
pub use steps::Component;
pub use windows::{ForecastWindow, plan_for_lint};

/// A Shoot as the API server stores it.
#[derive(Clone, Copy)]
pub struct ForecastSubject<'s, 'a> {
    /// Its manifest or export.
    pub item: &'a DecodedObject<'a>,
    /// Its typed fields, after defaulting.
    pub shoot: &'s Shoot<'a>,
}

impl<'a> ForecastSubject<'_, 'a> {
    /// The versions that the controller maintains.
    pub fn cluster(self) -> Cluster<'a> {
        let mut cluster = Cluster::new(self.shoot);
        if !ImagePolicy::of(self.item.cursor(), self.item.release()).is_managed() {
            for pool in &mut cluster.pools {
                pool.image = None;
            }
        }
        cluster
    }

    /// The controller skips a Shoot that is being deleted, so it has no forecast.
    pub(crate) fn is_maintained(self) -> bool {
        !self.item.object.meta.is_deleted()
    }
}

/// What happens to one Shoot.
struct Forecast<'a> {
    /// The current versions.
    cluster: Cluster<'a>,
    region: &'a str,
    /// Why an unrelated update, such as a new label, is rejected.
    blockers: Vec<Rejection<'a>>,
    /// What the Shoot uses although it could not be created with it.
    unavailable: Vec<Rejection<'a>>,
    /// For each pool, its current image and then the targets of its planned updates. Empty until
    /// [`Forecaster::select_images`] has run.
    images: Vec<Vec<Arc<SelectedImage<'a>>>>,
    windows: Arc<[ForecastWindow<'a>]>,
}

impl<'a> Forecast<'a> {
    fn new(subject: ForecastSubject<'_, 'a>, windows: Arc<[ForecastWindow<'a>]>) -> Self {
        Self {
            cluster: subject.cluster(),
            region: *subject.shoot.region,
            blockers: Vec::new(),
            unavailable: Vec::new(),
            images: Vec::new(),
            windows,
        }
    }
}

/// Computes the forecasts for the Shoots of one profile. Indexes are built on first use.
pub struct Forecaster<'p, 'a> {
    profile: &'a EffectiveProfile<'a>,
    maintenance: &'p Maintenance<'a, 'a, 'a>,
    /// The admission tables as of `start`.
    catalog: &'p ProfileCatalog<'a>,
    deployment: Deployment,
    /// The time of the first window.
    start: Time,
    /// The end of the forecast.
    until: Time,
    /// The caller's image lookup, which saves building `image_lookup`.
    shared_lookup: Option<&'p ImageLookupCache<'a, 'a>>,
    image_lookup: OnceLock<Option<ImageLookupCache<'a, 'a>>>,
    artifacts: OnceLock<Option<Catalog<'a, 'a>>>,
    boot_index: OnceLock<BootIndex>,
    selections: Memo<SelectionKey<'a>, Arc<SelectedImage<'a>>>,
    transitions: OnceLock<Vec<windows::VersionTransition>>,
    /// The planned windows, by the cluster without pool names.
    schedules: Memo<Cluster<'a>, Arc<[ForecastWindow<'a>]>>,
}

impl<'p, 'a> Forecaster<'p, 'a> {
    /// `catalog` must be prepared for `start`, the time of the first window.
    pub fn new(
        profile: &'a EffectiveProfile<'a>,
        maintenance: &'p Maintenance<'a, 'a, 'a>,
        catalog: &'p ProfileCatalog<'a>,
        (start, until): (Time, Time),
    ) -> Self {
        Self {
            profile,
            maintenance,
            catalog,
            deployment: profile.item.source.server_settings(),
            start,
            until,
            shared_lookup: None,
            image_lookup: OnceLock::new(),
            artifacts: OnceLock::new(),
            boot_index: OnceLock::new(),
            selections: Memo::default(),
            transitions: OnceLock::new(),
            schedules: Memo::default(),
        }
    }

    /// Uses the result of [`build_image_lookup`] for this profile, if the caller has it.
    pub fn with_image_lookup(mut self, lookup: Option<&'p ImageLookupCache<'a, 'a>>) -> Self {
        self.shared_lookup = lookup;
        self
    }

    /// Skips the windows that are known to be admitted and, without `checks_state`, the checks of
    /// the Shoot's current state.
    fn forecast(
        &self,
        subject: ForecastSubject<'_, 'a>,
        checks_state: bool,
        is_admitted: &dyn Fn(&SimulatedWindow<'a>) -> bool,
    ) -> Forecast<'a> {
        let simulator = UpdateSimulator::new(self, subject);
        let check = |window: &SimulatedWindow<'a>| {
            if is_admitted(window) { Vec::new() } else { simulator.check_window(window) }
        };
        let windows = self.admit_schedule(self.plan_schedule(subject.cluster()), &check);
        let mut forecast = Forecast::new(subject, windows);
        if checks_state {
            forecast.blockers = simulator.check_unrelated_update();
            forecast.unavailable = find_unavailable_entries(subject.shoot, self.catalog);
            if let Some(profile) = self.profile.terms() {
                let values = find_disallowed_values(subject.shoot, profile);
                forecast.unavailable.extend(values);
            }
        }
        forecast
    }

    /// A forecast in which every update is admitted. It is much cheaper than the real one.
    fn forecast_optimistically(&self, subject: ForecastSubject<'_, 'a>) -> Forecast<'a> {
        Forecast::new(subject, self.plan_schedule(subject.cluster()))
    }

    /// `skipped` holds the number of leading updates of each pool whose targets are left out.
    fn select_images(&self, forecast: &mut Forecast<'a>, skipped: &[usize]) {
        let Forecast { cluster, windows, .. } = &*forecast;
        let mut images = vec![Vec::new(); cluster.pools.len()];
        for ((index, pool), selected) in cluster.pools.iter().enumerate().zip(&mut images) {
            let Some(image) = pool.image else { continue };
            let targets = windows
                .iter()
                .filter_map(|window| UpdateStep::find(window, Component::Image(index))?.target())
                .skip(skipped.get(index).copied().unwrap_or(0));
            let select = |version| self.select_image(pool, (image.name, version), forecast.region);
            selected.extend(std::iter::once(image.version).chain(targets).map(select));
        }
        forecast.images = images;
    }
}
