//! Reference resolution: profile lookup, merging with the parent, and `providerConfig` decoding.
//! [`Snapshot`](crate::analysis::Snapshot) combines and caches these steps.

pub mod parents;
pub mod prepared;
pub mod provided;
pub mod references;
pub mod referred;
pub mod rendered;
pub mod tied;
pub mod usable;
pub mod written;
