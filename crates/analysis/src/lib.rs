//! The objects in the input and the references between them.

pub(crate) mod binding_successors;
pub(crate) mod embedded;
pub(crate) mod forecast;
pub(crate) mod garden;
pub(crate) mod landscape;
pub(crate) mod machine_catalog;
pub(crate) mod manifest_gaps;
pub(crate) mod merged;
pub(crate) mod messages;
pub(crate) mod namesakes;
pub(crate) mod neighbors;
pub(crate) mod pool_images;
pub(crate) mod probes;
pub(crate) mod profile_errors;
pub(crate) mod projects;
pub(crate) mod resolution;
mod snapshot;
pub(crate) mod source_map;
pub(crate) mod template_outline;
mod uncertainty;
pub(crate) mod uses;

pub(crate) use snapshot::{Manifests, Snapshot};
pub(crate) use uncertainty::Uncertainty;
