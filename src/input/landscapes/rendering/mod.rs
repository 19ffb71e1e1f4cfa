//! Runs Helm and Kustomize on untrusted input, and substitutes variables.

pub(super) mod archives;
pub(super) mod expressions;
pub(super) mod helm;
pub(super) mod kustomize;
pub(super) mod queries;
pub(super) mod render;
pub(super) mod rendered;
pub(super) mod secrets;
pub(super) mod variables;
