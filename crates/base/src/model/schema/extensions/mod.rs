//! The configuration types of provider, network and add-on extensions.

pub(crate) mod acl;
pub mod alicloud;
pub mod aws;
pub mod azure;
pub(crate) mod calico;
pub(crate) mod cilium;
pub mod equinixmetal;
pub mod gcp;
pub mod ionos;
pub mod ironcore;
pub mod ironcore_metal;
pub mod kubevirt;
pub mod local;
pub mod metal;
pub mod openstack;
pub(crate) mod registry_cache;
pub(crate) mod registry_mirror;
pub(crate) mod shoot_cert_service;
pub mod shoot_dns_service;
pub(crate) mod shoot_networking_filter;
pub mod stackit;
pub mod vsphere;

use super::Type;
use super::definition::DocumentedType;

pub(super) struct ExtensionSchema {
    name: &'static str,
    /// The version that the types describe, unless they were read from unreleased source or documentation.
    version: Option<&'static str>,
    pub types: &'static [DocumentedType],
}

pub(super) static ALL: &[ExtensionSchema] = &[
    extension(acl::NAME, None, acl::TYPES),
    extension(alicloud::NAME, Some("1.75.0"), alicloud::TYPES),
    extension(aws::NAME, Some("1.76.2"), aws::TYPES),
    extension(azure::NAME, Some("1.66.0"), azure::TYPES),
    extension(calico::NAME, None, calico::TYPES),
    extension(cilium::NAME, None, cilium::TYPES),
    extension(equinixmetal::NAME, None, equinixmetal::TYPES),
    extension(gcp::NAME, Some("1.58.2"), gcp::TYPES),
    extension(ionos::NAME, None, ionos::TYPES),
    extension(ironcore::NAME, None, ironcore::TYPES),
    extension(ironcore_metal::NAME, None, ironcore_metal::TYPES),
    extension(kubevirt::NAME, None, kubevirt::TYPES),
    extension(local::NAME, None, local::TYPES),
    extension(metal::NAME, None, metal::TYPES),
    extension(openstack::NAME, Some("1.59.1"), openstack::TYPES),
    extension(registry_cache::NAME, None, registry_cache::TYPES),
    extension(registry_mirror::NAME, None, registry_mirror::TYPES),
    extension(shoot_cert_service::NAME, None, shoot_cert_service::TYPES),
    extension(shoot_dns_service::NAME, None, shoot_dns_service::TYPES),
    extension(shoot_networking_filter::NAME, None, shoot_networking_filter::TYPES),
    extension(stackit::NAME, None, stackit::TYPES),
    extension(vsphere::NAME, None, vsphere::TYPES),
];

const fn extension(
    name: &'static str,
    version: Option<&'static str>,
    types: &'static [DocumentedType],
) -> ExtensionSchema {
    ExtensionSchema { name, version, types }
}

fn find(extension: &str) -> Option<&'static ExtensionSchema> {
    ALL.iter().find(|schema| schema.name == extension)
}

/// Returns the type of a kind such as `WorkerConfig`.
pub fn find_kind(extension: &str, kind: &str) -> Option<&'static Type> {
    find(extension)?.types.iter().map(|documented| documented.api_type).find(|api_type| {
        api_type.name.strip_suffix(kind).is_some_and(|package| package.ends_with('.'))
    })
}

pub fn known_version(extension: &str) -> Option<&'static str> {
    find(extension)?.version
}

/// Names an extension with the version that cpcap knows.
pub fn describe_version(extension: &str) -> String {
    match known_version(extension) {
        Some(version) => format!("version {version} of the {extension} extension"),
        None => format!("cpcap's snapshot of the {extension} extension"),
    }
}
