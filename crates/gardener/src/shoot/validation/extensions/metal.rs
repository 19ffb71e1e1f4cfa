//! The metal-stack webhooks. The validator runs in stages and returns after the first one that finds
//! an error. The lists that the profile allows are compared in `provider::metal::shoots`.

use std::collections::HashSet;
use std::net::IpAddr;

use cpcap_base::finding::ErrorType::{Invalid, Required};

use super::Extension;
use super::decoding::Reaction::{Accept, Deny, Fail, MutatorDenies};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs, find_missing_header};
use super::shared::{self, run_checks};
use crate::provider::metal::shoots::{self, Partition};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::formats::StringFormat;
use crate::shoot::validation::table::FieldRequirement::{NotEmpty, Number};
use crate::shoot::validation::table::ValueBounds::Between;
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ValidationPhase;
use crate::shoot::validation::violation::ViolationKind::{Conflict, Immutable};

pub(super) static EXTENSION: Extension = Extension {
    name: "metal",
    api_version: "metal.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        // Only the validator needs the header: see `require_header`.
        ConfigDecoder::strict(ConfigSection::Infrastructure, MutatorDenies)
            .if_unset(MutatorDenies)
            .without_header(Accept),
        ConfigDecoder::strict(ConfigSection::ControlPlane, Fail(Invalid)).if_unset(Deny),
    ],
    validate,
    validates_workerless: true,
    defaults_network_type: true,
    ..Extension::DEFAULTS
};

const TENANT: &str = "cluster.metal-stack.io/tenant";
const IP_ADDRESS: StringFormat =
    StringFormat("an IP address", |text| text.parse::<IpAddr>().is_ok());

/// What the mutator needs to decode the section and find its partition.
const MUTATOR: &[CheckRow] = &[
    row(&["partitionID"], NotEmpty),
    row(&["firewall.rateLimits[].rateLimit"], Number(Between("0", "4294967295"))),
];
const INFRASTRUCTURE: &[CheckRow] = &[row(&["projectID", "firewall.networks[]"], NotEmpty)];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let configs = extension.provider_configs(context);
    if run_mutator(context, &configs) {
        validate_configs(context, &configs);
    } else {
        context.collector.defer_remaining();
    }
    context.check_profile(shoots::check_pools);
    // The webhook has no image lookup to skip.
    false
}

/// Returns whether the mutator decodes `infrastructureConfig` and finds its partition.
fn run_mutator(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) -> bool {
    let collector = context.collector;
    let config = configs.infrastructure;
    if !configs.extension.decode(ConfigSection::Infrastructure, config) {
        return false;
    }
    let errors = collector.count();
    collector.report_in(ValidationPhase::ProviderMutation, || {
        check_rows(config, MUTATOR);
    });
    collector.count() == errors && !context.check_profile(shoots::check_partition)
}

fn validate_configs(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let collector = context.collector;
    let run_stage = |checks: &[shared::ProviderCheck]| {
        run_checks(context, configs, checks);
        collector.stop_on_error();
    };
    // These errors are reported without the path of `infrastructureConfig`.
    let run_unprefixed_stage = |checks: &[shared::ProviderCheck]| {
        collector.report_under(configs.infrastructure, context.new.root, || {
            run_stage(checks);
        });
    };
    let check_against_profile = || {
        context.check_profile(shoots::check_firewall);
        run_stage(&[validate_partition_zone, require_firewall_networks]);
    };
    run_stage(&[require_header]);
    if context.old.is_none() {
        check_against_profile();
    }
    run_unprefixed_stage(&[validate_update]);
    run_stage(&[validate_tenant]);
    run_unprefixed_stage(&[
        validate_required_values,
        validate_firewall_defaults,
        validate_firewall_rules,
    ]);
    if context.old.is_some() {
        check_against_profile();
    }
    if configs.extension.decode(ConfigSection::ControlPlane, configs.control_plane) {
        run_checks(context, configs, &[validate_network_access]);
    }
    collector.stop_on_error();
}

fn find_partition<'a>(
    context: &ValidationContext<'a, '_>,
    configs: &ProviderConfigs<'_>,
) -> Option<Partition<'a>> {
    let name = configs.infrastructure.get("partitionID").text();
    Partition::find(context.environment.profile_config?, name)
}

fn require_header(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let config = configs.infrastructure;
    let reported = if context.old.is_some() { context.new.provider } else { config };
    for name in find_missing_header(config) {
        configs
            .extension
            .report_header(ConfigSection::Infrastructure, config, name)
            .error_type(Invalid)
            .reported_as(reported);
    }
}

fn validate_partition_zone(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let partition = configs.infrastructure.get("partitionID");
    shared::require_profile_zone(context, partition, partition.text()).error_type(Invalid);
}

fn require_firewall_networks(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.infrastructure.get("firewall.networks");
    if networks.is_empty() {
        networks.required("must list at least one network");
    }
}

fn validate_update(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) = (configs.infrastructure, configs.old_infrastructure) else {
        return;
    };
    if context.old.is_none() || !new.differs(old) {
        return;
    }
    new.require_unchanged_text(old, &["projectID", "partitionID"]);
    require_firewall_networks(context, configs);
    context.check_profile(shoots::check_changed_firewall);
}

fn validate_tenant(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    let annotations = context.new.annotations;
    let tenant = annotations.key(TENANT);
    let previous = context.old.as_ref().map(|old| old.annotations.key(TENANT));
    if let Some(previous) = previous.filter(|previous| previous.text() != tenant.text()) {
        annotations
            .forbidden(Immutable, format!("must not change `{TENANT}`"))
            .related(previous, "previous value")
            .at_key(tenant);
    } else if !tenant.is_set() {
        annotations.required(format!("must include `{TENANT}` on this provider"));
    }
}

fn validate_required_values(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    check_rows(configs.infrastructure, INFRASTRUCTURE);
}

/// The mutator takes an omitted image or size from the profile.
fn validate_firewall_defaults(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let Some(partition) = find_partition(context, configs) else {
        return;
    };
    for (path, defaults) in [
        ("firewall.image", partition.firewall_images()),
        ("firewall.size", partition.firewall_types()),
    ] {
        let field = configs.infrastructure.get(path);
        if defaults.is_empty() && field.is_empty() {
            field.required("is required, because the profile lists no default");
        }
    }
}

fn validate_firewall_rules(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let firewall = configs.infrastructure.get("firewall");
    let networks = firewall.get("networks");
    let names: HashSet<_> = networks.texts().collect();
    // The webhook misspells `rateLimits`, and reports every error on the list item.
    for (list, reported_list) in [("rateLimits", "rateLimit"), ("egressRules", "egressRules")] {
        for (index, rule) in firewall.get(list).items().enumerate() {
            let reported = || firewall.get(reported_list).path().index(index);
            let network = rule.get("networkID");
            if network.is_empty() || !names.contains(network.text()) {
                network
                    .invalid(Conflict, "must be one of `firewall.networks`")
                    .related(networks, "the firewall's networks")
                    .error_type(Required)
                    .reported_as(reported());
            }
            let addresses = rule.get("ips");
            if list == "egressRules" && addresses.is_empty() {
                addresses.required("must list at least one address").reported_as(reported());
            }
            for address in addresses.items() {
                IP_ADDRESS.check(address).error_type(Required).reported_as(reported());
            }
        }
    }
}

fn validate_network_access(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let access = configs.control_plane.get("networkAccessType");
    if access.optional_text().is_none_or(|text| text == "baseline") {
        return;
    }
    let Some(partition) =
        find_partition(context, configs).filter(|partition| !partition.is_isolated())
    else {
        return;
    };
    let predicate = format!(
        "must be `baseline`, because the profile has no `networkIsolation` for partition `{}`",
        partition.name
    );
    access.invalid(Conflict, &predicate);
    let isolation = configs
        .control_plane
        .path()
        .field(&format!("metalControlPlanes[{}]", partition.control_plane_name))
        .field(&format!("partitions[{}]", partition.name))
        .field("networkIsolation");
    access.invalid(Conflict, predicate).error_type(Required).reported_as(isolation);
}
