//! Compares two revisions of profiles and Shoots.
//!
//! `cpcap diff` shares this computation with `cpcap check` and the editing commands.

pub use crate::compare::plan::*;
