//! The configuration types of the shoot-dns-service extension.

pub const PROVIDER_TYPES: &[&str] = &[
    "alicloud-dns",
    "aws-route53",
    "azure-dns",
    "azure-private-dns",
    "cloudflare-dns",
    "gdch-dns",
    "google-clouddns",
    "infoblox-dns",
    "netlify-dns",
    "openstack-designate",
    "powerdns",
    "remote",
    "rfc2136",
];

pub(crate) const NAME: &str = "shoot-dns-service";

api_types! {
    DNS_CONFIG = "addon.DNSConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Whether DNSProviders may be defined in the Shoot.
        "dnsProviderReplication": Object(&DNS_PROVIDER_REPLICATION), Unset;
        /// Additional DNS providers.
        "providers": List(&Object(&DNS_PROVIDER)), Empty;
        /// Whether `spec.dns.providers` replaces `providers`. Defaults to true if `providers` is
        /// unset.
        "syncProvidersFromShootSpecDNS": Bool, Unset;
        "useNextGenerationController": Bool, Unset;
    }

    DNS_INCLUDE_EXCLUDE = "addon.DNSIncludeExclude" {
        "include": List(&String), Empty;
        "exclude": List(&String), Empty;
    }

    DNS_PROVIDER = "addon.DNSProvider" {
        /// The domains that the provider manages.
        "domains": Object(&DNS_INCLUDE_EXCLUDE), Unset;
        /// The `name` of an entry of `spec.resources` that refers to a Secret.
        "secretName": String, Unset;
        /// The `name` of an entry of `spec.resources` that refers to a Secret or a
        /// WorkloadIdentity. Excludes `secretName`.
        "credentials": String, Unset;
        /// The DNS service.
        "type": String, Unset, PROVIDER_TYPES;
        /// The hosted zones that the provider manages.
        "zones": Object(&DNS_INCLUDE_EXCLUDE), Unset;
    }

    DNS_PROVIDER_REPLICATION = "addon.DNSProviderReplication" {
        "enabled": Bool, Never;
    }
}
