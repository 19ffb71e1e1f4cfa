//! The certificate service. It has no webhook, so only its controller checks the configuration.

use std::net::IpAddr;

use super::resources::ResourceIndex;
use super::{find_config, warn_about_reconciliation};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::FailLater;
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{
    DNS_SUBDOMAIN, EMAIL_ADDRESS, ISSUER_URL, StringFormat, is_alphanumeric_or,
};
use crate::shoot::validation::table::FieldRequirement::{
    Custom, Filled, Format, NotEmpty, Number, Unique,
};
use crate::shoot::validation::table::ValueBounds::AtLeast;
use crate::shoot::validation::table::{CheckRow, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Malformed};

const SECTION: ConfigSection = ConfigSection::Addon("CertConfig");

pub(super) static EXTENSION: Extension = Extension {
    name: "shoot-cert-service",
    api_version: "service.cert.extensions.gardener.cloud/v1alpha1",
    decoders: &[ConfigDecoder::strict(SECTION, FailLater).inferring_kind()],
    validate,
    validates_workerless: true,
    ..Extension::DEFAULTS
};

const SERVER: StringFormat =
    StringFormat("a URL such as `https://acme.example.com/directory`", is_request_uri);
const NAME_SERVER: StringFormat =
    StringFormat("an IP address or a lowercase DNS name, with an optional port", is_name_server);

const CERT_CONFIG: &[CheckRow] = &[
    row(&["issuers[].name", "issuers[].externalAccountBinding.keyID"], NotEmpty),
    row(&["issuers[].name"], Unique),
    row(&["issuers[].server"], Filled(SERVER)).even_if_unset(),
    row(&["issuers[].email"], Filled(EMAIL_ADDRESS)).even_if_unset(),
    row(&["issuers[].requestsPerDayQuota"], Number(AtLeast("1"))),
    row(&["issuers[].precheckNameservers[]"], Format(NAME_SERVER)),
    row(&["issuers[]"], Custom(validate_skipped_challenge)),
    row(&["precheckNameservers"], Custom(validate_name_servers)),
    row(&["dnsChallengeOnShoot"], Custom(validate_challenge_on_shoot)),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(config) = find_config(&context.new, extension.name) else {
        return true;
    };
    let count = context.collector.count();
    extension.decode(SECTION, config);
    if context.collector.count() > count {
        return true;
    }
    warn_about_reconciliation(context, || {
        check_section(config, CERT_CONFIG);
        let resources = ResourceIndex::new(context);
        for issuer in config.get("issuers").items() {
            resources.require_secret_if_set(issuer.get("privateKeySecretName"));
            context.collector.isolate(|| {
                if let Some(binding) = issuer.find("externalAccountBinding") {
                    resources.require_secret(binding.get("keySecretName"));
                }
            });
        }
    });
    false
}

fn validate_skipped_challenge(issuer: ShootField<'_>) {
    let skip = issuer.get("skipDNSChallengeValidation");
    if skip.is_true() && !issuer.has("externalAccountBinding") {
        skip.invalid(Conflict, "can be true only with `externalAccountBinding`");
    }
}

fn validate_challenge_on_shoot(challenge: ShootField<'_>) {
    let namespace = challenge.get("namespace");
    if challenge.get("enabled").is_true() && namespace.is_empty() {
        namespace.required("is required when `dnsChallengeOnShoot.enabled` is true");
    }
}

fn validate_name_servers(servers: ShootField<'_>) {
    if servers.is_empty() {
        servers.required("must not be empty");
        return;
    }
    for (index, server) in servers.text().split(',').enumerate() {
        if !NAME_SERVER.accepts(server) {
            let predicate = format!("lists `{server}`, which is not {}", NAME_SERVER.0);
            servers
                .invalid(Malformed, predicate)
                .reported_as(servers.path().index(index))
                .help("separate the name servers with commas, without spaces");
        }
    }
}

/// As Go's `url.ParseRequestURI` decides.
fn is_request_uri(text: &str) -> bool {
    if text.contains(|c: char| c.is_ascii_control()) {
        return false;
    }
    let (scheme, rest) = text.split_once(':').unwrap_or_default();
    if !scheme.starts_with(|c: char| c.is_ascii_alphabetic()) || !is_alphanumeric_or(scheme, "+-.")
    {
        return text.starts_with('/');
    }
    let authority = rest.strip_prefix("//").and_then(|rest| rest.split(['/', '?']).next());
    let host = authority.and_then(|authority| authority.rsplit('@').next());
    host.is_none_or(|host| host.is_empty() || ISSUER_URL.accepts(&format!("https://{host}")))
}

fn is_name_server(text: &str) -> bool {
    let is_address = |text: &str| text.parse::<IpAddr>().is_ok();
    let is_host = |host: &str| match host.strip_prefix('[') {
        Some(rest) => rest.strip_suffix(']').is_some_and(is_address),
        None if is_address(host) => !host.contains(':'),
        None => {
            DNS_SUBDOMAIN.accepts(host.trim_suffix('.'))
                && host.contains(|c: char| !c.is_ascii_digit() && c != '.')
        }
    };
    is_address(text)
        || is_host(text)
        || text.rsplit_once(':').is_some_and(|(host, port)| {
            is_host(host) && port.parse::<u16>().is_ok_and(|port| port > 0)
        })
}
