//! Lint rules, the lint pipeline and suppressions.

pub(crate) mod base_findings;
pub(crate) mod lint;
pub(crate) mod neighbors;
#[doc(hidden)]
#[doc(hidden)]
pub(crate) mod rules;
pub(crate) mod suppress;
