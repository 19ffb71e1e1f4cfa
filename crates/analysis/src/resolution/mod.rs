//! Reference resolution: profile lookup, merging with the parent, and `providerConfig` decoding.
//! [`Snapshot`](crate::Snapshot) combines and caches these steps.

pub mod ambiguity;
pub mod effective_profile;
pub mod extension;
pub mod image_locations;
pub mod indexed_profile;
mod inherited;
mod own_entries;
pub mod parents;
pub mod prepared;
pub mod projects;
pub mod references;
pub mod rendered;
pub mod replaced_flavors;
pub mod shoot_profiles;
