//! Runs Helm and Kustomize on untrusted input, and substitutes variables.

pub(super) mod archives;
mod chart_roles;
mod comparisons;
pub(super) mod dependency_build;
mod encrypted_release;
pub(super) mod expressions;
pub(super) mod helm;
mod helmignore;
pub(super) mod kustomize;
pub(super) mod object_templates;
pub(super) mod queries;
pub(super) mod render;
pub(super) mod render_input;
pub(super) mod rendered;
pub(super) mod requirements;
mod sandbox;
pub(super) mod secrets;
mod unpacked_dependencies;
mod values_schema;
pub(super) mod variables;
pub(super) mod varying_objects;
pub(super) mod volatility;

use crate::landscapes::error::RenderError;
use crate::repository::join_path;

/// Resolves a configured path against `directory`.
pub(crate) fn resolve_path(directory: &str, path: &str) -> Result<String, RenderError> {
    join_path(directory, path).ok_or_else(|| RenderError::OutsideRepository(path.to_owned()))
}
