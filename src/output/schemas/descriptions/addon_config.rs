//! Field descriptions and values for the configurations in `spec.extensions`.

use super::{FieldValues, TypeDescriptions};
use crate::gardener::shoot::validation::Extension;

const SECRET_REFERENCE: &str =
    "The `name` of an entry of `spec.resources` that refers to a Secret.";

pub(super) static FIELDS: &[TypeDescriptions] = &[
    ("addon.ExtensionSpec", &[("rule", "Who may reach the Shoot's API server.")]),
    (
        "addon.ACLRule",
        &[
            ("action", "Whether `cidrs` are allowed or denied. Write `ALLOW` in uppercase."),
            ("cidrs", "The client address ranges. A single address needs `/32` or `/128`."),
            ("type", "How the address of a client is determined."),
        ],
    ),
    ("addon.RegistryConfig", &[("caches", "One pull-through cache per upstream registry.")]),
    (
        "addon.RegistryCache",
        &[
            ("upstream", "The registry's host and optional port, such as `docker.io`."),
            ("remoteURL", "The registry's URL, if it differs from the upstream."),
            ("volume", "The disk of the cache. Immutable."),
            ("garbageCollection", "When cached images are deleted."),
            ("secretReferenceName", SECRET_REFERENCE),
            ("proxy", "The proxies through which the cache reaches the registry."),
            ("http", "Whether the cache serves TLS, which is the default."),
            ("highAvailability", "Whether the cache runs with several replicas."),
            (
                "serviceNameSuffix",
                "The end of the Service's name. Derived from `upstream` by default.",
            ),
        ],
    ),
    (
        "addon.Volume",
        &[
            ("size", "Defaults to `10Gi`. Immutable."),
            ("storageClassName", "A StorageClass in the Shoot. Immutable."),
        ],
    ),
    (
        "addon.GarbageCollection",
        &[(
            "ttl",
            "How long an image is kept, such as `168h`. `0s` disables garbage collection for good.",
        )],
    ),
    ("addon.MirrorConfig", &[("mirrors", "The mirrors of each upstream registry.")]),
    (
        "addon.MirrorConfiguration",
        &[
            ("upstream", "The registry's host and optional port. It must not have a cache too."),
            ("hosts", "The mirrors, in the order in which they are tried."),
        ],
    ),
    (
        "addon.MirrorHost",
        &[
            ("host", "The mirror's `http` or `https` URL."),
            ("capabilities", "What the mirror is trusted to do. Defaults to `pull`."),
            ("caBundleSecretReferenceName", SECRET_REFERENCE),
            ("overridePath", "Whether the path of `host` is the root of the registry API."),
        ],
    ),
    (
        "addon.CertConfig",
        &[
            ("issuers", "Additional ACME issuers."),
            ("dnsChallengeOnShoot", "Whether DNS challenges are created in the Shoot, and where."),
            ("shootIssuers", "Whether issuers may be defined in the Shoot."),
            (
                "precheckNameservers",
                "The name servers that verify a challenge, separated by commas without spaces.",
            ),
            ("alerting", "When to alert about expiring certificates."),
        ],
    ),
    (
        "addon.IssuerConfig",
        &[
            ("server", "The URL of the ACME directory."),
            ("email", "The address of the ACME account."),
            ("privateKeySecretName", SECRET_REFERENCE),
            ("externalAccountBinding", "An existing account with the certificate authority."),
            ("skipDNSChallengeValidation", "Requires `externalAccountBinding`."),
        ],
    ),
    ("addon.ACMEExternalAccountBinding", &[("keySecretName", SECRET_REFERENCE)]),
    (
        "addon.DNSConfig",
        &[
            ("providers", "Additional DNS providers."),
            (
                "syncProvidersFromShootSpecDNS",
                "Whether `spec.dns.providers` replaces `providers`. Defaults to true if `providers` is unset.",
            ),
            ("dnsProviderReplication", "Whether DNSProviders may be defined in the Shoot."),
        ],
    ),
    (
        "addon.DNSProvider",
        &[
            ("type", "The DNS service."),
            (
                "credentials",
                "The `name` of an entry of `spec.resources` that refers to a Secret or a WorkloadIdentity. Excludes `secretName`.",
            ),
            ("secretName", SECRET_REFERENCE),
            ("domains", "The domains that the provider manages."),
            ("zones", "The hosted zones that the provider manages."),
        ],
    ),
    (
        "addon.Configuration",
        &[
            ("egressFilter", "Which outgoing traffic is blocked."),
            ("healthCheckConfig", "Must not be set in a Shoot."),
        ],
    ),
    (
        "addon.EgressFilter",
        &[
            (
                "blackholingEnabled",
                "Whether to block traffic with routes instead of firewall rules.",
            ),
            ("workers", "The worker pools that have their own `blackholingEnabled`."),
            ("staticFilterList", "Additional networks to block or allow."),
            (
                "projectFilterListSource",
                "A Secret of the project with a filter list. Excludes `shootFilterListSource`.",
            ),
            ("shootFilterListSource", "A Secret in the Shoot with a filter list."),
            ("sleepDuration", "Must not be set in a Shoot."),
            ("filterListProviderType", "Must not be set in a Shoot."),
            ("downloaderConfig", "Must not be set in a Shoot."),
            ("ensureConnectivity", "Must not be set in a Shoot."),
        ],
    ),
];

const POLICIES: &[&str] = &["ALLOW_ACCESS", "BLOCK_ACCESS"];

pub(super) static VALUES: &[FieldValues] = &[
    ("addon.ACLRule", "action", &["ALLOW", "DENY"]),
    ("addon.ACLRule", "type", &["remote_ip", "direct_remote_ip", "source_ip"]),
    ("addon.DNSProvider", "type", Extension::DNS_PROVIDER_TYPES),
    ("addon.Filter", "policy", POLICIES),
    ("addon.MirrorHost", "capabilities", &["pull", "resolve"]),
    ("addon.TagFilter", "policy", POLICIES),
];
