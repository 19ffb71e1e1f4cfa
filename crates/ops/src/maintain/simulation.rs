//! The library's entry points for maintenance forecasts.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::Landscape;
use cpcap_base::config::ProviderRules;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_linter::lint::ValidatedProfiles;

use crate::maintain::{ForecastOptions, MaintenanceForecast, simulate_profiles, simulate_shoots};

/// Simulates the maintenance of all Shoots in `landscape`, resolving references in `context` too.
/// The result borrows temporary data, so it is passed to `consume`.
pub fn forecast_shoots<T>(
    landscape: &Landscape<'_>,
    context: &Landscape<'_>,
    sources: &Sources,
    rules: &ProviderRules,
    options: ForecastOptions,
    consume: impl FnOnce(&MaintenanceForecast<'_>) -> T,
) -> T {
    let snapshot = Snapshot::new(landscape, context, sources, rules);
    consume(&simulate_shoots(&snapshot, &ValidatedProfiles::default(), options))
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
    consume(&simulate_profiles(&snapshot, &ValidatedProfiles::default(), now, range))
}
