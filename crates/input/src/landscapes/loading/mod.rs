//! Loads the manifests and deployment units of each landscape, for one revision.

pub(super) mod destinations;
pub(super) mod failures;
pub(super) mod globs;
pub(super) mod inline_objects;
pub(super) mod installations;
mod invalid_units;
pub(super) mod job_filter;
mod kustomization_errors;
pub(super) mod loaded;
pub(super) mod loader;
pub(super) mod manifests;
pub(super) mod naming;
pub(super) mod overlaps;
mod patch_errors;
pub(crate) mod path_selection;
pub(super) mod placeholders;
pub(super) mod probe_monitor;
pub(super) mod roots;
pub(super) mod search;
pub(super) mod sources;
mod template_errors;
pub(super) mod unit_loading;
pub(super) mod walk;
pub(super) mod withdrawn;
