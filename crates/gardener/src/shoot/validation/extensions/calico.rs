//! The Calico webhook.

use cpcap_base::finding::ErrorType::Invalid;

use super::Extension;
use super::decoding::Reaction::{Accept, Deny};
use super::decoding::{ConfigDecoder, ConfigSection};
use crate::provider::pattern::pattern_error;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{CANONICAL_CIDR, HOST, StringFormat};
use crate::shoot::validation::table::FieldRequirement::{
    Amount, Custom, EmptyOr, EmptyOrOneOf, Format, OneOf,
};
use crate::shoot::validation::table::ValueBounds::Above;
use crate::shoot::validation::table::{CheckRow, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Unsupported};

pub(super) static EXTENSION: Extension = Extension {
    name: "calico",
    api_version: "calico.networking.extensions.gardener.cloud/v1alpha1",
    decoders: &[ConfigDecoder::strict(ConfigSection::Network, Deny).without_header(Accept)],
    validate,
    ..Extension::DEFAULTS
};

const IPAM_RANGE: StringFormat =
    StringFormat("`usePodCidr`, or a CIDR in canonical form such as `192.0.2.0/24`", |text| {
        text.eq_ignore_ascii_case("usePodCidr") || CANONICAL_CIDR.accepts(text)
    });
const DETECTION_METHOD: StringFormat = StringFormat(
    "`first-found`, `kubernetes-internal-ip`, `cidr=CIDR`, `can-reach=HOST`, `interface=REGEX` or \
     `skip-interface=REGEX`",
    |text| match text.split_once('=') {
        None => matches!(text, "first-found" | "kubernetes-internal-ip"),
        Some(("cidr", range)) => CANONICAL_CIDR.accepts(range),
        Some(("can-reach", host)) => HOST.accepts(host),
        Some(("interface" | "skip-interface", pattern)) => {
            !pattern.is_empty() && pattern_error(pattern).is_none()
        }
        Some(_) => false,
    },
);
const MTU: StringFormat = StringFormat("a non-negative integer in quotes", |text| {
    text.parse::<i64>().is_ok_and(|mtu| mtu >= 0)
});

const NETWORK_CONFIG: &[CheckRow] = &[
    row(&["backend"], OneOf(&["bird", "vxlan", "none"])).error_type(Invalid),
    row(&["ipam.type"], EmptyOrOneOf(&["host-local", "calico-ipam"])).error_type(Invalid),
    row(&["ipam.cidr"], Format(IPAM_RANGE)),
    row(&["ipv4.pool", "ipv6.pool"], OneOf(&["ipip", "vxlan"])).error_type(Invalid),
    row(&["ipv4.mode", "ipv6.mode", "ipip"], OneOf(&["Always", "Never", "CrossSubnet", "Off"]))
        .error_type(Invalid),
    row(&["ipv4", "ipv6"], Custom(validate_vxlan_mode)),
    row(&["ipv4.autoDetectionMethod", "ipv6.autoDetectionMethod"], EmptyOr(DETECTION_METHOD)),
    row(&["ipAutodetectionMethod"], Format(DETECTION_METHOD)).reported_as("ipAutoDetectionMethod"),
    row(&["vethMTU"], Format(MTU)),
    row(&["autoScaling.mode"], OneOf(&["cluster-proportional", "vpa", "static"]))
        .even_if_unset()
        .error_type(Invalid),
    row(
        &["autoScaling.resources.node", "autoScaling.resources.typha"],
        Custom(validate_resource_names),
    ),
    row(&["autoScaling.resources.node.*", "autoScaling.resources.typha.*"], Amount(Above("0"))),
    row(&["serviceLoopPrevention"], OneOf(&["Disabled", "Drop", "Reject"])).error_type(Invalid),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(config) = extension.decode_network_config(context) else {
        return true;
    };
    check_section(config, NETWORK_CONFIG);
    context.collector.isolate(|| {
        let ipam = config.get("ipam.type");
        if ipam.text() == "calico-ipam" && context.new.has_ip_family("IPv6") {
            ipam.invalid(Conflict, "must be `host-local` with IPv6");
        }
    });
    context.collector.stop_on_error();
    let proxy = context.new.kubernetes.get("kubeProxy.enabled");
    if proxy.is_false() && !config.get("ebpfDataplane.enabled").is_true() {
        proxy.forbidden(Conflict, "must not be false unless Calico uses its eBPF data plane").help(
            "set `networking.providerConfig.ebpfDataplane.enabled: true`, or enable kube-proxy",
        );
    }
    false
}

fn validate_vxlan_mode(family: ShootField<'_>) {
    let mode = family.get("mode");
    if family.get("pool").text() == "vxlan" && matches!(mode.text(), "CrossSubnet" | "Off") {
        mode.invalid(Conflict, "must be `Always` or `Never` for a `vxlan` pool");
    }
}

fn validate_resource_names(resources: ShootField<'_>) {
    for (name, amount) in resources.entries() {
        if !matches!(name, "cpu" | "memory") {
            amount
                .invalid(Unsupported, "is not a supported resource")
                .at_key(amount)
                .help("supported resources: cpu, memory");
        }
    }
}
