//! Validates the Keystone, DNS and server group settings
//! (`docs/gardener/providers/openstack.md#cloudprofiles`). The webhook misspells some of these
//! fields in its error paths.

use std::collections::BTreeMap;
use std::net::IpAddr;

use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::{FieldPath, Path};
use crate::base::model::pem;
use crate::gardener::provider::PROVIDER_CONFIG;
use crate::gardener::provider::fault::{
    MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::openstack::constraints::require_unique;

static KEYSTONES: Path<'static> = PROVIDER_CONFIG.field("keyStoneURLs");

/// Maps a misspelled error path to the actual fields. Returns an empty list for other paths.
pub(super) fn keystone_in_text(path: &FieldPath) -> Vec<FieldPath> {
    let steps = path.steps();
    let misspelt = steps.iter().enumerate().find_map(|(at, step)| {
        let rest = step.name()?.strip_prefix("keyStoneURL")?;
        Some((
            FieldPath::of(&steps[..at]),
            rest,
            FieldPath::of(&steps[at + 1..]),
        ))
    });
    match misspelt {
        // Either field satisfies the requirement.
        Some((before, "", _)) => ["keystoneURL", "keystoneURLs"]
            .map(|name| before.clone().field(name))
            .to_vec(),
        Some((before, rest, below)) => {
            vec![before.field(&format!("keystoneURL{rest}")).join(&below)]
        }
        None => Vec::new(),
    }
}

/// Checks that at least one Keystone URL is set.
pub(crate) fn some_keystone<'t>(part: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    let url = part.field("keystoneURL").string();
    if url.is_empty() && part.field("keystoneURLs").list(|_| ()).is_empty() {
        faults.add(
            &PROVIDER_CONFIG.field("keyStoneURL"),
            url.span,
            WebhookErrorKind::Missing(MissingProviderField::Value("keystoneURL")),
        );
    }
}

pub(crate) fn settings<'t>(part: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    certificate(
        part.field("keystoneCACert").string(),
        &PROVIDER_CONFIG.field("caCert"),
        faults,
    );
    let mut regions = BTreeMap::new();
    for (index, keystone) in part
        .field("keystoneURLs")
        .list(|keystone| keystone)
        .iter()
        .enumerate()
    {
        let path = KEYSTONES.index(index);
        let (region, url) = (
            keystone.field("region").string(),
            keystone.field("url").string(),
        );
        for (field, text) in [("region", region), ("url", url)] {
            if text.is_empty() {
                faults.add(
                    &path.field(field),
                    text.span,
                    WebhookErrorKind::Missing(MissingProviderField::Value(field)),
                );
            }
        }
        certificate(
            keystone.field("caCert").string(),
            &path.field("caCert"),
            faults,
        );
        require_unique(&mut regions, *region, region, &path.field("region"), faults);
    }
    for (index, address) in part
        .field("dnsServers")
        .list(Cursor::string)
        .iter()
        .enumerate()
    {
        if address.parse::<IpAddr>().is_err() {
            let what = WebhookErrorKind::Malformed {
                what: ValueFormat::Ip,
                value: address.value,
            };
            faults.add(
                &PROVIDER_CONFIG.field("dnsServers").index(index),
                address.span,
                what,
            );
        }
    }
    let domain = part.field("dhcpDomain").optional_string();
    if domain.value == Some("") {
        faults.add(
            &PROVIDER_CONFIG.field("dhcpDomain"),
            domain.span,
            WebhookErrorKind::Missing(MissingProviderField::Filled("dhcpDomain")),
        );
    }
    let policies = PROVIDER_CONFIG.field("serverGroupPolicies");
    for (index, policy) in part
        .field("serverGroupPolicies")
        .list(Cursor::string)
        .iter()
        .enumerate()
    {
        if policy.is_empty() {
            faults.add(
                &policies.index(index),
                policy.span,
                WebhookErrorKind::Missing(MissingProviderField::Name("server group policy")),
            );
        }
    }
}

/// Validates a certificate unless it is unset or empty.
fn certificate<'t>(text: Spanned<&'t str>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    if !text.is_empty() && pem::first_certificate(*text).is_err() {
        faults.add(
            path,
            text.span,
            WebhookErrorKind::Malformed {
                what: ValueFormat::Certificate,
                value: *text,
            },
        );
    }
}
