//! Compares two revisions. Each step builds on the previous one:
//!
//! 1. [`impact`] finds what the edit of one object does to Shoots.
//! 2. [`plan`] applies all edits of a landscape, and collects their impacts, rejections and gaps.
//! 3. [`verdict`] applies the policy to the plan, and decides whether the change passes.
//!
//! `cpcap diff` prints the result. `ops::check` adds the new lint findings first.

#[allow(missing_docs)]
pub(crate) mod impact;
pub(crate) mod plan;
pub(crate) mod verdict;

pub(crate) mod changed_files;
pub(crate) mod duplicates;
