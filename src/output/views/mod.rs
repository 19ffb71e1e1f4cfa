//! Tables out: one file a table or a form of it. Nothing here decides anything.

pub mod add;
pub mod changes;
pub mod config;
pub mod diff;
pub mod maintain;
pub mod match_;
pub mod migrate;
pub mod resolve;
pub mod retire;
pub mod rules;
pub mod table;
pub mod uses;
pub mod verbs;
