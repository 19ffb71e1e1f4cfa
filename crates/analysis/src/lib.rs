//! The objects in the input and the references between them.
//!
//! It decodes one revision, finds the profile of each object and the users of each entry, forecasts
//! maintenance, and traces rendered values to their source files.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod binding_successors;
pub mod embedded;
pub mod forecast;
pub mod garden;
pub mod landscape;
pub mod machine_catalog;
pub mod manifest_gaps;
pub mod merged;
pub mod messages;
pub mod namesakes;
pub mod neighbors;
pub mod pool_images;
pub mod probes;
pub mod profile_errors;
pub mod projects;
pub mod resolution;
mod snapshot;
pub mod source_map;
pub mod template_outline;
mod uncertainty;
pub mod uses;

pub use snapshot::{Manifests, Snapshot};
pub use uncertainty::Uncertainty;
