//! The configuration types of the shoot-cert-service extension.

pub(crate) const NAME: &str = "shoot-cert-service";

api_types! {
    CERT_CONFIG = "addon.CertConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Additional ACME issuers.
        "issuers": List(&Object(&ISSUER_CONFIG)), Empty;
        /// Whether DNS challenges are created in the Shoot, and where.
        "dnsChallengeOnShoot": Object(&DNS_CHALLENGE_ON_SHOOT), Unset;
        /// Whether issuers may be defined in the Shoot.
        "shootIssuers": Object(&SHOOT_ISSUERS), Unset;
        /// The name servers that verify a challenge, separated by commas without spaces.
        "precheckNameservers": String, Unset;
        /// When to alert about expiring certificates.
        "alerting": Object(&ALERTING), Unset;
        "generateControlPlaneCertificate": Bool, Unset;
    }

    ACME_EXTERNAL_ACCOUNT_BINDING = "addon.ACMEExternalAccountBinding" {
        "keyID": String, Never;
        /// The `name` of an entry of `spec.resources` that refers to a Secret.
        "keySecretName": String, Never;
    }

    ALERTING = "addon.Alerting" {
        "certExpirationAlertDays": Int64, Unset;
    }

    DNS_CHALLENGE_ON_SHOOT = "addon.DNSChallengeOnShoot" {
        "enabled": Bool, Never;
        "namespace": String, Never;
        "dnsClass": String, Unset;
    }

    DNS_SELECTION = "addon.DNSSelection" {
        "include": List(&String), Empty;
        "exclude": List(&String), Empty;
    }

    ISSUER_CONFIG = "addon.IssuerConfig" {
        "name": String, Never;
        /// The URL of the ACME directory.
        "server": String, Never;
        /// The address of the ACME account.
        "email": String, Never;
        "requestsPerDayQuota": Int64, Unset;
        /// The `name` of an entry of `spec.resources` that refers to a Secret.
        "privateKeySecretName": String, Unset;
        /// An existing account with the certificate authority.
        "externalAccountBinding": Object(&ACME_EXTERNAL_ACCOUNT_BINDING), Unset;
        /// Requires `externalAccountBinding`.
        "skipDNSChallengeValidation": Bool, Unset;
        "domains": Object(&DNS_SELECTION), Unset;
        "precheckNameservers": List(&String), Empty;
    }

    SHOOT_ISSUERS = "addon.ShootIssuers" {
        "enabled": Bool, Never;
    }
}
