//! Compares the old and the new revision of each object.

pub(super) mod added_profiles;
pub(super) mod deletions;
pub(super) mod inherited;
pub(super) mod loss_owners;
mod losses;
pub(super) mod objects;
pub(crate) mod overrides;
pub(super) mod projects;
pub(super) mod recreated;
pub(super) mod removals;
pub(super) mod selection;
pub(super) mod shadows;
pub(super) mod shoots;
mod siblings;
pub(super) mod stored_shoots;
mod synchronized_images;
mod unchanged_children;
pub(super) mod unreadable;
