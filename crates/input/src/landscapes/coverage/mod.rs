//! Decides whether each changed file was reached by a render, so that nothing passes unseen.

pub(super) mod edited_inputs;
pub(super) mod gaps;
pub(super) mod moved_target;
pub(super) mod other_landscapes;
pub(super) mod probe;
pub(super) mod reach;
pub(super) mod review;
mod scripts;
pub(super) mod templates;
pub(super) mod unrendered_edits;
