//! Reference resolution: profile lookup, merging with the parent, and `providerConfig` decoding.
//! [`Snapshot`](crate::analysis::Snapshot) combines and caches these steps.

pub mod ambiguity;
pub mod effective_profile;
pub(crate) mod equal_children;
pub mod extension;
pub mod image_locations;
pub(crate) mod indexed_profile;
mod own_entries;
pub mod parents;
pub mod prepared;
pub(crate) mod projects;
pub mod references;
pub mod rendered;
pub(crate) mod replaced_flavors;
pub mod shoot_profiles;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ambiguity as tied, effective_profile as usable, extension as provided,
    image_locations as written, shoot_profiles as referred,
};

#[cfg(test)]
mod index_tests;
