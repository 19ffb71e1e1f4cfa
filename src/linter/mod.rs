//! Lint rules, the lint pipeline, suppressions and automatic fixes.

#[doc(hidden)]
pub mod apply;
pub(crate) mod base_findings;
pub mod fix;
pub mod lint;
pub(crate) mod neighbors;
#[doc(hidden)]
pub mod rules;
#[doc(hidden)]
pub mod suppress;
