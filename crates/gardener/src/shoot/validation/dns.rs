//! `spec.dns`, including the values that admission fills in before validation.

use std::collections::HashMap;

use cpcap_base::config::file::FEATURE_GATES;
use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::release::Behavior;

use super::context::{ShootSections, ValidationContext};
use super::field::ShootField;
use super::formats::DNS_SUBDOMAIN;
use super::operations::starts_ca_rotation;
use super::references::{
    ReferenceKind, SECRET, credentials_kinds, reference_kind, validate_reference,
};
use super::violation::ViolationKind::{Conflict, Immutable};

const UNMANAGED: Option<&str> = Some("unmanaged");

/// A DNS provider after defaulting.
struct DnsProvider<'a> {
    field: ShootField<'a>,
    provider_type: Option<&'a str>,
    credentials: Option<(ReferenceKind<'a>, &'a str)>,
    is_primary: bool,
}

fn default_providers<'a>(
    shoot: &ShootSections<'a>,
    old_primary: Option<&DnsProvider<'a>>,
    has_custom_domain: bool,
) -> Vec<DnsProvider<'a>> {
    let read = |field: ShootField<'a>| DnsProvider {
        field,
        provider_type: field.get("type").optional_text(),
        credentials: field
            .find("credentialsRef")
            .map(|reference| (reference_kind(reference), reference.get("name").text())),
        is_primary: field.get("primary").is_true(),
    };
    let mut providers: Vec<_> = shoot.spec.get("dns.providers").items().map(read).collect();
    if !providers.iter().any(|provider| provider.is_primary) {
        let previous = old_primary.and_then(|old| {
            providers.iter().position(|new| {
                new.provider_type == old.provider_type && new.credentials == old.credentials
            })
        });
        if let Some(provider) =
            previous.or(has_custom_domain.then_some(0)).and_then(|index| providers.get_mut(index))
        {
            provider.is_primary = true;
        }
    }
    if !shoot.version.at_least(35) {
        for provider in &mut providers {
            let secret = provider.field.get("secretName").optional_text();
            provider.credentials = provider.credentials.or(secret.map(|name| (SECRET, name)));
        }
    }
    providers
}

/// Whether an exported Shoot has a domain of the form that Gardener assigns: `NAME.PROJECT.…`.
fn has_generated_domain(shoot: &ShootSections<'_>) -> bool {
    if !shoot.metadata.has("uid") {
        return false;
    }
    let [name, namespace] = ["name", "namespace"].map(|key| shoot.metadata.get(key).text());
    let project = namespace.trim_prefix("garden-");
    shoot.spec.get("dns.domain").text().starts_with(&format!("{name}.{project}."))
}

fn old_primary<'a>(context: &ValidationContext<'a, '_>) -> Option<DnsProvider<'a>> {
    let old = context.old.as_ref()?;
    let has_custom_domain =
        old.spec.has("seedName") && old.spec.has("dns.domain") && !has_generated_domain(old);
    default_providers(old, None, has_custom_domain).into_iter().find(|provider| provider.is_primary)
}

fn new_providers<'a>(context: &ValidationContext<'a, '_>) -> Vec<DnsProvider<'a>> {
    let has_custom_domain = context.is_scheduled()
        && context.seed_default("dns.domain").is_set()
        && !has_generated_domain(context.old.as_ref().unwrap_or(&context.new));
    default_providers(&context.new, old_primary(context).as_ref(), has_custom_domain)
}

pub(super) fn validate_dns(context: &ValidationContext<'_, '_>) {
    let Some(dns) = context.new.spec.find("dns") else {
        return;
    };
    context.collector.isolate(|| dns.find("domain").map(|domain| DNS_SUBDOMAIN.check(domain)));
    let providers = new_providers(context);
    let mut seen = HashMap::new();
    let mut has_primary = false;
    for provider in &providers {
        let field = provider.field;
        let reference = field.get("credentialsRef");
        validate_credentials(provider, &context.new);
        if let Some(identity) = provider.provider_type.zip(provider.credentials)
            && let Some(first) = seen.insert(identity, field)
        {
            field.duplicate_of(first).error_type(Invalid);
        } else if provider.is_primary && std::mem::replace(&mut has_primary, true) {
            field.get("primary").forbidden(Conflict, "can be true for only one DNS provider");
        } else if provider.credentials.is_none() {
            if !provider.is_primary {
                reference.required("is required for a DNS provider that is not primary");
            }
        } else if provider.provider_type == UNMANAGED {
            field
                .invalid(Conflict, "is `unmanaged` and must not have credentials")
                .reported_as(reference);
        } else if provider.provider_type.is_none() {
            field.get("type").required("is required for a DNS provider with credentials");
        }
    }
    let primary_type = providers
        .iter()
        .find(|provider| provider.is_primary)
        .and_then(|provider| provider.provider_type);
    if primary_type.is_some()
        && primary_type != UNMANAGED
        && !context.seed_default("dns.domain").is_set()
        && !context.is_scheduled()
    {
        dns.get("domain").required("is required when there is a primary DNS provider");
    }
}

fn validate_credentials(provider: &DnsProvider<'_>, shoot: &ShootSections<'_>) {
    let Some((kind, name)) = provider.credentials else {
        return;
    };
    let secret = provider.field.get("secretName");
    let reference = provider.field.get("credentialsRef");
    let reference_name = reference.get("name");
    if !reference.is_set() {
        // The server copies `secretName` into a reference and validates that.
        DNS_SUBDOMAIN.check(secret).reported_as(reference_name);
        if name.is_empty() {
            secret.required("must not be empty").reported_as(reference_name);
        }
        return;
    }
    validate_reference(reference, credentials_kinds(reference.collector.release()));
    DNS_SUBDOMAIN.check(reference_name);
    let expected = if kind == SECRET { name } else { "" };
    if secret.is_set() && secret.text() != expected && !shoot.version.at_least(35) {
        secret
            .forbidden(Conflict, "must refer to the same Secret as `credentialsRef`")
            .help("remove `secretName`")
            .removable();
    }
}

pub(super) fn validate_dns_update(context: &ValidationContext<'_, '_>) {
    let Some(old) = context.old.as_ref().and_then(|old| old.spec.find("dns")) else {
        return;
    };
    let dns = context.new.spec.get("dns");
    if !dns.is_set() && !context.is_scheduled() {
        dns.invalid(Immutable, "cannot be removed").related(old, "previous value");
        return;
    }
    if let Some(domain) = old.find("domain")
        && context.seed_default("dns.domain").differs(domain)
    {
        validate_domain_change(context, domain);
    }
    let Some(previous) = old_primary(context) else {
        return;
    };
    if !context.is_scheduled() {
        return;
    }
    let primary = new_providers(context).into_iter().find(|provider| provider.is_primary);
    if primary.is_none_or(|new| {
        previous.provider_type.is_some() && new.provider_type != previous.provider_type
    }) {
        dns.get("providers")
            .forbidden(Immutable, "must keep the primary provider and its type")
            .related(previous.field, "previous primary provider");
    }
}

fn validate_domain_change(context: &ValidationContext<'_, '_>, previous: ShootField<'_>) {
    let new = &context.new;
    let gates = &context.request.deployment.other_gates;
    let domain = new.spec.get("dns.domain");
    let has_gate = context.has_behavior(Behavior::MutableDomainsGate) && !domain.is_empty();
    if !has_gate || !gates.contains("MutableShootDomains") {
        let violation = domain.immutable(previous);
        if has_gate && !context.request.deployment.release.is_assumed() {
            violation.help(format!(
                "revert the change, or create a new Shoot. If your garden enables the feature gate, \
                 set {}",
                FEATURE_GATES.advise("{MutableShootDomains: true}")
            ));
        }
        return;
    }
    // A stored Shoot has defaults that its manifest may omit.
    let [providers, old_providers] = [new, context.old.as_ref().unwrap_or(new)].map(|shoot| {
        default_providers(shoot, None, true)
            .into_iter()
            .map(|provider| (provider.provider_type, provider.credentials))
    });
    let violation = if new.control_plane_pool().is_some() {
        domain.flag(Immutable, "cannot change in a self-hosted Shoot")
    } else if new.spec.get("addons.nginxIngress.enabled").is_true() {
        domain.flag(Immutable, "cannot change while `nginxIngress` is enabled")
    } else if !providers.eq(old_providers) {
        domain.flag(Immutable, "cannot change together with `dns.providers`")
    } else if !starts_ca_rotation(new.annotations) {
        domain
            .flag(Immutable, "can change only together with a CA rotation")
            .help("add the annotation `gardener.cloud/operation: rotate-ca-start`")
    } else {
        return;
    };
    violation.related(previous, "previous value");
}
