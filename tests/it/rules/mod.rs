//! Lint rules and the examples on their documentation pages.

pub(crate) mod causes;
pub(crate) mod consequences;
mod deprecated_versions;
pub(crate) mod grouped_findings;
pub(crate) mod namespaced;
pub(crate) mod pages;
mod provider_settings;
mod recorded_providers;
mod releases;
pub(crate) mod shoot_updates;
pub(crate) mod shoots;
mod stored_size;
pub(crate) mod valid_landscapes;
pub(crate) mod valid_manifests;
