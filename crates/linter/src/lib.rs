//! Lint rules, the lint pipeline and suppressions.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod base_findings;
pub mod lint;
pub mod neighbors;
#[doc(hidden)]
pub mod rules;
pub mod suppress;
