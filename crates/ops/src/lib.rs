//! The computation behind each command, built on analysis and linting.

pub(crate) mod add;
pub(crate) mod check;
pub(crate) mod editing;
pub(crate) mod lint;
pub(crate) mod maintain;
pub(crate) mod match_;
#[doc(hidden)]
pub(crate) mod migrate;
pub(crate) mod projects;
pub(crate) mod resolve;
pub(crate) mod retire;
pub(crate) mod risk;
pub(crate) mod table;
