//! Reference resolution: profile lookup, merging with the parent, and `providerConfig` decoding.
//! [`Snapshot`](crate::analysis::Snapshot) combines and caches these steps.

pub(crate) mod ambiguity;
pub(crate) mod effective_profile;
pub(crate) mod extension;
pub(crate) mod image_locations;
pub(crate) mod indexed_profile;
mod inherited;
mod own_entries;
pub(crate) mod parents;
pub(crate) mod prepared;
pub(crate) mod projects;
pub(crate) mod references;
pub(crate) mod rendered;
pub(crate) mod replaced_flavors;
pub(crate) mod shoot_profiles;
