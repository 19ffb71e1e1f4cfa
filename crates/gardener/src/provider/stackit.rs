//! The stackit provider, which handles images like openstack but has fewer other checks
//! (`docs/gardener/providers/stackit.md`). This models a release with flavor support; earlier
//! releases reject `capabilityFlavors` as an unknown field.

use cpcap_base::model::canonical::{self, SerializationPurpose};
use serde_json::{Map, Value as Json};

use crate::provider::config::ProviderImages;
use crate::provider::fault::WebhookErrors;
use crate::provider::lookup::ArtifactLookup;
use crate::provider::mapping::ImageMapping;
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::part::{OTHER_KIND, ProviderConfigSection};
use crate::provider::subnets::NetworkLayout;
use crate::provider::{Provider, openstack, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::stackit::NAME,
    title: "STACKIT",
    api_version: "stackit.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::stackit::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &OTHER_KIND),
        ("InfrastructureConfig", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: true,
    fields: openstack::FIELDS,
    validate,
    validate_child: Some(|child, errors| {
        openstack::allow_only_images(
            child,
            &schema::stackit::CLOUD_PROFILE_CONFIG,
            &[ENDPOINTS],
            errors,
        );
        openstack::REGIONAL.validate_child(child, errors);
    }),
    merge: VersionMergeStrategy::ByVersion,
    finish: Some(merge_endpoints),
    derive: Some(openstack::derive_flavors),
    settings: openstack::SETTINGS,
    lookup: ArtifactLookup::by_flavor(|entry, region, candidates| {
        openstack::add_candidates(entry, canonical_region(region), candidates);
    }),
    reference_syntax: openstack::find_reference_syntax,
    lists: &[
        openstack::lists::FLOATING_POOLS,
        openstack::lists::SERVER_GROUP_POLICIES,
        openstack::lists::KEYSTONE,
        openstack::lists::STORAGE_CLASSES,
    ],
    // A Shoot in an existing network creates no subnet.
    network: Some(NetworkLayout {
        network: &[],
        workers: &["workers", "worker"],
        ..NetworkLayout::VPC
    }),
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    if let Some(config) = mapping.part {
        openstack::validate_pools(config, errors);
        openstack::validate_settings(config, errors);
    }
    openstack::validate_images(mapping, errors);
}

/// Maps the legacy region name to the current one for image lookups.
fn canonical_region(region: &str) -> &str {
    if region == "RegionOne" { "eu01" } else { region }
}

/// The endpoints of a child replace those of its parent.
fn merge_endpoints(
    map: &mut Map<String, Json>,
    _: &ProviderImages<'_>,
    child: &ProviderConfigSection<'_>,
) {
    let endpoints = child.cursor.field(ENDPOINTS);
    let json = endpoints.node().and_then(|node| {
        canonical::value_to_json(
            endpoints.tree(),
            node,
            &schema::stackit::CLOUD_PROFILE_CONFIG.field(ENDPOINTS)?.shape,
            SerializationPurpose::Print,
        )
    });
    if let Some(json) = json {
        map.insert(ENDPOINTS.to_owned(), json);
    }
}

const ENDPOINTS: &str = "apiEndpoints";
