//! Finds the edited fields of an object, and decides which of them need a review.

pub(super) mod field_classes;
pub(super) mod field_edits;
pub(super) mod harmless_edits;
mod unoffered_regions;
