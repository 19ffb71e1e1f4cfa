//! Proposes the configuration that `cpcap init` writes.

pub(super) mod grouping;
mod plain_sources;
pub(super) mod proposal;
mod proposed_directories;
pub(super) mod proposed_exports;
pub(super) mod proposed_policy;
pub(super) mod proposed_releases;
mod proposed_suppliers;
