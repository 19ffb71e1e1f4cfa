//! Lint rules, the lint pipeline and suppressions.

pub(crate) mod base_findings;
pub mod lint;
pub(crate) mod neighbors;
#[doc(hidden)]
pub(crate) mod rules;
#[doc(hidden)]
pub mod suppress;
