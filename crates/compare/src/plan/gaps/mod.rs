//! Finds what the result depends on, but the input does not have.

pub(super) mod missing_profiles;
pub(super) mod missing_shoots;
pub(super) mod namespaces;
pub(super) mod open_questions;
pub(super) mod paused_images;
pub(super) mod placeholders;
pub(super) mod stored_coverage;
pub(super) mod unknown_extensions;
pub(super) mod unknown_kinds;
pub(super) mod unreadable_values;
pub(super) mod unseen_shoots;
