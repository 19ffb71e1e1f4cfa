//! The types that hold the result of a comparison.

pub(super) mod changed;
pub(super) mod comparison;
pub(super) mod diagnostics;
pub(super) mod edited_value;
pub(super) mod harms;
pub(crate) mod merged_profiles;
pub(super) mod nodes;
pub(super) mod overrides;
pub(super) mod parsed_revisions;
pub(super) mod question;
pub(super) mod rendering;
