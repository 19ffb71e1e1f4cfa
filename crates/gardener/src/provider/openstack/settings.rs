//! Validates the Keystone, DNS and server group settings
//! (`docs/gardener/providers/openstack.md#cloudprofiles`). The webhook misspells some of these
//! fields in its error paths.

use std::collections::BTreeMap;
use std::net::IpAddr;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::pem;

use crate::provider::PROVIDER_CONFIG;
use crate::provider::fault::{MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors};
use crate::provider::openstack::constraints::forbid_empty;

static KEYSTONES: Path<'static> = PROVIDER_CONFIG.field("keyStoneURLs");

/// Maps a misspelled error path to the actual fields. Returns an empty list for other paths.
pub(super) fn locate_keystone(path: &FieldPath) -> Vec<FieldPath> {
    let steps = path.steps();
    let misspelled = steps.iter().enumerate().find_map(|(index, step)| {
        let suffix = step.name()?.strip_prefix("keyStoneURL")?;
        Some((FieldPath::of(&steps[..index]), suffix, FieldPath::of(&steps[index + 1..])))
    });
    match misspelled {
        // Either field satisfies the requirement.
        Some((before, "", _)) => {
            ["keystoneURL", "keystoneURLs"].map(|name| before.clone().field(name)).to_vec()
        }
        Some((before, suffix, below)) => {
            vec![before.field(&format!("keystoneURL{suffix}")).join(&below)]
        }
        None => Vec::new(),
    }
}

/// Checks that at least one Keystone URL is set.
pub(crate) fn require_keystone<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let url = config.field("keystoneURL").string();
    if url.is_empty() && config.field("keystoneURLs").list(|_| ()).is_empty() {
        let missing = MissingProviderField::Value("keystoneURL");
        errors.add_missing(&PROVIDER_CONFIG.field("keyStoneURL"), url.span, missing);
    }
}

pub(crate) fn validate_settings<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    validate_certificate(config.field("keystoneCACert"), &PROVIDER_CONFIG, errors);
    let mut regions = BTreeMap::new();
    let keystones = config.field("keystoneURLs").list(|keystone| keystone);
    for (index, keystone) in keystones.iter().enumerate() {
        let path = KEYSTONES.index(index);
        errors.require_string(&path, *keystone, "region");
        errors.require_string(&path, *keystone, "url");
        validate_certificate(keystone.field("caCert"), &path, errors);
        let region = keystone.field("region").string();
        errors.require_unique(&path.field("region"), region, *region, &mut regions);
    }
    let path = PROVIDER_CONFIG.field("dnsServers");
    let servers = config.field("dnsServers").list(Cursor::string);
    for (index, address) in servers.iter().enumerate() {
        if address.parse::<IpAddr>().is_err() {
            errors.add_malformed(&path.index(index), *address, ValueFormat::Ip);
        }
    }
    validate_storage_classes(config, errors);
    forbid_empty(config, "dhcpDomain", &PROVIDER_CONFIG, errors);
    let path = PROVIDER_CONFIG.field("serverGroupPolicies");
    let policies = config.field("serverGroupPolicies").list(Cursor::string);
    for (index, policy) in policies.iter().enumerate() {
        if policy.is_empty() {
            let missing = MissingProviderField::Name("server group policy");
            errors.add_missing(&path.index(index), policy.span, missing);
        }
    }
}

fn validate_storage_classes<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let classes = config.field("storageClasses").list(|class| class.field("regions"));
    let path = PROVIDER_CONFIG.field("storageClasses");
    for (index, regions) in classes.iter().enumerate() {
        let path = path.index(index);
        let path = path.field("regions");
        let mut seen = BTreeMap::new();
        for (index, region) in regions.list(|region| region).iter().enumerate() {
            let path = path.index(index);
            errors.require_string(&path, *region, "name");
            let name = region.field("name").string();
            if !name.is_empty() {
                errors.require_unique(&path.field("name"), name, *name, &mut seen);
            }
            let parameters = region.field("parameters");
            if *region.field("unavailable").boolean() == Some(true)
                && !parameters.string_map().is_empty()
            {
                let kind = WebhookErrorKind::Exclusive { fields: &["unavailable", "parameters"] };
                errors.add(&path.field("parameters"), parameters.at(), kind);
            }
        }
    }
}

/// Validates a certificate of the object at `path`, unless it is unset or empty.
fn validate_certificate<'t>(field: Cursor<'t>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    let text = field.string();
    if !text.is_empty() && pem::first_certificate(*text).is_err() {
        errors.add_malformed(&path.field("caCert"), text, ValueFormat::Certificate);
    }
}
