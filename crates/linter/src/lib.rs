//! Lint rules, the lint pipeline and suppressions.
//!
//! Each rule is a module in `rules` with a page in `docs/rules`, which is compiled into it.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod base_findings;
pub mod lint;
pub mod neighbors;
#[doc(hidden)]
pub mod rules;
pub mod suppress;
