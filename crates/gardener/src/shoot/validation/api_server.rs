//! `spec.kubernetes.kubeAPIServer`.

use cpcap_base::finding::ErrorType::{Forbidden, Internal, Invalid};
use cpcap_base::model::duration::Duration;
use cpcap_base::release::Behavior;

use super::context::{ShootSections, ValidationContext, group_resource};
use super::features::{
    validate_admission_plugins, validate_feature_gates, validate_runtime_config,
};
use super::field::{SeenValues, ShootField};
use super::formats::{DNS_LABEL, DNS_SUBDOMAIN, ISSUER_URL, StringFormat};
use super::table::FieldRequirement::{
    Custom, EmptyOr, Filled, Format, NoneOf, NotEmpty, Number, OneOf, Period, Unique,
};
use super::table::ValueBounds::{AtLeast, Between};
use super::table::{CheckRow, check_rows, row};
use super::violation::ViolationKind::{Conflict, MalformedVersion, OutOfRange};

const RESOURCE: StringFormat =
    StringFormat("a lowercase resource name without its API group", |text| {
        !text.contains(|c: char| c.is_uppercase() || ",. #".contains(c))
    });
const API_GROUP: StringFormat = StringFormat("a lowercase API group", |text| {
    !text.contains(|c: char| c.is_uppercase() || ", #".contains(c))
});
const AUDIENCE: StringFormat =
    StringFormat("a single audience without commas", |text| !text.contains(','));
const ENCRYPTED_RESOURCE: StringFormat = StringFormat(
    "a lowercase `resource[.group]` without wildcards, not in `events.k8s.io` or `extensions`",
    |text| {
        !text.contains(|c: char| c.is_uppercase() || c == '*')
            && !text.ends_with('.')
            && !matches!(text.split_once('.'), Some((_, "events.k8s.io" | "extensions")))
    },
);

const API_SERVER: &[CheckRow] = &[
    row(&["watchCacheSizes.resources[].resource"], Filled(RESOURCE)).even_if_unset(),
    row(&["watchCacheSizes.resources[].apiGroup"], Format(API_GROUP)),
    row(
        &[
            "watchCacheSizes.resources[].size",
            "logging.verbosity",
            "logging.httpAccessVerbosity",
            "defaultNotReadyTolerationSeconds",
            "defaultUnreachableTolerationSeconds",
        ],
        Number(AtLeast("0")),
    ),
    row(&["requests.maxNonMutatingInflight"], Number(Between("0", "5000"))),
    row(&["requests.maxMutatingInflight"], Number(Between("0", "2500"))),
    row(&["tlsMinVersion"], OneOf(&["VersionTLS12", "VersionTLS13"])),
    row(&["apiAudiences[]"], Unique),
    row(&["apiAudiences[]"], Format(AUDIENCE)),
    row(&["auditConfig.auditPolicy.configMapRef.name"], Filled(DNS_SUBDOMAIN)).even_if_unset(),
    row(&["auditConfig.auditPolicy.configMapRef.namespace"], EmptyOr(DNS_LABEL)),
    row(
        &["structuredAuthentication.configMapName", "structuredAuthorization.configMapName"],
        NotEmpty,
    )
    .error_type(Forbidden),
    row(&["serviceAccountConfig.maxTokenExpiration"], Custom(validate_token_expiration)),
    row(&["serviceAccountConfig.issuer"], Format(ISSUER_URL)),
    row(&["encryptionConfig.resources[]"], Format(ENCRYPTED_RESOURCE)),
    row(
        &["encryptionConfig.resources[]"],
        NoneOf(
            &["apiserveripinfo", "serviceipallocations", "servicenodeportallocations"],
            "it cannot be encrypted",
        ),
    )
    .error_type(Invalid),
    row(
        &["encryptionConfig.resources[]"],
        NoneOf(&["secrets", "secrets."], "Secrets are always encrypted"),
    ),
    row(&["encryptionConfig.provider.type"], OneOf(&["aescbc", "aesgcm", "secretbox"])),
];

fn validate_event_ttl(context: &ValidationContext<'_, '_>) {
    let server = context.new.api_server;
    let is_limited = context.request.is_create || context.has_behavior(Behavior::UncappedEventTtl);
    let is_unchanged =
        |old: &ShootSections<'_>| !server.get("eventTTL").differs(old.api_server.get("eventTTL"));
    let range = if !context.has_behavior(Behavior::ShortEventTtl) {
        Between("0s", "168h")
    } else if is_limited {
        Between("0s", "24h")
    } else if context.has_behavior(Behavior::CappedEventTtl) {
        AtLeast("0s")
    } else if context.old.as_ref().is_none_or(is_unchanged) {
        return;
    } else {
        Between("0s", "24h")
    };
    check_rows(server, &[row(&["eventTTL"], Period(range))]);
}

pub(super) fn validate_api_server(context: &ValidationContext<'_, '_>) {
    let server = context.new.api_server;
    let version = context.new.version;
    if version.is_malformed {
        context
            .new
            .kubernetes
            .get("version")
            .invalid(MalformedVersion, "must be a semantic version such as `1.34.2`")
            .error_type(Internal)
            .reported_as(server.get("admissionPlugins"));
    }
    if !server.is_set() {
        return;
    }
    check_rows(server, API_SERVER);
    validate_event_ttl(context);
    if version.before(35) {
        check_rows(server, &[row(&["watchCacheSizes.default"], Number(AtLeast("0")))]);
    }
    validate_feature_gates(server, version);
    context.run(&[validate_structured_auth, validate_accepted_issuers, validate_encryption]);
    context
        .collector
        .isolate(|| validate_admission_plugins(server.get("admissionPlugins"), version));
    validate_runtime_config(server.get("runtimeConfig"), version, context.new.is_workerless());
}

fn validate_structured_auth(context: &ValidationContext<'_, '_>) {
    let server = context.new.api_server;
    for (section, gate) in [
        ("structuredAuthentication", "StructuredAuthenticationConfiguration"),
        ("structuredAuthorization", "StructuredAuthorizationConfiguration"),
    ] {
        let ignores_gate = section == "structuredAuthorization"
            && context.has_behavior(Behavior::Kubernetes132Cleanup);
        if !ignores_gate && server.has(section) && server.get("featureGates").get(gate).is_false() {
            server.get(section).forbidden(Conflict, format!("requires the feature gate {gate}"));
        }
    }
    let kubeconfigs = server.get("structuredAuthorization.kubeconfigs");
    if kubeconfigs.is_empty() && !server.get("structuredAuthorization.configMapName").is_empty() {
        kubeconfigs.required("is required when `configMapName` is set");
    }
}

fn validate_token_expiration(expiration: ShootField<'_>) {
    const HOUR: i64 = 3_600_000_000_000;
    let value = expiration.read().duration().map_or(0, Duration::nanoseconds);
    if value != 0 && !(720 * HOUR..=2160 * HOUR).contains(&value) {
        expiration.invalid(OutOfRange, "must be between 720h and 2160h").error_type(if value < 0 {
            Invalid
        } else {
            Forbidden
        });
    }
}

fn validate_accepted_issuers(context: &ValidationContext<'_, '_>) {
    const PATH: &str = "serviceAccountConfig.acceptedIssuers";
    let accepted = context.new.api_server.get(PATH);
    if context
        .old
        .as_ref()
        .map_or(context.request.is_stored, |old| !accepted.differs(old.api_server.get(PATH)))
    {
        return;
    }
    let issuer = context.new.api_server.get("serviceAccountConfig.issuer");
    let mut seen = SeenValues::default();
    for url in accepted.items() {
        ISSUER_URL.check(url);
        if issuer.optional_text() == Some(url.text()) {
            url.duplicate_of(issuer).error_type(Invalid);
        } else {
            seen.require_unique(url.text(), url);
        }
    }
}

fn validate_encryption(context: &ValidationContext<'_, '_>) {
    const ROTATION: &str = "maintenance.autoRotation.credentials.etcdEncryptionKey";
    let config = context.new.api_server.get("encryptionConfig");
    let mut seen = SeenValues::default();
    for resource in config.get("resources").items() {
        seen.require_unique(group_resource(resource.text()), resource);
    }
    if context.new.encryption_provider() != "aesgcm" {
        return;
    }
    let rotation = context.effective(ROTATION);
    let is_disabled = if rotation.is_set() {
        rotation
            .get("rotationPeriod")
            .read()
            .duration()
            .is_some_and(|period| period.nanoseconds() == 0)
    } else {
        // Admission enables rotation on create, but does not restore a setting that is removed.
        context
            .old
            .as_ref()
            .map_or(context.new.defaulted.profile().is_none(), |old| old.spec.has(ROTATION))
    };
    if is_disabled {
        config
            .get("provider.type")
            .forbidden(Conflict, "can be `aesgcm` only with automatic key rotation")
            .help(format!("set `{ROTATION}.rotationPeriod`"));
    }
}
