//! Validates Shoots against the profile's constraints
//! (`docs/gardener/providers/openstack.md#shoots`). Where the webhook's exact comparison is
//! unknown, any plausibly valid value is accepted. Unchanged values are never rejected on update.

use crate::base::finding::ErrorType;
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::Path;
use crate::base::model::shape;
use crate::base::model::shoot::{ProviderConfig, Worker};
use crate::gardener::provider::openstack::PROVIDER;
use crate::gardener::provider::schema;
use crate::gardener::provider::shoots::{
    self, ShootWebhookErrorKind, ShootWebhookErrors, ShootWebhookRequest,
};

/// The policy that co-locates the machines of a server group.
const AFFINITY: &str = "affinity";
/// The fields of a load balancer class other than its name and purpose.
const CLASS_SETTINGS: [&str; 5] = [
    "floatingSubnetID",
    "floatingSubnetTags",
    "floatingSubnetName",
    "floatingNetworkID",
    "subnetID",
];

pub fn validate_shoot<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    faults: &mut ShootWebhookErrors<'t>,
) {
    let Some(part) = request.part else { return };
    let constraints = part.field("constraints");
    let old = request.old.map(|old| &old.provider);
    if let Some(config) = decoded(
        request.shoot.provider.infrastructure_config.as_deref(),
        "InfrastructureConfig",
    ) {
        let old = old
            .and_then(|old| old.infrastructure_config.as_deref())
            .map(|old| old.whole);
        floating_pool(request, (config, old), constraints, faults);
    }
    if let Some(config) = decoded(
        request.shoot.provider.control_plane_config.as_deref(),
        "ControlPlaneConfig",
    ) {
        let old = old
            .and_then(|old| old.control_plane_config.as_deref())
            .map(|old| old.whole);
        load_balancer_provider(request, (config, old), constraints, faults);
        load_balancer_classes(request, (config, old), constraints, faults);
    }
    let policies = part.field("serverGroupPolicies").list(Cursor::string);
    request.pools(|at, worker, path, old| server_group((at, worker, path), old, &policies, faults));
}

/// Returns a Shoot's provider config if the webhook decodes it as `kind`.
fn decoded<'t>(config: Option<&ProviderConfig<'t>>, kind: &str) -> Option<Cursor<'t>> {
    let config = config?;
    (*config.api_version == PROVIDER.api_version && *config.whole.field("kind").string() == kind)
        .then_some(config.whole)
}

/// Returns a field unless the update leaves it unchanged.
fn changed<'t>(parent: Cursor<'t>, old: Option<Cursor<'t>>, field: &str) -> Option<Cursor<'t>> {
    let value = parent.field(field);
    (!old.is_some_and(|old| old.field(field).same_as(value))).then_some(value)
}

/// Whether an entry applies to a region. An entry without a region applies to all.
fn is_for(entry: Cursor<'_>, region: &str) -> bool {
    let own = entry.field("region").string();
    own.is_empty() || *own == region
}

/// Returns the floating pools available in a region. All domains are included, because the domain
/// of the Shoot's credentials is unknown.
fn pools<'t>(constraints: Cursor<'t>, region: &str) -> Spanned<Vec<Cursor<'t>>> {
    let mut pools = constraints.field("floatingPools").list(|pool| pool);
    // A non-constraining pool may apply to any region.
    pools.value.retain(|pool| {
        is_for(*pool, region) || pool.field("nonConstraining").boolean().value == Some(true)
    });
    pools
}

/// Whether a floating pool name is a pattern.
fn is_pattern(name: &str) -> bool {
    name.starts_with('~')
        || name.contains([
            '*', '?', '[', ']', '(', ')', '{', '}', '^', '$', '|', '+', '\\',
        ])
}

type ShootConfigChange<'t> = (Cursor<'t>, Option<Cursor<'t>>);

/// Returns the error for a floating pool that the profile offers to no domain in the region.
fn unoffered_pool<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    name: Spanned<&str>,
    constraints: Cursor<'t>,
) -> Option<ShootWebhookErrorKind<'t>> {
    let pools = pools(constraints, *request.shoot.region);
    let matches = |pool: &Cursor<'t>| {
        let of_pool = pool.field("name").string();
        *of_pool == *name || is_pattern(*of_pool)
    };
    let none_at_all = constraints.field("floatingPools").list(|_| ()).is_empty();
    if none_at_all || pools.iter().any(matches) {
        return None;
    }
    let allowed = pools
        .iter()
        .map(|pool| *pool.field("name").string())
        .collect();
    let what = ShootWebhookErrorKind::NotAllowed {
        what: "floating pool",
        allowed,
        in_region: true,
        at: pools.span,
    };
    Some(what)
}

fn floating_pool<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    faults: &mut ShootWebhookErrors<'t>,
) {
    let Some(name) = changed(config, old, "floatingPoolName").and_then(decoded_string) else {
        return;
    };
    let Some(what) = unoffered_pool(request, name, constraints) else {
        return;
    };
    faults.config_error(
        ErrorType::NotSupported,
        &shoots::PROVIDER
            .field("infrastructureConfig")
            .field("floatingPoolName"),
        name,
        what,
    );
}

fn load_balancer_provider<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    faults: &mut ShootWebhookErrors<'t>,
) {
    let Some(name) = changed(config, old, "loadBalancerProvider").and_then(decoded_string) else {
        return;
    };
    let providers = constraints
        .field("loadBalancerProviders")
        .list(|provider| provider);
    // Providers for the Shoot's region replace those without a region.
    let in_region =
        |provider: &Cursor<'_>, region: &str| *provider.field("region").string() == region;
    let region = *request.shoot.region;
    let region = if providers.iter().any(|provider| in_region(provider, region)) {
        region
    } else {
        ""
    };
    let here = providers
        .iter()
        .filter(|provider| in_region(provider, region));
    let allowed: Vec<&str> = here
        .map(|provider| *provider.field("name").string())
        .collect();
    if providers.is_empty() || allowed.contains(&*name) {
        return;
    }
    let what = ShootWebhookErrorKind::NotAllowed {
        what: "load balancer provider",
        allowed,
        in_region: true,
        at: providers.span,
    };
    faults.config_error(
        ErrorType::NotSupported,
        &shoots::PROVIDER
            .field("controlPlaneConfig")
            .field("loadBalancerProvider"),
        name,
        what,
    );
}

fn load_balancer_classes<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    faults: &mut ShootWebhookErrors<'t>,
) {
    let Some(classes) = changed(config, old, "loadBalancerClasses") else {
        return;
    };
    if let Some(infrastructure) = &request.shoot.provider.infrastructure_config
        && !classes.list(|_| ()).is_empty()
    {
        let name = infrastructure.whole.field("floatingPoolName").string();
        if let Some(what) = unoffered_pool(request, name, constraints) {
            return faults.config_error(
                ErrorType::Invalid,
                &Path::new("floatingPoolName"),
                name,
                what,
            );
        }
    }
    let pools = pools(constraints, *request.shoot.region);
    let known: Vec<Cursor<'_>> = pools
        .iter()
        .flat_map(|pool| pool.field("loadBalancerClasses").list(|class| class).value)
        .collect();
    // If the profile defines no classes, any class is allowed.
    if known.is_empty() {
        return;
    }
    let path = shoots::PROVIDER.field("controlPlaneConfig");
    let path = path.field("loadBalancerClasses");
    for (index, class) in classes.list(|class| class).iter().enumerate() {
        let name = class.field("name").string();
        let same = |field: &&str, known: &Cursor<'t>| {
            *known.field(field).string() == *class.field(field).string()
        };
        let fits = |known: &Cursor<'t>| {
            same(&"name", known) || CLASS_SETTINGS.iter().all(|field| same(field, known))
        };
        if name.is_empty() || known.iter().any(fits) {
            continue;
        }
        let allowed = known
            .iter()
            .map(|class| *class.field("name").string())
            .collect();
        let what = ShootWebhookErrorKind::NotAllowed {
            what: "load balancer class",
            allowed,
            in_region: true,
            at: pools.span,
        };
        faults.refuse(None, &path.index(index), name, what);
    }
}

fn server_group<'t>(
    (at, worker, path): (usize, &Worker<'t>, &Path<'_>),
    old: Option<&Worker<'t>>,
    policies: &Spanned<Vec<Spanned<&'t str>>>,
    faults: &mut ShootWebhookErrors<'t>,
) {
    let Some(config) = decoded(worker.provider_config.as_deref(), "WorkerConfig") else {
        return;
    };
    let Some(node) = config
        .node()
        .filter(|_| config.field("serverGroup").is_set())
    else {
        return;
    };
    let stored = old
        .and_then(|old| old.provider_config.as_deref())
        .map(|old| old.whole.field("serverGroup").field("policy"));
    let policy = config.field("serverGroup").field("policy");
    let zones = |worker: &Worker<'_>| worker.zones.len();
    let kept = stored.is_some_and(|stored| stored.same_as(policy))
        && old.is_some_and(|old| zones(old) == zones(worker));
    if kept
        || !shape::check_at(config.tree(), node, &schema::OPENSTACK_WORKERCONFIG, path).is_empty()
    {
        return;
    }
    let policy = policy.string();
    let allowed = || policies.iter().map(|policy| policy.value).collect();
    let path = path.field("providerConfig");
    let path = path.field("serverGroup");
    let path = path.field("policy");
    if policy.is_empty() {
        faults.error(
            ErrorType::Invalid,
            at,
            &path,
            policy,
            ShootWebhookErrorKind::NoPolicy {
                allowed: allowed(),
                at: policies.span,
            },
        );
    } else if !policies.iter().any(|allowed| allowed.value == *policy) {
        let what = ShootWebhookErrorKind::NotAllowed {
            what: "server group policy",
            allowed: allowed(),
            in_region: false,
            at: policies.span,
        };
        faults.error(ErrorType::Invalid, at, &path, policy, what);
    } else if *policy == AFFINITY && zones(worker) > 1 {
        faults.error(
            ErrorType::Forbidden,
            at,
            &path,
            policy,
            ShootWebhookErrorKind::SeveralZones(zones(worker)),
        );
    }
}

/// The value of a string field, or `None` if it is a list or map and fails decoding.
fn decoded_string(field: Cursor<'_>) -> Option<Spanned<&str>> {
    (field.optional_string().is_some() || !field.is_set()).then(|| field.string())
}
