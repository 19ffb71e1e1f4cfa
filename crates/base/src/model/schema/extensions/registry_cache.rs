//! The configuration types of the registry-cache extension.

pub(crate) const NAME: &str = "registry-cache";

api_types! {
    REGISTRY_CONFIG = "addon.RegistryConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// One pull-through cache per upstream registry.
        "caches": List(&Object(&REGISTRY_CACHE)), Never;
    }

    GARBAGE_COLLECTION = "addon.GarbageCollection" {
        /// How long an image is kept, such as `168h`. `0s` disables garbage collection for good.
        "ttl": Duration, Never;
    }

    HTTP = "addon.HTTP" {
        "tls": Bool, Never;
    }

    HIGH_AVAILABILITY = "addon.HighAvailability" {
        "enabled": Bool, Empty;
    }

    PROXY = "addon.Proxy" {
        "httpProxy": String, Unset;
        "httpsProxy": String, Unset;
    }

    REGISTRY_CACHE = "addon.RegistryCache" {
        /// The registry's host and optional port, such as `docker.io`.
        "upstream": String, Never;
        /// The registry's URL, if it differs from the upstream.
        "remoteURL": String, Unset;
        /// The disk of the cache. Immutable.
        "volume": Object(&VOLUME), Unset;
        /// When cached images are deleted.
        "garbageCollection": Object(&GARBAGE_COLLECTION), Unset;
        /// The `name` of an entry of `spec.resources` that refers to a Secret.
        "secretReferenceName": String, Unset;
        /// The proxies through which the cache reaches the registry.
        "proxy": Object(&PROXY), Unset;
        /// Whether the cache serves TLS, which is the default.
        "http": Object(&HTTP), Unset;
        /// Whether the cache runs with several replicas.
        "highAvailability": Object(&HIGH_AVAILABILITY), Unset;
        /// The end of the Service's name. Derived from `upstream` by default.
        "serviceNameSuffix": String, Unset;
    }

    VOLUME = "addon.Volume" {
        /// Defaults to `10Gi`. Immutable.
        "size": Quantity, Unset;
        /// A StorageClass in the Shoot. Immutable.
        "storageClassName": String, Unset;
    }
}
