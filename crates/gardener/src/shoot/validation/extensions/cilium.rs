//! The Cilium webhook.

use cpcap_base::finding::ErrorType::Invalid;

use super::Extension;
use super::decoding::Reaction::{Accept, Deny};
use super::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{HOST, StringFormat};
use crate::shoot::validation::table::FieldRequirement::{Custom, Format, Number, OneOf};
use crate::shoot::validation::table::ValueBounds::{AtLeast, Between};
use crate::shoot::validation::table::{CheckRow, check_section, row};
use crate::shoot::validation::violation::ViolationKind::Conflict;

pub(super) static EXTENSION: Extension = Extension {
    name: "cilium",
    api_version: "cilium.networking.extensions.gardener.cloud/v1alpha1",
    decoders: &[ConfigDecoder::strict(ConfigSection::Network, Deny).without_header(Accept)],
    validate,
    ..Extension::DEFAULTS
};

const DEVICE: StringFormat =
    StringFormat("a device name of 1 to 15 bytes without slashes or whitespace", |text| {
        (1..=15).contains(&text.len())
            && !text.contains(|c: char| c == '/' || c.is_ascii_whitespace())
    });

const NETWORK_CONFIG: &[CheckRow] = &[
    row(&["tunnel"], OneOf(&["vxlan", "geneve", "disabled"])).error_type(Invalid),
    row(&["store"], OneOf(&["kubernetes"])).error_type(Invalid),
    row(&["loadBalancingMode"], OneOf(&["snat", "dsr", "hybrid"])).error_type(Invalid),
    row(&["mtu"], Number(AtLeast("0"))),
    row(&["devices[]", "directRoutingDevice"], Format(DEVICE)),
    row(&["kubeproxy.k8sServiceHost"], Format(HOST)),
    row(&["kubeproxy.k8sServicePort"], Number(Between("1", "65535"))),
    row(&["encryption"], Custom(validate_encryption)),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(config) = extension.decode_network_config(context) else {
        return true;
    };
    check_section(config, NETWORK_CONFIG);
    false
}

fn validate_encryption(encryption: ShootField<'_>) {
    let mode = encryption.get("mode");
    if encryption.get("enabled").is_true()
        && encryption.get("strictMode").is_true()
        && mode.text() != "wireguard"
    {
        mode.invalid(Conflict, "must be `wireguard` when `strictMode` is true");
    }
}
