//! Validates the parts of a Shoot that do not depend on its profile: worker pools, networking,
//! DNS, components, annotations, update rules and provider configuration
//! (`docs/gardener/shoot-validation.md`).
//!
//! Checks read the YAML tree directly and skip absent sections. Most are rows of a table.

mod admission;
mod api_server;
mod changes;
mod cidr;
mod cleanup;
mod components;
mod context;
mod deprecations;
mod dns;
mod extensions;
mod feature_tables;
mod features;
mod field;
mod formats;
mod general;
mod hazards;
mod kubelet;
mod metadata;
mod networking;
mod operations;
mod pools;
mod quotas;
mod references;
mod rotation;
mod self_hosted;
mod table;
mod twins;
mod uncertain;
mod unknown_values;
mod update;
mod version;
mod violation;

pub use extensions::{ConfigSection, Extension, shoot_config_types};
use std::collections::HashSet;

use crate::shoot::catalog::ProfileCatalog;
use context::ValidationContext;

pub use cleanup::{BindingSuccessor, name_migrated_binding, plan_cleanup, plan_routine_cleanup};
pub use context::BindingQuota;
pub(super) use context::{ProfileCheck, ShootEnvironment};
pub(crate) use context::{ShootRevision, ValidationRequest};
pub use hazards::{Hazard, HazardKind};
pub(crate) use operations::MAINTENANCE_OPERATION;
pub use twins::ValidationKey;
pub use uncertain::UncertainViolation;
pub use unknown_values::UnknownValues;
pub use violation::{Remedy, ValidationPhase, Violation, ViolationKind};

/// The violations of a Shoot, and their effect on the profile-related checks.
#[derive(Debug, Default)]
pub struct ValidationOutcome {
    pub violations: Vec<Violation>,
    /// The spec of a Shoot in deletion changed, so the server skips its other update rules.
    pub skips_update_rules: bool,
    /// The provider's webhook returns before it checks images and profile constraints.
    pub provider_stopped_early: bool,
}

/// A [`ValidationOutcome`], and the warnings that do not come from the API server.
#[derive(Default)]
pub(super) struct ValidationResult {
    pub outcome: ValidationOutcome,
    pub uncertain: Vec<UncertainViolation>,
    pub hazards: Vec<Hazard>,
}

impl ValidationResult {
    pub(super) fn is_empty(&self) -> bool {
        self.outcome.violations.is_empty() && self.uncertain.is_empty() && self.hazards.is_empty()
    }
}

/// Runs every phase of the request, including those that the server would not reach.
pub(super) fn validate_in_environment(
    request: ValidationRequest<'_>,
    profile: Option<&ProfileCatalog<'_>>,
    environment: ShootEnvironment<'_>,
) -> ValidationResult {
    let collector = request.build_collector(environment.preview);
    let context =
        collector.isolate(|| ValidationContext::new(request, profile, environment, &collector));
    if environment.has_valid_twin {
        context.run(twins::NAME_CHECKS);
        if collector.take().is_empty() {
            return ValidationResult::default();
        }
        collector.begin(ValidationPhase::Static);
    }
    context.run(&[
        pools::validate_provider_type,
        pools::validate_pools,
        pools::validate_shared_sysctls,
        pools::validate_preserved_share,
    ]);
    let pool_violations = collector.take();
    validate_statically(&context);
    let skips_update_rules = context
        .old
        .as_ref()
        .is_some_and(|old| collector.isolate(|| update::validate_update(&context, old)));
    collector.begin(ValidationPhase::Warning);
    context.run(&[
        deprecations::warn_about_deprecations,
        rotation::warn_about_rotation,
        admission::warn_about_name_length,
        networking::warn_about_pod_range,
        pools::warn_about_preserved_machines,
        deprecations::check_pool_readiness,
    ]);
    admission::validate_admission(&context);
    let provider_stopped_early = extensions::run_webhooks(&context);

    // A value can fail several checks with the same error. The first explanation is enough.
    let mut violations = collector.take();
    let mut seen = HashSet::new();
    violations.retain(|violation| {
        violation.error_type.is_none() && violation.kind != ViolationKind::UndecodableConfig
            || seen.insert((
                violation.error_type,
                violation.span.start,
                violation.reported_path.clone(),
            ))
    });
    // Those of pools explain different faults of a name.
    violations.splice(..0, pool_violations);
    let uncertain = uncertain::take_uncertain(&context, &mut violations);
    let outcome = ValidationOutcome { violations, skips_update_rules, provider_stopped_early };
    ValidationResult { outcome, uncertain, hazards: hazards::find_hazards(&context) }
}

fn validate_statically(context: &ValidationContext<'_, '_>) {
    context.run(metadata::CHECKS);
    context.run(&[deprecations::validate_removed_fields]);
    context.run(general::CHECKS);
    context.run(networking::CHECKS);
    context.run(&[
        dns::validate_dns,
        kubelet::validate_pool_kubelets,
        self_hosted::validate_self_hosted,
        operations::validate_operations,
    ]);
    // The server skips `spec.kubernetes` if there is no version and no profile to supply one.
    let shoot = context.new.defaulted;
    if !shoot.kubernetes_version.is_empty() || shoot.profile().is_some() {
        context.run(&[
            api_server::validate_api_server,
            components::validate_components,
            kubelet::validate_cluster_kubelet,
        ]);
    }
}
