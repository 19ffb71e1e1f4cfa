//! Validates `constraints`: floating pools, load balancer classes and load balancer providers
//! (`docs/gardener/providers/openstack.md#cloudprofiles`).

use std::collections::BTreeMap;

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::release::Behavior;

use crate::provider::PROVIDER_CONFIG;
use crate::provider::fault::{MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors};

static CONSTRAINTS: Path<'static> = PROVIDER_CONFIG.field("constraints");
static POOLS: Path<'static> = CONSTRAINTS.field("floatingPools");
static PROVIDERS: Path<'static> = CONSTRAINTS.field("loadBalancerProviders");

/// The allowed values of a load balancer class's optional `purpose`.
const PURPOSES: &[&str] = &["default", "private", "vpn"];
/// The purposes that only one class may have.
const DEFAULTS: [&str; 2] = ["default", "private"];
/// The maximum length of a string field in a load balancer class.
const LIMIT: usize = 255;

pub(crate) fn validate<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let constraints = config.field("constraints");
    let floating_pools = constraints.field("floatingPools").list(|pool| pool);
    errors.require_list(&POOLS, &floating_pools, "floatingPools");
    validate_pools(config, errors);
    for (index, pool) in floating_pools.iter().enumerate() {
        let path = POOLS.index(index);
        let field = "loadBalancerClasses";
        validate_classes(pool.field(field), &path.field(field), errors);
    }
    validate_providers(constraints, errors);
}

/// Validates the floating pools, excluding their load balancer classes. The list may be empty.
pub(crate) fn validate_pools<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let mut seen = BTreeMap::new();
    let pools = config.field("constraints").field("floatingPools");
    for (index, pool) in pools.list(|pool| pool).iter().enumerate() {
        let path = POOLS.index(index);
        let name = pool.field("name").string();
        errors.require_name(&path, name, "floating pool");
        let region = forbid_empty(*pool, "region", &path, errors);
        let domain = forbid_empty(*pool, "domain", &path, errors);
        if region.is_some() || domain.is_some() {
            let key = (*name, domain.unwrap_or("*"), region.unwrap_or("*"));
            errors.require_unique(&path.field("name"), name, key, &mut seen);
        }
    }
}

fn validate_providers<'t>(constraints: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let providers = constraints.field("loadBalancerProviders").list(|provider| provider);
    errors.require_list(&PROVIDERS, &providers, "loadBalancerProviders");
    let mut seen = BTreeMap::new();
    for (index, provider) in providers.iter().enumerate() {
        let path = PROVIDERS.index(index);
        let name = provider.field("name").string();
        errors.require_name(&path, name, "load balancer provider");
        if let Some(region) = forbid_empty(*provider, "region", &path, errors) {
            errors.require_unique(&path, name, (*name, region), &mut seen);
        }
    }
}

/// Checks that an optional field is not empty if set.
pub(super) fn forbid_empty<'t>(
    parent: Cursor<'t>,
    field: &'static str,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) -> Option<&'t str> {
    let text = parent.field(field).optional_string();
    if text.value == Some("") {
        let missing = MissingProviderField::Filled(field);
        errors.add_missing(&path.field(field), text.span, missing);
    }
    text.value
}

fn validate_classes<'t>(list: Cursor<'t>, list_path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    let mut names = BTreeMap::new();
    let mut defaults = [None; DEFAULTS.len()];
    for (index, entry) in list.list(|entry| entry).iter().enumerate() {
        let path = list_path.index(index);
        let name = entry.field("name").string();
        validate_class(*entry, name, &path, errors);
        errors.require_unique(&path.field("name"), name, *name, &mut names);
        let purpose = entry.field("purpose").string();
        for (role, first_span) in DEFAULTS.into_iter().zip(&mut defaults) {
            let Some(text) = [purpose, name].into_iter().find(|text| text.value == role) else {
                continue;
            };
            match *first_span {
                None => *first_span = Some(text.span),
                Some(first) => errors.add(
                    list_path,
                    text.span,
                    WebhookErrorKind::SeveralDefaults { of: role, first },
                ),
            }
        }
    }
}

fn validate_class<'t>(
    class: Cursor<'t>,
    name: Spanned<&'t str>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let present = |field: &'static str| {
        let text = class.field(field).optional_string();
        Some((field, Spanned::new(text.value?, text.span)))
    };
    if let Some((_, purpose)) =
        present("purpose").filter(|(_, purpose)| !PURPOSES.contains(&purpose.value))
    {
        let kind =
            WebhookErrorKind::NotAllowed { what: "purpose", value: *purpose, allowed: PURPOSES };
        errors.add(path, purpose.span, kind);
    }
    let by_id = present("floatingSubnetID");
    let by_name = present("floatingSubnetName");
    let by_tags = present("floatingSubnetTags");
    let subnet = if errors.release.has(Behavior::StricterProviderNetworks) {
        present("subnetID")
    } else {
        None
    };
    for (field, id) in present("floatingNetworkID").into_iter().chain(by_id).chain(subnet) {
        if !is_uuid(*id) {
            errors.add_malformed(&path.field(field), id, ValueFormat::Uuid);
        }
    }
    for (field, text) in [("name", name)].into_iter().chain(by_name).chain(by_tags) {
        validate_class_text(field, text, &path.field(field), errors);
    }
    let fields: &[&str] = match (by_id.is_some(), by_name.is_some(), by_tags.is_some()) {
        (true, true, true) => &["floatingSubnetID", "floatingSubnetName", "floatingSubnetTags"],
        (true, true, false) => &["floatingSubnetID", "floatingSubnetName"],
        (true, false, true) => &["floatingSubnetID", "floatingSubnetTags"],
        (false, true, true) => &["floatingSubnetName", "floatingSubnetTags"],
        _ => return,
    };
    if let Some((_, last)) = by_tags.or(by_name) {
        errors.add(path, last.span, WebhookErrorKind::Exclusive { fields });
    }
}

fn validate_class_text<'t>(
    field: &'static str,
    text: Spanned<&'t str>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    if text.is_empty() {
        let missing = if field == "name" {
            MissingProviderField::Name("load balancer class")
        } else {
            MissingProviderField::Filled(field)
        };
        return errors.add_missing(path, text.span, missing);
    }
    if text.contains(['{', '}', '[', ']', '\n']) {
        errors.add_malformed(path, text, ValueFormat::ClassText);
    }
    if text.chars().count() > LIMIT {
        errors.add(path, text.span, WebhookErrorKind::TooLong { limit: LIMIT });
    }
}

/// Whether the webhook accepts `text` as a UUID: plain, as a URN, without dashes, or in braces (the
/// enclosing characters are not checked).
pub(crate) fn is_uuid(text: &str) -> bool {
    let text = text.as_bytes();
    let dashed = |text: &[u8]| {
        text.iter().enumerate().all(|(index, byte)| match index {
            8 | 13 | 18 | 23 => *byte == b'-',
            _ => byte.is_ascii_hexdigit(),
        })
    };
    match text.len() {
        32 => text.iter().all(u8::is_ascii_hexdigit),
        36 => dashed(text),
        38 => dashed(&text[1..37]),
        45 => text[..9].eq_ignore_ascii_case(b"urn:uuid:") && dashed(&text[9..]),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::is_uuid;

    #[test]
    fn reads_four_forms_of_uuids() {
        let uuid = "5f3a1c9e-7b2d-4e6f-8a10-3c5d7e9f1b24";
        let right = [
            uuid.to_owned(),
            uuid.to_uppercase(),
            uuid.replace('-', ""),
            format!("{{{uuid}}}"),
            format!("URN:uuid:{uuid}"),
        ];
        assert!(right.iter().all(|text| is_uuid(text)));
        let wrong = [
            String::new(),
            uuid.replacen('-', "x", 1),
            uuid.replace('f', "g"),
            format!("{uuid} "),
            format!("urn:uuix:{uuid}"),
        ];
        assert!(!wrong.iter().any(|text| is_uuid(text)));
    }
}
