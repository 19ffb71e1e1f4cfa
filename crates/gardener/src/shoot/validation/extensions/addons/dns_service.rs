//! The webhooks of the DNS service.

use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::extensions::shoot_dns_service::PROVIDER_TYPES;
use cpcap_base::yaml::NodeValue;

use super::dns_sync::{DNS_SERVICE, SYNC_FIELD, credentials_name, is_synced, wants_sync};
use super::find_config;
use super::resources::ResourceIndex;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::extensions::Extension;
use crate::shoot::validation::extensions::decoding::Reaction::{
    Accept, Deny, FailLater, MutatorDenies,
};
use crate::shoot::validation::extensions::decoding::{ConfigDecoder, ConfigSection};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::violation::ViolationKind::{Conflict, Missing};

/// The decoder of the validating webhook.
const DECODER: ConfigDecoder = ConfigDecoder {
    unknown_field: FailLater,
    ..ConfigDecoder::strict(ConfigSection::Addon("DNSConfig"), Deny)
        .without_header(FailLater)
        .inferring_kind()
};

pub(super) static EXTENSION: Extension = Extension {
    name: DNS_SERVICE,
    api_version: "service.dns.extensions.gardener.cloud/v1alpha1",
    decoders: &[DECODER],
    validate,
    validates_workerless: true,
    ..Extension::DEFAULTS
};

const WORKLOAD_IDENTITY: &str = "WorkloadIdentity";
const WORKLOAD_IDENTITY_TYPES: &[&str] =
    &["aws-route53", "azure-dns", "azure-private-dns", "google-clouddns"];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(config) = find_config(&context.new, extension.name) else {
        return true;
    };
    let has_dns = context.effective("dns").is_set();
    let syncs = has_dns && wants_sync(config);
    let is_hidden = !syncs && hides_fields(config);
    let mut decoder = DECODER;
    if has_dns {
        decoder.wrong_header = MutatorDenies;
        decoder.wrong_type = MutatorDenies;
    } else if is_hidden {
        decoder.wrong_type = FailLater;
    }
    if syncs {
        decoder.missing_header = Accept;
        decoder.unknown_field = Accept;
    }
    if !extension.decode_with(&decoder, config, None) || is_hidden {
        return true;
    }
    if syncs {
        validate_synced_providers(context);
    } else if !wants_sync(config) || context.request.is_create && !context.is_scheduled() {
        // Otherwise the Shoot has a seed, so the server fills in `spec.dns` and the list is replaced.
        let resources = ResourceIndex::new(context);
        check_providers(config.get("providers"), |provider| {
            validate_credentials(context, provider, &resources);
        });
    }
    false
}

/// Without an `apiVersion`, the validating webhook decodes no field.
fn hides_fields(config: ShootField<'_>) -> bool {
    let version = config.get("apiVersion");
    config.read().value() == NodeValue::Mapping && !version.is_unknown() && version.is_empty()
}

/// Checks the type of each provider, and then its credentials.
fn check_providers<'a>(providers: ShootField<'a>, check_credentials: impl Fn(ShootField<'a>)) {
    let collector = providers.collector;
    let reported_path = FieldPath::from("spec.extensions")
        .field("[@.type='shoot-dns-service']")
        .field("providerConfig");
    collector.report_under(providers, reported_path, || {
        for provider in providers.items() {
            collector.isolate(|| {
                let provider_type = provider.get("type");
                if provider_type.is_empty() {
                    provider_type.required("is required");
                } else {
                    provider_type.require_one_of(PROVIDER_TYPES).error_type(Invalid);
                }
            });
            collector.isolate(|| check_credentials(provider));
        }
    });
}

fn validate_synced_providers(context: &ValidationContext<'_, '_>) {
    let check = || {
        check_providers(context.new.spec.get("dns.providers"), |provider| {
            if credentials_name(provider).is_empty() {
                report_at_both_fields(provider, "has no credentials");
            } else if provider.get("credentialsRef.kind").text() == WORKLOAD_IDENTITY {
                validate_workload_identity(context, provider);
            }
        });
    };
    context.collector.report_amended(check, |violation| {
        violation.message += "; shoot-dns-service copies this provider, and rejects it";
        violation.help.get_or_insert_with(|| {
            format!("to stop the copying, set `{SYNC_FIELD}: false` in its `providerConfig`")
        });
    });
}

fn report_at_both_fields(provider: ShootField<'_>, predicate: &str) {
    let kind = if provider.has("credentials") { Conflict } else { Missing };
    for name in ["credentials", "secretName"] {
        provider.invalid(kind, predicate).reported_as(provider.get(name));
    }
}

fn validate_credentials(
    context: &ValidationContext<'_, '_>,
    provider: ShootField<'_>,
    resources: &ResourceIndex<'_, '_>,
) {
    let secret = provider.get("secretName");
    let credentials = provider.get("credentials");
    let (reference, kinds): (_, &[&str]) = match (secret.is_empty(), credentials.is_empty()) {
        (false, true) => (secret, &["Secret"]),
        (true, false) => (credentials, &["Secret", WORKLOAD_IDENTITY]),
        _ => {
            report_at_both_fields(
                provider,
                "must have exactly one of `credentials` and `secretName`",
            );
            return;
        }
    };
    let Some(kind) = resources.resolve_kind(reference) else {
        return;
    };
    if !kinds.contains(&kind.text()) {
        ResourceIndex::report_wrong_kind(reference, kind, kinds).reported_as(reference.get("kind"));
    } else if kind.text() == WORKLOAD_IDENTITY {
        validate_workload_identity(context, provider);
    }
}

fn validate_workload_identity(context: &ValidationContext<'_, '_>, provider: ShootField<'_>) {
    let provider_type = provider.get("type");
    let name = provider_type.text();
    // Any other type has been reported as such.
    if PROVIDER_TYPES.contains(&name)
        && !WORKLOAD_IDENTITY_TYPES.contains(&name)
        && !is_unchanged(context)
    {
        let predicate = format!("is `{name}`, which cannot use a WorkloadIdentity");
        provider_type.invalid(Conflict, predicate).help(format!(
            "use a Secret, or one of the types {}",
            WORKLOAD_IDENTITY_TYPES.join(", ")
        ));
    }
}

/// Whether the request keeps the configuration, as the mutator leaves it.
fn is_unchanged(context: &ValidationContext<'_, '_>) -> bool {
    let Some(old) = &context.old else {
        return context.request.is_stored;
    };
    let new = &context.new;
    let (Some(config), Some(old_config)) =
        (find_config(new, DNS_SERVICE), find_config(old, DNS_SERVICE))
    else {
        return false;
    };
    let keeps = |new: ShootField<'_>, old: ShootField<'_>, names: &[&'static str]| {
        names.iter().all(|name| !new.get(name).differs(old.get(name)))
    };
    let has_same_providers = if is_synced(new) {
        let providers = new.spec.get("dns.providers").items();
        let old_providers = old.spec.get("dns.providers").items();
        is_synced(old)
            && providers.len() == old_providers.len()
            && providers.zip(old_providers).all(|(new, old)| {
                credentials_name(new) == credentials_name(old)
                    && keeps(new, old, &["type", "domains", "zones"])
            })
    } else {
        !hides_fields(old_config) && keeps(config, old_config, &["providers", SYNC_FIELD])
    };
    let settings = ["dnsProviderReplication", "useNextGenerationController"];
    has_same_providers && keeps(config, old_config, &settings)
}
