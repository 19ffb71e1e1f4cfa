//! The library's entry points for maintenance forecasts.

use crate::analysis::Snapshot;
use crate::analysis::landscape::Landscape;
use crate::base::config::ProviderRules;
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::linter::lint::ValidatedProfiles;
use crate::ops::maintain::{
    ForecastOptions, MaintenanceForecast, simulate_profiles, simulate_shoots,
};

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
