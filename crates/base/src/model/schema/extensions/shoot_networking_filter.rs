//! The configuration types of the shoot-networking-filter extension.

pub(crate) const NAME: &str = "shoot-networking-filter";

api_types! {
    CONFIGURATION = "addon.Configuration" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Which outgoing traffic is blocked.
        "egressFilter": Object(&EGRESS_FILTER), Unset;
        /// Must not be set in a Shoot.
        "healthCheckConfig": Object(&HEALTH_CHECK_CONFIG), Unset;
    }

    DOWNLOADER_CONFIG = "addon.DownloaderConfig" {
        "endpoint": String, Never;
        "oauth2Endpoint": String, Unset;
        "refreshPeriod": Duration, Unset;
    }

    EGRESS_FILTER = "addon.EgressFilter" {
        /// Whether to block traffic with routes instead of firewall rules.
        "blackholingEnabled": Bool, Never;
        /// The worker pools that have their own `blackholingEnabled`.
        "workers": Object(&WORKERS), Unset;
        /// Must not be set in a Shoot.
        "sleepDuration": Duration, Unset;
        /// Must not be set in a Shoot.
        "filterListProviderType": String, Empty;
        /// Additional networks to block or allow.
        "staticFilterList": List(&Object(&FILTER)), Empty;
        /// Must not be set in a Shoot.
        "downloaderConfig": Object(&DOWNLOADER_CONFIG), Unset;
        /// Must not be set in a Shoot.
        "ensureConnectivity": Object(&ENSURE_CONNECTIVITY), Unset;
        "tagFilters": List(&Object(&TAG_FILTER)), Empty;
        /// A Secret of the project with a filter list. Excludes `shootFilterListSource`.
        "projectFilterListSource": Object(&SECRET_REF), Unset;
        /// A Secret in the Shoot with a filter list.
        "shootFilterListSource": Object(&SECRET_REF), Unset;
    }

    ENSURE_CONNECTIVITY = "addon.EnsureConnectivity" {
        "seedNamespaces": List(&String), Empty;
    }

    FILTER = "addon.Filter" {
        "network": String, Never;
        "policy": String, Never, &["ALLOW_ACCESS", "BLOCK_ACCESS"];
        "tags": List(&Object(&TAG)), Empty;
    }

    HEALTH_CHECK_CONFIG = "addon.HealthCheckConfig" {
        "syncPeriod": Duration, Never;
        "shootRESTOptions": Object(&REST_OPTIONS), Unset;
    }

    REST_OPTIONS = "addon.RESTOptions" {
        "qps": Float64, Unset;
        "burst": Int64, Unset;
        "timeout": Int64, Unset;
    }

    SECRET_REF = "addon.SecretRef" {
        "name": String, Never;
        "key": String, Empty;
        "namespace": String, Empty;
    }

    TAG = "addon.Tag" {
        "name": String, Never;
        "values": List(&String), Never;
    }

    TAG_FILTER = "addon.TagFilter" {
        "name": String, Never;
        "values": List(&String), Never;
        "policy": String, Unset, &["ALLOW_ACCESS", "BLOCK_ACCESS"];
    }

    WORKERS = "addon.Workers" {
        "blackholingEnabled": Bool, Never;
        "names": List(&String), Never;
    }
}
