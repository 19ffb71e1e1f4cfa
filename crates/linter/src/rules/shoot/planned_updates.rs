//! The updates planned for the next maintenance window, shared by the maintenance rules.

use std::collections::HashSet;

use cpcap_analysis::messages::QuoteStyle;
use cpcap_analysis::messages::maintenance::{self, PoolContext};
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::maintenance::{
    ImageFilter, MaintainedPool, Outcome, UpdateCause, UpdateFailure,
};
use cpcap_gardener::shoot::fields::{KUBERNETES, WORKERS};

use crate::rules::shoot::view::PlannedMaintenance;
use crate::rules::{FindingBuilder, ShootView, messages};

/// A version that the next maintenance window tries to update.
pub(super) struct PendingUpdate<'v, 'a> {
    view: &'v ShootView<'a>,
    planned: &'v PlannedMaintenance<'a>,
    /// The pool index, or `None` for the control plane.
    pub pool: Option<usize>,
    /// The image name, or `None` for a Kubernetes version.
    pub image: Option<&'a str>,
    pub version: &'a str,
    /// The version's index in the profile, if it is listed.
    pub index: Option<usize>,
    pub outcome: &'v Outcome<'a>,
}

/// Returns the updates of the next window, except for versions that admission already rejects.
pub(super) fn pending_updates<'v, 'a>(view: &'v ShootView<'a>) -> Vec<PendingUpdate<'v, 'a>> {
    let Some(planned) = &view.planned else {
        return Vec::new();
    };
    let cluster = &planned.cluster;
    let plan = &planned.plan;
    let rejected: HashSet<usize> = view.faults().filter_map(|problem| problem.worker).collect();
    let mut updates = Vec::new();
    let mut add = |pool, image, version, index, outcome: &'v Outcome<'a>| {
        if outcome.cause().is_some() {
            updates.push(PendingUpdate { view, planned, pool, image, version, index, outcome });
        }
    };
    if !view.faults().any(|problem| problem.path.after(["spec", "kubernetes"]).is_some()) {
        let step = &plan.kubernetes;
        add(None, None, cluster.kubernetes, step.current, &step.outcome);
    }
    for (index, pool) in cluster.pools.iter().enumerate() {
        if rejected.contains(&index) {
            continue;
        }
        let image_step = plan.images.as_ref().ok().and_then(|steps| steps.get(index));
        if let (Some(image), Some(step)) = (pool.image, image_step) {
            let name = Some(image.name);
            let version = image.version;
            add(Some(index), name, version, step.current, &step.outcome);
        }
        if let (Some(version), Some(step)) = (pool.kubernetes, plan.workers_kubernetes.get(index)) {
            add(Some(index), None, version, step.current, &step.outcome);
        }
    }
    updates
}

impl<'a> PendingUpdate<'_, 'a> {
    /// Starts a report at the version field.
    pub(crate) fn report(&self, message: Message) -> FindingBuilder {
        let shoot = &self.view.judged.shoot;
        let (span, path) = match self.pool {
            None => (shoot.kubernetes_version.span, FieldPath::from(KUBERNETES)),
            Some(index) => {
                let worker = &shoot.workers[index];
                let (span, section) = if self.image.is_some() {
                    (worker.image.map(|image| image.version.span), "machine.image")
                } else {
                    (
                        worker.kubernetes.as_ref().map(|kubernetes| kubernetes.version.span),
                        "kubernetes",
                    )
                };
                let path = FieldPath::from(WORKERS.index(index)).join(&section.into());
                (span.unwrap_or(worker.at), path)
            }
        };
        FindingBuilder::new(span, path.field("version"), message).value(self.version)
    }

    /// Describes the pool or the control plane.
    pub(crate) fn describe_component(&self) -> String {
        self.pool().map_or_else(
            || "the control plane".to_owned(),
            |pool| format!("pool {}", messages::quoted(pool.name)),
        )
    }

    /// `` `1592.1.0` of image `gardenlinux` ``, `` Kubernetes `1.33.1` ``
    pub(crate) fn describe_version(&self) -> String {
        match self.image {
            Some(image) => format!(
                "version {} of image {}",
                messages::quoted(self.version),
                messages::quoted(image)
            ),
            None => format!("Kubernetes {}", messages::quoted(self.version)),
        }
    }

    fn pool(&self) -> Option<&MaintainedPool<'a>> {
        self.planned.cluster.pools.get(self.pool?)
    }

    /// Looks up a version in the profile by index.
    pub(crate) fn find_profile_entry(
        &self,
        index: Option<usize>,
    ) -> Option<&'a ExpirableVersion<'a>> {
        let matcher = self.view.maintenance?.matcher();
        match self.image {
            Some(_) => matcher.versions().get(index?).map(|version| &version.version.expirable),
            None => matcher.profile().kubernetes_versions.get(index?),
        }
    }

    /// Whether automatic updates are enabled for this kind of version.
    pub(crate) fn is_automatic(&self) -> bool {
        let auto_update = self.planned.cluster.auto_update;
        if self.image.is_some() { auto_update.images } else { auto_update.kubernetes }
    }

    /// Explains why the version is updated, as a clause.
    pub(crate) fn describe_cause(&self, cause: &UpdateCause<'_>) -> String {
        let since = self
            .find_profile_entry(self.index)
            .and_then(|listed| maintenance::last_transition(listed, self.view.settings.now));
        maintenance::describe_cause(cause, since, &self.view.profile_name(), &self.pool_context())
    }

    /// Explains why a filter excludes a version, as a predicate whose subject is the version.
    pub(crate) fn describe_filter(&self, filter: &ImageFilter<'_>) -> String {
        self.pool_context().describe_filter(filter)
    }

    fn pool_context(&self) -> PoolContext<'_, 'a> {
        let unmet = match (self.view.maintenance, self.pool(), self.image.and(self.index)) {
            (Some(prepared), Some(pool), Some(version)) => {
                prepared.list_unmet_requirements(pool, version)
            }
            _ => Vec::new(),
        };
        PoolContext {
            pool: self.pool(),
            unmet,
            kubernetes: self.planned.cluster.kubernetes,
            names: QuoteStyle::Quoted,
        }
    }

    /// Explains why no newer version can be the target, as a clause.
    pub(crate) fn explain_failure(&self, problem: UpdateFailure) -> String {
        let now = self.view.settings.now;
        let excluded = self.view.maintenance.and_then(|prepared| match self.image {
            Some(_) => prepared.find_excluded_images(
                self.pool()?.clone(),
                self.planned.cluster.kubernetes,
                now,
            ),
            None => prepared.find_excluded_kubernetes(self.version, now),
        });
        maintenance::explain_missing_upgrade_path(problem, excluded.as_ref(), QuoteStyle::Quoted)
    }
}

/// Returns the help for a version without an upgrade path.
pub(super) fn upgrade_path_help(problem: UpdateFailure) -> &'static str {
    match problem {
        UpdateFailure::NoHigherMinor => {
            "add a newer version with the same major version to the profile"
        }
        UpdateFailure::NoHigherMajor => {
            "add a higher version to the profile, or switch the pool to a different image"
        }
        UpdateFailure::CannotForce => {
            "add a newer compatible version to the profile, or switch the pool to a different \
             image"
        }
        UpdateFailure::NoNextMinor => {
            "add a newer patch or a version of the next minor to the profile"
        }
        UpdateFailure::NotAVersion => "use a version listed in the profile",
    }
}
