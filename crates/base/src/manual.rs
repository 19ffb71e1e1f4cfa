//! Links to the published manual.

/// The URL of a rule's documentation, if `CPCAP_DOCS_URL` was set at compile time.
#[must_use]
pub fn rule_url(rule: &str) -> Option<String> {
    option_env!("CPCAP_DOCS_URL").map(|base| format!("{}/{rule}", base.trim_end_matches('/')))
}
