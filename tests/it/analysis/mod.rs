//! Reference resolution and uncertain input, across commands.

pub(crate) mod ambiguous_profiles;
pub(crate) mod duplicate_objects;
pub(crate) mod landscape_scope;
pub(crate) mod landscapes;
pub(crate) mod partial_versions;
pub(crate) mod possible_users;
mod uncertainty;
pub(crate) mod unreadable_artifacts;
pub(crate) mod unreadable_values;
pub(crate) mod users;
pub(crate) mod verdicts;
