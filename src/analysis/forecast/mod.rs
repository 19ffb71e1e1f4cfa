//! Forecasts what happens to a stored Shoot under one revision of its profile: whether it can be
//! updated, which images its pools get, and what each maintenance window does
//! (`docs/gardener/maintenance.md`).

mod admission;
mod equivalence;
mod windows;

use std::sync::{Arc, OnceLock};

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::config::Deployment;
use crate::base::memo::Memo;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, Maintenance};
use crate::gardener::shoot::{ImageLookupCache, ProfileCatalog};

pub(crate) use admission::{UpdateSimulator, build_image_lookup};
pub(crate) use equivalence::equivalence_key;
pub(crate) use windows::ForecastWindow;

/// A Shoot as the API server stores it.
#[derive(Clone, Copy)]
pub(crate) struct ForecastSubject<'s, 'a> {
    /// Its manifest or export.
    pub item: &'a DecodedObject<'a>,
    /// Its typed fields, after defaulting.
    pub shoot: &'s Shoot<'a>,
}

/// Computes the forecasts for the Shoots of one profile. Indexes are built on first use.
pub(crate) struct Forecaster<'p, 'a> {
    profile: &'a EffectiveProfile<'a>,
    maintenance: &'p Maintenance<'a, 'a, 'a>,
    /// The admission tables as of `start`.
    catalog: &'p ProfileCatalog<'a>,
    deployment: Deployment,
    /// The time of the first window.
    start: Time,
    /// The end of the forecast.
    until: Time,
    image_lookup: OnceLock<Option<ImageLookupCache<'a, 'a>>>,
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
            deployment: Deployment {
                release: profile.item.release(),
                ..Deployment::default()
            },
            start,
            until,
            image_lookup: OnceLock::new(),
            transitions: OnceLock::new(),
            schedules: Memo::new(),
        }
    }
}
