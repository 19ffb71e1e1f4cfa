//! Combines the loaded sources of both revisions into landscapes.

pub(super) mod discovery;
pub(super) mod removed;
pub(super) mod revisions;
