//! The computation behind each command, built on analysis and linting.

#[doc(hidden)]
pub mod add;
pub(crate) mod check;
pub mod diff;
pub(crate) mod editing;
pub(crate) mod lint;
pub mod maintain;
pub(crate) mod match_;
#[doc(hidden)]
pub mod migrate;
pub(crate) mod projects;
pub mod resolve;
pub mod retire;
pub mod risk;
#[doc(hidden)]
pub mod table;
