//! The STACKIT webhook. It checks neither the profile nor zones and volumes.

use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::model::shape::ShapeProblem;

use super::Extension;
use super::decoding::Reaction::{Accept, Deny, Warn};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs};
use super::shared::{self, run_checks, worker_range};
use crate::field_support::FieldSupport;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::UUID;
use crate::shoot::validation::table::FieldRequirement::{Custom, EmptyOrOneOf, Format, NotEmpty};
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, UndecodableConfig};

pub(super) static EXTENSION: Extension = Extension {
    name: "stackit",
    api_version: "stackit.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder::strict(ConfigSection::Infrastructure, Deny).without_header(Accept),
        ConfigDecoder::strict(ConfigSection::ControlPlane, Deny).without_header(Accept),
        ConfigDecoder::strict(ConfigSection::Worker, Warn).without_header(Accept),
    ],
    validate,
    ..Extension::DEFAULTS
};

const INFRASTRUCTURE: &[CheckRow] = &[
    row(&["networks.id", "networks.subnetId"], Format(UUID)),
    row(&["networks.router.id"], NotEmpty).error_type(Invalid),
];

const CONTROL_PLANE: &[CheckRow] = &[
    row(
        &["cloudControllerManager.name", "storage.csi.name"],
        EmptyOrOneOf(&["stackit", "openstack"]),
    )
    .error_type(Invalid),
    row(&["storage.csi.compatibilityMode"], EmptyOrOneOf(&["default", "compat", "compatblock"]))
        .error_type(Invalid),
    row(&["storage.csi"], Custom(validate_compatibility_mode)),
    row(&["applicationLoadBalancer"], Custom(validate_load_balancer)),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    for pool in context.new.workers.items() {
        extension.decode_worker_config(pool);
    }
    let Some(configs) = extension.decode_provider_configs(context) else {
        return true;
    };
    run_checks(context, &configs, &[decode_old_configs]);
    context.collector.stop_on_error();
    check_rows(configs.infrastructure, INFRASTRUCTURE);
    check_section(configs.control_plane, CONTROL_PLANE);
    run_checks(
        context,
        &configs,
        &[
            shared::validate_cloud_controller,
            shared::validate_worker_range,
            validate_networks,
            validate_update,
        ],
    );
    false
}

/// Unlike other webhooks, this one decodes the stored configurations strictly too.
fn decode_old_configs(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let Some(old) = &context.old else { return };
    for section in [ConfigSection::Infrastructure, ConfigSection::ControlPlane] {
        let stored = old.provider.get(section.field());
        let problems = configs.extension.find_problems(section, stored);
        let is_rejected = |problem: &&ShapeProblem| {
            let field = configs.extension.locate_unknown_field(section, stored, problem);
            field.is_some_and(|field| match context.collector.fields.classify(&field) {
                FieldSupport::Confirmed | FieldSupport::MaybeNewer => false,
                // An update that removes the field suggests that it was a mistake.
                FieldSupport::InBase => {
                    let kept = context.collector.unchecked.borrow();
                    kept.iter().all(|(kept, _)| kept.path != field.path)
                }
                FieldSupport::Rejected => true,
            })
        };
        if let Some(problem) = problems.iter().find(is_rejected) {
            let predicate = format!(
                "cannot be updated: the previous value has the unknown field `{}`",
                problem.field
            );
            context
                .new
                .provider
                .get(section.field())
                .flag(UndecodableConfig, predicate)
                .related(stored, "previous value");
        }
    }
}

fn validate_networks(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.networks;
    if networks.has("id") {
        for range in ["workers", "worker"].map(|name| networks.get(name)) {
            if !range.is_empty() {
                range.forbidden(Conflict, "must not be set together with `networks.id`");
            }
        }
    } else {
        let workers = worker_range(networks).field;
        if workers.is_empty() {
            workers.required("or `networks.id` is required");
        }
        if let Some(subnet) = networks.find("subnetId") {
            subnet.invalid(Conflict, "requires `networks.id`");
        }
    }
    if let Some(subnet) = configs.infrastructure.find("floatingPoolSubnetName")
        && !networks.get("router.id").is_empty()
    {
        subnet.invalid(Conflict, "must not be set together with `networks.router.id`");
    }
}

fn validate_compatibility_mode(driver: ShootField<'_>) {
    let mode = driver.get("compatibilityMode");
    if !matches!(mode.text(), "" | "default")
        && !matches!(driver.get("name").text(), "" | "stackit")
    {
        mode.invalid(Conflict, "requires the CSI driver `stackit`");
    }
}

fn validate_load_balancer(balancer: ShootField<'_>) {
    let enabled = balancer.get("enabled");
    if enabled.is_true() && !balancer.get("ingress.enabled").is_true() {
        enabled.invalid(Conflict, "requires `ingress.enabled: true`").reported_as("spec");
    }
}

fn validate_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) = (configs.infrastructure, configs.old_infrastructure) else {
        return;
    };
    new.require_unchanged(old, &["floatingPoolSubnetName"]);
    new.require_unchanged_text(old, &["floatingPoolName"]);
    let networks = configs.networks;
    let old_networks = old.get("networks");
    let fields = configs
        .extension
        .schema(ConfigSection::Infrastructure)
        .and_then(|schema| schema.at(&["networks"]))
        .map_or(&[][..], |schema| schema.fields);
    for name in fields.iter().map(|field| field.name) {
        let field = networks.get(name);
        let previous = old_networks.get(name);
        // Only the ranges are not pointers. In the other fields, empty differs from unset.
        let is_changed = match name {
            "worker" | "workers" => field.text() != previous.text(),
            _ => field.is_set() != previous.is_set() || field.differs(previous),
        };
        if is_changed {
            field.immutable(previous).reported_as(networks);
        }
    }
}
