//! Finds the sources in a tree, and what each of them defines.

pub(super) mod charts;
pub(super) mod inventory;
pub(super) mod mirrors;
pub(super) mod object_filter;
pub(super) mod release_state;
pub(super) mod summary;
pub(super) mod values_files;
pub(super) mod values_trials;
