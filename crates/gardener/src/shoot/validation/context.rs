//! The inputs of validation, and the facts that several checks derive from them.

use std::collections::{HashMap, HashSet};

use cpcap_base::config::{Deployment, Gates, Preview};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::time::Time;
use cpcap_base::release::Behavior;
use cpcap_base::revisions::Revisions;

use super::cidr::CidrField;
use super::field::{ShootField, ViolationCollector};
use super::unknown_values::UnknownValues;
use super::version::VersionGuard;
use crate::field_support::FieldClassifier;
use crate::provider::shoots::ShootWebhook;
use crate::shoot::catalog::ProfileCatalog;

/// One revision of a Shoot.
#[derive(Clone, Copy)]
pub(crate) struct ShootRevision<'a> {
    pub manifest: Cursor<'a>,
    /// The Shoot with versions and images completed from its profile.
    pub defaulted: &'a Shoot<'a>,
    pub unknown: Option<&'a dyn UnknownValues>,
}

/// A Shoot and the circumstances in which it is sent to the API server.
#[derive(Clone, Copy)]
pub(crate) struct ValidationRequest<'a> {
    pub new: ShootRevision<'a>,
    pub old: Option<ShootRevision<'a>>,
    /// Whether the Shoot is known to be new.
    pub is_create: bool,
    /// Whether the Shoot is known to be stored in this form, although there is no `old`.
    pub is_stored: bool,
    /// The provider extension whose webhooks run.
    pub provider: Option<&'a str>,
    /// Whether that extension rejects the machine image of a worker pool.
    pub image_rejected: bool,
    pub gates: Gates,
    pub deployment: &'a Deployment,
    pub now: Time,
}

impl<'a> ValidationRequest<'a> {
    pub(super) fn build_collector(&self, preview: Preview) -> ViolationCollector<'a> {
        let fields = FieldClassifier {
            kind: ObjectKind::Shoot,
            object: self.new.manifest,
            release: self.deployment.release,
            evidence: &self.deployment.field_evidence,
        };
        let unknown =
            Revisions { old: self.old.and_then(|old| old.unknown), new: self.new.unknown };
        ViolationCollector::new(unknown, fields, preview)
    }
}

/// What the checks know about the objects that a Shoot refers to.
#[derive(Clone, Copy, Default)]
pub(crate) struct ShootEnvironment<'a> {
    /// The name of the Project that owns the Shoot's namespace.
    pub project: Option<&'a str>,
    pub quota: Option<BindingQuota<'a>>,
    /// The CloudProfile's `providerConfig`.
    pub profile_config: Option<Cursor<'a>>,
    pub preview: Preview,
    /// Whether a Shoot with the same [`super::ValidationKey`] had no violations.
    pub has_valid_twin: bool,
    pub run_profile_check: Option<&'a ProfileCheckRunner<'a>>,
}

/// A Quota that the binding of a Shoot lists.
#[derive(Clone, Copy, Debug)]
pub struct BindingQuota<'a> {
    pub name: &'a str,
    /// Its `clusterLifetimeDays`, if the Quota is in the input.
    pub lifetime_days: Option<i64>,
}

/// A comparison of a Shoot with its profile's `providerConfig`.
#[derive(Clone, Copy)]
pub(crate) struct ProfileCheck {
    pub check: ShootWebhook,
    pub is_deferred: bool,
    /// Whether an unknown field may take the place of an omitted value.
    pub may_omit_values: bool,
}

/// Runs a comparison with the profile and keeps its errors. Returns whether there are any.
type ProfileCheckRunner<'a> = dyn Fn(ProfileCheck) -> bool + 'a;

/// The sections of one revision that most checks start from.
pub(super) struct ShootSections<'a> {
    pub root: ShootField<'a>,
    pub metadata: ShootField<'a>,
    pub annotations: ShootField<'a>,
    pub spec: ShootField<'a>,
    pub kubernetes: ShootField<'a>,
    pub api_server: ShootField<'a>,
    pub networking: ShootField<'a>,
    pub provider: ShootField<'a>,
    pub workers: ShootField<'a>,
    pub defaulted: &'a Shoot<'a>,
    pub version: VersionGuard,
}

impl<'a> ShootSections<'a> {
    fn new(root: ShootField<'a>, defaulted: &'a Shoot<'a>) -> Self {
        let metadata = root.get("metadata");
        let spec = root.get("spec");
        let kubernetes = spec.get("kubernetes");
        let provider = spec.get("provider");
        let version = kubernetes.get("version");
        // An unreadable version is defaulted like an omitted one, so the result means nothing.
        let text = if version.is_unknown() {
            root.collector.isolate(|| version.text())
        } else {
            *defaulted.kubernetes_version
        };
        Self {
            root,
            metadata,
            annotations: metadata.get("annotations"),
            spec,
            kubernetes,
            api_server: kubernetes.get("kubeAPIServer"),
            networking: spec.get("networking"),
            provider,
            workers: provider.get("workers"),
            defaulted,
            version: VersionGuard::new(version, text),
        }
    }

    pub(crate) fn is_workerless(&self) -> bool {
        self.workers.is_empty()
    }

    /// Each worker pool, as written and after defaulting.
    pub(crate) fn pools(&self) -> impl Iterator<Item = (ShootField<'a>, &'a Worker<'a>)> + use<'a> {
        self.workers.items().zip(&self.defaulted.workers.value)
    }

    /// The field at `path` in each worker pool.
    pub(crate) fn pool_fields(
        &self,
        path: &'static str,
    ) -> impl Iterator<Item = ShootField<'a>> + use<'a> {
        self.workers.items().map(move |pool| pool.get(path))
    }

    pub(crate) fn pools_by_name(&self) -> HashMap<&'a str, (ShootField<'a>, &'a Worker<'a>)> {
        let mut pools = HashMap::new();
        for pool in self.pools() {
            pools.entry(pool.0.get("name").text()).or_insert(pool);
        }
        pools
    }

    /// The version of a pool's kubelet. A pinned version does not follow an upgrade.
    pub(crate) fn pool_version(
        &self,
        pool: ShootField<'_>,
        defaulted: &Worker<'_>,
    ) -> VersionGuard {
        defaulted.kubernetes_version().map_or(self.version, |version| {
            VersionGuard::new(pool.get("kubernetes.version"), *version)
        })
    }

    /// The pool that runs the control plane of a self-hosted Shoot.
    pub(crate) fn control_plane_pool(&self) -> Option<ShootField<'a>> {
        self.workers.items().find(|pool| pool.has("controlPlane"))
    }

    /// Whether the Shoot is self-hosted on infrastructure that Gardener does not manage.
    pub(crate) fn is_unmanaged(&self) -> bool {
        self.control_plane_pool().is_some()
            && !self.spec.has("secretBindingName")
            && !self.spec.has("credentialsBindingName")
    }

    pub(crate) fn has_ip_family(&self, family: &str) -> bool {
        let families = self.networking.get("ipFamilies");
        families.texts().any(|listed| listed == family) || family == "IPv4" && families.is_empty()
    }

    /// The IP family of a single-stack Shoot.
    pub(crate) fn single_ip_family(&self) -> Option<&'a str> {
        let mut families = self.networking.get("ipFamilies").texts();
        let first = families.next().unwrap_or("IPv4");
        families.next().is_none().then_some(first)
    }

    pub(crate) fn is_dual_stack(&self) -> bool {
        self.has_ip_family("IPv6") && self.has_ip_family("IPv4")
    }

    pub(crate) fn has_ssh_access(&self) -> bool {
        !self.is_workerless()
            && self
                .provider
                .find("workersSettings.sshAccess")
                .is_none_or(|access| access.get("enabled").is_true())
    }

    pub(crate) fn uses_ipvs(&self) -> bool {
        let proxy = self.kubernetes.get("kubeProxy");
        proxy.get("mode").text() == "IPVS" && !proxy.get("enabled").is_false()
    }

    pub(crate) fn wants_hibernation(&self) -> bool {
        self.spec.get("hibernation.enabled").is_true()
    }

    pub(crate) fn is_annotation_true(&self, key: &'static str) -> bool {
        matches!(self.annotations.key(key).text(), "1" | "t" | "T" | "true" | "True" | "TRUE")
    }

    pub(crate) fn encrypted_resources(&self) -> HashSet<&'a str> {
        resource_set(self.api_server.get("encryptionConfig.resources"))
    }

    pub(crate) fn encryption_provider(&self) -> &'a str {
        self.api_server.get("encryptionConfig.provider.type").optional_text().unwrap_or("aescbc")
    }
}

/// Normalizes `resource.group`, where an empty group may be written with or without the dot.
pub(super) fn group_resource(text: &str) -> &str {
    text.strip_suffix('.').filter(|resource| !resource.contains('.')).unwrap_or(text)
}

fn resource_set(list: ShootField<'_>) -> HashSet<&str> {
    list.texts().map(group_resource).collect()
}

/// What every check receives.
pub(super) struct ValidationContext<'a, 'p> {
    pub request: ValidationRequest<'a>,
    pub profile: Option<&'a ProfileCatalog<'p>>,
    pub environment: ShootEnvironment<'a>,
    pub collector: &'a ViolationCollector<'a>,
    pub new: ShootSections<'a>,
    pub old: Option<ShootSections<'a>>,
    /// The stored status. An old Shoot without one is an earlier manifest of a healthy cluster.
    pub status: Option<ShootField<'a>>,
    pub nodes: CidrField<'a>,
    pub pods: CidrField<'a>,
    pub services: CidrField<'a>,
}

/// A check that is independent of the others.
pub(super) type ShootCheck = fn(&ValidationContext<'_, '_>);

impl<'a, 'p> ValidationContext<'a, 'p> {
    pub(crate) fn new(
        request: ValidationRequest<'a>,
        profile: Option<&'a ProfileCatalog<'p>>,
        environment: ShootEnvironment<'a>,
        collector: &'a ViolationCollector<'a>,
    ) -> Self {
        let sections = |revision: ShootRevision<'a>, is_old| {
            ShootSections::new(collector.root(revision.manifest, is_old), revision.defaulted)
        };
        let mut new = sections(request.new, false);
        new.version.target = request
            .deployment
            .target_kubernetes
            .or(new.version.minor.map(|minor| minor.saturating_add(1)));
        let old = request.old.map(|old| sections(old, true));
        let status =
            old.as_ref().map(|old| old.root.get("status")).filter(|status| !status.is_empty());
        let [nodes, pods, services] =
            ["nodes", "pods", "services"].map(|name| CidrField::new(new.networking.get(name)));
        let mut context = Self {
            request,
            profile,
            environment,
            collector,
            new,
            old,
            status,
            nodes,
            pods,
            services,
        };
        if status.is_some() {
            context.pods.cidr = CidrField::new(context.seed_default("networking.pods")).cidr;
            context.services.cidr =
                CidrField::new(context.seed_default("networking.services")).cidr;
        }
        context
    }

    pub(crate) fn has_behavior(&self, behavior: Behavior) -> bool {
        self.request.deployment.release.has(behavior)
    }

    pub(crate) fn run(&self, checks: &[ShootCheck]) {
        for check in checks {
            self.collector.isolate(|| check(self));
        }
    }

    /// Compares the Shoot with the lists in its profile's `providerConfig`, as part of the current
    /// stage. Returns whether that fails.
    pub(crate) fn check_profile(&self, check: ShootWebhook) -> bool {
        let run = self.environment.run_profile_check;
        let has_failed = run.is_some_and(|run| {
            run(ProfileCheck {
                check,
                is_deferred: self.collector.is_deferring(),
                may_omit_values: !self.collector.unchecked.borrow().is_empty(),
            })
        });
        if has_failed {
            self.collector.mark_failed();
        }
        has_failed
    }

    /// Returns the old Shoot if `kubectl apply` keeps its value of a server-populated `spec` field.
    pub(crate) fn retained_from(&self, path: &'static str) -> Option<&ShootSections<'a>> {
        self.old.as_ref().filter(|old| {
            !self.new.spec.has(path) && (self.status.is_some() || !old.spec.has(path))
        })
    }

    /// The value of a server-populated field. It may belong to the old Shoot, so do not report it.
    pub(crate) fn effective(&self, path: &'static str) -> ShootField<'a> {
        self.retained_from(path).unwrap_or(&self.new).spec.get(path)
    }

    /// Like [`effective`](Self::effective), for a field that is populated during scheduling.
    pub(crate) fn seed_default(&self, path: &'static str) -> ShootField<'a> {
        self.retained_from(path)
            .filter(|old| old.spec.has("seedName"))
            .unwrap_or(&self.new)
            .spec
            .get(path)
    }

    /// Requires that the pod and service ranges do not change once they are set.
    pub(crate) fn require_unchanged_ranges(&self, old: &ShootSections<'_>) {
        for path in ["networking.pods", "networking.services"] {
            if old.spec.has(path) && self.seed_default(path).differs(old.spec.get(path)) {
                self.new.spec.get(path).immutable(old.spec.get(path));
            }
        }
    }

    pub(crate) fn is_scheduled(&self) -> bool {
        self.effective("seedName").is_set()
    }

    pub(crate) fn is_deleting(&self) -> bool {
        self.old.as_ref().is_some_and(|old| old.metadata.has("deletionTimestamp"))
    }

    /// Whether the status is known. That of a new Shoot is known to be empty.
    pub(crate) fn is_status_known(&self) -> bool {
        self.request.is_create || self.status.is_some()
    }

    pub(crate) fn status_text(&self, path: &'static str) -> &'a str {
        self.status.map_or("", |status| status.get(path).text())
    }

    pub(crate) fn is_hibernated(&self) -> bool {
        self.new.wants_hibernation()
            || match self.status {
                Some(status) => status.get("hibernated").is_true(),
                None => self.old.as_ref().is_some_and(ShootSections::wants_hibernation),
            }
    }

    pub(crate) fn is_ready(&self) -> bool {
        let operation =
            (self.status_text("lastOperation.type"), self.status_text("lastOperation.state"));
        !self.is_status_known()
            || matches!(operation, ("Reconcile", _) | ("Create" | "Restore", "Succeeded"))
    }

    pub(crate) fn rotation_phase(&self, credential: &'static str) -> &'a str {
        self.status.map_or("", |status| {
            status.get("credentials.rotation").get(credential).get("phase").text()
        })
    }

    pub(crate) fn is_rotating(&self, credential: &'static str) -> bool {
        !matches!(self.rotation_phase(credential), "" | "Completed")
    }

    /// The resources that are encrypted in the running cluster.
    pub(crate) fn applied_encrypted_resources(&self) -> HashSet<&'a str> {
        match self.status {
            Some(status) => resource_set(status.get("credentials.encryptionAtRest.resources")),
            None if self.request.is_create => HashSet::new(),
            None => self.old.as_ref().unwrap_or(&self.new).encrypted_resources(),
        }
    }

    /// The names of the pools that are waiting for an in-place update.
    pub(crate) fn pending_pools(&self) -> HashSet<&'a str> {
        let lists = self
            .status
            .into_iter()
            .flat_map(|status| status.get("inPlaceUpdates.pendingWorkerUpdates").entries());
        lists.flat_map(|(_, list)| list.texts()).collect()
    }
}
