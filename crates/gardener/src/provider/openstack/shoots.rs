//! Validates Shoots against the profile's constraints
//! (`docs/gardener/providers/openstack.md#shoots`). On update, only server group policies are
//! compared if they are unchanged.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::model::shape;
use cpcap_base::model::shoot::{ProviderConfig, Worker};
use cpcap_base::yaml::template;

use crate::provider::openstack::PROVIDER;
use crate::provider::openstack::floating_pools::{self, FloatingPool};
use crate::provider::schema;
use crate::provider::shoots::{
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

pub(crate) fn validate_shoot<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some(profile_config) = request.part else {
        return;
    };
    let constraints = profile_config.field("constraints");
    let new = &request.shoot.provider;
    let old = request.old.map(|old| &old.provider);
    if let Some(config) =
        decodable_config(new.infrastructure_config.as_deref(), "InfrastructureConfig")
    {
        let old = old.and_then(|old| Some(old.infrastructure_config.as_ref()?.whole));
        check_floating_pool(request, (config, old), constraints, errors);
    }
    if let Some(config) =
        decodable_config(new.control_plane_config.as_deref(), "ControlPlaneConfig")
    {
        let old = old.and_then(|old| Some(old.control_plane_config.as_ref()?.whole));
        check_load_balancer_provider(request, (config, old), constraints, errors);
        check_load_balancer_classes(request, (config, old), constraints, errors);
    }
    let policies = profile_config.field("serverGroupPolicies").list(|policy| *policy.string());
    request.visit_pools(|index, worker, path| {
        check_server_group(index, worker, path, &policies, errors);
    });
}

/// Returns a Shoot's provider config if the webhook decodes it as `kind`.
fn decodable_config<'t>(config: Option<&ProviderConfig<'t>>, kind: &str) -> Option<Cursor<'t>> {
    let config = config?;
    (*config.api_version == PROVIDER.api_version && *config.whole.field("kind").string() == kind)
        .then_some(config.whole)
}

/// Returns a field unless the update leaves it unchanged.
fn changed_field<'t>(
    parent: Cursor<'t>,
    old: Option<Cursor<'t>>,
    field: &str,
) -> Option<Cursor<'t>> {
    let value = parent.field(field);
    (!old.is_some_and(|old| old.field(field).same_as(value))).then_some(value)
}

/// A provider config of the Shoot, and the stored one if this is an update.
type ShootConfigChange<'t> = (Cursor<'t>, Option<Cursor<'t>>);

/// Returns the error for a floating pool that the profile offers to no domain in the region.
fn find_pool_error<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    name: Spanned<&str>,
    constraints: Cursor<'t>,
) -> Option<ShootWebhookErrorKind<'t>> {
    let pools = FloatingPool::list(constraints, *request.shoot.region);
    let has_no_pools = constraints.field("floatingPools").list(|_| ()).is_empty();
    if has_no_pools
        || template(*name).is_some()
        || !floating_pools::select_pools(&pools, *name).is_empty()
    {
        return None;
    }
    Some(ShootWebhookErrorKind::NotAllowed {
        what: "floating pool",
        allowed: floating_pools::list_usable_patterns(&pools),
        in_region: true,
        at: pools.span,
    })
}

fn check_floating_pool<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some(name) = changed_field(config, old, "floatingPoolName").and_then(decoded_string) else {
        return;
    };
    if let Some(kind) = find_pool_error(request, name, constraints) {
        let path = shoots::PROVIDER.field("infrastructureConfig");
        let path = path.field("floatingPoolName");
        errors.add(Some(ErrorType::NotSupported), None, &path, name, kind);
    }
}

fn check_load_balancer_provider<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some(name) = changed_field(config, old, "loadBalancerProvider").and_then(decoded_string)
    else {
        return;
    };
    let providers = constraints.field("loadBalancerProviders").list(|provider| provider);
    let names_in = |region: &str| -> Vec<&'t str> {
        providers
            .iter()
            .filter(|provider| *provider.field("region").string() == region)
            .map(|provider| *provider.field("name").string())
            .collect()
    };
    // Providers for the Shoot's region replace those without a region.
    let mut allowed = names_in(*request.shoot.region);
    if allowed.is_empty() {
        allowed = names_in("");
    }
    if providers.is_empty() || allowed.contains(&*name) {
        return;
    }
    let kind = ShootWebhookErrorKind::NotAllowed {
        what: "load balancer provider",
        allowed,
        in_region: true,
        at: providers.span,
    };
    let path = shoots::PROVIDER.field("controlPlaneConfig");
    let path = path.field("loadBalancerProvider");
    errors.add(Some(ErrorType::NotSupported), None, &path, name, kind);
}

fn check_load_balancer_classes<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    (config, old): ShootConfigChange<'t>,
    constraints: Cursor<'t>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some(classes) = changed_field(config, old, "loadBalancerClasses") else {
        return;
    };
    let classes = classes.list(|class| class);
    if classes.is_empty() {
        return;
    }
    let Some(infrastructure) = request.shoot.provider.infrastructure_config.as_ref() else {
        return;
    };
    let name = infrastructure.whole.field("floatingPoolName").string();
    if let Some(kind) = find_pool_error(request, name, constraints) {
        let path = Path::new("floatingPoolName");
        return errors.add(Some(ErrorType::Invalid), None, &path, name, kind);
    }
    let pools = FloatingPool::list(constraints, *request.shoot.region);
    // The domain is unknown, so assume the one in which the fewest classes are rejected.
    let closest = floating_pools::select_pools(&pools, *name)
        .into_iter()
        .map(|pool| (pool, find_unlisted_classes(&classes, pool)))
        .min_by_key(|(_, unlisted)| unlisted.len());
    let Some((pool, unlisted)) = closest else {
        return;
    };
    if template(*name).is_some() {
        return;
    }
    let path = shoots::PROVIDER.field("controlPlaneConfig");
    let path = path.field("loadBalancerClasses");
    for index in unlisted {
        let allowed = pool.classes.list(|class| *class.field("name").string());
        let kind = ShootWebhookErrorKind::NotAllowed {
            what: "settings of load balancer class",
            allowed: allowed.value,
            in_region: true,
            at: allowed.span,
        };
        let name = classes[index].field("name").string();
        let path = path.index(index);
        errors.add(Some(ErrorType::NotSupported), None, &path, name, kind);
    }
}

/// The indexes of the classes whose settings equal those of no class of the pool. A pool without
/// classes allows any.
fn find_unlisted_classes(classes: &[Cursor<'_>], pool: FloatingPool<'_>) -> Vec<usize> {
    let allowed = pool.classes.list(|class| class);
    let is_listed = |class: Cursor<'_>| {
        allowed.iter().any(|allowed| {
            CLASS_SETTINGS.iter().all(|field| {
                let value = *class.field(field).optional_string();
                value == *allowed.field(field).optional_string()
                    || value.and_then(template).is_some()
            })
        })
    };
    (0..classes.len()).filter(|index| !allowed.is_empty() && !is_listed(classes[*index])).collect()
}

fn check_server_group<'t>(
    index: usize,
    worker: &Worker<'t>,
    path: &Path<'_>,
    policies: &Spanned<Vec<&'t str>>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    // The webhook skips a pool without zones, and infers an omitted `kind`.
    let Some(config) = worker
        .provider_config
        .as_deref()
        .filter(|config| *config.api_version == PROVIDER.api_version && !worker.zones.is_empty())
        .map(|config| config.whole)
        .filter(|config| matches!(*config.field("kind").string(), "" | "WorkerConfig"))
    else {
        return;
    };
    if !config.field("serverGroup").is_set() {
        return;
    }
    let Some(node) = config.node() else {
        return;
    };
    if !shape::ShapeOptions::default()
        .check(config.tree(), node, &schema::openstack::WORKER_CONFIG, path)
        .is_empty()
    {
        return;
    }
    let policy = config.field("serverGroup").field("policy").string();
    let (error_type, kind) = if policy.is_empty() {
        let kind =
            ShootWebhookErrorKind::NoPolicy { allowed: policies.value.clone(), at: policies.span };
        (ErrorType::Invalid, kind)
    } else if !policies.contains(&*policy) {
        let kind = ShootWebhookErrorKind::NotAllowed {
            what: "server group policy",
            allowed: policies.value.clone(),
            in_region: false,
            at: policies.span,
        };
        (ErrorType::Invalid, kind)
    } else if *policy == AFFINITY && worker.zones.len() > 1 {
        let kind = ShootWebhookErrorKind::SeveralZones(worker.zones.len());
        (ErrorType::Forbidden, kind)
    } else {
        return;
    };
    let path = path.field("providerConfig");
    let path = path.field("serverGroup");
    let path = path.field("policy");
    errors.add(Some(error_type), Some(index), &path, policy, kind);
}

/// The value of a string field, or `None` if it is a list or map and fails decoding.
fn decoded_string(field: Cursor<'_>) -> Option<Spanned<&str>> {
    (field.optional_string().is_some() || !field.is_set()).then(|| field.string())
}
