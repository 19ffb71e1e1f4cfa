//! The configuration types of the acl extension.

pub(crate) const NAME: &str = "acl";

api_types! {
    EXTENSION_SPEC = "addon.ExtensionSpec" {
        /// Who may reach the Shoot's API server.
        "rule": Object(&ACL_RULE), Never;
    }

    ACL_RULE = "addon.ACLRule" {
        /// The client address ranges. A single address needs `/32` or `/128`.
        "cidrs": List(&String), Never;
        /// Whether `cidrs` are allowed or denied. Write `ALLOW` in uppercase.
        "action": String, Never, &["ALLOW", "DENY"];
        /// How the address of a client is determined.
        "type": String, Never, &["remote_ip", "direct_remote_ip", "source_ip"];
    }
}
