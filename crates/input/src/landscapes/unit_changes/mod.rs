//! Compares the deployment units of two revisions, and reports what the deployer would not apply.

pub(super) mod deployer_gaps;
pub(super) mod destination_aliases;
pub(super) mod malformed_deployers;
pub(super) mod queries;
pub(super) mod stalled_units;
pub(super) mod undeployed_sources;
pub(super) mod unit_dependencies;
pub(super) mod unit_gaps;
