//! The aws provider, with one AMI per region and architecture or flavor
//! (`docs/gardener/providers/aws.md`).

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::Path;
use serde_json::{Map, Value as Json};

use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderImages};
use crate::provider::fault::WebhookErrors;
use crate::provider::lookup::ArtifactLookup;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::machine_names::Scheme;
use crate::provider::mapping::{self, CoreVersion};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::node_rules::{
    InPlaceSupport, NodeRules, NodeTrigger, TriggerField, entries_mut, reduce_config,
    reduce_data_volumes, to_json,
};
use crate::provider::part::OTHER_KIND;
use crate::provider::regional::{self, RegionalProvider};
use crate::provider::subnets::NetworkLayout;
use crate::provider::{Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::aws::NAME,
    title: "AWS",
    api_version: "aws.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::aws::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &schema::aws::WORKER_CONFIG),
        ("WorkerStatus", &worker_status::AWS),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: ProviderFieldNames {
        references: &[],
        in_region: Some("ami"),
        of_one_architecture: &["ami"],
        architecture: ArchitectureAt::Region,
    },
    adjust: Some(clear_ignored_architectures),
    validate: |mapping, errors| REGIONAL.validate(mapping, errors, compare_legacy),
    validate_child: Some(|child, errors| REGIONAL.validate_child(child, errors)),
    merge: VersionMergeStrategy::ByVersion,
    finish_version: Some(|_, version| default_regions(version)),
    derive: Some(regional::derive_from_last),
    lookup: ArtifactLookup {
        needs_architecture: true,
        judges_shoots: true,
        ..ArtifactLookup::by_flavor(regional::add_candidates)
    },
    reference_syntax: |_| ReferenceSyntax::Ami,
    naming: Some(Scheme::Aws),
    network: Some(NetworkLayout {
        zone_workers: &["workers"],
        zone_others: &["public", "internal"],
        ..NetworkLayout::VPC
    }),
    nodes: NodeRules {
        in_place: InPlaceSupport::Supported,
        triggers: Some(&[
            NodeTrigger::new(TriggerField::UpdatablePool("volume.encrypted"), to_json),
            NodeTrigger::new(TriggerField::Pool("dataVolumes"), |volumes| {
                reduce_data_volumes(volumes, &["size", "type", "encrypted"], false)
            }),
            NodeTrigger::for_json_config(34),
            NodeTrigger::for_config_values(34, reduce_worker_config),
        ]),
        uses_fault_domains: false,
    },
    ..Provider::BASE
};

static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "ami",
    needs_regions: true,
    both_formats_at: Some("regions"),
    first_architecture_only: false,
    compares_legacy_children: true,
};

/// A placeholder architecture that is treated as unset.
const IGNORED: &str = "ignore";

fn clear_ignored_architectures<'t>(config: &mut ProviderImages<'t>, _: Cursor<'t>) {
    for version in config.versions_mut() {
        let in_flavors =
            version.flavors.value.iter_mut().flat_map(|flavor| &mut flavor.regions.value);
        for region in version.regions.value.iter_mut().chain(in_flavors) {
            region.architecture.value = region.architecture.value.filter(|name| *name != IGNORED);
        }
    }
}

fn compare_legacy<'t>(core: &CoreVersion<'_, 't>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    for architecture in core.version.architectures.iter() {
        let Some(entry) = core.last_entry() else {
            return core.unmapped(path, errors);
        };
        mapping::validate_architecture(*architecture, &path.field("architectures"), errors);
        if !regional::has_legacy_artifact(entry, architecture.value) {
            core.report_unmapped_architecture(*architecture, path, errors);
        }
    }
}

/// Mirrors decoding, which defaults the architecture of legacy region mappings and removes `ignore`
/// from all mappings.
fn default_regions(version: &mut Map<String, Json>) {
    let drop_ignored = |region: &mut Map<String, Json>| {
        region.retain(|name, value| name != "architecture" || *value != IGNORED);
    };
    for region in objects_mut(version, "regions") {
        region.entry("architecture").or_insert_with(|| Json::from(DEFAULT_ARCHITECTURE));
        drop_ignored(region);
    }
    for flavor in objects_mut(version, "capabilityFlavors") {
        objects_mut(flavor, "regions").for_each(drop_ignored);
    }
}

/// Iterates over the objects in a list field.
fn objects_mut<'j>(
    parent: &'j mut Map<String, Json>,
    list: &'static str,
) -> impl Iterator<Item = &'j mut Map<String, Json>> {
    let items = parent.get_mut(list).and_then(Json::as_array_mut);
    items.into_iter().flatten().filter_map(Json::as_object_mut)
}

fn reduce_worker_config(config: Cursor<'_>) -> Json {
    reduce_config(config, &[], |value| {
        for interface in entries_mut(value, "networkInterfaces") {
            interface.remove("description");
            interface.entry("type").or_insert("interface".into());
            interface.entry("deviceIndex").or_insert(0.into());
        }
    })
}
