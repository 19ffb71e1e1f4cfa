//! The configuration types of the registry-mirror extension.

pub(crate) const NAME: &str = "registry-mirror";

api_types! {
    MIRROR_CONFIG = "addon.MirrorConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The mirrors of each upstream registry.
        "mirrors": List(&Object(&MIRROR_CONFIGURATION)), Never;
    }

    MIRROR_CONFIGURATION = "addon.MirrorConfiguration" {
        /// The registry's host and optional port. It must not have a cache too.
        "upstream": String, Never;
        /// The mirrors, in the order in which they are tried.
        "hosts": List(&Object(&MIRROR_HOST)), Never;
    }

    MIRROR_HOST = "addon.MirrorHost" {
        /// The mirror's `http` or `https` URL.
        "host": String, Never;
        /// What the mirror is trusted to do. Defaults to `pull`.
        "capabilities": List(&String), Never, &["pull", "resolve"];
        /// The `name` of an entry of `spec.resources` that refers to a Secret.
        "caBundleSecretReferenceName": String, Never;
        /// Whether the path of `host` is the root of the registry API.
        "overridePath": Bool, Unset;
    }
}
