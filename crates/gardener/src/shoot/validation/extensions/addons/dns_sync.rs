//! The mutator of the DNS service, which rebuilds its providers from `spec.dns.providers`.

use super::{find_entry, is_enabled};
use crate::shoot::validation::context::ShootSections;
use crate::shoot::validation::field::ShootField;

pub(super) const DNS_SERVICE: &str = "shoot-dns-service";
pub(super) const SYNC_FIELD: &str = "syncProvidersFromShootSpecDNS";

/// Whether a configuration asks for the mutator, which also needs `spec.dns`.
pub(super) fn wants_sync(config: ShootField<'_>) -> bool {
    match config.find(SYNC_FIELD) {
        Some(sync) => sync.is_true(),
        None => !config.has("providers"),
    }
}

pub(super) fn is_synced(shoot: &ShootSections<'_>) -> bool {
    find_entry(shoot, DNS_SERVICE).is_some_and(|entry| {
        is_enabled(entry) && shoot.spec.has("dns") && wants_sync(entry.get("providerConfig"))
    })
}

/// The name of the credentials of an entry of `spec.dns.providers`, or an empty string.
pub(super) fn credentials_name(provider: ShootField<'_>) -> &str {
    provider.find("credentialsRef.name").unwrap_or_else(|| provider.get("secretName")).text()
}

/// Whether the mutator takes an entry of `spec.resources` for a leftover of its own.
pub(super) fn deletes_resource(shoot: &ShootSections<'_>, name: &str) -> bool {
    name.starts_with("shoot-dns-service-")
        && is_synced(shoot)
        && shoot
            .spec
            .get("dns.providers")
            .items()
            .map(credentials_name)
            .all(|credentials| credentials.is_empty() || !name.ends_with(credentials))
}
