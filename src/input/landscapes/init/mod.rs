//! Proposes the configuration that `cpcap init` writes.

pub(super) mod grouping;
pub(super) mod proposal;
pub(super) mod proposed_exports;
pub(super) mod proposed_policy;
pub(super) mod proposed_releases;
mod proposed_suppliers;
