//! The IronCore and IronCore Metal webhooks. Their released versions crash on every Shoot that
//! decodes, so landscapes cannot run them unchanged. Only what also fails reconciliation is an error.

use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::yaml::NodeValue;

use super::Extension;
use super::decoding::Reaction::{Accept, Deny, Fail, Warn};
use super::decoding::{ConfigDecoder, ConfigSection, MovedField, ProviderConfigs};
use super::shared::{self, run_checks};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::violation::ValidationPhase;
use crate::shoot::validation::violation::ViolationKind::Conflict;

const fn build_decoder(section: ConfigSection) -> ConfigDecoder {
    ConfigDecoder::strict(section, Deny).if_unset(Warn).without_header(Warn)
}

pub(super) static EXTENSION: Extension = Extension {
    name: "ironcore",
    api_version: "ironcore.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        build_decoder(ConfigSection::Infrastructure),
        build_decoder(ConfigSection::ControlPlane),
    ],
    validate: |context, extension| validate(context, extension, validate_network_update),
    ..Extension::DEFAULTS
};

pub(super) static METAL_EXTENSION: Extension = Extension {
    name: "ironcore-metal",
    api_version: "ironcore-metal.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder {
            wrong_header: Warn,
            unknown_field: Warn,
            ..build_decoder(ConfigSection::Infrastructure)
        },
        build_decoder(ConfigSection::ControlPlane),
        ConfigDecoder {
            wrong_type: Fail(Invalid),
            ..ConfigDecoder::strict(ConfigSection::Worker, Warn).without_header(Accept)
        },
    ],
    moved_fields: &[MovedField {
        old: "loadBalancerConfig.calicoBgpConfig",
        new: "loadBalancerConfig.calicoConfig.calicoBgpConfig",
        since: "October 2025",
    }],
    validate: |context, extension| validate(context, extension, validate_ignition_secrets),
    ..Extension::DEFAULTS
};

fn validate(
    context: &ValidationContext<'_, '_>,
    extension: &'static Extension,
    own_check: shared::ProviderCheck,
) -> bool {
    let Some(configs) = extension.decode_provider_configs(context) else {
        return true;
    };
    context.collector.report_in(ValidationPhase::Warning, || {
        run_checks(
            context,
            &configs,
            &[
                shared::validate_cloud_controller,
                shared::require_node_range,
                shared::require_pool_zones,
                require_volumes,
            ],
        );
    });
    run_checks(context, &configs, &[own_check]);
    false
}

fn require_volumes(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for volume in context.new.pool_fields("volume") {
        if !volume.is_set() {
            volume.required("is required by the provider");
        }
    }
}

fn validate_network_update(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if let Some(old) = configs.old_infrastructure {
        context.collector.report_in(ValidationPhase::Warning, || {
            configs.infrastructure.require_unchanged(old, &["networkRef"]);
        });
    }
}

/// The webhook checks the reference even if another field of the configuration has the wrong type.
fn validate_ignition_secrets(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let resources = context.new.spec.get("resources");
    for pool in context.new.workers.items() {
        configs.extension.decode_worker_config(pool);
    }
    let names = shared::index_by_name(resources);
    for pool in context.new.workers.items() {
        let secret = pool.get("providerConfig.extraIgnition.secretRef");
        context.collector.isolate(|| {
            if let NodeValue::String(name) = secret.read().value()
                && !name.is_empty()
                && !names.contains_key(name)
            {
                let predicate = format!("is `{name}`, which is not a `name` in `spec.resources`");
                secret
                    .invalid(Conflict, predicate)
                    .related(resources, "the Shoot's resources")
                    .help("add an entry with this name that refers to the Secret");
            }
        });
    }
}
