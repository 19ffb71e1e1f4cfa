//! Shortens artifact names for display.

/// Drops the field name if the value repeats it, so that `ami ami-1` becomes `ami-1`. JSON and CSV
/// keep the full form.
pub(crate) fn short_artifact_name(name: &str) -> &str {
    name.strip_prefix("ami ").filter(|id| id.starts_with("ami-")).unwrap_or(name)
}
