//! Explains the maintenance windows of one Shoot.

use cpcap_analysis::forecast::{ForecastSubject, ForecastWindow};
use cpcap_analysis::messages::maintenance::{
    self, PoolContext, explain_missing_upgrade_path, last_transition, next_expiration,
};
use cpcap_analysis::messages::{QuoteStyle, artifacts, format_date};
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::maintenance::{
    Absence, CandidateExclusion, Cluster, ExcludedTargets, ForcedUpdateScope, ImageFilter,
    ImagesFault, InPlaceFault, KubernetesStep, MaintainedPool, Maintenance, NoUpdateReason,
    Outcome, SimulatedWindow, Strategy, UpdateCause, UpdateMethod, UpdateScope, VersionUpdate,
};
use cpcap_gardener::provider::lookup;

use super::admission::reject_window;
use crate::maintain::{
    AutoUpdateReport, CANDIDATE, DocumentLocation, FilterReport, MissingVersionReport,
    ShootForecast, UpdateCandidate, UpdateOutcome, VersionComponent, VersionDetails,
    VersionForecast, WindowForecast, find_pool_reference, select_pool_image,
};

/// Selects the maintenance windows to simulate.
#[derive(Clone, Copy, Debug)]
pub struct ForecastOptions {
    /// The time of the first window.
    pub start: Time,
    /// The end of the timeline, if one is requested.
    pub until: Option<Time>,
    /// Whether to simulate consecutive windows until no updates remain.
    pub settle: bool,
    /// Whether to explain every rejected candidate. Failures are always explained.
    pub explain: bool,
}

pub(super) fn report_shoot<'v>(
    ForecastSubject { item, shoot }: ForecastSubject<'_, 'v>,
    windows: &[ForecastWindow<'v>],
    later: Option<Time>,
    profile: &'v PreparedProfile<'v>,
    options: ForecastOptions,
    sources: &'v Sources,
) -> ShootForecast<'v> {
    let cluster = Cluster::new(shoot);
    let meta = &item.object.meta;
    ShootForecast {
        namespace: Some(*meta.namespace).filter(|namespace| !namespace.is_empty()),
        name: *meta.name,
        place: DocumentLocation::of(item, sources),
        profile: profile.usable.name(),
        auto_update: AutoUpdateReport {
            kubernetes_version: cluster.auto_update.kubernetes,
            machine_image_version: cluster.auto_update.images,
        },
        windows_are: options.mode(),
        windows: windows
            .iter()
            .map(|window| report_window(shoot, &cluster, window, profile, options.explain))
            .collect(),
        profile_place: DocumentLocation::of(profile.usable.item, sources),
        has_pools: !cluster.pools.is_empty(),
        later,
    }
}

/// `cluster` has the names of the Shoot's pools.
pub(super) fn report_window<'v>(
    shoot: &Shoot<'v>,
    cluster: &Cluster<'v>,
    window: &ForecastWindow<'v>,
    profile: &'v PreparedProfile<'v>,
    explain: bool,
) -> WindowForecast<'v> {
    let reporter = WindowReporter { maintenance: &profile.maintenance, profile, shoot, explain };
    let mut simulated = window.simulated.clone();
    for (pool, named) in simulated.cluster.pools.iter_mut().zip(&cluster.pools) {
        pool.name = named.name;
    }
    let mut report = reporter.report_window(&simulated);
    if !window.rejections.is_empty() {
        reject_window(&mut report, &window.rejections, cluster, explain);
    }
    report
}

/// Converts simulated windows into report entries.
struct WindowReporter<'s, 'v> {
    maintenance: &'v Maintenance<'v, 'v, 'v>,
    profile: &'v PreparedProfile<'v>,
    shoot: &'s Shoot<'v>,
    explain: bool,
}

/// A version of a Shoot in a window.
struct VersionRow<'w, 'v> {
    window: &'w SimulatedWindow<'v>,
    /// The worker pool and its index, or `None` for the control plane.
    pool: Option<(usize, &'w MaintainedPool<'v>)>,
    component: ShootComponent<'v>,
    version: &'v str,
    /// The version's index in the profile, if it is listed.
    index: Option<usize>,
    /// An error means that no pool's image is updated.
    outcome: Result<&'w Outcome<'v>, ImagesFault>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ShootComponent<'t> {
    Kubernetes,
    /// An image and, if the profile lists it, its update strategy.
    Image(&'t str, Option<Strategy>),
}

impl<'v> WindowReporter<'_, 'v> {
    fn report_window(&self, window: &SimulatedWindow<'v>) -> WindowForecast<'v> {
        let rows = version_rows(window);
        WindowForecast {
            date: window.date,
            at: window.at,
            fails: window.plan.fails(),
            versions: rows.iter().map(|row| self.report_version(row)).collect(),
        }
    }

    fn report_version(&self, row: &VersionRow<'_, 'v>) -> VersionForecast<'v> {
        let (image, strategy) = match row.component {
            ShootComponent::Kubernetes => (None, None),
            ShootComponent::Image(name, strategy) => (Some(name), strategy.map(Strategy::as_str)),
        };
        let (outcome, stays, failure) = match row.outcome {
            Err(failure) => (UpdateOutcome::Fails, None, Some(failure.code())),
            Ok(Outcome::Fails { fault: failure, .. }) => {
                (UpdateOutcome::Fails, None, Some(failure.code()))
            }
            Ok(Outcome::Stays(NoUpdateReason::Nothing)) => (UpdateOutcome::Stays, None, None),
            Ok(Outcome::Stays(reason)) => (UpdateOutcome::Stays, Some(*reason), None),
            Ok(Outcome::Moves(to)) if to.cause.forces() => (UpdateOutcome::Forced, None, None),
            Ok(Outcome::Moves(_)) => (UpdateOutcome::Automatic, None, None),
        };
        let cause = row.outcome.ok().and_then(|outcome| outcome.cause());
        let to = row.outcome.ok().and_then(|outcome| outcome.moves());
        let missing_artifact = to.and_then(|to| {
            self.find_artifact(row, to.index)?.err().filter(lookup::MissingArtifact::is_certain)
        });
        VersionForecast {
            what: match row.component {
                ShootComponent::Kubernetes => VersionComponent::Kubernetes,
                ShootComponent::Image(..) => VersionComponent::Image,
            },
            pool: row.pool.map(|(_, pool)| pool.name),
            image,
            strategy,
            before: self.report_details(row, row.version, row.index),
            after: to.map(|to| self.report_details(row, to.to, to.index)),
            outcome,
            stays,
            cause: cause.cloned(),
            missing: match cause {
                Some(UpdateCause::Missing(absence)) => Some(report_missing_version(absence)),
                _ => None,
            },
            chosen: to.map(|to| to.how),
            fault: failure,
            reason: self.explain_outcome(row, missing_artifact.as_ref()),
            candidates: if self.explain || failure.is_some() {
                self.list_candidates(row)
            } else {
                Vec::new()
            },
            becomes: row.outcome.cloned(),
            moves_to_nothing: missing_artifact.is_some(),
            nth: row.pool.map_or(1, |(index, pool)| {
                let earlier = row.window.cluster.pools.iter().take(index);
                1 + earlier.filter(|other| other.name == pool.name).count()
            }),
        }
    }

    fn report_details(
        &self,
        row: &VersionRow<'_, 'v>,
        version: &'v str,
        index: Option<usize>,
    ) -> VersionDetails<'v> {
        let listed = index.and_then(|index| self.find_version(row.component, index));
        let (artifact, no_artifact) = match self.find_artifact(row, index) {
            None => (None, None),
            Some(Ok(name)) => (Some(name), None),
            Some(Err(missing)) => (None, Some(artifacts::describe_lookup_failure(&missing.why))),
        };
        let selected = self.select_flavor(row, index).unwrap_or(SelectionOutcome::Nothing);
        let (flavor, tied) = selected.parts();
        let classification = listed.map(|listed| listed.classification_at(row.window.at).as_str());
        VersionDetails {
            version,
            classification,
            flavor,
            tied_flavors: tied.to_vec(),
            artifact,
            no_artifact,
        }
    }

    /// The version of a list at a position.
    fn find_version(
        &self,
        component: ShootComponent<'_>,
        index: usize,
    ) -> Option<&'v ExpirableVersion<'v>> {
        let matcher = self.maintenance.matcher();
        match component {
            ShootComponent::Kubernetes => matcher.profile().kubernetes_versions.get(index),
            ShootComponent::Image(..) => {
                matcher.versions().get(index).map(|version| &version.version.expirable)
            }
        }
    }

    /// Returns the flavor that a row's worker pool gets in the Shoot's region.
    fn select_flavor(
        &self,
        row: &VersionRow<'_, '_>,
        index: Option<usize>,
    ) -> Option<SelectionOutcome> {
        if row.component == ShootComponent::Kubernetes {
            return None;
        }
        let (pool, _) = row.pool?;
        let worker = self.shoot.workers.get(pool)?;
        Some(select_pool_image(self.profile, self.shoot, worker, index?)?.flavor)
    }

    /// Looks up the image reference for a row's worker pool.
    fn find_artifact(
        &self,
        row: &VersionRow<'_, '_>,
        index: Option<usize>,
    ) -> Option<Result<String, lookup::MissingArtifact>> {
        if row.component == ShootComponent::Kubernetes {
            return None;
        }
        let (pool, _) = row.pool?;
        let worker = self.shoot.workers.get(pool)?;
        find_pool_reference(self.profile, self.shoot, worker, index?)
    }

    /// Lists the image's versions, each with the reason that rules out an automatic update.
    fn list_candidates(&self, row: &VersionRow<'_, 'v>) -> Vec<UpdateCandidate<'v>> {
        let (ShootComponent::Image(_, Some(strategy)), Some((position, pool)), Ok(steps)) =
            (row.component, row.pool, &row.window.plan.images)
        else {
            return Vec::new();
        };
        let moves = row.outcome.is_ok_and(|outcome| outcome.moves().is_some());
        let candidate = |(index, removed): (usize, Option<CandidateExclusion<'v>>)| {
            let version = &self.maintenance.matcher().versions()[index].version;
            let (removed_by, values, message) = match &removed {
                None if moves => (CANDIDATE, Vec::new(), "is eligible".to_owned()),
                None => (CANDIDATE, Vec::new(), "passes every filter".to_owned()),
                Some(removed) => {
                    let message = pool_context(self.maintenance, row, Some(index))
                        .describe_exclusion(removed, row.index == Some(index), strategy);
                    match removed {
                        CandidateExclusion::By(filter) => {
                            (filter.code(), filter_values(filter), message)
                        }
                        CandidateExclusion::Aside(aside) => (aside.code(), Vec::new(), message),
                    }
                }
            };
            let classification = version.expirable.classification_at(row.window.at).as_str();
            UpdateCandidate {
                version: *version.version(),
                classification,
                removed_by,
                values,
                message,
            }
        };
        self.maintenance
            .explain(pool, &row.window.cluster, &steps[position], row.window.at)
            .into_iter()
            .map(candidate)
            .collect()
    }

    /// Explains an outcome. `missing_artifact` is set if the target has no image reference.
    fn explain_outcome(
        &self,
        row: &VersionRow<'_, 'v>,
        missing_artifact: Option<&lookup::MissingArtifact>,
    ) -> String {
        let outcome = match row.outcome {
            Err(failure) => return describe_blocked_images(row.window, failure),
            Ok(outcome) => outcome,
        };
        let reason = match outcome {
            Outcome::Stays(NoUpdateReason::Nothing) => String::new(),
            Outcome::Stays(NoUpdateReason::NotAsked) => "automatic updates are off".to_owned(),
            Outcome::Stays(NoUpdateReason::UpToDate) => {
                format!("no eligible update {}", describe_update_range(row.component))
            }
            Outcome::Moves(to) if to.cause.forces() => {
                format!("{}; {}", self.explain_cause(row, &to.cause), self.explain_target(row, to))
            }
            Outcome::Moves(to) => self.explain_target(row, to),
            Outcome::Fails { cause, fault: failure } => format!(
                "{}, and {}",
                self.explain_cause(row, cause),
                explain_missing_upgrade_path(
                    *failure,
                    self.find_excluded_targets(row).as_ref(),
                    QuoteStyle::Plain
                )
            ),
        };
        let missing_artifact = missing_artifact.map(|missing| {
            format!(
                "; the target has no image reference: {}",
                artifacts::describe_consequence(missing.webhook)
            )
        });
        reason + &missing_artifact.unwrap_or_default()
    }

    fn find_excluded_targets(&self, row: &VersionRow<'_, 'v>) -> Option<ExcludedTargets<'v>> {
        let maintenance = self.maintenance;
        let window = row.window;
        match row.component {
            ShootComponent::Kubernetes => {
                maintenance.find_excluded_kubernetes(row.version, window.at)
            }
            ShootComponent::Image(..) => maintenance.find_excluded_images(
                row.pool?.1.clone(),
                window.cluster.kubernetes,
                window.at,
            ),
        }
    }

    /// Explains why an update is forced.
    fn explain_cause(&self, row: &VersionRow<'_, '_>, cause: &UpdateCause<'_>) -> String {
        let since = row.index.and_then(|index| {
            last_transition(self.find_version(row.component, index)?, row.window.at)
        });
        let context = pool_context(self.maintenance, row, row.index);
        maintenance::describe_cause(cause, since, "the profile", &context)
    }

    /// Why this version was chosen.
    fn explain_target(&self, row: &VersionRow<'_, '_>, to: &VersionUpdate<'_>) -> String {
        let target = match to.how {
            UpdateMethod::Automatic(UpdateScope::Minor) => "the highest patch version",
            UpdateMethod::Automatic(UpdateScope::Major) => {
                "the highest version with the same major number, because there is no newer patch"
            }
            UpdateMethod::Automatic(UpdateScope::Everything) => {
                "the highest version, because there is no newer patch"
            }
            UpdateMethod::Forced(ForcedUpdateScope::Minor) => {
                "the highest version of the next available minor release"
            }
            UpdateMethod::Forced(ForcedUpdateScope::Major) => {
                "the highest version of the next available major release"
            }
            UpdateMethod::Capped => "limited to the control plane version",
        };
        let mut text = format!("the target is {target}");
        match to.state {
            Some(CurrentClassification::Known(Classification::Deprecated)) => {
                text.push_str(match to.how {
                    UpdateMethod::Automatic(_) => {
                        ". No supported version qualifies, so the target is deprecated"
                    }
                    UpdateMethod::Forced(_) | UpdateMethod::Capped => ". It is deprecated",
                });
                let end = to.index.and_then(|index| {
                    next_expiration(self.find_version(row.component, index)?, row.window.at)
                });
                if let Some(end) = end {
                    text.push_str(&format!(" and expires on {}", format_date(end)));
                }
            }
            Some(CurrentClassification::Known(Classification::Expired)) => {
                text.push_str(". It has also expired, but there is no other target");
            }
            Some(CurrentClassification::Known(Classification::Unavailable)) => {
                text.push_str(". It is not available yet, but maintenance accepts it");
            }
            _ => {}
        }
        text
    }
}

/// The versions of the Shoot in a window: the control plane, then pool by pool.
fn version_rows<'w, 'v>(window: &'w SimulatedWindow<'v>) -> Vec<VersionRow<'w, 'v>> {
    let cluster = &window.cluster;
    let plan = &window.plan;
    let kubernetes = |pool, version, step: &'w KubernetesStep<'v>| {
        let what = ShootComponent::Kubernetes;
        let index = step.current;
        let outcome = Ok(&step.outcome);
        VersionRow { window, pool, component: what, version, index, outcome }
    };
    let mut rows = vec![kubernetes(None, cluster.kubernetes, &plan.kubernetes)];
    for (position, pool) in cluster.pools.iter().enumerate() {
        if let Some(image) = pool.image {
            let step = plan.images.as_ref().map(|steps| &steps[position]);
            rows.push(VersionRow {
                window,
                pool: Some((position, pool)),
                component: ShootComponent::Image(image.name, step.ok().map(|step| step.strategy)),
                version: image.version,
                index: step.ok().and_then(|step| step.current),
                outcome: step.map(|step| &step.outcome).map_err(|problem| *problem),
            });
        }
        if let (Some(version), Some(step)) =
            (pool.kubernetes, plan.workers_kubernetes.get(position))
        {
            rows.push(kubernetes(Some((position, pool)), version, step));
        }
    }
    rows
}

fn report_missing_version<'v>(absence: &Absence<'v>) -> MissingVersionReport<'v> {
    let filter = match absence {
        Absence::Unlisted | Absence::OtherCase(_) => None,
        Absence::Filtered(filter) => {
            Some(FilterReport { name: filter.code(), values: filter_values(filter) })
        }
    };
    MissingVersionReport { why: absence.code(), filter }
}

fn filter_values<'v>(filter: &ImageFilter<'v>) -> Vec<&'v str> {
    match filter {
        ImageFilter::Architecture(values) | ImageFilter::ContainerRuntimes(values) => {
            values.clone()
        }
        ImageFilter::Kubelet(value) | ImageFilter::InPlace(InPlaceFault::BelowMinimum(value)) => {
            vec![value]
        }
        ImageFilter::Capabilities
        | ImageFilter::Cri
        | ImageFilter::InPlace(InPlaceFault::Unsupported | InPlaceFault::NoMinimum) => Vec::new(),
    }
}

/// Describes the range of automatic updates.
fn describe_update_range(component: ShootComponent<'_>) -> &'static str {
    match component {
        ShootComponent::Kubernetes | ShootComponent::Image(_, Some(Strategy::Patch)) => {
            "within the minor version"
        }
        ShootComponent::Image(_, Some(Strategy::Minor)) => "within the major version",
        ShootComponent::Image(_, _) => "in the profile",
    }
}

/// `version` is an index into the versions of the row's component.
fn pool_context<'w, 'v>(
    maintenance: &Maintenance<'_, '_, '_>,
    row: &VersionRow<'w, 'v>,
    version: Option<usize>,
) -> PoolContext<'w, 'v> {
    let pool = row.pool.map(|(_, pool)| pool);
    let image = if matches!(row.component, ShootComponent::Image(..)) { version } else { None };
    PoolContext {
        pool,
        unmet: pool.zip(image).map_or_else(Vec::new, |(pool, version)| {
            maintenance.list_unmet_requirements(pool, version)
        }),
        kubernetes: row.window.cluster.kubernetes,
        names: QuoteStyle::Plain,
    }
}

fn describe_blocked_images(window: &SimulatedWindow<'_>, problem: ImagesFault) -> String {
    let (ImagesFault::UnknownMachineType(index) | ImagesFault::UnknownImage(index)) = problem;
    let Some(pool) = window.cluster.pools.get(index) else {
        return String::new();
    };
    let (kind, name) = match problem {
        ImagesFault::UnknownMachineType(_) => ("machine type", pool.machine_type),
        ImagesFault::UnknownImage(_) => ("image", pool.image.map_or("", |image| image.name)),
    };
    maintenance::describe_blocked_updates("the profile", kind, name, pool.name, QuoteStyle::Plain)
}
