//! The computation behind each command, built on analysis and linting.
//!
//! A module is named after its command. It returns a typed result, and neither reads nor prints.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod add;
pub mod check;
pub mod editing;
pub mod lint;
pub mod maintain;
pub mod match_;
pub mod migrate;
pub mod projects;
pub mod resolve;
pub mod retire;
pub mod table;
