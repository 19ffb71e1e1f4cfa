//! Compares two revisions. Each step builds on the previous one:
//!
//! 1. [`impact`] finds what the edit of one object does to Shoots.
//! 2. [`plan`] applies all edits of a landscape, and collects their impacts, rejections and gaps.
//! 3. [`verdict`] applies the policy to the plan, and decides whether the change passes.
//!
//! `cpcap diff` prints the result. `ops::check` adds the new lint findings first.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod impact;
pub mod plan;
pub mod verdict;

pub mod changed_files;
pub mod duplicates;
